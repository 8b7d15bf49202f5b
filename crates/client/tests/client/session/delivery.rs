use std::time::Duration;

use papo_client::operation::OperationReply;
use papo_client::{Event, Record};
use papo_protocol::wire::reply::{Answer, Message, SyncPage};
use papo_protocol::{ConversationName, ConversationTopic};

use crate::session::harness::{
    Harness, answered, done, in_channel, in_geral, in_private, join, leave, page, publish, topics,
};

fn geral() -> Vec<String> {
    vec!["geral".to_owned()]
}

#[test]
fn a_message_is_shown_when_it_is_delivered() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(21, "geral"), 15);
    harness.deliver(in_private(22, "bia", "ana"), 0);
    assert_eq!(harness.shown(), [21, 22]);
    assert!(harness.messages().all(|shown| !shown.missed));
    assert!(harness.sent.is_empty());
}

#[test]
fn two_proxies_deliver_everything_twice_and_it_is_shown_once() {
    let mut harness = Harness::joined();
    for _ in 0..2 {
        harness.deliver(in_channel(21, "geral"), 0);
        harness.deliver(in_channel(22, "geral"), 21);
    }
    assert_eq!(harness.shown(), [21, 22]);
}

#[test]
fn a_gap_is_filled_before_anything_newer_is_shown() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(21, "geral"), 0);
    harness.deliver(in_channel(25, "geral"), 23);
    harness.deliver(in_private(26, "bia", "ana"), 0);
    assert_eq!(harness.shown(), [21]);
    assert_eq!(harness.syncs(), [20]);
    assert_eq!(harness.last().request.seen, 25);
    let missed = [21, 22, 23, 25].map(|index| in_channel(index, "geral")).to_vec();
    harness.answer_last(25, page(25, missed, geral()));
    assert_eq!(harness.shown(), [21, 22, 23, 25, 26]);
    assert!(harness.events.contains(&Event::CaughtUp { upto: 25, missed: 3 }));
}

#[test]
fn a_page_that_does_not_reach_far_enough_is_followed_by_another() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(22, "geral"), 21);
    harness.deliver(in_channel(25, "geral"), 24);
    harness.answer_last(22, page(22, vec![in_channel(21, "geral"), in_channel(22, "geral")], geral()));
    assert_eq!(harness.shown(), [21, 22]);
    harness.pass(Duration::ZERO);
    assert_eq!(harness.syncs(), [20, 22]);
    harness.answer_last(25, page(25, vec![in_channel(24, "geral"), in_channel(25, "geral")], geral()));
    assert_eq!(harness.shown(), [21, 22, 24, 25]);
}

#[test]
fn pages_are_fetched_until_there_are_no_more() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(90, "geral"), 80);
    let first = SyncPage {
        messages: vec![Message { record: in_channel(50, "geral"), previous: None }],
        more: true,
        restored: None,
        upto: 50,
        channels: topics(geral()),
        inbox: None,
    };
    harness.answer_last(90, Answer::Sync(first));
    assert_eq!(harness.syncs(), [20, 50]);
    harness.answer_last(90, page(90, vec![in_channel(80, "geral"), in_channel(90, "geral")], geral()));
    assert_eq!(harness.shown(), [50, 80, 90]);
}

#[test]
fn nothing_is_shown_before_what_a_tip_has_revealed_during_a_page() {
    let mut harness = Harness::joined();
    harness.session.paths_changed(harness.now);
    harness.pass(Duration::from_millis(250));
    let old = harness.last().call;
    harness.tip(ConversationName::Channel("geral".to_owned()), 21);
    harness.answer(old, 20, Ok(page(20, Vec::new(), geral())));
    // It answers 21, which is still missing.
    harness.deliver(in_private(22, "bia", "ana"), 0);
    assert_eq!(harness.shown(), [0; 0]);
    harness.pass(Duration::ZERO);
    assert_eq!(harness.last().request.seen, 22);
    harness.answer_last(22, page(22, vec![in_channel(21, "geral"), in_private(22, "bia", "ana")], geral()));
    assert_eq!(harness.shown(), [21, 22]);
}

