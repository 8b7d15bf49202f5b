"""A real S3 server in the cluster: Garage, in a pod beside a release."""

import json
import secrets
import shutil
import tempfile
from pathlib import Path

from stack import until

from kubernetes.cluster import Release, provide_image

IMAGE = "papo-garage:e2e"
BUCKET = "papo"
UNAVAILABLE = 69
"""The exit code of scripts/tool on a machine where Garage cannot be installed."""

SETTINGS = """
metadata_dir = "/data/meta"
data_dir = "/data/objects"
db_engine = "sqlite"
replication_factor = 1
rpc_bind_addr = "127.0.0.1:3901"
rpc_public_addr = "127.0.0.1:3901"
s3_api = { s3_region = "garage", api_bind_addr = "0.0.0.0:3900" }
"""


def provide(base: str) -> bool:
    """Adds Garage to an image of Papo, and brings that to every node. Returns False if Garage cannot be installed here."""
    found = Release().run("scripts/tool", "garage", check=False)
    if found.returncode == UNAVAILABLE:
        return False
    assert found.returncode == 0, found.stderr
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(found.stdout.strip(), Path(folder, "garage"))
        Path(folder, "garage.toml").write_text(SETTINGS)
        Path(folder, "Dockerfile").write_text(f"FROM {base}\nCOPY garage /usr/local/bin/\nCOPY --chown=10001 garage.toml /etc/\n")
        provide_image(IMAGE, folder, None)
    return True


def start(release: Release) -> list[str]:
    """Starts the server with an empty bucket, and returns the arguments of helm that lead to it."""
    container = {
        "name": "garage",
        "image": IMAGE,
        "command": ["garage", "server"],
        "env": [{"name": "GARAGE_RPC_SECRET", "value": secrets.token_hex(32)}],
        # Without a request it gets hardly any time on a busy node, and the archive falls behind.
        "resources": {"requests": {"cpu": "200m"}},
        "securityContext": {
            "runAsNonRoot": True,
            "allowPrivilegeEscalation": False,
            "capabilities": {"drop": ["ALL"]},
            "seccompProfile": {"type": "RuntimeDefault"},
        },
    }
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "garage", "labels": {"app": "garage"}}, "spec": {"containers": [container]}}
    until("the namespace accepts pods", lambda: release.kubectl("get", "serviceaccount/default", check=False).returncode == 0)
    release.kubectl("create", "--filename=-", stdin=json.dumps(pod))
    release.kubectl("expose", "pod/garage", "--port=3900")
    garage = ("exec", "garage", "--", "garage")
    until("Garage answers", lambda: release.kubectl(*garage, "status", check=False).returncode == 0)
    node = release.kubectl(*garage, "node", "id", "--quiet")[:16]
    key, secret = f"GK{secrets.token_hex(12)}", secrets.token_hex(32)
    for words in (
        f"layout assign --zone here --capacity 1G {node}",
        "layout apply --version 1",
        f"bucket create {BUCKET}",
        f"key import --yes {key} {secret}",
        f"bucket allow --read --write {BUCKET} --key {key}",
    ):
        release.kubectl(*garage, *words.split())
    entries = (f"--from-literal=AWS_ACCESS_KEY_ID={key}", f"--from-literal=AWS_SECRET_ACCESS_KEY={secret}")
    release.kubectl("create", "secret", "generic", "garage", *entries)
    return ["--set=s3.endpoint=http://garage:3900,s3.region=garage,s3.existingSecret=garage"]
