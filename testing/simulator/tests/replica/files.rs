//! Files on disks that are lost, or away while a file is erased.

use papo_chat::files;
use papo_protocol::operation::{CancelUpload, StartUpload, UploadChunk};
use papo_protocol::{CHUNK_BYTES, FileId, Operation};
use papo_simulator::checks::files::content;
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::S;

/// More than a servidor keeps in memory, so that the first ones are read back from a disk.
const CHUNKS: usize = 24;

fn write(cluster: &mut Cluster, id: &str, operation: impl Into<Operation>) -> u64 {
    let node = cluster.coordinator().expect("it has settled");
    let token = cluster.write(node, "ana", id, operation.into(), 5 * S);
    cluster.carried_out(token)
}

fn start(cluster: &mut Cluster) -> FileId {
    cluster.logged_in(0, "ana");
    let index = write(cluster, "upload", StartUpload::new("grande.bin", Some((CHUNKS * CHUNK_BYTES) as u64)));
    files::file_started_at(&cluster.reference_log.chat, index)
}

fn send(cluster: &mut Cluster, file: FileId, chunks: std::ops::Range<usize>) {
    for offset in chunks.map(|number| (number * CHUNK_BYTES) as u64) {
        let chunk = UploadChunk::new(file, offset, content(file, offset, CHUNK_BYTES), false);
        write(cluster, &format!("chunk{offset}"), chunk);
    }
}

fn chunks_on(cluster: &Cluster, node: usize) -> usize {
    cluster.nodes[node].disk.content.log.iter().filter(|entry| entry.bytes().is_some()).count()
}

#[test]
fn an_upload_outlives_its_coordinator_and_an_empty_disk_gets_every_chunk() {
    let mut cluster = Cluster::founded(3, 26);
    let file = start(&mut cluster);
    send(&mut cluster, file, 0..CHUNKS / 2);
    let lost = cluster.coordinator().expect("it has settled");
    cluster.crash(lost);
    cluster.wipe(lost);
    cluster.settle();
    send(&mut cluster, file, CHUNKS / 2..CHUNKS);
    cluster.start(lost);
    cluster.settle();
    assert!(cluster.log_reads > 0, "everything was still in memory");
    for node in 0..3 {
        assert_eq!(chunks_on(&cluster, node), CHUNKS);
        cluster.check_files(node);
    }
}

#[test]
fn a_servidor_that_was_down_erases_a_cancelled_upload_when_it_returns() {
    let mut cluster = Cluster::founded(3, 27);
    let file = start(&mut cluster);
    send(&mut cluster, file, 0..2);
    cluster.settle();
    cluster.crash(0);
    send(&mut cluster, file, 2..3);
    write(&mut cluster, "cancel", CancelUpload { file });
    cluster.settle();
    assert_eq!([0, 1, 2].map(|node| chunks_on(&cluster, node)), [2, 0, 0]);
    cluster.start(0);
    cluster.settle();
    assert_eq!(chunks_on(&cluster, 0), 0);
}
