//! The lists of the views in SQLite, and the space that read markers take in the log.

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use papo_chat::views::{List, Order, Row, Rows};
use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_fuzz::samples::{TIME, name, operation};
use papo_protocol::log::{DiskWrite, Entry, Index, RequestId};
use papo_protocol::{ConversationId, Operation, Timeline};
use serde_json::json;

use crate::support::{Started, ask, open};

fn store(dir: &Path, entries: impl IntoIterator<Item = Entry>) -> Started {
    let started = open(dir);
    started.store(DiskWrite::Append {
        after: 0,
        entries: entries.into_iter().map(Arc::new).collect(),
        committed: 0,
    });
    started
}

/// Every list that the chat may have rows in.
pub(crate) fn lists(chat: &MemoryChat) -> Vec<List> {
    let mut timelines: Vec<_> = chat.accepted.iter().flat_map(|update| update.timelines.clone()).collect();
    timelines.sort_unstable();
    timelines.dedup();
    let users: Vec<Index> = USERS.iter().filter_map(|user| chat.user(user)).collect();
    let conversations = timelines.iter().filter_map(|timeline| match *timeline {
        Timeline::Channel(channel) => Some(ConversationId::Channel(channel)),
        Timeline::Inbox(user) => Some(ConversationId::User(user)),
        Timeline::Pair(..) => None,
    });
    let mut lists = vec![List::Revisions, List::Colors];
    for of in conversations {
        lists.extend(users.iter().flat_map(|user| {
            [List::Mentions, List::UnreadThreads, List::Markers].map(|list| list(*user, of))
        }));
    }
    lists.extend(timelines.iter().flat_map(|timeline| [List::Timeline(*timeline), List::Pins(*timeline)]));
    let by_index = [
        List::Thread,
        List::Reactions,
        List::Followers,
        List::Stances,
        List::Summary,
        List::ReactionCounts,
        List::Notified,
        List::Joined,
        List::Partners,
        List::Arrivals,
    ];
    lists.extend(chat.accepted.iter().flat_map(|update| by_index.map(|list| list(update.index))));
    lists
}

/// The rows of each list: all of them, and those of some ranges from the last one back.
pub(crate) fn rows(tables: &dyn Rows, lists: &[List]) -> Vec<Vec<Row>> {
    let of_list = |list: &List| {
        let mut rows = tables.all(*list);
        let middle = rows.get(rows.len() / 2).map(|row| row.index);
        for range in middle.into_iter().flat_map(|it| [0..=it, it..=u64::MAX, it + 1..=it]) {
            tables.scan(*list, range, Order::Descending, &mut |row| {
                rows.push(row);
                !rows.len().is_multiple_of(5)
            });
        }
        rows
    };
    lists.iter().map(of_list).collect()
}

#[test]
fn the_lists_on_disk_equal_those_in_memory() {
    let mut kinds = std::collections::BTreeSet::new();
    for seed in 0..6 {
        let (mut chat, mut random) = (MemoryChat::new(TIME), fastrand::Rng::with_seed(seed));
        USERS.into_iter().for_each(|user| _ = chat.must(user, "login", json!({})));
        (0..500).for_each(|_| chat.act(&mut random));
        let dir = tempfile::tempdir().expect("a directory");
        let started = store(dir.path(), chat.tables.log.clone());
        for updates in chat.accepted.chunks(37) {
            started.running.views.index(updates.to_vec(), updates[updates.len() - 1].index);
        }
        let lists = lists(&chat);
        let asked = lists.clone();
        let on_disk = ask(|reply| started.running.views.tables(move |tables| rows(tables, &asked), reply));
        for ((list, expected), found) in
            lists.iter().zip(rows(&chat.tables, &lists)).zip(on_disk.expect("it is read"))
        {
            assert_eq!(found, expected, "seed {seed}: {list:?}");
            kinds.extend(expected.first().map(|_| list.key().0));
        }
    }
    assert!(kinds.len() >= 16, "too many kinds of list were empty: {kinds:?}");
}

const PEOPLE: usize = 200;

/// A conversation of the working day.
struct Place {
    /// `None` for a private conversation.
    channel: Option<String>,
    members: Vec<usize>,
    messages_a_day: u32,
    last: Index,
    /// How far each member has read.
    read: Vec<Index>,
}

