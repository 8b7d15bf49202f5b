//! The schema number, which older builds check, follows the entries of the log.

use std::path::Path;
use std::sync::Arc;

use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{Bootstrap, ClusterId, DiskWrite, Index, Payload};
use papo_store::{DiskErrorKind, StoreEvent};
use rusqlite::Connection;

use crate::support::{append, open, said, scan};

fn schema(dir: &Path) -> u32 {
    let connection = Connection::open(dir.join("log.db")).expect("it is there");
    let value: Vec<u8> = connection
        .query_row("SELECT value FROM meta WHERE key = 'schema'", [], |row| row.get(0))
        .expect("it has one");
    rmp_serde::from_slice(&value).expect("it is a number")
}

fn put(index: Index, payload: Payload) -> DiskWrite {
    DiskWrite::Append { after: index - 1, entries: vec![Arc::new(said(1, index, payload))], committed: 0 }
}

#[test]
fn a_new_disk_gets_the_version_of_the_cluster_that_it_joins() {
    for cluster_version in 1..=CLUSTER_VERSION {
        let dir = tempfile::tempdir().expect("a directory");
        let bootstrap = Bootstrap {
            cluster: ClusterId(1),
            voters: Vec::new(),
            session_key: vec![7; 32],
            cluster_version,
        };
        open(dir.path()).store(put(1, Payload::Bootstrap(bootstrap)));
        assert_eq!(schema(dir.path()), cluster_version);
    }
}

#[test]
fn the_number_is_raised_exactly_while_the_log_holds_the_entry() {
    let dir = tempfile::tempdir().expect("a directory");
    for (write, expected) in [
        (append(1, 0, 3), 1),
        (put(4, Payload::RaiseClusterVersion(2)), 2),
        (append(1, 4, 6), 2),
        (append(2, 4, 5), 2),
        (append(3, 3, 7), 1),
        (put(8, Payload::RaiseClusterVersion(2)), 2),
    ] {
        open(dir.path()).store(write.clone());
        assert_eq!(schema(dir.path()), expected, "after {write:?}");
    }
}

#[test]
fn an_entry_of_a_newer_cluster_is_refused_with_the_cause_and_the_disk_stays_usable() {
    let dir = tempfile::tempdir().expect("a directory");
    let started = open(dir.path());
    started.store(append(1, 0, 3));
    started.submit(put(4, Payload::RaiseClusterVersion(99)));
    let StoreEvent::Failed { error, kind } = started.event() else { panic!("it was stored") };
    assert_eq!(kind, DiskErrorKind::NewerCluster);
    assert!(error.contains("the cluster has version 99"), "{error}");
    drop(started);
    assert_eq!(scan(dir.path()).expect("it opens").len(), 3);
}
