use papo_client::Signal;
use papo_client::operation::{CreateGroup, RenameChannel};
use papo_client::query::{ChannelDirectory, ChannelEntry, UnreadConversation, UnreadCounts, UnreadThread};
use serde_json::json;

use super::*;

fn unread(conversations: Vec<UnreadConversation>) -> Answer {
    Answer::Read(QueryReply::Unread(UnreadCounts { conversations, reminders: Vec::new() }.into()))
}

fn geral(unread: u64, last: u64) -> UnreadConversation {
    UnreadConversation { channel: Some("geral".to_owned()), unread, last, ..UnreadConversation::default() }
}

#[test]
fn what_a_person_is_shown_of_the_current_channel_is_marked_once_a_second() {
    let mut harness = Harness::in_geral(true);
    harness.say(20, "bia", "geral", "um");
    harness.say(21, "bia", "jogos", "em outro canal");
    harness.wait(0);
    harness.say(22, "bia", "geral", "dois");
    harness.say(23, "bia", "geral", "três");
    harness.wait(0);
    assert_eq!(harness.queries("read"), [json!({ "channel": "geral", "upto": 20 })]);
    harness.wait(1);
    assert_eq!(harness.queries("read")[1..], [json!({ "channel": "geral", "upto": 23 })]);
    harness.tell(Event::Following { channel: "jogos".to_owned(), after: 0 });
    harness.learn(ChannelDirectory::default());
    harness.enter("/entrar jogos");
    harness.wait(1);
    assert_eq!(harness.queries("read")[2..], [json!({ "channel": "jogos", "upto": 21 })]);
}

#[test]
fn a_script_announces_and_marks_nothing_by_itself() {
    let mut harness = Harness::in_geral(false);
    harness.say(20, "bia", "geral", "um");
    harness.wait(60);
    harness.controller.send_markers();
    assert!(harness.notes.asked.borrow().is_empty());
}

#[test]
fn after_a_login_the_unread_messages_are_reported_once_before_any_is_marked() {
    let mut harness = Harness::arriving(true);
    harness.learn(ChannelDirectory::default());
    harness.enter("entrar geral");
    harness.say(8, "bia", "geral", "@ana?");
    harness.wait(1);
    assert!(harness.queries("unread").is_empty(), "missed messages are still coming");
    harness.tell(Event::CaughtUp { upto: 9, missed: 1 });
    (0..3).for_each(|_| harness.wait(1));
    assert!(harness.queries("read").is_empty());
    harness.lines();
    let threads = vec![UnreadThread { thread: 4, unread: 2, ..UnreadThread::default() }];
    let private = UnreadConversation { with: Some("bia".to_owned()), unread: 1000, ..Default::default() };
    harness.answer_all(
        "unread",
        &unread(vec![UnreadConversation { mentions: 1, threads, ..geral(3, 8) }, private]),
    );
    assert_eq!(harness.lines()[1..], ["  #geral: 3 (1 menção)", "  #geral, tópico ^b: 2", "  @bia: 1000+"]);
    harness.answer_all("activity", &activity::calls(&[8], None));
    harness.wait(60);
    assert_eq!((harness.queries("unread").len(), harness.queries("read").len()), (1, 1));
}

#[test]
fn a_marker_that_the_servidor_lost_is_sent_again() {
    let mut harness = Harness::in_geral(true);
    harness.say(20, "bia", "geral", "um");
    harness.wait(1);
    harness.enter("/unread");
    harness.answer(unread(vec![geral(1, 20)]));
    assert_eq!(harness.lines().last().map(String::as_str), Some("* você já leu tudo"));
    harness.wait(1);
    assert_eq!(harness.queries("read"), vec![json!({ "channel": "geral", "upto": 20 }); 2]);
}

#[test]
fn marking_a_conversation_includes_its_threads() {
    let mut harness = Harness::in_geral(false);
    harness.enter("/read");
    let threads = vec![UnreadThread { thread: 4, unread: 2, ..UnreadThread::default() }];
    harness.answer(unread(vec![UnreadConversation { threads, ..geral(3, 8) }]));
    let expected =
        [json!({ "channel": "geral", "thread": 4, "upto": 9 }), json!({ "channel": "geral", "upto": 9 })];
    assert_eq!(harness.queries("read"), expected);
}

