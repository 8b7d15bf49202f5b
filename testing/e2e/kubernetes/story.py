"""The chat on a real Kubernetes, end to end: what the README says to type, drills, and releases that come and go under load.

One line a check; exit code 1 if any failed. Everything is removed at the end, even after a failure: it runs in its own namespaces.
"""

import functools
import itertools
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import jsonschema

ROOT = Path(__file__).resolve().parents[3]
sys.path[:0] = [str(ROOT / "testing" / "interop" / "python"), str(ROOT / "testing" / "e2e")]

from checks import SHORT, Checks  # noqa: E402
from kubernetes import archive, keys, operations, team  # noqa: E402
from kubernetes.bots import Bots  # noqa: E402
from kubernetes.cluster import Release, drill_program, provide_image, restarts  # noqa: E402
from stack import PREBUILT, SLOW_DEADLINE_S, until  # noqa: E402
from terminal import Terminal  # noqa: E402

CHART = "helm/papo"
IMAGE, NEXT = "papo:e2e", "papo:e2e-next"
RATE, USERS = (100, 10) if SHORT or PREBUILT else (1000, 40)
"""Requests a second while a release is replaced, and of how many users: each waits for an answer before it asks again. What was reached is
only printed: one machine, which may have other work, plays the whole cluster, and speed is what `papo bench` measures.
Unoptimised bots would fall so far behind under the full load that they could not finish their check."""
COMPONENTS = {"broker": 2, "proxy": 2, "gateway": 2, "referencia": 1, "servidor": 3, "cliente": 1, "repair": 1}
BROKEN = "--set=image.tag=nosuch"
"""An image that cannot be had."""
UNOPTIMISED = {"broker.settings.deadline": f"{SLOW_DEADLINE_S}s"} if PREBUILT else {}
"""Values for an image that may be unoptimised."""


class Scene:
    """What the parts of the story share."""

    def __init__(self):
        self.release = Release()
        self.small = None
        self.applied = None
        self.terminals = []

    def terminal(self, *command):
        terminal = Terminal(command, self.release.environment)
        self.terminals.append(terminal)
        return terminal

    def close(self):
        for terminal in self.terminals:
            terminal.close()


def values(scene, **more):
    """Arguments of helm: our image, and what can be said in one line."""
    repository, tag = IMAGE.split(":")
    chosen = {
        "image.repository": repository,
        "image.tag": tag,
        "image.pullPolicy": "IfNotPresent",
        "tests.stranger.enabled": "true",
        "tests.patienceSeconds": "120",
        "drillHooks.enabled": "true",
        "networkPolicy.apiServerPorts": f"{{443,{api_server_port()}}}",
        **UNOPTIMISED,
        **more,
    }
    return [f"--set={key}={value}" for key, value in chosen.items()]


SECRET = "um bom segredo"


def image(check, scene):
    provide_image(IMAGE, ".", os.environ.get("E2E_IMAGE"))
    provide_image(NEXT, ".", IMAGE)


def install(check, scene):
    release = scene.release
    release.create_namespace()
    began = time.monotonic()
    release.helm("install", release.name, CHART, *values(scene), "--wait", "--timeout=5m", timeout=400)
    ready = time.monotonic() - began
    until("somebody coordinates", lambda: release.status()["healthy"])
    answered = time.monotonic() - began
    print(f"      ready after {ready:.1f} s, and answering after {answered:.1f} s")
    count = {}
    for pod in release.pods():
        component = pod["metadata"]["labels"]["app.kubernetes.io/component"]
        count[component] = count.get(component, 0) + 1
    check.that("every component has its pods", count == COMPONENTS, count)
    notes = release.helm("get", "notes", release.name)
    check.that("the notes say how to attach", "attach -it deploy/papo-cliente" in notes, notes)
    limits = sum(memory_limit(pod) for pod in release.pods())
    check.that(f"all pods together may take no more than 2.75 GiB ({limits} MiB)", limits <= 2816, limits)


def memory_limit(pod):
    """MiB."""
    limits = [container["resources"]["limits"]["memory"] for container in pod["spec"]["containers"]]
    units = {"Mi": 1, "Gi": 1024}
    return sum(int(limit[:-2]) * units[limit[-2:]] for limit in limits)


