//! Files while servidores are killed, and their disks are replaced, small or damaged.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use papo_client::operation::{SendToChannel, StartUpload};
use papo_client::transfer::{self, Chunks, TransferError};
use papo_client::{Answer, Refusal};
use papo_kit::audit::{Entry, Event, FileContent, Ledger};
use papo_kit::cluster::{Cluster, PATIENCE, ProcessExit, local};
use papo_kit::{Asker, User, Verdict, Volume, metric, read_back, until};
use papo_processes::Load;
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, FileId};
use serde_json::{Value, json};

use crate::deleting::telling;
use crate::operators::operate;

/// A broker answers everything within 5 s, if only with an error.
const ANSWER: Duration = Duration::from_secs(8);
const MIB: usize = 1 << 20;

/// Returns a user who owns the channels `geral` and `antigo`.
fn enter(cluster: &Cluster) -> User {
    let mut ana = User::log_in(cluster, "ana");
    for channel in ["geral", "antigo"] {
        write(&mut ana, "channel", json!({ "channel": channel }));
    }
    ana
}

#[track_caller]
fn write(user: &mut User, service: &str, keys: Value) {
    user.ask(service, keys).expect("it is allowed");
}

fn asker(cluster: &Cluster, name: &str) -> Asker {
    Asker::new(&cluster.reach().context, local(cluster.port(name)).into()).expect("there are sockets left")
}

/// Returns `size` bytes of numbered lines with this word.
fn lines(word: &str, size: usize) -> Vec<u8> {
    let mut bytes = Vec::new();
    for number in 0.. {
        if bytes.len() >= size {
            break;
        }
        bytes.extend_from_slice(format!("{word} {number:>100}\n").as_bytes());
    }
    bytes.truncate(size);
    bytes
}

/// Downloads a file from the servidor itself, once it has applied the log up to `seen`. During an election it refuses.
fn copy_at(
    cluster: &Cluster,
    servidor: &str,
    file: FileId,
    size: usize,
    seen: u64,
) -> Result<Vec<u8>, TransferError> {
    until("it has caught up", PATIENCE, || cluster.status(servidor).filter(|status| status.applied >= seen));
    let (mut asker, mut bytes) = (asker(cluster, servidor), Vec::new());
    let mut call = |body| {
        let request = Request::new(body);
        let reply = until("it answers", PATIENCE, || asker.ask(&request, ANSWER));
        Reply::decode(&reply).expect("a reply").answer
    };
    transfer::download(&mut call, file, size as u64, true, &mut bytes).map(|()| bytes)
}

fn wait_until_repaired(chunk: &str, bytes: &[u8]) {
    until("the copy is repaired", PATIENCE, || fs::read(chunk).ok().filter(|stored| stored == bytes));
}

/// Returns the size of everything below `directory`.
fn size_of(directory: &Path) -> u64 {
    let entries = fs::read_dir(directory).into_iter().flatten().flatten();
    let size = |path: PathBuf| {
        if path.is_dir() { size_of(&path) } else { fs::metadata(path).map_or(0, |it| it.len()) }
    };
    entries.map(|entry| size(entry.path())).sum()
}

#[test]
fn files_are_equal_everywhere_after_a_killed_coordinator_and_a_replaced_disk() {
    let mut cluster = Cluster::start();
    let load = Load::with_files(&cluster, 20.0);
    let mut ana = enter(&cluster);
    let bytes = lines("o relatório", 4 * CHUNK_BYTES + 17);
    let start = StartUpload::new("relatório.txt", Some(bytes.len() as u64));
    let Ok(Answer::Done(_, started)) = ana.call(Body::Write(start.into())) else { panic!("it is refused") };
    let file = started.file.expect("an id");
    load.wait_for_files(8);

    let coordinator = cluster.coordinator();
    for (number, chunk) in Chunks::new(file, 0, bytes.len() as u64, &bytes[..]).enumerate() {
        if number == 2 {
            cluster.process(&coordinator).kill9();
        }
        ana.call(Body::Write(chunk.expect("it is in memory").into())).expect("the upload goes on");
    }
    ana.publish("geral", file);
    cluster.process(&coordinator).start();
    cluster.wait_until_whole();

    let replaced = cluster.follower();
    cluster.process(&replaced).kill9();
    cluster.wipe_data(&replaced);
    load.wait_for_files(4);
    cluster.process(&replaced).start();
    cluster.wait_until_whole();

    let report = cluster.audit(&[load.finish()]);
    assert!(report.verdict == Verdict::Pass && report.files.kept > 0 && report.files.erased > 0, "{report}");
    for servidor in cluster.servidores() {
        let copy = until("it serves the file", PATIENCE, || {
            copy_at(&cluster, &servidor, file, bytes.len(), ana.seen).ok()
        });
        assert!(copy == bytes, "{servidor} has other bytes");
    }
}

