# kubectl apply -k k8s/    the whole chat, as `helm install` makes it, in the current namespace
# kubectl apply -k k8s/overlays/three-nodes    the same, where no node may ever hold two servidores
#
# These manifests name the image papo:dev. For another image or namespace, include this folder in a kustomization of your own.
# If you applied a wrong image before, first run `kubectl delete job -l app.kubernetes.io/component=keys`.
# For mail, patch its variables into the StatefulSet papo-servidor, and the mail server's port into the NetworkPolicy of that name.
# `kubectl delete -k` keeps the history. Argo CD and Flux prune neither the claims nor the keys, but see docs/kubernetes.md.
# On kind and minikube, use Helm with helm/papo/examples/trial.yaml instead. To render other values yourself:
#   helm template papo helm/papo --kube-version 1.34 --values values.yaml | kubectl apply --server-side -f -
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [base]
