"""The value `team` reaches `papo apply` unchanged, with the Secrets that it names."""

import os
import pathlib
import tempfile
import unittest

from chart import ARCHIVE, KNOWS_KINDS, SYNC, Refused, container, environment, labels, parse, render, rendered, run

TEAM = {
    "name": 2027,
    "retention_days": 365,
    "channels": {"labels": {"private": False, "members": ["ana"]}},
    "bots": {"deploybot": {"channels": [404], "token": {"secret": "tokens", "key": "deploybot"}}, "quiet": {}},
    "webhooks": {"a": {"token": {"secret": "tokens"}}, "b": {"token": {"secret": "alerts.v2"}}, "c": {"token": {"file": "/elsewhere"}}},
}


def from_text(text):
    with tempfile.NamedTemporaryFile("w", encoding="utf-8") as file:
        file.write(text)
        file.flush()
        return render(more=(*KNOWS_KINDS, f"--set-file=team={file.name}"))


def file_of(objects):
    return objects.one("ConfigMap", "papo-team")["data"]["team.yaml"]


def pod_of(objects):
    return objects.pods()["Job/papo-team"]


def tokens(objects):
    """The Secret at each path, without the keys."""
    pod = pod_of(objects)
    secrets = {it["name"]: it["secret"]["secretName"] for it in pod["spec"]["volumes"] if "secret" in it and it["name"] != "keys"}
    return {mount["mountPath"]: secrets[mount["name"]] for mount in container(pod)["volumeMounts"] if mount["name"] in secrets}


class Team(unittest.TestCase):
    def test_an_empty_team_renders_nothing(self):
        for empty in ("", {}, None):
            self.assertEqual(render({"team": empty}), rendered())

    def test_a_map_keeps_its_types_and_each_secret_is_mounted_once(self):
        objects = render({"team": TEAM})
        self.assertEqual(parse(file_of(objects)), [TEAM])
        self.assertEqual(tokens(objects), {"/secrets/tokens": "tokens", "/secrets/alerts.v2": "alerts.v2"})

    def test_the_jobs_of_an_install_outlast_its_restore(self):
        for restores, more, seconds in (("true", SYNC, 86_640), ("true", KNOWS_KINDS, 240), ("false", SYNC, 240)):
            objects = render(ARCHIVE, f"restore.enabled={restores},team.name=Acme,upgrade.finish=true", more=more)
            team, finish = (objects.one("Job", name)["spec"] for name in ("papo-team", "papo-upgrade-finish"))
            self.assertEqual([job["activeDeadlineSeconds"] for job in (team, finish)], [seconds + 60] * 2)
            self.assertIn(f"--timeout={seconds}s", container(finish["template"])["args"][1])

    def test_a_text_is_passed_verbatim(self):
        text = '\n  # Ação 🔥 \\ \t\n---\nname: "{{ .Release.Name }} $(HOME)"\r\n\nwebhooks:\n  a: {token: {secret: 12}}'
        objects = from_text(text)
        self.assertEqual(file_of(objects), text)
        self.assertEqual(tokens(objects), {"/secrets/12": "12"})

    def test_a_wrong_file_is_left_to_papo(self):
        for text in ("name: [", "- a list", "bots: [a]", "bots: {a: b}", "bots: {a: null}", "webhooks: {a: {token: {}}}"):
            objects = from_text(text)
            self.assertEqual((file_of(objects), tokens(objects)), (text, {}))

    def test_a_token_in_the_file_or_a_path_as_a_secret_is_refused_and_not_repeated(self):
        for token in ("hush-hush", {"secret": "../hush-hush"}):
            with self.assertRaisesRegex(Refused, "team.bots.a.token") as refusal:
                render({"team": {"bots": {"a": {"token": token}}}})
            self.assertNotIn("hush-hush", str(refusal.exception))

    def test_it_asks_as_an_operator_whom_the_policies_let_in(self):
        pods = render({"team": TEAM}, "upgrade.finish=true").pods()
        team, finish = pods["Job/papo-team"], pods["Job/papo-upgrade-finish"]
        self.assertEqual(labels(team), labels(finish))
        self.assertLessEqual(environment(finish).items(), environment(team).items())

    def test_it_restarts_nothing(self):
        before, after = rendered().pods(), render({"team": TEAM}).pods()
        self.assertEqual({name: after[name] for name in before}, before)

    def command(self, *settings):
        """Runs the container while one more servidor is ready at each look. Returns how many were, and the arguments of `papo`."""
        pod = pod_of(render({"team": TEAM}, *settings))
        with tempfile.TemporaryDirectory() as directory:
            ready = pathlib.Path(directory, "ready")
            scripts = {"getent": f'echo "$$ STREAM" >>{ready}; cat {ready}', "papo": f'echo "$(wc -l <{ready})" "$@"', "sleep": ""}
            for name, script in scripts.items():
                ready.with_name(name).write_text(f"#!/bin/sh\n{script}\n")
                ready.with_name(name).chmod(0o755)
            variables = [f"{name}={value}" for name, value in {**environment(pod), "PATH": f"{directory}:{os.environ['PATH']}"}.items()]
            return run("env", *variables, *container(pod)["command"], *container(pod)["args"]).stdout.split()

    def test_it_waits_for_a_majority_and_passes_only_the_flags_that_are_set(self):
        rest = ["--secrets=/secrets", "/team/team.yaml"]
        self.assertEqual(self.command("servidor.replicas=7"), ["4", "apply", *rest])
        for name, flag in (("adopt", "--adopt"), ("makePublic", "--make-public"), ("shortenRetention", "--shorten-retention")):
            self.assertEqual(self.command(f"teamApply.{name}=true"), ["2", "apply", flag, *rest])


if __name__ == "__main__":
    unittest.main()
