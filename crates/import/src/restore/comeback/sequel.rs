//! What happened in deleted channels after a backup, read from the remnants in the chat's log.
//!
//! Indices and the ids of names differ between logs, so records are matched by their [`Id`]. A channel that has come back
//! before is in the log several times, and the copies of a record have the same id.

use std::collections::{BTreeMap, HashMap, HashSet};

use papo_core::chat::operation::{DeleteMessage, EditMessage, Field, Join, TransferChannel};
use papo_core::chat::{FileId, Operation, Provenance};
use papo_core::clock::Lamport;
use papo_core::log::{Index, Name, NameKind};
use papo_service::Failure;

use super::channels::{Channels, Named, channel_of, named_in};
use super::guests::Guests;
use crate::backup::downloads::files_in;
use crate::backup::read::{self, Saved};
use crate::chat::{Chat, Pages, each_page};
use crate::id::Id;
use crate::input::files::SourceLocation;
use crate::input::shape::Old;
use crate::input::source::Source;
use crate::known::Known;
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
    /// The names that the users of these channels have here.
    pub(super) users: HashMap<Index, String>,
    /// The names that belong to people here.
    pub(super) people: HashSet<String>,
    pub(super) revoked: HashSet<u64>,
    /// The index here of each channel's last deletion.
    pub(super) deletions: HashMap<Index, Index>,
    /// The later record that sets a channel's age.
    pub(super) ages: HashMap<Index, Index>,
    /// The channels whose subject was replaced.
    pub(super) new_subjects: HashSet<Index>,
    /// For each channel, the last of its files that the chat has not erased yet.
    pub(super) unerased: HashMap<Index, FileId>,
    /// The files that were removed from their messages.
    pub(super) detached: HashSet<FileId>,
    withdrawn: Table,
}

impl Sequel {
    pub(super) fn read(
        chat: &mut dyn Chat,
        source: &Source,
        has_ids: bool,
        channels: &Channels,
        known: &Known,
    ) -> Result<Self, Failure> {
        let (mut reader, mut place) = (Reader::default(), None);
        for mut saved in read::records(source)? {
            let named = named_in(&mut saved, has_ids);
            if let Some(channel) = channel_of(&saved, &named).filter(|it| channels.by_id.contains_key(&it.id))
            {
                place = Some(saved.place);
                reader.note_saved(&saved, channel, &named)?;
            }
        }
        source.require_read()?;
        let Some(place): Option<SourceLocation> = place else { return Ok(reader.sequel) };
        each_page(chat, Pages::new(0, known.last), "reading deleted channels", |page| {
            let living = page.entries.into_iter().zip(page.provenance).map(|it| (it, false));
            let mut all: Vec<_> = living.chain(page.remnants.into_iter().map(|it| (it, true))).collect();
            all.sort_by_key(|((record, _), _)| record.index);
            for ((record, provenance), is_remnant) in all {
                let (index, id) = (record.index, Some(Id::of_record(&record)));
                let author = Some(record.from).filter(|name| !name.is_empty());
                let old = Old { author, operation: record.operation, time: record.time, clock: record.clock };
                let here = Saved { place, old, index, id, provenance: Some(provenance) };
                if is_remnant {
                    reader.note_remnant(here, channels)?;
                } else {
                    reader.note_living(here, known)?;
                }
            }
            Ok(())
        })?;
        Ok(reader.sequel)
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
    /// The id here of the user who made it private or was given it last.
    owner: Option<Index>,
    /// The ids here of those who have left it or were removed, if it is private.
    shut_out: HashSet<Index>,
    is_default: bool,
    is_archived: bool,
}

#[derive(Default)]
struct Reader {
    sequel: Sequel,
    /// The index of each record of the backup, by its [`key`].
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
    added: HashSet<Id>,
    guests: Guests,
}

impl Reader {
    fn note_saved(&mut self, saved: &Saved, channel: &Named, named: &[Named]) -> Result<(), Failure> {
        self.saved.set(&key(saved), saved.index)?;
        self.channel_at.set(&saved.index.to_be_bytes(), channel.id)?;
        if !files_in(&saved.old.operation).is_empty() {
            self.with_files.set(&saved.index.to_be_bytes(), 0)?;
        }
        for user in named.iter().filter(|it| it.kind == NameKind::User) {
            if self.named.insert((channel.id, user.id)) {
                self.first_named.insert(saved.index, named.to_vec());
            }
        }
        Ok(())
    }

