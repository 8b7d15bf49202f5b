//! The key `order` of a search. The chat has a read of its own for rankings, to which this key leads.

use papo_client::Service;
use serde_json::{Map, Value, json};

pub(super) const KEY: &str = "order";
pub(super) const RELEVANCE: &str = "relevance";
pub(super) const NEWEST: &str = "newest";

/// The services that take the key.
pub(super) const SERVICES: [&str; 2] = ["search", "full_search"];
pub(in crate::routes) const RANKED: &str = "ranked_search";

/// Whether a request is to be answered with a ranking.
pub(super) fn is_ranked(service: Service, keys: &Map<String, Value>) -> bool {
    SERVICES.contains(&service.as_str())
        && keys.get(KEY).is_some_and(|order| order == RELEVANCE)
        // A ranking has one page, so `before` continues a search by time.
        && keys.get("before").is_none_or(Value::is_null)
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
