//! What happened in deleted channels after a backup, read from the remnants in the chat's log.
//!
//! Indices and the ids of names differ between logs, so records are matched by their [`Id`]. A channel that has come back
//! before is in the log several times, and the copies of a record have the same id.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::consequences::{ConflictKey, MergeRule, Origin, Thing};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::{DeleteMessage, EditMessage, Field, Join, SetHandle, TransferChannel};
use papo_protocol::{FileId, Operation, Provenance};
use papo_service::Failure;

use super::channels::Channels;
use super::leave_section;
use crate::backup::downloads::files_in;
use crate::backup::read::{self, Saved};
use crate::chat::{Chat, Pages, each_page};
use crate::here::{Here, Logged, is_deleted};
use crate::id::Id;
use crate::input::files::SourceLocation;
use crate::input::shape::Old;
use crate::input::source::Source;
use crate::named::{Meaning, Named};
use crate::scratch::Table;

/// The indices and ids of what a backup lacks begin here.
const BEYOND: Index = 1 << 48;

/// Why the text that a message has in the backup must not return.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Withdrawn {
    /// It was edited, and has files, which stay.
    Caption,
    Deleted,
    Expired,
}

/// All indices and ids in it are those of the backup.
#[derive(Default)]
pub(super) struct Sequel {
    /// The records that the backup lacks, by the index of the one that they follow.
    pub(super) after: BTreeMap<Index, Vec<Saved>>,
    /// Who the users of these channels are here.
    pub(super) users: HashMap<Index, Named>,
    /// The records of the hooks that do not return.
    pub(super) ended_hooks: HashSet<Index>,
    /// The index here of each channel's last deletion.
    pub(super) deletions: HashMap<Index, Index>,
    /// The settings of channels that were replaced, each with the record that has done so last.
    pub(super) replaced: HashMap<Thing, Index>,
    /// For each channel, the last of its files that the chat has not erased yet.
    pub(super) unerased: HashMap<Index, FileId>,
    /// The files that were removed from their messages.
    pub(super) detached: HashSet<Thing>,
    withdrawn: Table,
    /// The records of the backup that have a remnant here.
    matched: Table,
}

impl Sequel {
    pub(super) fn read(
        chat: &mut dyn Chat,
        source: &Source,
        has_ids: bool,
        channels: &Channels,
        here: &Here,
    ) -> Result<Self, Failure> {
        let mut reader = Reader::default();
        let mut place = None;
        let mut hooks = Vec::new();
        for mut saved in read::records(source)?.filter(|it| it.old.operation.supplement_number().is_none()) {
            let meaning = saved.meaning(has_ids);
            if meaning.origin().is_some()
                && let Some(login) =
                    here.records.find_saved(&saved)?.and_then(|it| here.logins.get(&it.index))
                && has_ids
            {
                // No remnant may show who this is, if each side has added them to a channel by itself.
                reader.users.insert(login.user.id, meaning.last_user().clone());
            }
            let Some(channel) = meaning.channel().filter(|it| channels.by_id.contains_key(&it.id)) else {
                continue;
            };
            place = Some(saved.place);
            reader.note_saved(&saved, channel, &meaning)?;
            if meaning.origin() == Some(Origin::Hook)
                && let Some((_, digest)) = saved.old.operation.handler_mut().token_mut()
            {
                hooks.push((
                    saved.index,
                    ConflictKey::Token.of_key(&digest.id()),
                    meaning.last_user().clone(),
                ));
            }
        }
        source.require_read()?;
        let Some(place): Option<SourceLocation> = place else { return Ok(reader.sequel) };
        each_page(chat, Pages::new(0, here.last), "reading deleted channels", |page| {
            for Logged { record, provenance, meaning, is_remnant } in Logged::all_of(page) {
                if record.operation.supplement_number().is_some() {
                    continue;
                }
                let id = Some(Id::of_record(&record, &provenance));
                let author = Some(record.from).filter(|name| !name.is_empty());
                let old = Old { author, operation: record.operation, time: record.time, clock: record.clock };
                let ours = Saved {
                    place,
                    old,
                    index: record.index,
                    id,
                    mistaken_id: None,
                    provenance: Some(provenance),
                };
                if is_remnant {
                    reader.note_remnant(ours, &meaning, channels)?;
                } else {
                    reader.note_living(&ours, &meaning, here)?;
                }
            }
            Ok(())
        })?;
        let mut sequel = reader.sequel;
        for (index, token, user) in hooks {
            let name = &sequel.users.get(&user.id).unwrap_or(&user).name;
            // The deletion has freed the name, and a person who has taken it must not become a hook.
            let is_lost = is_deleted(name) || here.user(name).is_some_and(|user| user.arrived_at.is_some());
            if is_lost || channels.revoked.contains(&token) || here.decisions.has_ended(&token)? {
                sequel.ended_hooks.insert(index);
            }
        }
        Ok(sequel)
    }

