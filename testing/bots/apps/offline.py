"""Replaces name lookup and connecting beneath the preloaded file, so that not even a faulty one lets a test leave this machine."""

import _socket
import socket


class UnguardedError(Exception):
    """The preloaded file has let a connection pass."""


def look_up(host: str, port: int, *_: object) -> list[tuple]:
    if host != "127.0.0.1":
        raise UnguardedError(host)
    return [(socket.AF_INET, socket.SOCK_STREAM, socket.IPPROTO_TCP, "", (host, port))]


def connect(self: socket.socket, address: tuple) -> None:
    look_up(*address)
    _socket.socket.connect(self, address)


_socket.getaddrinfo = look_up
socket.socket.connect = connect
