//! The bytes of files leave the disk with their rows, and a bad copy costs only itself.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use papo_chat::repair::{Finding, Task};
use papo_protocol::log::{Blob, DiskWrite, Entry, Epoch, ErasableData, Index};
use papo_protocol::operation::UploadChunk;
use papo_protocol::{FileId, Operation};
use papo_store::{Examined, StoreThreads};

use crate::support::{append, kept, open, open_again, said, scan, set_aside, wait_until};

fn chunk(epoch: Epoch, index: Index) -> Entry {
    let bytes = format!("bytes {index} of epoch {epoch}").repeat(100).into_bytes();
    let seal = kept(epoch, index, &Blob(bytes.as_slice().into()).digest());
    said(
        epoch,
        index,
        Operation::from(UploadChunk { seal, ..UploadChunk::new(FileId(1), 0, bytes, false) }).into(),
    )
}

fn chunks(epoch: Epoch, after: Index, last: Index) -> DiskWrite {
    let entries = (after + 1..=last).map(|index| Arc::new(chunk(epoch, index))).collect();
    DiskWrite::Append { after, entries, committed: after }
}

fn path(dir: &Path, name: &str) -> PathBuf {
    dir.join("files/0").join(name)
}

fn files(dir: &Path) -> Vec<String> {
    let names =
        fs::read_dir(path(dir, "")).unwrap().map(|file| file.unwrap().file_name().into_string().unwrap());
    let mut names: Vec<_> = names.collect();
    names.sort();
    names
}

#[test]
fn bytes_are_beside_the_log_and_count_for_the_size_of_a_read() {
    let dir = tempfile::tempdir().unwrap();
    open(dir.path()).store(chunks(1, 0, 3));
    assert!(memchr::memmem::find(&fs::read(dir.path().join("log.db")).unwrap(), b"of epoch").is_none());
    assert!(scan(dir.path()).unwrap().iter().all(Entry::lacks_bytes), "a start reads no bytes");
    let reader = open_again(dir.path()).unwrap().reader().unwrap();
    assert_eq!(reader.read(1, 10, 4500).unwrap(), [chunk(1, 1), chunk(1, 2)]);
}

#[test]
fn dropped_and_erased_chunks_leave_no_file() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    started.store(chunks(1, 0, 4));
    // Entry 3 comes back, perhaps within the transaction that drops it.
    started.submit(chunks(2, 2, 4));
    started.store(chunks(1, 2, 3));
    assert_eq!(files(dir.path()), ["1-1", "2-1", "3-1"]);
    started.store(DiskWrite::Erase(ErasableData::Text(2)));
    wait_until("the file is removed", || files(dir.path()) == ["1-1", "3-1"]);
    drop(started);
    let mut erased = chunk(1, 2);
    erased.erase_text();
    let reader = open_again(dir.path()).unwrap().reader().unwrap();
    assert_eq!(reader.read(1, 10, usize::MAX).unwrap(), [chunk(1, 1), erased, chunk(1, 3)]);
}

#[test]
fn a_start_removes_the_files_that_a_crash_has_left() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    started.store(chunks(1, 0, 3));
    started.store(DiskWrite::Erase(ErasableData::Text(1)));
    started.store(append(2, 2, 5));
    started.store(chunks(2, 5, 6));
    drop(started);
    // An erased one, a dropped one that committed entries have replaced, and one whose row was never written.
    for name in ["1-1", "3-1", "7-2"] {
        fs::write(path(dir.path(), name), "left").unwrap();
    }
    open(dir.path()).running.secure_log(&[ErasableData::Text(1)]).unwrap();
    assert_eq!(files(dir.path()), ["2-1", "6-2"]);
}

fn bytes(index: Index) -> Blob {
    Blob(chunk(1, index).bytes().unwrap().into())
}

fn examine(store: &StoreThreads, index: Index, task: Task) -> Finding {
    let (reply, examined) = std::sync::mpsc::channel();
    store.chunks.examine(index, task, move |examined| reply.send(examined).unwrap());
    let Examined::OnDisk(finding, _) = examined.recv().unwrap() else { panic!("there is no bucket") };
    finding
}

#[test]
fn a_bad_copy_stops_no_start_is_never_returned_and_can_be_replaced() {
    let harms: [fn(&Path) -> std::io::Result<()>; 6] = [
        |file| fs::remove_file(file),
        |file| fs::write(file, "short"),
        |file| fs::write(file, vec![0; bytes(2).0.len()]),
        |file| fs::remove_file(file).and_then(|()| fs::create_dir_all(file.join("inside"))),
        // Not even root can read a link to itself.
        |file| fs::remove_file(file).and_then(|()| std::os::unix::fs::symlink(file, file)),
        |file| fs::remove_dir_all(file.ancestors().nth(2).unwrap()),
    ];
    let dir = tempfile::tempdir().unwrap();
    open(dir.path()).store(chunks(1, 0, 2));
    for (number, harm) in harms.into_iter().enumerate() {
        harm(&path(dir.path(), "2-1")).unwrap();
        assert_eq!(scan(dir.path()).unwrap().len(), 2, "{number}");
        let read = open_again(dir.path()).unwrap().reader().unwrap().read(1, 10, usize::MAX).unwrap();
        assert!(read[1].lacks_bytes(), "{number}");
        let started = open(dir.path());
        started.running.secure_log(&[]).unwrap();
        assert_eq!(examine(&started.running, 2, Task::Store(bytes(1))), Finding::Unknown, "{number}");
        assert_eq!(examine(&started.running, 2, Task::Read), Finding::Bad, "{number}");
        assert_eq!(examine(&started.running, 2, Task::Store(bytes(2))), Finding::Good(bytes(2)), "{number}");
    }
    assert!(path(&set_aside(dir.path()).unwrap(), "2-1").exists());
}

#[test]
fn an_entry_is_stored_without_its_bytes_which_do_not_come_back_once_it_is_erased() {
    let dir = tempfile::tempdir().unwrap();
    let started = open(dir.path());
    let mut entry = chunk(1, 1);
    entry.set_bytes(None);
    started.store(DiskWrite::Append { after: 0, entries: vec![Arc::new(entry)], committed: 0 });
    assert_eq!(examine(&started.running, 1, Task::Look), Finding::Bad);
    started.submit(DiskWrite::Erase(ErasableData::Text(1)));
    wait_until("it is refused", || examine(&started.running, 1, Task::Store(bytes(1))) == Finding::Unknown);
    drop(started);
    assert!(!path(dir.path(), "1-1").exists());
}

#[test]
fn a_file_that_cannot_be_removed_stops_nothing_and_is_removed_later() {
    let dir = tempfile::tempdir().unwrap();
    open(dir.path()).store(chunks(1, 0, 1));
    let (folder, away) = (dir.path().join("files/0"), dir.path().join("away"));
    fs::rename(&folder, &away).unwrap();
    std::os::unix::fs::symlink(&folder, &folder).unwrap();
    let started = open(dir.path());
    started.running.secure_log(&[ErasableData::Text(1)]).unwrap();
    wait_until("it is counted", || started.running.chunks.unerased() == 1);
    // In one step, so that the file never seems to be gone.
    std::os::unix::fs::symlink(&away, dir.path().join("link")).unwrap();
    fs::rename(dir.path().join("link"), &folder).unwrap();
    wait_until("it is removed", || started.running.chunks.unerased() == 0 && files(dir.path()).is_empty());
}
