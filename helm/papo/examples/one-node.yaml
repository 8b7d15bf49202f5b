# A cluster with one node, as kind and minikube make it: the servidores share it, and fall with it.
servidor:
  antiAffinity: preferred
