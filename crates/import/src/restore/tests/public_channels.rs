//! Backups from before and after an operator has made a private channel public.

use std::time::Duration;

use papo_chat::{channels, descriptions};
use papo_protocol::log::NameKind;

use super::operator::operate;
use super::*;

fn make_public(chat: &mut MemoryChat) {
    operate(chat, "make_public", json!({"channel": "cofre"}));
}

pub(super) fn open_all(chat: &mut MemoryChat) {
    for channel in papo_fuzz::chat::CHANNELS {
        let id = channels::id_of(&chat.state, NameKind::Channel, &samples::name(channel));
        if id.is_some_and(|id| !chat.state.channels.may_read(None, id)) {
            operate(chat, "make_public", json!({ "channel": channel }));
        }
    }
}

/// The members, if a stranger can see the channel.
fn members_for_strangers(chat: &MemoryChat) -> Option<Vec<String>> {
    descriptions::channel_info(&chat.state, None, &samples::name("cofre")).map(|info| info.users)
}

#[test]
fn an_older_backup_leaves_the_channel_public_even_if_it_brings_it_back() {
    let mut chat = team();
    let older = stream(exported(&mut chat));
    make_public(&mut chat);
    chat.must("ana", "join", json!({"channel": "cofre"}));
    let last = chat.state.last_applied();
    import(&mut chat, &older).expect("it has everything");
    assert_eq!(chat.state.last_applied(), last);

    chat.must("bia", "delete_channel", json!({"channel": "cofre"}));
    chat.purge();
    import(&mut chat, &older).expect("the channel comes back");
    assert_eq!(members_for_strangers(&chat).expect("it is public"), ["ana", "bia", "caio"]);
}

#[test]
fn a_newer_backup_says_that_it_opens_the_channel_and_brings_those_who_joined() {
    let mut original = team();
    let mut copy = MemoryChat::new();
    import(&mut copy, &stream(exported(&mut original))).expect("it is restored");
    copy.must("caio", "leave", json!({"channel": "cofre"}));
    original.time = copy.time.plus(Duration::from_secs(60));
    make_public(&mut original);
    original.must("caio", "join", json!({"channel": "cofre"}));

    let notes = import(&mut copy, &stream(exported(&mut original))).expect("it is restored");
    assert!(notes.contains("makes #cofre public"), "{notes}");
    assert_eq!(members_for_strangers(&copy).expect("it is public"), ["bia", "caio"]);
}

#[test]
fn a_backup_never_opens_another_private_channel_of_that_name() {
    let mut original = team();
    make_public(&mut original);
    let mut other = MemoryChat::new();
    other.invite("zeca", false);
    other.must("zeca", "channel", json!({"channel": "cofre", "private": true}));
    let error = import(&mut other, &stream(exported(&mut original))).expect_err("the names clash");
    assert!(error.contains("another channel"), "{error}");
    assert_eq!(members_for_strangers(&other), None);
}

#[test]
fn a_channel_that_was_abandoned_before_it_was_opened_keeps_its_heir() {
    let mut original = MemoryChat::new();
    original.invite("ana", false);
    original.invite("bia", false);
    original.must("ana", "channel", json!({"channel": "cofre", "private": true}));
    original.must("ana", "forget", json!({}));
    make_public(&mut original);
    original.must("bia", "join", json!({"channel": "cofre"}));

    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    let about =
        descriptions::channel_info(&restored.state, None, &samples::name("cofre")).expect("it is public");
    assert_eq!(about.owner.as_deref(), Some("bia"));
}

#[test]
fn whatever_happens_before_and_afterwards_is_restored() {
    for seed in 0..papo_fuzz::seed_count(6) {
        let mut original = team();
        let mut random = fastrand::Rng::with_seed(seed);
        (0..60).for_each(|_| act(&mut original, &mut random));
        open_all(&mut original);
        (0..100).for_each(|_| act(&mut original, &mut random));
        let mut restored = MemoryChat::new();
        import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
        assert_same(&restored, &original);
    }
}
