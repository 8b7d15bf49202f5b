"""Settings that all pods share, and settings of single pods."""

import json
import re
import unittest

from chart import ARCHIVE, CHART, COMPONENTS, EVERYTHING, ROOT, container, environment, key, labels, mebibytes, render, rendered

SELECTOR = {"app.kubernetes.io/name", "app.kubernetes.io/instance", "app.kubernetes.io/component"}


class EveryPod(unittest.TestCase):
    def each(self):
        for name, pod in rendered(*EVERYTHING).pods().items():
            with self.subTest(name):
                yield name, pod

    def test_passes_the_restricted_standard(self):
        for _, pod in self.each():
            security = pod["spec"]["securityContext"]
            self.assertTrue(security["runAsNonRoot"])
            self.assertEqual((security["runAsUser"], security["fsGroup"]), (10001, 10001))
            self.assertEqual(security["seccompProfile"], {"type": "RuntimeDefault"})
            own = container(pod)["securityContext"]
            self.assertEqual(own["capabilities"], {"drop": ["ALL"]})
            self.assertFalse(own["allowPrivilegeEscalation"])
            self.assertTrue(own["readOnlyRootFilesystem"])

    def test_has_a_token_only_if_it_talks_to_the_api_server(self):
        for name, pod in self.each():
            self.assertEqual(pod["spec"]["automountServiceAccountToken"], any(word in name for word in ("drill", "repair", "keys")))

    def test_gets_no_variables_that_look_like_settings(self):
        for _, pod in self.each():
            self.assertFalse(pod["spec"]["enableServiceLinks"])

    def test_says_what_it_needs_and_may_take(self):
        for _, pod in self.each():
            resources = container(pod)["resources"]
            self.assertIn("cpu", resources["requests"])
            self.assertLessEqual(mebibytes(resources["requests"]["memory"]), mebibytes(resources["limits"]["memory"]))
            self.assertGreaterEqual(mebibytes(resources["limits"]["memory"]), 32, "runc may need 23 MB to start a container")
            self.assertNotIn("cpu", resources["limits"], "a throttled servidor looks like a dead one")

    def test_leaves_a_lost_node_soon(self):
        for _, pod in self.each():
            seconds = {t["key"]: t["tolerationSeconds"] for t in pod["spec"]["tolerations"]}
            self.assertEqual(seconds, {"node.kubernetes.io/not-ready": 10, "node.kubernetes.io/unreachable": 10})

    def test_has_labels_that_no_upgrade_changes(self):
        for name, pod in self.each():
            if "Pod/" not in name:
                self.assertEqual(set(labels(pod)) - {"papo/revision"}, SELECTOR)

    def test_names_no_variable_twice(self):
        for _, pod in self.each():
            names = [entry["name"] for entry in container(pod).get("env", [])]
            self.assertEqual(len(names), len(set(names)))


