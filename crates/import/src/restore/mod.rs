//! Restores a backup, so that everybody sees and may do what they could before.
//!
//! First all names are reserved, so that nobody can register one while its private data arrives. Then the operations are
//! applied again. Messages are sent many at a time, and everything else in the order of the log.

pub(crate) mod comeback;
mod deleted;
mod handles;
mod judge;
mod report;
mod survey;
#[cfg(test)]
mod tests;
mod uploads;
mod vanished;
mod verdict;

use std::collections::{BTreeMap, BTreeSet, HashSet};

use papo_protocol::consequences::{ConflictKey, MergeRule};
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::{Ban, CreateBot, DeleteAccount, Field, Leave, Login, RevokeToken, Unschedule};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Request;
use papo_protocol::{InvitationGrant, Operation, Refusal, Reservation};
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::backup::attachments::Pieces;
use crate::backup::downloads::files_in;
use crate::backup::read::{Inspection, Saved};
use crate::chat::Chat;
use crate::here::Here;
use crate::id::Id;
use crate::input::files::SourceLocation;
use crate::input::source::Source;
use crate::send::{Import, Original, Outbox, Sender, Waiting, introduction, request, reservation_of};
use crate::tally::{Omission, Tally};
use crate::{Scope, stopped};
use comeback::Comeback;
use deleted::DeletedAccounts;
use survey::{Party, PartyId, Survey, parties_of};
use uploads::Uploads;
use vanished::Vanished;

/// What backups of the first format do not say.
const LACKING: &str = "This backup is from an earlier release, or lacks its end. It does not hold:
  * administrators who were appointed after their first login: `papo invite --admin NAME` appoints them again
  * when accounts were deleted: check the owners of private channels that such accounts had
  * the places of deleted messages
  * from the first release: who had joined which channel";

/// How to free the name of an account, and that of a channel.
const REMEDIES: [(NameKind, &str); 2] = [
    (
        NameKind::User,
        "To free an account's name, delete that account, and import again. Its messages stay, without a name:
  1. If it is an administrator, run `papo role NAME member`.
  2. Log in as NAME with the terminal client. Without the password, paste what `papo invite NAME` prints.
  3. Type `/delete-account NAME`. Over HTTP, that is POST /api/v1/forget with its session.
Stop programs that log in by themselves until the import is done, because a login registers a free name.",
    ),
    (
        NameKind::Channel,
        "To free a channel's name, delete that channel, and import again. Renaming it frees no name.",
    ),
];

/// A backup that was compared with the chat, and can be restored into it.
pub(crate) struct Restore<'a> {
    source: &'a Source,
    here: &'a mut Here,
    sender: &'a mut Sender,
    comeback: &'a Comeback,
    has_ids: bool,
    records: u64,
    survey: Survey,
    deleted: DeletedAccounts,
    /// What became of the files.
    files: Option<String>,
    /// Whether it has brought an age at which messages are erased.
    has_retention: bool,
    /// The names and addresses whose invitations were open.
    invitees: BTreeSet<String>,
    /// The highest index here of the records that have arrived.
    latest: Index,
}

impl<'a> Restore<'a> {
    /// Writes nothing. Fails if the chat has accounts or channels that must not be merged with those of the backup.
    pub(crate) fn plan(
        source: &'a Source,
        inspection: &Inspection,
        here: &'a mut Here,
        sender: &'a mut Sender,
        comeback: &'a Comeback,
    ) -> Result<Self, Failure> {
        let has_ids = inspection.has_ids();
        let records = inspection.records;
        let mut stage = Stage::new("comparing with the chat", "records").with_total(records);
        let survey =
            Survey::new(comeback.records(source)?.inspect(|_| stage.advance()), has_ids, here, comeback)?;
        source.require_read()?;
        let (kinds, mut lines): (Vec<_>, Vec<_>) = survey.clashes(here).into_iter().unzip();
        if !lines.is_empty() {
            lines.push("Nothing was imported, because private data would go to the wrong people.".to_owned());
            lines.extend(
                REMEDIES.iter().filter(|(kind, _)| kinds.contains(&Some(*kind))).map(|it| it.1.to_owned()),
            );
            lines.push("Or import into an empty chat.".to_owned());
            return Err(Failure::failed(lines.join("\n")));
        }
        let deleted = DeletedAccounts::default();
        Ok(Self {
            source,
            here,
            sender,
            comeback,
            has_ids,
            records,
            survey,
            deleted,
            files: None,
            has_retention: false,
            invitees: BTreeSet::new(),
            latest: 0,
        })
    }

