//! Exports as different systems pack them.

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;

use flate2::write::GzEncoder;
use rawzip::extra_fields::ExtraFieldId;

use super::containers::{assert_refused, greeting};
use super::*;

pub(super) fn tarred(files: &Files) -> Vec<u8> {
    let mut tar = tar::Builder::new(Vec::new());
    for (path, bytes) in files {
        let mut header = tar::Header::new_gnu();
        header.set_size(bytes.len() as u64);
        tar.append_data(&mut header, path, &bytes[..]).expect("it is in memory");
    }
    tar.into_inner().expect("it is in memory")
}

pub(super) fn gzipped(bytes: &[u8]) -> Vec<u8> {
    let mut gzip = GzEncoder::new(Vec::new(), flate2::Compression::fast());
    gzip.write_all(bytes).expect("it is in memory");
    gzip.finish().expect("it is in memory")
}

pub(super) fn wrapped(bytes: Vec<u8>) -> Vec<u8> {
    zipped(&vec![("Downloads/Export.ZIP".to_owned(), bytes)])
}

/// Libraries write only UTF-8, so a placeholder of the same length stands for the name.
fn with_raw_name(name: &[u8], files: impl Fn(&str) -> Files) -> Vec<u8> {
    let placeholder = format!("{:=<1$}", "~", name.len());
    let mut zip = zipped(&files(&placeholder));
    for at in Vec::from_iter(memchr::memmem::find_iter(&zip, &placeholder)) {
        zip[at..at + name.len()].copy_from_slice(name);
    }
    zip
}

fn channel_in(name: &str, folder: &str) -> Files {
    workspace(&json!({
        "channels.json": [{"id": "C1", "name": name}],
        format!("{folder}/2020-01-01.json"): [{"ts": "1", "text": "olá"}],
    }))
}

#[test]
fn folders_and_attachments_are_found_under_garbled_names() {
    for (name, packed) in [
        ("reunião", &b"reuni\xc6o"[..]),
        ("reunião", b"reuni\xe3o"),
        ("größe", b"gr+\xc2+\x83e"),
        ("łódź", b"\x88\xa2d\xab"),
        ("общий", b"\xae\xa1\xe9\xa8\xa9"),
        ("発表会", b"\x94\xad\x95\\\x89\xef"),
        ("中文", b"\xd6\xd0\xce\xc4"),
        ("café", "cafÃ©".as_bytes()),
        ("café", "caf├®".as_bytes()),
        ("café", "caf√©".as_bytes()),
        ("café", "cafe╠ü".as_bytes()),
        ("café", "CAFE\u{301}".as_bytes()),
        ("café", b"caf#U00e9"),
        ("да", "╨┤╨░".as_bytes()),
    ] {
        assert_eq!(texts(&open(with_raw_name(packed, |it| channel_in(name, it)))), ["olá"], "{packed:x?}");
        let lines = lines(&json!([post(json!({"attachments": [{"path": name}]}))]));
        let export =
            open(with_raw_name(packed, |it| files(&json!({"a.jsonl": lines, format!("data/{it}"): "a"}))));
        assert_eq!(content(&export, &messages(&export)[0].files[0]), "a", "{packed:x?}");

        let folder = tempfile::tempdir().expect("a folder");
        unpack(&channel_in(name, "x"), folder.path());
        std::fs::rename(folder.path().join("x"), folder.path().join(OsStr::from_bytes(packed)))
            .expect("a new name");
        let export = try_open(Input::Folder(folder.path().into())).expect("it is sound").expect("an export");
        assert_eq!(texts(&export), ["olá"], "{packed:x?}");
    }
}

#[test]
fn a_doubtful_folder_goes_to_nobody() {
    // The bytes of "да" in Russia are those of "ñá" in the United States.
    let day = json!([{"ts": "1", "text": "secret"}]);
    let export = open_slack(&json!({
        "channels.json": [{"id": "C1", "name": "ñá"}, {"id": "C2", "name": "雑談"}, {"id": "C3", "name": "hr"}],
        "groups.json": [{"id": "G1", "name": "да"}],
        "ÑÁ/1.json": day, "人事/1.json": day, "HR/1.json": day, "hr/1.json": [],
    }));
    assert_eq!(export.contents.messages, 0);
    assert_eq!(["fits several", "no listed"].map(|it| count(&export.notes.warnings, it)), [1, 2]);
}

