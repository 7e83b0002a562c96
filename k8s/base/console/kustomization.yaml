apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namePrefix: console-
resources:
  - ../service
labels:
  - pairs:
      app.kubernetes.io/name: console
      app.kubernetes.io/part-of: paysaga
    includeSelectors: true
images:
  - name: service
    newName: paysaga/console
    newTag: 0.9.0
patches:
  - path: deployment.yaml
  # One is enough: it only watches, and catches up when it comes back.
  - target: { kind: HorizontalPodAutoscaler }
    patch: |
      $patch: delete
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: { name: any }
  - target: { kind: PodDisruptionBudget }
    patch: |
      $patch: delete
      apiVersion: policy/v1
      kind: PodDisruptionBudget
      metadata: { name: any }
