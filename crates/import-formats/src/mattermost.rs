//! Mattermost's bulk export: one JSON object a line, with the files in `data/`.
//!
//! It is read twice, first for people and channels, because other programs write the lines in any order.

mod directory;
mod markdown;
mod posts;

use std::collections::HashMap;

use serde_json::Value;

use crate::builder::Builder;
use crate::container::{Entry, normal, split};
use crate::teams::Teams;
use crate::text::label;
use crate::timeline::{Bytes, DraftFile};
use crate::{ConversationId, Emptiness, Error, Notes, PersonId, json};

struct Reader<'a, 'b> {
    to: &'a mut Builder<'b>,
    teams: Teams,
    /// The members and the first administrator of each channel, by its key.
    seats: HashMap<String, (Vec<PersonId>, Option<PersonId>)>,
    /// How often each private conversation was listed again.
    listings: HashMap<ConversationId, u64>,
    /// Whether a line may have held posts whose conversation is unknown.
    has_strays: bool,
}

/// Whether a file begins with the line that states the version.
pub(crate) fn begins(head: &[u8]) -> bool {
    let Ok(head) = json::decoded(head) else { return false };
    let mut is_version = None;
    let read = json::each_line(head, "", |line, _| {
        let line = String::from_utf8_lossy(line);
        is_version.get_or_insert_with(|| {
            kind(&line) == Some("version") && json::member(&line, "version").is_some()
        });
        Ok(())
    });
    read.is_ok() && is_version == Some(true)
}

/// Whether a file has Mattermost's first records in any layout, as after a pretty-printer.
pub(crate) fn resembles(head: &[u8]) -> bool {
    let dense: String = String::from_utf8_lossy(head).split_whitespace().collect();
    [r#"{"type":"version","version":"#, r#"{"type":"team","team":{"#].iter().any(|it| dense.contains(it))
}

fn kind(line: &str) -> Option<&str> {
    json::member(line, "type")?.strip_prefix('"')?.strip_suffix('"')
}

pub(crate) fn read(to: &mut Builder<'_>, path: &str, entry: &Entry) -> Result<(), Error> {
    let (container, (root, name)) = (to.container, split(path));
    to.list_packed(root, |path| (path != name).then(|| path.to_owned()))?;
    let mut reader = Reader {
        to,
        teams: Teams::new(),
        seats: HashMap::new(),
        listings: HashMap::new(),
        has_strays: false,
    };
    json::each_line(container.text(path, entry)?, path, |line, number| {
        let has_end = line.ends_with(b"\n");
        if has_end && line.starts_with(br#"{"type":"post""#) {
            return Ok(());
        }
        // The second pass counts the repairs.
        let line = json::repaired(line, "", &mut Notes::default());
        match kind(&line) {
            None if !has_end
                && serde_json::from_str::<serde::de::IgnoredAny>(&line).is_err_and(|it| it.is_eof()) =>
            {
                Err(Error::damaged(path, format_args!("it is cut short in line {number}")))
            }
            Some("version") if !matches!(json::member(&line, "version"), Some("1" | "1.0" | "\"1\"")) => {
                Err(Error::Version)
            }
            Some(kind @ ("team" | "channel" | "user" | "bot" | "emoji")) => {
                reader.describe(kind, &line, &format!("line {number}"))
            }
            _ => Ok(()),
        }
    })?;
    reader.settle_channels();
    reader.to.require_chosen_teams()?;
    json::each_line(container.text(path, entry)?, path, |line, number| {
        let place = format!("line {number}");
        let line = json::repaired(line, &place, &mut reader.to.notes);
        match kind(&line) {
            Some(kind @ ("post" | "direct_post")) => {
                reader.thread(kind, json::member(&line, kind).unwrap_or_default(), &place)?;
            }
            Some(kind @ "direct_channel") => reader.describe(kind, &line, &place)?,
            Some("version" | "team" | "channel" | "user" | "bot" | "emoji") => {}
            Some(kind) => {
                reader.to.notes.left_out.add("records of things that Papo does not have", &label(kind));
            }
            None => {
                reader.to.notes.left_out.add(json::ODD, &place);
                reader.has_strays = true;
            }
        }
        reader.to.require_room()
    })?;
    if reader.has_strays {
        reader.to.suspect_strays(Emptiness::StrayPosts);
    }
    Ok(())
}

impl Reader<'_, '_> {
    /// An absolute path is one on Mattermost's server, and is looked for only inside the export.
    fn file(&self, path: &Value) -> Result<DraftFile, Error> {
        let path = normal(&json::string(path))?;
        let bytes = match self.to.packed(format!("data/{path}"))? {
            Some(bytes) => bytes,
            None => self.to.packed(path.clone())?.unwrap_or(Bytes::Absent),
        };
        Ok(DraftFile { name: label(split(&path).1), key: path.trim_start_matches("data/").to_owned(), bytes })
    }
}

/// The name of a user, a team or a channel, whose case Mattermost ignores.
fn name(value: &Value) -> String {
    let name = json::string(value);
    let is_usual = name.len() <= 64 && name.bytes().all(|it| it.is_ascii_graphic()) && !name.contains("xox");
    if is_usual { name.to_ascii_lowercase() } else { label(&name).to_lowercase() }
}

pub(crate) fn channel_key(team: &str, channel: &str) -> String {
    format!("{team}/{channel}")
}
