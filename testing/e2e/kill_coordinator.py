"""Kills the container of the servidor that coordinates now. COMPOSE_PROJECT_NAME says of which chat."""

import json
import subprocess

status = json.loads(subprocess.check_output(["docker", "compose", "exec", "-T", "broker", "papo", "status", "--json"]))
peers = [peer for servidor in status["servidores"] for peer in servidor["peers"]]
address = next(peer["address"] for peer in peers if peer["name"] == status["coordinator"])
# A container's host name is the beginning of its id.
subprocess.run(["docker", "kill", address.split(":")[0]], check=True)
