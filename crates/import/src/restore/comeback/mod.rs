//! Brings back deleted channels without undoing what happened after the backup.
//!
//! It only amends the records on their way to the [restore](super::restore): it leaves out what was not asked for, removes
//! the texts that were withdrawn, so that no disk gets them again, and adds the [`Sequel`].

mod channels;
mod guests;
mod sequel;

use std::collections::HashSet;
use std::time::{Duration, Instant};

use papo_core::chat::Operation;
use papo_core::chat::operation::Field;
use papo_core::log::{Index, Name, Text};
use papo_service::Failure;
use papo_wire::names;

use crate::backup::downloads::describe;
use crate::backup::read::{self, Inspection, Saved};
use crate::chat::Chat;
use crate::input::source::Source;
use crate::known::Known;
use channels::{Named, channel_of, id_of_name, named_in};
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
}

impl Comeback {
    /// Writes nothing. Without `wanted` names, all of the backup is restored.
    pub(crate) fn plan(
        chat: &mut dyn Chat,
        source: &Source,
        inspection: &Inspection,
        known: &Known,
        wanted: &[String],
    ) -> Result<Self, Failure> {
        let (has_ids, is_selective) = (inspection.has_ids(), !wanted.is_empty());
        if !is_selective && (known.deleted_channels.is_empty() || !inspection.is_backup()) {
            return Ok(Self::default());
        }
        let mut channels = Channels::read(source, inspection, wanted)?;
        channels
            .by_id
            .retain(|_, it| is_selective || it.id().is_some_and(|id| known.deleted_channels.contains(&id)));
        if channels.by_id.is_empty() {
            return Ok(Self::default());
        }
        let mut merged = HashSet::new();
        for (id, channel) in channels.by_id.iter().filter(|(_, it)| is_selective && it.is_public()) {
            if let Some(creation) = &channel.creation
                && known.channels.contains_key(&names::key(&channel.name))
                && known.find_saved(creation)?.is_none()
            {
                merged.insert(*id);
            }
        }
        let sequel = Sequel::read(chat, source, has_ids, &channels, known)?;
        await_erasure(chat, &sequel, known.last)?;
        Ok(Self { has_ids, is_selective, channels, merged, sequel })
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
        Ok(read::records(source)?.flat_map(with_sequel).chain(after(Index::MAX)))
    }

    /// Prepares a record that the chat lacks. Returns false if it is left out.
    pub(crate) fn amend(&self, saved: &mut Saved) -> Result<bool, Failure> {
        if self.channels.by_id.is_empty() {
            return Ok(true);
        }
        let named = named_in(saved, self.has_ids);
        let channel =
            channel_of(saved, &named).map(|it| it.id).filter(|id| self.channels.by_id.contains_key(id));
        let Some(channel) = channel else { return Ok(!self.is_selective) };
        // The read markers went with the channel, so everybody would find its whole history unread.
        saved.provenance.iter_mut().for_each(|provenance| provenance.tracked = false);
        let operation = &mut saved.old.operation;
        let is_about_a_message = operation.text().is_some() || operation.handler().target_entry().is_some();
        match operation {
            _ if self.merged.contains(&channel) && !is_about_a_message => return Ok(false),
            Operation::MarkUnread(_) | Operation::MarkAsRead(_) => return Ok(false),
            Operation::CreateHook(hook) => {
                return Ok(named.last().is_some_and(|name| self.hook_returns(hook.digest.id(), name)));
            }
            // The section may be gone.
            Operation::Arrange(arrange) => arrange.section = None,
            Operation::SetSubject(it) if self.sequel.new_subjects.contains(&channel) => it.subject = None,
            Operation::SetRetention(age) => {
                age.replaced =
                    self.sequel.ages.get(&channel).map_or(age.replaced, |last| *last != saved.index);
            }
            Operation::SendToChannel(message) => {
                message.extensions.files.retain(|file| !self.sequel.detached.contains(&file.id));
                self.withhold_text(saved.index, operation)?;
            }
            Operation::EditMessage(edit) => self.withhold_text(edit.target, operation)?,
            _ => {}
        }
        Ok(true)
    }

    /// The deletion has freed its name, and a person who has taken that must not become a hook.
    fn hook_returns(&self, token: u64, name: &Named) -> bool {
        let here = self.sequel.users.get(&name.id).unwrap_or(&name.name);
        let is_revoked = self.channels.revoked.contains(&token) || self.sequel.revoked.contains(&token);
        !is_revoked && here != Name::DELETED_USER && !self.sequel.people.contains(here)
    }

    fn withhold_text(&self, message: Index, operation: &mut Operation) -> Result<(), Failure> {
        let Some(how) = self.sequel.withdrawn(message)? else { return Ok(()) };
        for field in operation.fields_mut() {
            if let Field::Text(_, text) = field {
                *text = if how == Withdrawn::Caption { "".into() } else { Text::Erased([0; 16]) };
            }
        }
        if let Some(extensions) = operation.extensions_mut().filter(|_| how != Withdrawn::Caption) {
            extensions.files.clear();
            extensions.expired |= how == Withdrawn::Expired;
        }
        Ok(())
    }

    /// Whether that user of the backup is a guest. A channel that is restored alone lacks the records that say so.
    pub(crate) fn is_guest(&self, user: Index) -> bool {
        self.channels.guests.contains(user)
    }

    /// The name here of a user of the backup, if the remnants show who that is.
    pub(crate) fn name_here(&self, id: Index, name: &str) -> Option<&String> {
        if self.has_ids {
            return self.sequel.users.get(&id);
        }
        self.sequel.users.get(&id_of_name(name)).or_else(|| self.sequel.users.values().find(|it| *it == name))
    }

    /// The index here at which a record's channel was last deleted.
    pub(crate) fn deletion(&self, saved: &mut Saved) -> Option<Index> {
        let named = (!self.sequel.deletions.is_empty()).then(|| named_in(saved, self.has_ids))?;
        self.sequel.deletions.get(&channel_of(saved, &named)?.id).copied()
    }

    /// Says what became of each channel. `has_changed` gets its first name.
    pub(crate) fn notes(&self, has_changed: impl Fn(&str) -> bool) -> Vec<String> {
        let note = |(id, channel): (&Index, &channels::Channel)| {
            let title = &channel.title;
            Some(match () {
                () if !has_changed(&channel.name) => {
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
        self.channels.by_id.iter().filter_map(note).collect()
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
