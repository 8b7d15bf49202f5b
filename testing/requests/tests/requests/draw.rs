//! Draws requests from the schemas, the pool and earlier replies. It knows no rule of the chat, and simply tries again after a refusal.

use std::collections::HashMap;

use fastrand::Rng;
use papo_protocol::Operation;
use papo_protocol::operation::Requester;
use papo_protocol::query::Query;
use serde_json::{Value, json};

use crate::pool::{POOL, Rule, SERVICES};
use crate::script::Request;
use crate::servidor::Via;
use crate::theft::{ACCOMPLICE, OWNER};

/// A value, with the number of the request in which or in whose reply it was seen.
type Seen = (usize, Value);

pub(crate) struct Drawer {
    pub(crate) random: Rng,
    /// All requests so far, by their numbers.
    pub(crate) requests: Vec<Request>,
    /// The services that an imported record may have.
    pub(crate) records: Vec<&'static str>,
    /// By `key` and by `service.key`.
    seen: HashMap<String, Vec<Seen>>,
    /// Sessions and tokens, most of which still work.
    credentials: Vec<Seen>,
    /// By service, the last request that has succeeded.
    successes: HashMap<String, usize>,
    /// The earlier request from which the present one prefers to take its values and its sender.
    related: Option<usize>,
    is_thief: bool,
}

impl Drawer {
    pub(crate) fn new(seed: u64) -> Self {
        Self {
            random: Rng::with_seed(seed),
            requests: Vec::new(),
            records: vec!["login", "channel", "publish", "message"],
            seen: HashMap::new(),
            credentials: Vec::new(),
            successes: HashMap::new(),
            related: None,
            is_thief: false,
        }
    }

    /// Draws for somebody without an operator's key, who has seen these names under these keys.
    pub(crate) fn for_thief(seed: u64, known: &[(&str, &[&str])]) -> Self {
        let mut drawer = Self { is_thief: true, ..Self::new(seed) };
        for (key, names) in known {
            drawer.seen.entry(key.to_string()).or_default().extend(names.iter().map(|name| (0, json!(name))));
        }
        drawer
    }

    pub(crate) fn has_credentials(&self) -> bool {
        !self.credentials.is_empty()
    }

    pub(crate) fn chance(&mut self, percent: u8) -> bool {
        self.random.u8(..100) < percent
    }