class Whole(unittest.TestCase):
    def test_the_default_install_fits_into_two_and_three_quarter_gibibytes(self):
        total = 0
        for workload in rendered():
            if workload["kind"] in ("Deployment", "StatefulSet"):
                limit = container(workload["spec"]["template"])["resources"]["limits"]["memory"]
                total += workload["spec"]["replicas"] * mebibytes(limit)
        self.assertLessEqual(total, 2816)
        self.assertGreater(total, 0)

    def test_the_small_example_has_the_size_that_it_states(self) -> None:
        example = CHART / "examples" / "small.yaml"
        workloads = [o["spec"] for o in render(values=example) if o["kind"] in ("Deployment", "StatefulSet")]
        requests = [container(spec["template"])["resources"]["requests"] for spec in workloads for _ in range(spec["replicas"])]
        cpu = sum(int(request["cpu"].removesuffix("m")) for request in requests)
        memory = sum(mebibytes(request["memory"]) for request in requests)
        self.assertIn(f"{len(requests)} pods instead of 12, which request {cpu}m of CPU and {memory}Mi of memory", example.read_text())

    def test_rotating_keys_reaches_one_secret_and_the_workloads_that_mount_it(self) -> None:
        objects = render(*EVERYTHING, release="chat")
        rules = {rule["verbs"][-1]: rule.get("resourceNames") for rule in objects.one("Role", "chat-papo-rotate-keys")["rules"]}
        pods = {name.split("/")[1]: pod for name, pod in objects.pods().items() if name.startswith(("Deployment", "StatefulSet"))}
        self.assertCountEqual(rules["patch"], [name for name, pod in pods.items() if "PAPO_KEYS" in environment(pod)])
        self.assertEqual(rules["update"], ["chat-papo-keys"])
        self.assertTrue(objects.one("CronJob", "chat-papo-rotate-keys")["spec"]["suspend"])

    def test_rotating_keys_and_its_rights_can_be_left_out(self) -> None:
        for setting, count in (("keys.existingSecret=mine", 0), ("keys.rotationJob=false", 0), ("keys.rotationJob=null", 4)):
            with self.subTest(setting):
                self.assertEqual([o["metadata"]["name"] for o in render(setting)].count("papo-rotate-keys"), count)

    def test_every_object_carries_the_labels_that_it_is_found_by(self):
        for o in rendered(*EVERYTHING):
            with self.subTest(f"{o['kind']}/{o['metadata']['name']}"):
                if o["metadata"]["name"] != "papo-test-stranger":
                    self.assertEqual(labels(o)["app.kubernetes.io/name"], "papo")
                    holds_backups = (o["kind"], o["metadata"]["name"]) == ("PersistentVolumeClaim", "papo-backup")
                    self.assertEqual(labels(o).get("app.kubernetes.io/instance"), None if holds_backups else "papo")
                    self.assertEqual(labels(o)["app.kubernetes.io/part-of"], "papo")

    def test_names_follow_the_release(self):
        for release, fullname in (("papo", "papo"), ("my-papo", "my-papo"), ("chat", "chat-papo")):
            with self.subTest(release):
                self.assertTrue(render(release=release).one("StatefulSet", f"{fullname}-servidor"))

    def test_two_releases_in_one_namespace_share_no_object(self):
        long = "a-release-whose-name-is-as-long-as-helm-lets-it-be"
        for releases in (("papo", "other"), (f"{long}-1", f"{long}-2")):
            names = [{(o["kind"], o["metadata"]["name"]) for o in render(*EVERYTHING, release=r)} for r in releases]
            self.assertEqual(names[0] & names[1], set())
            self.assertLessEqual(max(len(name) for _, name in names[0]), 63)

    def test_everything_is_in_the_namespace_of_the_release(self):
        for o in render(*EVERYTHING, namespace="elsewhere"):
            if not o["kind"].startswith("Cluster"):
                self.assertEqual(o["metadata"]["namespace"], "elsewhere", o["kind"])


    def test_what_is_applied_without_helm_holds_nothing_that_cannot_be_changed_later(self):
        """Hooks would be ordinary Jobs and pods there, which Kubernetes lets nobody change. A Job that goes by itself is no trouble."""
        applied = render("members.hook=always", "tests.stranger.enabled=true", more=())
        staying = [job for job in applied.of("Job") if job["spec"].get("ttlSecondsAfterFinished", 3600) > 10]
        self.assertEqual(staying + applied.of("Pod"), [])
        self.assertTrue(rendered().of("Pod"), "with Helm there are some")

    def test_every_service_listens_on_both_families_of_addresses(self):
        pods = {component: rendered().pod(component) for component in ("broker", "proxy", "referencia", "servidor", "cliente-automatico")}
        for component, pod in pods.items():
            with self.subTest(component):
                self.assertEqual(environment(pod)["PAPO_HTTP"], "[::]:9100")
                self.assertEqual(environment(pod).get("PAPO_LISTEN"), None if component == "cliente-automatico" else "::")

    def test_the_terminal_uses_no_huge_pages_so_that_a_second_client_fits(self):
        self.assertEqual(environment(rendered().pod("cliente"))["MIMALLOC_ALLOW_THP"], "0")

    def test_no_tool_prunes_a_claim(self) -> None:
        argo = "argocd.argoproj.io/sync-options"
        claims = render(*EVERYTHING, {"commonAnnotations": {argo: "ServerSideApply=true"}}).of("PersistentVolumeClaim")
        self.assertTrue(claims)
        for claim in claims:
            annotations = claim["metadata"]["annotations"]
            self.assertEqual(annotations["helm.sh/resource-policy"], "keep")
            self.assertEqual(annotations[argo], "Prune=false,Delete=false,ServerSideApply=true")
            self.assertEqual(annotations["kustomize.toolkit.fluxcd.io/prune"], "disabled")

    def test_claims_outlive_the_release(self):
        (claim,) = rendered().of("PersistentVolumeClaim")
        self.assertEqual(claim["metadata"]["annotations"]["helm.sh/resource-policy"], "keep")
        self.assertEqual(rendered().one("StatefulSet", "papo-servidor")["spec"]["persistentVolumeClaimRetentionPolicy"]["whenDeleted"], "Retain")

    def test_repair_may_delete_servidores_and_no_other_pod(self):
        objects = render("servidor.replicas=7", release="chat")
        rules = {rule["resources"][0]: rule for rule in objects.one("Role", "chat-papo-repair")["rules"]}
        self.assertEqual(rules["statefulsets"]["resourceNames"], ["chat-papo-servidor"])
        self.assertEqual(rules["pods"]["resourceNames"], [f"chat-papo-servidor-{n}" for n in range(7)])
        self.assertEqual(container(objects.pod("repair"))["args"][:2], ["repair", "chat-papo-servidor"])