def helm_test(check, scene):
    release = scene.release
    ended = release.helm("test", release.name, check=False)
    sentence = "helm test: what is written through a broker is on every servidor, and strangers are refused"
    check.that(sentence, ended.returncode == 0, ended.stdout + ended.stderr)
    said = export(release, "papo-servidor-0")
    check.that("and nobody and nothing is left in the chat", said == [], said)


def people(check, scene):
    release = scene.release
    attach = ("kubectl", "--namespace", release.namespace, "attach", "-it", "deploy/papo-cliente")
    ana = scene.terminal(*attach)
    # The prompt was drawn before anybody looked.
    ana.type("login ana")
    ana.expect("Nova senha para ana: ")
    ana.type(SECRET)
    ana.expect("A mesma, outra vez: ")
    ana.type(SECRET)
    ana.expect("você entrou como ana")
    ana.type("canal cozinha")
    ana.expect("cozinha foi criado")
    ana.type("tem café?")
    ana.expect("✓")
    ana.close()
    # A person who lost the terminal finds the same client again.
    again = scene.terminal(*attach)
    again.type("ainda aqui")
    again.expect("✓")
    again.press(b"\x03")
    again.expect("login> ")
    again.close()
    page = release.kubectl("get", "--raw", f"/api/v1/namespaces/{release.namespace}/services/papo-gateway:web/proxy/")
    check.that("the Service of the gateways serves the page", "<title>Papo</title>" in page, page)
    pods = release.pods("cliente")
    check.that("and the pod was never restarted", [restarts(pod) for pod in pods] == [0], [restarts(pod) for pod in pods])
    release.kubectl("rollout", "restart", "deploy/papo-cliente")
    release.kubectl("rollout", "status", "deploy/papo-cliente", "--timeout=2m")
    # The login must outlive the pod: no password is asked for.
    back = scene.terminal(*attach)
    back.type("login ana")
    back.expect("você entrou como ana")
    back.press(b"\x03")
    back.expect("login> ")
    back.close()


def without_helm(check, scene):
    """What `kubectl apply` makes heals, is changed and comes back as what Helm makes."""
    applied = scene.applied = Release()
    applied.create_namespace()

    def apply(*settings):
        rendered = applied.helm("template", applied.name, CHART, "--kube-version=1.34", *values(scene), *settings)
        applied.kubectl("apply", "--server-side", "--filename=-", stdin=rendered)

    def is_well():
        return applied.status()["healthy"]

    apply(BROKEN)
    # Everybody else waits for the keys, which the first of all pods is to make.
    until("no image is found", lambda: [pod for pod in applied.pods("keys") if cannot_start(pod)], applied.pods)
    # Objects that are no longer applied stay until they are deleted; Helm deletes them.
    applied.kubectl("delete", "job", "--selector=app.kubernetes.io/component=keys")
    apply()
    until("corrected values heal a chat that never had a majority", is_well, applied.status)
    apply("--set-string=all.podAnnotations.v=2")
    applied.kubectl("rollout", "status", "statefulset/papo-servidor", "--timeout=3m", timeout=200)

    # What is applied is what `kubectl apply -k` applies, but for the name under which this test knows the image.
    manifests = applied.run("kubectl", "kustomize", "k8s").replace("image: papo:dev", f"image: {IMAGE}")
    create = f"echo '{SECRET}' > /tmp/senha && echo canal cozinha | cliente --user=ana --state=/tmp/ana --password-file=/tmp/senha"
    applied.kubectl("exec", "deploy/papo-cliente", "--", "sh", "-c", create)
    before = export(applied, "papo-servidor-0")
    applied.kubectl("delete", "--filename=-", "--ignore-not-found", "--wait", stdin=manifests)
    until("no pod is left", lambda: not applied.pods())
    applied.kubectl("apply", "--filename=-", stdin=manifests)
    until("all is well", is_well, applied.status)
    after = export(applied, "papo-servidor-0")
    check.that("kubectl delete -k and apply -k: all that was said is there", len(before) == 3 and before == after, (before, after))
    applied.delete_namespace()


def cannot_start(pod):
    states = [status["state"] for status in pod["status"].get("containerStatuses", [])]
    return [state["waiting"]["reason"] for state in states if "waiting" in state] in (["ImagePullBackOff"], ["ErrImagePull"])


