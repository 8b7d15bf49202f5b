# A cluster with one node, as kind and minikube make it: the servidores share it, and fall with it.
# For a trial on kind or minikube, use trial.yaml instead.
servidor:
  antiAffinity: preferred