#[test]
fn erased_files_leave_neither_bytes_nor_names_on_any_disk_even_after_an_absence() {
    const BYTES: [&str; 3] = ["bytes da mensagem", "bytes do canal", "bytes cancelados"];
    const NAMES: [&str; 3] = ["nome-da-mensagem.txt", "nome-do-canal.txt", "nome-cancelado.txt"];
    const KEPT: &str = "bytes que ficam";
    let mut cluster = Cluster::start();
    let mut ana = enter(&cluster);
    let [in_message, in_channel, unsent] =
        [0, 1, 2].map(|n| ana.upload(NAMES[n], &lines(BYTES[n], CHUNK_BYTES + 500)).expect("there is room"));
    let kept = ana.upload("fica.txt", KEPT.as_bytes()).expect("there is room");
    let message = ana.publish("geral", in_message);
    ana.publish("antigo", in_channel);
    ana.publish("geral", kept);
    let words = [BYTES, NAMES].concat();
    for (servidor, word) in
        cluster.servidores().iter().flat_map(|it| words.iter().map(move |word| (it, word)))
    {
        until("the search finds what is there", PATIENCE, || telling(&cluster.data(servidor), &[word]).pop());
    }

    let away = cluster.follower();
    until("it has everything", PATIENCE, || {
        cluster.status(&away).filter(|status| status.applied >= ana.seen)
    });
    cluster.process(&away).kill9();
    write(&mut ana, "delete", json!({ "target": message }));
    write(&mut ana, "delete_channel", json!({"channel": "antigo"}));
    write(&mut ana, "cancel_upload", json!({ "file": unsent }));
    let wait_until_erased = |data: &Path| {
        until("nothing is found", PATIENCE, || telling(data, &words).is_empty().then_some(()));
        until("the space is free", PATIENCE, || (size_of(&data.join("files")) < 1000).then_some(()));
        assert!(!telling(data, &[KEPT]).is_empty(), "too much is gone from {}", data.display());
    };
    for servidor in cluster.servidores().iter().filter(|servidor| **servidor != away) {
        wait_until_erased(&cluster.data(servidor));
    }
    assert!(!telling(&cluster.data(&away), &BYTES).is_empty(), "a servidor that is offline still has them");

    cluster.process(&away).start();
    cluster.wait_until_whole();
    wait_until_erased(&cluster.data(&away));
    let storage = ana.ask("storage", json!({})).expect("she may ask");
    assert_eq!(storage["chat_used"], KEPT.len(), "{storage:?}");
    cluster.assert_alike();
}

