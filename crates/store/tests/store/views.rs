//! Pages contain what was said, in order, each message once, and the views may be lost at any time.

use std::collections::BTreeSet;
use std::fs;
use std::path::Path;
use std::sync::Arc;

use papo_chat::ViewUpdate;
use papo_fuzz::cases;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{DiskWrite, Entry, Index, NameRef, Payload};
use papo_protocol::operation::{SendMessage, SendToChannel};
use papo_protocol::{Operation, Timeline};
use papo_store::{PageQuery, ReadError, RecordsQuery, Since, SinceQuery, TimelinePage, Views};
use proptest::prelude::*;

use crate::support::{append, ask, kept, open, open_again, said, start};

/// The numbers of channels and of people. Some are equal, and must not be confused.
const CHANNELS: [Index; 3] = [1, 2, 300];
const PEOPLE: [Index; 4] = [1, 2, 12, 300];

/// The entry at an index: most are in channels, some are private, and some are refused.
fn speak(index: Index) -> Entry {
    let message = kept(1, index, &format!("message {index}"));
    let operation: Operation = match index % 5 {
        0 => return said(1, index, Payload::Noop),
        1 | 2 => SendMessage::new(NameRef::ById(recipient(index)), message).into(),
        _ => SendToChannel::new(NameRef::ById(channel(index)), message).into(),
    };
    Entry { author: NameRef::ById(author(index)), ..said(1, index, operation.into()) }
}

fn channel(index: Index) -> Index {
    CHANNELS[(index % 7 % 3) as usize]
}

fn author(index: Index) -> Index {
    PEOPLE[(index / 3 % 4) as usize]
}

fn recipient(index: Index) -> Index {
    PEOPLE[(index / 5 % 4) as usize]
}

fn update(index: Index) -> Option<ViewUpdate> {
    let (author, recipient) = (author(index), recipient(index));
    let timelines = match index % 5 {
        0 if index.is_multiple_of(10) => return None,
        0 => Vec::new(),
        1 | 2 if author == recipient => vec![Timeline::pair(author, author), Timeline::Inbox(author)],
        1 | 2 => {
            let mailboxes = [author, recipient].map(Timeline::Inbox);
            [Timeline::pair(author, recipient)].into_iter().chain(mailboxes).collect()
        }
        _ => vec![Timeline::Channel(channel(index))],
    };
    Some(ViewUpdate { index, timelines, ..ViewUpdate::default() })
}

fn updates(range: impl IntoIterator<Item = Index>) -> Vec<ViewUpdate> {
    range.into_iter().filter_map(update).collect()
}

fn timelines() -> Vec<Timeline> {
    let pairs = PEOPLE.iter().flat_map(|one| {
        PEOPLE.iter().filter(move |other| one <= *other).map(|other| Timeline::Pair(*one, *other))
    });
    let nowhere = [Timeline::Channel(12), Timeline::Inbox(3)];
    let channels = CHANNELS.map(Timeline::Channel).into_iter();
    channels.chain(PEOPLE.map(Timeline::Inbox)).chain(pairs).chain(nowhere).collect()
}

/// The indices in a timeline up to `last`, found by checking every entry.
fn indices_in(timeline: Timeline, last: Index) -> Vec<Index> {
    updates(1..=last)
        .into_iter()
        .filter(|update| update.timelines.contains(&timeline))
        .map(|update| update.index)
        .collect()
}

fn store_all(dir: &Path, last: Index) {
    let started = open(dir);
    let entries = (1..=last).map(|index| Arc::new(speak(index))).collect();
    started.store(DiskWrite::Append { after: 0, entries, committed: 0 });
    for index in 1..=last {
        started.running.views.index(updates([index]), index);
    }
}

fn page(views: &Views, query: PageQuery) -> Result<TimelinePage, ReadError> {
    ask(|reply| views.page(query, reply))
}

fn since(views: &Views, query: SinceQuery) -> Result<Since, ReadError> {
    ask(|reply| views.since(query, reply))
}