    /// The cluster version that the missing records need.
    pub(crate) const fn required_version(&self) -> u32 {
        self.survey.required_version
    }

    /// Restores what the chat lacks, and counts the records of each file in `tallies`.
    pub(crate) fn run(
        &mut self,
        chat: &mut dyn Chat,
        tallies: &BTreeMap<&str, Tally>,
        pieces: Option<Pieces>,
        scope: &Scope,
    ) -> Result<(), Failure> {
        self.reserve_names(chat)?;
        let mut uploads = Uploads::new(self.source, pieces, scope.partial, self.here.last);
        if self.survey.has_news || self.survey.parties.values().any(awaits_deletion) {
            self.send_missing(chat, tallies, &mut uploads, scope)?;
        } else {
            for (file, tally) in std::mem::take(&mut self.survey.settled) {
                tallies[file].replace(tally);
            }
        }
        self.files = uploads.finish()?;
        if !scope.channel.is_empty() {
            // Nothing but those channels may change.
            self.survey.vanished = Vanished::default();
        }
        // If any record is missing, a waiting copy may be the only one.
        if !scope.partial && tallies.values().all(|tally| tally.failed.get() == 0) {
            self.end_sent_messages(chat)?;
        }
        self.end_tokens(chat)?;
        self.delete_remaining_accounts(chat)?;
        self.comeback.added().for_each(|added| tallies[added.place.file].expect_added(1));
        Tally::require_all(tallies, self.records)
    }

    /// Ends the waiting copies of scheduled messages. The messages themselves must have arrived, and taken their files.
    fn end_sent_messages(&self, chat: &mut dyn Chat) -> Result<(), Failure> {
        for sent in self.survey.vanished.sent.values() {
            let party = &self.survey.parties[&(NameKind::User, sent.author)];
            // Deleting an account erases its scheduled messages without sending them.
            if party.is_deleted {
                continue;
            }
            let operation = Unschedule::new(sent.index_here).into();
            let import =
                Import { operation, time: sent.time, ..introduction(NameKind::User, party.name.clone()) };
            require(chat, party, request(&import, sent.id, &Original::authenticated()))?;
        }
        Ok(())
    }

    /// Revokes the tokens that have ended in the backup without a record of their own.
    fn end_tokens(&self, chat: &mut dyn Chat) -> Result<(), Failure> {
        for ended in &self.survey.vanished.tokens {
            let party = &self.survey.parties[&(NameKind::User, ended.author)];
            if party.is_deleted {
                continue;
            }
            let operation = RevokeToken { id: ended.token }.into();
            let import =
                Import { operation, time: ended.time, ..introduction(NameKind::User, party.name.clone()) };
            require(chat, party, request(&import, ended.id, &Original::authenticated()))?;
        }
        Ok(())
    }

