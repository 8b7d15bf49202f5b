//! Brings back deleted channels without undoing what happened after the backup.
//!
//! It only amends the records on their way to the [restore](super): it leaves out what was not asked for, removes
//! the texts that were withdrawn, so that no disk gets them again, and adds the [`Sequel`]. It also renames the channels
//! that must not be merged with their [`Namesakes`].

mod channels;
mod namesakes;
mod sequel;

use std::collections::HashSet;
use std::time::{Duration, Instant};

use papo_protocol::Operation;
use papo_protocol::consequences::{ConflictKey, Origin};
use papo_protocol::log::{Index, Text};
use papo_service::Failure;

use super::verdict::{erase_message, replace_texts};
use crate::backup::downloads::describe;
use crate::backup::read::{self, Inspection, Saved};
use crate::chat::Chat;
use crate::here::Here;
use crate::input::source::Source;
use crate::named::{Named, id_of_name};
use crate::tally::Omission;
use namesakes::Namesakes;
use sequel::{Sequel, Withdrawn};

pub(crate) use channels::Channels;

/// How long the chat may take to erase the files of a channel that was deleted just now.
const ERASING: Duration = Duration::from_secs(60);

#[derive(Default)]
pub(crate) struct Comeback {
    has_ids: bool,
    /// Whether nothing but `channels` is restored.
    is_selective: bool,
    /// Those that were asked for, or else those that the chat has deleted.
    channels: Channels,
    /// Those whose messages go into another channel of their name, which keeps its owner, members and settings.
    merged: HashSet<Index>,
    sequel: Sequel,
    pub(crate) namesakes: Namesakes,
}

impl Comeback {
    /// Writes nothing. Without `wanted` names, all of the backup is restored.
    pub(crate) fn plan(
        chat: &mut dyn Chat,
        source: &Source,
        inspection: &Inspection,
        here: &Here,
        wanted: &[String],
    ) -> Result<Self, Failure> {
        let (has_ids, is_selective) = (inspection.has_ids(), !wanted.is_empty());
        let has_had_channels = !here.channels.is_empty() || !here.deleted.creations.is_empty();
        if !(is_selective || has_had_channels && inspection.is_backup()) {
            return Ok(Self::default());
        }
        let mut channels = Channels::read(source, inspection, wanted)?;
        let comes_back = |channel: &channels::Channel| is_selective || channel.is_deleted(here);
        let namesakes = Namesakes::plan(&channels, here, comes_back)?;
        channels.by_id.retain(|_, channel| comes_back(channel));
        if channels.by_id.is_empty() {
            return Ok(Self { channels, namesakes, ..Self::default() });
        }
        let mut merged = HashSet::new();
        for (id, channel) in channels.by_id.iter().filter(|(_, it)| it.is_public()) {
            if let Some(creation) = &channel.creation
                && here.channel(namesakes.name_here(&channel.name)).is_some()
                && here.records.find_saved(creation)?.is_none()
            {
                merged.insert(*id);
            }
        }
        let sequel = Sequel::read(chat, source, has_ids, &channels, here)?;
        await_erasure(chat, &sequel, here.last)?;
        Ok(Self { has_ids, is_selective, channels, merged, sequel, namesakes })
    }