    pub(super) fn was_here(&self, index: Index) -> Result<bool, Failure> {
        Ok(read::entry_of(index) >= BEYOND || self.matched.get(&index.to_be_bytes())?.is_some())
    }

    pub(super) fn withdrawn(&self, message: Index) -> Result<Option<Withdrawn>, Failure> {
        let number = self.withdrawn.get(&message.to_be_bytes())?;
        Ok([Withdrawn::Caption, Withdrawn::Deleted, Withdrawn::Expired]
            .into_iter()
            .find(|it| Some(*it as u64) == number))
    }

    fn withdraw(&mut self, message: Index, how: Withdrawn) -> Result<(), Failure> {
        self.withdrawn.set(&message.to_be_bytes(), how as u64)
    }
}

/// A channel of the backup, as it is at some point of the chat's log.
#[derive(Clone)]
struct Course {
    in_backup: Named,
    /// The index in the backup of its last record so far.
    reached: Index,
}

#[derive(Default)]
struct Reader {
    sequel: Sequel,
    /// The index of each record of the backup, by its [keys](Id::keys_of_copies).
    saved: Table,
    /// The channel of each, by its index.
    channel_at: Table,
    with_files: Table,
    /// The indices in the backup, by those here.
    indices: Table,
    /// The first record of the backup that names each user in a channel, with all that it names.
    first_named: HashMap<Index, Vec<Named>>,
    named: HashSet<(Index, Index)>,
    /// The users of the backup, by their ids here.
    users: HashMap<Index, Named>,
    /// By the ids here, until their deletion.
    courses: BTreeMap<Index, Course>,
    /// The [`key`] of each record that was added.
    added: HashSet<[u8; 24]>,
    /// By the channel and the user, when the backup has ended a membership that nothing has granted again.
    departures: HashMap<(Index, Index), WallTime>,
}

impl Reader {
    fn note_saved(&mut self, saved: &Saved, channel: &Named, meaning: &Meaning) -> Result<(), Failure> {
        let named = &meaning.named;
        if let Some(decision) = meaning.decision(ConflictKey::Membership) {
            let member = (channel.id, meaning.last_user().id);
            self.departures.remove(&member);
            self.departures
                .extend((decision.merge_rule == MergeRule::Revoke).then_some((member, saved.old.time)));
        }
        if let Some(message) = meaning.ended(ConflictKey::Existence).and_then(|thing| thing.entry) {
            self.sequel.withdraw(message, Withdrawn::Deleted)?;
        }
        for key in saved.keys_of_copies() {
            self.saved.set(&key, saved.index)?;
        }
        self.channel_at.set(&saved.index.to_be_bytes(), channel.id)?;
        if !files_in(&saved.old.operation).is_empty() {
            self.with_files.set(&saved.index.to_be_bytes(), 0)?;
        }
        for user in named.iter().filter(|it| it.kind == NameKind::User) {
            if self.named.insert((channel.id, user.id)) {
                self.first_named.insert(saved.index, named.clone());
            }
        }
        Ok(())
    }

    fn note_remnant(
        &mut self,
        mut here: Saved,
        meaning: &Meaning,
        channels: &Channels,
    ) -> Result<(), Failure> {
        let Some(channel) = meaning.channel().map(|it| it.id) else { return Ok(()) };
        let index = self.index_in_backup(&here)?;
        if let Some(index) = index {
            self.note_match(&here, &meaning.named, index)?;
            if !self.courses.contains_key(&channel)
                && let Some(id) = self.channel_at.get(&index.to_be_bytes())?
            {
                let in_backup = Named { kind: NameKind::Channel, id, name: channels.by_id[&id].name.clone() };
                self.courses.insert(channel, Course { in_backup, reached: 0 });
            }
        }
        let Some(course) = self.courses.get_mut(&channel) else { return Ok(()) };
        course.reached = course.reached.max(index.unwrap_or(0));
        // A scheduled message names its files for good, although they have ended with it or have gone on to a message.
        if !matches!(here.old.operation, Operation::ScheduleMessage(_)) {
            self.sequel.unerased.extend(files_in(&here.old.operation).pop().map(|file| (channel, file)));
        }
        let channel = course.in_backup.clone();
        if index.is_none()
            && !self.added.contains(&key(&here))
            && self.adapt(&mut here.old.operation, meaning, channel.id)?
        {
            self.add(here, &channel, Index::MAX)?;
        }
        Ok(())
    }

