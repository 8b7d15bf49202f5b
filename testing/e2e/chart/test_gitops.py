"""What the chart does for tools that only render it, and the examples for Argo CD and Flux."""

import json
import os
import pathlib
import shutil
import tempfile
import unittest

from chart import CHART, EVERYTHING, ROOT, SYNC, Refused, container, labels, manifests, parse, render, rendered, run

CHECK = "papo-upgrade-check"
(CHART_FILE,) = parse((CHART / "Chart.yaml").read_text())
VERSION = CHART_FILE["version"]


def hooks(objects, event):
    """The names of the hooks of an event, in their order."""
    annotations = {o["metadata"]["name"]: o["metadata"].get("annotations", {}) for o in objects}
    weights = {name: int(it.get("helm.sh/hook-weight", 0)) for name, it in annotations.items() if event in it.get("helm.sh/hook", "")}
    assert len(set(weights.values())) == len(weights), f"some run at the same time: {weights}"
    return sorted(weights, key=weights.get)


def resources(objects):
    return [o for o in objects if "helm.sh/hook" not in o["metadata"].get("annotations", {})]


class Examples(unittest.TestCase):
    def setUp(self):
        (self.application,) = parse((ROOT / "k8s" / "argo-cd.yaml").read_text())
        self.repository, self.helm_release = parse((ROOT / "k8s" / "flux.yaml").read_text())

    def test_their_values_render_the_same_twice(self):
        for values in (self.application["spec"]["source"]["helm"]["valuesObject"], self.helm_release["spec"]["values"]):
            self.assertEqual(manifests(values, more=SYNC), manifests(values, more=SYNC))
            self.assertEqual(hooks(render(values, more=SYNC), "post-install"), ["papo-upgrade-finish", "papo-team"])

    def test_they_name_this_chart_where_the_workflow_puts_it(self):
        source, spec = self.application["spec"]["source"], self.repository["spec"]
        self.assertEqual((source["targetRevision"], spec["ref"]["tag"]), (VERSION, VERSION))
        self.assertEqual(f"oci://{source['repoURL']}/{source['chart']}", spec["url"])
        self.assertIn(source["repoURL"].replace("OWNER/REPOSITORY", "${GITHUB_REPOSITORY,,}"), (ROOT / ".github/workflows/release.yml").read_text())

    def test_flux_trusts_only_the_release_workflow_of_a_tag(self):
        (identity,) = self.repository["spec"]["verify"]["matchOIDCIdentity"]
        workflows = "https://github.com/OWNER/REPOSITORY/.github/workflows"
        self.assertRegex(f"{workflows}/release.yml@refs/tags/v{VERSION}", identity["subject"])
        for other in ("release.yml@refs/heads/main", f"ci.yml@refs/tags/v{VERSION}"):
            self.assertNotRegex(f"{workflows}/{other}", identity["subject"])


class Sync(unittest.TestCase):
    def test_everything_renders_the_same_twice(self):
        self.assertEqual(manifests(*EVERYTHING, more=SYNC), manifests(*EVERYTHING, more=SYNC))

    def test_an_install_and_an_upgrade_differ_only_in_hooks(self):
        self.assertEqual(resources(render(*EVERYTHING, more=SYNC)), resources(rendered(*EVERYTHING)))

    def test_it_checks_and_then_tells_the_members_but_an_install_by_helm_does_neither(self):
        objects = render(more=SYNC)
        self.assertEqual(hooks(objects, "pre-upgrade"), [CHECK, "papo-members-upgrade"])
        self.assertEqual(hooks(objects, "pre-install"), [])

    def test_the_hooks_before_the_first_sync_need_nothing_of_the_release(self):
        objects = render(*EVERYTHING, more=SYNC)
        for name in hooks(objects, "pre-upgrade"):
            pod = objects.pods()[f"Job/{name}"]
            self.assertEqual(pod["spec"]["serviceAccountName"], "default")
            sources = [volume.get("secret") or volume["configMap"] for volume in pod["spec"]["volumes"] if "emptyDir" not in volume]
            sources += [entry["valueFrom"]["configMapKeyRef"] for entry in container(pod)["env"] if "valueFrom" in entry]
            self.assertTrue(all(source.get("optional") for source in sources), sources)

    def test_a_value_that_only_a_hook_acts_on_also_changes_a_resource(self):
        """Otherwise Argo CD would start no sync."""
        before = resources(render("team.name=Acme"))
        for setting in (f"upgrade.finish={VERSION}", "team.name=Other", "teamApply.adopt=true"):
            self.assertNotEqual(resources(render("team.name=Acme", setting)), before, setting)

    def test_the_newest_servidores_are_those_that_need_no_restart(self):
        selector = rendered().one("Service", "papo-servidor-newest")["spec"]["selector"]
        for setting, is_newest in (("broker.image.tag=new", True), ("servidor.replicas=5", True), ("log.level=debug", False)):
            self.assertEqual(labels(render(setting).pod("servidor")) == selector, is_newest, setting)

    def test_a_finish_that_names_a_version_finishes_only_that(self):
        self.assertEqual(hooks(render("upgrade.finish=0.5.0"), "post-upgrade"), [])
        with tempfile.TemporaryDirectory() as directory:
            chart = shutil.copytree(CHART, pathlib.Path(directory, "papo"))
            # As Flux changes it.
            (chart / "Chart.yaml").write_text(json.dumps({**CHART_FILE, "version": f"{VERSION}+0123456789ab"}))
            ended = run("helm", "template", "papo", chart, "--kube-version=1.34", *SYNC, f"--set=upgrade.finish={VERSION}")
        self.assertEqual(hooks(parse(ended.stdout), "post-upgrade"), ["papo-upgrade-finish"], ended.stderr)

    def test_extra_objects_are_passed_on_as_written(self):
        extra = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": name}, "data": {"a": "{{ .b }}\n---\n"}} for name in "xy"]
        objects = render({"extraObjects": extra})
        self.assertEqual([objects.one("ConfigMap", name) for name in "xy"], extra)
        with self.assertRaisesRegex(Refused, "extraObjects"):
            render({"extraObjects": [{"metadata": {"name": "x"}}]})