def conclude(check, what, bots):
    """What must be true of bots that talked while something was done."""
    still_talking = bots.phase() == "Running"
    summary = bots.summary()
    check.that(f"{what}: it was done while the bots talked", still_talking)
    rate = summary["acknowledged_per_second"]
    print(f"      {what}: {summary['acknowledged']} acknowledged, {rate:.0f} a second, {summary['latency_ms']}, {summary['lost']} waited for long")
    check.that(f"{what}: requests were acknowledged", summary["acknowledged"] > 0, summary)
    failed = {key: summary[key] for key in ("refused", "unsettled")}
    check.that(f"{what}: no request failed", not any(failed.values()), failed)
    check.that(f"{what}: every promise was kept", summary["conclusion"] == "pass", summary)


def upgrade(check, scene):
    """Every servidor is replaced while bots talk."""
    release = scene.release
    bots = Bots(release, IMAGE, "upgrade", RATE, users=USERS)
    tag = NEXT.split(":")[1]
    release.helm(
        "upgrade", release.name, CHART, "--reuse-values", f"--set=servidor.image.tag={tag}", "--wait", "--timeout=4m", timeout=300
    )
    conclude(check, "helm upgrade", bots)
    images = {pod["spec"]["containers"][0]["image"] for pod in release.pods("servidor")}
    check.that("every servidor runs the new image", images == {NEXT}, images)
    claims = {claim["metadata"]["name"] for claim in release.objects("persistentvolumeclaims", "servidor")}
    check.that("each kept its claim", len(claims) == COMPONENTS["servidor"], claims)


def roll_back(check, scene):
    release = scene.release
    release.helm("rollback", release.name, "1", "--wait", "--timeout=4m", timeout=300)
    images = {pod["spec"]["containers"][0]["image"] for pod in release.pods("servidor")}
    check.that("helm rollback: every servidor runs the image before", images == {IMAGE}, images)
    until("all is well again", lambda: release.status()["healthy"])


def growth(check, scene):
    """Three servidores become five and three again while bots talk, as docs/kubernetes.md says; then unused disks are deleted."""
    release = scene.release
    few, many = COMPONENTS["servidor"], COMPONENTS["servidor"] + 2
    name = "papo-servidor-{}".format
    uids = {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in release.pods("servidor")}
    bots = Bots(release, IMAGE, "growth", RATE, users=USERS)
    for count in (many, few):
        took = release.timed(
            "helm", "--namespace", release.namespace, "upgrade", release.name, CHART,
            "--reuse-values", f"--set=servidor.replicas={count}", "--wait", "--timeout=4m", timeout=300,
        )  # fmt: skip
        said = json.loads(release.kubectl("exec", name(0), "--", "papo", "members", "--json"))
        members = sorted(one["name"] for one in said["servidores"] if one["is_voter"])
        sentence = f"helm upgrade --set servidor.replicas={count} --wait: {count} count when it is done ({took:.1f} s)"
        check.that(sentence, members == [name(number) for number in range(count)], members)
    conclude(check, "growth", bots)
    left = {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in release.pods("servidor")}
    check.that("growth: no servidor was restarted for it", left == uids, (left, uids))
    # Otherwise another install would ask whose they are.
    release.kubectl("delete", "pvc", *(f"data-{name(number)}" for number in range(few, many)))


def drill_job(check, scene):
    """The chart's Job holds drills from inside of the cluster, with the account and the network policies that the chart gives it."""
    release = scene.release
    until("all is well", lambda: release.status()["healthy"])
    try:
        hold_in_cluster(check, release)
    finally:
        # Also after a failure: what comes next must not find a Job that drills.
        upgrade_to(release, "--set=drill.enabled=false")


def hold_in_cluster(check, release):
    arguments = ["run", "control-none", "follower-kill", "--yes", "--duration=5s", *LENIENT]
    upgrade_to(release, "--set=drill.enabled=true", f"--set=drill.args={{{','.join(arguments)}}}")
    job = release.objects("jobs", "drill")[0]["metadata"]["name"]
    until("the drill's Job is done", lambda: job_ends(release, job), lambda: release.kubectl("logs", f"job/{job}", check=False), 600)
    logs = release.kubectl("logs", f"job/{job}")
    check.that("the chart's drill Job ends with exit code 0", job_ends(release, job) == "Complete", logs)
    for told in ("follower-kill: PASS", "2 of 2 drills came out as they should."):
        check.that(f"and its log holds the report: {told}", told in logs, logs)


