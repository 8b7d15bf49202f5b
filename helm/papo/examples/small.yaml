# For a small cluster: 7 pods instead of 12, which request 115m of CPU and 240Mi of memory in all.
# It keeps three servidores, so no message is lost with one disk. It gives up:
#  * the second broker, proxy and gateway: the chat pauses while one of them is replaced after a failure or a drain;
#  * the terminal client for `kubectl attach`: people use the page;
#  * the pod `repair`: if a rollout gets stuck, `drill status` names the pods to delete;
#  * spare memory: its limits hold just under a million writes a day, and 4000 open pages;
#  * reserved capacity: on a crowded node the chat is slower, and busy servidores are evicted sooner.
# A quota needs room for two more pods: a Job and a rollout. For 5 pods and no replication, install with --set servidor.replicas=1.
servidor:
  resources:
    requests: { cpu: 25m, memory: 64Mi }
    limits: { memory: 160Mi }
broker:
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 12Mi }
proxy:
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 12Mi }
gateway:
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 16Mi }
    limits: { memory: 128Mi }
cliente:
  replicas: 0
repair:
  enabled: false
