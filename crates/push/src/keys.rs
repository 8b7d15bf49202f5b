//! The keys of browsers and of the chat, in base64url.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use web_push_native::Auth;
use web_push_native::p256::PublicKey;
use web_push_native::p256::ecdsa::SigningKey;

pub(crate) fn browser_keys(p256dh: &str, auth: &str) -> Option<(PublicKey, Auth)> {
    let decode = |key: &str| URL_SAFE_NO_PAD.decode(key.trim_end_matches('=')).ok();
    let point: [u8; 65] = decode(p256dh)?.try_into().ok()?;
    let auth: [u8; 16] = decode(auth)?.try_into().ok()?;
    Some((PublicKey::from_sec1_bytes(&point).ok()?, auth.into()))
}

/// Whether a push can be encrypted for these keys of a subscription.
pub fn are_browser_keys(p256dh: &str, auth: &str) -> bool {
    browser_keys(p256dh, auth).is_some()
}

/// The public VAPID key of a private one; `None` if that is no scalar of P-256.
pub fn public_key(private: &[u8; 32]) -> Option<String> {
    SigningKey::from_slice(private).ok().as_ref().map(public_of)
}

pub(crate) fn public_of(key: &SigningKey) -> String {
    URL_SAFE_NO_PAD.encode(key.verifying_key().to_encoded_point(false))
}