    fn note_remnant(&mut self, mut here: Saved, channels: &Channels) -> Result<(), Failure> {
        let named = named_in(&mut here, true);
        let Some(channel) = channel_of(&here, &named).map(|it| it.id) else { return Ok(()) };
        let index = self.saved.get(&key(&here))?;
        if let Some(index) = index {
            self.note_match(&here, &named, index)?;
            if !self.courses.contains_key(&channel)
                && let Some(id) = self.channel_at.get(&index.to_be_bytes())?
            {
                let in_backup = Named { kind: NameKind::Channel, id, name: channels.by_id[&id].name.clone() };
                self.courses.insert(
                    channel,
                    Course {
                        in_backup,
                        reached: 0,
                        owner: None,
                        shut_out: HashSet::new(),
                        is_default: false,
                        is_archived: false,
                    },
                );
            }
        }
        let Some(course) = self.courses.get_mut(&channel) else { return Ok(()) };
        course.reached = course.reached.max(index.unwrap_or(0));
        let user = named.iter().rfind(|it| it.kind == NameKind::User).map_or(0, |it| it.id);
        match &here.old.operation {
            Operation::Leave(_) | Operation::Ban(_) if course.owner.is_some() => {
                _ = course.shut_out.insert(user);
            }
            Operation::InviteToChannel(_) => _ = course.shut_out.remove(&user),
            Operation::CreateChannel(creation) if creation.private => course.owner = Some(named[0].id),
            Operation::TransferChannel(_) => course.owner = course.owner.and(named.last().map(|it| it.id)),
            Operation::SetDefaultChannel(default) => course.is_default = !default.remove,
            Operation::ArchiveChannel(_) => course.is_archived = true,
            Operation::UnarchiveChannel(_) => course.is_archived = false,
            operation => self.sequel.unerased.extend(files_in(operation).pop().map(|file| (channel, file))),
        }
        let channel = course.in_backup.clone();
        if index.is_none()
            && !self.added.contains(&Id::of_saved(&here))
            && self.adapt(&mut here, channel.id)?
        {
            self.add(here, &channel, Index::MAX)?;
        }
        Ok(())
    }

    /// Learns from a remnant that the backup has at `index`.
    fn note_match(&mut self, here: &Saved, named: &[Named], index: Index) -> Result<(), Failure> {
        self.indices.set(&here.index.to_be_bytes(), index)?;
        let theirs = self.first_named.get(&index).filter(|theirs| theirs.len() == named.len());
        for (theirs, ours) in
            theirs.into_iter().flatten().zip(named).filter(|(it, _)| it.kind == NameKind::User)
        {
            self.sequel.users.entry(theirs.id).or_insert_with(|| ours.name.clone());
            self.users.insert(ours.id, theirs.clone());
        }
        if here.old.operation.extensions().is_some_and(|it| it.expired) {
            self.sequel.withdraw(index, Withdrawn::Expired)?;
        }
        Ok(())
    }

    /// Makes a later record fit the backup. Returns false if it cannot be repeated without what was erased.
    fn adapt(&mut self, here: &mut Saved, channel: Index) -> Result<bool, Failure> {
        let operation = &mut here.old.operation;
        if let Operation::Arrange(arrange) = operation {
            arrange.section = None;
        }
        for reference in operation.handler_mut().references_mut() {
            let Some(index) = self.indices.get(&reference.to_be_bytes())? else { return Ok(false) };
            *reference = index;
        }
        if let Some(target) = operation.handler().target_entry()
            && self.sequel.withdrawn(target)?.is_some_and(|how| how != Withdrawn::Caption)
        {
            return Ok(false);
        }
        match operation {
            Operation::SendToChannel(_)
            | Operation::RenameChannel(_)
            | Operation::CreateHook(_)
            | Operation::CreateChannel(_) => return Ok(false),
            Operation::EditMessage(edit) if self.with_files.get(&edit.target.to_be_bytes())?.is_some() => {
                self.sequel.withdraw(edit.target, Withdrawn::Caption)?;
            }
            // Its author took back the earlier text, and the later one was erased with the channel.
            Operation::EditMessage(EditMessage { target, channel, thread, .. })
            | Operation::DeleteMessage(DeleteMessage { target, channel, thread, .. }) => {
                self.sequel.withdraw(*target, Withdrawn::Deleted)?;
                *operation =
                    DeleteMessage { channel: channel.take(), thread: *thread, ..DeleteMessage::new(*target) }
                        .into();
            }
            Operation::DetachFile(detach) => _ = self.sequel.detached.insert(detach.file),
            Operation::SetSubject(_) => _ = self.sequel.new_subjects.insert(channel),
            Operation::SetRetention(_) => _ = self.sequel.ages.insert(channel, self.next_index()),
            _ => {}
        }
        Ok(true)
    }

