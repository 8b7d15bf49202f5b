//! The keys that sign the provider's tokens, and what each of them may sign.

use base64::Engine;
use base64::alphabet::URL_SAFE;
use base64::engine::general_purpose::{GeneralPurpose, NO_PAD};
use jsonwebtoken::{Algorithm, DecodingKey};
use serde_json::Value;

use super::{json, signature};

pub(super) const BASE64: GeneralPurpose =
    GeneralPurpose::new(&URL_SAFE, NO_PAD.with_decode_allow_trailing_bits(true));

/// A public key of the provider, or the client secret.
pub(super) struct Key {
    pub(super) id: Option<String>,
    material: DecodingKey,
    /// Its `alg`.
    algorithm: Option<String>,
    /// Its `use`.
    purpose: Option<String>,
}

impl Key {
    /// Returns `None` for an empty secret.
    pub(super) fn of_secret(secret: &str) -> Option<Self> {
        let material = DecodingKey::from_secret(secret.as_bytes()).ok()?;
        Some(Self { id: None, material, algorithm: None, purpose: None })
    }

    pub(super) fn verify(
        &self,
        algorithm: Algorithm,
        signed: &[u8],
        found: &[u8],
    ) -> Result<(), &'static str> {
        if self.purpose.as_ref().is_some_and(|purpose| purpose != "sig") {
            Err("the key is not for signatures (use)")
        } else if self.algorithm.as_ref().is_some_and(|name| name.parse().ok() != Some(algorithm)) {
            Err("the key is for another algorithm (alg)")
        } else {
            signature::verify(&self.material, algorithm, signed, found)
        }
    }
}

/// Returns the public keys of a key set, without those that cannot be read.
pub(super) fn read(set: &Value) -> Result<Vec<Key>, &'static str> {
    let all = json::list(&set["keys"]);
    let keys: Vec<_> = all.iter().filter_map(public_key).collect();
    if all.is_empty() {
        Err("the provider publishes no signing key: give this client one there (in Authentik: Signing Key)")
    } else if keys.is_empty() {
        Err(
            "the provider publishes no signing key of the types RSA, P-256, P-384 or Ed25519 that can be read",
        )
    } else {
        Ok(keys)
    }
}

/// The library's `Jwk` would refuse a key over a member that is not needed, and would accept a published secret.
fn public_key(key: &Value) -> Option<Key> {
    let bytes = |name: &str| {
        // Some providers pad these, or use base64's other alphabet.
        BASE64.decode(key[name].as_str()?.trim_end_matches('=').replace('+', "-").replace('/', "_")).ok()
    };
    // Some write a zero for the sign, which `ring` refuses.
    let number = |name| Some(bytes(name)?.into_iter().skip_while(|byte| *byte == 0).collect::<Vec<_>>());
    // Only its length ties a point to its curve, and so to an algorithm.
    let point = |length| {
        let coordinate =
            |name| bytes(name).filter(|found| found.len() == length).map(|found| BASE64.encode(found));
        DecodingKey::from_ec_components(&coordinate("x")?, &coordinate("y")?).ok()
    };
    let material = match (key["kty"].as_str()?, key["crv"].as_str()) {
        ("RSA", _) => DecodingKey::from_rsa_raw_components(&number("n")?, &number("e")?),
        ("EC", Some("P-256")) => point(32)?,
        ("EC", Some("P-384")) => point(48)?,
        ("OKP", Some("Ed25519")) => DecodingKey::from_ed_der(&bytes("x")?),
        _ => return None,
    };
    let label = |name: &str| serde_json::from_value::<Option<String>>(key[name].clone()).ok();
    let [id, algorithm, purpose] = [json::id(&key["kid"]), label("alg")?, label("use")?]
        .map(|text| text.filter(|text| !text.is_empty()));
    Some(Key { id, material, algorithm, purpose })
}

#[cfg(test)]
mod tests;
