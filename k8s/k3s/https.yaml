# HTTPS for Papo on k3s (docs/kubernetes.md). Install cert-manager first, then run `kubectl apply -f k8s/k3s/https.yaml`.

# Traefik, the proxy of k3s, runs on every machine, sees the addresses of visitors, and gives large uploads an hour.
# A load balancer in front of it must keep those addresses too.
apiVersion: helm.cattle.io/v1
kind: HelmChartConfig
metadata: { name: traefik, namespace: kube-system }
spec:
  valuesContent: |
    deployment: { kind: DaemonSet }
    service: { spec: { externalTrafficPolicy: Local } }
    ports: { websecure: { transport: { respondingTimeouts: { readTimeout: 1h } } } }
---
apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata: { name: letsencrypt }
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    privateKeySecretRef: { name: letsencrypt }
    solvers: [{ http01: { ingress: { ingressClassName: traefik } } }]
