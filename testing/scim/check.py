"""Runs scim2-tester against a running chat. Every check must succeed, and none may be skipped.

usage: scripts/with-local scripts/python testing/scim/check.py
"""

import os
import subprocess
import sys
from pathlib import Path

from httpx2 import Client, HTTPTransport
from scim2_client.engines.httpx2 import SyncSCIMClient
from scim2_tester import Status, check_server

HOST, BROKER_PORT, _, _, SERVIDOR_PORT = sys.argv[1:6]
# `papo local` serves the page two ports above its broker.
URL = f"http://{HOST}:{int(BROKER_PORT) + 2}"
PAPO = Path(os.environ.get("CARGO_TARGET_DIR", Path(__file__).parents[2] / "target")) / "debug/papo"


def client(path: str, bearer: str) -> Client:
    """It connects again while the gateway starts."""
    headers = {"Authorization": f"Bearer {bearer}"}
    return Client(base_url=URL + path, headers=headers, timeout=60, trust_env=False, transport=HTTPTransport(retries=8))


def administrator_token() -> str:
    keys = Path(os.environ["PAPO_KEYS"]).with_name("operators.yaml")
    invitation = subprocess.check_output([PAPO, "invite", "--admin", f"--from={HOST}:{SERVIDOR_PORT}", f"--keys={keys}"], text=True)
    login = {"user": "directory", "password": "um bom segredo", "invitation": invitation.strip()}
    session = client("/api/v1", "none").post("login", json=login).raise_for_status().json()["session"]
    return client("/api/v1", session).post("token", json={"name": "scim"}).raise_for_status().json()["token"]


def main() -> None:
    results = check_server(SyncSCIMClient(client("/scim/v2", administrator_token())))
    failures = [f"{it.status.name} {it.title}: {it.reason}" for it in results if it.status != Status.SUCCESS]
    assert not failures, "\n".join(failures)
    assert {"User", "Group"} <= {it.resource_type for it in results}, "users or groups were not checked"
    print(f"scim2-tester: {len(results)} checks pass")


if __name__ == "__main__":
    main()