#[test]
fn the_unicode_field_counts_while_it_belongs_to_the_name() {
    for (checksum_of, messages) in [("__/2020-01-01.json", 1), ("an earlier name", 0)] {
        let checksum = crc32fast::hash(checksum_of.as_bytes()).to_le_bytes();
        let field = [&[1], &checksum[..], "人事/2020-01-01.json".as_bytes()].concat();
        let mut zip = rawzip::ZipArchiveWriter::new(Vec::new());
        for (path, bytes) in channel_in("人事", "__") {
            let file = zip.new_file(path.as_str());
            let file =
                file.extra_field(ExtraFieldId::INFO_ZIP_UNICODE_PATH, &field, rawzip::Header::default());
            let (mut entry, config) = file.expect("it fits").start().expect("it is in memory");
            let mut writer = config.wrap(&mut entry);
            writer.write_all(&bytes).expect("it is in memory");
            let (_, descriptor) = writer.finish().expect("it is in memory");
            entry.finish(descriptor).expect("it is in memory");
        }
        assert_eq!(open(zip.finish().expect("it is in memory")).contents.messages, messages);
    }
}

#[test]
fn an_export_is_found_in_any_package() {
    let renamed = |rename: fn(&str) -> String| -> Files {
        greeting().into_iter().map(|(path, bytes)| (rename(&path), bytes)).collect()
    };
    let deep = renamed(|path| "a long way/".repeat(12) + path);
    let lines = lines(&json!([post(json!({"message": "olá"}))]));
    // For so short a file, the two methods write the same bytes.
    let mut deflate64 = zip_with(&greeting(), SimpleFileOptions::default());
    let header = memchr::memmem::find(&deflate64, b"PK\x01\x02").expect("a header");
    deflate64[header + 10] = 9;
    for (what, bytes) in [
        ("Deflate64", deflate64),
        ("capitals", zipped(&renamed(str::to_uppercase))),
        ("a device of Windows", zipped(&channel_in("aux", "_aux"))),
        ("many folders", zipped(&deep)),
        ("a mark for splitting", [b"PK00".to_vec(), zipped(&greeting())].concat()),
        ("a zip in a zip", wrapped(zipped(&greeting()))),
        ("tar", tarred(&deep)),
        ("tar.gz", gzipped(&tarred(&files(&json!({"import.jsonl": lines}))))),
        ("jsonl.gz", gzipped(lines.as_bytes())),
        ("CR", lines.replace('\n', "\r").into()),
    ] {
        assert!(papo_import_formats::may_be_export(&bytes), "{what}");
        assert_eq!(texts(&open(bytes)), ["olá"], "{what}");
    }
}

#[test]
fn a_bad_package_is_refused_with_its_cause() {
    let zip = zipped(&greeting());
    let tar = tarred(&greeting());
    let gzip = gzipped(&tar);
    let lines = lines(&json!([post(json!({}))])).replace('\n', "\r\n");
    for (bytes, cause) in [
        ([&zip[9..zip.len() - 18], &[1; 18]].concat(), "split zip"),
        (lines.replace(',', ",\n  ").into(), "one JSON object on each line"),
        (tar[..1024].to_vec(), "cut short"),
        (tar[..1300].to_vec(), "cut short"),
        (gzip[..gzip.len() - 4].to_vec(), "damaged"),
        (lines.as_bytes()[..lines.len() - 9].to_vec(), "cut short in line 5"),
        (tarred(&vec![("a".repeat(5 << 20), Vec::new())]), "header"),
        (tarred(&vec![("..\\a".to_owned(), Vec::new())]), "leaves"),
        ((0..4).fold(zip.clone(), |inner, _| wrapped(inner)), "too many packages"),
        (zipped(&vec![("a.zip".to_owned(), zip.clone()), ("b.zip".to_owned(), zip)]), "several"),
    ] {
        assert_refused(try_open(input(&bytes)), cause);
    }
    for (options, cause) in [
        (Options { max_bytes: 1000, ..Options::default() }, "--max-size"),
        (Options { scratch_bytes: 1000, ..Options::default() }, "TMPDIR"),
    ] {
        assert_refused(Export::open(input(&gzip), &options, &mut |_| {}), cause);
    }
}
