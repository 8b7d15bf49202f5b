//! The people and channels of a backup, which must be known before its first record is written.

use std::collections::{BTreeMap, BTreeSet, HashMap, HashSet};

use papo_protocol::consequences::{ConflictKey, MergeRule, Origin};
use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::operation::Ban;
use papo_protocol::wire::names;
use papo_protocol::{Operation, Reservation};
use papo_service::Failure;

use super::comeback::Comeback;
use super::handles::Handles;
use super::judge::{Case, Judge};
use super::vanished::Vanished;
use crate::backup::read::{Saved, entry_of};
use crate::here::{Found, Here};
use crate::id::Id;
use crate::named::{Meaning, Named};
use crate::names::Names;
use crate::scratch::Table;
use crate::send::{Import, introduction};
use crate::tally::{Omission, Tally};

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
    /// Whether it is the author of a message.
    has_written: bool,
    /// Whether a record so far has made this private channel public. It is still never merged with a namesake.
    is_made_public: bool,
    /// Whether the chat has this channel as a private one, and the backup makes it public.
    pub(super) becomes_public: bool,
    pub(super) has_password: bool,
    /// The record of an expulsion that is still in force.
    pub(super) expelled_at: Option<Index>,
    pub(super) is_deleted: bool,
    /// Whether the backup has the record that deleted it.
    pub(super) has_deletion: bool,
    /// That record, if it deleted an account.
    pub(super) deleted_at: Option<Index>,
    /// The user here, if they are certainly this chat's own, because a deleted channel has named them, or they are deleted.
    own: Option<Named>,
    /// Whether the backup has deleted this account, and the chat has used it since.
    pub(super) is_spared: bool,
    /// The channel whose later name this is.
    alias_of: Option<PartyId>,
    /// Whether the backup has a login of it that the chat lacks.
    has_new_login: bool,
    /// Whether it is a handle. Such a party has nothing but its name.
    pub(super) is_handle: bool,
    /// Whether a record names it other than in a mention.
    takes_part: bool,
}

impl Party {
    const fn is_still_private(&self) -> bool {
        self.is_private && !self.is_made_public
    }

    /// Whether it is an account that was deleted before that record. Only its id finds it then.
    pub(super) fn is_gone_at(&self, index: Index) -> bool {
        self.deleted_at.is_some_and(|deletion| deletion < entry_of(index))
    }

    /// Whether the chat has deleted this account. What the chat lacks of it is restored under a stand-in, which is then deleted.
    pub(super) fn is_deleted_here(&self) -> bool {
        self.own.as_ref().is_some_and(|user| user.name == Name::DELETED_USER)
    }

    /// Whether it is a user of this chat whose account the restore does not touch.
    pub(super) const fn is_settled(&self) -> bool {
        self.own.is_some() && !self.has_new_login
    }

    /// The account of the chat that is this user's.
    fn account<'a>(&'a self, here: &'a Here) -> Option<&'a Named> {
        let login = self.known_at.iter().find_map(|index| here.logins.get(index));
        login.map(|login| &login.user).or(self.own.as_ref())
    }

    /// The id of the chat's account or channel that is this one, or is going to be merged with it.
    fn id_here(&self, kind: NameKind, meaning: &Meaning, here: &Here) -> Option<Index> {
        if let Some(account) = self.account(here).filter(|_| kind == NameKind::User) {
            return Some(account.id);
        }
        // A stranger's decisions must not keep out the records that reveal the clash with that stranger.
        let may_merge = || match kind {
            NameKind::User => !meaning.effects.is_confidential,
            NameKind::Channel => {
                meaning
                    .origin()
                    .is_none_or(|origin| !matches!(origin, Origin::PrivateChannel | Origin::Group))
                    && here.channel(&self.name.display).is_some_and(|channel| channel.is_public)
            }
        };
        let is_same = !self.known_at.is_empty() || !self.is_private && may_merge();
        if is_same { here.id_of(kind, &self.name.display) } else { None }
    }

    /// Whether it is a user whose name no stranger may get, because that could read or rewrite what is theirs.
    pub(super) const fn needs_lock(&self) -> bool {
        self.is_private || self.has_written
    }

    /// The record that lists it if the backup has none, and the id of that.
    pub(super) fn introduction(&self, kind: NameKind) -> (Id, Import) {
        (Id::of(&("introduce", &self.name.key)), introduction(kind, self.name.clone()))
    }