#[test]
fn a_message_of_somebody_else_with_the_same_request_id_is_not_ones_own() {
    let mut harness = Harness::joined();
    harness.ask("mine", publish("geral", "oi"));
    let forged = Record { request_id: Some("mine".into()), ..in_channel(21, "geral") };
    harness.deliver(forged.clone(), 0);
    assert!(harness.answers().is_empty(), "it proves nothing about ana's message");
    harness.deliver(Record { index: 22, from: "ana".to_owned(), ..forged }, 21);
    let own: Vec<bool> = harness.messages().map(|shown| shown.own.is_some()).collect();
    assert_eq!(own, [false, true]);
}

#[test]
fn a_lost_last_message_is_found_by_its_tip() {
    let mut harness = Harness::joined();
    harness.tip(ConversationName::Channel("geral".to_owned()), 21);
    assert_eq!(harness.syncs(), [20]);
    assert_eq!(harness.last().request.seen, 21);
    harness.answer_last(21, page(21, vec![in_channel(21, "geral")], geral()));
    assert_eq!(harness.shown(), [21]);
}

#[test]
fn a_postponed_tip_holds_nothing_up_until_its_turn_which_later_tips_do_not_put_off() {
    let (mut harness, delay) = (Harness::joined(), Duration::from_millis(400));
    harness.tip_after(ConversationName::Channel("geral".to_owned()), 21, delay);
    harness.deliver(in_private(22, "bia", "ana"), 0);
    harness.pass(delay / 2);
    harness.tip_after(ConversationName::Channel("geral".to_owned()), 23, delay);
    assert_eq!((harness.shown(), harness.syncs()), (vec![22], vec![]));
    harness.pass(delay / 2);
    assert_eq!((harness.syncs(), harness.last().request.seen), (vec![20], 23));
    let records = vec![in_channel(21, "geral"), in_private(22, "bia", "ana"), in_channel(23, "geral")];
    harness.answer_last(23, page(23, records, geral()));
    assert_eq!(harness.shown(), [22, 21, 23]);
}

#[test]
fn a_tip_at_or_below_the_shown_index_is_ignored() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(21, "geral"), 0);
    harness.tip(ConversationName::Channel("geral".to_owned()), 21);
    harness.tip(ConversationName::Channel("outro".to_owned()), 99);
    assert!(harness.sent.is_empty());
}

#[test]
fn a_change_of_channels_is_found_by_its_tip_although_private_messages_have_overtaken_it() {
    let (mut harness, inbox) = (Harness::joined(), || ConversationName::User("ana".to_owned()));
    let private = vec![in_private(22, "bia", "ana"), in_private(23, "ana", "bia")];
    harness.deliver(private[0].clone(), 0);
    harness.deliver(private[1].clone(), 22);
    harness.tip(inbox(), 23);
    harness.tip(inbox(), 22);
    assert!(harness.sent.is_empty(), "a slower proxy brings the tips of messages that were shown");

    harness.tip(inbox(), 21);
    assert_eq!(harness.syncs(), [20]);
    harness.answer_last(23, page(23, private, vec!["obras".to_owned()]));
    assert_eq!(harness.subscribed, [inbox(), ConversationName::Channel("obras".to_owned())].into());
    harness.tip(inbox(), 21);
    assert_eq!((harness.syncs(), harness.shown()), (vec![20], vec![22, 23]));
}

#[test]
fn a_lost_last_message_without_a_tip_is_found_in_the_next_silence() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    assert_eq!(harness.syncs(), [20]);
    harness.answer_last(21, page(21, vec![in_channel(21, "geral")], geral()));
    assert_eq!(harness.shown(), [21]);
}

#[test]
fn a_busy_session_syncs_less_often() {
    let mut harness = Harness::joined();
    for index in 21..51 {
        harness.deliver(in_channel(index, "geral"), index - 1);
        harness.pass(Duration::from_millis(500));
    }
    assert_eq!(harness.syncs(), [20]);
}

