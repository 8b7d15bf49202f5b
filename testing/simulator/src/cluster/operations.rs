//! Draws the operations that clients request.

use std::time::Duration;

use papo_chat::{ChatState, accounts, channels, descriptions};
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::NameKind;
use papo_protocol::operation::Requester;
use papo_protocol::wire::names;
use papo_protocol::{ConversationName, GroupId, Operation, Record};
use serde_json::{Value, json};

use super::reference_log::ReferenceLog;
use super::uploads;

const HANDLE: &str = "equipe";

/// Who draws an operation, and from which names.
pub(super) struct Author<'a> {
    pub(super) name: &'a str,
    pub(super) users: &'a [&'a str],
    pub(super) channels: &'a [&'a str],
    /// Whether half of its operations are about files.
    pub(super) has_files: bool,
}

impl<'a> Author<'a> {
    /// Returns a random operation with this text. Most often it is a message, or about a recent one.
    pub(super) fn draw(&self, rng: &mut fastrand::Rng, log: &ReferenceLog, text: &str) -> Operation {
        if self.has_files && rng.bool() {
            return self.draw_for_file(rng, log, text);
        }
        let service = match rng.u8(..14) {
            0..3 => *rng.choice(&["publish", "publish", "message"]).expect("there are some"),
            3 => *rng.choice(&["edit", "edit", "delete", "react"]).expect("there are some"),
            4 => *rng.choice(&["channel", "join", "login", "rename"]).expect("there are some"),
            5 => *rng
                .choice(&["mark_unread", "mark_read", "follow", "save", "message"])
                .expect("there are some"),
            6 | 7 => *rng
                .choice(&[
                    "schedule",
                    "schedule",
                    "schedule",
                    "unschedule",
                    "handle",
                    "handle",
                    "mail_invitation",
                    "mail_invitation",
                    "add_preview",
                ])
                .expect("there are some"),
            _ => {
                let others = Operation::WIRE_NAMES.iter().filter(|name| !uploads::OPERATIONS.contains(name));
                // An operator who accepts a wrong clock is to blame for what follows.
                let others: Vec<&str> = others.copied().filter(|name| *name != "accept_clock").collect();
                others[rng.usize(..others.len())]
            }
        };
        let requester = Operation::facts_of(service).map(|facts| facts.requester);
        if matches!(requester, Some(Requester::Gateway | Requester::Servidor)) && service != "add_preview" {
            return self.draw(rng, log, text);
        }
        let mut pick = |names: &[&str]| names[rng.usize(..names.len())].to_owned();
        let [user, other, third] = [(); 3].map(|()| pick(self.users));
        let [channel, title] = [(); 2].map(|()| pick(self.channels));
        let own = self.owned_channel(&log.chat).filter(|_| rng.bool() && service != "channel");
        let has_handle = names::refer(HANDLE).is_ok_and(|handle| log.chat.accounts.is_taken(&handle));
        let called = if has_handle && rng.bool() { HANDLE } else { &user };
        let text =
            if rng.u8(..4) == 0 || called == HANDLE { format!("@{called} {text}") } else { text.to_owned() };
        let mut keys = json!({
            "channel": own.unwrap_or(&channel), "dst": user, "user": user, "users": [user, other, third],
            "message": text, "subject": text, "hash": "$argon2id$", "private": rng.u8(..4) == 0,
            "title": title, "name": title, "emoji": "👍", "remove": rng.u8(..4) == 0,
            "target": rng.u64(1..=log.last() + 3),
            "display_name": text, "admin": rng.bool(), "id": rng.u64(..3), "level": "all", "endpoint": text.replace(' ', "-"), "p256dh": "BAc",
            "auth": "c2Fs", "language": "en", "page": "https://papo.example/", "signing_key": "", "days": 1,
        });
        if matches!(service, "working_hours" | "time_zone") {
            keys = json!({"time_zone": "Asia/Tokyo", "days": [1], "start": "09:00", "end": "18:00"});
        }
        (keys["text"], keys["earlier"]) = (text.as_str().into(), rng.bool().into());
        (keys["other"], keys["same"]) = (other.into(), keys["earlier"].clone());
        (keys["identity"], keys["admit"]) = ("0".repeat(64).into(), keys["earlier"].clone());
        (keys["state"], keys["guarded"]) = ("active".into(), keys["earlier"].clone());
        if service == "join_stream" {
            keys["writer"] = 7.into();
        }
        if service == "admission" {
            keys["keyless"] = keys["earlier"].clone();
        }
        if service == "device_copies" {
            keys["off"] = keys["earlier"].clone();
        }
        if matches!(service, "command" | "run_command" | "skip_backlog" | "bot_settings" | "bot_addresses") {
            // The operation `bot` draws its name in the same way.
            keys["bot"] = title.into();
            keys["name"] = "deploy".into();
        }
        keys["action_id"] = "ok".into();
        keys["interaction"] = keys["target"].clone();
        keys["upto"] = keys["target"].clone();
        keys["place"] = "/mnt/papo".into();
        keys["secret"] = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ".into();
        keys["remind_at"] = timestamp::format(log.chat.time()).into();
        keys["also_to_channel"] = (rng.u8(..4) == 0).into();
        if service == "edit" {
            keys["color"] = [None, Some("good"), Some("")][log.last() as usize % 3].into();
        }
        if text.starts_with('@') {
            keys["mentions"] = json!([called]);
        }
        let is_own = matches!(service, "edit" | "delete" | "mention" | "add_preview" | "remove_preview")
            && rng.u8(..8) > 0;
        if let Some(target) = self.recent_message(rng, log, is_own) {
            keys["target"] = target.index.into();
            let named = target.text().and_then(|text| text.strip_prefix('@')?.split(' ').next());
            if let Some(named) = named.filter(|_| service == "mention") {
                keys["user"] = named.into();
            }
            if matches!(service, "publish" | "message") && rng.u8(..3) == 0 {
                keys["reply_to"] = target.index.into();
                match target.conversation() {
                    Some(ConversationName::Channel(channel)) => keys["channel"] = channel.into(),
                    Some(ConversationName::User(dst)) if target.from == self.name => keys["dst"] = dst.into(),
                    _ => keys["dst"] = target.from.as_str().into(),
                }
            }
        }
        self.add_own_keys(rng, log, service, &mut keys);
        Operation::read(service, keys).expect("its keys are among these").expect("it is in the list")
    }