class Check(unittest.TestCase):
    """The hook's container as it is rendered, with stand-ins for DNS and `papo`."""

    def ends(self, states, *settings, before=(), upgrade_check=0):
        """`states` has a letter for each installed servidor, as in papo.majorityRule. It is empty before the first sync."""
        count = f"servidor.replicas={len(states) or 3}"
        installed = {o["metadata"]["name"]: o["data"] for o in rendered(count, *before).of("ConfigMap")} if states else {}
        own = container(render(count, *settings, more=SYNC).pods()[f"Job/{CHECK}"])
        variables = {}
        for entry in own["env"]:
            source = entry.get("valueFrom", {}).get("configMapKeyRef")
            if not source or source["name"] in installed:
                variables[entry["name"]] = installed[source["name"]][source["key"]] if source else entry["value"]
        hosts = []
        for number, state in enumerate(states):
            services = {"n": ["-ready", "-newest"], "o": ["-ready"], "-": []}[state]
            hosts += [f"192.0.2.{number} papo-servidor{suffix}" for suffix in ("", f"-{number}.papo-servidor", *services)]
        with tempfile.TemporaryDirectory() as directory:
            folder = pathlib.Path(directory)
            (folder / "hosts").write_text("\n".join(hosts))
            for name, script in (("getent", f'grep " $2$" {folder}/hosts'), ("papo", f"exit {upgrade_check}")):
                (folder / name).write_text(f"#!/bin/sh\n{script}\n")
                (folder / name).chmod(0o755)
            variables |= {"PATH": f"{folder}:{os.environ['PATH']}", "PAPO_KEYS": folder / "hosts"}
            # Kubernetes would replace these.
            self.assertNotRegex(own["args"][1], r"\$\(\w+\)|\$\$")
            return run("env", *(f"{name}={value}" for name, value in variables.items()), *own["command"], *own["args"])

    def refusal(self, *arguments, **options):
        ended = self.ends(*arguments, **options)
        return ended.stderr or "no reason" if ended.returncode else ""

    def test_only_a_sync_that_takes_the_majority_away_is_refused(self):
        for states in ("-nn", "n-n", "-nn-n", "nn--n", "-n-n-nn"):
            self.assertIn("would lose its majority", self.refusal(states, "image.tag=new"), states)
        for states in ("", "n", "-", "nnn", "nn-", "--n", "---", "-nnnn", "-nnn-", "---nn", "--nnnnn"):
            self.assertEqual(self.refusal(states, "image.tag=new"), "", states)

    def test_servidores_that_are_to_go_do_not_count(self):
        self.assertIn("Not ready: papo-servidor-0.", self.refusal("-nnnn", "image.tag=new,servidor.replicas=3"))
        self.assertIn("restarts papo-servidor-2 first", self.refusal("-nn", "image.tag=new,servidor.replicas=5"))

    def test_what_restarts_no_servidor_passes(self):
        for setting in ("broker.image.tag=new", "servidor.replicas=5", "team.name=Acme"):
            self.assertEqual(self.refusal("-nn", setting), "", setting)

    def test_a_rollout_that_is_stuck_halfway_can_be_repaired(self):
        for states in ("oo-", "o-n", "-oo-n", "o--nn"):
            self.assertEqual(self.refusal(states, before=["log.level=debug"]), "", states)
        for states in ("-on", "o-o"):
            self.assertIn("would lose its majority", self.refusal(states, before=["log.level=debug"]), states)

    def test_force_counts_once(self):
        self.assertEqual(self.refusal("-nn", "image.tag=new,upgrade.force=true", upgrade_check=1), "")
        self.assertIn("would lose its majority", self.refusal("-nn", "image.tag=new,upgrade.force=true", before=["upgrade.force=true"]))

    def test_the_cluster_version_is_checked(self):
        self.assertTrue(self.refusal("nnn", "image.tag=new", upgrade_check=1))

    def test_a_finish_of_any_version_takes_no_rollback_away(self):
        self.assertIn("could not be rolled back", self.refusal("nnn", "image.tag=new,upgrade.finish=true"))
        for states, setting in (("", "upgrade.finish=true"), ("nnn", "upgrade.finish=true"), ("nnn", "image.tag=new,upgrade.finish=0.5.0")):
            self.assertEqual(self.refusal(states, setting), "", setting)

    def test_the_volumes_stay_as_they_are(self):
        self.assertIn('was installed with "claims of 2Gi"', self.refusal("nnn", "servidor.persistence.size=5Gi"))
        self.assertEqual(self.refusal("nnn", "upgrade.force=true", before=["servidor.persistence.size=5Gi"]), "")


if __name__ == "__main__":
    unittest.main()
