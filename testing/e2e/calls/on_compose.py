"""A chat with calls on Compose, and its faults."""

import os
import socket

import images
import zmq
from servidores import Servidores
from stack import Stack, until

FILES = ("docker-compose.yml", "docker-compose.calls.yml", "testing/e2e/ports.yml", "testing/e2e/calls/closed-network.yml")
PATIENCE_S = 600


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as free:
        return int(free.getsockname()[1])


class OnCompose:
    def __init__(self, name: str) -> None:
        # The processes that inject faults inherit the ports.
        self.page_port = os.environ.setdefault("E2E_PAGE_PORT", str(free_port()))
        media_port = os.environ.setdefault("E2E_MEDIA_PORT", str(free_port()))
        self.stack = Stack()
        self.stack.project = name
        self.stack.environment |= {
            "COMPOSE_PROJECT_NAME": name,
            "COMPOSE_FILE": os.pathsep.join(FILES),
            "PAPO_IMAGE": images.PAPO,
            "PAPO_LIVEKIT_IMAGE": images.LIVEKIT,
            "PAPO_WEB": f"127.0.0.1:{self.page_port}",
            "PAPO_CALL_ADDRESS": "127.0.0.1",
            "PAPO_CALL_LISTEN": "127.0.0.1",
            "PAPO_CALL_PORT": media_port,
            "PAPO_LOGINS_PER_ADDRESS": "1000",
            "PAPO_REGISTRATION": "open",
        }

    def install(self) -> str:
        """Returns the address of the page."""
        images.build_closed_network()
        self.up(images.PAPO)
        return f"http://127.0.0.1:{self.page_port}"

    def up(self, image: str) -> None:
        self.stack.compose("up", "--no-build", "-d", "--wait", env={"PAPO_IMAGE": image}, timeout=PATIENCE_S)

    def invite_admin(self) -> str:
        return self.stack.compose("exec", "-T", "broker", "papo", "invite", "--admin")

    def kill_coordinator(self) -> None:
        servidores = Servidores(self.stack, zmq.Context(), 3)
        _, container = servidores.coordinator()
        self.stack.kill(container)
        servidores.coordinator()
        self.bring_back("servidor")

    def kill_gateway(self) -> None:
        self.stack.compose("kill", "gateway")
        self.bring_back("gateway")

    def restart_livekit(self) -> None:
        self.stack.compose("restart", "--no-deps", "livekit")

    def upgrade(self) -> None:
        self.up(images.NEXT_PAPO)

    def livekit_start(self) -> str:
        return self.stack.containers("livekit")[0].details["State"]["StartedAt"]

    def secret(self) -> str:
        return self.stack.compose("exec", "-T", "gateway", "cat", "/calls/secret")

    def bring_back(self, service: str) -> None:
        self.stack.docker("start", *(container.id for container in self.stack.containers(service)))
        until(f"{service} is healthy", lambda: all(container.is_healthy for container in self.stack.containers(service)))

    def logs(self) -> str:
        return self.stack.compose("logs", "--tail=30", "call-config", "livekit", "gateway", "servidor")

    def remove(self) -> None:
        self.stack.compose("down", "--volumes", "--remove-orphans", timeout=PATIENCE_S)
