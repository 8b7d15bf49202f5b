//! A snapshot with the entries after it gives what a replay of the whole log gives.

use std::sync::Arc;

use papo_chat::replica::{HardState, Recovery, Replica, Settings, Snapshot, UnusableSnapshot};
use papo_chat::{ChatState, SnapshotSource, accounts, descriptions, preferences, records};
use papo_fuzz::chat::{CHANNELS, USERS};
use papo_fuzz::samples::{self, TIME, name};
use papo_fuzz::{MemoryChat, corrupted, corruptions};
use papo_protocol::RequestKey;
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::{Entry, Index, NameRef, Payload, RequestId, Vote};
use papo_protocol::operation::Field;
use papo_protocol::voters::DiskId;
use proptest::prelude::*;
use serde_json::json;

const NOW: Now = Now { instant: Instant::ZERO, wall: TIME };

struct Disk<'a>(&'a [Entry], &'a Snapshot);

impl SnapshotSource for Disk<'_> {
    fn entry(&self, index: Index) -> Option<Entry> {
        self.0.get(usize::try_from(index).ok()?.checked_sub(1)?).cloned()
    }

    fn block(&self, name: &str) -> Option<Vec<u8>> {
        Some(self.1.blocks.iter().find(|block| block.name() == name)?.bytes().to_vec())
    }
}

fn recovery() -> Recovery {
    let (timing, limits) = Default::default();
    let settings = Settings {
        name: "a".to_owned(),
        founders: Vec::new(),
        session_key: [0; 32],
        seed: 1,
        timing,
        limits,
    };
    Recovery::new(settings, HardState { disk: DiskId(1), vote: Vote::default(), committed: Index::MAX })
}

fn replay(mut recovery: Recovery, entries: &[Entry]) -> Replica {
    entries.iter().for_each(|entry| drop(recovery.replay(Arc::new(entry.clone()))));
    recovery.finish(NOW)
}

pub(crate) fn snapshot_of(log: &[Entry]) -> Snapshot {
    replay(recovery(), log).snapshot().expect("something is applied")
}

pub(crate) fn start(snapshot: &Snapshot, log: &[Entry]) -> Result<Replica, UnusableSnapshot> {
    let mut recovery = recovery();
    let index = recovery.restore(&snapshot.state, Index::MAX, &Disk(log, snapshot))?;
    Ok(replay(recovery, &log[index as usize..]))
}

/// Equal states may differ in their texts, so these are compared by what people are shown.
fn texts(chat: &MemoryChat, state: &ChatState) -> Vec<String> {
    let mut reader = MemoryChat { state: state.clone(), ..chat.clone() };
    let mut seen: Vec<_> = chat
        .tables
        .log
        .iter()
        .map(|entry| json!(records::record(state, entry).map(|it| (it.from, it.operation))).to_string())
        .collect();
    seen.push(state.files.file_memory().to_string());
    for user in USERS.into_iter().filter(|user| chat.user(user).is_some()) {
        seen.push(format!("{:?}", accounts::password(state, &name(user))));
        let subscriptions = state.credentials.subscriptions(chat.user(user).unwrap_or(0));
        seen.extend(subscriptions.map(|it| {
            format!("{:?}", (it.endpoint, it.p256dh, it.auth, it.language, it.page, it.signing_key))
        }));
        seen.push(format!("{:?}", state.accounts.also_known_as(&name("ana lima")).collect::<Vec<_>>()));
        for service in
            ["directory", "people", "invitations", "tokens", "commands", "apps", "handles", "own_mail"]
        {
            seen.push(format!("{:?}", reader.ask(user, service, json!({}))));
        }
        seen.extend(CHANNELS.map(|channel| {
            format!("{:?}", descriptions::channel_info(state, Some(&name(user)), &name(channel)))
        }));
    }
    seen
}

fn sample_log() -> Vec<Entry> {
    samples::entries(2).iter().map(|entry| Entry::clone(entry)).collect()
}

