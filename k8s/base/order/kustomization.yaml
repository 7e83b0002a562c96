apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: order-
resources:
  - ../service
labels:
  - pairs:
      app.kubernetes.io/name: order
      app.kubernetes.io/part-of: paysaga
    includeSelectors: true
images:
  - name: service
    newName: paysaga/order
    newTag: 0.9.0
patches:
  - path: deployment.yaml
  - path: autoscaler.yaml
