//! The checks of a signed token.
//!
//! `jsonwebtoken` checks only the signature. Its `decode` refuses a token in which a standard member has an unexpected form.

use base64::Engine;
use jiff::Timestamp;
use jsonwebtoken::Algorithm;
use serde_json::Value;

use super::failure::{Cause, Failure};
use super::json;
use super::keys::{BASE64, Key};

/// How many seconds this machine's clock may be outside the lifetime of an ID token.
const LEEWAY: i64 = 60;

/// A token that has not been verified. Only `verify` gives its claims away.
pub(super) struct Token<'a> {
    algorithm: Algorithm,
    /// Whether its key is the client secret.
    pub(super) needs_secret: bool,
    key_id: Option<String>,
    signed: &'a str,
    signature: Vec<u8>,
    claims: Value,
}

impl<'a> Token<'a> {
    pub(super) fn parse(text: &'a str, algorithms: &[&str]) -> Result<Self, Failure> {
        let text = text.trim();
        let (header, payload, signature) = match text.splitn(6, '.').collect::<Vec<_>>()[..] {
            [header, payload, signature] => (header, payload, signature),
            [_, _, _, _, _] => {
                return Err(wrong("it is encrypted: turn that off for this client at the provider"));
            }
            _ => return Err(wrong("it is not a JWT of three parts")),
        };
        let signed = &text[..header.len() + 1 + payload.len()];
        let (header, signature) = (object("header", header)?, decode("signature", signature)?);
        check_header(&header)?;
        let (alg, name) = (&header["alg"], header["alg"].as_str().unwrap_or_default());
        let algorithm = match name.parse() {
            _ if name == "none" => return Err(wrong("it has no signature (alg is none)")),
            Err(_) => {
                return Err(wrong(format!(
                    "the algorithm of its signature (alg) is {alg}, which is not supported: choose RS256"
                )));
            }
            Ok(algorithm) if algorithms.contains(&name) => algorithm,
            Ok(_) => {
                return Err(wrong(format!(
                    "the algorithm of its signature (alg) is {alg}, but the discovery document allows only {algorithms:?}"
                )));
            }
        };
        let needs_secret = uses_secret(name);
        let key_id = json::id(&header["kid"]).filter(|id| !id.is_empty());
        Ok(Self { algorithm, needs_secret, key_id, signed, signature, claims: object("payload", payload)? })
    }

    /// Checks the signature, the issuer and the audience, and returns the claims.
    pub(super) fn verify(self, keys: &[Key], issuer: &str, client: &str) -> Result<Value, Failure> {
        self.check_signature(keys)?;
        let (iss, aud) = (&self.claims["iss"], &self.claims["aud"]);
        if iss != issuer {
            return Err(wrong(format!("its issuer (iss) is {iss}, but --oidc-issuer is {issuer:?}")));
        }
        if !json::list(aud).iter().any(|audience| audience == client) {
            return Err(wrong(format!("its audience (aud) is {aud}, but --oidc-client-id is {client:?}")));
        }
        Ok(self.claims)
    }

    /// Keys may share an id or have none, so several are tried.
    fn check_signature(&self, keys: &[Key]) -> Result<(), Failure> {
        let mut errors = Vec::new();
        let wanted = self.key_id.as_deref();
        for key in
            keys.iter().filter(|key| key.id.as_deref().zip(wanted).is_none_or(|(id, wanted)| id == wanted))
        {
            match key.verify(self.algorithm, self.signed.as_bytes(), &self.signature) {
                Ok(()) => return Ok(()),
                Err(error) => errors.push(error),
            }
        }
        Err(wrong(if self.needs_secret {
            "its signature does not match the client secret".to_owned()
        } else if errors.is_empty() {
            format!("the key set has no usable key for its signature (kid {:?})", wanted.unwrap_or_default())
        } else {
            format!("its signature matches no key of the key set: {}", errors.join("; "))
        }))
    }
}

pub(super) fn uses_secret(algorithm: &str) -> bool {
    algorithm.starts_with("HS")
}

/// Checks that verified claims are fresh and belong to this login, and returns their subject.
pub(super) fn subject(claims: &Value, client: &str, nonce: &str) -> Result<String, Failure> {
    let [aud, azp, exp, sub] = ["aud", "azp", "exp", "sub"].map(|name| &claims[name]);
    // Some providers add audiences. The token must then say that it was issued to this client.
    let is_only_ours = azp.is_null() && json::list(aud).iter().all(|audience| audience == client);
    if !is_only_ours && azp != client {
        return Err(wrong(format!(
            "it was issued to another client: its audience (aud) is {aud}, and azp is {azp}"
        )));
    }
    let expiry = seconds(exp).ok_or_else(|| wrong(format!("its expiry (exp) is {exp}, which is no time")))?;
    let now = Timestamp::now().as_second();
    let late = now.saturating_sub(expiry);
    if late >= LEEWAY {
        return Err(Cause::Clock.because(format!(
            "it expired {late} s ago (exp): the clocks of the gateway and the provider differ"
        )));
    }
    // The claim is optional, so one that is no time counts as absent.
    let early = seconds(&claims["nbf"]).map_or(0, |start| start.saturating_sub(now));
    if early > LEEWAY {
        return Err(Cause::Clock.because(format!(
            "it is valid only in {early} s (nbf): the clocks of the gateway and the provider differ"
        )));
    }
    let found = claims["nonce"].as_str().ok_or_else(|| wrong("it has no nonce"))?;
    // Hashes are compared in constant time.
    if blake3::hash(found.as_bytes()) != blake3::hash(nonce.as_bytes()) {
        return Err(wrong("its nonce belongs to another login"));
    }
    json::id(sub)
        .filter(|id| !id.is_empty())
        .ok_or_else(|| wrong(format!("its subject (sub) is {sub}, which names nobody")))
}

