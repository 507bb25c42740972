# Brings the database and the course up to date. All other pods wait until it has migrated.
apiVersion: batch/v1
kind: Job
metadata: {name: prepare}
spec:
  template:
    spec:
      restartPolicy: Never # the job still retries, but keeps the logs of failed pods
      containers:
        - name: academy
          command: [python, manage.py, prepare, --without-static, --first-login]
          volumeMounts:
            - {name: backups, mountPath: /data}
      volumes:
        - name: backups
          persistentVolumeClaim: {claimName: backups}
---
# Holds the nightly backups, and the one that each upgrade makes first.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: backups}
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 10Gi}
