//! The fallback, against a servidor that has only the reads of release 2ec15c8.

use papo_client::operation::{DeleteMessage, SendToChannel, SetSubject};
use papo_client::{ChannelInfo, Failure, HistoryPage, Operation, Record, Refusal, json};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::Text;
use papo_wire::reply::Message;
use serde_json::{Value, json};

use super::*;

/// The channel `Geral`, which Ana owns. Its records have the indices from 1 on.
#[derive(Default)]
struct Servidor {
    records: Vec<Record>,
    /// Whether somebody posts after each read.
    is_busy: bool,
}

impl Servidor {
    fn with_messages(count: usize) -> Self {
        let mut servidor = Self::default();
        (0..count).for_each(|_| servidor.post("oi"));
        servidor
    }

    fn add(&mut self, operation: impl Into<Operation>) {
        self.records.push(Record {
            index: self.records.len() as u64 + 1,
            time: WallTime::UNIX_EPOCH,
            clock: Lamport::default(),
            from: "ana".to_owned(),
            operation: operation.into(),
            request_id: None,
        });
    }

    fn post(&mut self, text: &str) {
        self.add(SendToChannel::new("Geral".into(), text.into()));
    }

    fn delete(&mut self, target: u64) {
        self.records[target as usize - 1].operation =
            SendToChannel::new("Geral".into(), Text::Erased([0; 16])).into();
        self.add(DeleteMessage::new(target));
    }

    fn read(&self, query: &Query) -> Result<Answer, Reason> {
        match query {
            Query::Channels(_) => Ok(Answer::Channels(vec!["Geral".to_owned(), "obras".to_owned()])),
            Query::About(about) if about.channel.display() != "geral" => Err(Refusal::NoSuchChannel.into()),
            Query::About(_) => {
                let (channel, owner) = ("Geral".to_owned(), Some("ana".to_owned()));
                Ok(Answer::About(Box::new(ChannelInfo { channel, owner, ..ChannelInfo::default() })))
            }
            Query::History(query) => {
                let range = query.after.unwrap_or(0) + 1..query.before.unwrap_or(u64::MAX);
                let records = self.records.iter().filter(|record| range.contains(&record.index));
                let mut messages: Vec<_> =
                    records.map(|it| Message { record: it.clone(), previous: None }).collect();
                let excess = messages.len().saturating_sub(query.limit.get());
                messages.drain(if query.after.is_some() {
                    messages.len() - excess..messages.len()
                } else {
                    0..excess
                });
                Ok(Answer::History(HistoryPage { messages, more: excess > 0 }))
            }
            _ => Err(Reason::UnknownService),
        }
    }

    /// Returns the event that answers a request of a page.
    fn answer(&mut self, fallback: &mut Fallback, request: &Value) -> Value {
        let (mut request, mut ask) = json::ask(&request.to_string()).expect("it is valid");
        fallback.asked(&request, &ask);
        loop {
            let (Ask::Read(query), service) = (&ask, ask.service()) else { panic!("{ask:?} is no read") };
            let refused = |reason| RequestOutcome::Refused(Failure::new(service, reason));
            let outcome = self.read(query).map_or_else(refused, RequestOutcome::Stored);
            let answered = Answered { request, service, seen: 0, index: self.records.len() as u64, outcome };
            if self.is_busy {
                self.post("mais");
            }
            match fallback.filter(Event::Answered(answered)) {
                ControlFlow::Break(next) => (request, ask) = next,
                ControlFlow::Continue(event) => {
                    assert!(fallback.open.is_empty());
                    return json::event(&event);
                }
            }
        }
    }

    /// Returns Bia's page of the channel, with further keys in the request.
    fn page(&mut self, mut keys: Value) -> Value {
        (keys["service"], keys["channel"]) = ("messages".into(), "geral".into());
        self.answer(&mut fallback_of("bia"), &keys)
    }
}

fn fallback_of(user: &str) -> Fallback {
    let mut fallback = Fallback::default();
    assert!(fallback.filter(Event::LoggedIn { user: user.to_owned() }).is_continue());
    fallback
}

fn indices(list: &Value) -> Vec<u64> {
    list.as_array().expect("it is a list").iter().filter_map(|item| item["index"].as_u64()).collect()
}

