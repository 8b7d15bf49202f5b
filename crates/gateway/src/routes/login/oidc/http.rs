//! HTTP to the provider. It follows no redirect, and sends nothing unencrypted over a network.

use std::path::Path;
use std::time::Duration;

use axum::body::{Body, Bytes, to_bytes};
use axum::http::header::{ACCEPT, CONTENT_TYPE, LOCATION, USER_AGENT, WWW_AUTHENTICATE};
use axum::http::{HeaderName, Request, request, response};
use papo_https::{Client, Options, Roots, certificate_advice};
use serde_json::Value;
use tokio::time::timeout;
use url::Url;

use super::failure::{Cause, Failure};
use super::json;
use super::settings::is_protected;

/// For one request, from resolving the name to the end of the answer.
const TIMEOUT: Duration = Duration::from_secs(8);
const MAX_ANSWER: usize = 1024 * 1024;

pub(super) struct HttpClient(Client);

impl HttpClient {
    /// Trusts the system's certificate authorities, and those in the file `ca`.
    pub(super) fn new(ca: Option<&Path>) -> Result<Self, String> {
        let mut roots = Roots::of_system();
        if let Some(path) = ca {
            roots.add_file(path).map_err(|error| format!("oidc-ca: {}: {error}", path.display()))?;
        }
        // Logins are rare. A connection that has died meanwhile would fail one, and a code can be sent only once.
        Ok(Self(Client::new(roots, &Options::default().idle_per_host(0))))
    }

    pub(super) async fn get(&self, address: &str) -> Result<Value, Failure> {
        self.send(Request::get(address), String::new()).await?.json()
    }

    /// Fails unless the status is one of success.
    pub(super) async fn send(&self, request: request::Builder, body: String) -> Result<Answer, Failure> {
        // Firewalls in front of providers refuse requests without a user agent.
        let request = request.header(USER_AGENT, "papo").header(ACCEPT, "application/json").body(body);
        let request = request.map_err(|error| {
            Cause::Misconfigured
                .because(format!("its address or access token does not fit into a request: {error}"))
        })?;
        let address = request.uri().to_string();
        if !Url::parse(&address).is_ok_and(|url| is_protected(&url)) {
            return Err(
                Cause::Misconfigured.because(format!("the provider names {address}, which is not https"))
            );
        }
        let down = |detail: String| Cause::ProviderDown.because(format!("{address}: {detail}"));
        let exchange = async {
            let response = self.0.send(request.map(Body::from), TIMEOUT).await.map_err(|error| {
                let detail = error.to_string();
                if !error.is_untrusted() {
                    return down(detail);
                }
                let advice = certificate_advice(&detail).unwrap_or("a private authority needs --oidc-ca");
                Cause::ProviderUntrusted.because(format!("{address}: {detail}; {advice}"))
            })?;
            let (head, body) = response.into_parts();
            let body = to_bytes(Body::new(body), MAX_ANSWER).await.map_err(|error| {
                down(format!(
                    "its answer ({}) breaks off, or has over {MAX_ANSWER} bytes: {error}",
                    head.status
                ))
            })?;
            let answer = Answer { address: address.clone(), head, body };
            if answer.head.status.is_success() { Ok(answer) } else { Err(answer.refusal()) }
        };
        timeout(TIMEOUT, exchange).await.map_err(|_| down(format!("no answer within {TIMEOUT:?}")))?
    }
}

/// What the provider has answered. Its content decides how it is read, whatever type it declares.
pub(super) struct Answer {
    address: String,
    head: response::Parts,
    body: Bytes,
}

impl Answer {
    pub(super) fn json(&self) -> Result<Value, Failure> {
        json::object(&self.body).map_err(|error| {
            let kind = self.header(CONTENT_TYPE).unwrap_or("without a type");
            Cause::Misconfigured.because(format!("{}: its answer ({kind}) {error}", self.address))
        })
    }

    /// Returns the body if it begins as a JSON object in base64 does.
    pub(super) fn jwt(&self) -> Option<&str> {
        str::from_utf8(&self.body).ok().filter(|text| text.starts_with("ey") || text.starts_with("ew"))
    }

    /// Quotes only the members that explain an error, because others may hold a token.
    pub(super) fn refusal(&self) -> Failure {
        let (status, body) = (self.head.status, json::object(&self.body).unwrap_or_default());
        let cause = match (status.as_u16(), body["error"].as_str()) {
            (408 | 429 | 500.., _) | (_, Some("server_error" | "temporarily_unavailable")) => {
                Cause::ProviderDown
            }
            (_, Some("invalid_grant")) => Cause::StateLost,
            _ => Cause::Misconfigured,
        };
        let mut detail = vec![format!("{}: it answers {status}", self.address)];
        let reasons = [&body["error"], &body["error"]["message"], &body["error_description"]];
        detail.extend(
            reasons
                .into_iter()
                .filter_map(Value::as_str)
                .chain(self.header(WWW_AUTHENTICATE))
                .map(str::to_owned),
        );
        let target = self.header(LOCATION).and_then(|target| target.split(['?', '#']).next());
        detail.extend(target.map(|target| format!("the redirect to {target} is not followed")));
        cause.because(detail.join(": "))
    }

    fn header(&self, name: HeaderName) -> Option<&str> {
        self.head.headers.get(name)?.to_str().ok()
    }
}
