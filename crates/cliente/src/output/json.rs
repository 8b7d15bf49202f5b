//! JSON output, one object per line. `--help` describes the keys.

use papo_client::json::{answer, answer_keys, event, message, named, record_keys, said_keys, signal};
use papo_client::{ConversationName, Event, Record};
use papo_markup::Emoji;
use serde_json::{Map, Value, json};

use super::clean;
use crate::command::ReadHistory;
use crate::controller::Notice;
use crate::transfer::Progress;

pub(super) fn tell(notice: &Notice) -> Option<String> {
    let object = match notice {
        Notice::Connected { .. } => event(&Event::Connected),
        Notice::Lost { .. } => event(&Event::Lost),
        Notice::LoggedIn { user } => event(&Event::LoggedIn { user: user.clone() }),
        Notice::Unavailable(why) => event(&Event::Unavailable(why.clone())),
        Notice::SessionRejected(why) => event(&Event::SessionRejected(why.clone())),
        Notice::Restored(upto) => event(&Event::Restored { upto: *upto }),
        Notice::Following(channel) => event(&Event::Following { channel: channel.clone(), after: 0 }),
        Notice::Unfollowed { channel, .. } => event(&Event::Unfollowed { channel: channel.clone(), upto: 0 }),
        Notice::CaughtUp { index, missed, .. } => event(&Event::CaughtUp { upto: *index, missed: *missed }),
        Notice::Message { shown, .. } => {
            let mut object = message(shown);
            file_keys(&shown.record).into_iter().for_each(|(key, value)| object[key] = value);
            object
        }
        Notice::Signal(received) => signal(received),
        Notice::Reply(answered) => answer(answered),
        Notice::LoggedOut { user } => json!({ "event": "logout", "user": user }),
        Notice::Entered { channel, .. } => json!({ "event": "entered", "channel": channel }),
        Notice::Pending { late: true, .. }
        | Notice::Remark(_)
        | Notice::Channels { .. }
        | Notice::Page { .. }
        | Notice::Controls(..)
        | Notice::Followed(_)
        | Notice::Mentioned(_)
        | Notice::Hits { .. }
        | Notice::People(_)
        | Notice::Tokens { .. }
        | Notice::Member { .. }
        | Notice::Expired(_)
        | Notice::Welcome(_)
        | Notice::Unread(_) => return None,
        Notice::Pending { request, own, late: false } => {
            let mut keys = said_keys(own);
            keys.extend(file_keys(own));
            keys.insert("request_id".to_owned(), request.as_str().into());
            keys.insert("service".to_owned(), own.operation.wire_name().into());
            named("pending", keys)
        }
        Notice::Answered { answered, own, .. } => {
            let said = own.as_deref().filter(|own: &&Record| own.operation.text().is_some());
            let mut keys = answer_keys(answered);
            keys.extend(said.into_iter().flat_map(|own| [said_keys(own), file_keys(own)]).flatten());
            named("answer", keys)
        }
        Notice::Link { index, link } => json!({ "event": "link", "index": index, "link": link }),
        Notice::Emoji(found) => {
            let keys =
                |it: &Emoji| json!({ "emoji": it.emoji, "name": it.name, "shortcodes": it.shortcodes });
            json!({ "event": "emoji", "emoji": found.iter().map(keys).collect::<Vec<_>>() })
        }
        Notice::History(ReadHistory { of, messages, more, .. }) => {
            let (key, name) = match of {
                ConversationName::Channel(channel) => ("channel", channel),
                ConversationName::User(user) => ("with", user),
            };
            let keys = |record| record_keys(record).into_iter().chain(file_keys(record)).collect();
            let messages: Vec<_> = messages.iter().map(keys).map(Value::Object).collect();
            json!({ "event": "history", key: name, "messages": messages, "more": more })
        }
        Notice::Invitation { user, invitation } => {
            json!({ "event": "invitation", "user": user, "invitation": invitation.reveal() })
        }
        Notice::Progress { number, progress: Progress { is_upload, name, bytes, size }, .. } => {
            let event = if *is_upload { "uploading" } else { "downloading" };
            json!({ "event": event, "transfer": number, "name": name, "bytes": bytes, "size": size })
        }
        Notice::Saved { number, file, path } => {
            json!({ "event": "saved", "transfer": number, "file": file, "path": path.to_string_lossy() })
        }
        Notice::Cancelled { number, .. } => json!({ "event": "cancelled", "transfer": number }),
        Notice::TransferFailed { number, problem, .. } => {
            json!({ "event": "error", "text": problem.text, "transfer": number, "reason": problem.reason })
        }
        Notice::Warning(text) => json!({ "event": "warning", "text": text }),
        Notice::Mistake(text) => json!({ "event": "error", "text": text }),
    };
    Some(clean::json(&object.to_string()))
}

/// The keys of a message with files. Programs that read only `text` find their names and links there.
fn file_keys(record: &Record) -> Map<String, Value> {
    let files: Vec<_> = record.files().collect();
    if files.is_empty() {
        return Map::new();
    }
    let keys = [
        ("text", json!(record.text_with_links())),
        ("caption", json!(record.text())),
        ("files", json!(files)),
    ];
    keys.into_iter().map(|(key, value)| (key.to_owned(), value)).collect()
}

#[cfg(test)]
mod tests {
    use papo_client::operation::{Join, SendMessage, SendToChannel};
    use papo_client::{Answered, Failure, Refusal, RequestId, RequestOutcome};
    use papo_protocol::log::Text;

    use super::*;
    use crate::language::Both;
    use crate::output::tests::{record, shown};

    fn object(notice: &Notice) -> Value {
        serde_json::from_str(&tell(notice).expect("it is told")).expect("it is JSON")
    }

    #[test]
    fn every_event_is_one_line_with_its_type() {
        let own = record("ana", SendMessage::new("bia".into(), "um\ndois\u{9b}".into())).into();
        let pending = Notice::Pending { request: RequestId::from("one"), own, late: false };
        let line = tell(&pending).expect("it is told");
        assert_eq!(
            line,
            r#"{"event":"pending","request_id":"one","service":"message","text":"um\ndois\u009b","to":"bia"}"#
        );
    }

    #[test]
    fn an_erased_text_is_null() {
        let erased = SendToChannel::new("geral".into(), Text::Erased([0; 16]));
        let told = object(&shown(record("bia", erased), ConversationName::Channel("geral".to_owned())));
        assert_eq!((&told["event"], &told["channel"]), (&"message".into(), &"geral".into()));
        assert_eq!(told.get("text"), Some(&Value::Null));
    }

    #[test]
    fn other_operations_include_their_fields() {
        let told = object(&shown(
            record("bia", Join { channel: "geral".into() }),
            ConversationName::Channel("geral".to_owned()),
        ));
        assert_eq!((&told["event"], &told["service"]), (&"happened".into(), &"join".into()));
        assert_eq!((&told["channel"], told.get("text")), (&"geral".into(), None));
    }

    #[test]
    fn a_failure_includes_its_reason() {
        let service = papo_client::Service::USERS;
        let answered = Answered {
            request: RequestId::from("one"),
            service,
            seen: 0,
            index: 9,
            outcome: RequestOutcome::Refused(Failure::new(service, Refusal::NoSuchChannel.into())),
        };
        let told = object(&Notice::Answered {
            answered: Box::new(answered),
            own: None,
            failed: Both("", ""),
            hint: None,
        });
        assert_eq!(told["outcome"], "refused");
        assert_eq!(told["reason"], "no_such_channel");
        assert_eq!(told["description"], "Canal não existe.");
    }
}
