//! Missing and damaged files on all servidores at once, and what P17 promises about them.

use std::fs::{self, OpenOptions};
use std::io;
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

use fastrand::Rng;
use papo_client::Refusal;
use papo_client::transfer::TransferError;
use papo_protocol::{CHUNK_BYTES, FileId};
use serde_json::json;

use super::witness::{Witness, eventually};
use super::{Check, Prepared, Undo, proof};
use crate::cluster::Cluster;
use crate::fault::Harm;
use crate::papo;

/// How many of the newest chunks are looked at. Most are the load's, which erases some of them meanwhile.
const NEWEST: usize = 32;

/// A file in a message of the witness.
struct Sent {
    file: FileId,
    message: u64,
    bytes: Vec<u8>,
}

/// A chunk of which every servidor had the same copy.
struct Chunk {
    copies: Vec<PathBuf>,
    bytes: Vec<u8>,
}

pub(super) fn prepare(
    cluster: &mut Cluster,
    harm: Harm,
    restarts: bool,
    seed: u64,
) -> Result<Prepared, String> {
    let mut rng = Rng::with_seed(seed);
    let mut witness = Witness::enter(cluster)?;
    let kept = send(&mut witness, &mut rng, 2 * CHUNK_BYTES + 100)?;
    let deleted = send(&mut witness, &mut rng, 1000)?;
    let mut chunks = newest_chunks(cluster, witness.user.seen)?;
    if harm == Harm::AllCopies {
        chunks.retain(|chunk| chunk.bytes == deleted.bytes || chunk.bytes == kept.bytes[2 * CHUNK_BYTES..]);
    }
    let mut victims = Vec::new();
    for (number, chunk) in chunks.iter().enumerate() {
        let mut copies = chunk.copies.clone();
        if harm == Harm::SomeCopies {
            copies.remove(number % copies.len());
        }
        rng.shuffle(&mut copies);
        victims.extend(copies);
    }
    let check: Check = match harm {
        Harm::SomeCopies => {
            Box::new(move |cluster| check_mended(cluster, &mut witness, &kept, &deleted, &chunks))
        }
        Harm::AllCopies => Box::new(move |cluster| check_lost(cluster, &mut witness, &kept, &deleted)),
    };
    Ok(Prepared { begin: Box::new(move |cluster| Ok(begin(cluster, &victims, restarts))), check })
}

fn send(witness: &mut Witness, rng: &mut Rng, size: usize) -> Result<Sent, String> {
    let mut bytes = vec![0; size];
    rng.fill(&mut bytes);
    let file =
        witness.user.upload("prova.bin", &bytes).map_err(|error| format!("an upload fails: {error}"))?;
    Ok(Sent { file, message: witness.user.publish(&witness.channel, file), bytes })
}

/// Waits until all servidores have the log up to `last`, and returns its newest chunks.
fn newest_chunks(cluster: &Cluster, last: u64) -> Result<Vec<Chunk>, String> {
    let servidores = cluster.shape().servidores();
    let has_all =
        |servidor: &String| cluster.chat().status(servidor).is_some_and(|status| status.applied >= last);
    eventually("P3: a servidor does not catch up", || Ok(servidores.iter().all(has_all)))?;
    let folders: Vec<PathBuf> =
        servidores.iter().map(|servidor| cluster.data(servidor).join("files")).collect();
    let mut paths: Vec<PathBuf> = children(&folders[0]).flat_map(|folder| children(&folder)).collect();
    paths.retain(|path| index_of(path).is_some_and(|index| index <= last));
    paths.sort_by_key(|path| index_of(path));
    let read = |path: &PathBuf| {
        let name = path.strip_prefix(&folders[0]).ok()?;
        let copies = folders.iter().map(|folder| folder.join(name)).collect();
        Some(Chunk { copies, bytes: fs::read(path).ok()? })
    };
    Ok(paths.iter().rev().filter_map(read).filter(Chunk::is_whole).take(NEWEST).collect())
}

