//! Tests of reading exports, with small ones that are written here.

mod containers;
mod emptiness;
mod fuzz;
mod mattermost;
mod memory;
mod mentions;
mod packing;
mod rich_text;
mod slack;
mod texts;

use std::collections::HashSet;
use std::io::{Cursor, Write};
use std::ops::ControlFlow;
use std::path::Path;

use papo_import_formats::{Cases, Error, Export, File, Input, Location, Message, Naming, Notes, Options};
use serde_json::{Value, json};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

type Files = Vec<(String, Vec<u8>)>;
type Opened = Result<Option<Export>, Error>;

const DAY: &str = "general/2020-01-01.json";

/// The files of an object, in which a string stands for itself.
fn files(all: &Value) -> Files {
    let bytes = |it: &Value| it.as_str().map_or_else(|| it.to_string(), str::to_owned).into_bytes();
    all.as_object().expect("an object").iter().map(|(path, it)| (path.clone(), bytes(it))).collect()
}

/// A small workspace of Slack, with these files added or replaced.
fn workspace(changes: &Value) -> Files {
    let mut all = json!({
        "users.json": [{"id": "U1", "name": "ana"}, {"id": "U2", "name": "bia"}],
        "channels.json": [{"id": "C1", "name": "general", "members": ["U1", "U2"]}],
        "groups.json": [{"id": "G1", "name": "layoffs", "members": ["U1"]}],
    });
    changes.as_object().expect("an object").iter().for_each(|(path, it)| all[path] = it.clone());
    files(&all)
}

/// A small export of Mattermost, followed by records such as `{"post": ..}`.
fn lines(more: &Value) -> String {
    let teams = json!([{"name": "t", "channels": [{"name": "general"}]}]);
    let first = [
        json!({"version": 1}),
        json!({"channel": {"team": "t", "name": "general", "type": "O"}}),
        json!({"user": {"username": "ana", "email": "ana@example.org", "teams": teams}}),
        json!({"user": {"username": "bia.b", "teams": teams}}),
    ];
    let records = first
        .iter()
        .chain(more.as_array().expect("a list"))
        .flat_map(|it| it.as_object().expect("an object"));
    records.map(|(kind, record)| format!("{{\"type\":\"{kind}\",\"{kind}\":{record}}}\n")).collect()
}

fn post(mut fields: Value) -> Value {
    let usual = json!({"team": "t", "channel": "general", "user": "ana", "create_at": 1000});
    for (key, value) in usual.as_object().expect("an object") {
        fields.as_object_mut().expect("an object").entry(key).or_insert(value.clone());
    }
    json!({ "post": fields })
}

fn zip_with(files: &Files, options: SimpleFileOptions) -> Vec<u8> {
    let mut zip = ZipWriter::new(Cursor::new(Vec::new()));
    for (path, bytes) in files {
        zip.start_file(path, options).expect("a new name");
        zip.write_all(bytes).expect("it is in memory");
    }
    zip.finish().expect("it is in memory").into_inner()
}

fn zipped(files: &Files) -> Vec<u8> {
    zip_with(files, SimpleFileOptions::default().compression_method(CompressionMethod::Stored))
}

fn unpack(files: &Files, folder: &Path) {
    for (path, bytes) in files {
        let path = folder.join(path);
        std::fs::create_dir_all(path.parent().expect("a folder")).expect("it is writable");
        std::fs::write(path, bytes).expect("it is writable");
    }
}

fn input(bytes: &[u8]) -> Input {
    let mut file = tempfile::tempfile().expect("a file");
    file.write_all(bytes).expect("there is room");
    Input::File(file, None)
}

fn try_open(input: Input) -> Opened {
    Export::open(input, &Options::default(), &mut |_| {})
}

#[track_caller]
fn open(bytes: impl AsRef<[u8]>) -> Export {
    try_open(input(bytes.as_ref())).expect("it is sound").expect("it is an export")
}

#[track_caller]
fn open_slack(changes: &Value) -> Export {
    open(zipped(&workspace(changes)))
}

/// All messages, with the names of mentions in capitals. It checks what the importer relies on.
fn messages(export: &Export) -> Vec<Message> {
    let people = export.contents.people.iter().map(|it| it.name.to_uppercase()).collect();
    let conversations = export.contents.conversations.iter().map(|it| it.name.to_uppercase()).collect();
    let (mut all, mut named) = (Vec::new(), HashSet::new());
    let mut visit = |it: Message| {
        assert!(
            named.insert((it.conversation, it.id.time, it.id.key.clone())),
            "twice, or after its reply: {it:?}"
        );
        named.extend(it.root.clone().map(|root| (it.conversation, root.time, root.key)));
        assert!(!it.text.trim().is_empty() || !it.files.is_empty());
        assert!(!it.text.contains(|c: char| c.is_control() && !"\n\t".contains(c)), "{it:?}");
        all.push(it);
        ControlFlow::Continue(())
    };
    export
        .each_message(&Naming { people, conversations }, &mut Notes::default(), &mut visit)
        .expect("it is readable");
    assert!(all.is_sorted_by_key(|it| it.id.time));
    assert_eq!(all.len() as u64, export.contents.messages);
    all
}

fn texts(export: &Export) -> Vec<String> {
    messages(export).into_iter().map(|it| it.text).collect()
}

fn people(export: &Export) -> Vec<String> {
    export.contents.people.iter().map(|it| format!("{} {:?}", it.name, it.role)).collect()
}

fn conversations(export: &Export) -> Vec<String> {
    export
        .contents
        .conversations
        .iter()
        .map(|it| format!("{} {:?} {:?}", it.name, it.audience, it.members))
        .collect()
}

/// Its bytes, its link, or why it has neither.
fn content(export: &Export, file: &File) -> String {
    match &file.location {
        Location::Packed(path) => {
            let text = std::io::read_to_string(export.read(path).expect("it is there")).expect("it is whole");
            assert_eq!(file.size, Some(text.len() as u64));
            text
        }
        Location::Linked(link) => link.0.clone(),
        Location::Missing(why) => (*why).to_owned(),
    }
}

fn count(cases: &Cases, words: &str) -> u64 {
    cases.iter().filter(|(what, _)| what.contains(words)).map(|(_, case)| case.count).sum()
}
