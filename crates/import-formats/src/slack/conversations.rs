//! Channels and private conversations, and who could read them.

use std::collections::{BTreeMap, BTreeSet};

use papo_slack::history;
use serde_json::Value;

use super::folders::Owner;
use super::{Lists, Reader};
use crate::builder::{MEMBERLESS, NAMELESS};
use crate::container::split;
use crate::json::{is_set, items, string};
use crate::text::{first_label, label, subject};
use crate::timeline::wall_time;
use crate::{Audience, Conversation, ConversationId, Emptiness, Error, PersonId};

/// Stands for a team for the channels at the root of a Grid, which does not say which workspaces share them.
const SHARED: &str = "shared-channels";

impl Reader<'_, '_> {
    pub(super) fn conversations(&mut self, lists: &Lists) -> Result<(), Error> {
        // The public channels that each folder lists, and those that everybody could read.
        let mut channels = BTreeMap::<_, Vec<_>>::new();
        let mut open = BTreeSet::new();
        let everybody = self.to.restrict_teamless(&self.workspaces);
        for (path, entry) in lists {
            let folder = split(path).0;
            let has_everybody = self.outsiders(folder, &everybody).is_empty();
            self.list(path, entry, |this, record| {
                if let Some(id) = this.conversation(path, record)
                    && this.to.contents.conversations[id].audience == Audience::Public
                {
                    channels.entry(folder).or_default().push(id);
                    open.extend((has_everybody || is_set(&record["is_global_shared"])).then_some(id));
                }
                Ok(())
            })?;
        }
        for (folder, mut channels) in channels {
            let name = match folder {
                "" if self.workspaces.is_empty() => continue,
                "" => SHARED,
                _ => split(folder.trim_end_matches('/')).1,
            };
            channels.retain(|id| !open.contains(id));
            let outsiders = self.outsiders(folder, &everybody);
            self.to.add_team(&label(name), channels, outsiders.iter());
        }
        self.to.require_chosen_teams()?;
        self.folders.match_garbled(&mut self.to.contents.conversations, &mut self.to.notes);
        for id in 0..self.to.contents.conversations.len() {
            let Some(subject) = self.to.contents.conversations[id].subject.take() else { continue };
            let subject = history::plain(&subject, &mut |sign, key, label| match self
                .mentioned(id, sign, key, label)
            {
                Ok(person) if sign == '@' => self.to.contents.people[person].name.clone(),
                Ok(channel) => self.to.contents.conversations[channel].name.clone(),
                Err(words) => words,
            });
            self.to.note_links(&subject);
            self.to.contents.conversations[id].subject = Some(subject);
        }
        Ok(())
    }

    /// Those who may not have been able to read the public channels in a folder.
    fn outsiders(&self, folder: &str, everybody: &BTreeSet<PersonId>) -> Vec<PersonId> {
        let is_inside = |person: &PersonId| match folder {
            "" => self.workspaces.values().all(|it| it.contains(person)),
            _ => self.workspaces.get(folder).is_some_and(|it| it.contains(person)),
        };
        everybody.iter().copied().filter(|person| !is_inside(person)).collect()
    }

    fn conversation(&mut self, path: &str, record: &Value) -> Option<ConversationId> {
        let (workspace, list) = split(path);
        let Some(key) = first_label([&record["id"], &record["name"]]) else {
            self.to.notes.left_out.add(NAMELESS, &label(path));
            return None;
        };
        let audience = match list.to_ascii_lowercase().as_str() {
            "dms.json" | "mpims.json" => Audience::Direct,
            _ if is_set(&record["is_im"]) || is_set(&record["is_mpim"]) => Audience::Direct,
            "channels.json" if !is_set(&record["is_private"]) && !is_set(&record["is_group"]) => {
                Audience::Public
            }
            _ => Audience::Private,
        };
        let ids = items(&record["members"]).iter().map(string).filter(|id| !id.is_empty());
        let mut conversation = Conversation {
            key,
            audience,
            members: ids.map(|id| self.person(&id, "")).collect(),
            owner: self.to.people.get(&*string(&record["creator"])).copied(),
            created: self.to.micros(&record["created"]).map(wall_time),
            emptiness: Emptiness::NoFolder,
            ..Conversation::default()
        };
        if audience != Audience::Direct {
            let description =
                |key: &str| string(record[key].get("value").unwrap_or(&record[key])).into_owned();
            conversation.name = first_label([&record["papo"]["name"], &record["name"], &record["id"]])?;
            conversation.subject = subject(["topic", "purpose"].map(description));
            conversation.is_archived = is_set(&record["is_archived"]);
            conversation.is_default = is_set(&record["is_general"]);
        } else {
            self.to.note_unused(&record["topic"], &[("value", "topics of private conversations")]);
        }
        let id = if audience == Audience::Direct && conversation.members.is_empty() {
            self.to.notes.left_out.add(MEMBERLESS, &conversation.key);
            None
        } else {
            Some(self.to.conversation(conversation))
        };
        let owner = id.map_or(Owner::Memberless, Owner::One);
        self.folders.claim(workspace, &string(&record["name"]), &string(&record["id"]), owner);
        for pin in items(&record["pins"]) {
            self.pins.entry(id?).or_default().extend(first_label([&pin["id"]]));
        }
        id
    }

    /// The position of what is mentioned in a conversation, or else the words to show.
    pub(super) fn mentioned(
        &mut self,
        here: ConversationId,
        sign: char,
        id: &str,
        label: &str,
    ) -> Result<usize, String> {
        let or_label = |words: &str| if label.is_empty() { words } else { label }.to_owned();
        if sign == '@' {
            // Programs also write `<@name>`.
            let is_id = self.to.people.contains_key(id) || id.starts_with(['U', 'W', 'B']);
            return if is_id { Ok(self.person(id, label)) } else { Err(or_label(id)) };
        }
        // Slack shows the name of a private channel only to its members.
        let is_known = |id: &ConversationId| match self.to.contents.conversations[*id].audience {
            Audience::Public => true,
            Audience::Private => *id == here,
            Audience::Direct => false,
        };
        self.to.conversations.get(id).copied().filter(is_known).ok_or_else(|| {
            if label.is_empty() {
                let what = "mentions of private or unknown channels, which now read #private-channel";
                self.to.notes.changed.add(what, "");
            }
            or_label("private-channel")
        })
    }
}
