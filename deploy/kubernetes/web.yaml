# Pages and websockets, with the image's own command.
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
        - name: academy
          ports:
            - {name: http, containerPort: 8000}
          readinessProbe:
            httpGet:
              path: /readyz?exclude=redis # pages go on without Redis
              port: http
              httpHeaders:
                - {name: Host, value: localhost}
                - {name: X-Forwarded-Proto, value: https}
            timeoutSeconds: 10
          livenessProbe:
            httpGet:
              path: /healthz
              port: http
              httpHeaders:
                - {name: Host, value: localhost}
                - {name: X-Forwarded-Proto, value: https}
            timeoutSeconds: 10
            failureThreshold: 6
          lifecycle:
            preStop: # until the ingress sends nothing more here
              exec:
                command: [sleep, "5"]
          resources:
            requests: {cpu: 500m, memory: 256Mi}
            limits: {memory: 1Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: web}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: web
  annotations:
    traefik.ingress.kubernetes.io/router.tls: "true"
spec:
  # Traefik limits neither an upload's size nor the wait for a reply. Any other controller must
  # accept 25 MB and wait 330 s.
  ingressClassName: traefik
  tls:
    - {hosts: [academy.example.org], secretName: academy-tls}
  rules:
    - host: academy.example.org
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service: {name: web, port: {name: http}}
