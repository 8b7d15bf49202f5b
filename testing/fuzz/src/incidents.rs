//! Reports of hooks, what repeats, and the ways to reach somebody who is silenced.

use std::time::Duration;

use papo_chat::reports::{self, ReportWrite, SilenceWrite};
use papo_chat::schedule;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::operation::{Report, ReportFields, Wording};
use papo_protocol::{Operation, Refusal, ReportedState, Severity};
use serde_json::{Value, json};

use crate::MemoryChat;
use crate::apps::write;
use crate::chat::USERS;
use crate::samples::name;

pub(crate) const SERVICES: [&str; 8] = [
    "report",
    "hook_settings",
    "test_push",
    "any_hour",
    "allow_notify_anyway",
    "notify_anyway",
    "repeat",
    "next_time",
];

impl MemoryChat {
    /// Does what a servidor does with the report of a hook that posts as `author`.
    pub fn report(&mut self, author: &str, report: ReportFields) -> Result<(), Refusal> {
        let mut has_written = false;
        while let Some(write) = reports::next_write(&self.state, &report) {
            self.log_for_report(write)?;
            has_written = true;
        }
        if !has_written {
            let note = Report(Box::new(ReportFields { english: None, portuguese: None, ..report }));
            self.append(Some(&name(author)), true, None, Operation::from(note).into())?;
        }
        Ok(())
    }

    /// Logs one write of a report. Its text mentions nobody by itself.
    pub fn log_for_report(&mut self, write: ReportWrite) -> Result<Index, Refusal> {
        let author = self.state.accounts.account_name(write.author);
        self.append(Some(&author), true, None, write.payload(&self.state, |_| {}))
    }

    /// Logs what the watch of a coordinator has found.
    pub fn log_for_silence(&mut self, write: SilenceWrite) -> Result<Index, Refusal> {
        match write {
            SilenceWrite::Post(write) => self.log_for_report(*write),
            SilenceWrite::Measure { author, report } => {
                let author = self.state.accounts.account_name(author);
                self.append(Some(&author), true, None, Operation::from(report).into())
            }
        }
    }

    /// Logs the next times of what repeats, as a coordinator does.
    pub fn log_next_times(&mut self) {
        for (user, next) in schedule::next_times(&self.state, self.time).collect::<Vec<_>>() {
            let author = self.state.accounts.account_name(user);
            self.append(Some(&author), true, None, Operation::from(next).into())
                .expect("it is never refused");
        }
    }
}

pub(crate) fn act(
    chat: &mut MemoryChat,
    service: &str,
    [author, user]: [&str; 2],
    channel: &str,
    random: &mut fastrand::Rng,
) {
    if chat.state.cluster.cluster_version() < 6 {
        return;
    }
    let keys = match service {
        "report" | "hook_settings" => return with_hook(chat, service, user, channel, random),
        "repeat" | "next_time" => return repeat(chat, service, author, random),
        "any_hour" if random.bool() => json!({"channel": channel, "remove": random.u8(..4) == 0}),
        "any_hour" => json!({"with": user, "remove": random.u8(..4) == 0}),
        "notify_anyway" => {
            let target = write(
                chat,
                author,
                "message",
                &json!({"dst": user, "message": format!("texto {}", random.u32(..))}),
            );
            json!({"target": target.unwrap_or(1), "user": user})
        }
        _ => json!({"allowed": random.bool()}),
    };
    write(chat, author, service, &keys);
}

fn newest_hook(chat: &mut MemoryChat) -> Option<Value> {
    let tokens = chat.ask("", "tokens", json!({})).ok()?;
    tokens["tokens"].as_array()?.iter().rfind(|token| token["channel"].is_string()).cloned()
}

fn with_hook(chat: &mut MemoryChat, service: &str, user: &str, channel: &str, random: &mut fastrand::Rng) {
    // Chance alone seldom makes a hook first.
    if newest_hook(chat).is_none() {
        let keys = json!({"channel": channel, "name": "alertas"});
        USERS.into_iter().find_map(|author| write(chat, author, "hook", &keys));
    }
    let Some(hook) = newest_hook(chat) else { return };
    let (id, account) = (hook["id"].as_u64().expect("an id"), hook["user"].as_str().expect("a name"));
    if service == "hook_settings" {
        let keys = json!({"id": id, "notify": Vec::from_iter(random.bool().then_some(user)), "expect_every": random.u32(1..1000)});
        USERS.into_iter().find_map(|author| write(chat, author, service, &keys));
        return;
    }
    let severities = [Severity::Resolved, Severity::Info, Severity::Critical];
    let state = ReportedState {
        key: random.u64(1..3),
        severity: severities[random.usize(..severities.len())],
        digest: random.u64(..1 << 52),
        opens_thread: random.bool(),
        ..ReportedState::default()
    };
    let [message, history] = [(); 2].map(|()| format!("texto {}", random.u32(1 << 16..)).into());
    let english = Some(Wording { message, history });
    let report = ReportFields { hook: id, state: Some(state), english, ..ReportFields::default() };
    // The second one is a repeat. Both are refused if the channel is archived.
    for _ in 0..2 {
        chat.report(account, report.clone()).ok();
    }
}

fn repeat(chat: &mut MemoryChat, service: &str, author: &str, random: &mut fastrand::Rng) {
    let target = if service == "next_time" {
        let Some(message) = chat.records().rfind(|it| it.text().is_some()) else { return };
        let keys = json!({"target": message.index, "remind_at": timestamp::format(chat.time)});
        write(chat, author, "save", &keys).map(|_| message.index)
    } else {
        let at = timestamp::format(chat.time.plus(Duration::from_hours(24)));
        write(
            chat,
            author,
            "schedule",
            &json!({"dst": author, "message": format!("texto {}", random.u32(..)), "at": at}),
        )
    };
    let rule = json!({"weekdays": [random.u8(1..8)], "time": "09:00", "time_zone": "Asia/Tokyo"});
    write(chat, author, "repeat", &json!({"target": target.unwrap_or(1), "rule": rule}));
    if random.u8(..4) == 0 {
        write(chat, author, "repeat", &json!({"target": target.unwrap_or(1)}));
    }
    chat.remind();
    chat.log_next_times();
}