fn indices(entries: &[Entry]) -> Vec<Index> {
    assert!(entries.iter().all(|entry| *entry == speak(entry.index)));
    entries.iter().map(|entry| entry.index).collect()
}

/// All indices in a timeline, found by paging back from its end.
fn page_through(views: &Views, timeline: Timeline) -> Result<Vec<Index>, ReadError> {
    let mut all = Vec::new();
    let mut before = None;
    loop {
        let page = page(views, PageQuery { timeline, before, after: None, limit: 7 })?;
        let mut found = indices(&page.entries);
        before = found.first().copied();
        found.extend(all);
        all = found;
        if !page.more {
            return Ok(all);
        }
    }
}

const LAST: Index = 200;

#[test]
fn pages_match_a_full_scan() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    let views = open(dir.path()).running.views;
    let bound = || prop::option::of(0..LAST + 20);
    proptest!(cases(500), |(timeline in prop::sample::select(timelines()), before in bound(), after in bound(), limit in 0_usize..40)| {
        let all = indices_in(timeline, LAST);
        let page = page(&views, PageQuery { timeline, before, after, limit }).unwrap();
        let range: Vec<_> = all
            .iter()
            .copied()
            .filter(|&index| before.is_none_or(|before| index < before) && after.is_none_or(|after| index > after))
            .collect();
        let kept = range.len().min(limit);
        let expected = if after.is_some() { &range[..kept] } else { &range[range.len() - kept..] };
        prop_assert_eq!(indices(&page.entries), expected);
        prop_assert_eq!(page.more, range.len() > limit);
        prop_assert_eq!(page.applied, LAST);
        let previous = expected.first().and_then(|&first| all.iter().copied().rfind(|&index| index < first));
        prop_assert_eq!(page.previous, previous.unwrap_or(0));
    });
}

#[test]
fn missed_entries_are_merged_in_order_without_duplicates() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    let views = open(dir.path()).running.views;
    let some = prop::sample::subsequence(timelines(), 0..6);
    proptest!(cases(300), |(timelines in some, from in 0..LAST + 20, limit in 1_usize..40)| {
        let all: BTreeSet<Index> = timelines.iter().flat_map(|timeline| indices_in(*timeline, LAST)).filter(|&index| index > from).collect();
        let mut collected = Vec::new();
        let mut reached = from;
        loop {
            let answer = since(&views, SinceQuery { timelines: timelines.clone(), since: reached, at: None, limit }).unwrap();
            prop_assert!(answer.entries.len() <= limit);
            collected.extend(indices(&answer.entries));
            prop_assert!(answer.up_to >= reached);
            reached = answer.up_to;
            if !answer.more {
                break;
            }
            prop_assert_eq!(Some(&reached), collected.last());
        }
        prop_assert_eq!(collected, all.into_iter().collect::<Vec<_>>());
        prop_assert_eq!(reached, from.max(LAST));
    });
}

/// The disks were restored from a copy that ends at `known`. The entries written since then are later than all the lost ones.
#[test]
fn after_a_restore_clients_get_all_entries_since_the_backup() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    let views = open(dir.path()).running.views;
    for known in [0, 1, 60, LAST - 1] {
        for lost in [known + 1, LAST, LAST + 20] {
            let at = Some(WallTime::from_nanos(speak(known + 1).time.as_nanos() - 1));
            let query = SinceQuery { timelines: timelines(), since: lost, at, limit: 1000 };
            let answer = since(&views, query).unwrap();
            assert_eq!(answer.restored, Some(known));
            assert_eq!(
                indices(&answer.entries).first(),
                (known + 1..=LAST).find(|index| update(*index).is_some()).as_ref()
            );
        }
    }
    let at = Some(speak(60).time);
    let answer = since(&views, SinceQuery { timelines: timelines(), since: 60, at, limit: 1000 }).unwrap();
    assert_eq!(answer.restored, None, "nothing happened");
}

