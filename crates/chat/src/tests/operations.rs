//! What holds for every operation in the list, including later additions.

use papo_protocol::log::Entry;
use papo_protocol::{CLUSTER_VERSION, GroupId, Operation};
use serde_json::{Value, json};

use super::support::{Chat, channel, client_id, text_of};

/// All texts that users write in the samples.
const TEXTS: [&str; 5] =
    ["Fulana", "Canal de fulana", "Beltrano", "segredo de fulana", "$argon2id$feito da senha de fulana"];

/// One of each operation.
fn samples() -> impl Iterator<Item = Operation> {
    let fields = json!({
        "channel": TEXTS[1], "dst": TEXTS[2], "user": TEXTS[2], "message": TEXTS[3], "subject": TEXTS[3], "target": 1, "hash": TEXTS[4],
        "emoji": "👍", "title": TEXTS[1], "name": TEXTS[1], "users": [TEXTS[2]], "reply_to": 1, "mentions": [TEXTS[2]],
        "markers": [{"channel": TEXTS[1], "upto": 1, "users": [TEXTS[2]]}],
        "display_name": TEXTS[3], "display_key": TEXTS[3], "admin": true, "issuer": TEXTS[3], "id": 7, "secret": TEXTS[3], "level": "all",
        "endpoint": TEXTS[3], "p256dh": TEXTS[3], "auth": TEXTS[3], "language": TEXTS[3], "page": TEXTS[3], "signing_key": TEXTS[3],
        "file": "000000000000f11e", "offset": 0, "data": b"GIF", "days": 30, "text": TEXTS[3], "time_zone": TEXTS[3],
        "guest_of": [TEXTS[1]], "email": TEXTS[3], "user_name": TEXTS[3], "external_id": TEXTS[3], "attributes": TEXTS[3], "identity": "07",
        "action": "export", "source": "07",
    });
    // The macro takes only so many keys.
    let more = json!({"state": "deleted", "other": TEXTS[2], "same": true, "key": TEXTS[3], "traces": TEXTS[3], "place": "/a", "off": true});
    let of_apps = json!({
        "controls": TEXTS[3], "caption": TEXTS[3], "blocks": TEXTS[3], "description": TEXTS[3], "action_id": TEXTS[3],
        "block_id": TEXTS[3], "option": TEXTS[3], "control": TEXTS[3], "interaction": 1, "upto": 1,
    });
    let everyday = json!({
        "handle": TEXTS[2], "address": TEXTS[3], "writer": 1, "refusal": "Denied", "happening": "sent", "people": [1],
        "keywords": [TEXTS[3], TEXTS[2]], "answerer": 1, "seconds": 90, "missed": [TEXTS[2]], "allowed": true,
    });
    let fields: Value = [fields, more, of_apps, everyday]
        .iter()
        .filter_map(|it| it.as_object())
        .flat_map(Clone::clone)
        .collect();
    Operation::WIRE_NAMES.iter().map(move |wire_name| {
        let mut fields = fields.clone();
        if *wire_name == "upload" {
            fields["id"].take();
        }
        if wire_name.contains("mail") {
            fields["language"] = json!("en");
        }
        if wire_name.starts_with("bot_") {
            fields["bot"] = json!(TEXTS[2]);
            fields["prompts"] = json!([{"title": TEXTS[3], "message": TEXTS[3]}]);
            fields["shortcuts"] =
                json!([{"type": "global", "callback_id": "a", "name": TEXTS[3], "description": TEXTS[3]}]);
        }
        if ["interact", "show_view", "answer"].contains(wire_name) {
            fields["kind"] = json!("submit");
            fields["action"] = json!("open");
            for key in [
                "values",
                "callback_id",
                "details",
                "source",
                "layout",
                "submit",
                "close",
                "errors",
                "options",
            ] {
                fields[key] = json!(TEXTS[3]);
            }
        }
        if ["report", "hook_key"].contains(wire_name) {
            fields["hook"] = json!(7);
            fields["state"] = json!({"key": 5});
            fields["english"] = json!({"message": TEXTS[3], "history": TEXTS[3]});
        }
        if *wire_name == "hook_settings" {
            fields["notify"] = json!([TEXTS[2]]);
            fields["language"] = json!("en");
        }
        if ["profile_field", "user_group", "sso_groups", "tie"].contains(wire_name) {
            (fields["field"], fields["value"]) = (json!("title"), json!(TEXTS[3]));
            (fields["source"], fields["group"]) = (json!("scim"), json!(TEXTS[3]));
            (fields["groups"], fields["id"]) = (json!([TEXTS[3]]), json!(GroupId::of_directory([7; 16])));
        }
        if *wire_name == "next_time" {
            fields["at"] = json!(1);
        }
        if *wire_name == "repeat" {
            fields["rule"] = json!({"weekdays": [1], "time": "09:00", "time_zone": TEXTS[3]});
        }
        if *wire_name == "status_ended" {
            fields["person"] = json!(1);
        }
        if *wire_name == "device_listed" {
            fields["label"] = json!(TEXTS[3]);
        }
        if *wire_name == "past_act" {
            fields["source"] = json!("person");
        }
        if *wire_name == "end_device" {
            fields["id"] = json!("older");
        }
        if *wire_name == "working_hours" {
            fields["days"] = json!([1]);
        }
        if ["command", "run_command", "skip_backlog", "press"].contains(wire_name) {
            // The name of a command is no user's text.
            fields["name"] = json!("deploy");
            fields["bot"] = json!(TEXTS[2]);
        }
        let sample = Operation::read(wire_name, &fields);
        let sample =
            sample.unwrap_or_else(|missing| panic!("{wire_name} needs one more field here: {missing}"));
        sample.expect("what is in the list can be read")
    })
}