    /// Reads the backup once more, and sends the records that the chat lacks.
    fn send_missing(
        &mut self,
        chat: &mut dyn Chat,
        tallies: &BTreeMap<&str, Tally>,
        uploads: &mut Uploads<'_>,
        scope: &Scope,
    ) -> Result<(), Failure> {
        let mut outbox = Outbox::new(chat.in_flight());
        let mut stage = Stage::new(chat.activity(), "records").with_total(self.records);
        let mut acts = HashSet::new();
        for mut saved in self.comeback.records(self.source)? {
            stage.advance();
            let here = self.here.records.find_saved(&saved)?.map(|found| found.index);
            let service = saved.old.operation.wire_name();
            if here.is_none() && !files_in(&saved.old.operation).is_empty() {
                uploads.lacking.insert(saved.index);
            }
            if here.is_none() && !self.comeback.amend(&mut saved)? {
                tallies[saved.place.file].omit(saved.place, service, self.comeback.omission(&saved));
                self.skipped(saved.index)?;
                continue;
            }
            if let (None, Operation::PastAct(act)) = (here, &mut saved.old.operation) {
                self.invitees.extend(act.0.invitee.take());
                // A channel that came back, and was deleted again, has its acts twice.
                if !acts.insert(saved.id) {
                    tallies[saved.place.file].omit(saved.place, service, Omission::Replaced);
                    continue;
                }
            }
            if let Operation::SetRetention(setting) = &mut saved.old.operation {
                setting.replaced |= scope.no_retention;
            }
            let leaving = self.leaving_after(&saved);
            let Saved { place, index: in_backup, .. } = saved;
            if let Some(index) = here {
                self.arrived(tallies, place, in_backup, index)?;
            } else {
                let before = self.leaving_before(&saved)?;
                match self.translate(saved) {
                    Ok(waiting) => before.into_iter().chain([waiting]).for_each(|it| outbox.push_logged(it)),
                    Err(why) => {
                        self.skipped(in_backup)?;
                        tallies[place.file].omit(place, service, why);
                    }
                }
            }
            leaving.into_iter().for_each(|waiting| outbox.push_logged(waiting));
            while let Some((group, _)) = outbox.pop_if_full() {
                self.send(chat, tallies, uploads, group)?;
            }
        }
        while let Some((group, _)) = outbox.pop() {
            self.send(chat, tallies, uploads, group)?;
        }
        self.source.require_read().map_err(|failure| stopped("import", &failure))
    }

    fn arrived(
        &mut self,
        tallies: &BTreeMap<&str, Tally>,
        place: SourceLocation,
        old: Index,
        new: Index,
    ) -> Result<(), Failure> {
        tallies[place.file].count(place, Ok(new > self.here.last));
        self.latest = self.latest.max(new);
        self.survey.handles.arrived(old, new);
        self.survey.arrived(old, new)
    }

    /// A read marker may end at a record that is left out. It then ends at the last one that has arrived.
    fn skipped(&mut self, index: Index) -> Result<(), Failure> {
        self.survey.scheduled.remove(&index);
        self.survey.arrived(index, self.latest.max(1))
    }

