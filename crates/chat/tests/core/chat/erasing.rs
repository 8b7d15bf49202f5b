//! What is refused, or has ended, leaves the log.

use std::time::Duration;

use papo_chat::preferences;
use papo_fuzz::samples::{name, operation};
use papo_protocol::clock::timestamp;
use papo_protocol::log::{ErasableData, Payload, RequestId};
use papo_protocol::{Operation, Refusal};

use super::*;

const HOUR: Duration = Duration::from_hours(1);

#[test]
fn a_message_to_a_mistyped_name_or_channel_is_erased() {
    for mut chat in [team_of_version(5), team()] {
        let refusals = [
            chat.tries("bia", "message", json!({"dst": "aan", "message": "segredo"})),
            chat.tries("bia", "publish", json!({"channel": "gerla", "message": "segredo"})),
            chat.tries("caio", "subject", json!({"channel": "cofre", "subject": "segredo"})),
        ];
        assert_eq!(refusals[..2], [Err(Refusal::NoSuchRecipient), Err(Refusal::NoSuchChannel)]);
        assert!(refusals[2].is_err() && !is_in_log(&chat, "segredo"));
    }
}

#[test]
fn no_operation_leaves_a_text_when_it_is_refused_or_repeated() {
    for service in Operation::WIRE_NAMES {
        let mut chat = team();
        let id = RequestId::Client("pedido".to_owned());
        // Without her session, nearly all are refused. The second attempt is a retry in any case.
        for attempt in 0..2 {
            let payload = Payload::from(operation(service, "novo", "bia", "segredo"));
            let outcome = chat.append(Some(&name("ana")), false, Some(id.clone()), payload);
            let entry = chat.tables.log.last().expect("it is logged");
            let kept =
                [ErasableData::Text, ErasableData::ChannelName].map(|what| entry.holds(what(entry.index)));
            assert!(attempt == 0 && outcome.is_ok() || kept == [false; 2], "{service}");
        }
    }
}

fn set_status(chat: &mut MemoryChat, text: &str, hours: u32) {
    let until = timestamp::format(chat.time.plus(hours * HOUR));
    chat.must("bia", "set_status", json!({"text": text, "until": until}));
}

#[test]
fn a_status_is_erased_when_it_ends_and_takes_no_successor_with_it() {
    let mut chat = team();
    set_status(&mut chat, "no médico", 1);
    assert_eq!(preferences::ended_statuses(&chat.state, chat.time).count(), 0);
    chat.time = chat.time.plus(HOUR);
    let on_its_way = preferences::ended_statuses(&chat.state, chat.time).map(Operation::from).collect();
    set_status(&mut chat, "de férias", 2);
    chat.log_all(on_its_way);
    assert_eq!(["no médico", "de férias"].map(|text| is_in_log(&chat, text)), [false, true]);

    chat.time = chat.time.plus(2 * HOUR);
    let mut deleted = chat.clone();
    deleted.must("bia", "forget", json!({}));
    chat.end_statuses();
    for chat in [chat, deleted] {
        assert!(!is_in_log(&chat, "de férias"));
        assert_eq!(preferences::ended_statuses(&chat.state, chat.time).count(), 0);
    }
}

#[test]
fn a_status_that_has_ended_before_an_upgrade_is_erased_once_that_is_finished() {
    let mut chat = team_of_version(5);
    set_status(&mut chat, "no médico", 1);
    chat.time = chat.time.plus(HOUR);
    assert_eq!(preferences::ended_statuses(&chat.state, chat.time).count(), 0);
    chat.append(None, false, None, Payload::RaiseClusterVersion(6)).expect("it is logged");
    chat.end_statuses();
    assert!(!is_in_log(&chat, "no médico"));
}

#[test]
fn a_lost_text_is_told_from_a_deleted_one_until_it_is_edited() {
    let mut chat = team();
    let [lost, deleted] = ["perdido", "apagado"].map(|text| say(&mut chat, "bia", "geral", text));
    reply(&mut chat, "bia", deleted);
    chat.must("bia", "delete", json!({"target": deleted}));
    let lose = |chat: &mut MemoryChat, entry: Index| chat.tables.log[entry as usize - 1].erase_text();
    let shown = |chat: &mut MemoryChat| {
        let page = page(chat, json!({"after": lost - 1}));
        Value::from_iter(list(&page["messages"]).iter().map(|it| json!([it["message"], it["text_lost"]])))
    };
    lose(&mut chat, lost);
    assert_eq!(shown(&mut chat), json!([[null, true], [null, null]]));
    let edit = chat.must("bia", "edit", json!({"target": lost, "message": "de novo"}));
    assert_eq!(shown(&mut chat), json!([["de novo", null], [null, null]]));
    lose(&mut chat, edit);
    assert_eq!(shown(&mut chat), json!([[null, true], [null, null]]));
}
