"""A chat with calls on Kubernetes, under Pod Security "restricted", and its faults. Its network policy lets LiveKit reach nobody."""

import images
from kubernetes.cluster import Release, load_image, restarts
from kubernetes.page import Page
from kubernetes.story import CHART, UNOPTIMISED
from stack import until

PATIENCE_S = 600


def image_flag(key: str, image: str) -> str:
    repository, tag = image.split(":")
    return f"--set={key}.repository={repository},{key}.tag={tag}"


class OnHelm:
    def __init__(self, name: str) -> None:
        self.release = Release(namespace=name)
        self.page = Page(self.release)

    def install(self) -> str:
        """Returns the address of the page. Media goes to a node, which this machine must reach."""
        for image in (images.PAPO, images.NEXT_PAPO, images.LIVEKIT):
            load_image(image)
        self.release.create_namespace()
        addresses = self.release.kubectl("get", "nodes", '--output=jsonpath={..addresses[?(@.type=="InternalIP")].address}')
        values = {
            "calls.enabled": "true",
            "calls.address": addresses.split()[0],
            "gateway.settings.registration": "open",
            "gateway.loginsPerAddress": "1000",
            # This lets a shell in the container kill its servidor.
            "drillHooks.enabled": "true",
            **UNOPTIMISED,
        }
        flags = [f"--set={key}={value}" for key, value in values.items()]
        self.helm("install", image_flag("image", images.PAPO), image_flag("calls.image", images.LIVEKIT), *flags)
        self.page.forwarder.start()
        until("the gateway's port is forwarded", self.page.is_forwarded)
        return f"http://127.0.0.1:{self.page.port}"

    def helm(self, verb: str, *flags: str) -> None:
        self.release.helm(verb, "papo", CHART, "--wait", f"--timeout={PATIENCE_S}s", *flags, timeout=2 * PATIENCE_S)
        self.wait_until_healthy()

    def invite_admin(self) -> str:
        return self.release.kubectl("exec", "papo-servidor-0", "--", "papo", "invite", "--admin")

    def kill_coordinator(self) -> None:
        def coordinator() -> str | None:
            return self.release.status().get("coordinator") or None

        def all_restarts() -> int:
            return sum(map(restarts, self.release.pods("servidor")))

        before = all_restarts()
        # The shell may end with its container.
        self.release.kubectl("exec", until("a servidor coordinates", coordinator), "--", "sh", "-c", "kill -9 $(pidof servidor)", check=False)
        until("the coordinator is restarted", lambda: all_restarts() > before)
        self.wait_until_healthy()

    def kill_gateway(self) -> None:
        self.replace_pods("gateway")

    def restart_livekit(self) -> None:
        self.replace_pods("calls")

    def upgrade(self) -> None:
        self.helm("upgrade", "--reuse-values", image_flag("image", images.NEXT_PAPO))

    def livekit_start(self) -> str:
        (pod,) = self.release.pods("calls")
        return pod["status"]["containerStatuses"][0]["state"]["running"]["startedAt"]

    def secret(self) -> str:
        return self.release.kubectl("get", "secret", "papo-call-keys", "--output=jsonpath={.data.secret}")

    def replace_pods(self, component: str) -> None:
        self.release.kubectl("delete", "pods", "--now", f"--selector=app.kubernetes.io/component={component}")
        self.release.kubectl("rollout", "status", f"deployment/papo-{component}")

    def wait_until_healthy(self) -> None:
        until("the chat is healthy", lambda: self.release.status()["healthy"], self.release.status)

    def logs(self) -> str:
        selector = "--selector=app.kubernetes.io/component in (calls, gateway, servidor)"
        return self.release.kubectl("get", "pods") + self.release.kubectl("logs", "--prefix", "--tail=30", selector, check=False).stdout

    def remove(self) -> None:
        self.page.close()
        self.release.delete_namespace()