    /// Sends records with their files, and counts them.
    fn send(
        &mut self,
        chat: &mut dyn Chat,
        tallies: &BTreeMap<&str, Tally>,
        uploads: &mut Uploads<'_>,
        unresolved: Vec<Waiting>,
    ) -> Result<(), Failure> {
        let (mut group, last) = (Vec::new(), self.here.last);
        for mut waiting in unresolved {
            let place = waiting.place;
            // The end of its hooks has freed the name again.
            if let Some(id) = self.survey.takeovers.get(&waiting.original.index) {
                reserve(chat, &self.survey.parties[id], Reservation::Locked)?;
            }
            self.name_handles(chat, &mut waiting.import.operation)?;
            self.deleted.name_in(&mut waiting.import.operation, &self.survey, chat)?;
            if self.survey.resolve_references(&mut waiting.import.operation)? {
                group.push(waiting);
            } else {
                tallies[place.file]
                    .count(place, Err("the backup lacks the message that it refers to".to_owned()));
            }
        }
        for Waiting { place, import, original, .. } in group.iter().filter(|it| it.import.has_files()) {
            uploads.prepare(chat, *place, original.index, import)?;
        }
        // An edit needs a key. Without one only its mark is lost, because the message has just arrived with its last text.
        let has_keys = chat.has_keys();
        let is_optional = |operation: &Operation| {
            !has_keys && matches!(operation, Operation::EditMessage(edit) if edit.target > last)
        };
        let results = self
            .sender
            .send(chat, &mut self.here.records, &group, |it| request(&it.import, it.id, &it.original))?;
        for (sent, waiting) in results.into_iter().zip(group) {
            let sent = sent.and_then(|sent| {
                self.survey.handles.rename_if_taken(chat, self.sender, &mut self.here.records, &waiting, sent)
            });
            let Waiting { place, import, original, .. } = waiting;
            let sent = sent.map_err(|failure| stopped(place, &failure))?;
            self.has_retention |=
                matches!(&import.operation, Operation::SetRetention(it) if it.days > 0 && !it.replaced);
            // The files wait for the next attempt.
            if !sent.as_ref().is_err_and(|refused| refused.reason.is_worth_a_retry()) {
                uploads.settle(chat, &import, sent.as_ref().is_ok_and(|index| *index > last))?;
            }
            let omit = |why| tallies[place.file].omit(place, import.operation.wire_name(), why);
            match sent {
                Ok(_) if !original.is_counted => {}
                Ok(index) => self.arrived(tallies, place, original.index, index)?,
                // It had left already, or this is the retry of a deletion.
                Err(refused) if is_gone(&import.operation, refused.reason) => {
                    if original.is_counted {
                        omit(Omission::NothingToEnd);
                    }
                }
                // Later records rely on this one: private messages must not go to a stranger's channel of that name.
                Err(refused)
                    if import.changes_state() && !is_limit(refused.reason)
                        || refused.reason.is_worth_a_retry() =>
                {
                    return Err(stopped(place, &refused));
                }
                Err(_) if is_optional(&import.operation) => {
                    self.skipped(original.index)?;
                    omit(Omission::NeedsKey);
                }
                Err(refused) => tallies[place.file].count(place, Err(refused.to_string())),
            }
        }
        Ok(())
    }

    /// Replaces the backup's ids of mentioned handles, and drops those that the chat lacks.
    fn name_handles(&mut self, chat: &mut dyn Chat, operation: &mut Operation) -> Result<(), Failure> {
        let Some(mentions) = operation.handler_mut().mentioned_mut() else { return Ok(()) };
        for name in std::mem::take(mentions) {
            match name {
                NameRef::ById(id) if self.survey.parties[&(NameKind::User, id)].is_handle => {
                    mentions.extend(self.survey.handles.mention(chat, id)?);
                }
                name => mentions.push(name),
            }
        }
        Ok(())
    }

    /// Users get their ids in the same order as before, because it decides who inherits a channel.
    fn reserve_names(&self, chat: &mut dyn Chat) -> Result<(), Failure> {
        for (&(kind, in_backup), party) in self.survey.parties.iter().filter(|(_, party)| party.is_pending) {
            if party.is_deleted_here() {
                self.make_stand_in(chat, party)?;
            }
            if party.is_settled() {
                continue;
            }
            if kind == NameKind::User {
                reserve(chat, party, party.reservation())?;
            }

            let exists = kind == NameKind::Channel && self.here.channels.contains_key(&party.name.key);
            if !party.is_listed && !exists && (party.is_referred_to || party.is_deleted) {
                let (id, mut import) = party.introduction(kind);
                if kind == NameKind::Channel || self.here.records.find_imported(id, &import)?.is_none() {
                    let is_new =
                        || self.here.logins.values().all(|it| names::key(&it.user.name) != party.name.key);
                    if kind == NameKind::User && self.comeback.is_guest(in_backup) && is_new() {
                        reserve(chat, party, Reservation::Locked)?;
                        import.operation = Login { hash: None, grant: Some(InvitationGrant::GUEST) }.into();
                    }
                    require(chat, party, request(&import, id, &Original::default()))?;
                }
            }
        }
        Ok(())
    }

