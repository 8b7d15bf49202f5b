# Values for a chat that moves from Compose to three machines with k3s (docs/kubernetes.md).
# Take the domain, and the archive's endpoint, region and bucket, from the old machine's .env.
#
# The archive has none of your settings. If .env sets up single sign-on, mail, link previews, calls or a bucket for files, add the values
# `oidc`, `mail`, `gateway.linkPreviews`, `calls` or `files.bucket`, which helm/papo/values.yaml explains.
#
# `kubectl logs -f papo-servidor-0 -c restore` shows the progress of the restore, and up to when it reaches.
image: { tag: v1 }
servidor:
  antiAffinity: required
  persistence: { size: 20Gi }
  settings: { registration: invite }
gateway:
  host: chat.example.org
  ingress: { enabled: true, className: traefik }
  tlsSecret: papo-gateway
  issuer: { name: letsencrypt, kind: ClusterIssuer }
s3: { endpoint: "https://s3.example.com", region: "", existingSecret: papo-s3 }
archive: { enabled: true, bucket: "s3://BUCKET/papo", keySecret: papo-archive }
restore: { enabled: true }
