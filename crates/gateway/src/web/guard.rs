//! Middleware for all requests: checks the origin, applies rate limits, and adds security headers.

use std::net::{IpAddr, SocketAddr};
use std::time::Duration;

use axum::extract::{ConnectInfo, Request, State};
use axum::http::header::{self, HeaderName, HeaderValue};
use axum::http::uri::Authority;
use axum::http::{HeaderMap, Method, StatusCode, Uri};
use axum::middleware::Next;
use axum::response::{IntoResponse, Response};
use papo_transport::Home;
use tokio::time::timeout;

use super::Web;

/// The answer to an unencrypted request for a name that anybody could own.
const UNKNOWN_NAME: &str = "open this page at its IP address or a local name, or serve it over HTTPS: with --certificate, or with \
                            --behind-proxy (PAPO_BEHIND_PROXY=true) behind a proxy\n";

/// The page may only load its own files, and other sites may not embed it.
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; \
                      connect-src 'self'; manifest-src 'self'; worker-src 'self'; base-uri 'none'; \
                      form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'";

const HEADERS: [(HeaderName, &str); 4] = [
    (header::CONTENT_SECURITY_POLICY, POLICY),
    (header::X_CONTENT_TYPE_OPTIONS, "nosniff"),
    (header::REFERRER_POLICY, "no-referrer"),
    (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
];

/// The longest time for a request, including its body. The chat answers logins within 15 s, or not at all.
const PATIENCE: Duration = Duration::from_secs(20);

/// Endings of names that nobody can own on the internet.
const LOCAL: [&str; 5] = [".localhost", ".local", ".internal", ".lan", ".svc"];

/// Refuses requests from other sites' pages, and clients that exceed their limits.
pub(super) async fn check(
    State(web): State<Web>,
    ConnectInfo(peer): ConnectInfo<SocketAddr>,
    request: Request,
    next: Next,
) -> Response {
    let (headers, uri) = (request.headers(), request.uri());
    let logs_in = uri.path() == "/session" && request.method() != Method::GET;
    let mut response = if is_foreign(headers, uri, web.is_secure(headers)) {
        (StatusCode::FORBIDDEN, "another site's page may not do this\n").into_response()
    } else if !web.behind_proxy && !web.has_certificate && !is_local(host(headers, uri)) {
        (StatusCode::FORBIDDEN, UNKNOWN_NAME).into_response()
    } else if web.limits.is_full() {
        (StatusCode::SERVICE_UNAVAILABLE, [(header::RETRY_AFTER, "10")], "too many connections\n")
            .into_response()
    } else if logs_in && !web.limits.admits_login(address(&web, peer, headers)) {
        (StatusCode::TOO_MANY_REQUESTS, [(header::RETRY_AFTER, "1")], "too many logins\n").into_response()
    } else {
        timeout(PATIENCE, next.run(request))
            .await
            .unwrap_or_else(|_| StatusCode::REQUEST_TIMEOUT.into_response())
    };
    for (name, value) in HEADERS {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}

/// The client's address, as limits count it.
pub(super) fn address(web: &Web, peer: SocketAddr, headers: &HeaderMap) -> Home {
    // Only the last address was added by the trusted proxy. The client can forge the others, also in headers of its own.
    let forwarded = headers.get_all("x-forwarded-for").iter().next_back().filter(|_| web.behind_proxy);
    let last = forwarded.and_then(|list| list.to_str().ok()?.rsplit(',').next()?.trim().parse().ok());
    last.unwrap_or_else(|| peer.ip()).into()
}

impl Web {
    /// Whether the browser's connection is encrypted.
    pub(super) fn is_secure(&self, headers: &HeaderMap) -> bool {
        let forwarded = headers.get("x-forwarded-proto").filter(|_| self.behind_proxy);
        self.has_certificate || forwarded.is_some_and(|protocol| protocol == "https" || protocol == "wss")
    }
}

/// Whether the `Origin` header names another site. To an encrypted page, the unencrypted one of the same name is another site:
/// anybody in the same network can forge it.
fn is_foreign(headers: &HeaderMap, uri: &Uri, is_secure: bool) -> bool {
    let Some(origin) = headers.get(header::ORIGIN) else { return false };
    let Some((scheme, site)) = origin.to_str().ok().and_then(|origin| origin.split_once("://")) else {
        return true;
    };
    Some(site) != host(headers, uri) || (is_secure && scheme != "https")
}

fn host<'a>(headers: &'a HeaderMap, uri: &'a Uri) -> Option<&'a str> {
    let host = headers.get(header::HOST).and_then(|host| host.to_str().ok());
    host.or_else(|| uri.authority().map(|authority| authority.as_str()))
}

/// Whether this is an address or a local name, and not the name of a site that claims to be here (DNS rebinding).
fn is_local(host: Option<&str>) -> bool {
    let Some(name) = host.and_then(|host| host.parse::<Authority>().ok()) else { return false };
    let name = name.host().trim_matches(['[', ']']);
    !name.contains('.') || LOCAL.iter().any(|ending| name.ends_with(ending)) || name.parse::<IpAddr>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn foreign(origin: Option<&'static str>, host: &'static str, is_secure: bool) -> bool {
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, HeaderValue::from_static(host));
        if let Some(origin) = origin {
            headers.insert(header::ORIGIN, HeaderValue::from_static(origin));
        }
        is_foreign(&headers, &Uri::from_static("/chat"), is_secure)
    }

    #[test]
    fn names_of_other_sites_are_not_local() {
        for host in [
            "localhost:8080",
            "papo.localhost",
            "127.0.0.1:8080",
            "[::1]:8080",
            "192.168.1.20",
            "papo-gateway",
            "pc.local",
        ] {
            assert!(is_local(Some(host)), "{host}");
        }
        for host in [Some("evil.example:8080"), Some("127.0.0.1.evil.example"), None] {
            assert!(!is_local(host), "{host:?}");
        }
    }

    #[test]
    fn requests_from_other_sites_are_recognized() {
        assert!(!foreign(Some("https://chat.example"), "chat.example", true));
        assert!(foreign(Some("http://chat.example"), "chat.example", true), "it may be forged");
        assert!(!foreign(Some("http://127.0.0.1:8080"), "127.0.0.1:8080", false));
        assert!(!foreign(None, "chat.example", true), "no browser");
        for origin in
            ["https://evil.example", "http://127.0.0.1:8081", "null", "https://chat.example.evil.example"]
        {
            assert!(foreign(Some(origin), "chat.example", false), "{origin}");
        }
    }
}
