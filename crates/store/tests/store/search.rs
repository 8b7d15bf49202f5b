//! The search index: it changes no result, forgets erased words, and is built again whatever happens to its files.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::fs;
use std::ops::RangeInclusive;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use papo_chat::query::{Asker, Plan, QueryRule};
use papo_chat::views::{List, Order, Row, Rows, Tables, last_rewrite};
use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_fuzz::samples::{TIME, name, operation_at};
use papo_protocol::log::{DiskWrite, Entry, Index, Payload};
use papo_protocol::query::{QueryReply, RankedSearch, Search};
use papo_store::ReadError;
use serde_json::json;
use tempfile::TempDir;

use crate::damaged_views::{add_to_checksum, expect_damaged};
use crate::disk::Disk;
use crate::support::{Started, ask, open, set_aside, wait_until};

const SOON: Duration = Duration::from_secs(1);
const NEVER: Duration = Duration::from_hours(10_000);

/// A chat in memory, and a store that follows it.
struct Mirror {
    chat: MemoryChat,
    store: Started,
    /// How many entries and updates the store has got.
    given: (usize, usize),
    dir: TempDir,
}

impl Mirror {
    fn new(erase_within: Duration) -> Self {
        Self::inside(&std::env::temp_dir(), erase_within)
    }

    fn inside(place: &Path, erase_within: Duration) -> Self {
        let (mut chat, dir) = (MemoryChat::new(TIME), tempfile::tempdir_in(place).unwrap());
        for user in USERS {
            chat.must(user, "login", json!({"hash": "$argon2id$"}));
        }
        chat.must("ana", "channel", json!({"channel": "geral"}));
        chat.must("ana", "channel", json!({"channel": "cofre", "private": true}));
        chat.must("ana", "invite", json!({"channel": "cofre", "user": "bia"}));
        let mut store = open(dir.path());
        store.running.views.start_search_index(erase_within).unwrap();
        Self { chat, store, given: (0, 0), dir }
    }

    /// Closes the store, lets `meanwhile` change the folder of the index, and opens it again.
    fn restart(self, erase_within: Duration, meanwhile: impl FnOnce(&Path)) -> Self {
        drop(self.store);
        meanwhile(&self.dir.path().join("search"));
        let mut store = open(self.dir.path());
        store.running.views.start_search_index(erase_within).unwrap();
        Self { chat: self.chat, store, given: self.given, dir: self.dir }
    }

    fn say(&mut self, channel: &str, text: &str) -> Index {
        self.chat.must("ana", "publish", json!({"channel": channel, "message": text}))
    }

    /// Gives the store what is new. With `erases`, its log is told to erase too.
    fn follow(&mut self, erases: bool) {
        let entries: Vec<_> = self.chat.tables.log[self.given.0..].iter().cloned().map(Arc::new).collect();
        let updates = self.chat.accepted[self.given.1..].to_vec();
        let mut last =
            self.store.submit(DiskWrite::Append { after: self.given.0 as Index, entries, committed: 0 });
        for what in updates.iter().flat_map(|update| &update.erases).filter(|_| erases) {
            last = self.store.submit(DiskWrite::Erase(*what));
        }
        self.store.wait_durable(last);
        self.store.running.views.index(updates, self.chat.state.last_applied());
        self.given = (self.chat.tables.log.len(), self.chat.accepted.len());
    }

    fn wait_until_indexed(&self) {
        let views = &self.store.running.views;
        wait_until("all is indexed", || {
            // Leaves the processor to the indexer.
            views.settle();
            views.search_indexed() == self.chat.state.last_applied()
        });
    }

    /// The reply, and how many entries were read for it.
    fn answer(&mut self, user: &str, query: &dyn QueryRule) -> (QueryReply, usize) {
        let (user, chat) = (self.chat.user(user), &mut self.chat);
        let asker = Asker { chat: &chat.state, live: &mut chat.live, now: chat.now, time: chat.time, user };
        let read = match query.plan(asker) {
            Ok(Plan::Search(read)) => read,
            Ok(Plan::Reply(reply)) => return (reply, 0),
            _ => panic!("it is a search"),
        };
        let (finish, reads) = ask(|reply| {
            self.store.running.views.search(
                |tables, index| {
                    let counted = Counted(tables, Cell::new(0));
                    (read.run(&counted, index), counted.1.get())
                },
                reply,
            );
        })
        .unwrap();
        (finish.run(&self.chat.state, &|_| {}).expect("it is answered"), reads)
    }