    /// It is a bot, because that joins no default channel, and nobody can log in as one.
    fn make_stand_in(&self, chat: &mut dyn Chat, party: &Party) -> Result<(), Failure> {
        if self.here.user(&party.name.display).is_some_and(|user| user.is_restored_bot) {
            return Ok(());
        }
        reserve(chat, party, Reservation::Locked)?;
        let operation = CreateBot { name: party.name.clone().into() }.into();
        let import = Import { author: None, operation, ..introduction(NameKind::User, party.name.clone()) };
        require(chat, party, request(&import, self.id_of_step("stand in", party), &Original::default()))
    }

    /// Each import may need a stand-in of the same name.
    fn id_of_step(&self, step: &str, party: &Party) -> Id {
        let key = &party.name.key;
        if party.is_deleted_here() { Id::of(&(step, key, self.here.last)) } else { Id::of(&(step, key)) }
    }

    /// Gives a record the names that its people and channels have here, or says why it is left out.
    fn translate(&mut self, saved: Saved) -> Result<Waiting, Omission> {
        let meaning = self.survey.identify(&saved);
        let (author, named) = parties_of(&meaning);
        // Several records of a backup may have one id, if clients have chosen it. Their clocks differ.
        let clock = saved.old.clock.get();
        let deletion = self.comeback.deletion(&saved).map(|index| index.rotate_left(32) ^ clock);
        let deletion = deletion.or((clock > 0).then_some(clock));
        let verdict = self.survey.judge.verdict(saved.index);
        let (parties, id) = (&self.survey.parties, Id::of_saved(&saved));
        let Saved { place, mut old, index, provenance, .. } = saved;
        let is_lifted = matches!(old.operation, Operation::Ban(Ban { channel: None, .. }))
            && parties[&named[0]].expelled_at != Some(index)
            && !provenance.as_ref().is_some_and(|provenance| provenance.binding);
        // What this chat did in a channel that comes back may concern somebody whom the backup has deleted.
        let lacks_member = meaning.decision(ConflictKey::Membership).is_some()
            && named.iter().any(|id| parties[id].is_gone_at(index));
        if lacks_member || verdict.is_some_and(|verdict| verdict.is_left_out) {
            return Err(Omission::Overruled);
        }
        if let Some(why) = self.survey.why_void(&meaning).or(is_lifted.then_some(Omission::Replaced)) {
            return Err(why);
        }
        let is_mixed = |id: &PartyId| id.0 == NameKind::Channel && self.comeback.namesakes.is_mixed(id.1);
        let is_admission =
            meaning.decision(ConflictKey::Membership).is_some_and(|it| it.merge_rule == MergeRule::Grant);
        if is_admission && named.iter().any(is_mixed) && self.comeback.is_guest(meaning.last_user().id) {
            return Err(Omission::ForeignHistory);
        }
        let is_link = matches!(old.operation, Operation::CreateInvitationLink(_));
        if !self.survey.fit_scheduled(&mut old.operation) {
            return Err(Omission::NothingToEnd);
        }
        if let Some(verdict) = verdict {
            verdict.amend(&mut old.operation);
        }
        // A channel that was deleted during the export is partly in the backup.
        let is_gone = |id: &PartyId| id.0 == NameKind::Channel && parties[id].has_deletion;
        for ((_, name), id) in old.operation.fields_mut().into_iter().filter_map(Field::into_name).zip(&named)
        {
            *name = match &parties[id] {
                _ if is_gone(id) || is_link && is_mixed(id) => NameRef::NONE,
                party if party.is_handle && meaning.origin().is_none() => NameRef::ById(id.1),
                party if party.is_gone_at(index) => NameRef::ById(id.1),
                party => party.name.clone().into(),
            };
        }
        if let Some(verdict) = verdict {
            verdict.drop_readers(&mut old.operation);
        }
        match &mut old.operation {
            Operation::SaveMarkers(batch) => batch.markers.retain(|it| it.channel != Some(NameRef::NONE)),
            Operation::CreateInvitationLink(link) => {
                link.guest_of.iter_mut().for_each(|channels| channels.retain(|it| *it != NameRef::NONE));
            }
            _ if named.iter().any(is_gone) => return Err(Omission::DeletedChannel),
            _ => {}
        }
        let author = author.map(|id| parties[&id].name.clone());
        let import = Import { author, operation: old.operation, time: old.time, clock: old.clock };
        let is_tracked = provenance.as_ref().is_some_and(|provenance| provenance.tracked);
        let is_authenticated = provenance.is_none_or(|provenance| provenance.authenticated);
        Ok(Waiting {
            place,
            id,
            import,
            original: Original { index, is_counted: true, is_authenticated, is_tracked, deletion },
        })
    }