#[test]
fn deliveries_continue_during_a_regular_sync() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    harness.deliver(in_channel(21, "geral"), 0);
    assert_eq!(harness.shown(), [21]);
    harness.answer_last(21, page(21, vec![in_channel(21, "geral")], geral()));
    assert_eq!(harness.shown(), [21]);
}

#[test]
fn joining_shows_later_messages() {
    let mut harness = Harness::logged_in();
    harness.ask("join", join("geral"));
    assert!(harness.subscribed.iter().all(|topic| matches!(topic, ConversationName::User(_))));
    harness.answer_last(30, in_geral());
    assert!(harness.events.contains(&Event::Following { channel: "geral".to_owned(), after: 30 }));
    assert!(harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
    harness.deliver(in_channel(29, "geral"), 0);
    harness.deliver(in_channel(31, "geral"), 29);
    assert_eq!(harness.shown(), [31]);
}

#[test]
fn messages_before_a_new_subscription_takes_effect_are_fetched_soon() {
    let mut harness = Harness::logged_in();
    harness.ask("join", join("geral"));
    harness.answer_last(30, in_geral());
    harness.pass(Duration::from_millis(250));
    harness.answer_last(32, page(32, vec![in_channel(28, "geral"), in_channel(32, "geral")], geral()));
    assert_eq!(harness.shown(), [32]);
}

#[test]
fn leaving_a_channel_ends_its_messages() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(21, "geral"), 0);
    harness.ask("leave", leave("geral"));
    harness.answer_last(22, done());
    harness.deliver(in_channel(23, "geral"), 21);
    assert_eq!(harness.shown(), [21]);
    assert!(harness.events.contains(&Event::Unfollowed { channel: "geral".to_owned(), upto: 21 }));
    assert!(!harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
}

#[test]
fn a_page_from_before_a_leave_does_not_bring_the_channel_back() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    let sync = harness.last().call;
    harness.ask("leave", leave("geral"));
    harness.answer_last(30, done());
    harness.answer(sync, 25, Ok(page(25, Vec::new(), geral())));
    assert!(!harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
}

#[test]
fn a_channel_joined_elsewhere_is_followed() {
    let mut harness = Harness::logged_in();
    harness.pass(Duration::from_secs(3));
    harness.answer_last(30, page(30, vec![in_channel(28, "geral")], geral()));
    assert_eq!(harness.shown(), [28]);
    assert!(harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
    harness.deliver(in_channel(31, "geral"), 28);
    assert_eq!(harness.shown(), [28, 31]);
}

#[test]
fn a_channel_left_elsewhere_is_dropped() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    harness.answer_last(30, page(30, Vec::new(), Vec::new()));
    assert!(!harness.subscribed.contains(&ConversationName::Channel("geral".to_owned())));
}

#[test]
fn private_messages_sent_from_another_device_are_shown_once() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    let sent = || in_private(24, "ana", "bia");
    harness.answer_last(24, page(24, vec![sent()], geral()));
    harness.pass(Duration::from_secs(3));
    harness.answer_last(24, page(24, vec![sent()], geral()));
    assert_eq!(harness.shown(), [24]);
}

#[test]
fn a_session_without_deliveries_requests_new_subscriptions() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    harness.answer_last(21, page(21, vec![in_channel(21, "geral")], geral()));
    assert_eq!(harness.subscriptions_lost, 0, "the page may only have been faster");
    harness.pass(Duration::from_millis(250));
    harness.answer_last(21, page(21, Vec::new(), geral()));
    assert_eq!(harness.subscriptions_lost, 1);
}

#[test]
fn a_page_that_overtakes_a_delivery_is_not_a_loss() {
    let mut harness = Harness::joined();
    harness.pass(Duration::from_secs(3));
    harness.answer_last(21, page(21, vec![in_channel(21, "geral")], geral()));
    harness.deliver(in_channel(21, "geral"), 0);
    harness.pass(Duration::from_millis(250));
    harness.answer_last(21, page(21, Vec::new(), geral()));
    assert_eq!((harness.subscriptions_lost, harness.shown()), (0, vec![21]));
}