/// The same, as entries of a log that has not introduced any name yet.
fn entries() -> impl Iterator<Item = Entry> {
    samples().map(|operation| {
        let mut chat = Chat::founded();
        chat.apply(TEXTS[0], client_id("1"), operation);
        chat.log.pop().expect("just written")
    })
}

#[test]
fn an_operation_is_read_back_from_the_fields_that_it_writes() {
    for operation in samples() {
        let fields: Value = serde_json::to_value(operation.fields()).expect("fields are plain data");
        assert_eq!(Operation::read(operation.wire_name(), fields).expect("it wrote them"), Some(operation));
    }
}

/// A text that is not among the fields is neither checked nor salted, and cannot be erased.
#[test]
fn the_text_of_an_operation_is_the_field_that_is_erased() {
    for mut operation in samples() {
        if let Some(mut text) = operation.text().cloned() {
            assert_eq!(text_of(&mut operation), Some(&mut text));
        }
    }
}

#[test]
fn an_entry_without_plaintexts_contains_no_user_text() {
    for mut entry in entries() {
        let whole = entry.clone();
        let plaintexts = entry.take_plaintexts();
        let kept = rmp_serde::to_vec(&entry).expect("an entry is plain data");
        for text in TEXTS.iter().flat_map(|text| [text.to_string(), text.to_lowercase()]) {
            let found = kept.windows(text.len()).any(|bytes| bytes == text.as_bytes());
            assert!(!found, "{text} is in {whole:?}");
        }
        assert!(entry.restore_plaintexts(plaintexts));
        entry.set_bytes(whole.chunk().and_then(|chunk| chunk.data.clone()));
        assert_eq!(entry, whole);
    }
}

/// This covers names in requests, ids in the log, and entries whose plaintexts are stored apart.
#[test]
fn what_servidores_and_disks_write_of_an_operation_is_read_back() {
    let requested =
        samples().map(|operation| Entry { payload: operation.into(), ..Chat::founded().log.remove(0) });
    for mut entry in requested.chain(entries()) {
        for _ in 0..2 {
            let written = rmp_serde::to_vec(&entry).expect("an entry is plain data");
            assert_eq!(rmp_serde::from_slice::<Entry>(&written).expect("it was just written"), entry);
            entry.take_plaintexts();
        }
    }
}

#[test]
fn plaintexts_of_another_entry_are_not_restored() {
    let (mut one, mut other) = (Chat::founded(), Chat::founded());
    one.apply("ana", None, channel("geral"));
    other.apply("ana", None, channel("ajuda"));
    let plaintexts = other.log[1].take_plaintexts();
    let mut entry = one.log[1].clone();
    entry.take_plaintexts();
    assert!(!entry.restore_plaintexts(plaintexts));
    assert!(!entry.restore_plaintexts(Vec::new()));
}

#[test]
fn this_build_supports_the_version_of_each_of_its_operations() {
    for operation in samples() {
        assert!((1..=CLUSTER_VERSION).contains(&operation.since_version()), "{operation:?}");
    }
}

#[test]
fn long_texts_besides_those_of_messages_count_towards_the_size_of_a_batch() {
    for mut operation in samples().filter(|it| {
        ["controls", "run_command", "press", "schedule", "add_preview"].contains(&it.wire_name())
    }) {
        let bytes: usize = operation.texts().into_iter().map(|text| text.len()).sum();
        assert_eq!(operation.text_bytes(), bytes, "{operation:?}");
    }
}

#[test]
fn no_operation_makes_all_entries_larger() {
    assert!(size_of::<Operation>() <= 240, "box the fields of the new operation, as `Subscribe` does");
}