def upgrade_to(release, *flags):
    release.helm("upgrade", release.name, CHART, "--reuse-values", *flags, "--wait", "--timeout=4m", timeout=300)


def job_ends(release, name):
    """How a Job has ended: Complete or Failed; None while it runs."""
    conditions = json.loads(release.kubectl("get", "job", name, "--output=json"))["status"].get("conditions", [])
    ends = [one["type"] for one in conditions if one["type"] in ("Complete", "Failed") and one["status"] == "True"]
    return ends[0] if ends else None


@functools.cache
def api_server_port():
    """Where the API server itself listens: what network policies see, behind the Service."""
    selector = "--selector=kubernetes.io/service-name=kubernetes"
    output = "--output=jsonpath={.items[0].ports[0].port}"
    return Release(namespace="default").kubectl("get", "endpointslices", selector, output)


def few_drills(check, scene):
    release = scene.release
    until("all is well", lambda: release.status()["healthy"])
    for name in FEW_DRILLS:
        with Reports(name) as reports:
            code = drill(release, reports, "run", name, "--duration=2s", *LENIENT)
            check.that(f"drill run {name} {PASSES}", code == 0, f"exit code {code}")
    owners = release.kubectl("get", "statefulset/papo-servidor", "--output=jsonpath={.metadata.managedFields[*].manager}").split()
    check.that("the drills own no field of the StatefulSet afterwards", "helm" in owners and not {"papo-drill", "unknown"} & set(owners), owners)


def drills(check, scene):
    release = scene.release
    if PREBUILT:
        # majority-kill is over before a broker with the longer deadline has refused anything.
        upgrade_to(release, "--set=broker.settings.deadline=5s")
        until("the old brokers are gone", lambda: len(release.objects("pods", "broker")) == COMPONENTS["broker"])
    until("all is well", lambda: release.status()["healthy"])
    before = identities(release)
    shown = subprocess.run(
        [drill_program(), "run", f"--namespace={release.namespace}"], env=release.environment, timeout=600, capture_output=True, text=True
    )
    would = [line.split(":")[0] for line in shown.stdout.splitlines() if ": would " in line]
    missing = set(DRILLS) - {"majority-kill"} - set(would)
    check.that("drill run says what every drill would do", shown.returncode == 0 and not missing, shown.stdout + shown.stderr)
    check.that("and refuses to lose the majority unless it is allowed", "majority-kill: skipped: it needs --allow-majority-loss" in shown.stdout)
    after = identities(release)
    check.that("and nothing was replaced or deleted: every pod and every claim is the same", before == after, (before, after))
    with Reports("drills") as reports:
        code = drill(release, reports, "run", *DRILLS, "--allow-majority-loss", "--duration=5s", *LENIENT, timeout=3000)
        check.that(f"every drill {PASSES}", code == 0, f"exit code {code}")
        kinds = {path.suffix for path in Path(reports).rglob("*") if path.is_file()}
        check.that("and is reported for people and for machines", {".txt", ".json", ".xml", ".html"} <= kinds, kinds)
        schema = json.loads((ROOT / "crates" / "drill" / "evidence.schema.json").read_text())
        held = json.loads((Path(reports) / "report.json").read_text())["drills"]
        wrong = [error.message for one in held for error in jsonschema.Draft202012Validator(schema).iter_errors(one)]
        check.that(f"and the JSON of all {len(held)} keeps to its schema", held and not wrong, wrong)
    for name, (off, on) in NODE_COMMANDS.items():
        commands = [os.environ.get(off), os.environ.get(on)]
        if not all(commands):
            print(f"skip  {name}: {off} and {on} name no commands")
            continue
        until("all is well", lambda: is_well(release))
        with Reports(name) as reports:
            flags = [f"--node-off={commands[0]}", f"--node-on={commands[1]}", "--patience=10m", *LENIENT]
            code = drill(release, reports, "run", name, *flags)
            check.that(f"drill run {name} {PASSES}", code == 0, f"exit code {code}")


def identities(release):
    """What tells every pod and every claim from a successor of the same name. Objects being deleted and pods of Jobs are left out: they
    may go at any time."""
    objects = json.loads(release.kubectl("get", "pods,persistentvolumeclaims", "--selector=!job-name", "--output=json"))["items"]
    stay = [one for one in objects if one["status"]["phase"] not in ("Succeeded", "Failed")]
    stay = [one for one in stay if "deletionTimestamp" not in one["metadata"]]
    return {(one["kind"], one["metadata"]["name"]): one["metadata"]["uid"] for one in stay}