#[test]
fn a_channel_that_was_left_and_is_joined_again_elsewhere_is_not_shown_again() {
    let mut harness = Harness::joined();
    harness.deliver(in_channel(21, "geral"), 0);
    harness.ask("leave", leave("geral"));
    harness.answer_last(22, done());
    harness.pass(Duration::from_secs(3));
    assert_eq!(harness.syncs(), [20]);
    harness.answer_last(30, page(30, vec![in_channel(21, "geral"), in_channel(29, "geral")], geral()));
    assert_eq!(harness.shown(), [21, 29]);
}

#[test]
fn a_channel_is_followed_once_under_its_stored_spelling() {
    let obras = || OperationReply { channel: Some("Obras".to_owned()), ..OperationReply::default() };
    let mut harness = Harness::logged_in();
    harness.ask("join", join("obras"));
    harness.answer_last(20, answered(obras()));
    harness.pass(Duration::from_millis(250));
    harness.answer_last(20, page(20, Vec::new(), vec!["Obras".to_owned()]));
    harness.deliver(in_channel(21, "Obras"), 0);
    assert_eq!(harness.shown(), [21]);
    assert!(harness.subscribed.contains(&ConversationName::Channel("Obras".to_owned())));
    assert!(!harness.subscribed.contains(&ConversationName::Channel("obras".to_owned())));
    harness.ask("leave", leave("OBRAS"));
    harness.answer_last(22, answered(obras()));
    assert!(harness.subscribed.iter().all(|topic| matches!(topic, ConversationName::User(_))));
}

/// After a member was removed, the private channel is published on another topic, and no message is missed.
#[test]
fn a_channel_is_followed_when_its_topic_changes() {
    let private = |secret: &str| ConversationTopic {
        of: ConversationName::Channel("cofre".to_owned()),
        secret: Some(secret.to_owned()),
    };
    let synced = |upto, secret, messages: Vec<Record>| {
        let messages = messages.into_iter().map(|record| Message { record, previous: None }).collect();
        let channels = vec![private(secret)];
        Answer::Sync(SyncPage { messages, more: false, restored: None, upto, channels, inbox: None })
    };
    let mut harness = Harness::logged_in();
    harness.pass(Duration::from_secs(3));
    harness.answer_last(20, synced(20, "old", Vec::new()));
    assert!(harness.topics.contains(&private("old")));
    harness.clear();

    // The tip arrives on the old topic.
    harness.tip(ConversationName::Channel("cofre".to_owned()), 30);
    harness.answer_last(30, synced(30, "new", Vec::new()));
    assert!(harness.topics.contains(&private("new")) && !harness.topics.contains(&private("old")));
    // Messages from before the subscription took effect are fetched.
    harness.pass(Duration::from_millis(250));
    harness.answer_last(31, synced(31, "new", vec![in_channel(31, "cofre")]));
    assert_eq!(harness.shown(), [31]);
}

#[test]
fn own_private_messages_from_another_device_are_shown_once() {
    let mut harness = Harness::logged_in();
    harness.deliver(in_private(21, "ana", "bia"), 0);
    harness.deliver(in_private(22, "bia", "ana"), 21);
    harness.deliver(in_private(21, "ana", "bia"), 0);
    assert_eq!(harness.shown(), [21, 22]);
    // The next page contains them, too.
    harness.pass(Duration::from_secs(3));
    harness
        .answer_last(22, page(22, vec![in_private(21, "ana", "bia"), in_private(22, "bia", "ana")], vec![]));
    assert_eq!(harness.shown(), [21, 22]);
    // The next message reveals one that was lost.
    harness.deliver(in_private(25, "bia", "ana"), 24);
    harness
        .answer_last(25, page(25, vec![in_private(24, "ana", "bia"), in_private(25, "bia", "ana")], vec![]));
    assert_eq!(harness.shown(), [21, 22, 24, 25]);
}