    pub(super) fn reservation(&self) -> Reservation {
        match (self.needs_lock(), self.known_at.is_empty()) {
            (false, _) => Reservation::Open,
            (true, true) => Reservation::Locked,
            (true, false) => Reservation::LockedAgain,
        }
    }
}

/// The id of a user or a channel in a backup.
pub(super) type PartyId = (NameKind, Index);

/// The author of a record, and the users and channels that its operation names.
pub(super) fn parties_of(meaning: &Meaning) -> (Option<PartyId>, Vec<PartyId>) {
    let author = Some(meaning.author()).filter(|author| !author.name.is_empty());
    (author.map(|it| (it.kind, it.id)), meaning.named[1..].iter().map(|it| (it.kind, it.id)).collect())
}

#[derive(Default)]
pub(super) struct Survey {
    has_ids: bool,
    /// Ids for a backup that has none, in the order in which names appear.
    numbers: HashMap<(NameKind, String), Index>,
    pub(super) parties: BTreeMap<PartyId, Party>,
    /// The indices to which records refer, each with its index here, or 0 until its record has arrived.
    referenced: Table,
    pub(super) judge: Judge,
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
    pub(super) handles: Handles,
    /// The scheduled messages that the chat has or gets.
    pub(super) scheduled: HashSet<Index>,
    pub(super) vanished: Vanished,
    pub(super) names: Names,
    pub(super) required_version: u32,
    /// By their files, the records that the chat has, and those that no chat gets.
    pub(super) settled: BTreeMap<&'static str, Tally>,
    /// Whether there are other records too.
    pub(super) has_news: bool,
}

impl Survey {
    pub(super) fn new(
        records: impl Iterator<Item = Saved>,
        has_ids: bool,
        here: &mut Here,
        comeback: &Comeback,
    ) -> Result<Self, Failure> {
        let mut survey = Self { has_ids, ..Self::default() };
        for mut saved in records {
            survey.handles.note(&saved, has_ids);
            let found = here.records.find_saved(&saved)?;
            if found.is_none() && !comeback.amend(&mut saved)? {
                let tally = survey.settled.entry(saved.place.file).or_default();
                tally.omit(saved.place, saved.old.operation.wire_name(), comeback.omission(&saved));
                continue;
            }
            for index in saved.old.operation.handler_mut().references_mut() {
                survey.referenced.set(&index.to_be_bytes(), 0)?;
            }
            let mut meaning = survey.identify(&saved);
            survey.note_participants(&mut saved.old.operation, &meaning);
            // What the chat has for a supplement may be the login of somebody else.
            let copy = found.filter(|_| saved.old.operation.supplement_number().is_none());
            survey.recognize(&meaning, copy, here, comeback);
            survey.count(&saved, &meaning, found);
            survey.vanished.note(&saved, &meaning, found);
            if let Some(found) = found {
                survey.judge.share(&saved, found, here)?;
            }
            if survey.why_void(&meaning).is_some()
                || found.is_none() && !survey.admits(&saved, &mut meaning, here, comeback)?
                || !survey.fit_scheduled(&mut saved.old.operation)
            {
                continue;
            }
            if let Operation::ScheduleMessage(_) = saved.old.operation {
                survey.scheduled.insert(saved.index);
            }
            if found.is_none() {
                survey.required_version = survey.required_version.max(saved.old.operation.required_version());
            }
            if meaning.frees_a_name() {
                survey.referenced.set(&saved.index.to_be_bytes(), 0)?;
            }
            survey.add(&saved, &meaning, found.map(|found| found.index), here);
        }
        for (pair, index) in std::mem::take(&mut survey.last_seen) {
            survey.last_traces.entry(index).or_default().push(pair);
        }
        for id in std::mem::take(&mut survey.pending_in).into_values().flatten() {
            survey.party(id).is_pending = true;
        }
        survey.set_handles_apart();
        survey.assign_names(here);
        survey.find_introductions(here)?;
        Ok(survey)
    }

    /// The login by which an earlier import has listed an author is no stranger's. It proves too little for private data.
    fn find_introductions(&mut self, here: &Here) -> Result<(), Failure> {
        for party in self.parties.values_mut().filter(|it| it.has_written && !it.is_listed && !it.is_private)
        {
            let (id, import) = party.introduction(NameKind::User);
            party.known_at.extend(here.records.find_imported(id, &import)?.map(|found| found.index));
        }
        Ok(())
    }

