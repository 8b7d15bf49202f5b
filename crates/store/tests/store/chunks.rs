//! The bytes of files are on the disk exactly while their rows name them.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use papo_core::chat::operation::UploadChunk;
use papo_core::chat::{FileId, Operation};
use papo_core::log::{Blob, DiskWrite, Entry, Epoch, ErasableData, Index};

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

#[test]
fn damaged_bytes_are_never_returned() {
    let dir = tempfile::tempdir().unwrap();
    open(dir.path()).store(chunks(1, 0, 2));
    let mut bytes = fs::read(path(dir.path(), "2-1")).unwrap();
    bytes[1000] ^= 1;
    fs::write(path(dir.path(), "2-1"), bytes).unwrap();
    let read = |from| open_again(dir.path()).unwrap().reader().unwrap().read(from, 10, usize::MAX);
    assert_eq!(read(1).unwrap().len(), 1);
    let error = read(2).unwrap_err();
    assert!(error.to_string().contains("2-1, is not what was written"), "{error}");
    fs::remove_file(path(dir.path(), "1-1")).unwrap();
    assert!(scan(dir.path()).unwrap_err().is_corrupt());
    assert!(path(&set_aside(dir.path()).unwrap(), "2-1").exists());
}
