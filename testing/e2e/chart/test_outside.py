"""How the chat meets the outside: browsers through an Ingress, and push services."""

import ipaddress
import unittest

from chart import COMPONENTS, Refused, container, environment, render, rendered

INGRESS = ("gateway.host=chat.example", "gateway.ingress.enabled=true")
ROUTE = ("gateway.host=chat.example", "gateway.httpRoute.enabled=true", "gateway.httpRoute.parentRefs[0].name=mine")
TLS = "gateway.tlsSecret=page"
NO_TIME_LIMIT = {"projectcontour.io/response-timeout": "infinity", "ingress.cilium.io/request-timeout": "0s"}
LARGE_BODIES = {"nginx.ingress.kubernetes.io/proxy-body-size": "1g", "nginx.org/client-max-body-size": "1g"}
NO_ACCESS_LOG = {"nginx.ingress.kubernetes.io/enable-access-log": "false"}


def reaches(objects, component, address, port):
    """Whether the rendered policy lets a component connect to an address."""
    address = ipaddress.ip_address(address)

    def contains(block):
        return address in ipaddress.ip_network(block["cidr"]) and not any(address in ipaddress.ip_network(cut) for cut in block.get("except", []))

    return any(
        port in [one["port"] for one in rule["ports"]] and any(contains(peer["ipBlock"]) for peer in rule.get("to", []) if "ipBlock" in peer)
        for rule in objects.one("NetworkPolicy", f"papo-{component}")["spec"].get("egress", [])
    )


def push_settings(objects):
    return {name: value for name, value in environment(objects.pod("servidor")).items() if name.startswith("PAPO_PUSH")}


class Browsers(unittest.TestCase):
    def test_the_ingress_asks_for_websockets_and_keeps_the_operators_annotations(self):
        own = {"projectcontour.io/websocket-routes": "/,/chat", "mine": "yes"}
        ingress = render(*INGRESS, {"gateway.ingress.annotations": own}).one("Ingress", "papo-gateway")
        self.assertEqual(ingress["metadata"]["annotations"], {"nginx.org/websocket-services": "papo-gateway", **NO_TIME_LIMIT, **LARGE_BODIES, **NO_ACCESS_LOG, **own})
        self.assertEqual(rendered(*INGRESS).one("Ingress", "papo-gateway")["metadata"]["annotations"]["projectcontour.io/websocket-routes"], "/")

    def test_the_route_lifts_the_time_limit_unless_its_controller_would_reject_that(self) -> None:
        gke = ("--api-versions", "networking.gke.io/v1")
        for given, cluster, expected in ((None, (), "0s"), ("1h30m", (), "1h30m"), ("", (), None), (None, gke, None), ("0s", gke, "0s")):
            route = render(*ROUTE, {"gateway.httpRoute.requestTimeout": given}, more=cluster).one("HTTPRoute", "papo-gateway")
            self.assertEqual(route["spec"]["rules"][0].get("timeouts"), expected and {"request": expected}, (given, cluster))
        self.assertRaisesRegex(Refused, "requestTimeout", render, *ROUTE, "gateway.httpRoute.requestTimeout=infinity")

    def test_every_exposed_service_can_keep_the_addresses_of_clients(self) -> None:
        names = ("broker", "proxy", "gateway")
        for kind, given, expected in (("LoadBalancer", "Local", "Local"), ("NodePort", "Local", "Local"), ("ClusterIP", "Local", None), ("NodePort", "null", None)):
            objects = render(*(f"{name}.service.type={kind},{name}.service.externalTrafficPolicy={given}" for name in names))
            for name in names:
                spec = objects.one("Service", f"papo-{name}")["spec"]
                self.assertEqual((spec["type"], spec.get("externalTrafficPolicy")), (kind, expected), name)

    def test_a_load_balancer_keeps_the_addresses_of_browsers_by_default(self) -> None:
        balanced = [f"{name}.service.type=LoadBalancer" for name in ("broker", "gateway")]
        for settings, expected in (((), "Local"), (("gateway.service.externalTrafficPolicy=Cluster",), "Cluster"), (INGRESS, None)):
            objects = render(*balanced, *settings)
            self.assertEqual(objects.one("Service", "papo-gateway")["spec"].get("externalTrafficPolicy"), expected, settings)
            self.assertNotIn("externalTrafficPolicy", objects.one("Service", "papo-broker")["spec"])

    def test_plain_http_is_redirected_where_a_proxy_has_the_certificate(self):
        for settings, expected in (
            ((*INGRESS, TLS), "true"), ((*ROUTE, "gateway.httpsOnly=true"), "true"),
            (INGRESS, None), ((TLS,), None), ((*INGRESS, TLS, "gateway.httpsOnly=false"), None),
        ):
            self.assertEqual(environment(rendered(*settings).pod("gateway")).get("PAPO_HTTPS_ONLY"), expected, settings)

    def test_the_gateway_learns_the_number_of_proxies(self):
        self.assertEqual(environment(rendered(*INGRESS, "gateway.proxyHops=2").pod("gateway"))["PAPO_PROXY_HOPS"], "2")

    def test_the_limit_on_logins_is_passed_on_only_if_it_is_set(self) -> None:
        for value, expected in ((None, None), (0, "0"), (1000000, "1000000")):
            gateway = render({"gateway.loginsPerAddress": value}).pod("gateway")
            self.assertEqual(environment(gateway).get("PAPO_LOGINS_PER_ADDRESS"), expected)

    def test_the_meeting_service_is_passed_on_only_if_it_is_set(self) -> None:
        for value in (None, "", "https://meet.example/{room}#muted"):
            self.assertEqual(environment(render({"gateway.callUrl": value}).pod("gateway")).get("PAPO_CALL_URL"), value or None)

    def test_the_values_of_the_previous_release_suffice(self):
        """With --reuse-values, the block `gateway` lacks the keys that were added to it."""
        self.assertEqual(rendered(*INGRESS, TLS, "gateway.proxyHops=null", "gateway.httpsOnly=null"), rendered(*INGRESS, TLS))


