//! The request to a push service (RFC 8030), encrypted for the browser (RFC 8291) and signed by the chat (RFC 8292).

use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{Request, Uri, header};
use papo_protocol::Subscription;
use serde_json::json;
use web_push_native::p256::ecdsa::signature::Signer;
use web_push_native::p256::ecdsa::{Signature, SigningKey};

use crate::Service;
use crate::keys::{browser_keys, public_of};

const HOUR: u64 = 3600;
/// How long a push service keeps a push for a device that is offline.
const TTL: u64 = 24 * HOUR;
/// Apple refuses tokens that are valid for more than a day.
const TOKEN_LIFETIME: u64 = 12 * HOUR;
/// For a page without a public name. Push services insist on a contact, and Apple on one with a domain.
const NO_CONTACT: &str = "mailto:nobody@example.com";
const RECORD_SIZE: u32 = 4096;

/// Returns the request; `None` if the subscription's keys are not valid. `now` is the time since the Unix epoch.
pub(crate) fn request(
    endpoint: &Uri,
    subscription: &Subscription,
    topic: &str,
    payload: &str,
    contact: Option<&str>,
    now: Duration,
) -> Option<Request<Vec<u8>>> {
    let (public, auth) = browser_keys(&subscription.p256dh, &subscription.auth)?;
    let mut body = web_push_native::encrypt(payload.into(), &public, &auth).ok()?;
    // RFC 8291 asks for a record size above that of the record, and the library writes an equal one.
    body.get_mut(16..20)?.copy_from_slice(&RECORD_SIZE.to_be_bytes());

    let audience = Service::of(endpoint).ok()?.origin(endpoint.scheme_str()?);
    let contact = contact.map_or_else(|| contact_of(&subscription.page), str::to_owned);
    let mut request = Request::post(endpoint);
    if !is_fcm(endpoint) {
        request = request.header("topic", topic);
    }
    request
        .header(header::AUTHORIZATION, vapid(&subscription.signing_key, &audience, &contact, now)?)
        .header(header::CONTENT_ENCODING, "aes128gcm")
        .header(header::CONTENT_TYPE, "application/octet-stream")
        .header(header::USER_AGENT, "papo")
        .header("ttl", TTL)
        .header("urgency", "high")
        .body(body)
        .ok()
}

/// Whether the endpoint is Google's. After 20 pushes with a topic it delivers one every 3 minutes, and it keeps only four topics for a
/// device that is offline. Chromium uses several hosts, such as `fcm.googleapis.com` and `jmt17.google.com`.
fn is_fcm(endpoint: &Uri) -> bool {
    let is_main_host = endpoint.host().is_some_and(|host| host.eq_ignore_ascii_case("fcm.googleapis.com"));
    is_main_host || endpoint.path().starts_with("/fcm/send/")
}

/// A push replaces an undelivered one with the same topic. The push service reads it, so it must not reveal the route.
pub(crate) fn topic(subscription: &Subscription, route: &str) -> String {
    let key = blake3::derive_key("papo push topic", subscription.auth.as_bytes());
    URL_SAFE_NO_PAD.encode(&blake3::keyed_hash(&key, route.as_bytes()).as_bytes()[..24])
}

fn contact_of(page: &str) -> String {
    let page = page.parse::<Uri>().ok().filter(|page| page.scheme_str() == Some("https"));
    let service = page.and_then(|page| Service::of(&page).ok());
    let named = service.filter(|service| service.may_be_public() && service.address().is_none());
    named.map_or_else(|| NO_CONTACT.to_owned(), |service| service.origin("https"))
}

fn vapid(key: &[u8; 32], audience: &str, contact: &str, now: Duration) -> Option<String> {
    let key = SigningKey::from_slice(key).ok()?;
    // Signatures are deterministic, so the token changes once an hour, as Apple asks.
    let expires = now.as_secs() / HOUR * HOUR + TOKEN_LIFETIME;
    let parts =
        [json!({"typ": "JWT", "alg": "ES256"}), json!({"aud": audience, "exp": expires, "sub": contact})];
    let signed = parts.map(|part| URL_SAFE_NO_PAD.encode(part.to_string())).join(".");
    let signature: Signature = key.try_sign(signed.as_bytes()).ok()?;
    let public = public_of(&key);
    Some(format!("vapid t={signed}.{}, k={public}", URL_SAFE_NO_PAD.encode(signature.to_bytes())))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_contact_is_the_page_only_if_apple_would_accept_it() {
        assert_eq!(contact_of("https://Chat.example.com/team/"), "https://chat.example.com");
        for page in
            ["http://chat.example.com/", "https://localhost:8443/", "https://nas.local/", "https://8.8.8.8/"]
        {
            assert_eq!(contact_of(page), NO_CONTACT, "{page}");
        }
    }

    #[test]
    fn fcm_is_recognized_by_its_host_or_its_path() {
        for (endpoint, expected) in [
            ("https://fcm.googleapis.com/wp/a", true),
            ("https://jmt17.google.com/fcm/send/a", true),
            ("https://web.push.apple.com/a", false),
            ("https://updates.push.services.mozilla.com/wpush/v2/a", false),
        ] {
            assert_eq!(is_fcm(&Uri::from_static(endpoint)), expected, "{endpoint}");
        }
    }

    #[test]
    fn a_token_changes_once_an_hour() {
        let at = |minutes| vapid(&[7; 32], "https://push.example", NO_CONTACT, Duration::from_mins(minutes));
        assert_eq!(at(60).expect("a valid key"), at(119).expect("a valid key"));
        assert_ne!(at(119), at(120));
    }
}
