//! The last step of connecting an account: the person sees whom the provider has named, and agrees.
//!
//! Meanwhile the identity waits in a cookie, so that any gateway can finish. The cookie is signed, because whoever could write one
//! would take a colleague's identity, or make themselves an administrator.

use std::sync::LazyLock;
use std::time::SystemTime;

use axum::extract::State;
use axum::http::{HeaderMap, StatusCode};
use axum::response::{IntoResponse, Response};
use axum::{Extension, Json};
use axum_extra::extract::cookie::{Cookie, SameSite};
use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use papo_client::{Secret, json};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::account::{self, Admitted};
use super::admit;
use super::attempt::{self, LIFETIME};
use super::claims::Identity;
use super::failure::{Cause, Failure};
use super::provider::Provider;
use crate::admission::visit::Visitor;
use crate::random::random_text;
use crate::routes::{Web, status};

const COOKIE: &str = "papo_connecting";
/// How many characters of each name are shown. A cookie holds 4 KiB.
const SHOWN: usize = 100;

/// An identity that waits for the person's consent.
#[derive(Serialize, Deserialize)]
struct Pending {
    /// The page repeats it, so that it confirms what it has shown, and no other site can confirm anything.
    id: String,
    names: Vec<String>,
    person: Admitted,
    session: String,
    expires: SystemTime,
}

/// The body of a confirmation.
#[derive(Deserialize)]
pub(super) struct Consent {
    id: String,
    /// That of the second factor.
    code: Option<Secret>,
}

/// Returns the header that stores the identity until it is confirmed.
pub(super) fn ask(
    provider: &Provider,
    identity: &Identity,
    session: &str,
    secure: bool,
) -> Result<HeaderMap, Failure> {
    let pending = Pending {
        id: random_text(),
        names: identity.description().iter().map(|name| name.chars().take(SHOWN).collect()).collect(),
        person: Admitted::new(provider, identity)?,
        session: session.to_owned(),
        expires: SystemTime::now() + LIFETIME,
    };
    let cookie = Cookie::build((COOKIE, pending.sign(&key(provider))))
        .http_only(true)
        .secure(secure)
        .same_site(SameSite::Strict)
        .max_age(LIFETIME.try_into().expect("it is some minutes"));
    Ok(attempt::headers([cookie.build()]))
}

pub(super) async fn show(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    headers: HeaderMap,
) -> Result<Json<Value>, Failure> {
    let Pending { id, names, .. } = Pending::find(admit(&web, visitor)?, &headers)?;
    Ok(Json(json!({ "id": id, "names": names })))
}

pub(super) async fn accept(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    headers: HeaderMap,
    Json(consent): Json<Consent>,
) -> Result<Response, Failure> {
    let provider = admit(&web, visitor)?;
    let Pending { id, person, session, .. } = Pending::find(provider, &headers)?;
    if id != consent.id {
        return Err(Cause::StateLost.because("another identity waits than the one that was confirmed"));
    }
    match account::connect(&web, provider, &person, &session, consent.code).await {
        Ok(()) => Ok(cancel().await),
        Err(why) if why.reason == account::TAKEN => {
            Err(Cause::AlreadyConnected.because(format!("subject {} has another account", person.subject)))
        }
        Err(why) => match account::explain(&why) {
            // The page has its own words for the chat's other refusals, such as those of a code.
            failure if failure.cause == Cause::Unavailable => {
                Ok((status::of(why.reason), Json(json::failure_keys(&why))).into_response())
            }
            failure => Err(failure),
        },
    }
}

pub(super) async fn cancel() -> Response {
    (StatusCode::NO_CONTENT, attempt::headers([attempt::removal(COOKIE.to_owned())])).into_response()
}

/// Gateways that share no secret at all can finish only what they have begun themselves.
fn key(provider: &Provider) -> [u8; 32] {
    static OWN: LazyLock<String> = LazyLock::new(random_text);
    let shared = provider.settings.gateway_key.clone().or_else(|| provider.settings.secret().ok()?);
    let secret = shared.as_ref().map_or(OWN.as_str(), Secret::reveal);
    blake3::derive_key("papo oidc confirmation", format!("{} {secret}", provider.issuer).as_bytes())
}

impl Pending {
    fn find(provider: &Provider, headers: &HeaderMap) -> Result<Self, Failure> {
        let (key, now) = (key(provider), SystemTime::now());
        let found =
            attempt::cookies(headers, COOKIE).iter().find_map(|it| Self::verify(it.value(), &key, now));
        found.ok_or_else(|| {
            Cause::StateLost
                .because("no identity waits in this browser: it has expired, or the gateways' keys differ")
        })
    }

    fn sign(&self, key: &[u8; 32]) -> String {
        let text =
            BASE64_URL_SAFE_NO_PAD.encode(serde_json::to_vec(self).expect("it has only texts and numbers"));
        format!("{text}.{}", blake3::keyed_hash(key, text.as_bytes()))
    }

    fn verify(signed: &str, key: &[u8; 32], now: SystemTime) -> Option<Self> {
        let (text, signature) = signed.split_once('.')?;
        // Hashes are compared in constant time.
        if blake3::Hash::from_hex(signature).ok()? != blake3::keyed_hash(key, text.as_bytes()) {
            return None;
        }
        let pending: Self = serde_json::from_slice(&BASE64_URL_SAFE_NO_PAD.decode(text).ok()?).ok()?;
        (now < pending.expires).then_some(pending)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_an_unchanged_and_fresh_cookie_with_the_same_key_counts() {
        let (key, now) = ([1; 32], SystemTime::now());
        let person = serde_json::from_value(json!({ "subject": "1" })).unwrap();
        let (id, session) = ("a".to_owned(), "b".to_owned());
        let signed = Pending { id, names: Vec::new(), person, session, expires: now + LIFETIME }.sign(&key);
        assert!(Pending::verify(&signed, &key, now).is_some());
        assert!(Pending::verify(&signed, &key, now + LIFETIME).is_none());
        assert!(Pending::verify(&signed, &[2; 32], now).is_none());
        for at in 0..signed.len() {
            for other in ["", "0", "x", ".", "é"] {
                let changed = [&signed[..at], other, &signed[at + 1..]].concat();
                assert_eq!(Pending::verify(&changed, &key, now).is_some(), changed == signed);
            }
        }
    }
}
