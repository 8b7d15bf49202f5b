"""Files and buckets: what servidores and backups get, and their way to the S3 server."""

import unittest

from chart import BUCKET, container, environment, render, rendered, template

INGRESS = ("gateway.host=chat.example", "gateway.ingress.enabled=true")
BACKUP = {"backup.enabled": True, "backup.bucket": "s3://backups/papo", "s3.existingSecret": "bucket"}
CREDENTIALS = {"AWS_ACCESS_KEY_ID_FILE": "/s3/access-key-id", "AWS_SECRET_ACCESS_KEY_FILE": "/s3/secret-access-key"}


def added_variables(objects):
    usual = environment(rendered().pod("servidor"))
    return {name: value for name, value in environment(objects.pod("servidor")).items() if name not in usual}


def added_egress(objects, component):
    def rules(objects):
        return objects.one("NetworkPolicy", f"papo-{component}")["spec"]["egress"]

    return [([port["port"] for port in rule["ports"]], rule.get("to")) for rule in rules(objects) if rule not in rules(rendered())]


def mounted(pod):
    """The sources of /s3."""
    (name,) = [mount["name"] for mount in container(pod)["volumeMounts"] if mount["mountPath"] == "/s3"]
    (sources,) = [volume["projected"]["sources"] for volume in pod["spec"]["volumes"] if volume["name"] == name]
    return sources


