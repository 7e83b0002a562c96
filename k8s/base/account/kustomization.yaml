apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: account-
resources:
  - ../service
labels:
  - pairs:
      app.kubernetes.io/name: account
      app.kubernetes.io/part-of: paysaga
    includeSelectors: true
images:
  - name: service
    newName: paysaga/account
    newTag: 0.9.0
patches:
  - path: deployment.yaml
  - path: autoscaler.yaml