class Servidor(unittest.TestCase):
    def test_all_servidores_found_the_cluster(self):
        (genesis,) = [entry for entry in container(rendered().pod("servidor"))["env"] if entry["name"] == "PAPO_GENESIS"]
        reference = genesis["valueFrom"]["configMapKeyRef"]
        names = rendered().one("ConfigMap", reference["name"])["data"][reference["key"]]
        self.assertEqual(names, "papo-servidor-0,papo-servidor-1,papo-servidor-2")
        env = environment(rendered().pod("servidor"))
        self.assertEqual(env["PAPO_ADVERTISE"], "$(PAPO_NAME).papo-servidor:5570")

    def test_the_default_request_yields_to_a_lower_limit(self) -> None:
        for limit, request in (("96Mi", "96Mi"), (100000000, 100000000), ("1Gi", "128Mi"), (None, "128Mi")):
            resources = container(render({"servidor.resources.limits.memory": limit}).pod("servidor"))["resources"]
            self.assertEqual(resources["requests"]["memory"], request)

    def test_one_value_says_how_long_a_stop_may_take(self):
        pod = render("servidor.graceSeconds=40").pod("servidor")
        self.assertEqual(environment(pod)["PAPO_GRACE"], "40s")
        self.assertEqual(pod["spec"]["terminationGracePeriodSeconds"], 45)

    def test_how_long_each_may_take_to_stop_is_computed_from_what_it_has_to_do(self):
        def stop(*settings):
            pods = {c: render(*settings).pod(c) for c in ("broker", "proxy", "referencia", "servidor", "cliente-automatico")}
            return {c: pod["spec"]["terminationGracePeriodSeconds"] for c, pod in pods.items()}

        usual = {"broker": 10, "proxy": 8, "referencia": 5, "servidor": 10, "cliente-automatico": 29}
        self.assertEqual(stop(), usual)
        longer = {"broker.graceSeconds": 10, "proxy.preStopSeconds": 20, "servidor.preStopSeconds": 4}
        self.assertEqual(stop(longer), {**usual, "broker": 18, "proxy": 25, "servidor": 14})
        self.assertEqual(environment(render(longer).pod("broker"))["PAPO_GRACE"], "10s")
        own = {"proxy.terminationGracePeriodSeconds": 60, "referencia.terminationGracePeriodSeconds": 60}
        self.assertEqual(stop(own), {**usual, "proxy": 60, "referencia": 60})

    def test_a_pause_before_a_stop_is_there_only_if_it_lasts(self):
        for component in ("broker", "proxy", "servidor"):
            with self.subTest(component):
                paused = container(render(f"{component}.preStopSeconds=7").pod(component))
                self.assertEqual(paused["lifecycle"], {"preStop": {"sleep": {"seconds": 7}}})
                # API servers before 1.33 refuse a pause of none.
                self.assertNotIn("lifecycle", container(render(f"{component}.preStopSeconds=0").pod(component)))

    def test_another_number_of_them_restarts_none(self):
        for replicas in (1, 5, 7):
            with self.subTest(replicas):
                before, after = rendered().pods(), render(f"servidor.replicas={replicas}").pods()
                changed = {name for name in before if before[name] != after[name]}
                self.assertEqual(changed, {"Job/papo-members-rollback"})

    def test_budgets_are_what_the_quorum_allows(self):
        for replicas, allowed in ((1, 0), (3, 1), (5, 2), (7, 3)):
            with self.subTest(replicas):
                budget = render(f"servidor.replicas={replicas}").one("PodDisruptionBudget", "papo-servidor")
                self.assertEqual(budget["spec"]["maxUnavailable"], allowed)

    def test_a_stricter_budget_is_taken(self):
        budget = render("servidor.podDisruptionBudget.maxUnavailable=0").one("PodDisruptionBudget", "papo-servidor")
        self.assertEqual(budget["spec"]["maxUnavailable"], 0)

    def test_two_are_on_one_node_only_where_there_are_too_few_unless_one_line_says_so(self):
        def affinity(*settings):
            return render(*settings).pod("servidor")["spec"].get("affinity", {}).get("podAntiAffinity", {})

        (preferred,) = affinity()["preferredDuringSchedulingIgnoredDuringExecution"]
        (term,) = affinity("servidor.antiAffinity=required")["requiredDuringSchedulingIgnoredDuringExecution"]
        self.assertEqual(preferred["podAffinityTerm"], term)
        self.assertEqual(term["topologyKey"], "kubernetes.io/hostname")
        self.assertEqual(set(term["labelSelector"]["matchLabels"]), SELECTOR)
        self.assertEqual(affinity("servidor.antiAffinity=none"), {})

    def test_a_later_version_leaves_the_claim_template_and_the_selector_as_they_are(self):
        old = rendered().one("StatefulSet", "papo-servidor")["spec"]
        new = render("commonLabels.team=x", "commonAnnotations.team=x", "all.podLabels.team=x", "image.tag=new", "servidor.graceSeconds=9")
        new = new.one("StatefulSet", "papo-servidor")["spec"]
        for constant in ("volumeClaimTemplates", "selector", "serviceName", "podManagementPolicy", "persistentVolumeClaimRetentionPolicy"):
            self.assertEqual(old[constant], new[constant], constant)
        self.assertEqual(set(old["volumeClaimTemplates"][0]["metadata"]["labels"]), SELECTOR)

    def test_peers_find_those_that_are_not_ready(self):
        for name in ("papo-servidor", "papo-broker-headless", "papo-proxy-headless"):
            service = rendered().one("Service", name)["spec"]
            self.assertEqual((service["clusterIP"], service["publishNotReadyAddresses"]), ("None", True))

    def test_without_claims_the_data_is_where_it_is_told_to_be(self):
        objects = render("servidor.persistence.enabled=false", "servidor.persistence.medium=Memory", "servidor.persistence.sizeLimit=64Mi")
        self.assertNotIn("volumeClaimTemplates", objects.one("StatefulSet", "papo-servidor")["spec"])
        (data,) = [v for v in objects.pod("servidor")["spec"]["volumes"] if v["name"] == "data"]
        self.assertEqual(data["emptyDir"], {"medium": "Memory", "sizeLimit": "64Mi"})

    def test_hooks_are_there_only_if_they_are_asked_for(self):
        def hooks(pod):
            return environment(pod).get("PAPO_DRILL_CUT"), pod["spec"].get("shareProcessNamespace")

        self.assertEqual(hooks(rendered().pod("servidor")), (None, None))
        self.assertEqual(hooks(render("drillHooks.enabled=true").pod("servidor")), ("/tmp/drill-cut", True))


