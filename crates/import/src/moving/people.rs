//! Gives each person of the export an account.

use std::collections::{HashMap, HashSet};

use papo_import_formats::records::Account;
use papo_import_formats::{Person, PersonId, Role};
use papo_markup::Crowd;
use papo_protocol::Operation;
use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::{
    CreateBot, Deactivate, ImportMark, Provision, SetDisplayName, SetEmail, SetGuest,
};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::names;
use papo_service::Failure;
use papo_service::stage::Stage;

use super::Run;
use super::acquaintances::{Acquaintance, Acquaintances, shared_addresses};
use super::report::Kind;
use super::writer::{act, mark};
use crate::here::{Link, User};
use crate::names::Names;

/// The account of a person.
pub(super) struct Resident {
    pub(super) account: Account,
    /// Earlier records of the person are under another account, if there are any.
    pub(super) since: Index,
    /// Whether an import has made it.
    pub(super) is_made: bool,
    pub(super) is_active: bool,
}

/// In the order of the export; `None` for an account that was deleted here.
pub(super) type People = [Option<Resident>];

impl Run<'_> {
    pub(super) fn import_people(&mut self) -> Result<Vec<Option<Resident>>, Failure> {
        let job = self.job;
        let shared = shared_addresses(&job.export.contents.people);
        let mut mapped = self.mapped_accounts()?;
        let doubtful = self.recognise(&mut mapped, &shared);
        let links = self.choose_accounts(mapped);
        let last = self.here.last;
        let new = links.iter().flatten().filter(|link| link.is_made && link.since > last);
        self.writer.reserve(&new.map(|link| &link.name).collect::<Vec<_>>())?;
        let opens_channels = self.opens_channels();
        let mut people = Vec::new();
        let mut stage = Stage::new("making accounts", "people").with_total(links.len() as u64);
        for (person, link) in job.export.contents.people.iter().zip(links) {
            stage.advance();
            if link.is_none() {
                self.report.notes.left_out.add("people whose account was deleted here", "");
            }
            let mut person = person.clone();
            person.is_deactivated |= doubtful.contains(&people.len());
            // Release 0.3.0 made the channels private instead, and a second import must not change its accounts.
            if person.is_teamless && (opens_channels || link.as_ref().is_some_and(|it| it.since > last)) {
                person.role = Role::Guest;
            }
            if person.email.take_if(|email| shared.contains(&email.to_ascii_lowercase())).is_some() {
                let what = "e-mail addresses that several people have, so that each needs an invitation";
                self.report.notes.left_out.list(what, &person.name);
            }
            people.push(link.map(|link| self.settle(&person, link)).transpose()?);
        }
        self.writer.flush().map(|()| people)
    }

    /// Adds the people who have an account here to `mapped`. Returns those who may have one, and so get no second active one.
    fn recognise(
        &mut self,
        mapped: &mut HashMap<PersonId, Name>,
        shared: &HashSet<String>,
    ) -> HashSet<PersonId> {
        let (job, here) = (self.job, &self.here);
        let people = &job.export.contents.people;
        let link = |person: &Person| here.moved.links.get(&job.id("person", &person.key));
        let taken = people.iter().filter_map(link).map(|link| &link.name).chain(mapped.values());
        let acquaintances = Acquaintances::new(here, &taken.map(|name| name.key.clone()).collect());
        let mut doubtful = HashSet::new();
        for (position, person) in people.iter().enumerate() {
            let is_new =
                link(person).is_none() && !here.moved.marks.contains_key(&job.id("person", &person.key));
            // An import that has stopped may have made the account, but not completed it.
            let is_incomplete = link(person)
                .filter(|link| link.is_made)
                .and_then(|link| here.users.get(&link.name.key))
                .is_some_and(|user| user.email.is_none() && !user.is_claimed);
            let is_shared = person.email.as_ref().is_some_and(|it| shared.contains(&it.to_ascii_lowercase()));
            if is_shared || mapped.contains_key(&position) || !is_new && !is_incomplete {
                continue;
            }
            match acquaintances.find(person) {
                Some(Acquaintance::Same(user)) if is_new => {
                    let what = "people who get the account that has their address here";
                    self.report.notes.changed.list(what, &format!("{} → {}", person.name, user.name));
                    mapped.insert(position, Name { display: user.name.clone(), key: names::key(&user.name) });
                }
                Some(Acquaintance::Same(user) | Acquaintance::Doubtful(user)) => {
                    let what = "people whose new account is deactivated, because one here may be theirs";
                    self.report.warnings.list(what, &format!("{} ({})", person.name, user.name));
                    doubtful.insert(position);
                }
                None => {}
            }
        }
        doubtful
    }

    /// Writes nothing, so that a wrong table changes nothing.
    fn choose_accounts(&mut self, mut mapped: HashMap<PersonId, Name>) -> Vec<Option<Link>> {
        let (job, since) = (self.job, self.here.last + 1);
        let people = &job.export.contents.people;
        // An account `all` would get every `@all`.
        let crowds: Vec<_> =
            people.iter().map(|it| names::key(&it.name)).filter(|it| Crowd::of(it).is_some()).collect();
        let mut names = Names::beside(NameKind::User, self.here.users.keys().chain(&crowds));
        names.keep_for_later(NameKind::User, people.iter().map(|it| &it.name));
        let by_address: HashMap<_, _> =
            self.here.users.values().filter_map(|user| Some((user.email.as_ref()?, &user.name))).collect();
        // Of two equal names, that of somebody who will log in stays as it is.
        let mut order: Vec<_> = people.iter().enumerate().collect();
        order.sort_by_key(|(_, it)| (it.role == Role::Outsider, it.is_deactivated, it.role == Role::Bot));
        let mut links = vec![None; people.len()];
        for (position, person) in order {
            let id = job.id("person", &person.key);
            links[position] = match (mapped.remove(&position), self.here.moved.links.get(&id)) {
                (Some(name), link) if link.is_none_or(|link| link.name.key != name.key) => {
                    if let Some(link) = link {
                        let what = "people of the table whose earlier messages stay with another account";
                        self.report.warnings.list(what, &link.name.display);
                    }
                    Some(Link { name, since, is_made: false })
                }
                (_, None) if !self.here.moved.marks.contains_key(&id) => {
                    let namesake =
                        self.here.user(&person.name).filter(|user| !user.is_handle).map(|user| &user.name);
                    let address = person.email.as_ref().map(|email| email.to_ascii_lowercase());
                    if let Some(other) = address.and_then(|it| by_address.get(&it).copied()).or(namesake) {
                        let what = "people who get a new account, although one here has their name or address \
                                    (--people gives them that one)";
                        self.report.warnings.list(what, &format!("{} ({other})", person.name));
                    }
                    Some(Link { name: names.take(NameKind::User, &person.name), since, is_made: true })
                }
                (_, link) => link.cloned(),
            };
        }
        links
    }

    fn mapped_accounts(&mut self) -> Result<HashMap<PersonId, Name>, Failure> {
        let Some(table) = &self.job.table else { return Ok(HashMap::new()) };
        if table.accounts.is_empty() {
            let what = "table of people that gives nobody an account: it has only a header, or no row with both a person of \
                        this export and an account";
            self.report.warnings.add(what, "");
        }
        for row in &table.unknown {
            self.report.warnings.list("rows of the table that name nobody in this export", row);
        }
        let (mut mapped, mut errors) = (HashMap::new(), Vec::new());
        for (person, account) in &table.accounts {
            let (key, id) =
                (names::key(account), self.job.id("person", &self.job.export.contents.people[*person].key));
            match self.here.users.get(&key) {
                // The same table may come again, and the name may be somebody else's by now.
                _ if self.here.moved.mapped.contains(&id) && !self.here.moved.links.contains_key(&id) => {}
                Some(user) if user.is_handle => {
                    errors.push(format!("{account:?} is the handle of a channel, and no account"));
                }
                Some(user) if user.is_protected => {
                    mapped.insert(*person, Name { display: user.name.clone(), key });
                }
                Some(_) => {
                    errors.push(format!("{account:?} has no password, so anybody could read its messages"));
                }
                None if self.report.unreached.is_some() => {
                    mapped.insert(*person, Name { display: account.clone(), key });
                }
                None => errors.push(format!("this chat has no account {account:?}")),
            }
        }
        if errors.is_empty() {
            return Ok(mapped);
        }
        Err(Failure::failed(format!("the table of people: {}\nNothing was imported.", errors.join("; "))))
    }

    fn settle(&mut self, person: &Person, Link { name, since, is_made }: Link) -> Result<Resident, Failure> {
        let (id, account) = (self.job.id("person", &person.key), NameRef::from(name.clone()));
        let mut user = self.here.users.get(&name.key).cloned().unwrap_or_default();
        if since > self.here.last {
            user.is_bot |= is_made && person.role == Role::Bot;
            if !is_made {
                self.writer.step(act(None, ImportMark { user: Some(account), ..mark(id) }))?;
            } else if user.is_bot {
                self.writer.make(id, act(None, CreateBot { name: account }))?;
            } else {
                let provision =
                    Provision { name: account, user_name: None, external_id: None, attributes: None };
                self.writer.make(id, act(None, provision))?;
            }
        }
        if is_made && user.has_other_address(person) {
            self.report.warnings.list("people whose account has another address here", &name.display);
        }
        if is_made && !user.is_claimed {
            self.complete(person, &name, &mut user)?;
        } else if person.role == Role::Guest && user.is_guest.is_none() && user.waits_for_its_person() {
            // A directory knows no guests.
            user.is_guest = Some(true);
            self.writer
                .step(act(None, SetGuest { user: name.clone().into(), until: None, remove: false }))?;
        }
        let role = match (user.is_bot, user.is_guest) {
            (true, _) => Role::Bot,
            (false, Some(true)) => Role::Guest,
            (false, _) => Role::Member,
        };
        let is_active = user.is_deactivated != Some(true);
        self.here.users.insert(name.key.clone(), User { name: name.display.clone(), ..user });
        let resident = Resident { account: Account { name, role }, since, is_made, is_active };
        self.tell_of(person, &resident);
        Ok(resident)
    }

    /// Sets what nobody has decided yet. The address comes last, because it lets the person in.
    fn complete(&mut self, person: &Person, name: &Name, state: &mut User) -> Result<(), Failure> {
        let (user, is_outsider) = (|| NameRef::from(name.clone()), person.role == Role::Outsider);
        if (is_outsider || person.role == Role::Guest) && state.is_guest.is_none() && !state.is_bot {
            state.is_guest = Some(true);
            self.writer.step(act(None, SetGuest { user: user(), until: None, remove: false }))?;
        }
        if (is_outsider || person.is_deactivated) && state.is_deactivated.is_none() {
            state.is_deactivated = Some(true);
            self.writer.step(act(None, Deactivate { user: user() }))?;
        }
        let shown = person.display_name.as_ref().filter(|it| **it != name.display);
        if let Some(shown) = shown.filter(|_| !state.has_had_display_name) {
            let fitting = Names::default().take(NameKind::User, shown).display;
            if fitting != *shown {
                self.report.notes.changed.add("display names that did not fit", &name.display);
            }
            let display_name = Some(fitting.into());
            self.writer.step(act(None, SetDisplayName { user: user(), display_name, display_key: None }))?;
        }
        if let Some(email) = person.email.as_deref().filter(|_| state.email.is_none() && !state.is_bot) {
            let mut operation: Operation = SetEmail { user: Some(user()), email: Some(email.into()) }.into();
            match check::operation(&mut operation, Origin::Here) {
                Ok(()) => self.writer.step(act(None, operation))?,
                Err(_) => {
                    self.report.notes.left_out.list("e-mail addresses that are not valid", &name.display);
                }
            }
        }
        Ok(())
    }

    fn tell_of(&mut self, person: &Person, resident: &Resident) {
        let (report, name) = (&mut self.report, &resident.account.name.display);
        let kind = if person.is_listed { Kind::People } else { Kind::Placeholders };
        report.count(kind, if resident.is_made { resident.since } else { 0 });
        if *name != person.name {
            report.notes.changed.list("people with another name here", &format!("{} → {name}", person.name));
        }
        let is_new = resident.is_made && report.is_new(resident.since);
        match (person.role, resident.is_active, person.is_deactivated) {
            (Role::Outsider, false, _) => {
                report
                    .notes
                    .changed
                    .list("people from outside the team, who are deactivated guests here", name);
            }
            (_, true, true) => report.warnings.list("people who are deactivated there, but not here", name),
            (_, false, false) => report.warnings.list("people who are deactivated here, but not there", name),
            (_, true, _) if person.is_teamless => {
                let what = if resident.account.role == Role::Guest {
                    "people who were in no team, and are guests here, so that they read no public channel (an administrator \
                     can make them members)"
                } else {
                    "people who were in no team, but are members here, and can read every public channel (an administrator \
                     can make them guests)"
                };
                report.warnings.list(what, name);
            }
            (Role::Member | Role::Admin, true, _) if resident.account.role == Role::Guest => {
                report.warnings.list("people who are members there, but guests here", name);
            }
            (Role::Guest, true, _) if resident.account.role != Role::Guest => {
                report.warnings.list("people who are guests there, but members here", name);
            }
            (Role::Guest, true, _) if is_new => report.warnings.add(
                "guests, who can still read public channels if they reach the proxy or can register",
                name,
            ),
            (Role::Admin, true, _) if is_new => report.notes.changed.list(
                "administrators who are members here, until `papo role NAME admin` appoints them",
                name,
            ),
            _ => {}
        }
    }
}
