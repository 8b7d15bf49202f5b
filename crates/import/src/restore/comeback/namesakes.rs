//! Keeps a public channel of a backup apart from its namesake here, if merging them would show messages to guests or erase some.

use std::collections::{HashMap, HashSet};

use papo_protocol::Operation;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::Field;
use papo_protocol::wire::names;
use papo_service::Failure;

use super::channels::{Channel, Channels};
use crate::here::{self, Here};
use crate::names::Names;

#[derive(Default)]
pub(crate) struct Namesakes {
    /// The names that channels have here, by the keys of those in the backup, where the two differ.
    names: HashMap<String, String>,
    /// The channels of the backup that an earlier import has merged with one that had messages, each with its id here.
    mixed: HashMap<Index, Index>,
    /// The channels here in which a member of the backup may be, but must not stay as a guest.
    closed: Vec<here::Channel>,
    pub(super) notes: Vec<String>,
}

impl Namesakes {
    /// `brings_only_messages` says whether a channel would leave the members and the settings of its namesake alone.
    pub(super) fn plan(
        channels: &Channels,
        here: &Here,
        brings_only_messages: impl Fn(&Channel) -> bool,
    ) -> Result<Self, Failure> {
        let mut plan = Self::default();
        let made: HashMap<_, _> = here.creations.iter().map(|it| (it.stamp.index, it.channel)).collect();
        // For each channel here that stands for one of the backup, whether the backup's guests may be in it.
        let mut admits_guests = HashMap::new();
        let mut new = Vec::new();
        for (id, channel) in &channels.by_id {
            let Some(creation) = &channel.creation else { continue };
            let found = here.records.find_saved(creation)?.map(|found| found.index);
            let Some((at, ours)) = found.and_then(|at| Some((at, *made.get(&at)?))) else {
                new.push(channel);
                continue;
            };
            let is_mixed = here.first_messages.get(&ours).is_some_and(|first| *first < at);
            plan.mixed.extend(is_mixed.then_some((*id, ours)));
            admits_guests.insert(ours, !is_mixed && channels.has_guests(channel));
            if let Some(name) = here.names.get(&(NameKind::Channel, ours)) {
                plan.rename(channel, name);
            }
        }
        let theirs = channels.by_id.values().flat_map(|channel| &channel.keys);
        let mut free = Names::beside(NameKind::Channel, here.channels.keys().chain(theirs));
        for channel in new.into_iter().filter(|channel| channel.is_public()) {
            let Some(ours) = here.channel(&channel.name).filter(|ours| ours.is_public) else { continue };
            let affects_ours = !brings_only_messages(channel) && here.first_messages.contains_key(&ours.id);
            let has_guests = channels.has_guests(channel);
            let is_taken = admits_guests.contains_key(&ours.id);
            let why = if is_taken {
                "another channel of the backup has its name"
            } else if here.has_guests(ours) || affects_ours && has_guests {
                "it or this chat's channel of that name has guests"
            } else if ours.retention_days > 0 || affects_ours && channel.has_retention {
                "it or this chat's channel of that name erases old messages"
            } else {
                admits_guests.insert(ours.id, has_guests);
                continue;
            };
            let name = free.take(NameKind::Channel, &channel.name).display;
            plan.notes.push(format!("the channel {:?} is named {name:?} here, because {why}", channel.name));
            plan.rename(channel, &name);
        }
        let mixed: HashSet<_> = plan.mixed.values().collect();
        let is_closed = |ours: &&here::Channel| {
            mixed.contains(&ours.id)
                || ours.is_default == Some(true) && admits_guests.get(&ours.id) != Some(&true)
        };
        plan.closed = here.channels.values().filter(is_closed).cloned().collect();
        plan.closed.sort_by_key(|channel| channel.id);
        Ok(plan)
    }

    fn rename(&mut self, channel: &Channel, name: &str) {
        if names::key(name) != names::key(&channel.name) {
            self.names.insert(names::key(&channel.name), name.to_owned());
        }
    }

    /// The name that a channel of the backup has here.
    pub(super) fn name_here<'a>(&'a self, name: &'a str) -> &'a str {
        self.names.get(&names::key(name)).map_or(name, String::as_str)
    }

    /// Gives the channels in a record of the backup their names here.
    pub(super) fn rename_in(&self, operation: &mut Operation) {
        if self.names.is_empty() {
            return;
        }
        if let Operation::RenameChannel(rename) = operation
            && let Some(title) = rename.title.as_str()
        {
            rename.title = self.name_here(title).into();
        }
        for (kind, name) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
            if kind == NameKind::Channel
                && let Some(here) = self.names.get(&names::key(name.display()))
            {
                *name = here.as_str().into();
            }
        }
    }

    /// Whether that channel of the backup has older messages of this chat, which the backup's guests must not read.
    pub(crate) fn is_mixed(&self, channel: Index) -> bool {
        self.mixed.contains_key(&channel)
    }

    /// The channels that a member of the backup must leave before becoming a guest.
    pub(crate) fn closed_to_guests(&self) -> &[here::Channel] {
        &self.closed
    }
}
