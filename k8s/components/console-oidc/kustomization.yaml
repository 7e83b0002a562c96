# Operators sign in at your issuer: see docs/operate/console.md.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - path: console.yaml
