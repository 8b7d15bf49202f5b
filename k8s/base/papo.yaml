# Rendered from helm/papo by k8s/render: change that, not this.
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  # Every pod of this release: nothing in, nothing out.
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
  policyTypes: [Ingress, Egress]
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-broker
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: broker
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: cliente
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: cliente-automatico
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: gateway
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: drill
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: test
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: backup
      ports:
        - { protocol: TCP, port: 5557 }
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5558 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: proxy
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5555 }
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: cliente
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: cliente-automatico
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: gateway
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: drill
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: test
      ports:
        - { protocol: TCP, port: 5556 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-gateway
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: gateway
  policyTypes: [Ingress, Egress]
  ingress:
    - ports:
        - { protocol: TCP, port: 8080 }
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5556 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-referencia
  labels:
    app.kubernetes.io/component: referencia
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: referencia
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5560 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-servidor
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
        - { protocol: TCP, port: 5571 }
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: drill
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: test
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: members
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: archive
      ports:
        - { protocol: TCP, port: 5570 }
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5558 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5555 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: referencia
      ports:
        - { protocol: TCP, port: 5560 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
        - { protocol: TCP, port: 5571 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
    # Web Push. Users name the push services, so private and link-local addresses stay out of reach.
    - to:
        - ipBlock:
            cidr: 0.0.0.0/0
            except: [0.0.0.0/8, 10.0.0.0/8, 100.64.0.0/10, 127.0.0.0/8, 169.254.0.0/16, 172.16.0.0/12, 192.0.0.0/24, 192.168.0.0/16, 198.18.0.0/15, 224.0.0.0/3]
      ports:
        - { protocol: TCP, port: 443 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-cliente
  labels:
    app.kubernetes.io/component: cliente
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: cliente
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5556 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-cliente-automatico
  labels:
    app.kubernetes.io/component: cliente-automatico
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: cliente-automatico
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5556 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-drill
  labels:
    app.kubernetes.io/component: drill
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: drill
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5556 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
    # The API server, wherever it is.
    - ports:
        - { protocol: TCP, port: 443 }
        - { protocol: TCP, port: 6443 }
        - { protocol: TCP, port: 8443 }
        - { protocol: TCP, port: 16443 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-test
  labels:
    app.kubernetes.io/component: test
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: test
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: proxy
      ports:
        - { protocol: TCP, port: 5556 }
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-members
  labels:
    app.kubernetes.io/component: members
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: members
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-repair
  labels:
    app.kubernetes.io/component: repair
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: repair
  policyTypes: [Ingress, Egress]
  egress:
    # The API server, wherever it is.
    - ports:
        - { protocol: TCP, port: 443 }
        - { protocol: TCP, port: 6443 }
        - { protocol: TCP, port: 8443 }
        - { protocol: TCP, port: 16443 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: keys
  policyTypes: [Ingress, Egress]
  egress:
    # The API server, wherever it is.
    - ports:
        - { protocol: TCP, port: 443 }
        - { protocol: TCP, port: 6443 }
        - { protocol: TCP, port: 8443 }
        - { protocol: TCP, port: 16443 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-backup
  labels:
    app.kubernetes.io/component: backup
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: backup
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: broker
      ports:
        - { protocol: TCP, port: 5557 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: papo-archive
  labels:
    app.kubernetes.io/component: archive
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: archive
  policyTypes: [Ingress, Egress]
  egress:
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: papo
              app.kubernetes.io/instance: papo
              app.kubernetes.io/component: servidor
      ports:
        - { protocol: TCP, port: 5570 }
    # DNS.
    - ports:
        - { protocol: UDP, port: 53 }
        - { protocol: TCP, port: 53 }
---
# Source: papo/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: papo-broker
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  maxUnavailable: 1
  # One that is not ready serves nobody: it must not keep a node from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: broker
---
# Source: papo/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: papo-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  maxUnavailable: 1
  # One that is not ready serves nobody: it must not keep a node from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: proxy
---
# Source: papo/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: papo-gateway
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  maxUnavailable: 1
  # One that is not ready serves nobody: it must not keep a node from being drained.
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: gateway
---
# Source: papo/templates/disruption-budgets.yaml
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: papo-servidor
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  maxUnavailable: 1
  # One that is not ready may be about to catch up: while it is not, no other may go.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
---
# Source: papo/templates/keys.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: papo-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
automountServiceAccountToken: false
---
# Source: papo/templates/repair.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: papo-repair
  labels:
    app.kubernetes.io/component: repair
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
automountServiceAccountToken: false
---
# Source: papo/templates/rotate-keys.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: papo-rotate-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
automountServiceAccountToken: false
---
# Source: papo/templates/service-account.yaml
# Nothing of the chat talks to the API server: this account has no rights, and no pod gets its token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: papo
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
automountServiceAccountToken: false
---
# Source: papo/templates/broker.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-broker
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/cliente-automatico.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-cliente-automatico
  labels:
    app.kubernetes.io/component: cliente-automatico
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/cliente.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-cliente
  labels:
    app.kubernetes.io/component: cliente
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    {}
---
# Source: papo/templates/gateway.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-gateway
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/proxy.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/referencia.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-referencia
  labels:
    app.kubernetes.io/component: referencia
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/servidor.yaml
# Who founds a new cluster, all of them. Once there is one, the voters are in its log, and this is only compared with.
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-servidor-genesis
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  names: "papo-servidor-0,papo-servidor-1,papo-servidor-2"
---
# Source: papo/templates/servidor.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: papo-servidor
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
data:
  settings.yaml: |
    log-format: json
    log-level: info
---
# Source: papo/templates/cliente.yaml
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  # It outlives the release, as the claims of the servidores do: they still know the names, and only what is in here proves whose they are.
  name: papo-cliente
  labels:
    app.kubernetes.io/component: cliente
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    kustomize.toolkit.fluxcd.io/prune: disabled
    papo/storage-class: ""
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 64Mi
---
# Source: papo/templates/keys.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: papo-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
rules:
  # It may make Secrets, and read none.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create]
---
# Source: papo/templates/repair.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: papo-repair
  labels:
    app.kubernetes.io/component: repair
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
rules:
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [papo-servidor]
    verbs: [get]
  # All servidores that there can be, and no other pod.
  - apiGroups: [""]
    resources: [pods]
    resourceNames:
      - papo-servidor-0
      - papo-servidor-1
      - papo-servidor-2
      - papo-servidor-3
      - papo-servidor-4
      - papo-servidor-5
      - papo-servidor-6
    verbs: [get, delete]
---
# Source: papo/templates/rotate-keys.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: papo-rotate-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [papo-keys]
    verbs: [get, update]
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    verbs: [list]
  # Restarts the pods that have keys.
  - apiGroups: [apps]
    resources: [deployments, statefulsets]
    resourceNames:
      - papo-broker
      - papo-proxy
      - papo-gateway
      - papo-referencia
      - papo-servidor
      - papo-cliente
      - papo-cliente-automatico
      - papo-archive
    verbs: [patch]
---
# Source: papo/templates/keys.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: papo-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: papo-keys }
subjects:
  - { kind: ServiceAccount, name: papo-keys }
---
# Source: papo/templates/repair.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: papo-repair
  labels:
    app.kubernetes.io/component: repair
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: papo-repair }
subjects:
  - { kind: ServiceAccount, name: papo-repair }
---
# Source: papo/templates/rotate-keys.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: papo-rotate-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: papo-rotate-keys }
subjects:
  - { kind: ServiceAccount, name: papo-rotate-keys }
---
# Source: papo/templates/broker.yaml
# For clients: one address, any broker.
apiVersion: v1
kind: Service
metadata:
  name: papo-broker
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: broker
  ports:
    - name: client
      port: 5557
      targetPort: client
---
# Source: papo/templates/broker.yaml
# For servidores, which connect to every broker, and for clients that choose one themselves.
apiVersion: v1
kind: Service
metadata:
  name: papo-broker-headless
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: broker
  ports:
    - { name: client, port: 5557, targetPort: client }
    - { name: servidor, port: 5558, targetPort: servidor }
    - { name: http, port: 9100, targetPort: http }
---
# Source: papo/templates/gateway.yaml
# For browsers. Any gateway goes on with any page.
apiVersion: v1
kind: Service
metadata:
  name: papo-gateway
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: gateway
  ports:
    - name: web
      port: 80
      targetPort: web
---
# Source: papo/templates/proxy.yaml
# For clients: one address, any proxy.
apiVersion: v1
kind: Service
metadata:
  name: papo-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: proxy
  ports:
    - name: subscriber
      port: 5556
      targetPort: subscriber
---
# Source: papo/templates/proxy.yaml
# For servidores, which publish to every proxy, and for clients that listen to all of them.
apiVersion: v1
kind: Service
metadata:
  name: papo-proxy-headless
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: proxy
  ports:
    - { name: publisher, port: 5555, targetPort: publisher }
    - { name: subscriber, port: 5556, targetPort: subscriber }
    - { name: http, port: 9100, targetPort: http }
---
# Source: papo/templates/referencia.yaml
apiVersion: v1
kind: Service
metadata:
  name: papo-referencia
  labels:
    app.kubernetes.io/component: referencia
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: referencia
  ports:
    - { name: referencia, port: 5560, targetPort: referencia }
    - { name: http, port: 9100, targetPort: http }
---
# Source: papo/templates/servidor.yaml
# Names of single servidores, also of those that are not ready: they must find one another to become so.
apiVersion: v1
kind: Service
metadata:
  name: papo-servidor
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: papo
    app.kubernetes.io/instance: papo
    app.kubernetes.io/component: servidor
  ports:
    - { name: replica, port: 5570, targetPort: replica }
    - { name: replication, port: 5571, targetPort: replication }
    - { name: http, port: 9100, targetPort: http }
---
# Source: papo/templates/broker.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-broker
  labels:
    app.kubernetes.io/component: broker
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 2
  # Servidores find a new broker by its name, which takes DNS some seconds; only then may an old one go.
  minReadySeconds: 15
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: broker
  template:
    metadata:
      labels:
        app.kubernetes.io/component: broker
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: broker
              app.kubernetes.io/instance: papo
              app.kubernetes.io/name: papo
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: broker
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - broker
          args:
            - --config=/etc/papo/settings.yaml
          env:
            - name: PAPO_LISTEN
              value: '::'
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: MIMALLOC_ALLOW_THP
              value: "0"
            - name: PAPO_MODE
              value: strict
            - name: PAPO_GRACE
              value: 2s
            - name: PAPO_KEYS
              value: /keys/services.yaml
          ports:
            - containerPort: 5557
              name: client
            - containerPort: 5558
              name: servidor
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 30
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep:
                seconds: 3
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: settings
          configMap:
            name: papo-broker
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: services.yaml, path: services.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/cliente-automatico.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-cliente-automatico
  labels:
    app.kubernetes.io/component: cliente-automatico
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: cliente-automatico
  template:
    metadata:
      labels:
        app.kubernetes.io/component: cliente-automatico
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 29
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: cliente-automatico
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - cliente_automatico
          args:
            - --config=/etc/papo/settings.yaml
          env:
            - name: PAPO_BROKER
              value: papo-broker-headless:5557
            - name: PAPO_PROXY
              value: papo-proxy-headless:5556
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: PAPO_KEYS
              value: /keys/clients.yaml
          ports:
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 60
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 128Mi
            requests:
              cpu: 50m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: settings
          configMap:
            name: papo-cliente-automatico
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: clients.yaml, path: clients.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/cliente.yaml
# The client for people: `kubectl attach -it deploy/papo-cliente`. It has no probes: nobody is sent to it.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-cliente
  labels:
    app.kubernetes.io/component: cliente
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 1
  # Its user is logged in once.
  strategy: { type: Recreate }
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: cliente
  template:
    metadata:
      labels:
        app.kubernetes.io/component: cliente
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: 44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: cliente
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - cliente
          args:
            - --config=/etc/papo/settings.yaml
            - --stay
          stdin: true
          tty: true
          env:
            - name: PAPO_BROKER
              value: papo-broker-headless:5557
            - name: PAPO_PROXY
              value: papo-proxy-headless:5556
            - name: PAPO_STATE
              value: /data
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: MIMALLOC_ALLOW_THP
              value: "0"
            - name: PAPO_KEYS
              value: /keys/clients.yaml
          resources:
            limits:
              memory: 48Mi
            requests:
              cpu: 10m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
            - mountPath: /data
              name: data
      volumes:
        - name: settings
          configMap:
            name: papo-cliente
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: clients.yaml, path: clients.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
        - name: data
          persistentVolumeClaim:
            claimName: papo-cliente
---
# Source: papo/templates/gateway.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-gateway
  labels:
    app.kubernetes.io/component: gateway
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 2
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: gateway
  template:
    metadata:
      labels:
        app.kubernetes.io/component: gateway
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: gateway
              app.kubernetes.io/instance: papo
              app.kubernetes.io/name: papo
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: gateway
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - gateway
          args:
            - --config=/etc/papo/settings.yaml
          env:
            - name: PAPO_BROKER
              value: papo-broker-headless:5557
            - name: PAPO_PROXY
              value: papo-proxy-headless:5556
            - name: PAPO_LISTEN
              value: '[::]:8080'
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: MIMALLOC_ALLOW_THP
              value: "0"
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: PAPO_SHARE_COMMAND
              value: kubectl -n $(POD_NAMESPACE) port-forward --address 0.0.0.0 svc/papo-gateway
                8080:80
            - name: PAPO_KEYS
              value: /keys/gateways.yaml
          ports:
            - containerPort: 8080
              name: web
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 30
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep:
                seconds: 3
          resources:
            limits:
              memory: 320Mi
            requests:
              cpu: 50m
              memory: 32Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: settings
          configMap:
            name: papo-gateway
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: gateways.yaml, path: gateways.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/proxy.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-proxy
  labels:
    app.kubernetes.io/component: proxy
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 2
  # As for brokers: servidores must have found a new one before an old one goes.
  minReadySeconds: 15
  strategy:
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: proxy
  template:
    metadata:
      labels:
        app.kubernetes.io/component: proxy
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 8
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: proxy
              app.kubernetes.io/instance: papo
              app.kubernetes.io/name: papo
          matchLabelKeys:
          - pod-template-hash
          maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: proxy
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - proxy
          args:
            - --config=/etc/papo/settings.yaml
          env:
            - name: PAPO_LISTEN
              value: '::'
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: PAPO_MODE
              value: strict
            - name: PAPO_KEYS
              value: /keys/services.yaml
          ports:
            - containerPort: 5555
              name: publisher
            - containerPort: 5556
              name: subscriber
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 30
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep:
                seconds: 3
          resources:
            limits:
              memory: 96Mi
            requests:
              cpu: 50m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: settings
          configMap:
            name: papo-proxy
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: services.yaml, path: services.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/referencia.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-referencia
  labels:
    app.kubernetes.io/component: referencia
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  # There is one: two would each know some of the servidores. The chat goes on while it is away.
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: referencia
  template:
    metadata:
      labels:
        app.kubernetes.io/component: referencia
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: referencia
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - referencia
          args:
            - --config=/etc/papo/settings.yaml
          env:
            - name: PAPO_LISTEN
              value: '::'
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: MIMALLOC_ALLOW_THP
              value: "0"
            - name: PAPO_KEYS
              value: /keys/services.yaml
          ports:
            - containerPort: 5560
              name: referencia
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 30
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 64Mi
            requests:
              cpu: 10m
              memory: 8Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: settings
          configMap:
            name: papo-referencia
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: services.yaml, path: services.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/repair.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: papo-repair
  labels:
    app.kubernetes.io/component: repair
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: repair
  template:
    metadata:
      labels:
        app.kubernetes.io/component: repair
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
    spec:
      serviceAccountName: papo-repair
      automountServiceAccountToken: true
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 5
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: repair
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - drill
          args:
            - repair
            - papo-servidor
            - --log-level
            - info
            - --log-format
            - json
          resources:
            limits:
              memory: 32Mi
            requests:
              cpu: 10m
              memory: 16Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
---
# Source: papo/templates/servidor.yaml
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: papo-servidor
  labels:
    app.kubernetes.io/component: servidor
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
  annotations:
    papo/data: claims of 2Gi
    papo/pod-checksum: e5e421c6621aee2acb4cf4c61897d98c5acb5a9327486a04941099f2d12e2849
spec:
  replicas: 3
  serviceName: papo-servidor
  # All at once: founding needs all of them, and a cluster that lost its majority gets it back at once. Updates still go
  # one by one.
  podManagementPolicy: Parallel
  minReadySeconds: 5
  selector:
    matchLabels:
      app.kubernetes.io/name: papo
      app.kubernetes.io/instance: papo
      app.kubernetes.io/component: servidor
  template:
    metadata:
      labels:
        app.kubernetes.io/component: servidor
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
      annotations:
        checksum/settings: bbf94223f79dcd0a14a367520d6791d2580fff5df1e11f85622b7e5bd8dd9bc4
    spec:
      serviceAccountName: papo
      automountServiceAccountToken: false
      # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app.kubernetes.io/component: servidor
                  app.kubernetes.io/instance: papo
                  app.kubernetes.io/name: papo
              topologyKey: kubernetes.io/hostname
            weight: 100
      topologySpreadConstraints:
        - labelSelector:
            matchLabels:
              app.kubernetes.io/component: servidor
              app.kubernetes.io/instance: papo
              app.kubernetes.io/name: papo
          maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
      tolerations:
        # A lost node's pods are replaced after so long, and not after the usual five minutes.
        - key: node.kubernetes.io/not-ready
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 10
      containers:
        - name: servidor
          image: papo:dev
          imagePullPolicy: IfNotPresent
          command:
            - servidor
          args:
            - --config=/etc/papo/settings.yaml
            - --broker=papo-broker-headless:5558
            - --proxy=papo-proxy-headless:5555
          env:
            - name: PAPO_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PAPO_DATA
              value: /data
            - name: PAPO_ADVERTISE
              value: $(PAPO_NAME).papo-servidor:5570
            - name: PAPO_REFERENCIA
              value: papo-referencia:5560
            - name: PAPO_PEERS
              value: papo-servidor:5570
            - name: PAPO_GENESIS
              valueFrom:
                configMapKeyRef:
                  key: names
                  name: papo-servidor-genesis
            - name: PAPO_GRACE
              value: 5s
            - name: PAPO_LISTEN
              value: '::'
            - name: PAPO_HTTP
              value: '[::]:9100'
            - name: PAPO_BROKER
              value: papo-broker:5557
            - name: PAPO_SERVIDOR
              value: papo-servidor:5570
            - name: PAPO_EXPECT_GATEWAY
              value: "true"
            - name: PAPO_KEYS
              value: /keys/services.yaml
          ports:
            - containerPort: 5570
              name: replica
            - containerPort: 5571
              name: replication
            - containerPort: 9100
              name: http
          # Started: what it has on its own disk is read. Until then nothing else is asked.
          startupProbe:
            httpGet: { path: /startupz, port: http }
            periodSeconds: 1
            timeoutSeconds: 2
            failureThreshold: 600
          # Ready: this pod, by itself, can serve. Nothing about other pods, so that one death never spreads.
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # Alive: its loops turn, and its disk takes writes. Only a restart helps where not.
          livenessProbe:
            httpGet: { path: /livez, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 3
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 100m
              memory: 128Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: settings
              mountPath: /etc/papo
              readOnly: true
            - name: keys
              mountPath: /keys
              readOnly: true
            - name: tmp
              mountPath: /tmp
            - mountPath: /data
              name: data
      volumes:
        - name: settings
          configMap:
            name: papo-servidor
        - name: keys
          secret:
            secretName: papo-keys
            defaultMode: 0440
            # These and no others.
            items: [{ key: services.yaml, path: services.yaml }]
        # The root file system is read-only.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
  # What was said stays when the release goes, and what a servidor holds when there are to be fewer; see docs/kubernetes.md.
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  volumeClaimTemplates:
    # The API server adds apiVersion and kind. Without them, Argo CD would report a difference for ever.
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        # Constant for ever: Kubernetes refuses every change of a claim template.
        labels:
          app.kubernetes.io/name: papo
          app.kubernetes.io/instance: papo
          app.kubernetes.io/component: servidor
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 2Gi
---
# Source: papo/templates/keys.yaml
apiVersion: batch/v1
kind: Job
metadata:
  # A Job cannot be changed. Each upgrade has one of its own, so that a wrong image or a deleted Secret is repaired by the next.
  name: papo-keys-5074bf19
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/component: keys
        app.kubernetes.io/instance: papo
        app.kubernetes.io/name: papo
    spec:
      automountServiceAccountToken: true
      containers:
      - args:
        - keys
        - papo-keys
        command:
        - drill
        image: papo:dev
        imagePullPolicy: IfNotPresent
        name: keys
        resources:
          limits:
            memory: 64Mi
          requests:
            cpu: 10m
            memory: 16Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp
          name: tmp
      enableServiceLinks: false
      restartPolicy: OnFailure
      securityContext:
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 10001
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: papo-keys
      terminationGracePeriodSeconds: 5
      tolerations:
      - effect: NoExecute
        key: node.kubernetes.io/not-ready
        operator: Exists
        tolerationSeconds: 10
      - effect: NoExecute
        key: node.kubernetes.io/unreachable
        operator: Exists
        tolerationSeconds: 10
      volumes:
      - emptyDir:
          sizeLimit: 64Mi
        name: tmp
  ttlSecondsAfterFinished: 10
---
# Source: papo/templates/rotate-keys.yaml
# Never runs by itself. `kubectl create job --from` replaces the keys with it.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: papo-rotate-keys
  labels:
    app.kubernetes.io/component: keys
    app.kubernetes.io/instance: papo
    app.kubernetes.io/name: papo
    app.kubernetes.io/part-of: papo
    app.kubernetes.io/version: dev
  annotations:
    argocd.argoproj.io/ignore-healthcheck: "true"
spec:
  suspend: true
  schedule: "0 0 31 2 *"
  jobTemplate:
    spec:
      # A retry would rotate once more, and lock out clients that run elsewhere.
      backoffLimit: 0
      template:
        metadata:
          labels:
            app.kubernetes.io/component: keys
            app.kubernetes.io/instance: papo
            app.kubernetes.io/name: papo
        spec:
          serviceAccountName: papo-rotate-keys
          automountServiceAccountToken: true
          # Otherwise Kubernetes sets PAPO_BROKER_PORT and the like, and ours are called PAPO_ too.
          enableServiceLinks: false
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          securityContext:
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            runAsGroup: 10001
            runAsNonRoot: true
            runAsUser: 10001
            seccompProfile:
              type: RuntimeDefault
          tolerations:
            # A lost node's pods are replaced after so long, and not after the usual five minutes.
            - key: node.kubernetes.io/not-ready
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 10
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 10
          containers:
            - name: keys
              image: papo:dev
              imagePullPolicy: IfNotPresent
              command:
                - drill
              args:
                - keys
                - papo-keys
                - --rotate
                - --release
                - papo
              resources:
                limits:
                  memory: 64Mi
                requests:
                  cpu: 10m
                  memory: 16Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                  - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - name: tmp
                  mountPath: /tmp
          volumes:
            # The root file system is read-only.
            - name: tmp
              emptyDir:
                sizeLimit: 64Mi