#[test]
fn the_smallest_disk_limits_files_and_keeps_room_for_messages() {
    const SMALLEST: usize = 12 * MIB;
    let mut cluster = Cluster::start();
    let smallest = cluster.follower();
    let mut volumes = Vec::new();
    for servidor in cluster.servidores() {
        assert_eq!(cluster.process(&servidor).terminate(), ProcessExit::Exited(0));
        // One account is to fill them.
        cluster.process(&servidor).add_arguments(&["--account-disk-quota=0".to_owned()]);
        let size = if servidor == smallest { SMALLEST } else { 4 * SMALLEST };
        volumes.push(
            Volume::over(&cluster.data(&servidor), size as u64)
                .expect("run it as root: it mounts file systems"),
        );
    }
    cluster.start_all();
    cluster.wait_until_whole();
    let coordinator = cluster.coordinator();
    let mut ana = enter(&cluster);
    // Servidores tell of their room once the chat has a file.
    ana.upload("primeiro.txt", b"oi").expect("there is room");
    for servidor in cluster.servidores() {
        // Any of them may come to coordinate. The metric is 0 until the own disk is measured.
        until("it knows the smallest disk", PATIENCE, || {
            metric(cluster.http_port(&servidor), "papo_servidor_file_room_bytes")
                .filter(|room| (1.0..SMALLEST as f64).contains(room))
        });
    }
    let is_no_room =
        |error: &_| matches!(error, TransferError::Chat(failure) if failure.reason == Refusal::NoRoom.into());
    assert!(ana.upload("grande.txt", &vec![0; SMALLEST]).is_err_and(|error| is_no_room(&error)));

    let (bytes, mut messages) = (lines("enchimento", MIB), Vec::new());
    let refusal = loop {
        match ana.upload("enchimento.txt", &bytes) {
            Ok(file) => messages.push(ana.publish("geral", file)),
            Err(error) => break error,
        }
        assert!(messages.len() * MIB <= SMALLEST * 3 / 4, "files took the room of messages");
    };
    assert!(is_no_room(&refusal) && messages.len() >= 2, "{refusal:?} after {} files", messages.len());

    // Without the other follower, every message needs the smallest disk.
    let other = cluster.servidores().into_iter().find(|name| *name != smallest && *name != coordinator);
    cluster.process(&other.expect("there are three")).kill9();
    for number in 0..50 {
        write(&mut ana, "publish", json!({"channel": "geral", "message": format!("ainda cabe {number}")}));
    }
    assert_eq!(metric(cluster.http_port(&smallest), "papo_servidor_disk_full"), Some(0.0));

    for message in messages {
        write(&mut ana, "delete", json!({ "target": message }));
    }
    until("there is room again", PATIENCE, || ana.upload("de novo.txt", &bytes).ok());
}

#[test]
fn an_emptied_servidor_gets_a_file_that_is_damaged_at_the_coordinator() {
    const WORD: &str = "a escritura";
    let mut cluster = Cluster::start();
    let mut ana = enter(&cluster);
    let bytes = lines(WORD, 5000);
    let file = ana.upload("escritura.txt", &bytes).expect("there is room");
    ana.publish("geral", file);
    // The newest entries are sent from memory.
    ana.upload("depois.bin", &vec![0; 5 * MIB]).expect("there is room");
    // With one copy damaged and one emptied, the third must be there.
    cluster.assert_alike();
    let (coordinator, emptied) = (cluster.coordinator(), cluster.follower());
    let chunk = telling(&cluster.data(&coordinator).join("files"), &[WORD]).pop().expect("it is on the disk");
    fs::write(&chunk, vec![0; bytes.len()]).expect("it is ours");

    cluster.process(&emptied).kill9();
    cluster.wipe_data(&emptied);
    cluster.process(&emptied).start();
    until("it has opened its disk", PATIENCE, || cluster.status(&emptied));
    let files = cluster.data(&emptied).join("files");
    until("it has the file", PATIENCE, || files.exists().then(|| telling(&files, &[WORD]))?.pop());
    wait_until_repaired(&chunk, &bytes);
    cluster.wait_until_whole();
}

#[test]
fn a_damaged_chunk_is_never_served() {
    const WORD: &str = "o contrato";
    let mut cluster = Cluster::start();
    let mut ana = enter(&cluster);
    let bytes = lines(WORD, 5000);
    let file = ana.upload("contrato.txt", &bytes).expect("there is room");
    ana.publish("geral", file);
    let damaged = cluster.follower();
    let copy = until("it serves the file", PATIENCE, || {
        copy_at(&cluster, &damaged, file, bytes.len(), ana.seen).ok()
    });
    assert!(copy == bytes, "it has other bytes");

    let chunk = telling(&cluster.data(&damaged).join("files"), &[WORD]).pop().expect("it is on the disk");
    let mut stored = fs::read(&chunk).expect("it is ours");
    stored[2500] ^= 1;
    fs::write(&chunk, stored).expect("it is ours");
    let copy = copy_at(&cluster, &damaged, file, bytes.len(), ana.seen);
    assert!(!copy.is_ok_and(|copy| copy != bytes), "the damaged bytes were served");
    // Brokers send reads to each servidor in turn.
    for _ in 0..6 {
        let copy = ana.download(file, bytes.len()).expect("two have it");
        assert!(copy == bytes, "the damaged bytes were served");
    }
    wait_until_repaired(&chunk, &bytes);
}

