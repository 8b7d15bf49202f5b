# Papo under Flux 2.8 or newer (docs/kubernetes.md#argo-cd-and-flux). Replace OWNER/REPOSITORY with the GitHub repository that has
# published Papo. Create the namespace, and the webhook's token in any way that fills this Secret:
#   echo hook_$(openssl rand -hex 20) | kubectl -n papo create secret generic papo-alertmanager --from-file=token=/dev/stdin
apiVersion: source.toolkit.fluxcd.io/v1
kind: OCIRepository
metadata:
  name: papo
  namespace: papo
spec:
  interval: 1h
  # In lower case.
  url: oci://ghcr.io/OWNER/REPOSITORY/charts/papo
  ref:
    tag: 0.6.0
  layerSelector:
    mediaType: application/vnd.cncf.helm.chart.content.v1.tar+gzip
    operation: copy
  # Accepts only what the release workflow has signed. Spell the repository as GitHub does.
  verify:
    provider: cosign
    matchOIDCIdentity:
      - issuer: ^https://token\.actions\.githubusercontent\.com$
        subject: ^https://github\.com/OWNER/REPOSITORY/\.github/workflows/release\.yml@refs/tags/v[0-9].*$
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata:
  name: papo
  namespace: papo
spec:
  interval: 10m
  timeout: 10m
  chartRef: { kind: OCIRepository, name: papo }
  # No remediation: an uninstall would stop the chat, and a rollback skips the check of the majority.
  install:
    strategy: { name: RetryOnFailure }
  upgrade:
    strategy: { name: RetryOnFailure }
  values:
    upgrade:
      # Raise it some time after the tag, once the new release works.
      finish: 0.6.0
    servidor:
      persistence: { size: 20Gi }
    gateway:
      host: chat.example.org
      ingress: { enabled: true, className: nginx }
      tlsSecret: papo-gateway
      issuer: { name: letsencrypt, kind: ClusterIssuer }
    team:
      name: Acme
      channels:
        incidents: { subject: What is burning, default: true }
      webhooks:
        alertmanager:
          channel: incidents
          token: { secret: papo-alertmanager }