    /// The records of the backup, with those of the sequel in their places. Each must be [amended](Self::amend).
    pub(crate) fn records<'a>(
        &'a self,
        source: &'a Source,
    ) -> Result<impl Iterator<Item = Saved> + 'a, Failure> {
        let after = |index| self.sequel.after.get(&index).into_iter().flatten().cloned();
        let with_sequel = move |saved: Saved| {
            let sequel = after(saved.index);
            std::iter::once(saved).chain(sequel)
        };
        let renamed = |mut saved: Saved| {
            self.namesakes.rename_in(&mut saved.old.operation);
            saved
        };
        Ok(read::records(source)?.flat_map(with_sequel).chain(after(Index::MAX)).map(renamed))
    }

    /// Those of the [records](Self::records) that the backup does not have.
    pub(crate) fn added(&self) -> impl Iterator<Item = &Saved> {
        self.sequel.after.values().flatten()
    }

    /// Why [`Self::amend`] has left a record out.
    pub(crate) fn omission(&self, saved: &Saved) -> Omission {
        let meaning = saved.meaning(self.has_ids);
        let is_chosen =
            meaning.channel().is_some_and(|channel| self.channels.by_id.contains_key(&channel.id));
        if is_chosen { Omission::NoComeback } else { Omission::NotChosen }
    }

    /// Prepares a record that the chat lacks. Returns false if it is left out.
    pub(crate) fn amend(&self, saved: &mut Saved) -> Result<bool, Failure> {
        if self.channels.by_id.is_empty() {
            return Ok(true);
        }
        let meaning = saved.meaning(self.has_ids);
        let channel = meaning.channel().map(|it| it.id).filter(|id| self.channels.by_id.contains_key(id));
        let Some(channel) = channel else { return Ok(!self.is_selective) };
        // The deletion has returned or ended it, and no remnant tells whether it was sent or withdrawn before.
        if matches!(saved.old.operation, Operation::ScheduleMessage(_)) {
            return Ok(!self.is_selective && !self.was_here(saved)?);
        }
        // The read markers went with the channel, so everybody would find its whole history unread.
        saved.provenance.iter_mut().for_each(|provenance| provenance.tracked = false);
        let operation = &mut saved.old.operation;
        let is_about_a_message = operation.text().is_some()
            || operation.handler().target_entry().is_some()
            || matches!(operation, Operation::EndCall(_));
        if self.merged.contains(&channel) && !is_about_a_message
            || meaning.decision(ConflictKey::Reading).is_some()
            || matches!(operation, Operation::PastCalls(_))
        {
            return Ok(false);
        }
        if meaning.origin() == Some(Origin::Hook) {
            return Ok(!self.sequel.ended_hooks.contains(&saved.index));
        }
        let replacement = meaning.effects.decisions.iter().find_map(|it| self.sequel.replaced.get(&it.thing));
        if replacement.is_some() {
            replace_texts(operation, &Text::Erased([0; 16]));
        }
        if let Operation::SetRetention(age) = operation {
            age.replaced = replacement.map_or(age.replaced, |last| *last != saved.index);
        }
        leave_section(operation);
        if let Some(extensions) = operation.extensions_mut() {
            extensions
                .files
                .retain(|file| !self.sequel.detached.contains(&ConflictKey::File.of_key(&file.id)));
        }
        // The controls and the preview of a message repeat parts of its text.
        let extra =
            meaning.decision(ConflictKey::Controls).or_else(|| meaning.decision(ConflictKey::Preview));
        if let Some(message) = extra.and_then(|it| it.thing.entry)
            && self.sequel.withdrawn(message)?.is_some()
        {
            replace_texts(operation, &Text::Erased([0; 16]));
        }
        let edited = meaning.decision(ConflictKey::Text).and_then(|it| it.thing.entry);
        match self.sequel.withdrawn(edited.unwrap_or(saved.index))? {
            Some(Withdrawn::Caption) => replace_texts(operation, &"".into()),
            Some(how) => erase_message(operation, how == Withdrawn::Expired),
            None => {}
        }
        Ok(true)
    }

    /// Whether that user of the backup is a guest. A channel that is restored alone lacks the records that say so.
    pub(crate) fn is_guest(&self, user: Index) -> bool {
        self.channels.guests.contains(&user)
    }

    /// Who a user of the backup is here, if the remnants show that.
    pub(crate) fn user_here(&self, id: Index, name: &str) -> Option<&Named> {
        if self.has_ids {
            return self.sequel.users.get(&id);
        }
        self.sequel
            .users
            .get(&id_of_name(name))
            .or_else(|| self.sequel.users.values().find(|it| it.name == name))
    }

    /// Whether the chat has had that record in a channel that it has deleted.
    pub(crate) fn was_here(&self, saved: &Saved) -> Result<bool, Failure> {
        self.sequel.was_here(saved.index)
    }

    /// The index here at which a record's channel was last deleted.
    pub(crate) fn deletion(&self, saved: &Saved) -> Option<Index> {
        let meaning = (!self.sequel.deletions.is_empty()).then(|| saved.meaning(self.has_ids))?;
        self.sequel.deletions.get(&meaning.channel()?.id).copied()
    }

    /// Says what became of each channel. `has_changed` gets its first name.
    pub(crate) fn notes(&self, has_changed: impl Fn(&str) -> bool) -> Vec<String> {
        let note = |(id, channel): (&Index, &channels::Channel)| {
            let title = &channel.title;
            Some(match () {
                () if !has_changed(self.namesakes.name_here(&channel.name)) => {
                    self.is_selective.then(|| format!("the chat lacks nothing of the channel {title:?}"))?
                }
                () if self.merged.contains(id) => {
                    format!("the messages of {title:?} were added to the channel that has its name now")
                }
                () if self.sequel.deletions.contains_key(id) => {
                    format!("the deleted channel {title:?} is back")
                }
                () => format!(
                    "the channel {title:?} is restored as the backup has it: check its members and hooks"
                ),
            })
        };
        self.namesakes.notes.iter().cloned().chain(self.channels.by_id.iter().filter_map(note)).collect()
    }
}

/// A channel comes back outside the sections of sidebars, because its section may be gone.
const fn leave_section(operation: &mut Operation) {
    if let Operation::Arrange(arrange) = operation {
        arrange.section = None;
    }
}

/// A file keeps its id, so one that is still there would seem to need no upload, and then be erased.
fn await_erasure(chat: &mut dyn Chat, sequel: &Sequel, seen: Index) -> Result<(), Failure> {
    let began = Instant::now();
    for file in sequel.unerased.values() {
        while describe(chat, *file, seen)?.is_some() {
            if began.elapsed() > ERASING {
                return Err(Failure::failed(
                    "the chat is still erasing a deleted channel. Nothing was imported: try again later",
                ));
            }
            std::thread::sleep(Duration::from_millis(100));
        }
    }
    Ok(())
}