    /// Adds the keys of handles, scheduled messages, previews and mail.
    fn add_own_keys(&self, rng: &mut fastrand::Rng, log: &ReferenceLog, service: &str, keys: &mut Value) {
        let waiting = || {
            log.scheduled.last_of(channels::id_of(&log.chat, NameKind::User, &names::refer(self.name).ok()?)?)
        };
        match service {
            "keywords" => keys["keywords"] = json!(["orçamento", "C++"]),
            "interact" => *keys = json!({"kind": "open_home", "tab": "home", "bot": keys["title"]}),
            "show_view" => *keys = json!({"action": "publish", "to": keys["user"], "layout": "[]"}),
            "answer" => keys["claim"] = true.into(),
            "end_device" => keys["id"] = "older".into(),
            "free_handle" => keys["handle"] = HANDLE.into(),
            "handle" if keys["remove"] == false => keys["handle"] = HANDLE.into(),
            "schedule" => {
                keys[if rng.bool() { "dst" } else { "channel" }].take();
                // Everybody can write to themselves, so that few of these are refused.
                if keys["dst"].is_string() && rng.bool() {
                    keys["dst"] = self.name.into();
                }
                keys["also_to_channel"] = false.into();
                keys["target"] = waiting().filter(|_| rng.u8(..4) == 0).into();
                keys["at"] = timestamp::format(draw_time_to_send(rng, log)).into();
            }
            "unschedule" => keys["target"] = waiting().unwrap_or(1).into(),
            "repeat" => {
                let rule =
                    json!({"weekdays": [1, 2, 3, 4, 5, 6, 7], "time": "09:00", "time_zone": "Asia/Tokyo"});
                *keys = json!({"target": keys["target"], "rule": rule});
            }
            "any_hour" => *keys = json!({"channel": keys["channel"], "remove": keys["remove"]}),
            "profile_field" => *keys = json!({"field": "title", "value": keys["text"]}),
            "user_group" => {
                *keys =
                    json!({"id": GroupId::of_directory([7; 16]), "name": "sre", "remove": keys["remove"]});
            }
            "group_member" => {
                *keys = json!({"channel": keys["channel"], "user": keys["user"], "remove": keys["remove"]});
            }
            "tie" => {
                *keys = json!({"channel": keys["channel"], "source": "sso", "group": "sre", "remove": keys["remove"]});
            }
            "allow_notify_anyway" => keys["allowed"] = keys["earlier"].clone(),
            "hook_settings" => *keys = json!({"id": keys["id"]}),
            "add_preview" => keys["address"] = "https://example.org/".into(),
            "mail_invitation" | "test_mail" | "request_email" | "confirm_email" | "mail_choices" => {
                *keys = json!({"email": format!("{}@example.org", rng.u64(..)), "unread": rng.bool()});
            }
            _ => {}
        }
    }

