use papo_archive::{Error, Plan};
use serde_json::json;

use crate::harness::{DAY, START, World};

#[test]
fn what_is_deleted_stays_for_the_set_time_and_then_only_its_pieces_are_written_again() {
    let mut world = World::new();
    world.settle();
    let doomed = [world.say("texto secreto"), world.send_file(b"bytes secretos")];
    world.chat.invite("pessoa-secreta", false);
    world.chat.must("ana", "channel", json!({"channel": "canal-secreto"}));
    let before = world.chat.time;
    world.settle();
    doomed.iter().for_each(|target| _ = world.chat.must("ana", "delete", json!({ "target": target })));
    world.chat.must("pessoa-secreta", "forget", json!({}));
    world.chat.must("ana", "delete_channel", json!({"channel": "canal-secreto"}));
    world.chat.purge();
    let (recent, deleted_at) = (world.say("apagada ontem"), world.chat.time);
    world.settle();
    world.pass(29 * DAY);
    world.chat.must("ana", "delete", json!({ "target": recent }));
    world.settle();

    let has_text = |world: &World, plan| {
        let entries = world.restore(plan).unwrap().1;
        entries[doomed[0] as usize - 1].payload.operation().unwrap().text().unwrap().as_str().is_some()
    };
    assert!(
        has_text(&world, Plan { until: Some(before), is_partial: false })
            && !has_text(&world, Plan::default())
    );
    let (all, pieces) = (world.plaintext(), world.names("log"));
    assert!(
        ["texto secreto", "bytes secretos", "pessoa-secreta", "canal-secreto"]
            .iter()
            .all(|it| all.contains(it))
    );

    world.pass(DAY);
    world.settle();
    let all = world.plaintext();
    assert!(!all.contains("secret") && all.contains("apagada ontem"));
    let is_kept: Vec<_> = pieces.iter().map(|name| world.objects().contains_key(name)).collect();
    assert_eq!(is_kept, [true, false, true, true]);
    world.assert_whole();
    assert!(matches!(world.check(Some(before)), Err(Error::Erased(time)) if time == deleted_at));
    assert_eq!(world.check(Some(deleted_at)).unwrap().index, recent);
    assert!(!has_text(&world, Plan { until: Some(before), is_partial: true }));
}

#[test]
fn a_restore_to_an_earlier_time_names_the_texts_files_owners_and_links_that_return() {
    let mut world = World::new();
    let file = world.chat.upload("bia", "planta", b"linhas", true).unwrap();
    let said =
        world.chat.must("bia", "publish", json!({"channel": "geral", "message": "oi", "files": [file]}));
    let made = world.chat.must("ana", "invitation_link", json!({"uses": 1}));
    let link = world.chat.state.invitations.invitation_link_at(made).unwrap();
    let until = world.chat.time;
    world.settle();
    world.chat.must("bia", "detach", json!({"target": said, "file": file}));
    let later = world.chat.must("bia", "publish", json!({"channel": "geral", "message": "depois"}));
    for target in [said, later] {
        world.chat.must("bia", "edit", json!({"target": target, "message": "outro"}));
        world.chat.must("bia", "delete", json!({"target": target}));
    }
    for text in ["fora", "de volta"] {
        world.chat.must("bia", "set_status", json!({"text": text}));
    }
    world.chat.must("ana", "retention", json!({"days": 0}));
    world.chat.must("ana", "transfer", json!({"channel": "geral", "user": "caio"}));
    let grant = world.chat.state.invitations.invitation_link_grant(&link, world.chat.time).unwrap();
    world.chat.must("nova", "login", json!({"hash": "$argon2id$x", "grant": grant}));
    world.settle();

    let named: Vec<_> =
        world.check(Some(until)).unwrap().withdrawals.into_iter().map(|(_, what)| what).collect();
    assert_eq!(
        named,
        [
            format!("the file {file} was removed from message {said} in #geral"),
            format!("the text of message {said} in #geral was replaced"),
            format!("message {said} in #geral was deleted"),
            "the chat stopped erasing old messages".to_owned(),
            "#geral was handed over to caio".to_owned(),
            format!("nova used up a place of the invitation link {}", json!(grant)["id"]),
        ]
    );
}

