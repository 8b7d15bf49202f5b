"""The archiver, and the init container that installs a chat from its archive."""

import unittest
from typing import Any

from chart import ARCHIVE, BUCKET, Objects, container, environment, labels, render, rendered
from test_buckets import added_egress

RESTORE = f"{ARCHIVE},restore.enabled=true"
ON_A_CLAIM = "archive.enabled=true,archive.existingClaim=nfs,archive.keySecret=key,restore.enabled=true"


def restore(objects: Objects) -> Any:
    """The servidores' pod, with the init container in place of its container."""
    spec = objects.pod("servidor")["spec"]
    return {"spec": {**spec, "containers": spec["initContainers"]}}


def volume(pod: Any, path: str) -> Any:
    """The volume in which a container finds a path."""
    (name,) = [mount["name"] for mount in container(pod)["volumeMounts"] if path.startswith(f"{mount['mountPath']}/")]
    (found,) = [volume for volume in pod["spec"]["volumes"] if volume["name"] == name]
    return found


def secret_of(pod: Any, variable: str) -> Any:
    return volume(pod, environment(pod)[variable])["projected"]["sources"][0]["secret"]


class Archive(unittest.TestCase):
    def test_switching_it_on_restarts_nothing_and_two_never_run(self) -> None:
        before, after = rendered().pods(), rendered(ARCHIVE).pods()
        self.assertEqual([name for name, pod in after.items() if pod != before.get(name)], ["Deployment/papo-archive"])
        spec = rendered(ARCHIVE).one("Deployment", "papo-archive")["spec"]
        self.assertEqual((spec["replicas"], spec["strategy"]), (1, {"type": "Recreate"}))

    def test_only_those_who_use_the_bucket_reach_it(self) -> None:
        for settings, expected in ((ARCHIVE, [1, 0]), (RESTORE, [1, 1]), (ON_A_CLAIM, [0, 0])):
            objects = render(settings, "archive.s3.endpoint=http://garage:3900")
            self.assertEqual([added_egress(objects, name) for name in ("archive", "servidor")], [[([3900], None)] * n for n in expected])

    def test_its_memory_follows_that_of_a_servidor(self) -> None:
        objects = render(RESTORE, "servidor.resources.limits.memory=2Gi")
        for pod in (objects.pod("archive"), restore(objects)):
            self.assertEqual(container(pod)["resources"]["limits"], {"memory": "2Gi"})

    def test_its_alerts_come_with_it_and_follow_its_schedule(self) -> None:
        def alerts(*settings: str) -> dict[str, str]:
            groups = render("metrics.prometheusRule.enabled=true", *settings).one("PrometheusRule", "papo")["spec"]["groups"]
            return {rule["alert"]: rule["expr"] for group in groups for rule in group["rules"]}

        weekly = alerts(ARCHIVE, "archive.verifyEvery=7d")
        self.assertEqual(weekly.keys() - alerts().keys(), {"PapoArchiveBehind", "PapoArchiveNotVerified"})
        self.assertIn("> 604800", weekly["PapoArchiveNotVerified"])


class Restore(unittest.TestCase):
    def test_a_servidor_cannot_found_an_empty_chat_and_gets_no_secret_of_the_archive(self) -> None:
        usual, pod = container(rendered().pod("servidor")), rendered(RESTORE).pod("servidor")
        self.assertEqual(container(pod), {**usual, "env": [entry for entry in usual["env"] if entry["name"] != "PAPO_GENESIS"]})
        self.assertEqual(container(restore(rendered(RESTORE)))["securityContext"], usual["securityContext"])

    def test_a_servidor_with_a_disk_starts_without_the_secrets(self) -> None:
        pod = restore(render(RESTORE, "archive.s3.ca.existingConfigMap=authorities"))
        self.assertIn("--if-empty", container(pod)["args"])
        credentials, authorities = volume(pod, "/archive-s3/ca.crt")["projected"]["sources"]
        for source in (volume(pod, "/archive-key/key")["secret"], credentials["secret"], authorities["configMap"]):
            self.assertIs(source["optional"], True)

    def test_the_pod_is_the_same_without_hooks_in_an_upgrade_and_with_more_servidores(self) -> None:
        settings = (RESTORE, "servidor.replicas=5,archive.eraseAfter=7d,archive.enabled=false")
        pod = rendered(RESTORE).pod("servidor")
        self.assertEqual(render(*settings).pod("servidor"), pod)

        without_hooks = render(*settings, more=["--is-upgrade"]).pod("servidor")
        # Only hooks read this label.
        labels(without_hooks)["papo/revision"] = labels(pod)["papo/revision"]
        self.assertEqual(without_hooks, pod)

    def test_it_only_reads_a_claim(self) -> None:
        objects = rendered(ON_A_CLAIM)
        for pod, only_reads in ((objects.pod("archive"), False), (restore(objects), True)):
            self.assertEqual(volume(pod, container(pod)["args"][1])["persistentVolumeClaim"], {"claimName": "nfs", "readOnly": only_reads})

    def test_its_own_place_replaces_that_of_the_archiver(self) -> None:
        pod = restore(render(ON_A_CLAIM, "restore.bucket=s3://old,restore.s3.existingSecret=old,restore.keySecret=2026"))
        self.assertEqual(container(pod)["args"][1], "s3://old")
        self.assertEqual(volume(pod, "/archive-key/key")["secret"]["secretName"], "2026")
        self.assertNotIn("nfs", str(pod))

    def test_the_files_go_to_their_own_server(self) -> None:
        pod = restore(render(RESTORE, {**BUCKET, "s3.endpoint": "http://files:3900"}, "archive.s3.endpoint="))
        self.assertEqual(container(pod)["args"][-2:], ["--files-bucket=s3://chat/files", "--files-from-env=FILES_"])
        for prefix, expected in (("", (None, "archive-s3")), ("FILES_", ("http://files:3900", "bucket"))):
            found = environment(pod).get(f"{prefix}PAPO_S3_ENDPOINT"), secret_of(pod, f"{prefix}AWS_ACCESS_KEY_ID_FILE")["name"]
            self.assertEqual(found, expected)


if __name__ == "__main__":
    unittest.main()
