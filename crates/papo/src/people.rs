//! `papo people` and `role`: who has an account, and who administers the chat.
//!
//! They ask a servidor directly, which requires an operator's key.

use std::collections::HashMap;
use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use clap::ValueEnum;
use papo_protocol::Refusal;
use papo_protocol::operation::{SetGuest, SetRole};
use papo_protocol::query::{self, Person, QueryReply};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::Body;
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::{Value, json};

use crate::operator::{Operator, Servidores, about_account, checked, unexpected};

/// List the accounts of people and bots, with their roles
///
/// Deactivated accounts are listed too. Deleted accounts are not, because their names are erased. `papo tokens` lists
/// the webhooks.
#[derive(clap::Parser)]
#[command(name = "papo people", version)]
pub(crate) struct People {
    /// Print JSON instead of a table
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    servidores: Servidores,
}

/// Make somebody an administrator, or take those rights away
///
/// This can dismiss any administrator, even the last one. No other administrator can dismiss one whom it appoints.
#[derive(clap::Parser)]
#[command(name = "papo role", version)]
pub(crate) struct Role {
    /// The name of the account, as `papo people` shows it
    name: String,
    /// Its role from now on
    role: RoleName,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(Clone, Copy, PartialEq, Eq, ValueEnum)]
enum RoleName {
    /// Can invite and deactivate people, and delete messages
    Admin,
    /// Has no special rights, and is no guest
    Member,
}

impl Settings for People {}
impl Settings for Role {}

pub(crate) fn people(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<People>| -> Result<(), Failure> {
        let People { json, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let people = all_pages(|page| operator.send(Body::read(page)))?;
        let suspended = suspensions(&mut operator)?;
        let text =
            if json { format!("{:#}", as_json(&people, &suspended)) } else { table(&people, &suspended) };
        print_line(stdout(), text.trim_end());
        Ok(())
    })
}

pub(crate) fn role(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Role>| -> Result<(), Failure> {
        let Role { name, role, servidores } = boot.settings;
        let admin = role == RoleName::Admin;
        let operation = checked(SetRole { user: name.as_str().into(), admin })?;
        let mut operator = Operator::new(&boot.context, servidores)?;
        if !admin && find(&mut operator, &name)?.is_some_and(|person| person.guest) {
            operator.write(
                checked(SetGuest { user: name.as_str().into(), until: None, remove: true })?,
                |_| None,
            )?;
        }
        operator.write(operation, |refusal| match refusal {
            Refusal::NoPassword => Some(format!(
                "{name} has no password, which an administrator needs. They can set one with /password, or use an invitation \
                 from `papo invite --admin NAME`"
            )),
            Refusal::Denied => Some(format!("{name} is a bot, or is deactivated, or is a guest")),
            _ => Some(about_account(&name, refusal)),
        })?;
        println!("{name} is {}.", if admin { "an administrator" } else { "a member, and no administrator" });
        Ok(())
    })
}

/// Returns the account with this name.
pub(crate) fn find(operator: &mut Operator, name: &str) -> Result<Option<Person>, Failure> {
    // A servidor of release 0.5.0 ignores `only`, and lists everybody.
    let people =
        all_pages(|page| operator.send(Body::read(query::People { only: Some(name.into()), ..page })))?;
    let key = names::key(name);
    Ok(people.into_iter().find(|person| names::key(&person.user) == key))
}

pub(crate) fn all_pages(
    mut ask: impl FnMut(query::People) -> Result<Result<Answer, Refusal>, Failure>,
) -> Result<Vec<Person>, Failure> {
    let (mut people, mut after) = (Vec::new(), None);
    loop {
        let answer =
            ask(query::People::after(after))?.map_err(|refusal| Failure::failed(refusal.english()))?;
        let Answer::Read(QueryReply::People(page)) = answer else { return Err(unexpected()) };
        after = page.next;
        people.extend(page.people);
        if after.is_none() {
            return Ok(people);
        }
    }
}

/// What recoveries have suspended, by the names of the accounts.
type Suspensions = HashMap<String, query::Suspension>;

