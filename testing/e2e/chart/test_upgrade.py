"""Which upgrades the chart refuses, and that it renders with the values of earlier releases."""

import copy
import json
import os
import pathlib
import re
import secrets
import shutil
import tempfile
import unittest

from chart import ARCHIVE, CALLS, CHART, KNOWS_KINDS, Objects, Refused, container, environment, labels, manifests, parse, render, rendered, run
from test_server import cluster_answers

(VALUES,) = parse((CHART / "values.yaml").read_text())
(ADDED,) = parse((CHART / "files" / "added-values.yaml").read_text())
FIRST_BLOCKS = """image log commonLabels commonAnnotations serviceAccount podSecurityContext containerSecurityContext all broker proxy
referencia servidor cliente clienteAutomatico networkPolicy metrics members tests drillHooks drill""".split()
"""The blocks of values.yaml in release 3e71388."""


class OldValues(unittest.TestCase):
    def test_every_block_since_the_first_release_has_its_defaults_in_the_file(self):
        self.assertEqual(ADDED, {name: block for name, block in VALUES.items() if name not in FIRST_BLOCKS and block})

    def test_without_these_blocks_the_same_is_rendered(self):
        """As with --reuse-values, which puts the old chart's values in place of ours."""
        with tempfile.TemporaryDirectory() as directory:
            chart = shutil.copytree(CHART, pathlib.Path(directory, "papo"))
            (chart / "values.yaml").write_text(json.dumps({name: VALUES[name] for name in FIRST_BLOCKS}))
            backup = "backup.enabled=true,backup.persistence.size=1Gi,upgrade.finish=true,repair.enabled=false"
            for setting in ("image.tag=new", backup, CALLS, f"{ARCHIVE},restore.enabled=true", "team.name=Acme"):
                ended = run("helm", "template", "papo", chart, "--namespace=papo", "--kube-version=1.34", *KNOWS_KINDS, "--set", setting)
                self.assertEqual(ended.stdout, manifests(setting), ended.stderr)

    def test_a_default_can_still_be_removed(self):
        self.assertNotIn("limits", container(render("gateway.resources.limits=null").pod("gateway"))["resources"])

    def test_a_setting_of_the_first_release_reaches_the_proxy(self):
        settings = render("proxy.settings.subscriptions=open").one("ConfigMap", "papo-proxy")["data"]["settings.yaml"]
        self.assertIn("subscriptions: open", settings)

    def test_finishing_and_backups_restart_nothing(self):
        before, after = rendered().pods(), render("upgrade.finish=true", "backup.enabled=true").pods()
        self.assertEqual({name: after[name] for name in before}, before)


def upgrade(chart_label, replicas=3, setting="image.tag=new", before=(), ready=0):
    """Renders an upgrade. A file stands in for the cluster's StatefulSet."""
    live = copy.deepcopy(render(*before).one("StatefulSet", "papo-servidor"))
    live["metadata"]["labels"]["helm.sh/chart"] = chart_label
    live["spec"]["replicas"] = replicas
    live["status"] = {"readyReplicas": ready}
    with tempfile.TemporaryDirectory() as directory:
        chart = shutil.copytree(CHART, pathlib.Path(directory, "papo"))
        (chart / "live.json").write_text(json.dumps(live))
        template = chart / "templates" / "_upgrade.tpl"
        template.write_text(re.sub(r'lookup "apps/v1" .*\)', '$root.Files.Get "live.json" | fromJson', template.read_text()))
        return run("helm", "template", "papo", chart, "--kube-version=1.34", *KNOWS_KINDS, "--set", setting)