    /// A restored login joins the default channels of this chat. A member who becomes a guest must not keep those.
    fn leaving_before(&self, saved: &Saved) -> Result<Vec<Waiting>, Failure> {
        let (time, clock) = (saved.old.time, saved.old.clock);
        let is_demotion = matches!(&saved.old.operation, Operation::SetGuest(guest) if !guest.remove);
        let user = saved.ids(self.has_ids).get(1).filter(|id| is_demotion && self.comeback.is_guest(**id));
        let user = user.map(|id| &self.survey.parties[&(NameKind::User, *id)]);
        let Some(user) = user.filter(|user| !user.is_deleted && !user.is_deleted_here()) else {
            return Ok(Vec::new());
        };
        let account = self.here.id_of(NameKind::User, &user.name.display).map(NameRef::ById);
        let mut leaving = Vec::new();
        for channel in self.comeback.namesakes.closed_to_guests() {
            // What somebody has decided in this chat stays.
            if let Some(account) = &account {
                let membership =
                    ConflictKey::Membership.of_user(account).in_channel(&NameRef::ById(channel.id));
                if self.here.decisions.is_decided_here(&membership)? {
                    continue;
                }
            }
            let operation = Leave { channel: channel.name.as_str().into() }.into();
            leaving.push(Waiting {
                place: saved.place,
                id: Id::of_saved(saved).child(("leave", channel.id)),
                import: Import { author: Some(user.name.clone()), operation, time, clock },
                original: Original { deletion: Some(clock.get()), ..Original::authenticated() },
            });
        }
        Ok(leaving)
    }

    /// If the backup does not say when an account was deleted, it leaves each private channel after its last trace there.
    /// So the channel passes to somebody who was a member then.
    fn leaving_after(&self, saved: &Saved) -> Vec<Waiting> {
        let (parties, time, clock) = (&self.survey.parties, saved.old.time, saved.old.clock);
        let last_traces = self.survey.last_traces.get(&saved.index).into_iter().flatten();
        let leave = |(channel, user): &(PartyId, PartyId)| {
            let (channel, user): (&Party, &Party) = (&parties[channel], &parties[user]);
            let operation = Leave { channel: channel.name.clone().into() }.into();
            (awaits_deletion(user) && !user.is_deleted_here()).then(|| Waiting {
                place: saved.place,
                id: Id::of(&("leave", Id::of_saved(saved).to_string())),
                import: Import { author: Some(user.name.clone()), operation, time, clock },
                original: Original { deletion: Some(clock.get()), ..Original::default() },
            })
        };
        last_traces.filter_map(leave).collect()
    }

    fn delete_remaining_accounts(&self, chat: &mut dyn Chat) -> Result<(), Failure> {
        for party in self.survey.parties.values().filter(|party| awaits_deletion(party)) {
            let operation = DeleteAccount::default().into();
            let import = Import { operation, ..introduction(NameKind::User, party.name.clone()) };
            let original = Original::authenticated();
            require(chat, party, request(&import, self.id_of_step("forget", party), &original))?;
        }
        Ok(())
    }