#[test]
fn a_restore_to_an_earlier_time_names_the_scheduled_messages_and_handles_that_return() {
    let mut world = World::new();
    let begin = |world: &mut World, handle: &str| {
        world.chat.must("ana", "handle", json!({"channel": "geral", "handle": handle}));
        world.chat.must("bia", "schedule", json!({"channel": "geral", "message": "logo", "now": true}))
    };
    let earlier = begin(&mut world, "equipe");
    let until = world.chat.time;
    world.settle();
    for target in [earlier, begin(&mut world, "plantao"), begin(&mut world, "turma")] {
        world.chat.must("bia", "unschedule", json!({"target": target}));
    }
    world.settle();

    let named: Vec<_> =
        world.check(Some(until)).unwrap().withdrawals.into_iter().map(|(_, what)| what).collect();
    assert_eq!(
        named,
        ["the handle of #geral was replaced or removed", "a scheduled message of bia was withdrawn"]
    );
}

#[test]
fn a_restore_to_an_earlier_time_names_the_access_that_it_gives_back() {
    let mut world = World::new();
    world.chat.must("ana", "hook", json!({"channel": "geral", "name": "alertas"}));
    let mut hook = world.chat.records().next_back().unwrap().operation;
    let hook = hook.handler_mut().token_mut().unwrap().1.id();
    let (until, digest) = (world.chat.time, world.chat.state.digest());
    world.settle();
    world.chat.must("ana", "remove", json!({"user": "bia"}));
    world.chat.tries("eva", "remove", json!({"user": "ana"})).unwrap_err();
    world.chat.must("ana", "remove", json!({"user": "caio", "channel": "geral"}));
    world.chat.must("ana", "revoke_token", json!({ "id": hook }));
    world.chat.must("dora", "forget", json!({}));
    world.chat.invite("eva", false);
    world.chat.invite("nova", false);
    world.settle();

    let report = world.check(Some(until)).unwrap();
    assert_eq!((report.digest, report.left_out), (digest, 7));
    let named: Vec<_> = report.withdrawals.into_iter().map(|(_, what)| what).collect();
    let revoked = format!("the hook {hook} of alertas was revoked");
    assert_eq!(
        named,
        [
            "bia was deactivated",
            "caio was removed from #geral",
            &revoked,
            "the account dora was deleted",
            "the password of eva was reset"
        ]
    );
    assert!(matches!(world.check(Some(START.shifted(-1000))), Err(Error::BeforeBeginning(START))));
}

#[test]
fn a_file_that_is_removed_from_its_message_leaves_the_archive() {
    let mut world = World::new();
    let target = world.send_file(b"bytes secretos");
    world.settle();
    let file = world.chat.record(target).unwrap().files().next().unwrap().id;
    world.chat.must("ana", "detach", json!({ "target": target, "file": file }));
    world.settle();
    assert!(world.plaintext().contains("bytes secretos"));
    world.pass(32 * DAY);
    world.settle();
    assert!(!world.plaintext().contains("bytes secretos"));
    world.restore(Plan::default()).unwrap();
}

#[test]
fn a_restore_says_what_was_erased_before_the_archiver_came() {
    let mut world = World::new();
    for _ in 0..2 {
        let target = world.say("cedo demais");
        world.pass(DAY);
        world.chat.must("ana", "delete", json!({ "target": target }));
    }
    let last = world.chat.time;
    world.settle();
    let erased_early = |until| world.check(Some(until)).unwrap().erased_early;
    assert_eq!([START.plus(DAY), last].map(erased_early), [Some((1, last)), None]);
}
