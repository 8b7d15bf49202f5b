//! Restores a backup into a new chat, and asks both chats the same questions.

use std::collections::{BTreeMap, BTreeSet};
use std::io::Write;
use std::sync::LazyLock;
use std::time::Duration;

use papo_chat::{accounts, credentials};
use papo_import::{Chat, Scope, Stored};
use papo_protocol::RegistrationRule;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::query::Query;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::Request;
use papo_protocol::wire::{names, series};
use papo_service::{Failure, MessageReserve};
use serde_json::{Value, json};

use crate::fault::fail;
use crate::pool::{SERVICES, read_yaml};
use crate::servidor::{Servidor, Via};

static NOT_RESTORED: LazyLock<BTreeSet<String>> = LazyLock::new(|| read_yaml("not-restored.yaml"));

impl Chat for &mut Servidor {
    fn in_flight(&self) -> usize {
        8
    }

    fn has_keys(&self) -> bool {
        true
    }

    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        let tickets: Vec<u64> =
            requests.iter().map(|request| self.send(Via::Key, request.encode())).collect();
        tickets
            .into_iter()
            .map(|ticket| Reply::decode(&self.receive(ticket)).map_err(Failure::failed))
            .collect()
    }

    fn series(&mut self, requests: &[Request]) -> Result<Vec<Index>, Failure> {
        let ticket = self.send(Via::Key, series::encode(requests));
        Ok(series::decode_reply(&self.receive(ticket)))
    }
}

pub(crate) fn check(original: &mut Servidor) {
    // The coordinator finishes what it has begun to erase.
    for _ in 0..5 {
        original.wait(Duration::from_secs(61));
    }
    let backup = export(original);
    let restored = restore(&backup, original.registration, original.time());
    let users: Vec<String> = original.chat().accounts.users().map(str::to_owned).collect();
    // Reading takes most of a run's time, so only the first administrator, the first member and the newest account do.
    let mut readers: Vec<Name> = users.iter().map(|user| names::refer(user).expect("it is a name")).collect();
    let first =
        |is_admin| readers.iter().find(|name| accounts::is_admin(original.chat(), name) == is_admin).cloned();
    let chosen = [first(true), first(false), readers.last().cloned()];
    readers.retain(|name| chosen.iter().flatten().any(|other| other == name));
    let mut chats = Comparison { original, restored, shown: BTreeMap::new(), differences: BTreeMap::new() };
    chats.read_everything(None, &users);
    for reader in &readers {
        chats.read_everything(Some(reader), &users);
    }
    // A name may have its lasting id from what it wrote before it had an account, in a channel that no backup holds.
    if backup.contains("delete_channel") {
        chats.differences.retain(|place, _| place != "ids.id" && place != "ids.team");
    }
    if let Some(place) = chats.differences.keys().next() {
        let all: Vec<&str> = chats.differences.values().map(String::as_str).collect();
        fail(format!("a restore changes {place}"), all.join("\n"));
    }
}

fn export(mut original: &mut Servidor) -> String {
    let mut backup = Vec::new();
    if let Err(failure) = papo_import::backup::stream(&mut original, &mut backup, true, Failure::failed) {
        fail("the export fails", failure);
    }
    String::from_utf8(backup).expect("a backup is text")
}

fn restore(backup: &str, registration: RegistrationRule, time: WallTime) -> Servidor {
    let mut file = tempfile::tempfile().expect("a file");
    file.write_all(backup.as_bytes()).expect("there is room");
    let mut restored = Servidor::start(2, registration, time);
    let source = Stored::file(file).into();
    let chat = &mut restored;
    if let Err(failure) =
        papo_import::import(&source, &Scope::default(), MessageReserve::default(), || Ok(chat))
    {
        fail("the import fails", failure);
    }
    if let Err(failure) = papo_import::check(&source, &Scope::default()) {
        fail("the check refuses a backup that can be imported", failure);
    }
    restored
}

