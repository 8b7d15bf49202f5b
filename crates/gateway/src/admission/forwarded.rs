//! What reverse proxies say about a browser, in `X-Forwarded-*` or in `Forwarded` (RFC 7239). The first kind wins: most proxies set only
//! those, and pass on a `Forwarded` that the client made up.

use std::net::{IpAddr, SocketAddr};

use axum::http::HeaderMap;

const FOR: &str = "x-forwarded-for";
const HOST: &str = "x-forwarded-host";
const PORT: &str = "x-forwarded-port";
const PREFIX: &str = "x-forwarded-prefix";
const PROTO: &str = "x-forwarded-proto";
const STANDARD: &str = "forwarded";

/// The browser's request, as the outermost proxy received it.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Forwarded<'a> {
    pub(crate) client: Option<IpAddr>,
    pub(crate) host: Option<&'a str>,
    pub(crate) port: Option<u16>,
    /// The beginning of the path that a proxy has stripped, or nothing.
    pub(crate) prefix: &'a str,
    pub(crate) is_encrypted: Option<bool>,
}

impl<'a> Forwarded<'a> {
    /// `hops` is the number of entries that trusted proxies add to the list of addresses. The client can forge those before them.
    pub(crate) fn read(headers: &'a HeaderMap, hops: usize) -> Self {
        let standard = list(headers, STANDARD).rev().take(hops).last();
        let first = |header, key| list(headers, header).next().or_else(|| parameter(standard?, key));
        let client = list(headers, FOR).rev().take(hops).last().or_else(|| parameter(standard?, "for"));
        let is_tls = |scheme: &str| ["https", "wss"].iter().any(|tls| scheme.eq_ignore_ascii_case(tls));
        let prefix = list(headers, PREFIX).next().filter(|prefix| prefix.starts_with('/'));
        Self {
            client: client.and_then(address),
            host: first(HOST, "host"),
            port: list(headers, PORT).next().and_then(|port| port.parse().ok()),
            prefix: prefix.unwrap_or_default().trim_end_matches('/'),
            is_encrypted: first(PROTO, "proto").map(is_tls),
        }
    }

    /// Whether a request seems to have passed a proxy.
    pub(crate) fn is_present(headers: &HeaderMap) -> bool {
        [FOR, HOST, PROTO, STANDARD].into_iter().any(|name| headers.contains_key(name))
    }
}

/// Splits at every comma, even within quotes: otherwise a client could hide the proxy's entry behind an open quote.
fn list<'a>(headers: &'a HeaderMap, name: &'static str) -> impl DoubleEndedIterator<Item = &'a str> {
    let entries =
        headers.get_all(name).into_iter().flat_map(|line| line.as_bytes().split(|byte| *byte == b','));
    entries.map(|entry| str::from_utf8(entry).unwrap_or("unknown").trim()).filter(|entry| !entry.is_empty())
}

fn parameter<'a>(entry: &'a str, key: &str) -> Option<&'a str> {
    let mut pairs = entry.split(';').filter_map(|pair| pair.split_once('='));
    pairs
        .find(|(name, _)| name.trim().eq_ignore_ascii_case(key))
        .map(|(_, value)| value.trim().trim_matches('"'))
}

fn address(text: &str) -> Option<IpAddr> {
    let with_port = text.parse().ok().map(|address: SocketAddr| address.ip());
    with_port.or_else(|| text.trim_matches(['[', ']']).parse().ok())
}

#[cfg(test)]
pub(crate) mod tests {
    use axum::http::{HeaderName, HeaderValue};
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;

    use super::*;

    /// Parses lines of `name: value`.
    pub(crate) fn headers(lines: &str) -> HeaderMap {
        let pairs = lines.lines().map(|line| line.trim().split_once(": ").unwrap());
        pairs.map(|(name, value)| (name.parse().unwrap(), value.parse().unwrap())).collect()
    }

    #[test]
    fn the_client_is_found_in_every_notation() {
        for (lines, hops, expected) in [
            ("x-forwarded-for: 192.0.2.1", 1, Some("192.0.2.1")),
            ("x-forwarded-for: 192.0.2.9, 192.0.2.1:4711", 1, Some("192.0.2.1")),
            ("x-forwarded-for: 2001:db8::1", 1, Some("2001:db8::1")),
            ("x-forwarded-for: [2001:db8::1]", 1, Some("2001:db8::1")),
            ("x-forwarded-for: [2001:db8::1]:4711", 1, Some("2001:db8::1")),
            ("x-forwarded-for: 192.0.2.9,192.0.2.1\nx-forwarded-for: 10.0.0.1", 2, Some("192.0.2.1")),
            ("x-forwarded-for: 192.0.2.1", 2, Some("192.0.2.1")),
            ("x-forwarded-for: 192.0.2.9, unknown", 1, None),
            ("x-forwarded-for: 192.0.2.1\nforwarded: for=192.0.2.9", 1, Some("192.0.2.1")),
            ("forwarded: for=192.0.2.9, proto=https; For=\"[2001:db8::1]:4711\"", 1, Some("2001:db8::1")),
            ("forwarded: for=192.0.2.1, for=10.0.0.1", 2, Some("192.0.2.1")),
            ("forwarded: for=_hidden", 1, None),
        ] {
            let client = Forwarded::read(&headers(lines), hops).client;
            assert_eq!(client, expected.map(|address| address.parse().unwrap()), "{lines}");
        }
    }

    #[test]
    fn the_outermost_proxy_names_the_host_and_the_scheme() {
        let expected =
            Forwarded { host: Some("chat.example:8443"), is_encrypted: Some(true), ..Forwarded::default() };
        for lines in [
            "x-forwarded-proto: HTTPS, http\nx-forwarded-host: chat.example:8443, inner",
            "forwarded: host=\"chat.example:8443\";proto=https, host=inner;proto=http",
        ] {
            assert_eq!(Forwarded::read(&headers(lines), 2), expected, "{lines}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn nothing_that_a_client_sends_changes_its_address(sent in "(for=|host=|[\",;= é\\[\\]:]|192\\.0\\.2\\.9){0,12}") {
            for (name, added) in [(FOR, "192.0.2.1"), (STANDARD, "for=192.0.2.1")] {
                let value = HeaderValue::from_bytes(format!("{sent}, {added}").as_bytes()).unwrap();
                let headers = HeaderMap::from_iter([(HeaderName::from_static(name), value)]);
                prop_assert_eq!(Forwarded::read(&headers, 1).client, "192.0.2.1".parse().ok());
            }
        }
    }
}
