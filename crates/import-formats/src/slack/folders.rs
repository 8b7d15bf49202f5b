//! Finds the conversation of each folder. A wrong match would show messages to the wrong people, so a doubtful folder gets none.

use std::collections::{HashMap, HashSet};

use crate::container::{Container, normal, split};
use crate::error::LISTED;
use crate::spellings::{self, PATH_BYTES, from_dos};
use crate::text::label;
use crate::{Conversation, ConversationId, Emptiness, Error, Notes};

/// Canvases have folders too.
const MAX_FOLDERS: usize = 2 * LISTED;

/// Whose messages a folder has.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Owner {
    Unknown,
    One(ConversationId),
    /// A private conversation whose members are not listed.
    Memberless,
    Several,
}

impl Owner {
    fn add(&mut self, other: Self) {
        *self = if *self == Self::Unknown || *self == other { other } else { Self::Several };
    }
}

/// The folders that have files, by their paths below the root, with a `/` at the end.
pub(super) struct Folders {
    owners: HashMap<Box<str>, Owner>,
    /// The paths that were expected, of the conversations that have no folder under any of their own names.
    missing: Vec<(Box<str>, Owner)>,
    /// The conversations that claim the same folder as another.
    rivals: HashSet<ConversationId>,
}

impl Folders {
    pub(super) fn list(container: &Container, root: &str) -> Result<Self, Error> {
        let mut owners = HashMap::new();
        container.walk(&mut |path, _| {
            if let Some(path) = path.strip_prefix(root).filter(|path| super::files::key(path).is_none())
                && let (folder, _) = split(path)
                && !super::root(folder).is_empty()
                && folder.len() <= 2 * PATH_BYTES
            {
                owners.insert(folder.into(), Owner::Unknown);
            }
            if owners.len() > MAX_FOLDERS { Err(Error::TooMany) } else { Ok(()) }
        })?;
        Ok(Self { owners, missing: Vec::new(), rivals: HashSet::new() })
    }

    pub(super) fn owner(&self, folder: &str) -> Owner {
        self.owners.get(folder).copied().unwrap_or(Owner::Unknown)
    }

    /// Gives a conversation the folders with its name or its id.
    pub(super) fn claim(&mut self, workspace: &str, name: &str, id: &str, owner: Owner) {
        let path = |name: &str| {
            let name = normal(name).ok().filter(|name| (1..=PATH_BYTES).contains(&name.len()))?;
            Some(format!("{workspace}{name}/"))
        };
        let mut has_folder = false;
        // Programs that unpack Slack's zip by the book read its names in the code page of DOS.
        for folder in [name, &from_dos(name.as_bytes()), id].into_iter().filter_map(path) {
            has_folder |= self.give(&folder, owner);
        }
        if !has_folder {
            self.missing.extend(path(name).or_else(|| path(id)).map(|path| (path.into(), owner)));
        }
    }

    /// Returns whether the folder exists.
    fn give(&mut self, folder: &str, claimant: Owner) -> bool {
        let Some(owner) = self.owners.get_mut(folder) else { return false };
        let earlier = *owner;
        owner.add(claimant);
        for rival in [earlier, claimant] {
            if let (Owner::Several, Owner::One(id)) = (*owner, rival) {
                self.rivals.insert(id);
            }
        }
        true
    }

    /// Gives the remaining folders to the conversations that have none, where packing explains the difference of their names.
    pub(super) fn match_garbled(&mut self, conversations: &mut [Conversation], notes: &mut Notes) {
        let mut strays = HashMap::<_, Vec<_>>::new();
        for (folder, _) in self.owners.iter().filter(|(_, owner)| **owner == Owner::Unknown) {
            strays.entry(folder.to_lowercase()).or_default().push(folder.clone());
        }
        let missing = std::mem::take(&mut self.missing);
        let mut matched = Vec::new();
        for (path, owner) in missing.iter().filter(|_| !strays.is_empty()) {
            let (workspace, name) = split(path.trim_end_matches('/'));
            let find = |name: String| strays.get(&format!("{}{name}/", workspace.to_lowercase()));
            for folder in spellings::all(name).into_iter().filter_map(find).flatten() {
                self.give(folder, *owner);
                matched.push((folder, name));
            }
        }
        for (folder, name) in matched.into_iter().filter(|(it, _)| matches!(self.owner(it), Owner::One(_))) {
            let example = format!("{} → {name}", folder.trim_end_matches('/'));
            notes
                .changed
                .add("folders whose names were altered by packing, and were recognised", &label(&example));
        }
        for id in self.rivals.drain() {
            conversations[id].suspect(Emptiness::SharedFolder);
        }
    }
}
