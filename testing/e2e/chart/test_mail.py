"""E-mail and previews of links: the settings, and the ways out of the cluster that they open."""

import unittest

from chart import MAIL, MAIL_OAUTH, Objects, Refused, container, environment, render, rendered

ACCOUNT = {**MAIL, "mail.smtpUrl": "smtps://papo@example.org@mail.example", "mail.existingSecret": "smtp"}


def added_egress(objects: Objects, component: str) -> list[tuple[list[int], list[dict] | None]]:
    """The ports and peers of the rules that the defaults lack."""
    rules, usual = (each.one("NetworkPolicy", f"papo-{component}")["spec"]["egress"] for each in (objects, rendered()))
    return [([port["port"] for port in rule["ports"]], rule.get("to")) for rule in rules if rule not in usual]


class Mail(unittest.TestCase):
    def test_only_servidores_get_the_password_as_a_file(self) -> None:
        objects = render(ACCOUNT)
        pod = objects.pod("servidor")
        self.assertEqual({name: value for name, value in environment(pod).items() if "SMTP" in name or "MAIL" in name}, {
            "PAPO_SMTP_URL": ACCOUNT["mail.smtpUrl"], "PAPO_MAIL_FROM": MAIL["mail.from"], "PAPO_SMTP_PASSWORD_FILE": "/mail/password"})
        self.assertIn({"name": "mail", "mountPath": "/mail", "readOnly": True}, container(pod)["volumeMounts"])
        (sources,) = [volume["projected"]["sources"] for volume in pod["spec"]["volumes"] if volume["name"] == "mail"]
        self.assertEqual(sources, [{"secret": {"name": "smtp", "items": [{"key": "password", "path": "password"}]}}])
        self.assertEqual([name for name, pod in objects.pods().items() if "smtp" in str(pod)], ["StatefulSet/papo-servidor"])

    def test_servidores_reach_the_port_of_the_url(self) -> None:
        for values, port in ((MAIL, 587), (ACCOUNT, 465), ({**MAIL, "mail.smtpUrl": "smtp://relay:1025?tls=off"}, 1025)):
            self.assertEqual(added_egress(render(values), "servidor"), [([port], None)])

    def test_wrong_values_are_refused_without_the_password(self) -> None:
        for key, value, words in (
            ("mail.smtpUrl", "smtp://papo:segredo/%@mail.example", "has a password"),
            ("mail.smtpUrl", "mail.example:25", "is not a URL"),
            ("mail.smtpUrl", "smtp://papo@mail.example?tls=off", "unencrypted"),
            ("mail.existingSecret", "", "give both"),
            ("mail.from", "", "mail.from is empty"),
            ("files.pageUrl", "", "set files.pageUrl"),
        ):
            with self.assertRaisesRegex(Refused, words) as refusal:
                render({**ACCOUNT, key: value})
            self.assertNotIn("segredo", str(refusal.exception))


class OAuth(unittest.TestCase):
    def test_only_servidores_get_the_secret_and_reach_the_token_endpoint(self) -> None:
        peers = [{"ipBlock": {"cidr": "192.0.2.0/24"}}]
        objects = render({**MAIL_OAUTH, "mail.egress.to": peers, "mail.perMinute": 0})
        pod = objects.pod("servidor")
        self.assertEqual({name: value for name, value in environment(pod).items() if "OAUTH" in name or "MINUTE" in name}, {
            "PAPO_SMTP_OAUTH_TOKEN_URL": "https://login.example/token", "PAPO_SMTP_OAUTH_CLIENT_ID": "app",
            "PAPO_SMTP_OAUTH_CLIENT_SECRET_FILE": "/mail/client-secret", "PAPO_MAIL_PER_MINUTE": "0"})
        (sources,) = [volume["projected"]["sources"] for volume in pod["spec"]["volumes"] if volume["name"] == "mail"]
        self.assertEqual(sources, [{"secret": {"name": "entra", "items": [{"key": "client-secret", "path": "client-secret"}]}}])
        self.assertEqual([name for name, pod in objects.pods().items() if "entra" in str(pod)], ["StatefulSet/papo-servidor"])
        self.assertEqual(added_egress(objects, "servidor"), [([587], peers), ([443], None)])
        objects = render({**MAIL_OAUTH, "mail.oauth.tokenUrl": "https://login.example:8443/token"})
        self.assertIn(([8443], None), added_egress(objects, "servidor"))

    def test_wrong_values_are_refused_without_the_secret(self) -> None:
        for key, value, words in (
            ("mail.oauth.clientId", "", "all three"),
            ("mail.oauth.tokenUrl", "https://app:segredo@login.example", "is not a URL"),
            ("mail.existingSecret", "smtp", "give one"),
            ("mail.smtpUrl", "smtp://mail.example", "no mailbox"),
            ("mail.smtpUrl", "smtp://papo@mail.example?tls=off", "unencrypted"),
        ):
            with self.assertRaisesRegex(Refused, words) as refusal:
                render({**MAIL_OAUTH, key: value})
            self.assertNotIn("segredo", str(refusal.exception))


class Previews(unittest.TestCase):
    def test_gateways_reach_only_public_web_servers(self) -> None:
        objects = render({"gateway.linkPreviews": True, "gateway.linkPreviewExcludedHosts": ["a.example", "b.example"]})
        self.assertEqual(environment(objects.pod("gateway"))["PAPO_LINK_PREVIEW_EXCLUDED_HOSTS"], "a.example,b.example")
        self.assertEqual(environment(objects.pod("gateway"))["PAPO_LINK_PREVIEWS"], "true")
        ((ports, (peer,)),) = added_egress(objects, "gateway")
        self.assertEqual(ports, [80, 443])
        self.assertLessEqual({"10.0.0.0/8", "169.254.0.0/16"}, set(peer["ipBlock"]["except"]))


if __name__ == "__main__":
    unittest.main()
