//! Writes small exports. The id of a person or a conversation is a letter and its name in capitals.

use std::collections::BTreeMap;
use std::fs;
use std::io::Write;
use std::path::Path;

use serde_json::{Value, json};
use tempfile::NamedTempFile;
use zip::ZipWriter;
use zip::write::SimpleFileOptions;

/// The secret part of every link.
pub(super) const LINK_SECRET: &str = "xoxe-secret-of-a-link";
const DAY: &str = "2020-01-01";
const MIDNIGHT: u64 = 1_577_836_800;

/// A Slack workspace, in which somebody writes every second.
#[derive(Clone, Default)]
pub(crate) struct Workspace {
    lists: BTreeMap<String, Vec<Value>>,
    uploads: Vec<(String, Vec<u8>)>,
    seconds: u64,
}

fn id(kind: char, name: &str) -> String {
    format!("{kind}{}", name.to_uppercase().replace(|it: char| !it.is_ascii_alphanumeric(), "0"))
}

pub(super) fn ids(people: &[&str]) -> Value {
    people.iter().map(|name| id('U', name)).collect()
}

pub(super) fn reaction(emoji: &str, people: &[&str]) -> Value {
    json!({"name": emoji, "users": ids(people), "count": people.len()})
}

/// A file at Slack, whose bytes are its name.
pub(super) fn linked(name: &str) -> Value {
    let link = format!("https://files.slack.com/files-pri/T1-F1/{name}?t={LINK_SECRET}");
    json!({"id": id('F', name), "name": name, "mode": "hosted", "size": name.len(), "url_private": link})
}

pub(super) fn zip(entries: impl IntoIterator<Item = (impl AsRef<str>, impl AsRef<[u8]>)>) -> NamedTempFile {
    let mut zip = ZipWriter::new(NamedTempFile::new().expect("a file"));
    for (name, bytes) in entries {
        zip.start_file(name.as_ref(), SimpleFileOptions::default()).expect("the name is new");
        zip.write_all(bytes.as_ref()).expect("there is room");
    }
    zip.finish().expect("there is room")
}

impl Workspace {
    /// All of these people are in `geral`.
    pub(crate) fn of(people: &[&str]) -> Self {
        let mut workspace = Self::default();
        people.iter().for_each(|name| _ = workspace.person(name));
        workspace.open("channels", "geral", people);
        workspace
    }

    /// Finds the record with the same `key`, or adds this one.
    fn record(&mut self, list: &str, key: &str, new: Value) -> &mut Value {
        let list = self.lists.entry(format!("{list}.json")).or_default();
        let position = list.iter().position(|it| it[key] == new[key]).unwrap_or(list.len());
        list.extend((position == list.len()).then_some(new));
        &mut list[position]
    }

    pub(crate) fn person(&mut self, name: &str) -> &mut Value {
        let profile = json!({"email": format!("{name}@example.org")});
        self.record(
            "users",
            "id",
            json!({"id": id('U', name), "team_id": "T1", "name": name, "profile": profile}),
        )
    }

    /// Lists a conversation in `channels`, `groups`, `dms` or `mpims`, and nowhere else.
    pub(crate) fn open(&mut self, list: &str, name: &str, members: &[&str]) -> &mut Value {
        let (id, members) = (id('C', name), ids(members));
        let new = match list {
            "dms" => json!({"id": name, "created": MIDNIGHT, "members": members}),
            _ => {
                json!({"id": id, "name": name, "created": MIDNIGHT, "creator": members[0], "members": members})
            }
        };
        self.lists.values_mut().for_each(|list| list.retain(|it| it["id"] != new["id"]));
        self.record(list, "id", new)
    }

    pub(crate) fn say(&mut self, conversation: &str, author: &str, text: &str) -> &mut Value {
        self.seconds += 1;
        let ts = format!("{}.000000", MIDNIGHT + self.seconds);
        let day = self.lists.entry(format!("{conversation}/{DAY}.json")).or_default();
        day.push(json!({"type": "message", "user": id('U', author), "text": text, "ts": ts}));
        day.last_mut().expect("it was just added")
    }

    pub(super) fn reply(&mut self, conversation: &str, author: &str, text: &str, root: &str) -> &mut Value {
        let root = self.message(root)["ts"].clone();
        let reply = self.say(conversation, author, text);
        reply["thread_ts"] = root;
        reply
    }

    pub(super) fn message(&mut self, text: &str) -> &mut Value {
        self.lists.values_mut().flatten().find(|it| it["text"] == text).expect(text)
    }

    pub(super) fn delete(&mut self, text: &str) {
        self.lists.values_mut().for_each(|list| list.retain(|it| it["text"] != text));
    }

    /// Like [`linked`], with the bytes where slackdump puts them.
    pub(super) fn packed(&mut self, name: &str) -> Value {
        self.uploads.push((format!("__uploads/{}/{name}", id('F', name)), name.into()));
        linked(name)
    }

    pub(super) fn entries(&self) -> impl Iterator<Item = (String, Vec<u8>)> {
        let lists =
            self.lists.iter().map(|(name, list)| (name.clone(), serde_json::to_vec(list).expect("JSON")));
        lists.chain(self.uploads.clone())
    }

    pub(crate) fn zip(&self) -> NamedTempFile {
        zip(self.entries())
    }

    pub(super) fn unpack(&self, folder: &Path) {
        for (path, bytes) in self.entries().map(|(name, bytes)| (folder.join(name), bytes)) {
            fs::create_dir_all(path.parent().expect("it is in the folder")).expect("there is room");
            fs::write(path, bytes).expect("there is room");
        }
    }
}