    fn count(&mut self, saved: &Saved, meaning: &Meaning, found: Option<Found>) {
        let omission = self.why_void(meaning);
        let tally = self.settled.entry(saved.place.file).or_default();
        match (found, omission) {
            (Some(_), _) => tally.count(saved.place, Ok(false)),
            (None, Some(why)) => tally.omit(saved.place, saved.old.operation.wire_name(), why),
            (None, None) => self.has_news = true,
        }
    }

    fn note_participants(&mut self, operation: &mut Operation, meaning: &Meaning) {
        // The mentions are the last names of an operation.
        let mentioned = operation.handler_mut().mentioned_mut().map_or(0, |names| names.len());
        for named in &meaning.named[..meaning.named.len() - mentioned] {
            self.parties.entry((named.kind, named.id)).and_modify(|party| party.takes_part = true);
        }
    }

    /// A handle is neither reserved nor deleted. One that has ended has a placeholder until the record that ends it.
    fn set_handles_apart(&mut self) {
        let given: HashSet<_> = self.handles.all().collect();
        for (&(kind, id), party) in &mut self.parties {
            // Only mentions are left of the handle of a deleted channel.
            let is_orphan = self.has_ids && party.is_deleted && !party.takes_part;
            if kind == NameKind::User && (given.contains(&id) || is_orphan) {
                let name = if party.is_deleted {
                    format!("{} {id}", Name::DELETED_USER)
                } else {
                    party.name.display.clone()
                };
                *party =
                    Party { name: Names::default().give(kind, &name), is_handle: true, ..Party::default() };
            }
        }
    }

