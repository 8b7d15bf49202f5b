//! What Papo announces to a provider.

use papo_client::query::PAGE_ITEMS;
use serde_json::{Value, json};

use super::user::{ENTERPRISE, NAME_PARTS, SCHEMA};
use super::{group, list};

/// Returns the document at a path, which is in lower case.
pub(super) fn document(path: &[&str], base: &str) -> Option<Value> {
    let describe = |mut document: Value, kind: &str, place: &str| {
        document["schemas"] = json!([format!("urn:ietf:params:scim:schemas:core:2.0:{kind}")]);
        document["meta"] = json!({ "resourceType": kind, "location": format!("{base}/{place}") });
        document
    };
    let (kind, all) = match path {
        ["serviceproviderconfig"] => {
            return Some(describe(config(), "ServiceProviderConfig", "ServiceProviderConfig"));
        }
        ["resourcetypes", ..] => ("ResourceType", resource_types()),
        ["schemas", ..] => ("Schema", vec![user_schema(), enterprise_schema(), group_schema()]),
        _ => return None,
    };
    let mut all = all.into_iter().map(|document| {
        let place = format!("{kind}s/{}", document["id"].as_str().unwrap_or_default());
        describe(document, kind, &place)
    });
    match path {
        [_] => {
            let all: Vec<_> = all.collect();
            Some(list(&all, 0, all.len()))
        }
        [_, id] => all.find(|document| document["id"].as_str().is_some_and(|it| it.eq_ignore_ascii_case(id))),
        _ => None,
    }
}

fn resource_types() -> Vec<Value> {
    let extensions = json!([{ "schema": ENTERPRISE, "required": false }]);
    vec![
        json!({ "id": "User", "name": "User", "endpoint": "/Users", "schema": SCHEMA, "schemaExtensions": extensions }),
        json!({ "id": "Group", "name": "Group", "endpoint": "/Groups", "schema": group::SCHEMA }),
    ]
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

fn user_schema() -> Value {
    let item = [text("value"), text("type"), attribute("primary", "boolean", json!({}))];
    let attributes = [
        attribute("userName", "string", json!({ "required": true, "uniqueness": "server" })),
        attribute("name", "complex", json!({ "subAttributes": NAME_PARTS.map(text) })),
        text("displayName"),
        attribute("emails", "complex", json!({ "multiValued": true, "subAttributes": item })),
        text("title"),
        attribute("phoneNumbers", "complex", json!({ "multiValued": true, "subAttributes": item })),
        // An account is always either active or not, so this cannot be removed. Requests may still leave it out.
        attribute("active", "boolean", json!({ "required": true })),
    ];
    json!({ "id": SCHEMA, "name": "User", "description": "A person's account", "attributes": attributes })
}

fn enterprise_schema() -> Value {
    let attributes = [text("department")];
    json!({ "id": ENTERPRISE, "name": "EnterpriseUser", "description": "Where a person works", "attributes": attributes })
}

fn group_schema() -> Value {
    let member = [
        attribute("value", "string", json!({ "mutability": "immutable" })),
        attribute("$ref", "reference", json!({ "mutability": "immutable", "referenceTypes": ["User"] })),
    ];
    let attributes = [
        attribute("displayName", "string", json!({ "required": true, "uniqueness": "server" })),
        attribute("members", "complex", json!({ "multiValued": true, "subAttributes": member })),
    ];
    json!({ "id": group::SCHEMA, "name": "Group", "description": "People who fill channels", "attributes": attributes })
}

fn text(name: &str) -> Value {
    attribute(name, "string", json!({}))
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
