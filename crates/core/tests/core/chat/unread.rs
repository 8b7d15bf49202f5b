//! `unread`, compared with a model that reads the whole log for every answer.

use std::collections::{BTreeMap, BTreeSet};

use papo_core::chat::views::Change;
use papo_core::chat::{ConversationId, Operation, Timeline};
use papo_core::log::{Name, NameKind, NameRef, Payload};
use papo_fuzz::samples::name;

use super::*;

#[derive(Default)]
struct Message {
    is_own: bool,
    thread: Option<Index>,
    mentions_reader: bool,
    /// Whether the reader had taken part in its thread when it came, or it has ever mentioned them.
    is_followed: bool,
}

/// The messages of a conversation that are not deleted.
fn messages(chat: &MemoryChat, user: &str, timeline: Timeline) -> BTreeMap<Index, Message> {
    let (mut messages, mut followed) = (BTreeMap::<Index, Message>::new(), BTreeSet::new());
    let is_among = |mentions: &[NameRef]| mentions.iter().any(|it| it.display() == user);
    let updates = chat.accepted.iter().filter(|update| update.timelines.contains(&timeline));
    for record in updates.filter_map(|update| chat.record(update.index)) {
        let (index, mentions_reader) = match &record.operation {
            Operation::DeleteMessage(deletion) => {
                messages.remove(&deletion.target);
                continue;
            }
            Operation::EditMessage(edit) => (edit.target, is_among(&edit.mentions.0)),
            operation => {
                let Some(extensions) = operation.extensions() else { continue };
                let (is_own, thread) = (record.from == user, record.thread());
                if is_own {
                    followed.insert(thread.unwrap_or(record.index));
                }
                let is_followed = thread.is_some_and(|root| followed.contains(&root));
                messages.insert(record.index, Message { is_own, thread, is_followed, ..Message::default() });
                (record.index, extensions.mentions_all.0 || is_among(&extensions.mentions.0))
            }
        };
        let message = messages.get_mut(&index).expect("a deleted message is not edited");
        message.mentions_reader = mentions_reader;
        message.is_followed |= mentions_reader;
        followed.extend(message.thread.filter(|_| mentions_reader));
    }
    messages
}

/// How far the user has read, by the `read` requests that the log has, and by their last entry into the channel.
fn marker(chat: &MemoryChat, reader: Index, of: ConversationId, place: Option<Index>) -> Index {
    let changes = chat.accepted.iter().flat_map(|update| update.changes.iter().map(|it| (update.index, it)));
    let markers = changes.filter_map(|(index, change)| match *change {
        Change::Joined { user, channel } if (user, ConversationId::Channel(channel)) == (reader, of) => {
            Some(index)
        }
        Change::Read { user, conversation, thread, upto }
            if (user, conversation, thread) == (reader, of, place) =>
        {
            Some(upto)
        }
        _ => None,
    });
    markers.max().unwrap_or(0)
}

fn expected(chat: &MemoryChat, user: &str, of: ConversationId) -> Value {
    let reader = chat.user(user).expect("a user");
    let messages = messages(chat, user, Timeline::between(reader, of));
    let count = |thread: Option<Index>| {
        let after = messages.range(marker(chat, reader, of, thread) + 1..).map(|(_, message)| message);
        let unread =
            after.filter(|it| !it.is_own && it.thread == thread && (thread.is_none() || it.is_followed));
        unread.fold((0, 0), |(all, mentions), it| (all + 1, mentions + u64::from(it.mentions_reader)))
    };
    let roots: BTreeSet<Index> = messages.values().filter_map(|message| message.thread).collect();
    let threads =
        roots.into_iter().map(|root| (root, count(Some(root)))).filter(|(_, (unread, _))| *unread > 0);
    let threads: Vec<_> = threads
        .map(|(root, (unread, mentions))| json!({"thread": root, "unread": unread, "mentions": mentions}))
        .collect();
    let last =
        messages.iter().rev().find(|(_, message)| message.thread.is_none()).map_or(0, |(index, _)| *index);
    json!([count(None), last, threads])
}

