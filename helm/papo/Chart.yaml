apiVersion: v2
name: papo
description: A replicated chat that loses nothing it acknowledged
type: application
version: 0.6.0
appVersion: dev
# The pause before a stop (lifecycle.preStop.sleep) is Kubernetes' own since 1.30.
kubeVersion: ">=1.30.0-0"
keywords: [chat, zeromq, replication]
