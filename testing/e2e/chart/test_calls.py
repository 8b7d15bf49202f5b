"""LiveKit's pod, its secret, and who reaches it."""

import json
import pathlib
import shutil
import tempfile
import unittest

from chart import CALLS, CHART, COMPONENTS, ROOT, Objects, Refused, container, environment, parse, render, rendered, run, template
from test_policies import lets, pod_labels


class Calls(unittest.TestCase):
    def test_without_calls_nothing_mentions_livekit(self) -> None:
        self.assertNotIn("livekit", json.dumps(rendered()).lower())

    def test_browsers_get_one_port_number_and_no_third_party(self) -> None:
        objects = render(CALLS, "calls.port=31000")
        rtc = json.loads(environment(objects.pod("calls"))["LIVEKIT_CONFIG"])["rtc"]
        self.assertEqual((rtc["node_ip"], rtc["udp_port"], rtc["tcp_port"]), ("203.0.113.7", 31000, 31000))
        self.assertEqual((rtc["use_external_ip"], rtc["stun_servers"]), (False, ["127.0.0.1:3478"]))
        (media,) = [service["spec"] for service in objects.of("Service", "calls") if "type" in service["spec"]]
        ports = [(port["protocol"], port["port"], port["nodePort"]) for port in media["ports"]]
        self.assertEqual(ports, [("UDP", 31000, 31000), ("TCP", 31000, 31000)])
        self.assertEqual(environment(objects.pod("gateway"))["PAPO_CALL_PORT"], "31000")

    def test_other_ports_replace_the_service_because_a_patch_would_lose_tcp(self) -> None:
        def names(*settings: str) -> set[str]:
            return {service["metadata"]["name"] for service in rendered(CALLS, *settings).of("Service", "calls")}

        for setting in ("calls.port=31000", "calls.service.type=LoadBalancer"):
            self.assertEqual(names() & names(setting), {"papo-calls"}, setting)

    def test_only_gateways_and_servidores_reach_the_api(self) -> None:
        policies = rendered(CALLS).of("NetworkPolicy")
        livekit = pod_labels("calls")
        for component in COMPONENTS:
            is_allowed = component in ("gateway", "servidor")
            self.assertEqual(lets(policies, "ingress", livekit, pod_labels(component), 7880), is_allowed, component)
            self.assertEqual(lets(policies, "egress", pod_labels(component), livekit, 7880), is_allowed, component)

    def test_the_stranger_of_helm_test_tries_the_api(self) -> None:
        stranger = render(CALLS, "tests.stranger.enabled=true").one("Pod", "papo-test-stranger")
        self.assertIn("papo-calls:7880", environment(stranger)["TARGETS"].split())

    def test_everybody_may_send_media_and_livekit_reaches_nobody(self) -> None:
        policy = rendered(CALLS).one("NetworkPolicy", "papo-calls")["spec"]
        (public,) = [rule["ports"] for rule in policy["ingress"] if "from" not in rule]
        self.assertEqual(public, [{"protocol": "UDP", "port": 30881}, {"protocol": "TCP", "port": 30881}])
        self.assertNotIn("egress", policy)

    def test_an_upgrade_of_papo_leaves_livekits_pod_alone(self) -> None:
        with tempfile.TemporaryDirectory() as directory:
            chart = shutil.copytree(CHART, pathlib.Path(directory, "papo"))
            (metadata,) = parse((chart / "Chart.yaml").read_text())
            (chart / "Chart.yaml").write_text(json.dumps({**metadata, "version": "99.0.0", "appVersion": "99.0.0"}))
            ended = run("helm", "template", "papo", chart, "--kube-version=1.34", f"--set={CALLS},image.tag=new,log.level=debug")
        self.assertEqual(Objects(parse(ended.stdout)).pod("calls"), rendered(CALLS).pod("calls"))

    def test_a_job_makes_the_secret_even_if_the_keys_are_given(self) -> None:
        objects = render(CALLS, "keys.existingSecret=mine")
        (job,) = objects.of("Job", "keys")
        self.assertEqual(container(template(job))["args"], ["keys", "papo-call-keys", "--for-calls"])
        self.assertTrue(objects.one("ServiceAccount", template(job)["spec"]["serviceAccountName"]))
        self.assertEqual(objects.of("Secret"), [])

    def test_a_given_secret_reaches_only_those_that_need_it(self) -> None:
        objects = render(CALLS, "calls.existingSecret=my-secret")
        readers = [name for name, pod in objects.pods().items() if "my-secret" in json.dumps(pod)]
        self.assertCountEqual(readers, ["Deployment/papo-calls", "Deployment/papo-gateway", "StatefulSet/papo-servidor"])
        self.assertNotIn("call-keys", json.dumps(objects))

    def test_wrong_values_are_refused_with_their_cause(self) -> None:
        for setting, cause in (
            ("calls.address=", "needs calls.address"),
            ("calls.address=chat.example.org", "must be an IP address"),
            ("calls.address=203.0.113.256", "must be an IP address"),
            ("calls.address=203.0.113.7:30881", "must be an IP address"),
            ("calls.address=0.0.0.0", "must be an IP address"),
            ("calls.port=7880", "LiveKit's API"),
            ("calls.image.tag=", "needs a repository and a tag"),
            ("calls.extraEnv[0].name=LIVEKIT_CONFIG", "which the chart computes"),
        ):
            with self.subTest(setting), self.assertRaisesRegex(Refused, cause):
                render(CALLS, setting)

    def test_compose_runs_the_same_image(self) -> None:
        image = container(rendered(CALLS).pod("calls"))["image"]
        self.assertIn(f":-{image}}}", (ROOT / "docker-compose.calls.yml").read_text())


if __name__ == "__main__":
    unittest.main()