#[test]
fn counts_equal_those_of_a_naive_model_before_and_after_markers_are_logged() {
    let mut totals = [0; 3];
    for seed in 0..25 {
        let mut chat = busy_team(seed, 300);
        let before = USERS.map(|user| chat.ask(user, "unread", json!({})));
        chat.save_markers();
        for (user, before) in USERS.into_iter().zip(before) {
            assert_eq!(chat.ask(user, "unread", json!({})), before, "seed {seed}");
            let Ok(answer) = before else { continue };
            let channels = list(&answer["conversations"]).iter().filter_map(|it| it["channel"].as_str());
            assert!(channels.eq(chat.state.joined(&name(user)).map(|(_, channel)| channel)));
            for counts in list(&answer["conversations"]) {
                let id = |kind, key: &str| chat.state.id_of(kind, &name(counts[key].as_str()?));
                let channel = id(NameKind::Channel, "channel").map(ConversationId::Channel);
                let with =
                    id(NameKind::User, "with").or_else(|| Name::id_in_handle(counts["with"].as_str()?));
                let of = channel.or(with.map(ConversationId::User));
                let found =
                    json!([[counts["unread"], counts["mentions"]], counts["last"], counts["threads"]]);
                assert_eq!(
                    found,
                    expected(&chat, user, of.expect("it exists")),
                    "seed {seed}, {user}: {counts}"
                );
                let kinds = [counts["unread"] != 0, counts["mentions"] != 0, counts["threads"] != json!([])];
                totals.iter_mut().zip(kinds).for_each(|(total, is_there)| *total += usize::from(is_there));
            }
        }
    }
    assert!(totals.iter().all(|total| *total >= 10), "too little was compared: {totals:?}");
}

fn in_geral(chat: &mut MemoryChat, user: &str) -> Value {
    chat.ask(user, "unread", json!({})).expect("a user")["conversations"][0].take()
}

#[test]
fn what_was_there_before_joining_is_read_in_threads_too() {
    let mut chat = team();
    let root = say(&mut chat, "ana", "geral", "oi");
    chat.must(
        "ana",
        "publish",
        json!({"channel": "geral", "message": "@dora", "mentions": ["dora"], "reply_to": root}),
    );
    chat.must("dora", "join", json!({"channel": "geral"}));
    let counts = in_geral(&mut chat, "dora");
    assert_eq!((&counts["unread"], &counts["threads"]), (&json!(0), &json!([])));
    let last = reply(&mut chat, "ana", root);
    assert_eq!(in_geral(&mut chat, "dora")["threads"], json!([{"thread": root, "unread": 1, "mentions": 0}]));
    chat.ask("dora", "read", json!({"channel": "geral", "thread": root, "upto": last}))
        .expect("it is public");
    assert_eq!(in_geral(&mut chat, "dora")["threads"], json!([]));
}

#[test]
fn an_import_changes_no_count_however_large_it_is() {
    let mut chat = team();
    let import = |chat: &mut MemoryChat, count| {
        let operation = papo_fuzz::samples::operation_at(1, "publish", "geral", "", "de 2019");
        let old = Payload::Imported { operation, time: TIME.shifted(-1), clock: Default::default() };
        let indices = (0..count).map(|_| chat.append(Some(&name("caio")), false, None, old.clone()));
        indices.collect::<Result<Vec<_>, _>>().expect("they are imported")
    };
    let counts =
        |chat: &mut MemoryChat| ["unread", "mentions", "upto"].map(|key| in_geral(chat, "bia")[key].as_u64());
    let before = import(&mut chat, 2)[1];
    let mention = json!({"channel": "geral", "message": "@bia", "mentions": ["bia"]});
    let (mut calls, mut last) = (Vec::new(), 0);
    for count in [1, 10_001, 2] {
        calls.push(chat.must("ana", "publish", mention.clone()));
        last = import(&mut chat, count)[count - 1];
    }
    assert_eq!(counts(&mut chat), [3, 3, before].map(Some));
    chat.ask("bia", "read", json!({"channel": "geral", "upto": calls[1]})).expect("she is a member");
    assert_eq!(counts(&mut chat), [1, 1, calls[2] - 1].map(Some));
    chat.ask("bia", "read", json!({"channel": "geral", "upto": calls[2]})).expect("she is a member");
    assert_eq!(counts(&mut chat), [0, 0, last].map(Some));
}

#[test]
fn messages_before_the_upgrade_are_read_and_counts_stop_at_a_thousand() {
    let mut chat = MemoryChat::of_version(1, TIME);
    chat.must("bia", "login", json!({}));
    for service in ["channel", "join"] {
        chat.must("bia", service, json!({"channel": "geral"}));
    }
    say(&mut chat, "ana", "geral", "antes");
    chat.append(None, false, None, Payload::RaiseClusterVersion(2)).expect("it is supported");
    for (more, unread) in [(0, 0), (1, 1), (1000, 1000)] {
        (0..more).for_each(|_| _ = say(&mut chat, "ana", "geral", "depois"));
        assert_eq!(in_geral(&mut chat, "bia")["unread"], unread);
    }
}
