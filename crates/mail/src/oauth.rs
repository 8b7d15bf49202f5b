//! Gets access tokens with OAuth's client credentials (RFC 6749, section 4.4).

use std::time::{Duration, Instant};

use http::header::{ACCEPT, CONTENT_TYPE};
use http::{Request, StatusCode};
use http_body_util::{BodyExt, Limited};
use papo_https::{Client, Options, Roots};
use serde_json::Value;
use tokio::runtime;
use tokio::time::timeout;
use url::{Url, form_urlencoded};

use crate::failure::LoginFailure;
use crate::secret::hide;

/// The time for the head of the answer, and again for its body.
const PATIENCE: Duration = Duration::from_secs(15);
const MAX_ANSWER: usize = 64 * 1024;
/// The most characters that are quoted of a refusal. Microsoft ends its own with long ids.
const MAX_WORDS: usize = 300;
/// The lifetime of a token whose answer names none, and the longest that is believed.
const USUAL_LIFETIME: Duration = Duration::from_hours(1);
const MAX_LIFETIME: Duration = Duration::from_hours(24);

pub(crate) struct TokenEndpoint {
    pub(crate) url: Url,
    pub(crate) client_id: String,
    pub(crate) scope: Option<String>,
    pub(crate) roots: Roots,
}

#[derive(Clone)]
pub(crate) struct Token {
    pub(crate) text: String,
    pub(crate) renew_at: Instant,
}

impl TokenEndpoint {
    /// Blocks until the endpoint has answered.
    pub(crate) fn request(&self, secret: &str, now: Instant) -> Result<Token, LoginFailure> {
        // Unlike a password, a client secret is generated, so spaces around it come from copying.
        let secret = secret.trim();
        let host = self.url.host_str().unwrap_or_default();
        let text = |cause: &str| format!("cannot get an OAuth token from {host}: {cause}");
        let (status, answer) = self.post(secret).map_err(|cause| LoginFailure::NotTried(text(&cause)))?;
        if let Some(token) = token_in(&answer, now).filter(|_| status.is_success()) {
            return Ok(token);
        }
        let Some(error) = answer["error"].as_str() else {
            let advice = if status.is_server_error() { "" } else { "; check PAPO_SMTP_OAUTH_TOKEN_URL" };
            return Err(failure_of(status, text(&format!("it answers {status} without a token{advice}"))));
        };
        let description = answer["error_description"].as_str().unwrap_or_default();
        let in_form: String = form_urlencoded::byte_serialize(secret.as_bytes()).collect();
        let words = hide(&format!("{error} {description}"), &[&in_form, secret]);
        Err(failure_of(status, text(&format!("{status}: {:.MAX_WORDS$}", words.trim()))))
    }

    fn post(&self, secret: &str) -> Result<(StatusCode, Value), String> {
        let form = form_urlencoded::Serializer::new(String::new())
            .append_pair("grant_type", "client_credentials")
            .append_pair("client_id", &self.client_id)
            .append_pair("client_secret", secret)
            .extend_pairs(self.scope.iter().map(|scope| ("scope", scope)))
            .finish();
        let request = Request::post(self.url.as_str())
            .header(CONTENT_TYPE, "application/x-www-form-urlencoded")
            .header(ACCEPT, "application/json")
            .body(form)
            .map_err(|error| error.to_string())?;
        let runtime = runtime::Builder::new_current_thread().enable_all().build();
        runtime.map_err(|error| error.to_string())?.block_on(self.exchange(request))
    }

    /// An answer that is not JSON counts as `null`.
    async fn exchange(&self, request: Request<String>) -> Result<(StatusCode, Value), String> {
        let client = Client::new(self.roots.clone(), &Options::default());
        let response = client.send(request, PATIENCE).await.map_err(|error| {
            let advice =
                if error.is_untrusted() { "; a private authority belongs in PAPO_SMTP_CA_FILE" } else { "" };
            format!("{error}{advice}")
        })?;
        let status = response.status();
        let body = timeout(PATIENCE, Limited::new(response.into_body(), MAX_ANSWER).collect()).await;
        let body = body.map_err(|_| "its answer does not end")?;
        let body = body.map_err(|error| format!("cannot read its answer ({status}): {error}"))?;
        Ok((status, serde_json::from_slice(&body.to_bytes()).unwrap_or_default()))
    }
}

fn token_in(answer: &Value, now: Instant) -> Option<Token> {
    let text = answer["access_token"].as_str()?;
    if text.is_empty() || text.contains(char::is_control) {
        return None;
    }
    // Microsoft's older endpoint writes the number as a string.
    let seconds = answer["expires_in"].as_u64().or_else(|| answer["expires_in"].as_str()?.parse().ok());
    let lifetime = seconds.map_or(USUAL_LIFETIME, Duration::from_secs).min(MAX_LIFETIME);
    Some(Token { text: text.to_owned(), renew_at: now + lifetime * 3 / 4 })
}

fn failure_of(status: StatusCode, text: String) -> LoginFailure {
    match status {
        StatusCode::BAD_REQUEST | StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN => {
            LoginFailure::Permanent(text)
        }
        StatusCode::TOO_MANY_REQUESTS => LoginFailure::Temporary(text),
        _ => LoginFailure::NotTried(text),
    }
}
