//! An imported message mentions whom the export says, and nobody whose name it only has.

use papo_import_formats::Role;
use papo_import_formats::records::{Account, Destination, Translator};
use papo_protocol::wire::names;

use super::*;

/// The text and the mentions of a message, in a chat that also has `rui`.
fn translated(mut message: Value) -> (String, Vec<String>) {
    message["ts"] = "1".into();
    let users = json!([
        {"id": "U1", "name": "ANA"}, {"id": "U2", "name": "ANA LIMA"}, {"id": "U3", "name": "PCOSTA", "real_name": "Pedro Costa"},
    ]);
    let export = open_slack(&json!({"users.json": users, DAY: [message]}));
    let name = |name: &str| names::refer(name).expect("a name");
    let account = |own: &str| Account { name: name(own), role: Role::Member };
    let people = &export.contents.people;
    let accounts: Vec<_> = people.iter().map(|person| Some(account(&person.name))).collect();
    let others = [account("rui")];
    let to = Destination::Channel { name: name("general"), is_private: false, members: HashSet::new() };
    let translator = Translator::new(people, &accounts, &others);
    let records = translator
        .translate(&mut messages(&export)[0], &to, &mut Notes::default())
        .expect("it has an author");
    let (operation, _) = &records.parts[0];
    let mentions = &operation.extensions().expect("a message").mentions.0;
    let text = operation.text().and_then(|text| text.as_str()).expect("a text");
    (text.to_owned(), mentions.iter().map(|name| name.display().to_owned()).collect())
}

#[test]
fn mentions_go_by_ids() {
    for (text, expected, mentions) in [
        ("`<@U1>`", "`@ANA`", vec!["ANA"]),
        ("@rui @ruins", "\u{2060}@rui @ruins", vec![]),
        ("<@U1> Lima and @pcosta", "@ANA Lima and @pcosta", vec!["ANA"]),
        ("<@U1>-ish cc/<@U3>/<@U1>'s _<@U1>_", "@ANA -ish cc/ @PCOSTA/@ANA's _@ANA_", vec!["ANA", "PCOSTA"]),
        (
            "@ana @Pedro @rui `@ana` @nobody <!here>",
            "\u{2060}@ana \u{2060}@Pedro \u{2060}@rui `@ana` @nobody @here",
            vec![],
        ),
    ] {
        let (shown, called) = translated(json!({ "text": text }));
        assert_eq!(shown, expected);
        assert_eq!(called, mentions, "{text}");
    }
}

#[test]
fn papos_own_export_keeps_a_mention_by_a_display_name() {
    let quote = json!({"text": "<@U1>"});
    let message = json!({"text": "<@U3>, sign", "papo": {"text": "@Pedro, sign"}, "attachments": [quote]});
    assert_eq!(translated(message), ("@Pedro, sign".to_owned(), vec!["PCOSTA".to_owned()]));
}

#[test]
fn a_guest_whom_papo_has_listed_as_a_deactivated_member_is_a_guest_again() {
    let gil = json!({"id": "U1", "name": "gil", "deleted": true, "papo": {"is_restricted": true, "deleted": false}});
    let export = open_slack(&json!({"users.json": [gil]}));
    let person = &export.contents.people[0];
    assert_eq!((person.role, person.is_deactivated), (Role::Guest, false));
}
