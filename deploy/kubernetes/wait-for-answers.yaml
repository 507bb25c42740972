# A web pod stops as soon as its waiting answers are stored, which can take over five minutes.
apiVersion: apps/v1
kind: Deployment
metadata: {name: wait-for-answers}
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 340