def full_disk(check, scene):
    """Its own release, with disks so small that they can be filled."""
    small = scene.small = Release()
    small.create_namespace()
    chosen = values(
        scene,
        **{
            "servidor.persistence.enabled": "false",
            "servidor.persistence.medium": "Memory",
            "servidor.persistence.sizeLimit": "64Mi",
            "cliente.replicas": "0",
        },
    )
    failed = small.helm("install", small.name, CHART, *chosen, BROKEN, "--wait", "--timeout=5s", check=False)
    check.that("helm install with an image that is not there fails", failed.returncode != 0, failed.stdout)
    said = small.explained("kind load docker-image papo:nosuch")
    check.that("drill status names the image, and how to load it", said.returncode == 3, said)
    small.helm("upgrade", small.name, CHART, *chosen, "--wait", "--timeout=5m", timeout=400)
    until("helm upgrade with the right image heals it", lambda: small.status()["healthy"])
    with Reports("disk-full") as reports:
        code = drill(small, reports, "run", "disk-full", *LENIENT)
        check.that("drill run disk-full ends as it must", code == 0, f"exit code {code}")
    small.helm("uninstall", small.name, "--wait")


def quota(check: Checks, scene: Scene) -> None:
    """An install that a quota refuses is explained, and the small example fits where the defaults do not."""
    release = Release()
    release.create_namespace()
    try:
        release.kubectl("create", "quota", "small", "--hard=pods=0")
        release.kubectl("wait", "quota/small", "--for=jsonpath={.status.hard.pods}=0")
        release.helm("install", release.name, CHART, *values(scene))
        said = release.explained("quota is used up")
        check.that("drill status names the quota while no pod exists", said.returncode == 3 and "small.yaml" in said.stdout, said)
        if not SHORT:
            release.helm("uninstall", release.name, "--wait")
            release.kubectl("patch", "quota/small", '--patch={"spec": {"hard": {"pods": "8", "requests.memory": "320Mi"}}}')
            release.kubectl("wait", "quota/small", "--for=jsonpath={.status.hard.pods}=8")
            small = f"--values={CHART}/examples/small.yaml"
            release.helm("install", release.name, CHART, small, *values(scene), "--wait", "--timeout=5m", timeout=400)
            said = release.explained("a drill could start")
            check.that("the small example runs within 8 pods and 320Mi", said.returncode == 0, said)
    finally:
        release.delete_namespace()


DRILLS = """control-none leader-kill follower-kill lagging-kill process-kill freeze minority-kill majority-kill broker-kill proxy-kill
referencia-kill all-front-kill disk-loss partition partition-policy drain rolling-restart bad-rollout scale-front scale-bots grow-shrink""".split()
"""All drills that a cluster of three nodes survives. Drills that power off a node need a command for it, and a full disk a small one."""

FEW_DRILLS = ["leader-kill", "disk-loss", "bad-rollout"]

PAUSE = "1m" if SHORT else "5s"
"""The longest pause and election that a drill accepts here. One machine plays all nodes and builds meanwhile, so these drills do not judge
the one second of P7: the simulator does."""

LENIENT = ["--seed=1", f"--pause={PAUSE}", f"--coordinator={PAUSE}"]
PASSES = f"passes if pauses may last {PAUSE}, instead of the second of P7"

NODE_COMMANDS = {"node-power": ("E2E_NODE_OFF", "E2E_NODE_ON"), "node-cable": ("E2E_NODE_CUT", "E2E_NODE_JOIN")}
"""Which variables name the commands that take a node away and bring it back."""


def drill(release, reports, *arguments, timeout=1200):
    """Holds drills; returns the exit code."""
    command = [drill_program(), *arguments, "--yes", f"--namespace={release.namespace}", f"--report={reports}"]
    return subprocess.run(command, env=release.environment, timeout=timeout).returncode