struct Comparison<'a> {
    original: &'a mut Servidor,
    restored: Servidor,
    /// What the original has shown to the present reader, by the key under which a read asks for it.
    shown: BTreeMap<&'static str, Vec<Value>>,
    /// One example for each `service.key`.
    differences: BTreeMap<String, String>,
}

impl Comparison<'_> {
    /// Sends every read for a user or an operator: without keys, and about each thing that the reader has been shown.
    fn read_everything(&mut self, reader: Option<&Name>, users: &[String]) {
        let sessions = [&*self.original, &self.restored]
            .map(|servidor| credentials::sign_session(servidor.chat(), reader?, servidor.time(), 1));
        // A name without a password may have an account in only one of the chats.
        if reader.is_some_and(|name| {
            sessions.contains(&None) && accounts::password(self.original.chat(), name).is_none()
        }) {
            return;
        }
        self.shown = BTreeMap::from([("query", vec![json!("oi")]), ("since", vec![json!(0)])]);
        if reader.is_none() {
            self.shown
                .extend(["person", "bot"].map(|key| (key, users.iter().map(|user| json!(user)).collect())));
        }
        let first = ["directory", "unread", "sync", "messages"];
        let others = Query::WIRE_NAMES.iter().filter(|service| !first.contains(service));
        for service in first.iter().chain(others).filter(|service| !NOT_RESTORED.contains(**service)) {
            let mut questions = self.questions(service);
            while let Some(question) = questions.pop() {
                let translated = self.translate(&question);
                let before = ask(self.original, sessions[0].as_deref(), service, question.clone());
                let mut after = ask(&mut self.restored, sessions[1].as_deref(), service, translated);
                // A busy machine cuts a search short, and a deleted channel ends a page of `sync`.
                if ["more", "cut_short"].iter().any(|key| before[key] == true || after[key] == true) {
                    continue;
                }
                if service.starts_with("audit") {
                    drop_new_acts(&before, &mut after);
                }
                if before["error"] == "invalid_session" {
                    questions.clear();
                }
                if *service == "messages" && question.get("thread").is_none() {
                    questions.extend(threads_in(&before, &question));
                }
                self.note_shown("", &before);
                let asker = reader.map_or("an operator", |name| &name.display);
                self.compare(&format!("{asker} asks {question}"), service, "", &before, &after);
            }
        }
    }

    fn questions(&self, service: &str) -> Vec<Value> {
        let needs_keys = SERVICES[service].iter().any(|key| key.is_required);
        let mut questions = if needs_keys { Vec::new() } else { vec![json!({})] };
        for key in &SERVICES[service] {
            let Some(values) = self.shown.get(key.name.as_str()) else { continue };
            if key.schema.get("items").is_some() {
                questions.push(json!({&key.name: values}));
            } else {
                questions.extend(values.iter().map(|value| json!({&key.name: value})));
            }
        }
        questions
    }

    fn note_shown(&mut self, key: &str, value: &Value) {
        let shown = match key {
            "channel" => Some(("channel", value)),
            "with" | "dst" | "src" => Some(("with", value)),
            "avatar" | "picture" | "thumbnail" | "file" => Some(("file", value)),
            "files" => value.get("id").map(|id| ("file", id)),
            "messages" if value.get("reactions").is_some() => Some(("targets", &value["index"])),
            _ => None,
        };
        if let Some((key, value)) =
            shown.filter(|(_, value)| value.as_str().and_then(Name::id_in_handle).is_none())
        {
            let values = self.shown.entry(key).or_default();
            if !values.contains(value) {
                values.push(value.clone());
            }
        }
        match value {
            Value::Array(items) => items.iter().for_each(|item| self.note_shown(key, item)),
            Value::Object(keys) => keys.iter().for_each(|(key, item)| self.note_shown(key, item)),
            _ => {}
        }
    }

    /// Replaces the original's indices by those of the restored chat.
    fn translate(&self, value: &Value) -> Value {
        match value {
            Value::Array(items) => items.iter().map(|item| self.translate(item)).collect(),
            Value::Object(keys) => keys.iter().map(|(key, item)| (key, self.translate(item))).collect(),
            _ => self.restored_indices(value).last().map_or_else(|| value.clone(), Value::from),
        }
    }

    /// The entries that have restored this one. Its files come before a message.
    fn restored_indices(&self, index: &Value) -> impl Iterator<Item = Index> {
        let stamp = index.as_u64().and_then(|index| self.original.stamps.get(&index));
        let entries = stamp.into_iter().flat_map(|_| &self.restored.stamps);
        entries.filter(move |(_, other)| Some(*other) == stamp).map(|(index, _)| *index)
    }

    fn compare(&mut self, question: &str, service: &str, key: &str, before: &Value, after: &Value) {
        if before == after {
            return;
        }
        let place = format!("{service}.{key}");
        if NOT_RESTORED.contains(&place) || NOT_RESTORED.contains(&format!(".{key}")) {
            return;
        }
        match (before, after) {
            (Value::Object(old), Value::Object(new)) if before["error"] == after["error"] => {
                for key in old.keys().chain(new.keys().filter(|key| !old.contains_key(*key))) {
                    self.compare(question, service, key, &before[key], &after[key]);
                }
            }
            (Value::Array(old), Value::Array(new)) if old.len() == new.len() => {
                old.iter().zip(new).for_each(|(old, new)| self.compare(question, service, key, old, new));
            }
            (Value::String(old), Value::String(new))
                if Name::id_in_handle(old).and(Name::id_in_handle(new)).is_some() => {}
            _ if self.restored_indices(before).any(|index| *after == index) => {}
            _ => {
                let example = format!("{place}, when {question}\n  before: {before}\n  after:  {after}");
                self.differences.entry(place).or_insert(example);
            }
        }
    }
}

