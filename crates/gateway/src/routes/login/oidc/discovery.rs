//! The provider's discovery document. A member is looked at only when it is needed, so no other can fail a login.

use serde_json::Value;
use url::Url;

use super::failure::{Cause, Failure};
use super::json;
use super::settings::is_protected;

pub(super) const DISCOVERY: &str = "the discovery document";

pub(super) struct Discovery(Value);

impl Discovery {
    pub(super) fn new(document: Value, issuer: &str) -> Result<Self, Failure> {
        match &document["issuer"] {
            found if found == issuer => Ok(Self(document)),
            found => Err(wrong(format!("its issuer is {found}, but --oidc-issuer is {issuer:?}"))),
        }
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.0[name].as_str().is_some_and(|text| !text.is_empty())
    }

    pub(super) fn address(&self, name: &str) -> Result<Url, Failure> {
        let found = &self.0[name];
        match found.as_str().map(Url::parse) {
            Some(Ok(address)) if is_protected(&address) => Ok(address),
            _ if found.is_null() => Err(wrong(format!("it has no {name}"))),
            _ => Err(wrong(format!("its {name} is not https, or no whole address: {found}"))),
        }
    }

    /// Returns the words of a list.
    pub(super) fn words(&self, name: &str) -> Vec<&str> {
        json::list(&self.0[name]).iter().filter_map(Value::as_str).flat_map(str::split_whitespace).collect()
    }

    /// Returns the algorithms that may sign an ID token. The client secret counts as a key only if the provider says so.
    pub(super) fn algorithms(&self) -> Vec<&str> {
        let announced = self.words("id_token_signing_alg_values_supported");
        if announced.is_empty() {
            return vec!["RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "EdDSA"];
        }
        announced
    }
}

fn wrong(detail: String) -> Failure {
    Cause::Misconfigured.because(detail).at(DISCOVERY)
}
