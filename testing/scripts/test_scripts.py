"""Tests the scripts that decide what CI runs, and whether it passed."""

import os
import re
import subprocess
import tempfile
import tomllib
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
MISSING_TOOL = "step sh -c 'echo This needs Go.; exit 69'"


def summary_of(steps, ci=""):
    script = f"source scripts/steps.sh; trap 'rm -rf $results' EXIT; {steps}; summary"
    run = subprocess.run(["bash", "-c", script], cwd=ROOT, env={**os.environ, "CI": ci}, capture_output=True, text=True, check=False)
    return run.returncode, run.stdout.partition("== Summary")[2]


def plan_for(*paths, turn=0):
    lines = subprocess.check_output([ROOT / "scripts/ci-plan", str(turn)], input="\n".join(paths), text=True).splitlines()
    return {kind: names for kind, *names in map(str.split, lines)}


def read(path):
    return (ROOT / path).read_text()


class Summary(unittest.TestCase):
    def test_a_clean_run_says_that_nothing_was_skipped(self):
        code, summary = summary_of("step true")
        self.assertEqual(code, 0)
        self.assertIn("Nothing was skipped.", summary)

    def test_a_failure_in_the_background_fails_the_run_and_shows_its_output(self):
        code, summary = summary_of("step sh -c 'echo $((6 * 7)) errors; exit 3' & wait; step true")
        self.assertEqual(code, 1)
        self.assertIn("exit code 3.\n42 errors", summary)

    def test_a_missing_tool_is_named(self):
        code, summary = summary_of(MISSING_TOOL)
        self.assertEqual(code, 0)
        self.assertRegex(summary, r"SKIPPED: .*\. This needs Go\.\n")

    def test_what_a_step_skips_is_named(self):
        _, summary = summary_of("step echo SKIPPED: the audit. >/dev/null")
        self.assertIn("\nSKIPPED: the audit.\n", summary)

    def test_a_missing_tool_fails_ci(self):
        code, summary = summary_of(MISSING_TOOL, ci="true")
        self.assertEqual(code, 1)
        self.assertIn("FAILED: CI requires", summary)

    def test_a_required_step_that_never_ran_fails_the_run(self):
        code, summary = summary_of("require upgrade web; play web true")
        self.assertEqual(code, 1)
        self.assertEqual(re.findall(r"FAILED: (\w+) is required", summary), ["upgrade"])

    def test_a_required_step_may_not_lack_a_tool(self):
        self.assertEqual(summary_of("require web; play web sh -c 'exit 69'")[0], 1)
        self.assertEqual(summary_of("require web; play web true")[0], 0)

    def test_it_says_what_another_command_covers(self):
        self.assertIn("Left to make test-all: the rest.", summary_of("leave 'make test-all' 'the rest'")[1])


