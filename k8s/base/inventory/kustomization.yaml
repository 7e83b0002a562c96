apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: inventory-
resources:
  - ../service
labels:
  - pairs:
      app.kubernetes.io/name: inventory
      app.kubernetes.io/part-of: paysaga
    includeSelectors: true
images:
  - name: service
    newName: paysaga/inventory
    newTag: 0.9.0
patches:
  - path: deployment.yaml
  - path: autoscaler.yaml