    /// Deleted messages count until their segment is replaced, and a busy machine cuts a ranking short.
    fn wait_for_the_ranking_without_index(&mut self, user: &str, query: &str) {
        let expected = self.chat.ask(user, "ranked_search", json!({"query": query})).unwrap();
        let read = RankedSearch::from(Search { query: query.to_owned(), ..Search::default() });
        wait_until(&format!("{user} gets the same for {query}"), || {
            json!(self.answer(user, &read).0) == expected
        });
    }

    /// Up to 50 hits, in two pages or more, and how many entries were read for them.
    fn search(&mut self, user: &str, query: &str) -> (Vec<Index>, usize) {
        let mut query = Search { query: query.to_owned(), limit: Some(25), ..Search::default() };
        let (mut hits, mut reads) = (Vec::new(), 0);
        while hits.len() < 50 {
            let (QueryReply::Search(page), read) = self.answer(user, &query) else { panic!("it is a page") };
            hits.extend(page.messages.iter().map(|hit| hit.message.index));
            (query.before, reads) = (page.next, reads + read);
            if !page.more {
                break;
            }
        }
        hits.truncate(50);
        (hits, reads)
    }

    /// Waits until the index finds these messages without reading the log from end to end.
    fn wait_until_it_finds(&mut self, query: &str, expected: &[Index]) {
        wait_until("the index finds it", || {
            let (hits, reads) = self.search("bia", query);
            assert_eq!(hits, expected, "{query}");
            reads < 600
        });
    }
}

struct Counted<'a>(&'a dyn Tables, Cell<usize>);

impl Rows for Counted<'_> {
    fn scan(
        &self,
        list: List,
        range: RangeInclusive<Index>,
        order: Order,
        each: &mut dyn FnMut(Row) -> bool,
    ) {
        self.0.scan(list, range, order, each);
    }
}

impl Tables for Counted<'_> {
    fn applied(&self) -> Index {
        self.0.applied()
    }

    fn entry(&self, index: Index) -> Option<Entry> {
        self.1.set(self.1.get() + 1);
        self.0.entry(index)
    }
}