class Settings(unittest.TestCase):
    def test_a_changed_setting_rolls_its_own_pods_and_no_others(self):
        before, after = rendered().pods(), render("broker.settings.rate-limit=7").pods()
        self.assertEqual([name for name in before if before[name] != after[name]], ["Deployment/papo-broker"])

    def test_how_to_log_rolls_all_services(self):
        before, after = rendered().pods(), render("log.level=debug").pods()
        changed = {name for name in before if before[name] != after[name]}
        services = {f"Deployment/papo-{name}" for name in ("broker", "proxy", "gateway", "referencia", "cliente-automatico")}
        self.assertEqual(changed, services | {"StatefulSet/papo-servidor", "Deployment/papo-repair"})

    def test_settings_reach_the_file(self):
        objects = render("clienteAutomatico.settings.rate=12.5", "clienteAutomatico.settings.users=3")
        text = objects.one("ConfigMap", "papo-cliente-automatico")["data"]["settings.yaml"]
        self.assertEqual(sorted(text.split()), sorted("log-format: json log-level: info rate: \"12.5\" users: 3".split()))

    def test_other_peoples_settings_take_the_place_of_ours(self):
        for component in COMPONENTS[:7]:
            with self.subTest(component):
                objects = render(f"{key(component)}.existingSecret=theirs")
                (volume,) = [v for v in objects.pod(component)["spec"]["volumes"] if v["name"] == "settings"]
                self.assertEqual(volume["secret"], {"secretName": "theirs"})
                self.assertNotIn(f"papo-{component}", [o["metadata"]["name"] for o in objects.of("ConfigMap")])
                objects = render(f"{key(component)}.existingConfigMap=theirs")
                (volume,) = [v for v in objects.pod(component)["spec"]["volumes"] if v["name"] == "settings"]
                self.assertEqual(volume["configMap"], {"name": "theirs"})


