//! A chat as single facts, read through its queries. Nothing here knows what the operations declare.

use std::collections::{BTreeMap, BTreeSet};

use papo_chat::views::{List, Rows};
use papo_chat::{accounts, channels, credentials, descriptions};
use papo_fuzz::samples::name;
use papo_protocol::log::{Name, NameKind};

use super::*;

/// By a subject, such as `@ana`, `#geral` or the link of a message, and one of its properties. What is off or empty is absent.
#[derive(Clone, Default, Debug, PartialEq)]
pub(super) struct Facts(pub(super) BTreeMap<(String, String), Value>);

impl Facts {
    pub(super) fn of(chat: &mut MemoryChat) -> Self {
        let mut facts = Self::default();
        facts.set("chat", "retention", json!(chat.state.retention.retention_days(None)));
        facts.set("chat", "guarded", json!(credentials::guards_passwords(&chat.state)));
        facts.set("chat", "team_name", json!(chat.state.administration.team_name()));
        facts.set("chat", "team_picture", json!(chat.state.files.team_picture()));
        facts.set("chat", "device_copies_off", json!(chat.state.administration.are_device_copies_off()));
        facts.add_accounts(chat);
        for channel in chat.state.channels.channels().map(str::to_owned).collect::<Vec<_>>() {
            facts.add_channel(chat, &channel);
        }
        for index in chat.messages() {
            facts.add_message(chat, index);
        }
        facts
    }

    pub(super) fn get(&self, subject: &str, property: &str) -> &Value {
        self.0.get(&(subject.to_owned(), property.to_owned())).unwrap_or(&Value::Null)
    }

    pub(super) fn differences(&self, other: &Self) -> BTreeSet<(String, String)> {
        self.0
            .keys()
            .chain(other.0.keys())
            .filter(|key| self.0.get(key) != other.0.get(key))
            .cloned()
            .collect()
    }

    fn set(&mut self, subject: &str, property: &str, value: Value) {
        if !value.is_null() && value != false {
            self.0.insert((subject.to_owned(), property.to_owned()), value);
        }
    }

    fn copy(&mut self, subject: &str, from: &Value, properties: &str) {
        properties.split(' ').for_each(|property| self.set(subject, property, from[property].clone()));
    }

    fn add_accounts(&mut self, chat: &mut MemoryChat) {
        for person in list(chat, "", "people", "people") {
            let user = person["user"].as_str().expect("a name");
            self.copy(&format!("@{user}"), &person, "user display_name avatar status admin removed guest");
            self.add_personal(chat, user);
        }
        for account in list(chat, "", "accounts", "accounts") {
            self.copy(
                &format!("@{}", account["user"].as_str().expect("a name")),
                &account,
                "email external_id",
            );
        }
        for token in list(chat, "", "tokens", "tokens") {
            self.set("credentials", &format!("token {}", token["id"]), json!(true));
            self.copy(&format!("hook {}", token["id"]), &token["settings"], "expect_every");
        }
        for id in list(chat, "", "read_tokens", "ids") {
            self.set("credentials", &format!("only_reads {id}"), json!(true));
        }
        for app in list(chat, "", "apps", "apps") {
            let bot = format!("@{}", app["bot"].as_str().expect("a name"));
            self.copy(&bot, &app, "description addresses");
        }
        for command in list(chat, "", "commands", "commands") {
            let bot = format!("@{}", command["bot"].as_str().expect("a name"));
            self.set(&bot, &format!("command {}", command["name"]), command["description"].clone());
        }
        for record in chat.records() {
            if let Some(link) = chat.state.invitations.invitation_link_at(record.index) {
                self.set("credentials", &link, json!(true));
            }
        }
    }

