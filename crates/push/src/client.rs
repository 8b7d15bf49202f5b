//! HTTP to push services. It connects only to addresses that the guard has seen, and follows no redirect.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::Arc;
use std::time::Duration;

use http::{Request, Response, StatusCode, header};
use http_body_util::{BodyExt, Full, Limited};
use hyper::body::Incoming;
use papo_https::{Client, Options, Roots};
use tokio::time::timeout;

use crate::{Guard, Service};

/// For one request, from resolving the name to the head of the answer.
const TIMEOUT: Duration = Duration::from_secs(10);
/// Idle connections are kept to this many services. Users can name any number, and each connection takes a file descriptor.
const POOLED_SERVICES: usize = 16;
const IDLE_PER_SERVICE: usize = 8;
/// Users choose the services, and hyper would keep 400 KiB of the head of each answer.
const MAX_HEAD: usize = 16 * 1024;
const MAX_ANSWER: usize = 4096;
const MAX_REASON: usize = 64;

/// What a push service has answered.
#[derive(Clone, Debug)]
pub(crate) struct Answer {
    pub(crate) status: StatusCode,
    pub(crate) retry_after: Option<Duration>,
    reason: Option<String>,
}

impl Answer {
    /// Whether the same push may be accepted later. Microsoft's service throttles with 406.
    pub(crate) fn is_temporary(&self) -> bool {
        matches!(self.status, StatusCode::TOO_MANY_REQUESTS | StatusCode::NOT_ACCEPTABLE)
            || self.status.is_server_error()
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.reason {
            Some(reason) => write!(f, "{} ({reason})", self.status),
            None => write!(f, "{}", self.status),
        }
    }
}

pub(crate) struct HttpClient {
    pooled: Client,
    unpooled: Client,
    pooled_services: BTreeSet<Service>,
}

impl HttpClient {
    /// Reads the system's certificate authorities, and the variables that name a proxy.
    pub(crate) fn new(guard: Guard) -> Self {
        let roots = Roots::of_system();
        if roots.is_empty() {
            tracing::error!("no push service can be trusted: install ca-certificates, or set SSL_CERT_FILE");
        }
        let pool = move |idle| {
            let options = Options::default().max_head(MAX_HEAD).idle_per_host(idle);
            Client::guarded(roots.clone(), &options, Arc::new(guard.clone()))
        };
        Self { pooled: pool(IDLE_PER_SERVICE), unpooled: pool(0), pooled_services: BTreeSet::new() }
    }

    /// Sends a request. An error is a cause for the log, without the endpoint.
    pub(crate) fn send(
        &mut self,
        service: &Service,
        request: Request<Vec<u8>>,
    ) -> impl Future<Output = Result<Answer, String>> + use<> {
        if self.pooled_services.len() < POOLED_SERVICES {
            self.pooled_services.insert(service.clone());
        }
        let pool = if self.pooled_services.contains(service) { &self.pooled } else { &self.unpooled };
        let response = pool.send(request.map(Full::from), TIMEOUT);
        async { Ok(answer(response.await.map_err(|error| error.to_string())?).await) }
    }
}

async fn answer(response: Response<Incoming>) -> Answer {
    let (head, body) = response.into_parts();
    // Only a connection whose answer was read can be used again.
    let body = timeout(Duration::from_secs(1), Limited::new(body, MAX_ANSWER).collect()).await;
    let reason = body.ok().and_then(Result::ok).and_then(|body| reason(&body.to_bytes()));
    let seconds = head.headers.get(header::RETRY_AFTER).and_then(|value| value.to_str().ok()?.parse().ok());
    Answer { status: head.status, retry_after: seconds.map(Duration::from_secs), reason }
}

/// Apple's word for a refusal, such as `BadJwtToken`. Other text stays out of the log, because it may repeat the endpoint.
fn reason(body: &[u8]) -> Option<String> {
    let body: serde_json::Value = serde_json::from_slice(body).ok()?;
    let reason = body["reason"].as_str()?;
    let is_word = reason.len() <= MAX_REASON && reason.bytes().all(|byte| byte.is_ascii_alphabetic());
    is_word.then(|| reason.to_owned())
}

#[cfg(test)]
mod tests {
    use std::io::ErrorKind;
    use std::net::TcpListener;

    use super::*;

    #[test]
    fn only_a_short_word_is_taken_as_the_reason() {
        assert_eq!(reason(br#"{"reason":"BadJwtToken"}"#).as_deref(), Some("BadJwtToken"));
        let long = format!(r#"{{"reason":"{}"}}"#, "a".repeat(MAX_REASON + 1));
        for body in ["", "<html>", "[]", r#"{"reason":7}"#, r#"{"reason":"no /secret here"}"#, &long] {
            assert_eq!(reason(body.as_bytes()), None, "{body}");
        }
    }

    #[tokio::test]
    async fn a_name_that_resolves_to_a_private_address_is_not_connected_to() {
        let mock = TcpListener::bind("127.0.0.1:0").expect("a port");
        mock.set_nonblocking(true).expect("a socket");
        let port = mock.local_addr().expect("an address").port();
        let request =
            Request::post(format!("http://localhost:{port}/secret")).body(Vec::new()).expect("a request");
        let service = Service::of(request.uri()).expect("a service");
        let cause =
            HttpClient::new(Guard::default()).send(&service, request).await.expect_err("it is refused");
        assert!(cause.contains("is not public") && !cause.contains("secret"), "{cause}");
        assert_eq!(mock.accept().expect_err("nobody has connected").kind(), ErrorKind::WouldBlock);
    }
}
