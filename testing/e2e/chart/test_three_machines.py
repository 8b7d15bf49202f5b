"""The values in docs/kubernetes.md and k8s/k3s, and whether they fit the other objects of that page."""

import re
import sys
import unittest

from chart import ROOT, container, environment, parse, render

sys.path.append(str(ROOT / "testing" / "e2e"))

from documented import documented  # noqa: E402

PAGE = "kubernetes.md"
K3S = ROOT / "k8s" / "k3s"


class ThreeMachines(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.objects = render(values=K3S / "values.yaml")

    def test_each_machine_gets_one_servidor_which_starts_from_the_archive(self) -> None:
        servidor = self.objects.pod("servidor")["spec"]
        self.assertEqual(self.objects.one("StatefulSet", "papo-servidor")["spec"]["replicas"], 3)
        self.assertIn("requiredDuringSchedulingIgnoredDuringExecution", servidor["affinity"]["podAntiAffinity"])
        self.assertEqual([one["name"] for one in servidor["initContainers"]], ["restore"])

    def test_the_archiver_uses_the_image_and_the_secrets_that_the_page_makes(self) -> None:
        secrets = re.findall(r"secret generic (\S+)", documented(PAGE, "create secret generic papo-archive"))
        images = re.findall(r"docker save (\S+)", documented(PAGE, "docker save"))
        self.assertEqual(len(secrets + images), 3)
        for name in secrets + images:
            self.assertIn(repr(name), repr(self.objects.pod("archive")["spec"]))

    def test_the_page_keeps_its_address_with_a_certificate_of_the_issuer(self) -> None:
        _, issuer = parse((K3S / "https.yaml").read_text())
        certificate = self.objects.one("Certificate", "papo-gateway")["spec"]
        ingress = self.objects.one("Ingress", "papo-gateway")["spec"]
        self.assertEqual(certificate["issuerRef"], {"name": issuer["metadata"]["name"], "kind": issuer["kind"]})
        self.assertEqual(ingress["tls"][0]["secretName"], certificate["secretName"])
        self.assertEqual(environment(self.objects.pod("servidor"))["PAPO_PAGE_URL"], "https://chat.example.org")

    def test_no_policy_cuts_off_the_pod_that_answers_the_challenge(self) -> None:
        selectors = [policy["spec"]["podSelector"] for policy in self.objects.of("NetworkPolicy")]
        self.assertEqual({selector["matchLabels"]["app.kubernetes.io/instance"] for selector in selectors}, {"papo"})


class Team(unittest.TestCase):
    def test_the_values_use_the_pushed_image_and_serve_the_domain(self) -> None:
        objects = render(*parse(documented(PAGE, "persistence:")))
        (image,) = re.findall(r"docker push (\S+)", documented(PAGE, "docker push"))
        self.assertEqual(container(objects.pod("servidor"))["image"], image)
        self.assertEqual(objects.one("Certificate", "papo-gateway")["spec"]["dnsNames"], ["chat.example.org"])
        self.assertEqual(environment(objects.pod("servidor"))["PAPO_PAGE_URL"], "https://chat.example.org")


if __name__ == "__main__":
    unittest.main()