    fn add_personal(&mut self, chat: &mut MemoryChat, user: &str) {
        let subject = &format!("@{user}");
        self.set(
            subject,
            "password",
            json!(accounts::password(&chat.state, &name(user)).map(|it| it.hash.to_string())),
        );
        for subscription in
            chat.user(user).into_iter().flat_map(|user| chat.state.credentials.subscriptions(user))
        {
            self.set(
                "credentials",
                &format!("push {} of {user}", subscription.id),
                json!(subscription.endpoint),
            );
        }
        let mut ask = |service| chat.ask(user, service, json!({})).expect(service);
        let [factor, preferences, sidebar, saved, mail, scheduled, handles] =
            ["second_factor", "full_preferences", "sidebar", "saved", "own_mail", "scheduled", "handles"]
                .map(&mut ask);
        let zone = chat.ask(user, "local_time", json!({"person": user})).unwrap_or_default();
        self.copy(subject, &zone, "time_zone");
        self.copy(subject, &factor, "enabled");
        self.copy("chat", &factor, "required");
        self.copy(
            subject,
            &preferences,
            "paused_until working_hours keywords default_level forbids_notify_anyway",
        );
        let link = |index: &Value| Some(chat.record(index.as_u64()?)?.link());
        let place = |it: &Value| match it["channel"].as_str() {
            Some(channel) => format!("#{channel}"),
            None => format!("@{}", it["with"].as_str().expect("a name")),
        };
        self.copy(subject, &mail, "unread language");
        for message in items(&scheduled["messages"]) {
            self.set(
                subject,
                &format!("scheduled {:?}", link(&message["index"])),
                message["message"].clone(),
            );
        }
        for handle in items(&handles["handles"]).iter().filter(|it| it["channel"].is_string()) {
            self.set(&place(handle), "handle", handle["handle"].clone());
        }
        for chosen in items(&preferences["conversations"]) {
            self.set(subject, &format!("level {}", place(chosen)), chosen["level"].clone());
        }
        for chosen in preferences["any_hour"].as_array().into_iter().flatten() {
            self.set(subject, &format!("any_hour {}", place(chosen)), json!(true));
        }
        for section in items(&sidebar["sections"]) {
            self.set(subject, &format!("section {:?}", link(&section["id"])), section["name"].clone());
        }
        for arranged in items(&sidebar["conversations"]) {
            self.set(subject, &format!("favourite {}", place(arranged)), arranged["favourite"].clone());
            self.set(subject, &format!("sorted {}", place(arranged)), json!(link(&arranged["section"])));
        }
        for message in items(&saved["messages"]) {
            self.set(subject, &format!("saved {}", link(&message["index"]).expect("a message")), json!(true));
        }
    }

    fn add_channel(&mut self, chat: &MemoryChat, channel: &str) {
        let subject = &format!("#{channel}");
        let id = channels::id_of(&chat.state, NameKind::Channel, &name(channel)).expect("it is listed");
        let members: Vec<_> =
            chat.state.channels.members(id).map(|member| chat.state.accounts.account_name(member)).collect();
        let mut readers = [None].into_iter().chain(members.iter().map(Some));
        let info = readers.find_map(|reader| descriptions::channel_info(&chat.state, reader, &name(channel)));
        self.copy(
            subject,
            &json!(info),
            "channel title subject owner private archived default retention_days announcements",
        );
        for member in &members {
            self.set(subject, &format!("member @{}", member.display), json!(true));
        }
    }

    fn add_message(&mut self, chat: &mut MemoryChat, index: u64) {
        let record = chat.record(index).expect("a message");
        let subject = &record.link();
        let is_deleted = chat.tables.get(List::Revisions, index) == Some(0);
        self.set(subject, "text", json!((!is_deleted).then(|| record.text().unwrap_or_default())));
        let people = [json!(record.from), json!(record.operation.fields())["dst"].take()];
        self.set(
            subject,
            "orphaned",
            json!(people[1].is_string() && people.contains(&json!(Name::DELETED_USER))),
        );
        let controls =
            chat.ask(&record.from, "message_controls", json!({"targets": [index]})).unwrap_or_default();
        self.set(subject, "controls", controls["messages"][0]["message"].clone());
        let found = chat.ask(&record.from, "full_lookup", json!({"targets": [index]})).unwrap_or_default();
        self.set(subject, "readable", json!(!found["messages"][0].is_null()));
        self.set(subject, "thread_title", found["messages"][0]["thread_title"].clone());
        let previews = chat.ask(&record.from, "previews", json!({"targets": [index]})).unwrap_or_default();
        self.set(subject, "preview", previews["previews"][0]["title"].clone());
        for file in record.files() {
            self.set(subject, &format!("file {}", file.id), json!(true));
        }
        let update = chat.accepted.iter().find(|update| update.index == index).expect("it is accepted");
        self.set(subject, "pinned", json!(chat.tables.get(List::Pins(update.timelines[0]), index).is_some()));
        for row in chat.tables.all(List::Reactions(index)) {
            if let Some(user) = USERS.into_iter().find(|user| chat.user(user) == Some(row.value)) {
                self.set(subject, &format!("reaction {:?} @{user}", row.emoji), json!(true));
            }
        }
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

fn list(chat: &mut MemoryChat, user: &str, service: &str, key: &str) -> Vec<Value> {
    items(&chat.ask(user, service, json!({})).expect(service)[key]).to_vec()
}

/// The texts that [`act`] has written, and that the chat's disks still have.
pub(super) fn stored_texts(chat: &MemoryChat) -> BTreeSet<u64> {
    let operations: Vec<_> = chat.tables.log.iter().filter_map(|entry| entry.payload.operation()).collect();
    let number = |rest: &str| rest.split(|it: char| !it.is_ascii_digit()).next()?.parse().ok();
    json!(operations).to_string().split("texto ").filter_map(number).collect()
}