class Files(unittest.TestCase):
    def test_settings_are_only_variables_which_older_images_ignore(self):
        objects = render("files.maxSize=0", "files.messageReserve=1Gi", "files.uploadExpiry=1h", {"files.accountQuota": 0, "files.chatQuota": 5 * 10**9})
        self.assertEqual(added_variables(objects), {
            "PAPO_MAX_FILE_SIZE": "0", "PAPO_ACCOUNT_FILE_QUOTA": "0", "PAPO_CHAT_FILE_QUOTA": "5000000000",
            "PAPO_MESSAGE_RESERVE": "1Gi", "PAPO_UPLOAD_EXPIRY": "1h"})
        self.assertEqual(container(objects.pod("servidor"))["args"], container(rendered().pod("servidor"))["args"])
        self.assertEqual(objects.settings(), rendered().settings())

    def test_links_lead_to_the_page_where_its_address_is_known(self):
        for settings, expected in (
            (INGRESS, "http://chat.example"),
            ((*INGRESS, "gateway.httpsOnly=true"), "https://chat.example"),
            (("gateway.host=chat.example", "gateway.tlsSecret=page", "gateway.service.type=LoadBalancer"), "https://chat.example"),
            (("gateway.host=chat.example", "gateway.service.type=NodePort"), None),
            ((*INGRESS, "files.pageUrl=https://chat.example:8443"), "https://chat.example:8443"),
        ):
            self.assertEqual(added_variables(render(*settings)).get("PAPO_PAGE_URL"), expected, settings)

    def test_a_gateway_without_https_answers_under_the_name_of_the_page(self):
        objects = render("files.pageUrl=http://chat.example:8080")
        self.assertEqual(environment(objects.pod("gateway"))["PAPO_PAGE_URL"], "http://chat.example:8080")

    def test_files_cannot_get_a_pod_without_a_claim_evicted(self):
        small = "servidor.persistence.enabled=false", "servidor.persistence.sizeLimit=1Gi"
        shares = {"PAPO_ACCOUNT_DISK_QUOTA": str(2**30 // 3), "PAPO_ACCOUNT_WRITE_QUOTA": str(2**27)}
        self.assertEqual(added_variables(render(*small)), {"PAPO_CHAT_FILE_QUOTA": str(2**29), **shares})
        self.assertEqual(added_variables(render(*small, "files.chatQuota=0")), {"PAPO_CHAT_FILE_QUOTA": "0", **shares})
        self.assertEqual(added_variables(render(*small, "quotas.disk=0"))["PAPO_ACCOUNT_DISK_QUOTA"], "0")
        self.assertNotIn("PAPO_CHAT_FILE_QUOTA", added_variables(render(*small, BUCKET)))


class Buckets(unittest.TestCase):
    def test_only_servidores_get_the_bucket_for_files(self):
        objects = render({**BUCKET, "s3.endpoint": "https://s3.example", "s3.accessKeyIdKey": "id", "s3.ca.existingConfigMap": "authorities"})
        self.assertEqual(added_variables(objects), {
            "PAPO_FILES_BUCKET": "s3://chat/files", "PAPO_S3_ENDPOINT": "https://s3.example", "PAPO_S3_CA_FILE": "/s3/ca.crt", **CREDENTIALS})
        keys = [{"key": "id", "path": "access-key-id"}, {"key": "AWS_SECRET_ACCESS_KEY", "path": "secret-access-key"}]
        self.assertEqual(mounted(objects.pod("servidor")), [
            {"secret": {"name": "bucket", "items": keys}}, {"configMap": {"name": "authorities", "items": [{"key": "ca.crt", "path": "ca.crt"}]}}])
        self.assertEqual([name for name, pod in objects.pods().items() if pod != rendered().pods()[name]], ["StatefulSet/papo-servidor"])

    def test_servidores_reach_the_server(self):
        inside = [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "garage"}}}]
        role = {"s3.existingSecret": "", "serviceAccount.annotations": {"eks.amazonaws.com/role-arn": "role"}}
        for values, expected in (
            ({}, ([443], None)),
            ({"s3.endpoint": "http://garage.garage"}, ([80], None)),
            ({"s3.endpoint": "https://s3.example:9000/", **role}, ([9000, 443], None)),
            ({"s3.egress.to": inside, "s3.egress.ports": [3900]}, ([3900], inside)),
        ):
            self.assertEqual(added_egress(render({**BUCKET, **values}), "servidor"), [expected], values)

    def test_an_identity_needs_no_secret_and_opens_only_its_own_address(self) -> None:
        for identity, cidr, disabled in (("pod", "169.254.170.23/32", None), ("node", "169.254.169.254/32", "false")):
            objects = render({"files.bucket": "s3://chat", "s3.identity": identity})
            self.assertEqual(added_egress(objects, "servidor"), [([443], None), ([80], [{"ipBlock": {"cidr": cidr}}])])
            self.assertEqual(added_variables(objects).get("AWS_EC2_METADATA_DISABLED"), disabled)

    def test_backups_to_a_bucket_need_no_volume_and_may_use_another_server(self):
        other = {"endpoint": "", "existingSecret": "backups"}
        objects = render({**BACKUP, "s3.endpoint": "http://garage:3900", "s3.region": "north", "backup.s3": other, "backup.files": False})
        pod = template(objects.one("CronJob", "papo-backup"))
        self.assertEqual(container(pod)["args"], ["backup", "s3://backups/papo", "--keep=7", "--no-files"])
        variables = {name: value for name, value in environment(pod).items() if name not in ("PAPO_BROKER", "PAPO_KEYS")}
        self.assertEqual(variables, {"PAPO_S3_REGION": "north", **CREDENTIALS})
        self.assertEqual(mounted(pod)[0]["secret"]["name"], "backups")
        self.assertNotIn("affinity", pod["spec"])
        self.assertEqual(objects.of("PersistentVolumeClaim", "backup") + objects.of("Deployment", "backup-files"), [])
        self.assertEqual((added_egress(objects, "backup"), added_egress(objects, "servidor")), ([([443], None)], []))
        self.assertEqual(objects.pod("servidor"), rendered().pod("servidor"))

    def test_a_restore_runs_only_on_request_and_reaches_what_backups_do(self):
        objects = render(BACKUP)
        restore, backup = objects.one("CronJob", "papo-restore"), template(objects.one("CronJob", "papo-backup"))
        self.assertIs(restore["spec"]["suspend"], True)
        container(backup)["args"] = ["import", "s3://backups/papo"]
        self.assertEqual(template(restore), backup)
        self.assertIn({"name": "scratch", "mountPath": "/var/tmp"}, container(backup)["volumeMounts"])

    def test_backups_keep_their_files_with_values_from_before_files(self):
        self.assertEqual(render("backup.enabled=true,backup.files=null,backup.bucket=null,backup.s3=null"), render("backup.enabled=true"))


if __name__ == "__main__":
    unittest.main()