    fn index_in_backup(&self, here: &Saved) -> Result<Option<Index>, Failure> {
        here.keys_of_copies().iter().find_map(|key| self.saved.get(key).transpose()).transpose()
    }

    /// Learns from a remnant that the backup has at `index`.
    fn note_match(&mut self, here: &Saved, named: &[Named], index: Index) -> Result<(), Failure> {
        self.sequel.matched.set(&index.to_be_bytes(), 0)?;
        self.indices.set(&here.index.to_be_bytes(), index)?;
        let theirs = self.first_named.get(&index).filter(|theirs| theirs.len() == named.len());
        for (theirs, ours) in
            theirs.into_iter().flatten().zip(named).filter(|(it, _)| it.kind == NameKind::User)
        {
            self.sequel.users.entry(theirs.id).or_insert_with(|| ours.clone());
            self.users.insert(ours.id, theirs.clone());
        }
        if here.old.operation.extensions().is_some_and(|it| it.expired) {
            self.sequel.withdraw(index, Withdrawn::Expired)?;
        }
        Ok(())
    }

    /// Makes a later record fit the backup. Returns false if it cannot be repeated without what was erased.
    fn adapt(
        &mut self,
        operation: &mut Operation,
        meaning: &Meaning,
        channel: Index,
    ) -> Result<bool, Failure> {
        // The later handle was erased with the channel, and the earlier one must not return in its place.
        if let Operation::SetHandle(set) = operation {
            *set = SetHandle::new(set.channel.clone(), None);
            return Ok(true);
        }
        // Messages and names were erased with the channel.
        if operation.text().is_some()
            || matches!(operation, Operation::ScheduleMessage(_))
            || meaning.origin().is_some()
            || meaning.decision(ConflictKey::Title).is_some()
        {
            return Ok(false);
        }
        leave_section(operation);
        for reference in operation.handler_mut().references_mut() {
            let Some(index) = self.indices.get(&reference.to_be_bytes())? else { return Ok(false) };
            *reference = index;
        }
        if let Some(target) = operation.handler().target_entry() {
            return self.adapt_to_message(operation, meaning, target);
        }
        for decision in meaning.effects.decisions.iter().filter(|it| it.thing.user.is_none()) {
            let mut setting = decision.thing.clone();
            setting.channel = Some(channel);
            self.sequel.replaced.insert(setting, self.next_index());
        }
        Ok(true)
    }

    fn adapt_to_message(
        &mut self,
        operation: &mut Operation,
        meaning: &Meaning,
        target: Index,
    ) -> Result<bool, Failure> {
        if self.sequel.withdrawn(target)?.is_some_and(|how| how != Withdrawn::Caption) {
            return Ok(false);
        }
        if meaning.decision(ConflictKey::Preview).is_some() {
            self.sequel.replaced.insert(ConflictKey::Preview.of_entry(target), self.next_index());
        }
        self.sequel.detached.extend(meaning.ended(ConflictKey::File).cloned());
        if meaning.ended(ConflictKey::Existence).is_some() {
            self.sequel.withdraw(target, Withdrawn::Deleted)?;
        }
        // The author took back the earlier text, and the later one was erased with the channel.
        let Operation::EditMessage(EditMessage { channel, thread, .. }) = operation else { return Ok(true) };
        if self.with_files.get(&target.to_be_bytes())?.is_some() {
            self.sequel.withdraw(target, Withdrawn::Caption)?;
        } else {
            self.sequel.withdraw(target, Withdrawn::Deleted)?;
            *operation =
                DeleteMessage { channel: channel.take(), thread: *thread, ..DeleteMessage::new(target) }
                    .into();
        }
        Ok(true)
    }

