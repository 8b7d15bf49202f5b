//! The provider's public keys.

use openidconnect::JsonWebKey;
use openidconnect::core::{CoreJsonWebKey, CoreJsonWebKeyType};
use serde_json::Value;

use super::json;

/// Returns the public keys of a key set, without those that cannot be read.
pub(super) fn read(set: &Value) -> Result<Vec<CoreJsonWebKey>, &'static str> {
    let all = json::list(&set["keys"]);
    let keys: Vec<_> = all.iter().filter_map(public_key).collect();
    if all.is_empty() {
        Err("the provider publishes no signing key: give this client one there (in Authentik: Signing Key)")
    } else if keys.is_empty() {
        Err("the provider publishes no signing key of the types RSA, EC or OKP that can be read")
    } else {
        Ok(keys)
    }
}

fn public_key(key: &Value) -> Option<CoreJsonWebKey> {
    let labels = ["kty", "crv", "use", "alg"].map(|name| (name, key[name].clone()));
    // Some providers pad these, or use base64's other alphabet.
    let url_safe = |text: &str| text.trim_end_matches('=').replace('+', "-").replace('/', "_");
    let numbers = ["n", "e", "x", "y"].map(|name| (name, Value::from(key[name].as_str().map(url_safe))));
    let members = labels.into_iter().chain(numbers).chain([("kid", json::id(&key["kid"]).into())]);
    let given = members.filter(|(_, value)| !value.is_null() && *value != "").collect();
    let key: CoreJsonWebKey = serde_json::from_value(given).ok()?;
    (*key.key_type() != CoreJsonWebKeyType::Symmetric).then_some(key)
}
