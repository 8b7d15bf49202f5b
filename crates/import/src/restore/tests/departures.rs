//! Backups of chats from which people have gone.

use super::*;

/// Restores the chat, also in two runs and a second time, and compares.
#[track_caller]
fn assert_restored(original: &mut MemoryChat) {
    let backup = stream(exported(original));
    for answers_left in [usize::MAX, 25] {
        let mut restored = MemoryChat::new();
        restored.answers_left = answers_left;
        let _ = import(&mut restored, &backup);
        restored.forget_requests();
        import(&mut restored, &backup).expect("it continues");
        restored.expire();
        assert_same(&restored, original);
        let before = restored.state.last_applied();
        import(&mut restored, &backup).expect("it can be repeated");
        assert_eq!(restored.state.last_applied(), before, "nothing is imported twice");
    }
}

#[test]
fn an_heir_keeps_a_channel_whose_owner_was_expelled_and_let_back_in() {
    let mut original = team();
    original.must("ana", "remove", json!({"user": "bia"}));
    original.invite("bia", false);
    let about = original.ask("bia", "about", json!({"channel": "cofre"})).expect("she is still a member");
    assert_eq!(about["owner"], "caio");
    assert_restored(&mut original);
}

#[test]
fn what_was_done_in_a_conversation_with_a_deleted_account_is_restored() {
    let mut original = team();
    let mut tell = |user, dst| original.must(user, "message", json!({"dst": dst, "message": "oi"}));
    let [edited, deleted, theirs, last] =
        [("ana", "caio"), ("ana", "caio"), ("caio", "ana"), ("caio", "ana")]
            .map(|(user, dst)| tell(user, dst));
    let of_dora = tell("dora", "ana");
    tell("dora", "caio");
    let with = papo_protocol::log::Name::deleted_handle(original.user("caio").expect("he is there"));
    for user in ["caio", "dora"] {
        original.must(user, "forget", json!({}));
    }
    original.expire();
    let mut earlier = MemoryChat::new();
    import(&mut earlier, &stream(exported(&mut original))).expect("it is restored");

    original.must("ana", "edit", json!({"target": edited, "message": "mudou"}));
    for target in [deleted, theirs, of_dora] {
        original.must("ana", "delete", json!({"target": target}));
    }
    original.ask("ana", "read", json!({"with": with, "upto": last})).expect("it is hers");
    assert_restored(&mut original);
    import(&mut earlier, &stream(exported(&mut original))).expect("a later backup continues an earlier one");
    earlier.expire();
    assert_same(&earlier, &original);
}

#[test]
fn a_person_keeps_the_name_of_a_former_hook() {
    let mut original = team();
    let made = original.must("caio", "hook", json!({"channel": "geral", "name": "eva"}));
    original.must("eva", "publish", json!({"channel": "geral", "message": "alerta"}));
    let mut hook = original.record(made).expect("it is a record").operation;
    let id = hook.handler_mut().token_mut().expect("it makes a token").1.id();
    original.must("caio", "revoke_token", json!({"id": id}));
    original.must("eva", "login", json!({}));
    original.must("ana", "message", json!({"dst": "eva", "message": "segredo"}));
    assert_restored(&mut original);

    // A stranger tries the name wherever the restore is interrupted, and after its end.
    let (backup, mut completed) = (stream(exported(&mut original)), 0);
    for answers_left in 1..40 {
        let mut restored = MemoryChat::new();
        restored.answers_left = answers_left;
        completed += usize::from(import(&mut restored, &backup).is_ok());
        restored.forget_requests();
        if restored.tries("eva", "login", json!({"hash": "$argon2id$x"})).is_ok() {
            import(&mut restored, &backup).expect_err("her private message must not go to a stranger");
            assert!(!restored.has_private_data("eva"));
        }
    }
    assert!(completed > 0);
}

#[test]
fn deleting_the_message_of_somebody_who_never_logged_in_does_not_register_them() {
    let mut original = team();
    let target =
        original.write("eva", false, samples::operation("message", "", "bia", "oi")).expect("it is open");
    original.must("bia", "delete", json!({ "target": target }));
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    assert_same(&restored, &original);
}