#[test]
fn a_file_that_nobody_has_stops_no_start_or_catch_up_and_is_named_until_it_is_deleted() {
    const LOST: &str = "o vírus";
    let mut cluster = Cluster::start();
    let mut ana = enter(&cluster);
    // Two servidores keep one chunk of this file each.
    let halves = ["a primeira metade", "a segunda metade"];
    let bytes = [lines(halves[0], CHUNK_BYTES), lines(halves[1], 500)].concat();
    let kept = ana.upload("fica.txt", &bytes).expect("there is room");
    let [sent, unsent] = ["enviado.exe", "particular.exe"]
        .map(|name| ana.upload(name, LOST.as_bytes()).expect("there is room"));
    ana.publish("geral", sent);
    cluster.assert_alike();
    for servidor in cluster.servidores() {
        cluster.process(&servidor).kill9();
    }
    for (servidor, half) in ["servidor-1", "servidor-2"].into_iter().zip(halves) {
        for chunk in telling(&cluster.data(servidor).join("files"), &[LOST, half]) {
            fs::remove_file(chunk).expect("it is ours");
        }
    }
    cluster.wipe_data("servidor-3");
    cluster.start_all();
    cluster.wait_until_whole();

    for servidor in cluster.servidores() {
        until("it has both halves", PATIENCE, || {
            let files = cluster.data(&servidor).join("files");
            (files.exists() && telling(&files, &halves).len() == 2).then_some(())
        });
        until("it knows of the losses", PATIENCE, || {
            (metric(cluster.http_port(&servidor), "papo_servidor_lost_files") == Some(2.0)).then_some(())
        });
    }
    let said = operate(&cluster, &["files", "check"]).expect_err("files are lost");
    assert!(
        said.contains("enviado.exe") && said.contains(&unsent.to_string()) && !said.contains("particular"),
        "{said}"
    );
    let download = ana.download(sent, LOST.len());
    assert!(
        matches!(download, Err(TransferError::Chat(failure)) if failure.reason == Refusal::FileLost.into())
    );
    let page = ana.ask("full_messages", json!({"channel": "geral"})).expect("she may read");
    assert_eq!(page["messages"][0]["lost_files"], json!([sent]), "{page:?}");
    let mut message = SendToChannel::new("geral".into(), "".into());
    message.extensions.files = vec![unsent.into()];
    assert_eq!(ana.call(Body::Write(message.into())).expect_err("P1").reason, Refusal::FileLost.into());

    let mut ledger = Ledger::default();
    for file in [sent, kept] {
        let event = Event::FileConfirmed { file, content: FileContent::of(b"") };
        ledger.push(Entry { at: 0, client: "ana".to_owned(), event });
    }
    let read = read_back(cluster.reach(), 0, &[ledger], PATIENCE).expect("there are sockets left");
    assert_eq!((read.histories.len(), &read.missing), (3, &Vec::new()), "a drill reads on after a lost file");
    for history in &read.histories {
        assert_eq!(history.lost_files, [sent].into());
        assert!(history.files[&sent].is_none() && history.files[&kept].is_some());
    }

    operate(&cluster, &["files", "delete", &kept.to_string()]).expect_err("it is not lost");
    operate(&cluster, &["files", "delete", "--all"]).expect("they are lost");
    let said = until("all is well", PATIENCE, || operate(&cluster, &["files", "check"]).ok());
    assert!(said.contains("has 1 file, and every copy is good"), "{said}");
    cluster.assert_alike();
}
