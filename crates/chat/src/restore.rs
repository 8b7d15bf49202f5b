//! What a backup needs from the chat, and how its steps are applied to another log.
//!
//! A backup is restored by applying its operations again, in order. They were allowed when they happened, so their authors'
//! rights are not checked a second time.

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Entry, NameKind, NameRef, Payload, Text};
use papo_protocol::operation::{Field, Operation, Provision, SetDirectoryEntry};
use papo_protocol::{Provenance, Record, Refusal, Reservation, RestoreStep};

use crate::handles::operations::free_handle::freeing_for_backup;
use crate::invitations::codes::grant_for_backup;
use crate::logins::operations::admission::is_admission_in_force;
use crate::operation::{ApplyContext, WithRule};
use crate::{ChatState, cluster, records, schedule};

impl ChatState {
    /// Returns an accepted operation as it is exported; `None` for those of deleted channels, and for uploads. A backup
    /// takes a file with its message.
    ///
    /// The deletion itself is exported, because earlier pages of the same export may hold the channel. So is a batch whose
    /// markers are all gone: an import must see that the chat has had it.
    pub fn exported(&self, entry: &Entry) -> Option<(Record, Provenance)> {
        let entry = &mut self.for_backup(entry)?;
        let index = entry.index;
        if let Operation::ScheduleMessage(scheduled) = entry.payload.operation_mut()? {
            schedule::prepare_scheduled_for_backup(self, entry.author.id(index), index, scheduled);
        }
        let is_gone = |channel: &NameRef| self.channels.channel_names().is_deleted(channel.id(index));
        match entry.payload.operation_mut()? {
            Operation::DeleteChannel(_) => {}
            Operation::CreateInvitationLink(link) => {
                let gone =
                    link.guest_of.iter_mut().flat_map(|channels| channels.extract_if(.., |it| is_gone(it)));
                let gone: Vec<_> = gone.map(|channel| channel.id(index)).collect();
                let (record, mut provenance) = self.with_provenance(entry)?;
                // An import that brings one of them back must know its guests.
                provenance.ids.extend(gone);
                return Some((record, provenance));
            }
            Operation::SaveMarkers(batch) => {
                batch.markers.retain(|marker| !marker.channel.as_ref().is_some_and(is_gone));
            }
            operation => {
                let mut names = operation.fields_mut().into_iter().filter_map(Field::into_name);
                if names.any(|(kind, name)| kind == NameKind::Channel && is_gone(name)) {
                    return None;
                }
            }
        }
        self.with_provenance(entry)
    }

    /// Returns what is left of an accepted operation that is not [exported](ChatState::exported) because its channel is deleted:
    /// who did what, without any text. An import that brings the channel back learns from it what followed its backup.
    pub fn remnant(&self, entry: &Entry) -> Option<(Record, Provenance)> {
        let entry = &self.for_backup(entry)?;
        if entry.payload.operation()?.supplement_number().is_some() {
            return None;
        }
        let (mut record, provenance) = self.with_provenance(entry)?;
        // The disks may not have erased them yet.
        record.operation.texts().into_iter().for_each(|text| *text = Text::Erased([0; 16]));
        record
            .operation
            .extensions_mut()
            .into_iter()
            .flat_map(|it| &mut it.files)
            .for_each(|file| file.info = None);
        if !entry.payload.is_imported() {
            record.request_id = None;
        }
        Some((record, provenance))
    }

    /// Returns a copy of the entry with the operation that a backup holds for it, if any.
    fn for_backup(&self, entry: &Entry) -> Option<Entry> {
        let operation = entry.payload.operation().filter(|operation| operation.facts().in_backups)?;
        // Up to 0.4.0, a login could register no name at all. Nobody can enter that account, and no import takes it.
        if matches!(operation, Operation::Login(_)) && entry.author.id(entry.index) == OPERATOR {
            return None;
        }
        let mut copy = entry.clone();
        if let Operation::FreeHandle(free) = operation {
            copy.payload = Payload::Chat(freeing_for_backup(free, self)?.into());
        }
        // A backup has no mailed invitations, and a restore renumbers their entries.
        if let Some(Operation::Login(login)) = copy.payload.operation_mut() {
            login.grant = login.grant.map(|grant| grant_for_backup(grant, self));
        }
        if let Some(Operation::AcceptInvitation(accept)) = copy.payload.operation_mut() {
            accept.mail = accept.mail.map(|_| 0);
        }
        Some(copy)
    }

    pub(super) fn with_provenance(&self, entry: &Entry) -> Option<(Record, Provenance)> {
        let index = entry.index;
        // A backup keeps the mentions of former handles, which its ids tell apart.
        let mut record = records::record_with(self, entry, entry.payload.operation()?.clone());
        record.files_mut().for_each(|file| file.url = None);
        if let (Operation::SetRetention(exported), Some(Operation::SetRetention(logged))) =
            (&mut record.operation, entry.payload.operation())
        {
            let channel = logged.channel.as_ref().map(|channel| channel.id(index));
            exported.replaced = !self.retention.is_in_force(channel, index);
        }
        // A restore would make a message that has expired a part again, for good.
        if let Operation::SetControls(controls) = &mut record.operation
            && self.messages.first_part_of(controls.target).is_none()
        {
            controls.continues = None;
        }
        if let Operation::SetAdmission(choice) = &mut record.operation {
            choice.replaced = !is_admission_in_force(choice, self);
        }
        if let Operation::SetDirectoryEntry(SetDirectoryEntry { user, user_name: Some(user_name), .. })
        | Operation::Provision(Provision { name: user, user_name: Some(user_name), .. }) =
            &mut record.operation
            && user_name.as_str().is_none()
        {
            // An erased text is exported like an absent one, but having had a `user_name` says that a directory manages the account.
            *user_name = user.display().into();
        }
        // A login that is repeated under its id is answered with the session, so the id is as secret as a password.
        if entry.payload.gives_a_session() {
            record.request_id = None;
        }
        // No key of an export marks the records of the old system, so a client's record must not look like one.
        if record.may_be_imported() && !entry.payload.is_imported() {
            record.request_id = None;
        }
        let context = self.cluster.context_of(entry);
        let mut operation = entry.payload.operation()?.clone();
        let names = operation.fields_mut().into_iter().filter_map(Field::into_name);
        let ids = [context.author].into_iter().chain(names.map(|(_, name)| name.id(entry.index))).collect();
        let ApplyContext { is_authenticated: authenticated, is_restored: restored, is_tracked, .. } = context;
        let tracked = is_tracked && record.operation.text().is_some();
        let binding = self.administration.is_binding_expulsion(index);
        Some((record, Provenance { ids, authenticated, restored, tracked, binding }))
    }

    pub(super) fn restore(&mut self, step: &RestoreStep, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        match step {
            _ if self.accounts.user_names().is_deleted(user) => Err(Refusal::NoSuchUser),
            _ if self.accounts.is_handle(user) => Err(Refusal::UserExists),
            RestoreStep::Record { operation, .. } => {
                operation.rule().apply(self, context)?;
                cluster::note_restore_step(self);
                Ok(())
            }
            // A name that is only reserved is not listed yet.
            RestoreStep::Reserve(Reservation::Locked)
                if self.accounts.has(user) && self.accounts.user_names().is_listed(user) =>
            {
                Err(Refusal::UserExists)
            }
            RestoreStep::Reserve(reservation) => {
                if *reservation != Reservation::Open && !self.accounts.has(user) {
                    self.accounts.set_password(context, None);
                }
                Ok(())
            }
        }
    }
}