#[test]
fn a_person_is_announced_every_ten_seconds() {
    let mut harness = Harness::in_geral(true);
    (0..29).for_each(|_| harness.wait(1));
    assert_eq!(harness.queries("presence").len(), 2);
    harness.wait(1);
    assert_eq!(harness.queries("presence"), vec![json!({ "users": [] }); 3]);
    assert!(!harness.controller.is_busy());
}

#[test]
fn typing_is_announced_only_where_the_line_would_go() {
    let mut harness = Harness::in_geral(true);
    for line in ["ms", "/canais", "msg bia", "msg bia oi", "msg bia oi!"] {
        harness.controller.typed(line);
    }
    harness.wait(3);
    harness.controller.typed("bom");
    assert_eq!(harness.queries("typing"), [json!({ "with": "bia" }), json!({ "channel": "geral" })]);
}

#[test]
fn others_are_typing_for_five_seconds_or_until_their_message_comes() {
    let mut harness = Harness::in_geral(true);
    for (user, channel) in [("bia", "geral"), ("caio", "geral"), ("davi", "jogos")] {
        let (user, channel) = (user.to_owned(), Some(channel.to_owned()));
        harness.tell(Event::Signal(Signal::Typing { user, channel, thread: None }));
    }
    assert_eq!(harness.controller.typists().as_deref(), Some("bia, caio estão digitando…"));
    assert!(harness.lines().is_empty());
    harness.say(20, "bia", "geral", "pronto");
    assert_eq!(harness.controller.typists().as_deref(), Some("caio está digitando…"));
    harness.wait(5);
    assert_eq!(harness.controller.typists(), None);
}

#[test]
fn people_see_a_renamed_channel_by_its_title_and_scripts_by_its_first_name() {
    for (interactive, first, second) in [
        (true, "^a #praça bia: perdida", "^b #feira bia: nova"),
        (false, "#geral bia: perdida", "#geral bia: nova"),
    ] {
        let mut harness = Harness::arriving(interactive);
        harness.say(20, "bia", "geral", "perdida");
        let mut lines = harness.lines();
        let entry = ChannelEntry {
            channel: "geral".to_owned(),
            title: Some("praça".to_owned()),
            ..Default::default()
        };
        harness.learn(ChannelDirectory { channels: vec![entry], abandoned: Vec::new(), skipped: None });
        lines.extend(harness.lines());
        harness.deliver(21, "bia", RenameChannel::new("geral".into(), "feira".into()));
        harness.say(22, "bia", "geral", "nova");
        lines.extend(harness.lines());
        assert_eq!([&lines[1], &lines[3]], [first, second]);
    }
}

#[test]
fn a_group_is_entered_and_named_by_its_people() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/group bia caio");
    assert_eq!(harness.last().1, CreateGroup::new(vec!["bia".into(), "caio".into()]).into());
    let channel = "grupo-1f".to_owned();
    let done = OperationReply { channel: Some(channel.clone()), ..OperationReply::default() };
    harness.done(harness.last().0, done.clone());
    let (join, ask) = harness.last();
    assert_eq!(ask, Join { channel: "grupo-1f".into() }.into());
    harness.tell(Event::Following { channel: channel.clone(), after: 0 });
    harness.done(join, done);
    assert!(harness.controller.is_busy(), "the prompt waits for the names");
    let users = ["ana", "bia", "caio"].map(str::to_owned).into();
    harness.learn(ChannelDirectory {
        abandoned: Vec::new(),
        skipped: None,
        channels: vec![ChannelEntry { channel, group: true, users, ..Default::default() }],
    });
    assert_eq!(harness.controller.prompt(), "ana@bia,caio> ");
    harness.enter("/history @bia,caio");
    assert_eq!(harness.queries("messages")[0]["channel"], "grupo-1f");
}

#[test]
fn a_deleted_channel_is_left_at_once() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/delete-channel geral");
    harness.succeed();
    assert_eq!(harness.lines(), ["* você apagou o canal #geral ✓"]);
    assert_eq!(harness.controller.prompt(), "ana> ");
}

#[test]
fn an_abandoned_terminal_reads_nothing_and_is_not_online() {
    let mut harness = Harness::in_geral(true);
    harness.wait(601);
    harness.say(20, "bia", "geral", "alguém aí?");
    harness.wait(10);
    assert_eq!((harness.queries("read").len(), harness.queries("presence").len()), (0, 0));

    harness.controller.typed("s");
    harness.say(21, "bia", "geral", "oi");
    harness.wait(10);
    assert_eq!((harness.queries("read").len(), harness.queries("presence").len()), (1, 1));
}