fn suspensions(operator: &mut Operator) -> Result<Suspensions, Failure> {
    let (mut all, mut request) = (Suspensions::new(), query::ListSuspensions::default());
    if !operator.offers("suspensions")? {
        return Ok(all);
    }
    loop {
        let QueryReply::ListSuspensions(page) = operator.get(request.clone())? else {
            return Err(unexpected());
        };
        request.after = page.next;
        all.extend(page.suspensions.into_iter().map(|it| (it.user.clone(), it)));
        if request.after.is_none() {
            return Ok(all);
        }
    }
}

fn role_of(person: &Person) -> &'static str {
    if person.admin {
        "admin"
    } else if person.guest {
        "guest"
    } else {
        "member"
    }
}

/// Unlike on the wire, everybody has every key.
fn as_json(people: &[Person], suspended: &Suspensions) -> Value {
    let entry = |person: &Person| {
        let Person { user, display_name, by_operator, removed, bot, owner, sso, .. } = person;
        json!({
            "name": user, "display_name": display_name, "role": role_of(person), "by_operator": by_operator,
            "bot": bot, "owner": owner, "removed": removed, "sso": sso, "guest": person.guest, "guest_until": person.guest_until,
            "email": person.email, "second_factor": person.second_factor, "unclaimed": person.unclaimed,
            "address_suspended": suspended.get(user).is_some_and(|it| it.address),
            "login_suspended": suspended.get(user).is_some_and(|it| it.login),
        })
    };
    json!({ "people": people.iter().map(entry).collect::<Vec<_>>() })
}

fn table(people: &[Person], suspended: &Suspensions) -> String {
    let row = |person: &Person| {
        let suspension = suspended.get(&person.user);
        let notes = [
            person.display_name.as_ref().map(|name| format!("shown as {name:?}")),
            person.by_operator.then(|| "appointed by an operator".to_owned()),
            person.sso.then(|| "single sign-on".to_owned()),
            suspension.filter(|it| it.address).map(|_| "address suspended".to_owned()),
            suspension.filter(|it| it.login).map(|_| "single sign-on suspended".to_owned()),
            person.second_factor.then(|| "second factor".to_owned()),
            person.unclaimed.then(|| "not used yet".to_owned()),
            person.guest_until.as_ref().map(|until| format!("until {until}")),
            person.owner.as_ref().map(|owner| format!("made by {owner}")),
        ];
        let notes = notes.into_iter().flatten().collect::<Vec<_>>().join(", ");
        let kind = if person.bot { "bot" } else { "person" };
        let state = if person.removed { "deactivated" } else { "active" };
        [person.user.as_str(), role_of(person), kind, state, &notes].map(str::to_owned)
    };
    let head = ["NAME", "ROLE", "KIND", "STATE", "NOTES"].map(str::to_owned);
    columns([head].into_iter().chain(people.iter().map(row)))
}

#[cfg(test)]
mod tests {
    use papo_protocol::query::PeoplePage;

    use super::*;

    fn person(user: &str) -> Person {
        Person { user: user.to_owned(), ..Person::default() }
    }

    #[test]
    fn every_page_is_read() {
        let people = all_pages(|query::People { after, .. }| {
            let (user, next) = match after {
                None => ("ana", Some(4)),
                Some(4) => ("bia", Some(9)),
                Some(_) => ("caio", None),
            };
            let page = PeoplePage { people: vec![person(user)], next };
            Ok(Ok(Answer::Read(QueryReply::People(Box::new(page)))))
        });
        assert_eq!(people.expect("all pages come"), ["ana", "bia", "caio"].map(person));
    }

    #[test]
    fn the_table_shows_roles_bots_and_who_was_removed() {
        let people = [
            Person { admin: true, by_operator: true, display_name: Some("Ana".to_owned()), ..person("ana") },
            Person { removed: true, ..person("dora") },
            Person { guest: true, guest_until: Some("2030-01-01".to_owned()), ..person("gil") },
            Person { bot: true, owner: Some("ana".to_owned()), ..person("deploy") },
        ];
        let expected = [
            "NAME    ROLE    KIND    STATE        NOTES",
            "ana     admin   person  active       shown as \"Ana\", appointed by an operator",
            "dora    member  person  deactivated",
            "gil     guest   person  active       until 2030-01-01",
            "deploy  member  bot     active       made by ana",
        ];
        assert_eq!(table(&people, &Suspensions::new()).lines().collect::<Vec<_>>(), expected);
    }
}
