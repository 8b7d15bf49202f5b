"""Points every Slack client of a Python program at Papo, and refuses connections to Slack.

usage: PYTHONPATH=FOLDER_OF_THIS_FILE SLACK_API_URL=https://chat.example.org/api/ PAPO_BOT_TOKEN=xoxb-papo_... python app.py

Python ignores a wrong PYTHONPATH. So this file sets SLACK_BOT_TOKEN and SLACK_APP_TOKEN, and an app that runs without it has no token.

It covers the clients of `slack_sdk` and of the older `slack`, and takes the place of any other sitecustomize.py. Python skips it with -I, -E
or -S. It prevents accidents, and is no sandbox: it does not see native libraries, or programs such as curl.
"""

from __future__ import annotations

import functools
import os
import re
import sys
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec
from types import ModuleType
from typing import Any, cast
from urllib.parse import urlsplit

API = os.environ.get("SLACK_API_URL", "").rstrip("/") + "/"
SLACK = re.compile(r"(^|\.)slack(-gov)?\.com\.?$", re.IGNORECASE)
CLIENTS = re.compile(r"(^|\.)slack(_sdk)?\.web\.\w*base_client$")


def guard(owner: object, name: str, hosts_of: Callable[..., list[str | None]]) -> None:
    """Makes a function fail if `hosts_of` finds one of Slack's hosts in its arguments."""
    original = getattr(owner, name)

    @functools.wraps(original)
    def guarded(*arguments: object, **keys: object) -> object:
        for host in map(os.fsdecode, filter(None, hosts_of(*arguments, **keys))):
            if SLACK.search(host):
                raise PermissionError(f"Papo has refused a connection to {host}. / O Papo recusou uma conexão com {host}.")
        return original(*arguments, **keys)

    setattr(owner, name, guarded)


def guard_lookups(socket: ModuleType) -> None:
    for name in ("getaddrinfo", "gethostbyname", "gethostbyname_ex"):
        guard(socket, name, lambda host, *_, **__: [host])


def guard_tls(ssl: ModuleType) -> None:
    """Behind a proxy, or with another resolver, only the handshake names the host."""
    for name in ("wrap_socket", "wrap_bio"):
        guard(ssl.SSLContext, name, lambda *_, server_hostname=None, **__: [server_hostname])


def guard_requests(client: ModuleType) -> None:
    guard(client.HTTPConnection, "set_tunnel", lambda self, host, *_, **__: [host.partition(":")[0]])
    guard(client.HTTPConnection, "putrequest", lambda self, method, url, *_, **__: [self.host, urlsplit(url).hostname])


def redirect(module: ModuleType) -> None:
    for name, client in vars(module).items():
        if name.endswith("BaseClient"):
            client.BASE_URL = API
            client.base_url = property(lambda self: API, lambda self, ignored: None)


def patch_for(name: str) -> Callable[[ModuleType], None] | None:
    if CLIENTS.search(name):
        return redirect
    return {"socket": guard_lookups, "ssl": guard_tls, "http.client": guard_requests}.get(name)


class PatchingLoader:
    """Loads a module with its own loader, and then patches it."""

    def __init__(self, loader: Any, patch: Callable[[ModuleType], None]) -> None:
        self.loader = loader
        self.patch = patch

    def __getattr__(self, name: str) -> object:
        return getattr(self.loader, name)

    def exec_module(self, module: ModuleType) -> None:
        self.loader.exec_module(module)
        self.patch(module)


class PatchingFinder:
    """Waits for the app's own imports, because the app may first extend its path, or load gevent."""

    def find_spec(self, name: str, path: Sequence[str] | None = None, target: ModuleType | None = None) -> ModuleSpec | None:
        patch = patch_for(name)
        if not patch:
            return None
        for finder in sys.meta_path[sys.meta_path.index(self) + 1 :]:
            spec = finder.find_spec(name, path, target) if hasattr(finder, "find_spec") else None
            if spec:
                spec.loader = cast(Any, PatchingLoader(spec.loader, patch))
                return spec
        return None


def install() -> None:
    address = urlsplit(API)
    if address.scheme not in ("http", "https") or not address.hostname or SLACK.search(address.hostname):
        raise ValueError(
            "Set SLACK_API_URL to Papo's address, such as https://chat.example.org/api/. A .env file is read too late. / "
            "Defina SLACK_API_URL com o endereço do Papo. Um arquivo .env é lido tarde demais."
        )
    sys.meta_path.insert(0, PatchingFinder())
    for name, module in list(sys.modules.items()):
        patch = patch_for(name)
        if patch:
            patch(module)
    token = re.sub(r"^(xoxb|xapp)-", "", os.environ.get("PAPO_BOT_TOKEN", ""))
    if token:
        os.environ.update(SLACK_BOT_TOKEN=f"xoxb-{token}", SLACK_APP_TOKEN=f"xapp-{token}")


try:
    install()
except Exception as error:
    # After an exception in this file, Python would only warn, and run the app.
    try:
        print(f"{__file__}: {error}", file=sys.stderr, flush=True)
    finally:
        os._exit(78)
