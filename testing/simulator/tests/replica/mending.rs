//! P17: copies of files that go missing or bad on several servidores at once.

use papo_chat::{ChunkId, files};
use papo_fuzz::samples::name;
use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::operation::{DeleteMessage, SendToChannel, StartUpload, UploadChunk};
use papo_simulator::checks::files::content;
use papo_simulator::checks::p17_mended::CopyState::{Bad, Good, NamedLost};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::disk::{Harm, Health};
use papo_simulator::cluster::time::{MS, S};

use crate::retention::{chat, restart_all, write};

const SIZE: usize = 100;

/// Sends a file of one chunk. Returns that chunk and the message, once all servidores have them.
fn send_file(cluster: &mut Cluster) -> (ChunkId, Index) {
    let started = write(cluster, "ana", StartUpload::new("ata.txt", Some(SIZE as u64)));
    let file = files::file_started_at(&cluster.reference_log.chat, started);
    let entry = write(cluster, "ana", UploadChunk::new(file, 0, content(file, 0, SIZE), false));
    let mut message = SendToChannel::new(name("geral").into(), "".into());
    message.extensions.files = vec![file.into()];
    let message = write(cluster, "ana", message);
    cluster.settle();
    (ChunkId { file, entry }, message)
}

fn harm(cluster: &mut Cluster, nodes: &[usize], chunk: ChunkId, harm: Harm) {
    nodes.iter().for_each(|node| cluster.harm_copy(*node, chunk, harm));
}

#[test]
fn bad_copies_are_repaired_for_a_download_and_in_the_background() {
    let mut cluster = chat(60);
    let [wanted, damaged, removed] = [(); 3].map(|()| send_file(&mut cluster).0);
    harm(&mut cluster, &[0, 1], wanted, Harm::Damaged);
    harm(&mut cluster, &[1, 2], damaged, Harm::Damaged);
    harm(&mut cluster, &[0, 2], removed, Harm::Removed);
    assert_eq!(cluster.download(0, wanted), Ok(()));
    assert_eq!(cluster.copies(damaged), [Good, Bad, Bad]);
    cluster.wait_until_mended(60 * S);
    for chunk in [wanted, damaged, removed] {
        assert_eq!(cluster.copies(chunk), [Good; 3]);
    }
}

#[test]
fn a_lost_file_stops_neither_a_start_nor_an_empty_disk_and_is_named_until_it_is_deleted() {
    let mut cluster = chat(61);
    let (lost, message) = send_file(&mut cluster);
    let (whole, _) = send_file(&mut cluster);
    harm(&mut cluster, &[0, 1, 2], lost, Harm::Removed);
    restart_all(&mut cluster);
    cluster.crash(0);
    cluster.wipe(0);
    cluster.start(0);
    cluster.settle();
    cluster.wait_until_mended(30 * S);
    assert_eq!(cluster.copies(lost), [NamedLost; 3]);
    assert_eq!(cluster.copies(whole), [Good; 3]);
    assert_eq!(cluster.download(1, lost), Err(Refusal::FileLost.into()));
    write(&mut cluster, "ana", DeleteMessage::new(message));
    cluster.pass(2 * S);
    assert_eq!(cluster.copies(lost), [Bad; 3]);
}

#[test]
fn a_file_is_not_lost_while_its_last_copy_is_away() {
    let mut cluster = chat(62);
    let (chunk, _) = send_file(&mut cluster);
    cluster.crash(0);
    harm(&mut cluster, &[1, 2], chunk, Harm::Removed);
    cluster.check_all_copies();
    cluster.pass(10 * S);
    assert!(cluster.download(1, chunk).is_err_and(|reason| reason.is_worth_a_retry()));
    cluster.start(0);
    cluster.wait_until_mended(30 * S);
    assert_eq!(cluster.copies(chunk), [Good; 3]);
}

#[test]
fn a_copy_that_arrives_after_the_deletion_is_not_stored() {
    let mut cluster = chat(63);
    cluster.settle_under(2);
    let (chunk, message) = send_file(&mut cluster);
    harm(&mut cluster, &[1, 2], chunk, Harm::Removed);
    // The one who has the file offers it, and never learns of the deletion.
    cluster.network.starve(0, true);
    cluster.set_disk(0, Health::Stuck);
    cluster.check_all_copies();
    cluster.pass(50 * MS);
    write(&mut cluster, "ana", DeleteMessage::new(message));
    cluster.set_disk(0, Health::Well);
    cluster.pass(S);
    assert_eq!(cluster.copies(chunk), [Good, Bad, Bad]);
    cluster.network.starve(0, false);
    cluster.settle();
    assert_eq!(cluster.copies(chunk), [Bad; 3]);
}
