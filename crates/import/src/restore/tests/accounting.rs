//! Each record is taken, is there already, or is named with a reason.

use super::*;

/// Imports a stream, and returns its sums and their details.
fn summary(chat: &mut MemoryChat, source: &Source, scope: &Scope) -> String {
    let tallies = [("backup", Tally::default())].into();
    let inspection = inspect(source, scope, Default::default()).expect("it is readable");
    take_all(chat, source, &inspection, scope, &tallies).expect("it is imported");
    format!("{}\n{}", tallies["backup"], tallies["backup"].details().join("\n"))
}

#[test]
fn what_a_restore_leaves_out_is_named() {
    let mut original = team();
    for hash in ["$argon2id$1", "$argon2id$2"] {
        original.must("bia", "password", json!({"hash": hash}));
    }
    let backup = stream(exported(&mut original));
    let one_channel = Scope { channel: vec!["cofre".to_owned()], ..Scope::default() };
    for (scope, count, rest) in [
        (Scope::default(), 10, "1 no longer in force\n1 left out, each because other records"),
        (one_channel, 3, "8 skipped\n8 left out, each because --channel"),
    ] {
        let mut chat = MemoryChat::new();
        for (taken, present) in [(count, 0), (0, count)] {
            let said = summary(&mut chat, &backup, &scope);
            assert!(
                said.starts_with(&format!("{taken} taken, {present} there already, 0 not taken, {rest}")),
                "{said}"
            );
            assert!(said.contains("`password`") && said.contains("` (backup, line "), "{said}");
        }
    }
}

#[test]
fn what_the_old_system_cannot_bring_is_named() {
    let old = r#"{"user": "ana", "channel": "geral", "message": "oi"}
        {"service": "logout", "user": "ana"}
        {"end": 1}"#;
    let said = summary(&mut MemoryChat::new(), &stream(old), &Scope::default());
    for part in
        ["2 taken, 0 there already, 0 not taken, 1 skipped", "`logout` (backup, line 2)", "include 1 that"]
    {
        assert!(said.contains(part), "{said}");
    }
}

#[test]
fn an_import_fails_if_its_input_shrinks_after_the_check() {
    let whole = String::from_utf8(exported(&mut team())).expect("text");
    let scope = Scope::default();
    let inspection = inspect(&stream(&whole), &scope, Default::default()).expect("it is readable");
    let shorter = stream(whole.lines().take(7).collect::<Vec<_>>().join("\n"));
    let tallies = [("backup", Tally::default())].into();
    let error =
        take_all(&mut MemoryChat::new(), &shorter, &inspection, &scope, &tallies).expect_err("one is lost");
    assert!(error.to_string().contains("has read 8 records, but accounts for 7"), "{error}");
}

#[test]
fn a_check_refuses_a_readable_backup_that_cannot_be_restored() {
    let whole = in_first_format(&String::from_utf8(exported(&mut team())).expect("text"));
    crate::check(&stream(&whole), &Scope::default()).expect("it is whole");
    for record in [
        json!({"service": "publish", "user": "bia", "channel": "geral", "message": "oi", "reply_to": 77, "index": 99}),
        json!({"service": "publish", "user": "bia", "channel": "geral", "message": "a".repeat(100_000), "index": 99}),
        json!({"service": "channel", "user": "bia", "channel": "cofre", "private": true, "index": 99}),
    ] {
        let backup = whole.replace("{\"end\"", &format!("{record}\n{{\"end\""));
        let error =
            crate::check(&stream(backup), &Scope::default()).expect_err("it is not whole").to_string();
        assert!(error.contains("cannot be restored whole") && !error.contains("again"), "{error}");
    }
}