class Plan(unittest.TestCase):
    def test_the_guards_are_the_stories_that_the_manual_names_for_a_promise(self):
        rows = "".join(re.findall(r"^\| P\d+ .*", read("testing/README.md"), re.M))
        self.assertCountEqual(plan_for()["guards"], re.findall(r"stories/([\w-]+)\.mjs", rows))

    def test_the_manual_requires_only_the_guards(self):
        plan = plan_for("docs/chatting.md")
        self.assertEqual(plan["required"] + plan["left"], [])
        self.assertEqual(plan, plan_for())
        self.assertLessEqual({"absence", "tunnel"}, set(plan["features"]))

    def test_each_deployment_has_its_story(self):
        self.assertEqual(plan_for("helm/papo/values.yaml", turn=1)["deployments"], ["kubernetes"])
        self.assertEqual(plan_for("docker-compose.yml")["deployments"], ["compose", "https"])

    def test_a_page_whose_recipes_are_run_concerns_their_story(self):
        self.assertEqual(plan_for("docs/install.md")["deployments"], ["compose", "https"])
        self.assertEqual(plan_for("docs/proxies.md")["deployments"], ["proxies"])

    def test_a_format_or_the_servidor_requires_the_upgrade_and_the_page_does_not(self):
        pin = [f"{crate}/src/messages/operations/pin.rs" for crate in ("protocol", "chat")]
        for path in [*pin, "store/src/meta.rs", "archive/src/format.rs", "servidor/src/lib.rs"]:
            self.assertEqual(plan_for(f"crates/{path}")["required"], ["upgrade"], path)
        self.assertEqual(plan_for("crates/web-app/page/dom.js")["required"], [])

    def test_the_chart_requires_its_tests(self):
        self.assertEqual(plan_for("helm/papo/values.yaml")["required"], ["chart"])

    def test_the_story_of_a_changed_feature_is_played(self):
        for path, story in [
            ("crates/web-app/page/elements/forward.js", "forwarding"),
            ("crates/web-app/page/logic/outbox.js", "waiting"),
            ("crates/https/src/client.rs", "sso"),
            ("crates/chat/src/matching/identify.rs", "identities"),
            ("crates/protocol/src/matching/identify.rs", "identities"),
            ("testing/web/stories/polls.mjs", "polls"),
        ]:
            self.assertNotIn(story, plan_for()["features"])
            self.assertIn(story, plan_for(path)["features"])

    def test_a_large_change_plays_no_more_stories_names_the_rest_and_still_rotates_through_all(self):
        paths = [f"testing/web/{path}" for path in re.findall(r"stories/.+\.mjs", read("testing/web/features.mjs"))]
        stories = [Path(path).stem for path in paths]
        plans = [plan_for(*paths, turn=turn) for turn in range(len(stories) // 4 + 1)]
        self.assertEqual({len(plan["features"]) for plan in plans}, {len(plan_for()["features"])})
        self.assertCountEqual(plans[0]["features"] + plans[0]["left"], stories)
        self.assertCountEqual({story for plan in plans for story in plan["features"]}, stories)


class Played(unittest.TestCase):
    def play(self, tests):
        """Returns the output of a story with these tests, and whether it counts as played."""
        with tempfile.TemporaryDirectory() as folder:
            story, played = Path(folder, "story.mjs"), Path(folder, "played")
            story.write_text(f"import {{ test }} from 'node:test'; {tests}")
            played.touch()
            command = ["node", "--test-reporter=./testing/web/played.mjs", story]
            run = subprocess.run(command, cwd=ROOT, env={**os.environ, "PLAYED": str(played)}, capture_output=True, text=True, check=False)
            return run.stdout, played.read_text() == "story\n"

    def test_a_story_counts_only_if_all_its_tests_have_passed(self):
        self.assertEqual(self.play("test('one', () => {});"), ("", True))
        self.assertEqual(self.play("test('one', () => { throw 1; }); test('two', () => {});"), ("", False))
        self.assertEqual(self.play(""), ("", False))

    def test_a_skipped_test_is_named(self):
        result = self.play("test('one', { skip: 'It is long.' }); test('two', () => {});")
        self.assertEqual(result, ('SKIPPED: "one" in the story story. It is long.\n', False))


class Sizes(unittest.TestCase):
    def test_each_promise_has_a_short_test_of_processes(self):
        promises = re.findall(r"^\| (P\d+) ", read("docs/promises.md"), re.M)
        self.assertCountEqual(promises, set(re.findall(r"^(P\d+) papo-processes ", read("testing/sizes.txt"), re.M)))

    def test_a_library_whose_unit_tests_are_not_built_has_none(self):
        for manifest in [*ROOT.glob("crates/*/Cargo.toml"), *ROOT.glob("testing/*/Cargo.toml")]:
            if tomllib.loads(manifest.read_text()).get("lib", {}).get("test") is False:
                tested = [path for path in manifest.parent.glob("src/**/*.rs") if re.search(r"#\[(tokio::)?test", path.read_text())]
                self.assertEqual(tested, [])


if __name__ == "__main__":
    unittest.main()
