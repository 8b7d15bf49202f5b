# Any free ports of this host, for the test's plain clients: unlike fixed ones, they do not stand in the way of `--scale`.

services:
  broker:
    ports: ["127.0.0.1::5557"]
    environment:
      # stack.py gives an unoptimised image more time. Empty is the default.
      PAPO_DEADLINE: ${E2E_BROKER_DEADLINE:-}
  proxy:
    ports: ["127.0.0.1::5556"]
  servidor:
    ports: ["127.0.0.1::5570"]