#[test]
fn an_export_contains_all_accepted_operations_in_log_order() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    let views = open(dir.path()).running.views;
    let mut collected = Vec::new();
    let mut after = 0;
    loop {
        let answer = ask(|reply| views.records(RecordsQuery { after, limit: 9 }, reply)).unwrap();
        collected.extend(indices(&answer.entries));
        after = answer.up_to;
        if !answer.more {
            break;
        }
    }
    assert_eq!(collected, updates(1..=LAST).iter().map(|update| update.index).collect::<Vec<_>>());
    assert_eq!(after, LAST);
}

#[test]
fn a_read_sees_every_operation_submitted_before_it() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    let timeline = Timeline::Inbox(12);
    for index in 1..=100 {
        started.store(DiskWrite::Append {
            after: index - 1,
            entries: vec![Arc::new(speak(index))],
            committed: 0,
        });
        started.running.views.index(updates([index]), index);
        assert_eq!(page_through(&started.running.views, timeline).unwrap(), indices_in(timeline, index));
    }
}

#[test]
fn a_read_fails_if_an_entry_that_the_views_lack_erases_one_of_its_texts() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    let entries = (1..=5).map(|index| Arc::new(speak(index))).collect();
    started.store(DiskWrite::Append { after: 0, entries, committed: 0 });
    let views = &started.running.views;
    let read = |index| ask(|reply| views.tables(move |tables| tables.entry(index).is_some(), reply));
    views.index(updates(1..=4), 4);

    views.announce_erasure(3, 5);
    assert_eq!((read(3), read(4)), (Err(ReadError::Overtaken), Ok(true)));
    assert_eq!(page_through(views, Timeline::Channel(channel(3))), Err(ReadError::Overtaken));
    views.index(updates([5]), 5);
    assert_eq!(read(3), Ok(true));
}

#[test]
fn a_replay_can_start_anywhere() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), 100);
    let store = open_again(dir.path()).unwrap();
    assert_eq!(store.indexed(), 100);
    let views = start(store).running.views;
    views.index(updates(1..=100), 100);
    views.index(updates(51..=60), 60);
    for timeline in timelines() {
        assert_eq!(page_through(&views, timeline).unwrap(), indices_in(timeline, 100));
    }
}

#[test]
fn deleted_views_are_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    fs::remove_file(dir.path().join("views.db")).unwrap();
    expect_rebuilt(dir.path());
}

#[test]
fn views_that_are_no_database_are_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    for garbage in [&b""[..], b"garbage", &[7; 10_000]] {
        fs::write(dir.path().join("views.db"), garbage).unwrap();
        expect_rebuilt(dir.path());
    }
}

#[test]
fn views_of_another_log_are_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    let other = tempfile::tempdir().unwrap();
    open(other.path()).store(append(1, 0, LAST));
    fs::copy(dir.path().join("views.db"), other.path().join("views.db")).unwrap();
    assert_eq!(open_again(other.path()).unwrap().indexed(), 0);
    assert_eq!(open_again(dir.path()).unwrap().indexed(), LAST);
}

#[test]
fn views_of_a_longer_log_are_rebuilt() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    open(dir.path()).store(append(1, LAST - 10, LAST - 10));
    assert_eq!(open_again(dir.path()).unwrap().indexed(), 0);
}

#[test]
fn applied_entries_count_as_committed() {
    let dir = tempfile::tempdir().unwrap();
    store_all(dir.path(), LAST);
    assert_eq!(open_again(dir.path()).unwrap().committed(), LAST);
}

fn expect_rebuilt(dir: &Path) {
    let store = open_again(dir).unwrap();
    assert!(!store.is_new());
    assert_eq!(store.indexed(), 0);
    assert_eq!(store.last().index, LAST);
    let views = start(store).running.views;
    views.index(updates(1..=LAST), LAST);
    for timeline in timelines() {
        assert_eq!(page_through(&views, timeline).unwrap(), indices_in(timeline, LAST));
    }
}
