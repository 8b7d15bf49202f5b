//! `samples.json` has public keys, and their signatures of [`CLAIMS`] under the header `{"alg":NAME}`.
//! Node's `crypto` made them, so they do not depend on the code that checks them.

use base64::prelude::BASE64_STANDARD;
use papo_fuzz::{cases, corrupted, corruptions};
use proptest::prelude::*;
use ring::hmac;
use serde_json::json;

use super::super::token::Token;
use super::*;

const CLAIMS: &str = r#"{"iss":"issuer","aud":"papo"}"#;
const ALGORITHMS: [(&str, &[&str]); 8] = [
    ("secret", &["HS256", "HS384", "HS512"]),
    ("rsa-1024", &["RS256", "RS512"]),
    ("rsa-2048", &["RS256", "RS384", "RS512", "PS256", "PS384", "PS512"]),
    ("rsa-2047-exponent-3", &["RS384", "PS256"]),
    ("rsa-4096", &["RS256", "PS512"]),
    ("p-256", &["ES256"]),
    ("p-384", &["ES384"]),
    ("ed25519", &["EdDSA"]),
];

fn sample(name: &str, member: &str) -> Value {
    serde_json::from_str::<Value>(include_str!("samples.json")).unwrap()[name][member].take()
}

fn bytes(text: &Value) -> Vec<u8> {
    BASE64.decode(text.as_str().unwrap()).unwrap()
}

fn key(name: &str) -> Key {
    if name == "secret" { Key::of_secret(name) } else { public_key(&sample(name, "key")) }.unwrap()
}

fn signed(algorithm: &str, claims: &str) -> String {
    format!("{}.{}", BASE64.encode(json!({ "alg": algorithm }).to_string()), BASE64.encode(claims))
}

fn check(keys: &[Key], algorithm: &str, claims: &str, signature: &[u8]) -> Result<(), String> {
    let text = format!("{}.{}", signed(algorithm, claims), BASE64.encode(signature));
    let verified = Token::parse(&text, &[algorithm]).and_then(|token| token.verify(keys, "issuer", "papo"));
    verified.map(drop).map_err(|failure| failure.to_string())
}

#[test]
fn each_algorithm_accepts_only_the_right_signature_with_the_right_key() {
    for (name, algorithms) in ALGORITHMS {
        let own = [key(name)];
        let others: Vec<_> =
            ALGORITHMS.iter().filter(|other| other.0 != name).map(|other| key(other.0)).collect();
        for algorithm in algorithms {
            let right = bytes(&sample(name, algorithm));
            assert_eq!(check(&own, algorithm, CLAIMS, &right), Ok(()), "{name} {algorithm}");
            assert!(check(&others, algorithm, CLAIMS, &right).is_err(), "{name} {algorithm}");
            assert!(check(&own, algorithm, &format!("{CLAIMS} "), &right).is_err(), "{name} {algorithm}");
            let mut flipped = right.clone();
            flipped[9] ^= 1;
            for wrong in [flipped, right[..16].to_vec(), vec![0; right.len()], Vec::new()] {
                assert!(check(&own, algorithm, CLAIMS, &wrong).is_err(), "{name} {algorithm}");
            }
        }
    }
}

#[test]
fn a_token_needs_a_signature_even_if_the_provider_announces_none() {
    let keys = ALGORITHMS.map(|(name, _)| key(name));
    for (algorithm, cause) in [("none", "no signature"), ("None", "not supported"), ("", "not supported")] {
        assert!(check(&keys, algorithm, CLAIMS, &[]).unwrap_err().contains(cause), "{algorithm}");
    }
}

#[test]
fn nothing_that_is_published_serves_as_a_secret() {
    for name in ["rsa-2048", "p-256", "ed25519"] {
        let key = key(name);
        let public =
            key.material.try_get_as_bytes().map_or_else(|_| bytes(&sample(name, "key")["n"]), Vec::from);
        let forged =
            hmac::sign(&hmac::Key::new(hmac::HMAC_SHA256, &public), signed("HS256", CLAIMS).as_bytes());
        assert!(check(&[key], "HS256", CLAIMS, forged.as_ref()).is_err(), "{name}");
    }
    assert!(read(&json!({ "keys": [{ "kty": "oct", "k": BASE64.encode("secret") }] })).is_err());
}

#[test]
fn a_key_may_have_an_odd_form_but_no_other_purpose() {
    let modulus = bytes(&sample("rsa-2048", "key")["n"]);
    let (rsa, curve) = (("rsa-2048", "RS256"), ("p-256", "ES256"));
    for ((name, algorithm), member, value, is_accepted) in [
        (rsa, "n", json!(BASE64_STANDARD.encode(&modulus)), true),
        (rsa, "n", json!(BASE64.encode([&[0, 0], &modulus[..]].concat())), true),
        (rsa, "e", json!("AAEAAQ=="), true),
        (rsa, "e", json!("AAEAAR"), true),
        (rsa, "kid", json!(7), true),
        (rsa, "crv", json!([1]), true),
        (rsa, "use", json!(""), true),
        (rsa, "use", json!("sig"), true),
        (rsa, "alg", json!(""), true),
        (rsa, "alg", json!("RS256"), true),
        (rsa, "use", json!("enc"), false),
        (rsa, "alg", json!("PS256"), false),
        (rsa, "alg", json!("RSA-OAEP"), false),
        (rsa, "alg", json!(false), false),
        (rsa, "n", json!("AAAA"), false),
        (curve, "crv", json!("P-384"), false),
        (curve, "crv", json!("secp256k1"), false),
        (("ed25519", "EdDSA"), "crv", json!("X25519"), false),
    ] {
        let mut key = sample(name, "key");
        key[member] = value;
        let set = json!({ "keys": [7, { "kty": "AKP" }, { "kty": "RSA" }, sample("rsa-4096", "key"), key] });
        let found = check(&read(&set).unwrap(), algorithm, CLAIMS, &bytes(&sample(name, algorithm)));
        assert_eq!(found.is_ok(), is_accepted, "{key}: {found:?}");
    }
}

#[test]
fn a_key_that_is_too_short_is_named_as_the_cause() {
    let found = check(&[key("rsa-1024")], "PS256", CLAIMS, &bytes(&sample("rsa-1024", "PS256")));
    assert!(found.unwrap_err().contains("2048 bits"));
}

proptest! {
    #![proptest_config(cases(500))]

    #[test]
    fn no_damaged_key_accepts_other_claims(which in 1..ALGORITHMS.len(), changes in corruptions()) {
        let (name, algorithms) = ALGORITHMS[which];
        let damaged = corrupted(sample(name, "key").to_string().as_bytes(), b"AAAA+/==", &changes);
        if let Some(key) = json::object(&damaged).ok().as_ref().and_then(public_key) {
            let (claims, signature) = (format!("{CLAIMS} "), bytes(&sample(name, algorithms[0])));
            prop_assert!(check(&[key], algorithms[0], &claims, &signature).is_err());
        }
    }
}