#[test]
fn pages_are_read_in_every_direction() {
    let mut servidor = Servidor::with_messages(9);
    for (keys, expected, older, newer) in [
        (json!({}), 1..=9, false, false),
        (json!({ "limit": 9 }), 1..=9, false, false),
        (json!({ "limit": 3 }), 7..=9, true, false),
        (json!({ "limit": 3, "before": 4 }), 1..=3, false, true),
        (json!({ "limit": 3, "after": 2 }), 3..=5, true, true),
        (json!({ "after": 0 }), 1..=9, false, false),
        (json!({ "after": 2, "before": 5 }), 3..=4, true, false),
        (json!({ "limit": 4, "around": 5 }), 4..=7, true, true),
        (json!({ "limit": 4, "around": 9 }), 6..=9, true, false),
        (json!({ "limit": 4, "around": 1 }), 1..=4, false, true),
    ] {
        let page = servidor.page(keys.clone());
        assert_eq!(indices(&page["messages"]), Vec::from_iter(expected), "{keys}");
        assert_eq!((&page["older"], &page["newer"]), (&older.into(), &newer.into()), "{keys}");
        assert_eq!((&page["event"], &page["channel"]), (&"messages".into(), &"Geral".into()));
    }
}

#[test]
fn deletions_do_not_hide_older_messages() {
    let mut servidor = Servidor::with_messages(63);
    (4..=63).for_each(|target| servidor.delete(target));
    let page = servidor.page(json!({ "limit": 2 }));
    assert_eq!((indices(&page["messages"]), indices(&page["events"])), (vec![2, 3], vec![]));
    assert_eq!(page["more"], true);
}

#[test]
fn a_page_has_nothing_newer_than_its_index() {
    let mut servidor = Servidor { is_busy: true, ..Servidor::with_messages(3) };
    let page = servidor.page(json!({ "around": 2 }));
    assert_eq!(indices(&page["messages"]).last().copied(), page["index"].as_u64());
}

#[test]
fn each_event_is_on_one_page_and_mentions_are_found() {
    let mut servidor = Servidor::default();
    for text in ["oi", "@Bia"] {
        servidor.add(SetSubject { channel: "Geral".into(), subject: Some("obras".into()) });
        servidor.post(text);
    }
    let newest = servidor.page(json!({ "limit": 1 }));
    assert_eq!((&newest["messages"][0]["mentions"], &newest["events"]), (&json!(["bia"]), &json!([])));
    let older = servidor.page(json!({ "limit": 1, "before": 4 }));
    assert_eq!(indices(&older["events"]), [1, 3]);
    assert_eq!((&older["events"][0]["subject"], &older["events"][0]["by"]), (&"obras".into(), &"ana".into()));
}

#[test]
fn owners_and_administrators_moderate_only_channels() {
    let may = |user, is_admin, key: &str, name: &str| {
        let mut fallback = fallback_of(user);
        fallback.set_admin(is_admin);
        Servidor::default().answer(&mut fallback, &json!({ "service": "messages", key: name }))["may"].take()
    };
    let moderator =
        json!({ "own": ["delete"], "others": ["delete"], "here": ["post", "subject", "invite", "remove"] });
    assert_eq!(may("ana", false, "channel", "geral"), moderator);
    assert_eq!(may("bia", true, "channel", "geral"), moderator);
    assert_eq!(
        may("bia", false, "channel", "geral"),
        json!({ "own": ["delete"], "others": [], "here": ["post", "subject"] })
    );
    assert_eq!(may("bia", true, "with", "ana"), json!({ "own": ["delete"], "others": [], "here": ["post"] }));
}

#[test]
fn refusals_name_the_service_that_the_page_asked_for() {
    for (request, reason) in [
        (json!({ "service": "messages", "channel": "outro" }), "no_such_channel"),
        (json!({ "service": "messages", "channel": "geral", "thread": 1 }), "unknown_service"),
    ] {
        let answer = Servidor::default().answer(&mut fallback_of("bia"), &request);
        assert_eq!((&answer["service"], &answer["reason"]), (&"messages".into(), &reason.into()));
    }
}

#[test]
fn the_directory_comes_from_the_list_of_channels() {
    let mut fallback = fallback_of("bia");
    assert!(fallback.filter(Event::Following { channel: "obras".to_owned(), after: 0 }).is_continue());
    let answer = Servidor::default().answer(&mut fallback, &json!({ "service": "directory" }));
    let entry = |channel, joined| json!({ "channel": channel, "private": false, "archived": false, "group": false, "joined": joined, "members": 0 });
    assert_eq!(answer["event"], "directory");
    assert_eq!(answer["channels"], json!([entry("Geral", false), entry("obras", true)]));
}
