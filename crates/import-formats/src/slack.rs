//! Slack's export: lists of people and conversations, and a folder for each conversation with a file for each day.
//!
//! Enterprise Grid repeats that in `teams/NAME/` for each workspace. slackdump adds the bytes of files and pictures.

mod conversations;
mod files;
mod folders;
mod messages;
pub(crate) mod papo;
mod people;
mod user_groups;

use std::collections::{BTreeMap, HashMap, HashSet};

use serde_json::Value;

use crate::builder::{Builder, NO_AUDIENCE};
use crate::container::{Entry, split};
use crate::teams::Teams;
use crate::text::label;
use crate::{ConversationId, Emptiness, Error, json};
use folders::{Folders, Owner};

const PEOPLE: [&str; 2] = ["org_users.json", "users.json"];
const CONVERSATIONS: [&str; 4] = ["channels.json", "groups.json", "mpims.json", "dms.json"];
const OUTSIDE: &str =
    "they are in no conversation's folder (pack the export with its folders, beside users.json)";
const UNLISTED: &str = "no listed conversation has the name of their folder (rename it to the conversation's name or id, \
                        or add the missing list, such as groups.json or dms.json)";
const AMBIGUOUS: &str =
    "the name of their folder fits several conversations (rename it to the id of the right one)";
const NO_MEMBERS: &str = "the export lists no members of their private conversation";

/// Files by their paths below the root.
type Lists = BTreeMap<String, Entry>;

struct Reader<'a, 'b> {
    to: &'a mut Builder<'b>,
    /// The people of each workspace of a Grid, by its folder.
    workspaces: Teams,
    folders: Folders,
    /// Whether there are messages that belong to no conversation.
    has_strays: bool,
    /// The times of messages, and the ids of files.
    pins: HashMap<ConversationId, HashSet<String>>,
    /// An old export names its bots only in the notices about them.
    bot_names: HashMap<String, String>,
}

/// Whether a file begins like one of Slack's lists. The old system's files have the same names, but no such ids.
pub(crate) fn begins(name: &str, head: &[u8]) -> bool {
    let Some(head) = json::decoded(head).ok().filter(|_| is_list(name)) else { return false };
    let mut has_id = false;
    let read = json::each_item(head, name, |item| {
        let item = String::from_utf8_lossy(item);
        let id = json::member(&item, "id").and_then(|id| id.strip_prefix('"'));
        has_id |= id.is_some_and(|id| id.starts_with(['U', 'W', 'C', 'G', 'D']));
        Ok(())
    });
    read.is_ok() && has_id
}

/// The folder of the export to which a folder with lists belongs.
pub(crate) fn root(folder: &str) -> &str {
    let parent = split(folder.trim_end_matches('/')).0;
    let (around, name) = split(parent.trim_end_matches('/'));
    if name.eq_ignore_ascii_case("teams") { around } else { folder }
}

pub(crate) fn is_list(name: &str) -> bool {
    PEOPLE.iter().chain(&CONVERSATIONS).any(|list| list.eq_ignore_ascii_case(name))
}

/// Whether a file's name begins like `2020-01-31.json`.
fn is_day(name: &str) -> bool {
    matches!(name.as_bytes(), [b'0'..=b'9', _, _, _, b'-', _, _, b'-', ..])
}

