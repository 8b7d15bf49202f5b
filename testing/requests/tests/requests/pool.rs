//! Reads `pool.yaml`, and the schemas of the services.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::LazyLock;

use papo_protocol::wire::{Service, schema};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::{Value, json};

pub(crate) static POOL: LazyLock<Pool> = LazyLock::new(|| read_yaml("pool.yaml"));

/// The keys of each service.
pub(crate) static SERVICES: LazyLock<BTreeMap<&str, Vec<Key>>> =
    LazyLock::new(|| Service::all().map(|service| (service.as_str(), keys_of(service))).collect());

#[derive(Deserialize)]
pub(crate) struct Pool {
    pub(crate) common: Vec<String>,
    pub(crate) tempting: Vec<String>,
    pub(crate) sequels: BTreeMap<String, Vec<String>>,
    pub(crate) names: Vec<String>,
    pub(crate) odd_names: Vec<String>,

    rules: Vec<Rule>,
}

impl Pool {
    /// The fixed texts of the rule for that key.
    pub(crate) fn values_of(&self, key: &str) -> impl Iterator<Item = &str> {
        let rule = self.rules.iter().find(|rule| rule.keys.iter().any(|listed| listed == key));
        rule.expect("the key has a rule").values.iter().filter_map(Value::as_str)
    }
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(crate) struct Rule {
    keys: Vec<String>,
    pub(crate) values: Vec<Value>,
    pub(crate) seen: Vec<String>,
    pub(crate) chance: Option<u8>,
}

pub(crate) struct Key {
    pub(crate) name: String,
    pub(crate) schema: Value,
    pub(crate) is_required: bool,
    pub(crate) rule: Rule,
}

pub(crate) fn read_yaml<T: DeserializeOwned>(file: impl AsRef<Path>) -> T {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(file);
    let text = std::fs::read_to_string(&path).expect("the file exists");
    serde_yaml::from_str(&text).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn keys_of(service: Service) -> Vec<Key> {
    let schema = schema::request(service);
    let mut properties = schema["properties"].as_object().cloned().unwrap_or_default();
    // The schemas lack credentials, and what only operators and gateways send.
    let unlisted = [
        ("request_id", "string", true),
        ("invitation", "string", true),
        ("password", "string", service.may_hash()),
        ("code", "string", service.takes_a_code()),
        ("from_page", "boolean", service.may_hash()),
        ("no_preview", "boolean", properties.contains_key("message")),
        ("admin", "boolean", service == Service::INVITATION),
        ("after", "integer", service == Service::EXPORT),
        ("known", "integer", matches!(service, Service::IMPORT | Service::RESTORE)),
        ("reserve", "string", service == Service::RESTORE),
        ("locked", "boolean", service == Service::RESTORE),
        ("authenticated", "boolean", service == Service::RESTORE),
    ];
    for (name, kind, _) in unlisted.into_iter().filter(|(.., applies)| *applies) {
        properties.entry(name).or_insert(json!({"type": kind}));
    }
    let required = schema["required"].as_array().cloned().unwrap_or_default();
    let key = |(name, schema): (String, Value)| {
        let in_full = format!("{service}.{name}");
        let rule = POOL.rules.iter().find(|rule| rule.keys.contains(&name) || rule.keys.contains(&in_full));
        Key {
            is_required: required.contains(&json!(name)),
            rule: rule.cloned().unwrap_or_default(),
            name,
            schema,
        }
    };
    let mut keys: Vec<Key> = properties.into_iter().map(key).collect();
    keys.sort_by(|one, other| one.name.cmp(&other.name));
    keys
}
