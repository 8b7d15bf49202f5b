//! The people and channels of a backup, which must be known before its first record is written.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use papo_core::chat::operation::{Ban, CreateChannel, Field, Login, SetPassword};
use papo_core::chat::{Operation, Reservation};
use papo_core::log::{Index, Name, NameKind};
use papo_service::Failure;
use papo_wire::names;

use super::comeback::Comeback;
use crate::backup::read::Saved;
use crate::decisions::makes_guest;
use crate::known::{Known, KnownLogin};
use crate::names::Names;
use crate::scratch::Table;

/// A user or a channel of a backup.
#[derive(Debug, Default)]
pub(super) struct Party {
    /// Its name in the backup at first, and its name here after [`Survey::assign_names`].
    pub(super) name: Name,
    /// Whether the backup has the login or the creation that lists it.
    pub(super) is_listed: bool,
    /// Whether records refer to it, other than as their author.
    pub(super) is_referred_to: bool,
    /// The indices here of those of its logins and creations that the chat has.
    known_at: BTreeSet<Index>,
    /// Whether it appears in a record that the chat lacks.
    pub(super) is_pending: bool,
    /// A private channel, or a user who has something that a stranger must not get with the name.
    pub(super) is_private: bool,
    pub(super) has_password: bool,
    /// The record of an expulsion that is still in force.
    pub(super) expelled_at: Option<Index>,
    pub(super) is_deleted: bool,
    /// Whether the backup has the record that deleted it.
    pub(super) has_deletion: bool,
    /// That record, if it deleted an account.
    pub(super) deleted_at: Option<Index>,
    /// The name of a user who is certainly this chat's own, because a deleted channel has named them, or they are deleted.
    name_here: Option<String>,
    /// Whether the backup has a login of it that the chat lacks.
    has_new_login: bool,
}

impl Party {
    /// Whether it is an account that was deleted before that record. Only its id finds it then.
    pub(super) fn is_gone_at(&self, index: Index) -> bool {
        self.deleted_at.is_some_and(|deletion| deletion < index)
    }

    /// Whether the chat has deleted this account. What the chat lacks of it is restored under a stand-in, which is then deleted.
    pub(super) fn is_deleted_here(&self) -> bool {
        self.name_here.as_deref() == Some(Name::DELETED_USER)
    }

    /// Whether it is a user of this chat whose account the restore does not touch.
    pub(super) const fn is_settled(&self) -> bool {
        self.name_here.is_some() && !self.has_new_login
    }

    pub(super) fn reservation(&self) -> Reservation {
        match (self.is_private, self.known_at.is_empty()) {
            (false, _) => Reservation::Open,
            (true, true) => Reservation::Locked,
            (true, false) => Reservation::LockedAgain,
        }
    }
}

/// The id of a user or a channel in a backup.
pub(super) type PartyId = (NameKind, Index);

#[derive(Debug, Default)]
pub(super) struct Survey {
    has_ids: bool,
    /// Ids for a backup that has none, in the order in which names appear.
    numbers: HashMap<(NameKind, String), Index>,
    pub(super) parties: BTreeMap<PartyId, Party>,
    /// The indices to which records refer, each with its index here, or 0 until its record has arrived.
    referenced: Table,
    /// The records about access that a later decision in the chat has replaced.
    pub(super) outdated: HashSet<Index>,
    /// For each private channel and deleted account, the last record that names both.
    last_seen: BTreeMap<(PartyId, PartyId), Index>,
    /// The same by index.
    pub(super) last_traces: HashMap<Index, Vec<(PartyId, PartyId)>>,
    /// For each channel, the parties of its records that the chat lacks. They are pending unless the backup deletes it.
    pending_in: BTreeMap<PartyId, BTreeSet<PartyId>>,
    /// The names of hooks that no person has registered so far.
    hooks: HashSet<PartyId>,
    /// The logins by which people took the names of ended hooks.
    pub(super) takeovers: HashMap<Index, PartyId>,
    pub(super) names: Names,
    pub(super) required_version: u32,
}

impl Survey {
    pub(super) fn new(
        records: impl Iterator<Item = Saved>,
        has_ids: bool,
        known: &Known,
        comeback: &Comeback,
    ) -> Result<Self, Failure> {
        let mut survey = Self { has_ids, ..Self::default() };
        for mut saved in records {
            let here = known.find_saved(&saved)?;
            if here.is_none() && !comeback.amend(&mut saved)? {
                continue;
            }
            if here.is_none() {
                survey.required_version =
                    survey.required_version.max(saved.old.operation.handler().since_version());
            }
            for index in saved.old.operation.handler_mut().references_mut() {
                survey.referenced.set(&index.to_be_bytes(), 0)?;
            }
            if matches!(saved.old.operation, Operation::DeleteAccount(_)) {
                survey.referenced.set(&saved.index.to_be_bytes(), 0)?;
            }
            survey.add(saved, here, known, comeback);
        }
        for (pair, index) in std::mem::take(&mut survey.last_seen) {
            survey.last_traces.entry(index).or_default().push(pair);
        }
        for id in std::mem::take(&mut survey.pending_in).into_values().flatten() {
            survey.party(id).is_pending = true;
        }
        survey.assign_names(known);
        Ok(survey)
    }