/// Everybody is in two channels of the company, in that of a team of ten, and in about four of forty projects. Each also
/// talks to two colleagues. That makes about 27 messages a person.
fn places(random: &mut fastrand::Rng) -> Vec<Place> {
    let company = [60, 140].map(|messages| ((0..PEOPLE).collect(), messages));
    let teams = (0..20).map(|team| ((team * 10..team * 10 + 10).collect(), 80));
    let projects: Vec<_> = (0..40).map(|_| (random.choose_multiple(0..PEOPLE, 20), 30)).collect();
    let channels =
        company.into_iter().chain(teams).chain(projects).zip((0..).map(|it| Some(format!("canal{it}"))));
    let pairs = (0..PEOPLE).map(|one| ((vec![one, (one + 1) % PEOPLE], 12), None));
    let place = |((members, messages_a_day), channel): ((Vec<usize>, u32), _)| Place {
        read: vec![0; members.len()],
        channel,
        members,
        messages_a_day,
        last: 0,
    };
    channels.chain(pairs).map(place).collect()
}

/// Eight hours. People look at the chat every ten minutes on average, and then read everything that is new. Who writes has read.
fn working_day(seed: u64) -> MemoryChat {
    const MINUTES: u32 = 8 * 60;
    let (mut chat, mut random) = (MemoryChat::new(TIME), fastrand::Rng::with_seed(seed));
    let people: Vec<String> = (0..PEOPLE).map(|number| format!("pessoa{number}")).collect();
    // The first ids would be shorter than those of a real chat.
    (0..256).for_each(|_| _ = chat.append(None, false, None, papo_protocol::log::Payload::Noop));
    people.iter().for_each(|user| _ = chat.must(user, "login", json!({})));
    let mut places = places(&mut random);
    for channel in places.iter().filter_map(|place| place.channel.as_ref()) {
        chat.must(&people[0], "channel", json!({"channel": channel}));
    }
    for minute in 1..=MINUTES {
        chat.time = chat.time.plus(Duration::from_mins(1));
        let mut looks = [(); PEOPLE].map(|()| random.u8(..10) == 0);
        for place in &mut places {
            if random.u32(..MINUTES) < place.messages_a_day {
                let from = random.usize(..place.members.len());
                let text = "m".repeat(random.usize(10..110));
                let said = match &place.channel {
                    Some(channel) => operation("publish", channel, "", &text),
                    None => operation("message", "", &people[place.members[1 - from]], &text),
                };
                let (author, id) = (name(&people[place.members[from]]), format!("{:032x}", random.u128(..)));
                place.last = chat
                    .append(Some(&author), true, Some(RequestId::Client(id)), said.into())
                    .expect("it is said");
                looks[place.members[from]] = true;
            }
        }
        for place in &mut places {
            for (at, member) in place.members.iter().enumerate().filter(|(_, member)| looks[**member]) {
                if std::mem::replace(&mut place.read[at], place.last) < place.last {
                    let with = place.channel.is_none().then(|| &people[place.members[1 - at]]);
                    let keys = json!({"channel": place.channel, "with": with, "upto": place.last});
                    chat.ask(&people[*member], "read", keys).expect("it is public");
                }
            }
        }
        if minute % 5 == 0 {
            chat.save_markers();
        }
    }
    chat
}

/// The size of a `log.db` that holds only these entries of the chat.
fn stored_bytes(chat: &MemoryChat, is_wanted: impl Fn(&Operation) -> bool) -> u64 {
    let dir = tempfile::tempdir().expect("a directory");
    let wanted = chat.tables.log.iter().filter(|entry| entry.payload.operation().is_some_and(&is_wanted));
    drop(store(dir.path(), wanted.zip(1..).map(|(entry, index)| Entry { index, ..entry.clone() })));
    std::fs::metadata(dir.path().join("log.db")).expect("it is there").len()
}

#[test]
fn in_a_working_day_of_two_hundred_people_markers_take_less_disk_than_messages() {
    let chat = working_day(1);
    let messages = stored_bytes(&chat, |operation| operation.text().is_some());
    let markers = stored_bytes(&chat, |operation| matches!(operation, Operation::SaveMarkers(_)));
    let count = chat.records().filter(|record| record.operation.text().is_some()).count();
    println!("{count} messages take {messages} bytes, and their markers {markers}");
    assert!(markers < messages, "{markers} bytes of markers, {messages} of messages");
}