proptest! {
    #![proptest_config(papo_fuzz::cases(24))]

    #[test]
    fn a_start_from_a_snapshot_equals_a_replay_although_texts_were_erased_since(seed: u64, before in 1..300, after in 0..60) {
        let (mut chat, mut random) = (MemoryChat::new(TIME), fastrand::Rng::with_seed(seed));
        (0..before).for_each(|_| chat.act(&mut random));
        let snapshot = snapshot_of(&chat.tables.log);
        (0..after).for_each(|_| chat.act(&mut random));
        let (started, replayed) = (start(&snapshot, &chat.tables.log).unwrap(), replay(recovery(), &chat.tables.log));
        prop_assert!(*started.chat() == chat.state);
        prop_assert_eq!(texts(&chat, started.chat()), texts(&chat, replayed.chat()));
        prop_assert_eq!(started.snapshot().unwrap().state, replayed.snapshot().unwrap().state);
    }

    #[test]
    fn a_damaged_snapshot_is_never_used(corruptions in corruptions()) {
        let log = sample_log();
        let (whole, other) = (snapshot_of(&log), snapshot_of(&log[..20]));
        let state = corrupted(&whole.state, &other.state, &corruptions);
        let is_whole = state == whole.state || state == other.state;
        prop_assert_eq!(start(&Snapshot { state, ..whole }, &log).is_ok(), is_whole);
    }
}

#[test]
fn a_snapshot_keeps_what_waits_for_a_bot_and_holds_none_of_its_texts() {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.must("ana", "bot", json!({"name": "robo"}));
    chat.must("robo", "listen", json!({"keep_position": true}));
    let target = chat.must("robo", "message", json!({"dst": "ana", "message": "Aprovar?"}));
    chat.must(
        "robo",
        "controls",
        json!({"target": target, "controls": json!([samples::control()]).to_string()}),
    );
    chat.must("ana", "press", json!({"target": target, "action_id": "ok", "option": "sim"}));
    chat.must(
        "ana",
        "command",
        json!({"bot": "robo", "name": "deploy", "description": "Aprovar uma versão"}),
    );
    chat.must("ana", "run_command", json!({"dst": "robo", "name": "deploy", "text": "Aprovar a 7"}));
    chat.must("ana", "read_token", json!({"name": "Aprovar"}));
    let snapshot = snapshot_of(&chat.tables.log);
    assert!(!String::from_utf8_lossy(&snapshot.state).contains("Aprovar"));
    let mut started =
        MemoryChat { state: start(&snapshot, &chat.tables.log).unwrap().chat().clone(), ..chat.clone() };
    assert!(started.state == chat.state);
    for (user, service) in
        [("robo", "bot_events"), ("ana", "commands"), ("ana", "message_controls"), ("ana", "tokens")]
    {
        let keys = json!({"since": 0, "targets": [target]});
        assert_eq!(started.ask(user, service, keys.clone()).unwrap(), chat.ask(user, service, keys).unwrap());
    }
}

#[test]
fn a_snapshot_after_any_operation_holds_no_name_text_or_hash_and_gives_the_same_voters() {
    let mut log = sample_log();
    let replayed = replay(recovery(), &log);
    let mut erasable = vec!["Ana".to_owned(), "dora".to_owned(), "Geral".to_owned(), "geral".to_owned()];
    for field in log
        .iter_mut()
        .filter_map(|entry| match &mut entry.payload {
            Payload::Chat(operation)
            | Payload::Restore(papo_protocol::RestoreStep::Record { operation, .. }) => Some(operation),
            _ => None,
        })
        .flat_map(|operation| operation.fields_mut())
    {
        match field {
            Field::Text(_, text) | Field::NewName(_, _, NameRef::New(text)) => {
                erasable.extend(text.as_str().map(str::to_owned));
            }
            Field::Hash(hash) => {
                erasable.extend(hash.as_ref().and_then(|hash| hash.as_str()).map(str::to_owned));
            }
            _ => {}
        }
    }
    // The sample's signing key is also its identity and a token's digest, which are not erasable.
    erasable.retain(|text| text.len() >= 3 && *text != "07".repeat(32));
    for end in 1..=log.len() {
        let snapshot = snapshot_of(&log[..end]);
        let state = String::from_utf8_lossy(&snapshot.state);
        assert_eq!(erasable.iter().find(|text| state.contains(*text)), None, "after entry {end}");
        let started = start(&snapshot, &log).expect("it is whole");
        assert!(started.chat() == replayed.chat(), "after entry {end}");
        assert_eq!(started.status(NOW).voters, replayed.status(NOW).voters);
    }
}