class Extras(unittest.TestCase):
    """What people add, for all components and for each."""

    GIVEN = {
        "podLabels": {"x": "y"}, "podAnnotations": {"x": "y"}, "nodeSelector": {"x": "y"}, "tolerations": [{"key": "x"}],
        "topologySpreadConstraints": [{"topologyKey": "x"}], "priorityClassName": "x", "extraEnv": [{"name": "X", "value": "y"}],
        "extraEnvFrom": [{"configMapRef": {"name": "x"}}], "extraVolumes": [{"name": "x"}],
        "extraVolumeMounts": [{"name": "x", "mountPath": "/x"}], "affinity": {"nodeAffinity": {"x": "y"}},
    }

    def check(self, pod):
        spec, own = pod["spec"], container(pod)
        self.assertEqual(labels(pod).get("x"), "y")
        self.assertEqual(pod["metadata"]["annotations"].get("x"), "y")
        self.assertEqual(spec["nodeSelector"], {"x": "y"})
        self.assertIn({"key": "x"}, spec["tolerations"])
        self.assertIn({"topologyKey": "x"}, spec["topologySpreadConstraints"])
        self.assertEqual(spec["priorityClassName"], "x")
        self.assertIn({"name": "X", "value": "y"}, own["env"])
        self.assertIn({"configMapRef": {"name": "x"}}, own["envFrom"])
        self.assertIn({"name": "x"}, spec["volumes"])
        self.assertIn({"name": "x", "mountPath": "/x"}, own["volumeMounts"])
        self.assertEqual(spec["affinity"]["nodeAffinity"], {"x": "y"})

    def test_every_component_takes_them(self):
        for component in COMPONENTS:
            with self.subTest(component):
                objects = render("drill.enabled=true", "backup.enabled=true", ARCHIVE, {f"{key(component)}.{k}": v for k, v in self.GIVEN.items()})
                self.check(objects.pod(component))
                others = [c for c in COMPONENTS if c != component]
                self.assertTrue(all("x" not in labels(objects.pod(other)) for other in others))

    def test_all_components_take_them_at_once(self):
        objects = render("drill.enabled=true", "backup.enabled=true", ARCHIVE, {f"all.{k}": v for k, v in self.GIVEN.items()})
        for component in COMPONENTS:
            with self.subTest(component):
                self.check(objects.pod(component))

    def test_strangers_run_where_all_do_and_have_no_label(self):
        objects = render("tests.stranger.enabled=true", {f"all.{k}": v for k, v in self.GIVEN.items()})
        stranger, confined = (objects.one("Pod", f"papo-test-{name}") for name in ("stranger", "confined"))
        self.check(confined)
        self.assertEqual(labels(stranger), {})
        for field in ("tolerations", "nodeSelector", "affinity", "priorityClassName", "topologySpreadConstraints", "volumes"):
            self.assertEqual(stranger["spec"][field], confined["spec"][field], field)
        self.assertIn({"name": "X", "value": "y"}, container(stranger)["env"])

    def test_their_affinity_does_not_drive_out_ours(self):
        affinity = render({"servidor.affinity": {"nodeAffinity": {"x": "y"}}}).pod("servidor")["spec"]["affinity"]
        self.assertEqual(set(affinity), {"nodeAffinity", "podAntiAffinity"})

    def test_images_are_those_for_all_or_ones_own(self):
        objects = render("drill.enabled=true", "backup.enabled=true", ARCHIVE, "image.repository=r", "image.tag=t", "servidor.image.tag=new", {"image.pullSecrets": [{"name": "s"}]})
        for component in COMPONENTS:
            pod = objects.pod(component)
            self.assertEqual(container(pod)["image"], "r:new" if component == "servidor" else "r:t")
            self.assertEqual(pod["spec"]["imagePullSecrets"], [{"name": "s"}])


