"""The images for the stories of calls."""

import os
import subprocess
from pathlib import Path

HERE = Path(__file__).resolve().parent
PAPO = "papo:e2e-calls"
NEXT_PAPO = "papo:e2e-calls-next"
LIVEKIT = "papo-e2e-livekit:test"


def docker(*arguments: str) -> None:
    subprocess.run(["docker", *arguments], check=True)


def build() -> None:
    if papo := os.environ.get("E2E_IMAGE"):
        docker("tag", papo, PAPO)
    else:
        docker("build", "--quiet", "--tag", PAPO, ".")
    # Another name is enough for Compose and Kubernetes to replace every container.
    docker("tag", PAPO, NEXT_PAPO)
    if livekit := os.environ.get("E2E_LIVEKIT_IMAGE"):
        docker("tag", livekit, LIVEKIT)
    else:
        server = Path(subprocess.check_output(["scripts/livekit-server"], text=True).strip())
        docker("build", "--quiet", "--tag", LIVEKIT, "--target=livekit", "--file", str(HERE / "Dockerfile"), str(server.parent))


def build_closed_network() -> None:
    docker("build", "--quiet", "--tag=papo-e2e-closed-network", "--target=closed-network", str(HERE))