    /// Notes the index that a record of the backup has here, if others refer to it.
    pub(super) fn arrived(&mut self, old: Index, new: Index) -> Result<(), Failure> {
        let key = old.to_be_bytes();
        if self.referenced.get(&key)?.is_some() { self.referenced.set(&key, new) } else { Ok(()) }
    }

    /// Replaces indices of the backup by those here. Returns false if one is unknown.
    pub(super) fn resolve_references(&self, operation: &mut Operation) -> Result<bool, Failure> {
        for index in operation.handler_mut().references_mut() {
            let Some(new) = self.index_here(*index)? else { return Ok(false) };
            *index = new;
        }
        Ok(true)
    }

    /// The index here of a record to which others refer, once it has arrived.
    pub(super) fn index_here(&self, old: Index) -> Result<Option<Index>, Failure> {
        Ok(self.referenced.get(&old.to_be_bytes())?.filter(|new| *new != 0))
    }

    /// The author of a record, and the users and channels that its operation names.
    pub(super) fn identify(&mut self, saved: &mut Saved) -> (Option<PartyId>, Vec<PartyId>) {
        let ids =
            saved.provenance.as_ref().filter(|_| self.has_ids).map_or(&[][..], |provenance| &provenance.ids);
        let mut identify = |position: usize, kind, name: &str| {
            let next = self.numbers.len() as Index + 1;
            let numbered = || *self.numbers.entry((kind, name.to_owned())).or_insert(next);
            let id = (kind, ids.get(position).copied().unwrap_or_else(numbered));
            let party = self.parties.entry(id).or_insert_with(|| Party {
                name: Name { display: name.to_owned(), key: String::new() },
                ..Party::default()
            });
            party.is_deleted |= kind == NameKind::User && name == Name::DELETED_USER;
            id
        };
        let author = saved.old.author.as_deref().map(|name| identify(0, NameKind::User, name));
        let named = saved.old.operation.fields_mut().into_iter().filter_map(Field::into_name).zip(1..);
        (author, named.map(|((kind, name), position)| identify(position, kind, name.display())).collect())
    }

    /// Whether a record is left out whatever follows it.
    pub(super) fn is_void(&self, operation: &Operation) -> bool {
        match operation {
            // A password that was replaced is erased, and each deleted message has a record of its own.
            Operation::SetPassword(SetPassword { hash: None }) | Operation::MessagesDeleted(_) => true,
            // Without ids, all deleted accounts are one, which is deleted at the end. Nor has such a backup anything that a logout ends.
            Operation::DeleteAccount(_) | Operation::Logout(_) => !self.has_ids,
            _ => false,
        }
    }

    fn party(&mut self, id: PartyId) -> &mut Party {
        self.parties.entry(id).or_default()
    }

    /// Notes which of a record's users are this chat's own. If the chat has it as a `login`, that is of the last one.
    fn recognize(
        &mut self,
        parties: impl Iterator<Item = PartyId>,
        login: Option<&KnownLogin>,
        comeback: &Comeback,
    ) {
        let mut last = None;
        for id in parties.filter(|id| id.0 == NameKind::User) {
            let party = self.party(*last.insert(id));
            if party.name_here.is_none() {
                party.name_here = comeback.name_here(id.1, &party.name.display).cloned();
            }
        }
        if let Some((id, login)) = last.zip(login).filter(|(_, login)| login.user == Name::DELETED_USER) {
            self.party(id).name_here = Some(login.user.clone());
        }
    }

    /// Whether a later decision of the chat has replaced a record that it lacks.
    fn is_outdated(&self, saved: &Saved, subject: Option<PartyId>, known: &Known) -> bool {
        let Some(subject) = subject.map(|id| &self.parties[&id]) else {
            return known.decisions.overrule(&saved.old);
        };
        // Only for an account that the chat has from the same backups: another of that name is a clash.
        !subject.known_at.is_empty() && known.decisions.overrule(&saved.old)
            || subject.is_deleted_here() && ends_with_account(&saved.old.operation)
    }