fn files(dir: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(dir).into_iter().flatten().map(|entry| entry.unwrap().path());
    paths.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

/// Its first eight letters are unique too.
fn word(number: usize) -> String {
    format!("qzj{number:05}xyz")
}

/// The numbers of the words, or beginnings of words, in the bytes of all files.
fn numbers_in(dir: &Path) -> BTreeSet<usize> {
    let in_file = |path: PathBuf| {
        // It may have been deleted meanwhile.
        let bytes = fs::read(path).unwrap_or_default();
        let number = |at: usize| str::from_utf8(bytes.get(at + 3..at + 8)?).ok()?.parse().ok();
        memchr::memmem::find_iter(&bytes, b"qzj").filter_map(number).collect::<Vec<usize>>()
    };
    files(dir).into_iter().flat_map(in_file).collect()
}

/// With 1500 indexed messages. Returns the first one, which has `word(0)`.
fn filled(mut mirror: Mirror, text: &str) -> (Mirror, Index) {
    let said: Vec<_> =
        (0..1500).map(|number| mirror.say("geral", &format!("{text} {}", word(number)))).collect();
    mirror.follow(true);
    mirror.wait_until_indexed();
    (mirror, said[0])
}

#[test]
fn no_file_keeps_a_deleted_or_replaced_word_of_20_000() {
    const MESSAGES: usize = 20_000;
    let mut mirror = Mirror::new(SOON);
    // Long enough for more than one segment.
    let said: Vec<_> = (0..MESSAGES)
        .map(|number| mirror.say("geral", &format!("{}{}", "a ".repeat(20), word(number))))
        .collect();
    mirror.follow(true);
    mirror.wait_until_indexed();
    let folder = mirror.dir.path().join("search");
    assert!(files(&folder).len() > 1);
    assert_eq!(numbers_in(&folder).len(), MESSAGES);

    for (number, target) in said.iter().enumerate().step_by(2) {
        match number % 4 {
            0 => mirror.chat.must("ana", "delete", json!({"target": target})),
            _ => mirror.chat.must(
                "ana",
                "edit",
                json!({"target": target, "message": word(MESSAGES + number + 1)}),
            ),
        };
    }
    mirror.follow(true);
    for (number, expected) in [(0, vec![]), (1, vec![said[1]]), (2, vec![]), (MESSAGES + 3, vec![said[2]])] {
        assert_eq!(mirror.search("bia", &word(number)).0, expected, "{number}");
    }
    let kept: BTreeSet<_> = (1..MESSAGES).step_by(2).chain((MESSAGES + 3..2 * MESSAGES).step_by(4)).collect();
    wait_until("the index has exactly the words that are kept", || numbers_in(&folder) == kept);
    wait_until("no other file has more", || numbers_in(mirror.dir.path()) == kept);
    mirror.wait_until_it_finds(&word(MESSAGES + 3), &[said[2]]);
}

#[test]
fn an_outdated_segment_changes_no_result_and_is_replaced_after_a_restart() {
    let (mut mirror, first) = filled(Mirror::new(NEVER), "oi");
    mirror.chat.must("ana", "delete", json!({"target": first}));
    mirror.chat.must("ana", "edit", json!({"target": first + 1, "message": "novo"}));
    mirror.follow(true);
    mirror.wait_until_it_finds("novo", &[first + 1]);
    mirror.wait_for_the_ranking_without_index("bia", &format!("nvoo {} {} {}", word(0), word(1), word(2)));
    mirror.wait_until_it_finds(&word(0), &[]);
    mirror.wait_until_it_finds(&word(1), &[]);

    let mut mirror = mirror.restart(NEVER, |folder| assert_eq!(numbers_in(folder).first(), Some(&0)));
    let folder = mirror.dir.path().join("search");
    wait_until("both words are gone", || numbers_in(&folder).first() == Some(&2));
    // It erases only the text of the first edit.
    mirror.chat.must("ana", "edit", json!({"target": first + 1, "message": "outro"}));
    mirror.follow(true);
    mirror.wait_until_it_finds("outro", &[first + 1]);
}

#[test]
fn a_file_is_found_by_a_text_that_is_newer_than_its_segment_until_it_is_removed() {
    let mut mirror = Mirror::new(NEVER);
    let file = mirror.chat.upload_text("ana", "ata", &word(7777));
    let target = mirror.chat.must("ana", "publish", json!({"channel": "geral", "files": [file]}));
    let (mut mirror, _) = filled(mirror, "oi");
    mirror.chat.note_file_texts();
    mirror.follow(true);
    mirror.wait_until_it_finds(&word(7777), &[target]);

    let mut mirror = mirror.restart(SOON, |folder| assert!(!numbers_in(folder).contains(&7777)));
    wait_until("the index has it", || numbers_in(&mirror.dir.path().join("search")).contains(&7777));
    mirror.chat.must("ana", "detach", json!({"target": target, "file": file}));
    mirror.follow(true);
    wait_until("no file has it", || !numbers_in(mirror.dir.path()).contains(&7777));
}

#[test]
fn the_index_forgets_a_purged_channel_even_before_the_log_has() {
    let (mut mirror, _) = filled(Mirror::new(SOON), "oi");
    mirror.say("cofre", &word(7777));
    mirror.chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    mirror.chat.purge();
    (0..512).for_each(|_| _ = mirror.say("cofre", "mais"));
    mirror.follow(false);
    mirror.wait_until_indexed();
    let folder = mirror.dir.path().join("search");
    wait_until("one word is left", || numbers_in(&folder) == [7777].into());
}

#[test]
fn without_room_for_its_replacement_an_outdated_segment_is_deleted() {
    let disk = Disk::mount("64m");
    let (mut mirror, first) = filled(Mirror::inside(disk.path(), SOON), "oi");
    let folder = mirror.dir.path().join("search");
    disk.leave(4 << 20);
    mirror.chat.must("ana", "delete", json!({"target": first}));
    mirror.follow(true);
    wait_until("the segment is gone", || files(&folder).is_empty());
    assert_eq!(mirror.search("bia", &word(1)).0, [first + 1]);

    disk.make_room();
    mirror.wait_until_it_finds(&word(1), &[first + 1]);
    assert_eq!(numbers_in(&folder).first(), Some(&1));
}

#[test]
fn a_lost_damaged_or_foreign_index_changes_no_result_and_is_built_again() {
    fn each_file(folder: &Path, change: impl Fn(&mut Vec<u8>)) {
        for file in files(folder) {
            let mut bytes = fs::read(&file).unwrap();
            change(&mut bytes);
            fs::write(file, bytes).unwrap();
        }
    }
    let ((mut mirror, first), (other, _)) =
        (filled(Mirror::new(SOON), "nosso"), filled(Mirror::new(SOON), "alheio"));
    let foreign = other.dir.path().join("search");
    let faults: [&dyn Fn(&Path); 7] = [
        &|folder| fs::remove_dir_all(folder).unwrap(),
        &|folder| each_file(folder, |bytes| bytes.truncate(bytes.len() / 2)),
        &|folder| each_file(folder, Vec::clear),
        &|folder| each_file(folder, |bytes| bytes[..8000].fill(0)),
        &|folder| fs::write(folder.join("unfinished"), word(9999)).unwrap(),
        &|folder| fs::remove_dir_all(folder).and_then(|()| fs::write(folder, "no folder")).unwrap(),
        &|folder| each_file(folder, |bytes| *bytes = fs::read(&files(&foreign)[0]).unwrap()),
    ];
    let query = format!("nosso {}", word(0));
    for fault in faults {
        mirror = mirror.restart(SOON, fault);
        mirror.wait_for_the_ranking_without_index("bia", &query);
        mirror.wait_until_it_finds(&query, &[first]);
        assert_eq!(numbers_in(&mirror.dir.path().join("search")), (0..1500).collect());
    }
    fs::remove_dir_all(mirror.dir.path().join("search")).unwrap();
    mirror.wait_until_it_finds(&query, &[first]);

    let (Mirror { store, dir, .. }, used) = (mirror, |dir: &Path| papo_store::disk_usage(dir).unwrap().used);
    drop(store);
    let with_index = used(dir.path());
    fs::rename(dir.path().join("search"), dir.path().join("elsewhere")).unwrap();
    assert!(used(dir.path()) < with_index);
    fs::rename(dir.path().join("elsewhere"), dir.path().join("search")).unwrap();
    assert!(set_aside(dir.path()).unwrap().join("search").is_dir());
}

#[test]
fn a_damaged_entry_stays_a_gap_in_the_index_until_it_is_repaired() {
    let (mirror, first) = filled(Mirror::new(SOON), "oi");
    let (damaged, folder) = (first + 700, mirror.dir.path().join("search"));
    add_to_checksum(mirror.dir.path(), damaged, 1);
    mirror.store.running.views.rebuild_search_index();
    expect_damaged(&mirror.store, damaged);
    let others = (0..1500).filter(|number| *number != 700).collect();
    wait_until("the index has all other words", || numbers_in(&folder) == others);
    let views = &mirror.store.running.views;
    let is_covered =
        ask(|reply| views.search(move |_, index| index.open(&(damaged..=damaged)).is_some(), reply));
    assert_eq!(is_covered, Ok(false));
    let read = ask(|reply| views.search(move |tables, _| tables.entry(damaged), reply));
    assert!(matches!(read, Err(ReadError::DamagedEntry { index, .. }) if index == damaged));

    add_to_checksum(mirror.dir.path(), damaged, -1);
    wait_until("the index has all words", || numbers_in(&folder) == (0..1500).collect());
}

#[test]
fn the_index_changes_no_result_and_spares_reading_what_does_not_match() {
    const WORDS: [&str; 16] = [
        "a",
        "ab",
        "Ação",
        "acaso",
        "ações",
        "trezeLetras",
        "@bia",
        "https://ab.png",
        "北",
        "京",
        "🎉",
        "treze_letras",
        "trezeletras13",
        "trezeletras13b",
        "pneumoultramicroscopicossilicovulcanoconiótico",
        "pneumoultramicroscopicossilicovulcanoconiose",
    ];
    let (mut mirror, mut random) = (Mirror::new(SOON), fastrand::Rng::with_seed(1));
    let text = |random: &mut fastrand::Rng, words| {
        let word = |_| format!("{}{}", random.choice(WORDS).unwrap(), random.choice([" ", " ", ""]).unwrap());
        (0..words).map(word).collect::<String>()
    };
    for round in 0..3 {
        for number in 0..520 {
            let chat = &mut mirror.chat;
            chat.time = chat.time.plus(Duration::from_mins(7));
            // The positions of words wrap around in a long message.
            let words = if number == 0 { 400 } else { random.usize(1..5) };
            let mut keys = json!({
                "channel": random.choice(["geral", "cofre"]), "dst": random.choice(USERS), "message": text(&mut random, words),
                "target": random.u64(..=chat.state.last_applied()), "emoji": random.choice(["👍", "👍🏽", "🎉"]),
            });
            let author = random.choice(USERS).unwrap();
            if round > 0 && number % 9 == 0 {
                let operation = operation_at(1, "publish", "geral", "", &text(&mut random, 3));
                let time = TIME.plus(Duration::from_mins(random.u64(..7 * 520 * round)));
                let imported = Payload::Imported { operation, time, clock: Default::default() };
                chat.append(Some(&name("ana")), false, None, imported).unwrap();
            }
            if number % 50 == 1 {
                keys["files"] = json!([chat.upload(author, &text(&mut random, 2), b"GIF", true).unwrap()]);
            }
            let _ = chat.tries(
                author,
                random
                    .choice([
                        "publish", "publish", "message", "edit", "delete", "react", "react", "pin", "save",
                    ])
                    .unwrap(),
                keys,
            );
        }
        mirror.follow(true);
        if round < 2 {
            mirror.wait_until_indexed();
        }
    }
    let filters = [
        "",
        "",
        "from:ana",
        "de:bia de:eva",
        "in:cofre",
        "in:@caio in:geral",
        "after:2025-11-05",
        "before:2025-11-07",
        "-on:2025-11-05 -from:ana",
        "-in:geral -acaso",
        "-letras -ações",
        "-trezeletras13 -\"a\"",
        "has:link",
        "-has:link",
        "has:file OR is:pinned OR is:saved",
        "has::+1:",
        "has:reaction",
        "to:me",
        "letras OR",
    ];
    let mut found = 0;
    for filter in filters.repeat(4) {
        let words = random.usize(..3);
        let mut words = text(&mut random, words);
        if random.bool() {
            words = words.chars().take(random.usize(..50)).collect::<String>().trim_end().to_owned() + "*";
        }
        let query = format!("{filter} {}{words}", random.choice(["", "\""]).unwrap());
        let user = random.choice(USERS).unwrap();
        let expected = mirror.chat.ask(user, "search", json!({"query": query, "limit": 50})).unwrap();
        let expected: Vec<_> = expected["messages"]
            .as_array()
            .unwrap()
            .iter()
            .map(|hit| hit["index"].as_u64().unwrap())
            .collect();
        assert_eq!(mirror.search(user, &query).0, expected, "{user}: {query}");
        found += usize::from(!expected.is_empty());
        mirror.wait_for_the_ranking_without_index(user, &format!("acsao {query}"));
    }
    assert!(found > 20, "only {found} queries found anything");
    for query in [
        "nenhuma",
        "acasos*",
        "\"a a a a a a a\"",
        "from:eva in:cofre",
        "a before:2020",
        "in:@dora from:eva",
        "has:video",
        "has::eyes:",
        "is:thread",
        "mentions:eva",
        "is:pinned -is:dm -in:geral -in:cofre",
        "-during:2025",
    ] {
        mirror.wait_until_it_finds(query, &[]);
    }
}

#[test]
fn a_text_file_is_indexed_without_waiting_for_more_entries() {
    let mut mirror = Mirror::new(SOON);
    let file = mirror.chat.upload_text("ana", "notas.txt", &word(7));
    mirror.chat.must("ana", "publish", json!({"channel": "geral", "message": "", "files": [file]}));
    mirror.chat.note_file_texts();
    mirror.follow(true);
    let folder = mirror.dir.path().join("search");
    wait_until("a segment has its word", || numbers_in(&folder) == [7].into());
}

#[test]
fn the_index_rules_out_an_excluded_word_only_where_it_is_certain() {
    let mut mirror = Mirror::new(NEVER);
    let edited = mirror.say("geral", "plano draft");
    let kept = ["plano", "plano -draft", "plano trezeletras13b"].map(|text| mirror.say("geral", text));
    let (mut mirror, _) = filled(mirror, "plano myDrafts trezeletras13");
    mirror.chat.must("ana", "edit", json!({"target": edited, "message": "plano final"}));
    mirror.follow(true);
    let expected = [kept[2], kept[1], kept[0], edited];
    mirror.wait_until_it_finds("plano -draft", &expected);
    mirror.wait_until_it_finds("-\"mydrafts\"", &expected);
    mirror.wait_for_the_ranking_without_index("bia", "plano -draft");
    assert_eq!(mirror.search("bia", "plano -\"trezeletras13\"").0, expected);
}

#[test]
fn an_erasure_outdates_only_the_entries_near_it() {
    let (mut mirror, first) = filled(Mirror::new(NEVER), "oi");
    let deletion = mirror.chat.must("ana", "delete", json!({"target": first + 1000}));
    let rewrite = |entries, after| last_rewrite(&mirror.chat.tables, &entries, after);
    assert_eq!(rewrite(first + 1000..=first + 1000, deletion - 1), Some(deletion));
    assert_eq!(rewrite(1..=deletion, deletion), None);
    assert_eq!(rewrite(first..=first + 900, 0), None);
}