class ClusterVersion(unittest.TestCase):
    CHECK = "papo-upgrade-check"

    def objects(self, chart_label="papo-0.5.0", **how):
        ended = upgrade(chart_label, **how)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        return Objects(parse(ended.stdout))

    def is_checked(self, *chart_label, **how):
        return f"Job/{self.CHECK}" in self.objects(*chart_label, **how).pods()

    def test_a_running_chat_of_an_earlier_release_is_asked(self):
        self.assertTrue(self.is_checked())
        self.assertFalse(self.is_checked(replicas=0))
        for label in (labels(rendered().one("StatefulSet", "papo-servidor"))["helm.sh/chart"], "papo-10.0.0", ""):
            self.assertFalse(self.is_checked(label), label)
        self.assertNotIn(f"Job/{self.CHECK}", rendered().pods())

    def test_a_new_image_is_tried_before_it_reaches_a_working_servidor(self):
        for setting in ("image.tag=new", "servidor.image.tag=new,members.image.tag=other"):
            check = self.objects("", setting=setting, ready=3).pods()[f"Job/{self.CHECK}"]
            self.assertRegex(container(check)["image"], ":new$")
        for setting in ("broker.image.tag=new", "log.level=debug", "image.tag=new,upgrade.force=true"):
            self.assertFalse(self.is_checked("", setting=setting, ready=3), setting)

    def test_force_skips_the_check_once(self):
        self.assertFalse(self.is_checked(setting="upgrade.force=true"))
        self.assertTrue(self.is_checked(setting="upgrade.force=true", before=["upgrade.force=true"]))

    def test_it_comes_before_any_change_and_shows_its_refusal(self):
        objects = self.objects(setting="members.hook=always")
        check, members = (objects.one("Job", name)["metadata"]["annotations"] for name in (self.CHECK, "papo-members-upgrade"))
        self.assertEqual(check["helm.sh/hook"], "pre-upgrade")
        self.assertLess(int(check["helm.sh/hook-weight"]), int(members["helm.sh/hook-weight"]))
        self.assertEqual(check["helm.sh/hook-output-log-policy"], "hook-failed")

    def test_the_new_image_asks_as_an_operator_whom_the_installed_policies_let_in(self):
        pods = self.objects().pods()
        check, members = pods[f"Job/{self.CHECK}"], pods["Job/papo-members-rollback"]
        self.assertRegex(container(check)["image"], ":new$")
        self.assertEqual(environment(check), {"PAPO_FROM": "papo-servidor:5570", "PAPO_KEYS": "/keys/operators.yaml"})
        self.assertEqual(labels(check), labels(members))
        for field in ("serviceAccountName", "volumes"):
            self.assertEqual(check["spec"][field], members["spec"][field])

    def test_a_refusal_stops_the_upgrade_and_an_old_image_or_lost_keys_do_not(self):
        check = container(self.objects().pods()[f"Job/{self.CHECK}"])
        with tempfile.TemporaryDirectory() as directory:
            papo = pathlib.Path(directory, "papo")
            papo.write_text('#!/bin/sh\n[ "$*" = "upgrade check" ] && exit "$STATUS"\n')
            papo.chmod(0o755)
            for status, keys, passes in ((0, papo, True), (1, papo, False), (64, papo, True), (78, papo, False), (78, f"{papo}.lost", True)):
                variables = (f"PATH={directory}:{os.defpath}", f"STATUS={status}", f"PAPO_KEYS={keys}")
                ended = run("env", *variables, *check["command"], *check["args"])
                self.assertEqual(ended.returncode == 0, passes, (status, keys))

    def test_helm_test_writes_and_needs_no_finished_upgrade(self):
        pod = rendered().one("Pod", "papo-test-status")
        self.assertEqual(container(pod)["args"][:2], ["status", "--write"])
        self.assertNotIn("PAPO_MIN_CLUSTER_VERSION", environment(pod))

    def test_the_finish_follows_an_install_or_an_upgrade(self):
        job = render("upgrade.finish=true").one("Job", "papo-upgrade-finish")
        self.assertEqual(job["metadata"]["annotations"]["helm.sh/hook"], "post-install,post-upgrade")
        self.assertIn("exec papo upgrade finish", container(job["spec"]["template"])["args"][1])


class OldReleases(unittest.TestCase):
    def refusal(self, chart_label, **how):
        """What the chart says to an upgrade."""
        ended = upgrade(chart_label, **how)
        return ended.stderr if ended.returncode else ""

    def test_a_roll_from_before_the_last_release_is_refused_with_both_ways(self):
        for release in ("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.4.0_abc"):
            self.assertRegex(self.refusal(f"papo-{release}"), f"runs release {release[:5]}.*upgrade to 0.5.0 first, or stop the chat")

    def test_a_later_or_unknown_release_rolls(self):
        for label in ("papo-0.5.0", "papo-0.6.0-rc.1", "papo-0.10.0", ""):
            self.assertEqual(self.refusal(label), "")

    def test_a_remembered_finish_takes_no_rollback_away(self):
        self.assertIn("--set upgrade.finish=false", self.refusal("", setting="image.tag=new,upgrade.finish=true"))
        self.assertEqual(self.refusal("", setting="upgrade.finish=true"), "")
        self.assertEqual(self.refusal("", setting="image.tag=new,upgrade.finish=0.5.0"), "")

    def test_a_stopped_chat_and_a_forced_upgrade_pass(self):
        self.assertEqual(self.refusal("papo-0.4.0", replicas=0), "")
        self.assertEqual(self.refusal("papo-0.4.0", setting="upgrade.force=true"), "")

    def test_a_remembered_force_lifts_no_check(self):
        self.assertIn("runs release 0.4.0", self.refusal("papo-0.4.0", setting="upgrade.force=true", before=["upgrade.force=true"]))