class Push(unittest.TestCase):
    def test_only_servidores_reach_the_internet_and_only_with_https(self):
        self.assertTrue(reaches(rendered(), "servidor", "203.0.113.7", 443))
        objects = render("push.egress.ipv6=true")
        for address in ("203.0.113.7", "2001:db8::7"):
            self.assertEqual([component for component in COMPONENTS if reaches(objects, component, address, 443)], ["servidor"])
            self.assertFalse(reaches(objects, "servidor", address, 80))
        for address in ("10.96.0.1", "172.20.0.1", "192.168.1.1", "100.64.0.1", "169.254.1.1", "127.0.0.1", "fd00::1", "fe80::1"):
            self.assertFalse(reaches(objects, "servidor", address, 443), address)

    def test_turning_it_off_closes_the_way_out(self):
        objects = rendered("push.enabled=false")
        self.assertEqual(push_settings(objects), {"PAPO_PUSH": "off"})
        self.assertFalse(reaches(objects, "servidor", "203.0.113.7", 443))

    def test_a_proxy_can_take_the_place_of_the_internet(self):
        proxy = {"to": [{"ipBlock": {"cidr": "10.0.0.5/32"}}], "ports": [{"port": 3128}]}
        objects = render("push.egress.public=false", {"push.egress.extra": [proxy]})
        self.assertTrue(reaches(objects, "servidor", "10.0.0.5", 3128))
        self.assertFalse(reaches(objects, "servidor", "203.0.113.7", 443))

    def test_settings_are_only_variables_which_older_images_ignore(self):
        objects = render("push.contact=mailto:ana@example.org", "push.delay=30s", {"push.allow": ["a.example:80", "b.example:81"]})
        expected = {"PAPO_PUSH_CONTACT": "mailto:ana@example.org", "PAPO_PUSH_DELAY": "30s", "PAPO_PUSH_ALLOW": "a.example:80,b.example:81"}
        self.assertEqual((push_settings(objects), push_settings(rendered())), (expected, {}))
        self.assertEqual(container(objects.pod("servidor"))["args"], container(rendered().pod("servidor"))["args"])
        self.assertEqual(objects.settings(), rendered().settings())


if __name__ == "__main__":
    unittest.main()
