//! Clients choose request ids that look like those of an import.

use papo_protocol::log::{Index, RequestId};
use papo_protocol::{OLDEST_SERVED_VERSION, RestoreStep};

use super::comeback::{bring_back, delete};
use super::*;
use crate::backup::read::records;
use crate::id::Id;

const EXACT: &str = "import-0123456789abcdef0123456789abcdef";

fn write(chat: &mut MemoryChat, id: &str, user: &str, service: &str, keys: Value) -> Index {
    let operation = Operation::read(service, keys).expect("valid keys").expect("a service");
    let payload = chat.authorize(user, operation).expect("it is allowed");
    let id = Some(RequestId::Client(id.to_owned()));
    chat.append(Some(&samples::name(user)), true, id, payload).expect("it is accepted")
}

fn texts(chat: &MemoryChat) -> Vec<String> {
    chat.messages().into_iter().filter_map(|index| Some(chat.record(index)?.text()?.to_owned())).collect()
}

#[track_caller]
fn assert_adds_nothing(chat: &mut MemoryChat, backup: &Source) {
    let before = chat.state.last_applied();
    import(chat, backup).expect("it can be repeated");
    assert_eq!(chat.state.last_applied(), before, "imported twice: {:?}", chat.tables.log.last());
}

/// The backup of a restored chat has that restore in its audit trail.
#[track_caller]
fn assert_adds_only_imports(chat: &mut MemoryChat, backup: &Source) {
    let before = chat.state.last_applied();
    import(chat, backup).expect("it is imported");
    for record in chat.records().filter(|record| record.index > before) {
        assert!(
            matches!(&record.operation, Operation::PastAct(act) if act.0.action == "import"),
            "{record:?}"
        );
    }
    assert_adds_nothing(chat, backup);
}

/// A team in which Bia has used ids with one beginning, and a backup from before she removed Ana.
fn team_with_ids(prefix: &str) -> (MemoryChat, Source) {
    let mut chat = team();
    let id = |number| format!("{prefix}-{number}");
    write(&mut chat, &id(1), "bia", "channel", json!({"channel": "obras", "private": true}));
    write(&mut chat, &id(2), "bia", "invite", json!({"channel": "obras", "user": "ana"}));
    let first = write(&mut chat, &id(3), "bia", "publish", json!({"channel": "obras", "message": "um"}));
    write(&mut chat, &id(4), "bia", "publish", json!({"channel": "obras", "message": "dois"}));
    let earlier = stream(exported(&mut chat));
    write(&mut chat, &id(5), "bia", "delete", json!({"target": first}));
    write(&mut chat, &id(6), "bia", "remove", json!({"channel": "obras", "user": "ana"}));
    (chat, earlier)
}

#[test]
fn a_backup_restores_whole_whatever_ids_clients_chose() {
    for prefix in ["import-2027", EXACT] {
        let (mut original, earlier) = team_with_ids(prefix);
        let backup = stream(exported(&mut original));
        assert!(records(&backup).expect("it is readable").all(|saved| saved.id.is_none()));
        let mut restored = MemoryChat::new();
        for backup in [&earlier, &backup] {
            import(&mut restored, backup).expect("it is restored");
        }
        assert_same(&restored, &original);
        assert_adds_nothing(&mut restored, &backup);
        assert_adds_nothing(&mut original, &backup);
        assert_adds_only_imports(&mut original, &stream(exported(&mut restored)));
    }
}

#[test]
fn a_channel_comes_back_without_what_was_withdrawn_under_such_ids() {
    for prefix in ["import-2027", EXACT] {
        let (mut chat, earlier) = team_with_ids(prefix);
        delete(&mut chat, "bia", "obras");
        bring_back(&mut chat, &earlier, "obras").expect("it comes back");
        assert_eq!(texts(&chat), ["segredo", "dois"]);
        assert!(chat.ask("ana", "messages", json!({"channel": "obras"})).is_err());
    }
}