class Reports:
    """A directory for reports, which stays where E2E_REPORTS says so."""

    def __init__(self, name):
        kept = os.environ.get("E2E_REPORTS")
        self.temporary = None if kept else tempfile.TemporaryDirectory()
        folder = Path(kept or self.temporary.name)
        names = (name if number == 1 else f"{name}-{number}" for number in itertools.count(1))
        # The drill writes over no earlier report.
        self.path = next(folder / name for name in names if not (folder / name).exists())

    def __enter__(self):
        self.path.mkdir(parents=True)
        return self.path

    def __exit__(self, *_):
        if self.temporary:
            self.temporary.cleanup()


def is_well(release):
    """Whether every pod is ready, too, and no rollout on its way."""
    return release.drill_status().returncode == 0


def nothing_is_lost(check, scene):
    """What was said is there when the release is installed again: claims are kept unless one says otherwise."""
    release = scene.release
    before = exports(release)
    release.helm("uninstall", release.name, "--wait")
    until("no pod is left", lambda: not release.pods())
    release.helm("install", release.name, CHART, *values(scene), "--wait", "--timeout=5m", timeout=400)
    until("somebody coordinates", lambda: release.status()["healthy"])
    after = exports(release)
    check.that("every servidor exports the same bytes", len(before) == 1, [len(records) for records in before])
    check.that("helm uninstall and install: all that was said is there", before == after)


def exports(release):
    """All that was said, as every servidor tells it."""
    return {tuple(export(release, f"papo-servidor-{number}")) for number in range(COMPONENTS["servidor"])}


def export(release, pod):
    """The records that a servidor has, a line each."""
    # In its own pod: not everybody may ask a servidor directly.
    lines = release.kubectl("exec", pod, "--", "papo", "export", "-", "--from=127.0.0.1:5570").splitlines()
    assert "end" in json.loads(lines[-1]), lines[-1]
    # The lines that end the records and the files hold the length of the log, which grows with each election.
    return [line for line in lines if not line.startswith('{"end":')]


def nothing_stays(check, scene):
    release = scene.release
    release.helm("uninstall", release.name, "--ignore-not-found", "--wait", check=False)
    left = [item["kind"] for item in json.loads(release.kubectl("get", "all", "--output=json"))["items"] if item["kind"] != "Pod"]
    check.that("helm uninstall leaves nothing that runs", not left, left)
    for each in filter(None, (release, scene.small, scene.applied)):
        each.delete_namespace()


def main():
    # Everything created must also be removed after a signal to stop.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit("told to stop"))
    os.chdir(ROOT)
    check, scene = Checks(), Scene()
    try:
        check.part("image", image, scene)
        check.part("quota", quota, scene)
        check.part("install", install, scene)
        check.part("helm test", helm_test, scene)
        check.part("people", people, scene)
        # Before any load, so that the size of the backup does not depend on the machine.
        check.part("backup", operations.back_up_and_restore, scene)
        # Before the upgrade, which with Helm 4 fails if a drill has kept a field.
        check.part("a few drills", few_drills, scene)
        check.part("refused upgrade", operations.refused_upgrade, scene)
        check.part("upgrade", upgrade, scene)
        if not SHORT:
            long_parts(check, scene)
    finally:
        if check.failed:
            show_state(scene)
        scene.close()
        check.part("down", nothing_stays, scene)
    check.exit("e2e on Kubernetes")


def long_parts(check, scene):
    check.part("rollback", roll_back, scene)
    check.part("stuck rollout", operations.stuck_rollout, scene)
    check.part("scaled by hand", operations.scaled_by_hand, scene)
    check.part("new keys", keys.rotated, scene.release)
    check.part("lost keys", keys.lost, scene.release)
    check.part("without Helm", without_helm, scene)
    check.part("growth", growth, scene)
    check.part("drill Job", drill_job, scene)
    check.part("drills", drills, scene)
    check.part("a team's install", team.story, scene, values(scene), LENIENT)
    check.part("full disk", full_disk, scene)
    with Reports("cluster-loss") as reports:
        check.part("cluster loss", archive.story, IMAGE, values(scene), reports)
    check.part("uninstall and install", nothing_is_lost, scene)


def show_state(scene):
    release = scene.release
    for arguments in (
        ["get", "pods,events", "--output=wide", "--sort-by=.metadata.creationTimestamp"],
        ["logs", "--selector=app.kubernetes.io/name=papo", "--tail=100", "--prefix", "--timestamps"],
    ):
        print(release.kubectl(*arguments, check=False).stdout)


if __name__ == "__main__":
    main()
