//! What Papo announces to a provider.

use papo_client::query::PAGE_ITEMS;
use serde_json::{Value, json};

use super::list;
use super::user::{NAME_PARTS, SCHEMA};

/// Returns the document at a path, which is in lower case.
pub(super) fn document(path: &[&str], base: &str) -> Option<Value> {
    let describe = |mut document: Value, kind: &str, place: &str| {
        document["schemas"] = json!([format!("urn:ietf:params:scim:schemas:core:2.0:{kind}")]);
        document["meta"] = json!({ "resourceType": kind, "location": format!("{base}/{place}") });
        document
    };
    let only = match path {
        ["serviceproviderconfig"] => {
            return Some(describe(config(), "ServiceProviderConfig", "ServiceProviderConfig"));
        }
        ["resourcetypes", ..] => {
            let user = json!({ "id": "User", "name": "User", "endpoint": "/Users", "schema": SCHEMA });
            describe(user, "ResourceType", "ResourceTypes/User")
        }
        ["schemas", ..] => describe(schema(), "Schema", &format!("Schemas/{SCHEMA}")),
        _ => return None,
    };
    match path {
        [_] => Some(list(&[only], 0, 1)),
        [_, id] if only["id"].as_str()?.eq_ignore_ascii_case(id) => Some(only),
        _ => None,
    }
}

fn config() -> Value {
    json!({
        "patch": { "supported": true },
        "filter": { "supported": true, "maxResults": PAGE_ITEMS },
        "bulk": { "supported": false, "maxOperations": 0, "maxPayloadSize": 0 },
        "changePassword": { "supported": false },
        "sort": { "supported": false },
        "etag": { "supported": false },
        "authenticationSchemes": [
            { "type": "oauthbearertoken", "name": "Bearer token", "description": "The token of an administrator" },
        ],
    })
}

fn schema() -> Value {
    let text = |name| attribute(name, "string", json!({}));
    let email = [text("value"), text("type"), attribute("primary", "boolean", json!({}))];
    let attributes = [
        attribute("userName", "string", json!({ "required": true, "uniqueness": "server" })),
        attribute("name", "complex", json!({ "subAttributes": NAME_PARTS.map(text) })),
        text("displayName"),
        attribute("emails", "complex", json!({ "multiValued": true, "subAttributes": email })),
        // An account is always either active or not, so this cannot be removed. Requests may still leave it out.
        attribute("active", "boolean", json!({ "required": true })),
    ];
    json!({ "id": SCHEMA, "name": "User", "description": "A person's account", "attributes": attributes })
}

/// Adds the usual properties to those that `attribute` has.
fn attribute(name: &str, kind: &str, mut attribute: Value) -> Value {
    let usual = json!({
        "name": name, "type": kind, "multiValued": false, "required": false, "caseExact": false,
        "mutability": "readWrite", "returned": "default", "uniqueness": "none",
    });
    for (key, value) in usual.as_object().into_iter().flatten() {
        if attribute[key].is_null() {
            attribute[key] = value.clone();
        }
    }
    attribute
}
