//! The key `order` of a search. The chat has a read of its own for rankings, to which this key leads.

use papo_client::{Reason, Service};
use serde_json::{Map, Value, json};

use crate::routes::refused::Refused;

pub(super) const KEY: &str = "order";
pub(super) const RELEVANCE: &str = "relevance";
const NEWEST: &str = "newest";

/// The services that take the key.
pub(super) const SERVICES: [&str; 2] = ["search", "full_search"];
pub(in crate::routes) const RANKED: &str = "ranked_search";

/// Whether a request is to be answered with a ranking.
pub(super) fn is_ranked(service: Service, keys: &Map<String, Value>) -> Result<bool, Refused> {
    let given = |key| keys.get(key).filter(|value| !value.is_null());
    if !SERVICES.contains(&service.as_str()) {
        return Ok(false);
    }
    match given(KEY).map_or(Some(NEWEST), Value::as_str) {
        Some(NEWEST | "") => Ok(false),
        // A ranking has one page, so `before` continues a search by time, such as one that began before an upgrade was finished.
        Some(RELEVANCE) => Ok(given("before").is_none()),
        _ => Err(Refused::new(
            Reason::BadRequest,
            "`order` must be \"relevance\" or \"newest\".",
            "O campo `order` deve ser \"relevance\" ou \"newest\".",
        )),
    }
}

/// Adds the key to the schema of a request, if its service takes it.
pub(in crate::routes) fn describe(service: Service, request: &mut Value) {
    if SERVICES.contains(&service.as_str()) {
        let description = "`relevance` gives one page of the best matches, which may lack a word or spell it otherwise. \
            `newest`, the default, gives all messages that have every word, and is the only order that takes `before`.";
        request["properties"][KEY] =
            json!({ "type": "string", "enum": [RELEVANCE, NEWEST], "description": description });
    }
}
