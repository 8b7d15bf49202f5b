"""The values for kind and minikube, and the init container that they turn on."""

import json
import unittest

from chart import ARCHIVE, CHART, ROOT, container, environment, parse, render, rendered

TRIAL = CHART / "examples" / "trial.yaml"
ALL_CLAIMS = f"backup.enabled=true,restore.enabled=true,{ARCHIVE}"
WITH_CLAIMS = {"StatefulSet/papo-servidor": "data", "Deployment/papo-cliente": "data", "Deployment/papo-backup-files": "backups"}


def volume_permissions(objects):
    """The init containers that change an owner, by workload."""
    found = ((name, one) for name, pod in objects.pods().items() for one in pod["spec"].get("initContainers", []))
    return {name: one for name, one in found if one["name"] == "volume-permissions"}


class Trial(unittest.TestCase):
    def test_only_the_trial_gives_up_the_policies_and_runs_as_root(self):
        self.assertTrue(rendered(ALL_CLAIMS).of("NetworkPolicy"))
        self.assertFalse(volume_permissions(rendered(ALL_CLAIMS)))
        self.assertFalse(rendered(ALL_CLAIMS, values=TRIAL).of("NetworkPolicy"))

    def test_only_the_trial_takes_a_jump_of_the_clock_for_a_sleep(self):
        setting = {"name": "PAPO_FOLLOW_CLOCK_JUMPS", "value": "true"}
        self.assertIn(setting, container(rendered(ALL_CLAIMS, values=TRIAL).pod("servidor"))["env"])
        self.assertNotIn(setting, container(rendered(ALL_CLAIMS).pod("servidor"))["env"])

    def test_kind_and_minikube_publish_the_ports_that_browsers_are_given_for_calls(self):
        objects = render("calls.enabled=true", values=TRIAL)
        address = json.loads(environment(objects.pod("calls"))["LIVEKIT_CONFIG"])["rtc"]["node_ip"]
        (media,) = [service["spec"] for service in objects.of("Service", "calls") if "type" in service["spec"]]
        (cluster,) = parse((ROOT / "k8s" / "kind.yaml").read_text())
        self.assertEqual(len(media["ports"]), 2)
        for port in media["ports"]:
            number, protocol = port["nodePort"], port["protocol"]
            mapping = {"listenAddress": address, "hostPort": number, "containerPort": number, "protocol": protocol}
            self.assertIn(mapping, cluster["nodes"][0]["extraPortMappings"])
            self.assertIn(f"--ports={address}:{number}:{number}/{protocol.lower()}", (ROOT / "docs" / "kubernetes.md").read_text())

    def test_root_may_only_change_owners_and_sees_only_the_claim(self):
        found = volume_permissions(rendered(ALL_CLAIMS, values=TRIAL))
        self.assertCountEqual(found, WITH_CLAIMS)
        for name, one in found.items():
            self.assertEqual([mount["name"] for mount in one["volumeMounts"]], [WITH_CLAIMS[name]])
            self.assertEqual(one["securityContext"]["capabilities"], {"drop": ["ALL"], "add": ["CHOWN"]})

    def test_the_owner_changes_before_a_restore_writes(self):
        servidor = rendered(ALL_CLAIMS, values=TRIAL).pod("servidor")
        self.assertEqual([one["name"] for one in servidor["spec"]["initContainers"]], ["volume-permissions", "restore"])

    def test_the_new_owner_is_the_user_of_the_program(self):
        for setting, user in (
            ("podSecurityContext.runAsUser=null", "10001"),
            ({"podSecurityContext.runAsUser": 1000660000}, "1000660000"),
            ("containerSecurityContext.runAsUser=7", "7"),
        ):
            found = volume_permissions(render(setting, values=TRIAL))
            self.assertEqual(found["StatefulSet/papo-servidor"]["command"], ["chown", user, "/volume"])

    def test_volumes_that_the_chart_does_not_claim_keep_their_owner(self):
        no_claims = "servidor.persistence.enabled=false,cliente.persistence.enabled=false"
        self.assertFalse(volume_permissions(render(no_claims, "backup.enabled=true,backup.persistence.existingClaim=nfs", values=TRIAL)))

    def test_pods_with_claims_stay_on_one_node_of_minikube_and_spread_elsewhere(self):
        objects = rendered(ALL_CLAIMS, values=TRIAL)
        for name in WITH_CLAIMS:
            self.assertIn("minikube.k8s.io/primary", str(objects.pods()[name]["spec"]["affinity"]["nodeAffinity"]))
        self.assertIn("podAntiAffinity", objects.pod("servidor")["spec"]["affinity"])


class FirstInstall(unittest.TestCase):
    def test_the_claim_template_has_the_fields_that_argo_cd_compares(self):
        (claim,) = rendered().one("StatefulSet", "papo-servidor")["spec"]["volumeClaimTemplates"]
        self.assertEqual((claim["apiVersion"], claim["kind"]), ("v1", "PersistentVolumeClaim"))

    def test_the_memory_limits_are_those_of_the_manual(self):
        for values, limits in ((None, ["512Mi", "320Mi"]), (CHART / "examples" / "small.yaml", ["160Mi", "128Mi"])):
            pods = map(rendered(values=values).pod, ("servidor", "gateway"))
            self.assertEqual([container(pod)["resources"]["limits"]["memory"] for pod in pods], limits)


if __name__ == "__main__":
    unittest.main()