    /// Returns an operation that makes somebody go, or gives them something to leave behind. Its author is this one, or an
    /// operator, who has no name.
    pub(super) fn draw_departure(
        &self,
        rng: &mut fastrand::Rng,
        log: &ReferenceLog,
        text: &str,
    ) -> (&'a str, Operation) {
        let mut pick = |names: &[&'a str]| names[rng.usize(..names.len())];
        let [user, other] = [(); 2].map(|()| pick(self.users));
        let channel = pick(self.channels);
        let (chat, name) = (&log.chat, names::refer(self.name).expect("it is a name"));
        let joined = rng
            .choice(channels::joined(chat, &name).map(|(_, it)| it).collect::<Vec<_>>())
            .unwrap_or(channel);
        let is_expelled =
            channels::id_of(chat, NameKind::User, &name).is_some_and(|id| chat.accounts.is_removed(id));
        let (service, keys) = match rng.u8(..24) {
            _ if !chat.accounts.has_account(&name) => ("login", json!({"hash": "$argon2id$"})),
            // Otherwise soon everybody would be expelled.
            ..8 if is_expelled => ("forget", json!({"user": self.name})),
            ..6 if accounts::is_admin(chat, &name) => ("remove", json!({"user": user})),
            // Under a name of its own, because the few common ones are soon taken.
            0..4 => {
                ("channel", json!({"channel": format!("sala {}", rng.u8(..)), "private": rng.u8(..4) > 0}))
            }
            4..12 => ("invite", json!({"channel": joined, "user": user})),
            12 | 13 => ("publish", json!({"channel": joined, "message": text})),
            14 | 15 => ("message", json!({"dst": user, "message": text})),
            16 => ("group", json!({"users": [user, other]})),
            17 => ("transfer", json!({"channel": joined, "user": user})),
            18 | 19 => ("leave", json!({"channel": joined})),
            20 => ("forget", json!({"user": self.name})),
            21 if log.last().is_multiple_of(2) => ("make_public", json!({"channel": joined})),
            _ => ("role", json!({"user": self.users[0], "admin": rng.u8(..6) > 0})),
        };
        let operation = Operation::read(service, keys).expect("its keys").expect("it is in the list");
        (if matches!(service, "role" | "make_public") { "" } else { self.name }, operation)
    }

    /// Returns one of the last messages that were written, even if it is deleted by now.
    pub(super) fn recent_message<'log>(
        &self,
        rng: &mut fastrand::Rng,
        log: &'log ReferenceLog,
        is_own: bool,
    ) -> Option<&'log Record> {
        let is_near = |record: &&Record| {
            let to = record.conversation().expect("it was delivered");
            let is_ours = [self.users, self.channels].concat().contains(&to.name());
            record.operation.text().is_some() && is_ours && (!is_own || record.from == self.name)
        };
        let recent: Vec<_> = log.messages().rev().map(|said| &said.record).filter(is_near).take(3).collect();
        rng.choice(recent).filter(|_| rng.u8(..10) > 0)
    }

    fn owned_channel(&self, chat: &ChatState) -> Option<&str> {
        let name = |display| names::refer(display).ok();
        self.channels.iter().copied().find(|channel| {
            let about = name(channel)
                .and_then(|channel| descriptions::channel_info(chat, name(self.name).as_ref(), &channel));
            about.is_some_and(|about| about.owner.as_deref() == Some(self.name))
        })
    }
}

/// Returns a time that is about to come, or on one machine also one that only a wrong clock reaches.
fn draw_time_to_send(rng: &mut fastrand::Rng, log: &ReferenceLog) -> WallTime {
    let soon = Duration::from_millis(rng.u64(..1500));
    if !log.is_one_machine {
        return log.chat.time().plus(soon);
    }
    log.true_time.now().plus(if rng.bool() { soon } else { Duration::from_hours(2) })
}
