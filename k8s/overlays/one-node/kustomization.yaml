# One node: the servidores share it, and fall with it. That is the chart's default where there is no other.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../../base]
