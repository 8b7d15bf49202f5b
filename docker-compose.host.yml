# Publishes the ports of the wire protocol on this host, for clients that run there:
#
#   docker compose -f docker-compose.yml -f docker-compose.host.yml up --build -d
#
# Use Docker 28 or newer. Then only this machine can connect; older versions also let in machines on the same network segment.
# PAPO_HOST=0.0.0.0 opens the ports to other machines. Until the chat is set up, anybody who reaches them may talk.
#
# PAPO_HOST_BROKER, PAPO_HOST_PROXY and PAPO_HOST_REFERENCIA move the ports. A port leads to one container, so leave PAPO_BROKERS and
# PAPO_PROXIES at 1.

services:
  broker:
    ports: ["${PAPO_HOST:-127.0.0.1}:${PAPO_HOST_BROKER:-5557}:5557"]
  proxy:
    ports: ["${PAPO_HOST:-127.0.0.1}:${PAPO_HOST_PROXY:-5556}:5556"]
  referencia:
    ports: ["${PAPO_HOST:-127.0.0.1}:${PAPO_HOST_REFERENCIA:-5560}:5560"]