/// A record of the old system, such as the making of a channel, becomes an act once it is restored.
fn drop_new_acts(before: &Value, after: &mut Value) {
    if let (Some(old), Some(Value::Array(new))) = (before["events"].as_array(), after.get_mut("events")) {
        new.retain(|event| old.iter().any(|it| it["timestamp"] == event["timestamp"]));
    }
}

/// The questions for the threads of a page of messages.
fn threads_in(page: &Value, question: &Value) -> impl Iterator<Item = Value> {
    let roots = page["messages"].as_array().into_iter().flatten().filter(|message| message["replies"] != 0);
    roots.map(
        |root| json!({"channel": question["channel"], "with": question["with"], "thread": root["index"]}),
    )
}

fn ask(servidor: &mut Servidor, session: Option<&str>, service: &str, mut data: Value) -> Value {
    let is_one_conversation = data["channel"].is_string() || data["with"].is_string();
    data["session"] = session.into();
    data["limit"] = 200.into();
    let ticket =
        servidor.send_json(if session.is_some() { Via::Gateway } else { Via::Operator }, service, data);
    let mut reply = servidor.receive_json(ticket);
    for stamp in ["index", "timestamp", "clock"] {
        reply[stamp].take();
    }
    if service.starts_with("audit")
        && let Some(Value::Array(events)) = reply.get_mut("events")
    {
        // The restore is an act too, and `audit` has the address of a newcomer under `user`.
        events.retain(|event| event["action"] != "import");
        for event in events.iter_mut().filter(|event| service == "audit" && event["action"] == "invitation") {
            event["user"].take();
        }
        events.sort_by_cached_key(|event| format!("{} {}", event["timestamp"], event["action"]));
    }
    // An import keeps the order only within each conversation.
    if !is_one_conversation && let Some(Value::Array(messages)) = reply.get_mut("messages") {
        messages.sort_by_cached_key(|message| format!("{} {}", message["timestamp"], message["link"]));
    }
    reply
}