class Switches(unittest.TestCase):
    def test_each_adds_what_it_says_and_nothing_else(self):
        def names(objects):
            return {re.sub("-[0-9a-f]{8}$", "-HASH", f"{o['kind']}/{o['metadata']['name']}") for o in objects}

        def added(*settings):
            return names(render(*settings)) - names(rendered())

        def removed(*settings):
            return names(rendered()) - names(render(*settings))

        collector = "networkPolicy.metrics[0].namespaceSelector.matchLabels.name=monitoring"
        self.assertEqual(added("metrics.podMonitor.enabled=true", collector), {"PodMonitor/papo"})
        self.assertEqual(added("metrics.serviceMonitor.enabled=true", "networkPolicy.enabled=false"), {"ServiceMonitor/papo", "Service/papo-gateway-headless"})
        self.assertEqual(added("metrics.prometheusRule.enabled=true"), {"PrometheusRule/papo"})
        self.assertEqual(added("metrics.dashboard.enabled=true"), {"ConfigMap/papo-dashboard"})
        self.assertEqual(added("tests.stranger.enabled=true"), {"Pod/papo-test-stranger", "Pod/papo-test-confined"})
        claim, repair = {"PersistentVolumeClaim/papo-cliente"}, {f"{kind}/papo-repair" for kind in ("ServiceAccount", "Role", "RoleBinding", "Deployment")}
        self.assertEqual(removed("cliente.persistence.enabled=false"), claim)
        self.assertEqual(removed("repair.enabled=false"), repair)
        drill = {f"{kind}/papo-drill" for kind in ("ServiceAccount", "Role", "RoleBinding")}
        self.assertEqual(added("drill.enabled=true"), drill | {"Job/papo-drill-HASH"})
        self.assertEqual(added("drill.enabled=true", "drill.schedule=0 3 * * 1"), drill | {"CronJob/papo-drill"})
        cluster = {"ClusterRole/papo-papo-drill", "ClusterRoleBinding/papo-papo-drill"}
        self.assertEqual(added("drill.enabled=true", "drill.nodes.enabled=true"), drill | cluster | {"Job/papo-drill-HASH"})
        self.assertEqual(added("drillHooks.enabled=true"), set())

    def test_what_there_is_one_of_has_no_budget(self):
        budgets = render("broker.replicas=1", "proxy.replicas=1", "gateway.replicas=1").of("PodDisruptionBudget")
        self.assertEqual([b["metadata"]["name"] for b in budgets], ["papo-servidor"])

    def test_every_pod_has_an_account_that_is_there(self):
        for settings, made, used in (
            ([], ["papo"], "papo"),
            (["serviceAccount.name=mine"], ["mine"], "mine"),
            (["serviceAccount.create=false", "serviceAccount.name=theirs"], [], "theirs"),
            # Every namespace has this account.
            (["serviceAccount.create=false"], [], "default"),
        ):
            with self.subTest(settings):
                objects = render(*settings, "tests.stranger.enabled=true", "repair.enabled=false", "keys.existingSecret=mine")
                self.assertEqual([o["metadata"]["name"] for o in objects.of("ServiceAccount")], made)
                accounts = {name: pod["spec"]["serviceAccountName"] for name, pod in objects.pods().items()}
                # Hooks run before the account is made.
                hooks = {accounts.pop(name) for name in list(accounts) if "members" in name}
                self.assertEqual(set(accounts.values()), {used})
                self.assertEqual(hooks, {"default" if made else used})

    def test_a_spread_of_ones_own_replaces_the_charts(self):
        mine = {"maxSkew": 2, "topologyKey": "kubernetes.io/hostname", "whenUnsatisfiable": "ScheduleAnyway"}
        pod = render({"all.topologySpreadConstraints": [mine]}).pod("broker")
        self.assertEqual(pod["spec"]["topologySpreadConstraints"], [mine])

    def test_a_common_label_replaces_the_charts(self):
        (service, *_) = render("commonLabels.app\\.kubernetes\\.io/part-of=platform").of("Service")
        self.assertEqual(service["metadata"]["labels"]["app.kubernetes.io/part-of"], "platform")

    def test_the_drill_leaves_its_reports_where_it_is_told_to(self):
        def drill(*settings):
            pod = render("drill.enabled=true", *settings).pod("drill")
            return pod, [word for word in container(pod)["args"] if word.startswith("--report")]

        self.assertEqual(drill()[1], [])
        pod, reports = drill("drill.reportsClaim=mine")
        self.assertEqual(reports, ["--report=/reports/$(POD_NAME)"])
        self.assertIn({"name": "reports", "persistentVolumeClaim": {"claimName": "mine"}}, pod["spec"]["volumes"])
        self.assertIn({"name": "reports", "mountPath": "/reports"}, container(pod)["volumeMounts"])
        (name,) = [e["valueFrom"] for e in container(pod)["env"] if e["name"] == "POD_NAME"]
        self.assertEqual(name, {"fieldRef": {"fieldPath": "metadata.name"}})

    def test_alerts_are_about_this_release_and_have_runbooks(self):
        settings = "metrics.prometheusRule.enabled=true", "metrics.prometheusRule.runbooks=https://example.org/docs"
        rule = render(*settings, "backup.enabled=true", ARCHIVE, release="chat", namespace="elsewhere").one("PrometheusRule", "chat-papo")
        alerts = [alert for group in rule["spec"]["groups"] for alert in group["rules"]]
        self.assertTrue(alerts)
        lines = (ROOT / "docs" / "troubleshooting.md").read_text().splitlines()
        headings = [line.lstrip("# ") for line in lines if line.startswith("#")]
        for alert in alerts:
            with self.subTest(alert["alert"]):
                self.assertNotRegex(str(alert), "%[A-Z]+%")
                self.assertIn('namespace="elsewhere"', alert["expr"])
                self.assertIn("chat-papo-", alert["expr"])
                anchor = alert["alert"].lower()
                self.assertEqual(alert["annotations"]["runbook_url"], f"https://example.org/docs/troubleshooting.md#{anchor}")
                self.assertIn(alert["alert"], headings)

    def test_the_dashboard_is_that_of_the_file(self):
        (text,) = render("metrics.dashboard.enabled=true").one("ConfigMap", "papo-dashboard")["data"].values()
        (file,) = (CHART / "files").glob("*.json")
        self.assertEqual(json.loads(text), json.loads(file.read_text()))


if __name__ == "__main__":
    unittest.main()