pub(crate) fn read(to: &mut Builder<'_>, root: &str) -> Result<(), Error> {
    let (container, mut people, mut conversations) = (to.container, Lists::new(), Lists::new());
    container.walk(&mut |path, entry| {
        if let Some(path) = path.strip_prefix(root)
            && let (folder, name) = split(path)
            && is_list(name)
            && self::root(folder).is_empty()
        {
            let has_people = PEOPLE.iter().any(|list| list.eq_ignore_ascii_case(name));
            let lists = if has_people { &mut people } else { &mut conversations };
            if lists.insert(path.to_owned(), entry).is_some() {
                return Err(Error::damaged("the export", format_args!("it has {} twice", label(path))));
            }
        }
        Ok(())
    })?;
    if people.is_empty() || conversations.is_empty() {
        return Err(Error::Incomplete(if people.is_empty() { "users.json" } else { "channels.json" }));
    }
    to.list_packed(root, files::key)?;
    let mut reader = Reader {
        to,
        workspaces: Teams::new(),
        folders: Folders::list(container, root)?,
        has_strays: false,
        pins: HashMap::new(),
        bot_names: HashMap::new(),
    };
    reader.people(&people)?;
    reader.conversations(&conversations)?;
    container.walk(&mut |path, entry| match path.strip_prefix(root) {
        Some(path)
            if people.contains_key(path)
                || conversations.contains_key(path)
                || files::key(path).is_some() =>
        {
            Ok(())
        }
        Some(papo::EMOJI_LIST) => reader.emoji(&entry),
        Some(user_groups::LIST) => reader.user_groups(&entry),
        Some(path) if path.to_ascii_lowercase().ends_with(".json") => reader.records(path, &entry),
        below_root => {
            match below_root.map(|path| reader.folders.owner(split(path).0)) {
                Some(Owner::One(id)) => reader.to.contents.conversations[id].suspect(Emptiness::OtherFiles),
                None if is_day(split(path).1) => reader.warn_of_stray(OUTSIDE, &label(path)),
                _ => {}
            }
            reader.to.notes.left_out.add("files that are no part of Slack's format", &label(path));
            Ok(())
        }
    })?;
    if reader.has_strays {
        reader.to.suspect_strays(Emptiness::StrayFolder);
    }
    for (id, name) in std::mem::take(&mut reader.bot_names) {
        if reader.to.people.contains_key(&id) {
            reader.person(&id, &name);
        }
    }
    Ok(())
}

impl Reader<'_, '_> {
    /// A list must be whole, because it says who may read what.
    fn list(
        &mut self,
        path: &str,
        entry: &Entry,
        mut visit: impl FnMut(&mut Self, &Value) -> Result<(), Error>,
    ) -> Result<(), Error> {
        let place = label(path);
        let is_whole = json::each_item(self.to.container.text(path, entry)?, path, |item| {
            let item = json::repaired(item, &place, &mut self.to.notes);
            if let Some(record) = json::object(&item, None, &place, &mut self.to.notes) {
                visit(self, &record)?;
            }
            self.to.require_room()
        })?;
        if is_whole { Ok(()) } else { Err(Error::damaged(path, "it is cut short, or is no JSON list")) }
    }

    fn warn_of_stray(&mut self, why: &str, place: &str) {
        self.has_strays = true;
        self.to.notes.warnings.add(&format!("files of messages that are left out, because {why}"), place);
    }

    fn records(&mut self, path: &str, entry: &Entry) -> Result<(), Error> {
        let ((folder, name), place) = (split(path), label(path));
        let conversation = match self.folders.owner(folder) {
            // The comments on a canvas are in a folder `FC:ID:TITLE`.
            Owner::Unknown if folder.starts_with("FC:") => Err(("canvases", place.clone())),
            _ if name.starts_with("canvas") => Err(("canvases", place.clone())),
            Owner::One(conversation) => Ok(conversation),
            _ if root(folder).is_empty() && !is_day(name) => {
                Err(("records of lists, logs and other things that Papo does not have", place.clone()))
            }
            _ if root(folder).is_empty() => {
                self.warn_of_stray(OUTSIDE, &place);
                Err((NO_AUDIENCE, place.clone()))
            }
            owner => {
                let folder = label(folder.trim_end_matches('/'));
                let why = match owner {
                    Owner::Several => AMBIGUOUS,
                    Owner::Memberless => NO_MEMBERS,
                    _ => UNLISTED,
                };
                self.warn_of_stray(why, &folder);
                Err((NO_AUDIENCE, folder))
            }
        };
        let is_whole =
            json::each_item(self.to.container.text(path, entry)?, path, |item| match &conversation {
                Ok(conversation) => {
                    let before = self.to.results();
                    self.message(*conversation, item, &place)?;
                    self.to.require_result(before, &place)
                }
                Err((what, place)) => {
                    self.to.notes.left_out.add(what, place);
                    Ok(())
                }
            })?;
        if let Ok(id) = conversation {
            let cause = if is_whole { Emptiness::NoRecords } else { Emptiness::Unreadable };
            self.to.contents.conversations[id].suspect(cause);
        }
        if !is_whole {
            self.to.notes.left_out.add("ends of files that are cut short, or are no JSON list", &place);
        }
        Ok(())
    }
}
