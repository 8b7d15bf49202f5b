//! Nothing that a guest receives depends on what they may not see.
//!
//! Two chats get the same requests in the guest's channels. In one, much else goes on. The other gets empty entries instead, so
//! that indices and clocks agree, and the guest's answers can be compared whole.

use papo_fuzz::MemoryChat;
use papo_protocol::log::{Index, Payload};
use serde_json::{Value, json};

use crate::permissions::{add_the_rest, fill, rows, team};
use crate::servidor::{CLIENT, OPEN, ask, send, session};

struct Worlds {
    busy: MemoryChat,
    quiet: MemoryChat,
    values: Value,
    hidden_messages: Vec<Index>,
    hidden_files: Vec<Value>,
    random: fastrand::Rng,
}

impl Worlds {
    fn pick(&mut self, names: &[&'static str]) -> &'static str {
        self.random.choice(names).unwrap()
    }

    /// Values for the table's placeholders, each of which is hidden from the guest with this probability.
    fn draw(&mut self, hidden: f32) -> Value {
        let (user, channel) = (self.pick(&["zeca", "dora"]), self.pick(&["praca", "cofre", "nova"]));
        let target = *self.random.choice(&self.hidden_messages).unwrap();
        let others = json!({
            "user": user, "bot": user, "channel": channel, "target": target, "notice": target, "hook": 1,
            "link": self.busy.record(target).unwrap().link(), "file": self.random.choice(&self.hidden_files),
            "text": format!("oi @gil @all @{user}"),
            "query": self.random.choice([format!("from:{user}"), format!("in:{channel}"), format!("in:@{user}")]),
        });
        let mut values = self.values.clone();
        for (key, value) in others.as_object().unwrap().iter().filter(|_| self.random.f32() < hidden) {
            values[key] = value.clone();
        }
        values
    }

    fn post_out_of_sight(&mut self) {
        let (user, channel) = (self.pick(&["zeca", "olga"]), self.pick(&["praca", "cofre"]));
        let [file, picture] =
            [user, "zeca"].map(|user| json!(self.busy.upload(user, "oi.gif", b"GIF", true).ok()));
        let text = format!("oi @gil @all {}", self.pick(&["apples aples", "pears paers", "plums"]));
        let message = json!({"channel": channel, "dst": "mara", "message": text, "files": [file]});
        if ["publish", "message"]
            .iter()
            .any(|service| ask(&mut self.busy, user, service, message.clone()).is_ok())
        {
            self.hidden_messages.push(self.busy.state.last_applied());
        }
        let _ = ask(&mut self.busy, "zeca", "avatar", json!({"file": picture}));
        self.hidden_files.extend([file, picture]);
    }

    fn act_out_of_sight(&mut self) {
        let rows: Vec<_> =
            rows().filter(|[.., keys]| !keys.contains("avisos") && !keys.contains("gil")).collect();
        let ([_, service, keys], mut values) = (self.random.choice(rows).unwrap(), self.draw(1.0));
        let is_in_a_channel = ["$channel", "$target", "dst"].iter().any(|key| keys.contains(key));
        let author =
            self.pick(if is_in_a_channel { &["zeca", "olga", "olga", "ana"] } else { &["zeca", "dora"] });
        if author == "zeca" && ["message", "typing", "group", "profile"].contains(&service) {
            values["user"] = "gil".into();
        }
        let _ = ask(&mut self.busy, author, service, fill(keys, &values));
    }

    fn align(&mut self) {
        let last = self.busy.state.last_applied().max(self.quiet.state.last_applied());
        for chat in [&mut self.busy, &mut self.quiet] {
            while chat.state.last_applied() < last {
                chat.append(None, false, None, Payload::Noop).unwrap();
            }
        }
    }
}

/// The records and the signals that have reached the guest's topics since this entry.
fn events(chat: &mut MemoryChat, since: Index) -> Value {
    let sync = ask(chat, "gil", "sync", json!({"since": 0})).unwrap();
    chat.accepted.iter().filter(|it| it.index > since).for_each(|it| chat.live.announce(&chat.state, it));
    let mut signals = chat.live.signals.take_signals();
    signals.retain(|(topic, _)| sync["topics"].as_array().unwrap().contains(&json!(topic)));
    json!([sync, signals])
}

#[test]
fn nothing_that_a_guest_receives_depends_on_what_they_may_not_see() {
    for seed in 0..papo_fuzz::seed_count(12) {
        let ((chat, values), random) = (team(), fastrand::Rng::with_seed(seed));
        let (hidden_messages, hidden_files) = Default::default();
        let mut worlds =
            Worlds { busy: chat.clone(), quiet: chat, values, hidden_messages, hidden_files, random };
        add_the_rest(&mut worlds.busy);
        for round in 0..4 {
            let since = worlds.quiet.state.last_applied();
            worlds.post_out_of_sight();
            (0..60).for_each(|_| worlds.act_out_of_sight());
            worlds.align();
            for chat in [&mut worlds.busy, &mut worlds.quiet] {
                for service in ["channel", "invite"] {
                    chat.must("eva", service, json!({"channel": format!("sala {round}"), "user": "gil"}));
                }
                ask(chat, "eva", "publish", json!({"channel": "geral", "message": "oi @gil"})).unwrap();
                ask(chat, "mara", "message", json!({"dst": "gil", "message": "oi"})).unwrap();
                for text in ["pears", "apples"] {
                    ask(chat, "eva", "publish", json!({"channel": "geral", "message": text})).unwrap();
                }
            }
            // The visible words are equally rare, so one hidden use would change their order, or prevent a correction.
            for query in ["apples pears", "aples paers", "oi plmus"] {
                let [busy, quiet] = [&mut worlds.busy, &mut worlds.quiet]
                    .map(|chat| ask(chat, "gil", "ranked_search", json!({"query": query})).unwrap());
                assert!(quiet["messages"][1].is_object(), "{query}");
                assert_eq!(busy, quiet, "seed {seed}: {query}");
            }
            assert_eq!(events(&mut worlds.busy, since), events(&mut worlds.quiet, since), "seed {seed}");
            for [_, service, template] in rows() {
                let mut keys = fill(template, &worlds.draw(0.6));
                keys["session"] = session(&worlds.busy, "gil");
                let access = if worlds.random.bool() { CLIENT } else { OPEN };
                let [busy, quiet] = [&worlds.busy, &worlds.quiet].map(|chat| {
                    let mut chat = chat.clone();
                    let answer = send(&mut chat, access, service, keys.clone());
                    answer.map(|answer| json!([answer, chat.records().next_back()]))
                });
                assert_eq!(busy, quiet, "seed {seed}: {service} {keys}");
            }
        }
    }
}

#[test]
fn the_session_of_a_guest_never_reads_as_a_stranger_would() {
    let (mut chat, _) = team();
    let gil = session(&chat, "gil");
    assert!(send(&mut chat, OPEN, "users", json!({"session": gil, "user": "eva"})).is_err());
    chat.must("ana", "deactivate", json!({"user": "gil"}));
    assert!(send(&mut chat, OPEN, "history", json!({"session": gil, "channel": "geral"})).is_err());
}
