"""A real SMTP server on 127.0.0.1, for src/mail.rs. It prints each mail as a line of JSON, and ends with its standard input.

usage: mail_server.py FOLDER PORT plain|starttls|tls [USER PASSWORD]

FOLDER has certificate.pem and key.pem. While it has a file MAIL, RCPT or DATA, that command is answered with the file's text.
"""

import asyncio
import email
import email.policy
import json
import logging
import ssl
import sys
import warnings
from pathlib import Path

from aiosmtpd.smtp import MISSING, SMTP, AuthResult, Envelope, LoginPassword, Session


class Handler:
    def __init__(self, folder: Path, login: tuple[str, ...]) -> None:
        self.folder = folder
        self.login = login

    def refusal(self, command: str) -> str:
        try:
            return (self.folder / command).read_text()
        except FileNotFoundError:
            return ""

    def authenticate(self, _server: SMTP, _session: Session, _envelope: Envelope, _mechanism: str, given: LoginPassword) -> AuthResult:
        if (given.login.decode(), given.password.decode()) == self.login:
            return AuthResult(success=True)
        # The answer quotes the password, so that tests see whether Papo hides it.
        return AuthResult(success=False, handled=False, message=f"535 5.7.8 {given.password.decode()} is wrong")

    async def handle_MAIL(self, *_: object) -> object:
        return self.refusal("MAIL") or MISSING

    async def handle_RCPT(self, *_: object) -> object:
        return self.refusal("RCPT") or MISSING

    async def handle_DATA(self, server: SMTP, _session: Session, envelope: Envelope) -> str:
        if refusal := self.refusal("DATA"):
            return refusal
        message = email.message_from_string(envelope.content.decode(), policy=email.policy.default)
        text, html = (part.get_content().replace("\r\n", "\n") for part in message.iter_parts())
        is_encrypted = server.transport.get_extra_info("ssl_object") is not None
        print(json.dumps([",".join(envelope.rcpt_tos), dict(message), text, html, is_encrypted]), flush=True)
        return "250 OK"


async def serve(folder: str, port: str, encryption: str, *login: str) -> None:
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(f"{folder}/certificate.pem", f"{folder}/key.pem")
    handler = Handler(Path(folder), login)
    starttls = encryption == "starttls"

    def connect() -> SMTP:
        return SMTP(handler, hostname="localhost", enable_SMTPUTF8=True, tls_context=tls if starttls else None,
                    authenticator=handler.authenticate, auth_required=bool(login), auth_require_tls=starttls)

    await asyncio.get_running_loop().create_server(connect, "127.0.0.1", int(port), ssl=tls if encryption == "tls" else None)
    print("ready", flush=True)
    await asyncio.to_thread(sys.stdin.read)


if __name__ == "__main__":
    # Tests break handshakes and connections on purpose.
    logging.disable()
    warnings.simplefilter("ignore")
    asyncio.run(serve(*sys.argv[1:]))