    /// Learns what a record has done to the channels without naming them, and how they ended.
    fn note_living(&mut self, mut here: Saved, known: &Known) -> Result<(), Failure> {
        let named = named_in(&mut here, true);
        let user = &named[0];
        self.guests.add(&here);
        match &here.old.operation {
            Operation::RevokeToken(token) => _ = self.sequel.revoked.insert(token.id),
            _ if user.name == Name::DELETED_USER => {}
            Operation::Login(_) | Operation::SingleSignOn(_) | Operation::SsoEmail(_)
                if self.sequel.people.insert(user.name.clone()) =>
            {
                let is_open = |(id, course): &(&Index, &Course)| {
                    if self.guests.contains(user.id) {
                        self.guests
                            .host(&here.old.operation, **id)
                            .is_some_and(|host| !course.shut_out.contains(&host))
                    } else {
                        course.is_default && !course.is_archived
                    }
                };
                let open: Vec<_> =
                    self.courses.iter().filter(is_open).map(|(_, course)| course.clone()).collect();
                for Course { in_backup, reached, .. } in open {
                    let join = Join { channel: "".into() }.into();
                    let id = Id::of(&("join", Id::of_saved(&here).to_string(), &in_backup.name));
                    self.add(implied(&here, id, user, join), &in_backup, reached)?;
                }
            }
            _ => {}
        }
        if matches!(here.old.operation, Operation::DeleteChannel(_))
            && let Some(Course { in_backup, owner, .. }) =
                named.last().and_then(|it| self.courses.remove(&it.id))
        {
            self.sequel.deletions.insert(in_backup.id, here.index);
            // No record says who has inherited it, but besides administrators only its owner could delete it.
            if owner.is_some_and(|owner| owner != user.id) && !known.decisions.has_had_a_role(&user.name) {
                let transfer = TransferChannel { channel: "".into(), user: user.name.as_str().into() }.into();
                let id = Id::of(&("inherit", Id::of_saved(&here).to_string()));
                self.add(implied(&here, id, user, transfer), &in_backup, Index::MAX)?;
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
        if self.saved.get(&key(&here))?.is_some() || !self.added.insert(Id::of_saved(&here)) {
            return Ok(());
        }
        let theirs = |ours: Named| match (ours.kind, self.users.get(&ours.id)) {
            (NameKind::Channel, _) => channel.clone(),
            (NameKind::User, Some(theirs)) => theirs.clone(),
            (NameKind::User, None) => {
                self.sequel.users.insert(BEYOND + ours.id, ours.name.clone());
                Named { id: BEYOND + ours.id, ..ours }
            }
        };
        let named: Vec<_> = named_in(&mut here, true).into_iter().map(theirs).collect();
        here.old.author = here.old.author.map(|_| named[0].name.clone());
        for ((_, name), theirs) in
            here.old.operation.fields_mut().into_iter().filter_map(Field::into_name).zip(&named[1..])
        {
            *name = theirs.name.as_str().into();
        }
        here.provenance.get_or_insert_default().ids = named.iter().map(|it| it.id).collect();
        self.sequel.after.entry(after).or_default().push(here);
        Ok(())
    }
}

/// A record by and about `user`, for what `cause` did silently. It has no clock, or the chat would seem to have it.
fn implied(cause: &Saved, id: Id, user: &Named, operation: Operation) -> Saved {
    let provenance = Some(Provenance { ids: vec![user.id; 3], authenticated: true, ..Provenance::default() });
    let old =
        Old { author: Some(user.name.clone()), operation, time: cause.old.time, clock: Lamport::default() };
    Saved { place: cause.place, old, index: 0, id: Some(id), provenance }
}

fn key(saved: &Saved) -> [u8; 24] {
    Id::of_saved(saved).key(saved.old.time, saved.old.clock)
}