#[test]
fn a_client_cannot_use_up_the_id_of_a_record_unnoticed() {
    let mut original = team();
    let mut chat = MemoryChat::new();
    import(&mut chat, &stream(exported(&mut original))).expect("it is restored");
    original.must("bia", "remove", json!({"channel": "cofre", "user": "caio"}));
    let backup = stream(exported(&mut original));
    let mut copy = chat.clone();
    import(&mut copy, &backup).expect("it is imported");
    let id = copy.records().next_back().and_then(|record| record.request_id).expect("it has an id");
    let message = json!({"channel": "geral", "message": "meu"});
    write(&mut chat, &id, "bia", "publish", message.clone());
    write(&mut copy, &id, "bia", "publish", message);
    assert_eq!(texts(&copy), ["segredo", "meu"], "the import has used up a client's id");
    import(&mut chat, &backup).expect("it is imported");
    assert!(chat.ask("caio", "messages", json!({"channel": "cofre"})).is_err());
}

/// The backups in `golden` are of one chat, in the form that release 0.4.0 writes. The last is in the first format.
fn released_backups() -> [Source; 3] {
    let golden = Path::new(env!("CARGO_MANIFEST_DIR")).join("golden");
    let text = std::fs::read_to_string(golden.join("chosen-ids.jsonl")).expect("it is kept");
    [stream(&text), Source::Directory(golden.join("chosen-ids")), stream(in_first_format(&text))]
}

#[track_caller]
fn assert_is_whole(chat: &mut MemoryChat) {
    assert_eq!(texts(chat), ["day 2", "day 3", "exact 1", "exact 2", "last"]);
    for service in ["invite", "remove"] {
        assert_eq!(chat.records().filter(|record| record.operation.wire_name() == service).count(), 2);
    }
    assert!(chat.ask("bia", "messages", json!({"channel": "board"})).is_err());
}

#[test]
fn released_backups_with_such_ids_restore_whole() {
    for backup in released_backups() {
        crate::check(&backup, &Scope::default()).expect("it is whole");
        let mut chat = MemoryChat::new();
        import(&mut chat, &backup).expect("it is restored");
        assert_is_whole(&mut chat);
        assert_adds_nothing(&mut chat, &backup);
    }
}

/// Restores the first records under the ids that release 0.4.0 gave them. An operator who waited a day got one record further.
fn half_restored(backup: &Source, count: usize, waits: bool) -> MemoryChat {
    let mut chat = MemoryChat::of_version(4);
    for saved in records(backup).expect("it is readable").take(count) {
        let id = saved.mistaken_id.unwrap_or_else(|| Id::of_saved(&saved));
        let provenance = saved.provenance.expect("it has the second format");
        let mut operation = saved.old.operation;
        papo_protocol::wire::check::operation(&mut operation, papo_protocol::wire::check::Origin::Backup)
            .expect("it is valid");
        let step = RestoreStep::Record {
            operation,
            time: saved.old.time,
            clock: saved.old.clock,
            is_authenticated: provenance.authenticated,
            is_tracked: provenance.tracked,
        };
        if waits {
            chat.forget_requests();
        }
        let author = saved.old.author.as_deref().map(samples::name);
        let id = Some(RequestId::Client(id.to_string()));
        chat.append(author.as_ref(), false, id, Payload::Restore(step)).expect("it is accepted");
    }
    chat
}

#[test]
fn a_restore_that_release_0_4_0_left_half_done_is_completed() {
    let [backup, ..] = released_backups();
    let mut whole = MemoryChat::new();
    import(&mut whole, &backup).expect("it is restored");
    // The ninth record is the first invitation, after which that release stopped.
    for (count, waits) in [(6, false), (9, false), (12, true)] {
        let mut chat = half_restored(&backup, count, waits);
        chat.append(None, false, None, Payload::RaiseClusterVersion(OLDEST_SERVED_VERSION))
            .expect("it is raised");
        import(&mut chat, &backup).expect("it is completed");
        assert_is_whole(&mut chat);
        let second = stream(exported(&mut chat));
        chat.append(None, false, None, Payload::RaiseClusterVersion(CLUSTER_VERSION)).expect("it is raised");
        assert_adds_only_imports(&mut chat, &stream(exported(&mut whole)));

        assert_adds_nothing(&mut whole, &second);
        let mut again = MemoryChat::new();
        import(&mut again, &second).expect("it is restored");
        assert_is_whole(&mut again);
    }
}