    /// Drops a reference to a scheduled message that does not arrive. Returns false if nothing is left to do then.
    pub(super) fn fit_scheduled(&self, operation: &mut Operation) -> bool {
        if let Operation::ScheduleMessage(scheduled) = operation {
            scheduled.0.target.take_if(|replaced| !self.scheduled.contains(replaced));
        }
        !matches!(operation, Operation::Unschedule(it) if !self.scheduled.contains(&it.target))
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

    /// Makes a party of each user and channel that a record names.
    pub(super) fn identify(&mut self, saved: &Saved) -> Meaning {
        let ids = saved.ids(self.has_ids);
        let author = saved.old.author.as_deref().unwrap_or_default();
        Meaning::with_ids(author, &saved.old.operation, |position, kind, name| {
            let next = self.numbers.len() as Index + 1;
            let numbered = || *self.numbers.entry((kind, name.to_owned())).or_insert(next);
            let id = ids.get(position).copied().unwrap_or_else(numbered);
            let party = self.parties.entry((kind, id)).or_insert_with(|| Party {
                name: Name { display: name.to_owned(), key: String::new() },
                ..Party::default()
            });
            party.is_deleted |= kind == NameKind::User && name == Name::DELETED_USER && !party.is_handle;
            id
        })
    }

    /// Why a record is left out whatever follows it, if it is.
    pub(super) fn why_void(&self, meaning: &Meaning) -> Option<Omission> {
        if meaning.effects.is_obsolete {
            return Some(Omission::Replaced);
        }
        // Without ids, all deleted accounts are one, which is deleted at the end. Nor has such a backup anything that a logout ends.
        let needs_ids =
            deleted_account(meaning).is_some() || meaning.decision(ConflictKey::Sessions).is_some();
        (needs_ids && !self.has_ids).then_some(Omission::LacksIds)
    }

    fn party(&mut self, id: PartyId) -> &mut Party {
        self.parties.entry(id).or_default()
    }

    /// Notes which of a record's users are this chat's own.
    fn recognize(&mut self, meaning: &Meaning, found: Option<Found>, here: &Here, comeback: &Comeback) {
        for user in meaning.named.iter().filter(|it| it.kind == NameKind::User && !it.name.is_empty()) {
            let party = self.party((user.kind, user.id));
            if party.own.is_none() {
                party.own = comeback.user_here(user.id, &party.name.display).cloned();
            }
        }
        let login = found.and_then(|found| here.logins.get(&found.index));
        if let Some(login) = login.filter(|login| login.user.name == Name::DELETED_USER) {
            self.party((NameKind::User, meaning.last_user().id)).own = Some(login.user.clone());
        }
    }

    /// Whether the chat's decisions let in a record that it lacks.
    fn admits(
        &mut self,
        saved: &Saved,
        meaning: &mut Meaning,
        here: &mut Here,
        comeback: &Comeback,
    ) -> Result<bool, Failure> {
        if meaning.channel().is_some_and(|it| self.parties[&(it.kind, it.id)].is_still_private()) {
            meaning.make_private();
        }
        let id_here = |it: &Named| {
            let id = (it.kind, it.id);
            Some((id, self.parties.get(&id)?.id_here(it.kind, meaning, here)?))
        };
        let ids = meaning.named.iter().filter_map(id_here).collect();
        let is_returning = comeback.was_here(saved)?;
        let is_admitted = self.judge.admits(&Case { saved, meaning, ids, is_returning }, here)?;
        if let Some(user) = deleted_account(meaning) {
            self.party(user).is_spared = !is_admitted;
        }
        if let Some((Origin::Alias, alias)) = meaning.effects.introduced.filter(|_| !is_admitted) {
            // A later rename may return to this name without introducing it, so it can still clash.
            self.add_introduction(saved, meaning, None, here);
            self.party((NameKind::Channel, alias)).is_pending = true;
        }
        Ok(is_admitted)
    }

    /// `found` is the index that the record has in the chat.
    fn add(&mut self, saved: &Saved, meaning: &Meaning, found: Option<Index>, here: &Here) {
        let (author, mut named) = parties_of(meaning);
        named.retain(|id| !self.parties[id].is_gone_at(saved.index));
        if meaning.effects.has_loose_names {
            for id in named.drain(..).filter(|id| id.0 == NameKind::User) {
                self.party(id).is_pending |= found.is_none();
            }
        }
        if meaning.deletes_a_channel() {
            let channel = self.party(named[0]);
            channel.has_deletion = true;
            channel.is_pending = false;
            self.pending_in.remove(&named[0]);
            return;
        }
        self.add_introduction(saved, meaning, found, here);
        self.add_access(saved, meaning, found);
        if meaning.decision(ConflictKey::Visibility).is_some() {
            let channel = self.party(named[0]);
            channel.is_made_public = true;
            channel.becomes_public = here.channel(&channel.name.display).is_some_and(|it| !it.is_public);
        }
        self.involve(saved, meaning, author, &named, found);
    }

    fn add_introduction(&mut self, saved: &Saved, meaning: &Meaning, found: Option<Index>, here: &Here) {
        let Some((origin, id)) = meaning.effects.introduced else { return };
        let id = (origin.kind(), id);
        if origin == Origin::Hook {
            self.hooks.insert(id);
        } else if origin.is_login() && self.hooks.remove(&id) {
            self.takeovers.insert(saved.index, id);
        }
        let party = self.party(id);
        party.is_listed = true;
        // Repeated single sign-ons would grow with the years.
        let is_repeated = origin == Origin::SignOn && !party.known_at.is_empty();
        party.known_at.extend(found.filter(|index| !is_repeated || here.logins.contains_key(index)));
        if origin.kind() == NameKind::Channel {
            // No other channel of this chat may have a later name either.
            party.is_private = origin != Origin::PublicChannel;
            party.alias_of = meaning.channel().map(|it| (it.kind, it.id)).filter(|channel| *channel != id);
        } else {
            party.has_password |= !matches!(origin, Origin::Login | Origin::Invitation);
            party.has_new_login |= found.is_none() && origin != Origin::Hook;
        }
    }

    /// Notes a password, a deactivation or the deletion of an account.
    fn add_access(&mut self, saved: &Saved, meaning: &Meaning, found: Option<Index>) {
        if meaning.effects.has_password {
            let party = self.party((NameKind::User, meaning.author().id));
            party.known_at.extend(found);
            party.has_password = true;
            party.expelled_at = None;
        }
        let deactivation =
            meaning.decision(ConflictKey::Activation).filter(|it| it.merge_rule == MergeRule::Revoke);
        if let Some(user) = deactivation.and_then(|it| it.thing.user) {
            self.party((NameKind::User, user)).expelled_at = Some(saved.index);
        }
        if let Some(user) = deleted_account(meaning) {
            let party = self.party(user);
            party.is_deleted = true;
            party.has_deletion = true;
            party.deleted_at = Some(saved.index);
        }
    }

    /// Notes what a record means for each of its users and channels.
    fn involve(
        &mut self,
        saved: &Saved,
        meaning: &Meaning,
        author: Option<PartyId>,
        named: &[PartyId],
        found: Option<Index>,
    ) {
        let channel = named.iter().find(|id| id.0 == NameKind::Channel).copied();
        let private = channel.filter(|id| self.parties[id].is_private);
        let is_secret = private.is_some_and(|id| self.parties[&id].is_still_private());
        let is_authenticated = saved.provenance.as_ref().is_some_and(|provenance| provenance.authenticated);
        let gives_rights = meaning.effects.is_confidential || meaning.makes_a_channel() && is_authenticated;
        // These give nobody anything, and earlier releases left some out, so a chat may lack them for ever.
        let is_removal = matches!(
            saved.old.operation,
            Operation::Ban(Ban { channel: None, .. }) | Operation::DeleteMessage(_)
        );
        let mut things =
            meaning.effects.decisions.iter().map(|it| &it.thing).chain(&meaning.effects.required);
        let is_by_a_member = things
            .any(|it| it.conflict_key == ConflictKey::Membership && it.user == Some(meaning.author().id));
        // A deletion may name the author of a private message, who need never have logged in.
        let needs_names = !matches!(saved.old.operation, Operation::DeleteMessage(_));
        for &id in author.iter().chain(named) {
            let needs_stand_in = self.parties[&id].is_deleted_here();
            match channel {
                _ if found.is_some() || is_removal && !needs_stand_in => {}
                Some(channel) => _ = self.pending_in.entry(channel).or_default().insert(id),
                None => self.party(id).is_pending = true,
            }
            let party = self.party(id);
            party.has_written |= Some(id) == author && saved.old.operation.text().is_some();
            party.is_referred_to |=
                needs_names && named.contains(&id) || is_by_a_member || private.is_some() && gives_rights;
            party.is_private |= id.0 == NameKind::User && (gives_rights || is_secret || party.is_deleted);
            if let (Some(channel), true) = (private, party.is_deleted) {
                self.last_seen.insert((channel, id), saved.index);
            }
        }
    }

    /// A deleted account gets a name of its own until the restore deletes it again.
    fn assign_names(&mut self, here: &Here) {
        let taken: HashSet<String> = self.parties.values().map(|party| party.name.display.clone()).collect();
        for (&(kind, id), party) in self.parties.iter_mut().filter(|(_, party)| !party.is_handle) {
            let mut name = party.name.display.clone();
            if party.is_deleted {
                name = format!("{} {id}", Name::DELETED_USER);
                while taken.contains(&name) {
                    name.push('0');
                }
            }
            let stand_in = format!("{} ex {id}", Name::DELETED_USER);
            if party.is_deleted_here()
                && (party.is_pending || here.user(&stand_in).is_some_and(|it| it.is_restored_bot))
            {
                name = stand_in;
            } else if let Some(account) = party.account(here) {
                name.clone_from(&account.name);
            }
            party.name = self.names.give(kind, &name);
        }
    }

    /// The reasons why restoring would give somebody what is another's, one sentence each, with the kind of name that must be freed.
    pub(super) fn clashes(&self, here: &Here) -> Vec<(Option<NameKind>, String)> {
        let mut logins: HashMap<String, Vec<_>> = HashMap::new();
        for (index, login) in &here.logins {
            logins.entry(names::key(&login.user.name)).or_default().push((index, login.is_invited));
        }
        let clash = |(&(kind, _), party): (&PartyId, &Party)| {
            let (Name { display, key }, is_new) = (&party.name, party.known_at.is_empty());
            match kind {
                NameKind::Channel => {
                    let namesake = here.channels.get(key)?;
                    let renamed =
                        party.alias_of.and_then(|id| here.id_of(kind, &self.parties[&id].name.display));
                    let is_same = renamed.is_some() && renamed == namesake.alias_of;
                    (is_new && !is_same && (!namesake.is_public || party.is_private)).then(|| {
                        format!("this chat has another channel {display:?}, and one of the two is private")
                    })
                }
                NameKind::User => {
                    let mut others =
                        logins.get(key)?.iter().filter(|(index, _)| !party.known_at.contains(index));
                    let is_taken = others.any(|(_, is_invited)| is_new || !is_invited);
                    (party.needs_lock() && is_taken)
                        .then(|| format!("this chat has another account {display:?}"))
                }
            }
        };
        let open = self.parties.iter().filter(|(_, party)| party.is_pending && !party.is_settled());
        let describe = |it @ (&(kind, _), party): (&PartyId, &Party)| {
            let name = &party.name.display;
            if kind == NameKind::User && here.user(name).is_some_and(|user| user.is_handle) {
                let remedy = "change or remove it in its channel, and import again";
                return Some((
                    None,
                    format!("this chat has the handle {name:?}, which is an account in the backup: {remedy}"),
                ));
            }
            Some((Some(kind), clash(it)?))
        };
        open.filter_map(describe).collect()
    }
}

fn deleted_account(meaning: &Meaning) -> Option<PartyId> {
    Some((NameKind::User, meaning.ended(ConflictKey::Existence)?.user?))
}