    /// `here` is the index that the record has in the chat.
    fn add(&mut self, mut saved: Saved, here: Option<Index>, known: &Known, comeback: &Comeback) {
        let (author, mut named) = self.identify(&mut saved);
        self.recognize(
            author.iter().chain(&named).copied(),
            here.and_then(|it| known.logins.get(&it)),
            comeback,
        );
        if self.is_void(&saved.old.operation) {
            return;
        }
        named.retain(|id| !self.parties[id].is_gone_at(saved.index));
        let subject = named.first().copied().or(author);
        let owner = match saved.old.operation {
            Operation::Arrange(_) => author,
            Operation::RequireSecondFactor(_) => None,
            _ => subject,
        };
        if here.is_none() && self.is_outdated(&saved, owner, known) {
            self.outdated.insert(saved.index);
            return;
        }
        let Some(subject) = subject else { return };
        // A link belongs to none of its channels, and a spammer's name need not be that of an account.
        if matches!(saved.old.operation, Operation::CreateInvitationLink(_) | Operation::DeleteMessages(_)) {
            return self.involve(&saved, author, &[], here, false);
        }
        if let (Operation::RenameChannel(_), [channel, name]) = (&saved.old.operation, &named[..])
            && name != channel
        {
            // The rename introduces the name, and no channel of this chat may have it.
            let name = self.party(*name);
            (name.is_listed, name.is_private) = (true, true);
            name.known_at.extend(here);
        }
        if let (Operation::CreateHook(_), [_, name]) = (&saved.old.operation, &named[..]) {
            self.hooks.insert(*name);
            // The hook introduces the name.
            let name = self.party(*name);
            (name.is_listed, name.has_password) = (true, true);
            name.known_at.extend(here);
        }
        if matches!(saved.old.operation, Operation::Login(_) | Operation::SingleSignOn(_))
            && self.hooks.remove(&subject)
        {
            self.takeovers.insert(saved.index, subject);
        }
        let subject = self.party(subject);
        subject.has_new_login |= here.is_none()
            && matches!(
                saved.old.operation,
                Operation::Login(_)
                    | Operation::SingleSignOn(_)
                    | Operation::CreateBot(_)
                    | Operation::Provision(_)
            );
        let gives_rights = match &saved.old.operation {
            Operation::Login(Login { hash, .. }) | Operation::SetPassword(SetPassword { hash }) => {
                subject.is_listed |= matches!(saved.old.operation, Operation::Login(_));
                subject.known_at.extend(here);
                if hash.is_some() {
                    (subject.has_password, subject.expelled_at) = (true, None);
                }
                hash.is_some() || makes_guest(&saved.old.operation).is_some()
            }
            Operation::CreateChannel(CreateChannel { private, .. }) => {
                (subject.is_listed, subject.is_private) = (true, *private);
                subject.known_at.extend(here);
                saved.provenance.as_ref().is_some_and(|provenance| provenance.authenticated)
            }
            Operation::Ban(Ban { channel: None, .. }) | Operation::Deactivate(_) | Operation::EndGuest(_) => {
                subject.expelled_at = Some(saved.index);
                true
            }
            Operation::DeleteAccount(_) => {
                (subject.is_deleted, subject.has_deletion, subject.deleted_at) =
                    (true, true, Some(saved.index));
                true
            }
            Operation::CreateBot(_) | Operation::SingleSignOn(_) | Operation::Provision(_) => {
                (subject.is_listed, subject.has_password) = (true, true);
                let is_needed =
                    |index: &Index| subject.known_at.is_empty() || known.logins.contains_key(index);
                let here = here.filter(is_needed);
                subject.known_at.extend(here);
                true
            }
            Operation::CreateGroup(_) => {
                (subject.is_listed, subject.is_private) = (true, true);
                subject.known_at.extend(here);
                true
            }
            Operation::DeleteChannel(_) => {
                (subject.has_deletion, subject.is_pending) = (true, false);
                self.pending_in.remove(&named[0]);
                return;
            }
            // They name the readers of unrelated conversations, and give nobody anything.
            Operation::SaveMarkers(_) => {
                named.iter().for_each(|id| self.party(*id).is_pending |= here.is_none());
                return;
            }
            operation => manages_account(operation) || is_personal(operation),
        };
        self.involve(&saved, author, &named, here, gives_rights);
    }

    /// Notes what a record means for each of its users and channels.
    fn involve(
        &mut self,
        saved: &Saved,
        author: Option<PartyId>,
        named: &[PartyId],
        here: Option<Index>,
        gives_rights: bool,
    ) {
        let channel = named.iter().find(|id| id.0 == NameKind::Channel).copied();
        let private = channel.filter(|id| self.parties[id].is_private);
        // These give nobody anything, and some are left out, so a chat may lack them for ever.
        let is_removal = matches!(
            saved.old.operation,
            Operation::Ban(Ban { channel: None, .. }) | Operation::DeleteMessage(_)
        );
        let is_by_a_member = matches!(saved.old.operation, Operation::Join(_) | Operation::Leave(_));
        for &id in author.iter().chain(named) {
            let needs_stand_in = channel.is_some() && self.parties[&id].is_deleted_here();
            match channel {
                _ if here.is_some() || is_removal && !needs_stand_in => {}
                Some(channel) => _ = self.pending_in.entry(channel).or_default().insert(id),
                None => self.party(id).is_pending = true,
            }
            let party = self.party(id);
            party.is_referred_to |=
                named.contains(&id) || is_by_a_member || private.is_some() && gives_rights;
            party.is_private |=
                id.0 == NameKind::User && (gives_rights || private.is_some() || party.is_deleted);
            if let (Some(channel), true) = (private, party.is_deleted) {
                self.last_seen.insert((channel, id), saved.index);
            }
        }
    }