/// Refuses a token that says that it means something else than Papo would take it for.
fn check_header(header: &Value) -> Result<(), Failure> {
    if !json::list(&header["crit"]).is_empty() {
        return Err(wrong(format!("its header demands unknown extensions (crit): {}", header["crit"])));
    }
    let typ = header["typ"].as_str().unwrap_or_default().to_lowercase();
    match typ.trim_start_matches("application/").split_once("+jwt") {
        None | Some(("id" | "id_token" | "id-token" | "userinfo", _)) => Ok(()),
        Some(_) => Err(wrong(format!("its header names another kind of token (typ): {typ:?}"))),
    }
}

fn seconds(time: &Value) -> Option<i64> {
    match time.as_str() {
        Some(text) => text.parse().ok().or_else(|| text.parse().ok().map(Timestamp::as_second)),
        None => time.as_f64().and_then(|seconds| i64::try_from(seconds as i128).ok()),
    }
}

fn decode(part: &str, text: &str) -> Result<Vec<u8>, Failure> {
    BASE64.decode(text.trim_end_matches('=')).map_err(|_| wrong(format!("its {part} is not base64url")))
}

fn object(part: &str, text: &str) -> Result<Value, Failure> {
    json::object(&decode(part, text)?).map_err(|error| wrong(format!("its {part} {error}")))
}

fn wrong(detail: impl Into<String>) -> Failure {
    Cause::Misconfigured.because(detail)
}

#[cfg(test)]
mod tests {
    use papo_fuzz::{cases, corrupted, corruptions};
    use proptest::prelude::*;
    use ring::hmac;
    use serde_json::json;

    use super::*;

    const ISSUER: &str = "https://login.example.org";

    /// Returns the parts of a good token with these claims changed, signed with `key`.
    fn parts(changes: &Value, key: &str) -> [Vec<u8>; 3] {
        let mut claims =
            json!({ "iss": ISSUER, "sub": "1", "aud": "papo", "nonce": "n", "exp": 9_000_000_000_u64 });
        claims.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        let [header, payload] = [json!({ "alg": "HS256" }), claims].map(|part| part.to_string().into_bytes());
        let signed = [&header, &payload].map(|part| BASE64.encode(part)).join(".");
        let signature = hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, key.as_bytes()), signed.as_bytes());
        [header, payload, signature.as_ref().to_vec()]
    }

    fn join(parts: &[Vec<u8>; 3]) -> String {
        parts.each_ref().map(|part| BASE64.encode(part)).join(".")
    }

    fn check(text: &str) -> Result<(), Cause> {
        Token::parse(text, &["HS256", "HS384", "RS256"])
            .and_then(|token| token.verify(&[Key::of_secret("secret").unwrap()], ISSUER, "papo"))
            .and_then(|claims| subject(&claims, "papo", "n"))
            .map(drop)
            .map_err(|failure| failure.cause)
    }

    #[test]
    fn only_a_fresh_token_for_this_client_and_this_attempt_is_accepted() {
        let now = Timestamp::now().as_second();
        for (changes, expected) in [
            (json!({}), Ok(())),
            (json!({ "exp": now - 1 }), Ok(())),
            (json!({ "exp": 9_000_000_000.5 }), Ok(())),
            (json!({ "exp": "2200-01-01T00:00:00+01:00" }), Ok(())),
            (json!({ "aud": ["papo", "project"], "azp": "papo" }), Ok(())),
            (json!({ "nbf": 0 }), Ok(())),
            (json!({ "nbf": now + 30 }), Ok(())),
            (json!({ "nbf": "soon" }), Ok(())),
            (json!({ "nbf": now + 120 }), Err(Cause::Clock)),
            (json!({ "nbf": i64::MAX.to_string() }), Err(Cause::Clock)),
            (json!({ "exp": now - 120 }), Err(Cause::Clock)),
            (json!({ "exp": i64::MIN.to_string() }), Err(Cause::Clock)),
            (json!({ "exp": "2020-01-01T00:00:00Z" }), Err(Cause::Clock)),
            (json!({ "exp": "inf" }), Err(Cause::Misconfigured)),
            (json!({ "exp": 1e300 }), Err(Cause::Misconfigured)),
            (json!({ "iss": "https://other.example.org" }), Err(Cause::Misconfigured)),
            (json!({ "aud": "other" }), Err(Cause::Misconfigured)),
            (json!({ "aud": [], "azp": "papo" }), Err(Cause::Misconfigured)),
            (json!({ "aud": ["papo", "other"] }), Err(Cause::Misconfigured)),
            (json!({ "azp": "other" }), Err(Cause::Misconfigured)),
            (json!({ "nonce": "other" }), Err(Cause::Misconfigured)),
            (json!({ "nonce": null }), Err(Cause::Misconfigured)),
        ] {
            assert_eq!(check(&join(&parts(&changes, "secret"))), expected, "{changes}");
        }
        assert_eq!(check(&join(&parts(&json!({}), "another secret"))), Err(Cause::Misconfigured));
    }

    proptest! {
        #![proptest_config(cases(2000))]

        #[test]
        fn no_damaged_token_is_accepted(part in 0..3_usize, changes in corruptions(), text in "[e30.=é ]{0,20}") {
            let good = parts(&json!({}), "secret");
            let mut damaged = good.clone();
            damaged[part] = corrupted(&good[part], &good[1], &changes);
            prop_assert_eq!(check(&join(&damaged)).is_ok(), damaged == good);
            prop_assert!(check(&text).is_err());
        }
    }
}