    /// Adds what a record has done to the channels without naming them, and notes how they ended.
    fn note_living(&mut self, cause: &Saved, meaning: &Meaning, here: &Here) -> Result<(), Failure> {
        let user = meaning.author();
        for channel in here.deleted.joined_at.get(&cause.index).into_iter().flatten() {
            let Some(Course { in_backup, reached }) = self.courses.get(channel).cloned() else { continue };
            let join = Join { channel: "".into() }.into();
            let id = Id::of(&("join", Id::of_saved(cause).to_string(), &in_backup.name));
            // A guest who uses a further link may have left the channel since the backup, and must join after that.
            let is_returning = matches!(cause.old.operation, Operation::AcceptInvitation(_))
                && self.sequel.after.contains_key(&Index::MAX);
            let after = if is_returning { Index::MAX } else { reached };
            self.add(implied(cause, id, user, join), &in_backup, after)?;
        }
        if let Some(channel) = meaning.ended(ConflictKey::Existence).and_then(|thing| thing.channel)
            && let Some(Course { in_backup, .. }) = self.courses.remove(&channel)
        {
            self.sequel.deletions.insert(in_backup.id, cause.index);
            if here.deleted.deleted_by_heir.contains(&channel) {
                let transfer = TransferChannel { channel: "".into(), user: user.name.as_str().into() }.into();
                let id = Id::of(&("inherit", Id::of_saved(cause).to_string()));
                self.add(implied(cause, id, user, transfer), &in_backup, Index::MAX)?;
            }
        }
        Ok(())
    }

    fn next_index(&self) -> Index {
        BEYOND + self.added.len() as Index
    }

    /// Gives a record the backup's names and ids, and puts it behind the record `after`.
    fn add(&mut self, mut here: Saved, channel: &Named, after: Index) -> Result<(), Failure> {
        here.index = self.next_index();
        if self.saved.get(&key(&here))?.is_some() || !self.added.insert(key(&here)) {
            return Ok(());
        }
        let theirs = |ours: Named| match (ours.kind, self.users.get(&ours.id)) {
            (NameKind::Channel, _) => channel.clone(),
            (NameKind::User, Some(theirs)) => {
                self.sequel.users.entry(theirs.id).or_insert(ours);
                theirs.clone()
            }
            (NameKind::User, None) => {
                self.sequel.users.insert(BEYOND + ours.id, ours.clone());
                Named { id: BEYOND + ours.id, ..ours }
            }
        };
        let named: Vec<_> = here.meaning(true).named.into_iter().map(theirs).collect();
        here.old.author = here.old.author.map(|_| named[0].name.clone());
        for ((_, name), theirs) in
            here.old.operation.fields_mut().into_iter().filter_map(Field::into_name).zip(&named[1..])
        {
            *name = theirs.name.as_str().into();
        }
        here.provenance.get_or_insert_default().ids = named.iter().map(|it| it.id).collect();
        if after != Index::MAX || self.fits_departures(&here, channel.id) {
            self.sequel.after.entry(after).or_default().push(here);
        }
        Ok(())
    }

    /// The backup's chat may have gone on by itself. No older invitation may follow its removal, and nobody can leave twice.
    fn fits_departures(&mut self, later: &Saved, channel: Index) -> bool {
        let meaning = later.meaning(true);
        let member = (channel, meaning.last_user().id);
        let Some((decision, departed)) =
            meaning.decision(ConflictKey::Membership).zip(self.departures.get(&member))
        else {
            return true;
        };
        if decision.merge_rule == MergeRule::Revoke {
            // A ban still has an effect.
            return meaning.decision(ConflictKey::Admission).is_some();
        }
        let is_newer = later.old.time >= *departed;
        if is_newer {
            self.departures.remove(&member);
        }
        is_newer
    }
}

/// A record by and about `user`, for what `cause` did silently. It has no clock, or the chat would seem to have it.
fn implied(cause: &Saved, id: Id, user: &Named, operation: Operation) -> Saved {
    let provenance = Some(Provenance { ids: vec![user.id; 3], authenticated: true, ..Provenance::default() });
    let old =
        Old { author: Some(user.name.clone()), operation, time: cause.old.time, clock: Lamport::default() };
    Saved { place: cause.place, old, index: 0, id: Some(id), mistaken_id: None, provenance }
}

fn key(saved: &Saved) -> [u8; 24] {
    Id::of_saved(saved).key(saved.old.time, saved.old.clock)
}