    /// A deleted account gets a name of its own until the restore deletes it again.
    fn assign_names(&mut self, known: &Known) {
        let taken: HashSet<String> = self.parties.values().map(|party| party.name.display.clone()).collect();
        for (&(kind, id), party) in &mut self.parties {
            let mut name = party.name.display.clone();
            if party.is_deleted {
                name = format!("{} {id}", Name::DELETED_USER);
                while taken.contains(&name) {
                    name.push('0');
                }
            }
            let here = party.known_at.iter().find_map(|index| known.logins.get(index));
            let stand_in = format!("{} ex {id}", Name::DELETED_USER);
            let needs_stand_in = party.is_deleted_here()
                && (party.is_pending || known.restored_bots.contains(&names::key(&stand_in)));
            let here = if needs_stand_in {
                Some(&stand_in)
            } else {
                here.map(|login| &login.user).or(party.name_here.as_ref())
            };
            party.name = self.names.give(kind, here.unwrap_or(&name));
        }
    }

    /// The reasons why restoring would give somebody what is another's, one sentence each.
    pub(super) fn clashes(&self, known: &Known) -> Vec<(NameKind, String)> {
        let mut logins: HashMap<String, Vec<_>> = HashMap::new();
        for (index, login) in &known.logins {
            logins.entry(names::key(&login.user)).or_default().push((index, login.is_invited));
        }
        let clash = |(&(kind, _), party): (&PartyId, &Party)| {
            let (Name { display, key }, is_new) = (&party.name, party.known_at.is_empty());
            match kind {
                NameKind::Channel => {
                    let is_private = *known.channels.get(key)? || party.is_private;
                    (is_new && is_private).then(|| {
                        format!("this chat has another channel {display:?}, and one of the two is private")
                    })
                }
                NameKind::User => {
                    let mut others =
                        logins.get(key)?.iter().filter(|(index, _)| !party.known_at.contains(index));
                    let is_taken = others.any(|(_, is_invited)| is_new || !is_invited);
                    (party.is_private && is_taken)
                        .then(|| format!("this chat has another account {display:?}"))
                }
            }
        };
        let open = self.parties.iter().filter(|(_, party)| party.is_pending && !party.is_settled());
        open.filter_map(|it| Some((it.0.0, clash(it)?))).collect()
    }
}

/// Whether deleting an account leaves nothing of this operation about it.
fn ends_with_account(operation: &Operation) -> bool {
    manages_account(operation)
        || matches!(
            operation,
            Operation::Login(_)
                | Operation::SingleSignOn(_)
                | Operation::SetPassword(_)
                | Operation::Logout(_)
                | Operation::CreateToken(_)
                | Operation::Subscribe(_)
                | Operation::SetRole(_)
                | Operation::Ban(Ban { channel: None, .. })
                | Operation::DeleteAccount(_)
                | Operation::SetProfile(_)
                | Operation::DeleteMessages(_)
                | Operation::SetAvatar(_)
                | Operation::SetSection(_)
                | Operation::Arrange(_)
        )
}

/// Whether it leaves its people something that a stranger must not get with their names.
const fn is_personal(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::SendMessage(_)
            | Operation::TransferChannel(_)
            | Operation::SetAnnouncements(_)
            | Operation::CreateHook(_)
            | Operation::SetSection(_)
            | Operation::Arrange(_)
            | Operation::SetWorkingHours(_)
            | Operation::Follow(_)
            | Operation::SaveMessage(_)
    )
}

/// Whether it is about who has an account or may enter it, and so must not reach another one of the same name.
const fn manages_account(operation: &Operation) -> bool {
    matches!(
        operation,
        Operation::Provision(_)
            | Operation::SetDirectoryEntry(_)
            | Operation::SetDisplayName(_)
            | Operation::SetEmail(_)
            | Operation::SsoEmail(_)
            | Operation::SetGuest(_)
            | Operation::EndGuest(_)
            | Operation::Deactivate(_)
            | Operation::Reactivate(_)
            | Operation::EnableSecondFactor(_)
            | Operation::DisableSecondFactor(_)
            | Operation::UseCode(_)
    )
}