    pub(crate) fn pick<'a, T>(&mut self, items: &'a [T]) -> &'a T {
        &items[self.random.usize(..items.len())]
    }

    /// The services that would give values which this one lacks.
    pub(crate) fn missing_sources(&self, service: &str) -> Vec<&'static str> {
        let rules = SERVICES[service]
            .iter()
            .filter(|key| key.is_required || key.rule.chance >= Some(80))
            .map(|key| &key.rule);
        let lacking = rules.filter(|rule| !rule.seen.iter().any(|key| self.seen.contains_key(key)));
        lacking.filter_map(|rule| Some(rule.seen.first()?.split_once('.')?.0)).collect()
    }

    pub(crate) fn request(&mut self, service: &str, related: Option<usize>) -> Request {
        self.related = related;
        let mut data = self.keys(service);
        let via =
            if self.is_thief { self.thief(service, &mut data) } else { self.sender(service, &mut data) };
        let number = self.requests.len();
        let has_record = matches!(service, "import" | "restore");
        if has_record {
            data["record"] = self.record();
        }
        if data.get("request_id").is_none() && (has_record || via == Via::Operator) {
            data["request_id"] = format!("pedido-{number}").into();
        }
        self.requests.push(Request { number, service: service.to_owned(), via, data });
        self.requests[number].clone()
    }

    /// Repeats one of the last requests, as a client does that has missed the reply.
    pub(crate) fn repetition(&mut self) -> Request {
        let number = self.requests.len();
        let earlier = self.requests[self.random.usize(number.saturating_sub(10)..number)].clone();
        self.requests.push(Request { number, ..earlier });
        self.requests[number].clone()
    }

    fn record(&mut self) -> Value {
        let service = self.records[self.random.usize(..self.records.len())];
        let mut record = self.keys(service);
        record["service"] = service.into();
        record["timestamp"] = self.fill("$in -%000").into();
        // Without a clock, only the request ids of `papo import` keep an account's lasting id through a restore.
        record["clock"] = self.requests.len().into();
        self.name_author(service, &mut record);
        // A restore lists the owner of a private channel, so that they can be invited. `papo import` lists them beforehand.
        if record["private"] == true {
            record["user"] = self
                .seen
                .get("login.user")
                .and_then(|users| users.last())
                .map(|(_, user)| user.clone())
                .into();
        }
        record
    }

    fn keys(&mut self, service: &str) -> Value {
        let mut data = json!({});
        for key in &SERVICES[service] {
            let chance = key.rule.chance.unwrap_or(35);
            let mut seen = key.rule.seen.iter().filter_map(|key| self.seen.get(key)?.last());
            // What the related request has just given is worth a second chance.
            let is_fresh = seen.any(|(number, _)| Some(*number) == self.related);
            if key.is_required || self.chance(chance) || is_fresh && self.chance(chance) {
                let value = self.value(&key.rule, &key.schema);
                if let Some(value) = value.or_else(|| key.is_required.then(|| self.any_value(&key.schema))) {
                    data[&key.name] = value;
                }
            }
        }
        data
    }

    /// Returns `None` if the rule needs something that has not been seen yet.
    fn value(&mut self, rule: &Rule, schema: &Value) -> Option<Value> {
        if let Some(item) = schema.get("items") {
            let count = *self.pick(&[0, 1, 1, 1, 2, 2, 3]);
            return (0..count).map(|_| self.value(rule, item)).collect();
        }
        if self.chance(4) || rule.seen.is_empty() && rule.values.is_empty() {
            return Some(self.any_value(schema));
        }
        let seen = rule.seen.iter().filter_map(|key| self.seen.get(key));
        let seen: Vec<&Seen> = seen.flat_map(|values| values.iter().rev().take(12)).collect();
        let related: Vec<_> = seen.iter().filter(|(number, _)| Some(*number) == self.related).collect();
        let related = self.random.choice(related);
        if let Some((_, value)) = related.filter(|_| self.random.u8(..100) < 85) {
            return Some(value.clone());
        }
        if rule.values.is_empty() || !seen.is_empty() && self.random.u8(..100) < 25 {
            let (number, value) = self.random.choice(seen)?;
            self.related.get_or_insert(*number);
            return Some(value.clone());
        }
        let value = self.pick(&rule.values);
        Some(value.as_str().map_or_else(|| value.clone(), |text| self.fill(text).into()))
    }

    /// Draws by the type alone, so that names and indices of every kind get everywhere.
    fn any_value(&mut self, schema: &Value) -> Value {
        if let Some(variants) = schema["oneOf"].as_array().or(schema["anyOf"].as_array()) {
            let variant = self.pick(variants);
            return self.any_value(variant);
        }
        if let Some(values) = schema["enum"].as_array() {
            return self.pick(values).clone();
        }
        if let Some(value) = schema.get("const") {
            return value.clone();
        }
        match schema["type"].as_str().or(schema["type"][0].as_str()) {
            Some("boolean") => self.chance(70).into(),
            Some("string") => self.fill("$name").into(),
            Some("integer") if self.chance(15) => {
                json!(self.pick(&[0, u32::MAX.into(), u64::MAX / 2, u64::MAX]))
            }
            Some("integer") => self.random.usize(..=self.requests.len() / 3).into(),
            Some("array") => json!([self.any_value(&schema["items"])]),
            Some("object") => {
                let keys = schema["properties"].as_object().into_iter().flatten();
                keys.map(|(key, schema)| (key, self.any_value(schema))).collect()
            }
            _ => Value::Null,
        }
    }

    fn fill(&mut self, template: &str) -> String {
        let mut text = template.to_owned();
        while text.contains("$name") {
            let names = if self.chance(12) { &POOL.odd_names } else { &POOL.names };
            text = text.replacen("$name", self.pick(names).as_str(), 1);
        }
        text.replace('%', &self.random.u8(1..30).to_string())
    }

    /// Adds a session, a token, a bare name or nothing.
    fn sender(&mut self, service: &str, data: &mut Value) -> Via {
        let is_login = service == "login" || service.starts_with("sso_");
        let is_for_operators = Operation::facts_of(service)
            .is_some_and(|facts| facts.requester == Requester::Operator)
            || Query::facts_of(service).is_some_and(|facts| !facts.for_people)
            || matches!(service, "invitation" | "role" | "bot");
        let without_session = match (is_login, is_for_operators) {
            (true, _) => 80,
            (_, true) => 55,
            _ => 15,
        };
        if self.credentials.is_empty() || self.chance(without_session) {
            let via = if !is_login && self.chance(if is_for_operators { 80 } else { 50 }) {
                Via::Operator
            } else {
                *self.pick(&[Via::Client, Via::OpenChat, Via::Gateway, Via::Key])
            };
            if service != "login" && self.chance(if via == Via::Operator { 5 } else { 85 }) {
                self.name_author(service, data);
            }
            return via;
        }
        data["session"] = self.credential(service);
        if self.chance(3) {
            self.name_author(service, data);
        }
        *self.pick(&[Via::Client, Via::Client, Via::Gateway, Via::Gateway, Via::OpenChat, Via::Key])
    }

    /// The same for a thief, who comes through a gateway.
    fn thief(&mut self, service: &str, data: &mut Value) -> Via {
        let is_sign_on = service.starts_with("sso_");
        if is_sign_on {
            // The provider gives the thief no role.
            data["admin"] = Value::Null;
        }
        if service == "forget" {
            // Without the stolen account there is nothing to recover. Without their own, the provider would give the thief a new one.
            let others: Vec<_> =
                POOL.names.iter().filter(|name| *name != OWNER && *name != ACCOMPLICE).collect();
            data["user"] = json!(self.pick(&others));
        }
        if self.has_credentials() && self.chance(if service == "login" { 10 } else { 95 }) {
            data["session"] = self.credential(service);
        }
        if is_sign_on && (service != "sso_login" || data.get("session").is_none()) {
            data["user"] = ACCOMPLICE.into();
        }
        Via::Gateway
    }

    fn credential(&mut self, service: &str) -> Value {
        let related = self.related.filter(|_| self.chance(50));
        let last_success = self.successes.get(service).copied().filter(|_| self.chance(25));
        let related = related.or(last_success).and_then(|related| {
            let given = self.credentials.iter().find(|(number, _)| *number == related);
            given.map(|(_, credential)| credential).or(self.requests[related].data.get("session"))
        });
        let any = &self.credentials[self.random.usize(..self.credentials.len())].1;
        related.unwrap_or(any).clone()
    }

    fn name_author(&mut self, service: &str, data: &mut Value) {
        let names_another = service != "login" && SERVICES[service].iter().any(|key| key.name == "user");
        data[if names_another { "by" } else { "user" }] = self.fill("$name").into();
    }

    /// Keeps what later requests can use.
    pub(crate) fn learn(&mut self, request: &Request, reply: &Value) {
        let number = request.number;
        if reply["error"] == "invalid_session" && (self.is_thief || self.chance(60)) {
            self.credentials.retain(|(_, credential)| *credential != request.data["session"]);
        }
        if reply.get("error").is_some() {
            return self.note(request, "", &reply["news"], Some(&format!("${number}/news")));
        }
        self.successes.insert(request.service.clone(), number);
        for key in ["session", "token"].into_iter().filter(|key| reply[key].is_string()) {
            // Many services are only for administrators.
            let weight = if reply["admin"] == true { 3 } else { 1 };
            self.credentials.extend(vec![(number, format!("${number}/{key}").into()); weight]);
        }
        // How far a search gets depends on the real time.
        if !request.service.ends_with("search") {
            self.note(request, "", &request.data, None);
            self.note(request, "", reply, Some(&format!("${number}")));
        }
    }

    /// Notes each text and number in `value`. For a part of a reply, `place` says where it is.
    fn note(&mut self, request: &Request, key: &str, value: &Value, place: Option<&str>) {
        match value {
            Value::Object(keys) => {
                for (key, item) in keys {
                    self.note(request, key, item, place.map(|place| format!("{place}/{key}")).as_deref());
                }
            }
            Value::Array(items) => {
                for (position, item) in items.iter().enumerate().take(3) {
                    self.note(
                        request,
                        key,
                        item,
                        place.map(|place| format!("{place}/{position}")).as_deref(),
                    );
                }
            }
            Value::String(_) | Value::Number(_) => {
                let is_name = POOL.names.iter().any(|name| value == name);
                let value = place.filter(|_| !is_name).map_or_else(|| value.clone(), Value::from);
                for key in [key.to_owned(), format!("{}.{key}", request.service)] {
                    let values = self.seen.entry(key).or_default();
                    if is_name {
                        values.retain(|(_, earlier)| *earlier != value);
                    }
                    values.push((request.number, value.clone()));
                }
            }
            Value::Null | Value::Bool(_) => {}
        }
    }
}