    /// What the operator should know afterwards.
    pub(crate) fn notes(&self) -> Vec<String> {
        let mut notes: Vec<String> = self.files.iter().chain(self.survey.names.changed()).cloned().collect();
        notes.extend(self.survey.handles.renamed.iter().cloned());
        notes.extend(self.survey.judge.report.lines());
        notes.extend(self.survey.vanished.notes(self.here));
        notes.extend(self.survey.parties.values().filter(|party| party.becomes_public).map(|party| {
            format!("The backup makes #{} public, including what was written in it here.", party.name.display)
        }));
        let is_locked_out = |party: &Party| {
            party.is_pending
                && !party.is_settled()
                && party.needs_lock()
                && !party.has_password
                && !party.is_deleted
                && party.expelled_at.is_none()
        };
        let users = self
            .survey
            .parties
            .iter()
            .filter(|((kind, _), party)| *kind == NameKind::User && is_locked_out(party));
        let users: Vec<&str> = users.map(|(_, party)| party.name.display.as_str()).collect();
        if !users.is_empty() {
            notes.push(format!(
                "These names have written, have private data or own a channel, and have no password. Each needs an \
                 invitation (`papo invite NAME`): {}",
                users.join(", ")
            ));
        }
        if !self.invitees.is_empty() {
            notes.push(format!(
                "The open invitations for these people do not work here. Invite them again (`papo invite`): {:?}",
                Vec::from_iter(&self.invitees)
            ));
        }
        let changed =
            self.survey.parties.iter().filter(|(id, party)| id.0 == NameKind::Channel && party.is_pending);
        let changed: Vec<&str> = changed.map(|(_, party)| party.name.display.as_str()).collect();
        notes.extend(self.comeback.notes(|name| changed.contains(&name)));
        if self.here.deleted.are_hidden() && !changed.is_empty() {
            notes.push(format!("These servidores are too old to say what was withdrawn in a deleted channel. Check {changed:?}."));
        }
        if self.has_retention {
            notes.push(
                "This backup erases old messages (retention). Its age for the whole chat is left out if this chat has messages of its own. \
                 `papo retention` shows what is in force."
                    .to_owned(),
            );
        }
        notes.extend((!self.has_ids).then(|| LACKING.to_owned()));
        notes
    }
}

/// Whether it is a stand-in, or a deleted account that no record of the backup deletes and that is not deleted here yet.
fn awaits_deletion(party: &Party) -> bool {
    (party.is_deleted_here() || party.is_deleted && !party.has_deletion && !party.is_spared)
        && party.name.display != Name::DELETED_USER
}

/// Whether the chat and the backup together exceed a limit, such as one bot for each command. Repeating the import would not
/// help, and no access depends on it.
const fn is_limit(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::Refused(
            Refusal::TooManyNames
                | Refusal::TooManySections
                | Refusal::TooManyArranged
                | Refusal::TooManyCommands
                | Refusal::CommandTaken
                | Refusal::TooManyHandles
                | Refusal::HandleTaken
        )
    )
}

fn is_gone(operation: &Operation, reason: Reason) -> bool {
    matches!(
        (operation, reason),
        (Operation::Leave(_), Reason::Refused(Refusal::NoSuchChannel))
            | (Operation::DeleteAccount(_), Reason::Refused(Refusal::NoSuchUser))
    )
}

fn reserve(chat: &mut dyn Chat, party: &Party, reservation: Reservation) -> Result<(), Failure> {
    require(chat, party, reservation_of(&party.name, reservation))
}

/// Sends a request about a user or a channel, without which the restore cannot go on.
fn require(chat: &mut dyn Chat, party: &Party, request: Request) -> Result<(), Failure> {
    let name = &party.name.display;
    match chat.reply(request).map_err(|failure| stopped(name, &failure))?.answer {
        Ok(_) => Ok(()),
        Err(refused) if refused.reason == Reason::Refused(Refusal::UserExists) => Err(Failure::failed(
            format!("somebody has just registered {name:?}: have that account deleted, and import again"),
        )),
        Err(refused) => Err(stopped(name, &refused)),
    }
}
