"""Every value is used: each changes the rendered objects."""

import json
import re
import unittest

from chart import BUCKET, CHART, EVERYTHING, MAIL, MAIL_OAUTH, OIDC, Refused, manifests, parse

PAGE = {"gateway.host": "chat.example", "gateway.tlsSecret": "page", "gateway.httpRoute.parentRefs": [{"name": "mine"}]}
ARCHIVE = {"archive.bucket": "s3://archive", "archive.keySecret": "key", "s3.existingSecret": "bucket"}

# Settings in which each value has an effect: all switches on, or the exceptions.
SCENES = {
    "everything": [*EVERYTHING, "members.hook=always"],
    "services": [*EVERYTHING, "metrics.podMonitor.enabled=false", "metrics.serviceMonitor.enabled=true"],
    "no claims": ["servidor.persistence.enabled=false", {"servidor.persistence.sizeLimit": "64Mi"}],
    "somebody who may collect": ["networkPolicy.metrics[0].namespaceSelector.matchLabels.name=monitoring"],
    "a CronJob": ["drill.enabled=true", "drill.schedule=0 3 * * 1"],
    "a name": [PAGE],
    "an Ingress": [{**PAGE, "gateway.ingress.enabled": True}],
    "a route": [{**PAGE, "gateway.httpRoute.enabled": True}],
    "load balancers": [f"{name}.service.type=LoadBalancer" for name in ("broker", "proxy", "gateway")],
    "defaults": [],
    "an address for calls": ["calls.address=203.0.113.7"],
    "calls": [{"calls.enabled": True, "calls.address": "203.0.113.7"}],
    "the place of an archive": [ARCHIVE],
    "an archive": [{**ARCHIVE, "archive.enabled": True}],
    "single sign-on": [{**OIDC, "oidc.existingSecret": "client", "oidc.ca.existingSecret": "ca"}],
    "a public client": [OIDC],
    "buckets": [{**BUCKET, "s3.ca.existingSecret": "ca", "backup.enabled": True, "backup.bucket": "s3://backups"}],
    "an archive on a claim": ["archive.enabled=true,archive.keySecret=key,restore.enabled=true", {"archive.existingClaim": "nfs"}],
    "a bucket without an authority": [BUCKET],
    "a relay and previews": [{**MAIL, "gateway.linkPreviews": True}],
    "mail with OAuth": [MAIL_OAUTH],
    "a mail account": [{**MAIL, "mail.smtpUrl": "smtp://papo@mail.example", "mail.existingSecret": "smtp", "mail.ca.existingSecret": "ca"}],
}

# Other values than the defaults, where no rule below would find one that is allowed.
OTHERS = {
    "servidor.replicas": 5,
    "servidor.podDisruptionBudget.maxUnavailable": 0,
    "networkPolicy.dnsPorts": [5353],
    "networkPolicy.apiServerPorts": [8443],
    "networkPolicy.clients": [{"podSelector": {}}],
    "networkPolicy.metrics": [{"podSelector": {}}],
    "networkPolicy.dns": [{"podSelector": {}}],
    "image.pullSecrets": [{"name": "x"}],
    "drill.schedule": "0 3 * * 1",
    "members.hook": "never",
    "upgrade.finish": True,
    "team": {"name": "Acme"},
    "extraObjects": [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "x"}}],
    "gateway.httpsOnly": False,
    "gateway.callUrl": "https://meet.example",
    "calls.address": "203.0.113.8",
    "oidc.issuer": "https://other.example",
    "oidc.egress.ports": [8443],
    "mail.smtpUrl": "smtps://other.example",
    "mail.from": "other@example.org",
    "mail.egress.ports": [2525],
    "mail.oauth.tokenUrl": "https://other.example",
    "mail.oauth.egress.ports": [3128],
    "push.contact": "mailto:ana@example.org",
    "push.allow": ["push.example:8443"],
    **{f"files.{name}": "7Gi" for name in ("maxSize", "accountQuota", "chatQuota", "messageReserve")},
    **{f"quotas.{name}": "7Gi" for name in ("disk", "memory", "writes")},
    "files.pageUrl": "https://other.example",
    "files.bucket": "s3://other",
    "backup.bucket": "s3://other",
    "backup.s3": {"region": "other"},
    **{f"{name}.bucket": "s3://other" for name in ("archive", "restore")},
    **{f"{name}.s3": {"region": "other"} for name in ("archive", "restore")},
    "restore.until": "2026-03-01T16:00:00Z",
    "s3.identity": "node",
    "s3.endpoint": "https://other.example",
    "s3.egress.ports": [8443],
}
ANYTHING = {"name": "x", "value": "y", "mountPath": "/x", "key": "x", "topologyKey": "x"}


class Values(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        (cls.values,) = parse((CHART / "values.yaml").read_text())
        cls.schema = json.loads((CHART / "values.schema.json").read_text())
        cls.rendered = {}
        cls.latest = None

    def resolve(self, schema):
        name = schema.get("$ref", "").removeprefix("#/definitions/")
        return self.schema["definitions"][name] if name else schema

    def leaves(self, schema, values, at=""):
        """Path, schema and default of every value; an object of people's own keys is one value."""
        for name, inner in schema["properties"].items():
            inner, path = self.resolve(inner), f"{at}{name}"
            if path in ("global", "enabled"):
                continue
            if isinstance(values[name], dict) and inner.get("properties") and name not in ("image", "s3", "settings", "resources") or path in ("image", "s3"):
                yield from self.leaves(inner, values[name], f"{path}.")
            else:
                yield path, inner, values[name]

    def other(self, path, schema, default):
        """A value that the schema allows and the default is not."""
        if path in OTHERS:
            return OTHERS[path]
        name = path.split(".")[-1]
        if name == "settings":
            return {"log-level": "debug"}
        if name == "resources":
            return {"limits": {"memory": "4Gi"}}
        if name == "image":
            return {"tag": "other"}
        if "enum" in schema:
            return next(value for value in schema["enum"] if value != default)
        kind = schema.get("type", "")
        if kind == "boolean":
            return not default
        if "integer" in kind and "string" not in kind:
            largest = schema.get("maximum", 31000)
            return 31000 if default is None and largest > 31000 else (default or 0) + 1 if default != largest else default - 1
        if kind == "object":
            return {"x": "y"}
        if kind == "array":
            item = self.resolve(schema["items"])
            closed = item.get("additionalProperties") is False
            known = {name: value for name, value in ANYTHING.items() if not closed or name in item["properties"]}
            return [known if item.get("type") == "object" else "x"]
        self.assertIn("string", kind, path)
        return next(value for value in (f"{default}x", "7Gi", "7s") if re.search(schema.get("pattern", ""), value))

    def test_each_changes_what_is_rendered(self):
        dead = [path for path, schema, default in self.leaves(self.schema, self.values) if not self.matters(path, schema, default)]
        self.assertEqual(dead, [])

    def matters(self, path, schema, default):
        given = {path: self.other(path, schema, default)}
        # Rendering takes time. A value mostly matters in a scene that sets its block, and in the same one as its neighbour.
        block = path.rpartition(".")[0]
        for scene, settings in sorted(SCENES.items(), key=lambda item: (f"{block}." not in str(item[1]), item[0] != self.latest)):
            if scene not in self.rendered:
                self.rendered[scene] = manifests(*settings)
            try:
                if manifests(*settings, given) != self.rendered[scene]:
                    self.latest = scene
                    return True
            except Refused:
                # Not together with what else there is in this scene.
                continue
        return False


if __name__ == "__main__":
    unittest.main()