@unittest.skipUnless(cluster_answers(), "no cluster answers")
class Majority(unittest.TestCase):
    """The pods are never scheduled, and their readiness is set by hand."""

    def kubectl(self, *arguments, stdin=None):
        ended = run("kubectl", "--namespace", self.namespace, *arguments, stdin=stdin)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        return ended.stdout

    def install(self, count):
        self.namespace, self.count = f"papo-chart-{secrets.token_hex(3)}", count
        self.kubectl("create", "namespace", self.namespace)
        self.addCleanup(run, "kubectl", "delete", "namespace", self.namespace, "--wait=false")
        self.settings = f"servidor.replicas={count},servidor.persistence.enabled=false,servidor.nodeSelector.no=where"
        objects = render(self.settings, namespace=self.namespace)
        items = [objects.one("ServiceAccount", "papo"), objects.one("ConfigMap", "papo-servidor-genesis"), *objects.of("StatefulSet")]
        items[-1]["spec"]["updateStrategy"] = {"type": "OnDelete"}
        self.kubectl("create", "--filename=-", stdin=json.dumps({"apiVersion": "v1", "kind": "List", "items": items}))
        self.wait_for("replicas", count)

    def wait_for(self, field, value):
        self.kubectl("wait", "statefulset/papo-servidor", f"--for=jsonpath={{.status.{field}}}={value}", "--timeout=100s")

    def set_down(self, *down):
        for number in range(self.count):
            patch = {"status": {"conditions": [{"type": "Ready", "status": str(number not in down)}]}}
            self.kubectl("patch", f"pod/papo-servidor-{number}", "--subresource=status", "--patch", json.dumps(patch))

    def refuses(self, *settings):
        try:
            manifests(self.settings, *settings, namespace=self.namespace, more=[*KNOWS_KINDS, "--dry-run=server"])
        except Refused as refusal:
            self.assertIn("the chat would lose its majority", str(refusal))
            return True
        return False

    def notes(self, setting):
        flags = ("--dry-run=server", "--take-ownership", f"--namespace={self.namespace}", f"--set={self.settings},{setting}")
        ended = run("helm", "install", "papo", CHART, *flags)
        self.assertEqual(ended.returncode, 0, ended.stderr)
        return ended.stdout.split("\nNOTES:\n")[1]

    def test_only_an_upgrade_that_takes_the_majority_away_is_refused(self):
        for count, refused, allowed in ((1, [], [(), (0,)]), (3, [(0,), (1,)], [(), (2,), (0, 1)]), (5, [(0, 3)], [(0,), (0, 4), (0, 1, 2)])):
            self.install(count)
            for down in refused + allowed:
                with self.subTest(count=count, down=down):
                    self.set_down(*down)
                    self.assertEqual(self.refuses("image.tag=new"), down in refused)

    def test_what_is_forced_or_restarts_no_servidor_passes(self):
        self.install(3)
        self.set_down(0)
        self.assertTrue(self.refuses("servidor.settings.registration=invite"))
        self.assertFalse(self.refuses("image.tag=new", "upgrade.force=true"))
        self.assertFalse(self.refuses("broker.image.tag=new"))

    def test_a_rollout_that_is_stuck_halfway_can_be_repaired(self):
        self.install(3)
        self.kubectl("set", "image", "statefulset/papo-servidor", "servidor=papo:bad")
        self.wait_for("observedGeneration", 2)
        self.kubectl("delete", "pod", "papo-servidor-1", "papo-servidor-2")
        self.wait_for("updatedReplicas", 2)
        self.set_down(1)
        self.assertFalse(self.refuses("image.tag=good"))
        self.assertIn("WARNING: papo-servidor-1 is not ready", self.notes("image.tag=good"))
        self.set_down(2)
        self.assertNotIn("WARNING", self.notes("image.tag=good"))
        self.set_down(0)
        self.assertTrue(self.refuses("image.tag=good"), "the rollout has not touched this one")
        self.kubectl("delete", "pod", "papo-servidor-0")
        self.wait_for("updatedReplicas", 3)
        self.set_down(0)
        self.assertTrue(self.refuses("image.tag=good"), "the rollout has replaced every pod")


if __name__ == "__main__":
    unittest.main()
