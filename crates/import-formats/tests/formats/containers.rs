use std::os::unix::fs::symlink;

use super::*;

pub(super) fn greeting() -> Files {
    workspace(&json!({
        "channels.json": [{"id": "C1", "name": "café"}],
        "café/2020-01-01.json": "[\r\n{\"ts\": \"1.0\", \"text\": \"olá\"}\r\n]\r\n",
    }))
}

#[track_caller]
pub(super) fn assert_refused(opened: Opened, cause: &str) {
    let error = opened.err().expect("it is refused").to_string();
    assert!(error.contains(cause), "{error}");
}

/// Overwrites bytes at an offset from the first place of a sign.
fn patched(mut zip: Vec<u8>, sign: &[u8], offset: usize, bytes: &[u8]) -> Input {
    let at = memchr::memmem::find(&zip, sign).expect("it is there") + offset;
    zip[at..at + bytes.len()].copy_from_slice(bytes);
    input(&zip)
}

#[test]
fn an_export_survives_being_packed_again() {
    for (around, slash, letter) in [("", "/", "é"), ("./a/b c/", "/", "e\u{301}"), ("a\\", "\\", "├⌐")] {
        let moved = |path: &str| format!("{around}{}", path.replace('/', slash).replace('é', letter));
        let mut all: Files = greeting().into_iter().map(|(path, bytes)| (moved(&path), bytes)).collect();
        all.extend(files(&json!({"__MACOSX/users.json": "?", moved("café/._2020-01-01.json"): "?"})));
        let folder = tempfile::tempdir().expect("a folder");
        unpack(&all, folder.path());
        let zip64 =
            SimpleFileOptions::default().compression_method(CompressionMethod::Deflated).large_file(true);
        for input in [input(&zip_with(&all, zip64)), Input::Folder(folder.path().to_owned())] {
            let export = try_open(input).expect("it is sound").expect("an export");
            assert_eq!((texts(&export), count(&export.notes.left_out, "")), (vec!["olá".to_owned()], 0));
        }
    }
    let unflagged = try_open(patched(zipped(&greeting()), b"PK\x01\x02", 8, &[0, 0]));
    assert_eq!(texts(&unflagged.expect("it is sound").expect("an export")), ["olá"]);
}

#[test]
fn the_encodings_of_windows_are_read() {
    let encodings: [fn(&str) -> Vec<u8>; 4] = [
        |text| format!("\u{feff}{text}").into(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect(),
        |text| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_be_bytes).collect(),
        |text| encoding_rs::WINDOWS_1252.encode(text).0.into(),
    ];
    for encode in encodings {
        let all =
            greeting().into_iter().map(|(path, bytes)| (path, encode(&String::from_utf8_lossy(&bytes))));
        assert_eq!(texts(&open(zipped(&all.collect()))), ["olá"]);
        let bare = encode(&lines(&json!([post(json!({"message": "olá"}))])).replace('\n', "\r\n"));
        assert!(papo_import_formats::may_be_export(&bare));
        assert_eq!(texts(&open(bare)), ["olá"]);
    }
}

#[test]
fn backups_and_the_old_systems_files_are_no_exports() {
    let old = files(
        &json!({"users.json": [{"user": "ana", "id": "U1"}], "channels.json": ["geral"], "messages.jsonl": {"version": 1}}),
    );
    let folder = tempfile::tempdir().expect("a folder");
    unpack(&old, folder.path());
    unpack(&greeting(), &folder.path().join("files"));
    symlink("../elsewhere", folder.path().join("link")).expect("a link");
    for input in [Input::Folder(folder.path().to_owned()), input(&zipped(&old)), input(b""), input(b"{}\n")] {
        assert!(matches!(try_open(input), Ok(None)));
    }
}

#[test]
fn a_bad_archive_is_refused_with_its_cause() {
    let with = |changes| zipped(&workspace(&changes));
    let header = |offset, bytes: &[u8]| patched(zipped(&greeting()), b"PK\x01\x02", offset, bytes);
    let bare = lines(&json!([post(json!({}))]));
    for (input, cause) in [
        (input(&zipped(&greeting())[..200]), "cut short"),
        (input(&bare.as_bytes()[..bare.len() - 9]), "cut short in line 5"),
        (input(bare.replacen('1', "2", 1).as_bytes()), "version 1"),
        (header(8, &[1]), "encrypted"),
        (header(10, &[12]), "method"),
        (header(20, &[0, 0, 1]), "overlap"),
        (header(24, &[3]), "2020-01-01.json is damaged"),
        (header(24, &[0, 0, 0, 64]), "500 times"),
        (header(40, &0o120_777_u16.to_le_bytes()), "symbolic link"),
        (patched(with(json!({"__uploads/F1/a": "bytes"})), b"bytes", 0, b"B"), "F1/a is damaged"),
        (input(&with(json!({"a\\..\\..\\b": ""}))), "leaves"),
        (input(&with(json!({"/b": ""}))), "leaves"),
        (input(&with(json!({"groups.json": "[{"}))), "groups.json is damaged"),
        (input(&with(json!({DAY: format!("[\"{}", "a".repeat(16 << 20))}))), "16 MiB"),
        (input(format!("{bare}{}", "a".repeat(16 << 20)).as_bytes()), "16 MiB"),
        (input(&zipped(&greeting()[..2].to_vec())), "users.json is missing"),
        (input(&zipped(&files(&json!({"a.jsonl": bare, "b.jsonl": bare})))), "several"),
    ] {
        assert_refused(try_open(input), cause);
    }
    for bytes in [zipped(&greeting()), bare.into_bytes()] {
        let options = Options { max_bytes: 100, ..Options::default() };
        assert_refused(Export::open(input(&bytes), &options, &mut |_| {}), "--max-size");
    }
}

#[test]
fn no_file_outside_the_export_is_read() {
    let folder = tempfile::tempdir().expect("a folder");
    let path = |name: &str| folder.path().join(name);
    unpack(&files(&json!({"private": "secret", "data/a": "shared"})), folder.path());
    unpack(&greeting(), &path("data"));
    symlink("../private", path("data/link")).expect("a link");
    assert_refused(try_open(Input::Folder(path("data"))), "link is a symbolic link");
    let attach = |name: &str| {
        let lines = lines(&json!([post(json!({"attachments": [{"path": name}]}))]));
        let Input::File(file, _) = input(lines.as_bytes()) else { unreachable!() };
        try_open(Input::File(file, Some(path(""))))
    };
    assert_refused(attach("../private"), "leaves");
    assert_refused(attach("link"), "symbolic link");
    let absent = "not in the export";
    for (name, expected) in
        [("a", "shared"), ("private", absent), (&path("private").to_string_lossy(), absent)]
    {
        let export = attach(name).expect("it is sound").expect("an export");
        assert_eq!(content(&export, &messages(&export)[0].files[0]), expected);
    }
}