fn children(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path())
}

/// Returns the index in the name of a chunk, `INDEX-EPOCH`.
fn index_of(path: &Path) -> Option<u64> {
    path.file_name()?.to_str()?.split_once('-')?.0.parse().ok()
}

fn begin(cluster: &mut Cluster, victims: &[PathBuf], restarts: bool) -> Undo {
    let killed = if restarts { cluster.shape().servidores() } else { Vec::new() };
    for servidor in &killed {
        cluster.kill9(servidor);
    }
    let count = victims.iter().enumerate().filter(|(number, path)| damage(path, *number).is_ok()).count();
    Box::new(move |cluster| {
        killed.iter().for_each(|servidor| cluster.start(servidor));
        proof(count > 0, format!("{count} copies of chunks were removed, emptied or changed"))
    })
}

/// Removes, empties or changes a copy, in turn. It never creates one that the chat has just erased.
fn damage(path: &Path, turn: usize) -> io::Result<()> {
    let file = OpenOptions::new().read(true).write(true).open(path)?;
    match turn % 3 {
        0 => fs::remove_file(path),
        1 => file.set_len(0),
        _ => {
            let mut first = [0];
            file.read_exact_at(&mut first, 0)?;
            file.write_all_at(&[first[0] ^ 1], 0)
        }
    }
}

fn check_mended(
    cluster: &Cluster,
    witness: &mut Witness,
    kept: &Sent,
    deleted: &Sent,
    chunks: &[Chunk],
) -> Result<(), String> {
    match witness.user.download(kept.file, kept.bytes.len()) {
        Ok(bytes) if bytes == kept.bytes => {}
        Ok(_) => return Err(format!("P17: damaged bytes of file {} were served", kept.file)),
        Err(error) => return Err(format!("P17: file {} is not served: {error}", kept.file)),
    }
    witness.user.ask("delete", json!({"target": deleted.message}))?;
    // The audit at the end finds a chunk that is gone although it was not erased.
    eventually("P17: a copy was not repaired", || {
        check_files(cluster);
        Ok(chunks.iter().all(|chunk| chunk.is_whole() || chunk.is_gone()))
    })?;
    eventually("P12: a deleted file is on a disk", || {
        Ok(chunks.iter().filter(|chunk| chunk.bytes == deleted.bytes).all(Chunk::is_gone))
    })
}

/// The file `kept` stays lost, so that later starts, catch-ups and exports meet it.
fn check_lost(cluster: &Cluster, witness: &mut Witness, kept: &Sent, deleted: &Sent) -> Result<(), String> {
    match witness.user.download(kept.file, kept.bytes.len()).map(drop) {
        Err(TransferError::Chat(failure)) if failure.reason == Refusal::FileLost.into() => {}
        other => return Err(format!("P17: a download of the lost file {} gives {other:?}", kept.file)),
    }
    eventually("P17: a lost file is not named", || {
        check_files(cluster);
        Ok(is_named(cluster, kept) && is_named(cluster, deleted))
    })?;
    witness.user.ask("delete", json!({"target": deleted.message}))?;
    eventually("P17: a lost file is still named after its deletion", || {
        Ok(is_named(cluster, kept) && !is_named(cluster, deleted))
    })
}

/// The exit code does not count, because earlier faults have left lost files.
fn check_files(cluster: &Cluster) {
    papo::at_servidores(cluster, &["files", "check"]).ok();
}

fn is_named(cluster: &Cluster, sent: &Sent) -> bool {
    papo::at_servidores(cluster, &["files", "lost"]).is_err_and(|list| list.contains(&sent.file.to_string()))
}

impl Chunk {
    fn is_whole(&self) -> bool {
        self.copies.iter().all(|copy| fs::read(copy).is_ok_and(|bytes| bytes == self.bytes))
    }

    fn is_gone(&self) -> bool {
        !self.copies.iter().any(|copy| copy.exists())
    }
}
