//! This release reads the logs of earlier releases, and they can read its log.
//!
//! `golden/log-N.sql` is a whole `log.db` of cluster version N, with one entry of every kind. `docs/contributing.md` explains what to
//! do when this test fails.

use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use papo_fuzz::samples;
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::{DiskWrite, Vote};
use papo_protocol::voters::DiskId;
use papo_store::Store;
use rusqlite::Connection;
use rusqlite::types::ValueRef;

use crate::support::open;

const DISK: DiskId = DiskId(0xd15c);
/// The index up to which the samples are known to be committed.
const COMMITTED: u64 = 12;
/// The content of `log.mark` for the samples: batch 4, and its checksum.
const MARK: [u8; 12] = [4, 0, 0, 0, 0, 0, 0, 0, 0x93, 0xd1, 0x68, 0xe1];

const CHUNKS: &str = "files/0/";

fn vote() -> Vote {
    Vote { epoch: 4, candidate: "servidor-2".to_owned() }
}

fn peers() -> Vec<(String, String)> {
    vec![("servidor-2".to_owned(), "servidor-2:5570".to_owned())]
}

fn golden(version: u32) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("golden/log-{version}.sql"))
}

/// Writes the samples as this release does.
fn write(dir: &Path, version: u32) {
    let started = open(dir);
    started.store(DiskWrite::ReplaceDiskId(DISK));
    let entries = samples::entries(version);
    let (first, rest) = entries.split_at(5);
    started.store(DiskWrite::Append { after: 0, entries: first.to_vec(), committed: 0 });
    started.store(DiskWrite::Append { after: 5, entries: rest.to_vec(), committed: COMMITTED });
    started.running.writer.remember_peers(peers());
    started.store(DiskWrite::Vote(vote()));
}

fn dump(path: &Path) -> String {
    let connection = Connection::open(path).expect("it is there");
    let application: i64 =
        connection.pragma_query_value(None, "application_id", |row| row.get(0)).expect("it has one");
    let mut text = format!("PRAGMA application_id = {application};\n");
    let mut schema =
        connection.prepare("SELECT sql FROM sqlite_schema ORDER BY name").expect("it has tables");
    let tables = schema.query_map([], |row| row.get::<_, String>(0)).expect("they can be listed");
    for table in tables {
        let table = table.expect("it can be read").split_whitespace().collect::<Vec<_>>().join(" ");
        writeln!(text, "{table};").expect("memory takes it");
    }
    for (table, order) in [("log", "idx"), ("meta", "key")] {
        dump_rows(&connection, table, order, &mut text);
    }
    text
}

/// The files of chunks, as comments. Those of the samples hold text.
fn dump_chunks(dir: &Path) -> String {
    let files =
        fs::read_dir(dir.join(CHUNKS)).into_iter().flatten().map(|file| file.expect("it can be listed"));
    let line = |file: fs::DirEntry| {
        format!(
            "-- {CHUNKS}{} {}\n",
            file.file_name().display(),
            fs::read_to_string(file.path()).expect("it is text")
        )
    };
    files.map(line).collect::<std::collections::BTreeSet<_>>().into_iter().collect()
}

fn dump_rows(connection: &Connection, table: &str, order: &str, text: &mut String) {
    let mut select =
        connection.prepare(&format!("SELECT * FROM {table} ORDER BY {order}")).expect("it is there");
    let columns = select.column_count();
    let mut rows = select.query([]).expect("it can be read");
    while let Some(row) = rows.next().expect("it can be read") {
        let values: Vec<String> =
            (0..columns).map(|at| literal(row.get_ref(at).expect("it is there"))).collect();
        writeln!(text, "INSERT INTO {table} VALUES ({});", values.join(", ")).expect("memory takes it");
    }
}

fn literal(value: ValueRef<'_>) -> String {
    match value {
        ValueRef::Integer(number) => number.to_string(),
        ValueRef::Text(text) => format!("'{}'", String::from_utf8_lossy(text)),
        ValueRef::Blob(bytes) => {
            format!("X'{}'", bytes.iter().fold(String::new(), |hex, byte| hex + &format!("{byte:02x}")))
        }
        other => panic!("{other:?} is in no table"),
    }
}

#[test]
fn the_log_is_written_as_in_earlier_releases() {
    (1..=CLUSTER_VERSION).for_each(compare_with_sample);
}

/// Until an upgrade is finished, this release must write exactly what the earlier one wrote.
fn compare_with_sample(version: u32) {
    let dir = tempfile::tempdir().expect("a directory");
    write(dir.path(), version);
    let today = dump(&dir.path().join("log.db")) + &dump_chunks(dir.path());
    if version == CLUSTER_VERSION && std::env::var("PAPO_GOLDEN").as_deref() == Ok("write") {
        fs::write(golden(version), &today).expect("it can be written");
    }
    let sample = fs::read_to_string(golden(version)).expect("the sample is checked in");
    for (today, sample) in today.lines().zip(sample.lines()) {
        assert_eq!(today, sample, "see docs/contributing.md");
    }
    assert_eq!(today.lines().count(), sample.lines().count(), "see docs/contributing.md");
    let mark = fs::read(dir.path().join("log.mark")).expect("it is there");
    assert_eq!(mark, MARK, "see docs/contributing.md");
}

#[test]
fn logs_of_all_earlier_versions_are_read() {
    for version in 1..=CLUSTER_VERSION {
        let dir = tempfile::tempdir().expect("a directory");
        let connection = Connection::open(dir.path().join("log.db")).expect("it can be made");
        connection.pragma_update_and_check(None, "journal_mode", "wal", |_| Ok(())).expect("it can");
        let sample = fs::read_to_string(golden(version)).expect("the sample is checked in");
        connection.execute_batch(&sample).expect("it is SQL");
        for (path, bytes) in sample.lines().filter_map(|line| line.strip_prefix("-- ")?.split_once(' ')) {
            fs::create_dir_all(dir.path().join(CHUNKS)).expect("it can be made");
            fs::write(dir.path().join(path), bytes).expect("it can be written");
        }
        drop(connection);
        fs::write(dir.path().join("log.mark"), MARK).expect("it can be written");

        let store = Store::open(dir.path()).unwrap_or_else(|error| panic!("version {version}: {error}"));
        assert!(!store.is_new());
        assert_eq!((store.disk(), store.vote(), store.committed()), (DISK, &vote(), COMMITTED));
        assert_eq!(store.peers(), peers());
        let entries =
            store.reader().expect("it can be read").read(1, usize::MAX, usize::MAX).expect("all of it can");
        let expected: Vec<_> = samples::entries(version).into_iter().map(|entry| (*entry).clone()).collect();
        assert_eq!(entries, expected, "version {version}");
    }
}
