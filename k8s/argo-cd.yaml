# Papo under Argo CD (docs/kubernetes.md#argo-cd-and-flux). Replace OWNER/REPOSITORY with the GitHub repository that has published Papo.
# Create the webhook's token too, in any way that fills this Secret:
#   echo hook_$(openssl rand -hex 20) | kubectl -n papo create secret generic papo-alertmanager --from-file=token=/dev/stdin
#
# It has no finalizer, so deleting the Application leaves the chat running.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: papo
  namespace: argocd
spec:
  project: default
  destination:
    server: https://kubernetes.default.svc
    namespace: papo
  syncPolicy:
    automated: { prune: true, selfHeal: true }
    syncOptions: [CreateNamespace=true]
  source:
    # In lower case, and without oci://.
    repoURL: ghcr.io/OWNER/REPOSITORY/charts
    chart: papo
    targetRevision: 0.6.0
    helm:
      releaseName: papo
      valuesObject:
        upgrade:
          # Raise it some time after targetRevision, once the new release works.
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