#[test]
fn a_snapshot_needs_its_own_log_its_blocks_and_views_that_have_its_entries() {
    let mut chat = MemoryChat::new(TIME);
    let id = |number: usize| RequestId::Operator(number.to_string());
    for number in 0..5000 {
        chat.append(None, false, Some(id(number)), Payload::Noop).expect("it changes nothing");
    }
    let (log, snapshot) = (&chat.tables.log, snapshot_of(&chat.tables.log));
    let started = start(&snapshot, log).expect("it is whole");
    let recalled = |number| started.chat().recall(&RequestKey::of_user(0, &id(number))).map(|it| it.index);
    assert!(
        (0..5000).all(|number| recalled(number) == Some(number as Index + 2)) && recalled(5000).is_none()
    );

    let without_blocks = Snapshot { blocks: Vec::new(), ..snapshot.clone() };
    assert_eq!(start(&without_blocks, log).err(), Some(UnusableSnapshot::Damaged));
    assert_eq!(start(&snapshot, &log[..5000]).err(), Some(UnusableSnapshot::OtherLog));
    let mut other = log.clone();
    other[5000].epoch += 1;
    assert_eq!(start(&snapshot, &other).err(), Some(UnusableSnapshot::OtherLog));
    assert_eq!(
        recovery().restore(&snapshot.state, 5000, &Disk(log, &snapshot)),
        Err(UnusableSnapshot::TooNew)
    );
}

#[test]
fn a_snapshot_of_an_earlier_or_a_later_release_is_not_called_damaged_and_the_log_is_replayed() {
    let log = sample_log();
    let snapshot = snapshot_of(&log);
    for version in [snapshot.state[0] - 1, snapshot.state[0] + 1] {
        let mut state = snapshot.state.clone();
        let (content, checksum) = state.split_last_chunk_mut::<16>().expect("it ends with a checksum");
        content[0] = version;
        checksum.copy_from_slice(&blake3::hash(content).as_bytes()[..16]);

        let mut recovery = recovery();
        let restored = recovery.restore(&state, Index::MAX, &Disk(&log, &snapshot));
        assert_eq!(restored, Err(UnusableSnapshot::OtherVersion));
        assert_eq!(replay(recovery, &log).snapshot().expect("something is applied").state, snapshot.state);
    }
}

/// A snapshot of another layout might decode, and mean something else.
#[test]
fn the_layout_changes_only_with_the_version() {
    let log = sample_log();
    let mut hasher = blake3::Hasher::new();
    for end in (1..=log.len()).step_by(5) {
        hasher.update(&snapshot_of(&log[..end]).state);
    }
    let found = (snapshot_of(&log).state[0], &hasher.finalize().to_hex()[..16]);
    assert_eq!(
        found,
        (27, "8a1b63590a58b96c"),
        "if the state's fields have changed since the last release, raise VERSION in replica/snapshot.rs"
    );
}

#[test]
fn keywords_call_after_a_start_from_a_snapshot() {
    let mut chat = MemoryChat::new(TIME);
    let bia = chat.must("bia", "login", json!({"hash": "$argon2id$"}));
    chat.must("bia", "keywords", json!({"keywords": ["deploy", "big launch"]}));
    let snapshot = snapshot_of(&chat.tables.log);
    assert!(!String::from_utf8_lossy(&snapshot.state).contains("launch"));
    let replica = start(&snapshot, &chat.tables.log).expect("it is whole");
    let message = papo_protocol::operation::SendMessage::new(name("bia").into(), "Big launch!".into());
    assert_eq!(preferences::match_keywords(replica.chat(), &message.into(), None).now, [bia].into());
}
