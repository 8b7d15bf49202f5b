//! What the chat has last decided about each person, so that a backup overrules nothing that is newer.

use std::collections::{HashMap, HashSet};

use papo_core::chat::operation::{Ban, Deactivate, EndGuest, Login};
use papo_core::chat::{Operation, Record};
use papo_core::clock::{Lamport, WallTime};
use papo_core::log::NameRef;
use papo_wire::names;

use crate::input::shape::Old;

/// Something of which only the last decision counts.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Matter {
    /// The password, and whether the account is active.
    Access,
    Expulsion,
    Role,
    Guest,
    Factor,
    Email,
    DirectoryEntry,
    DisplayName,
    /// Who may post in a channel.
    Posters,
    /// Whether the chat requires a second factor.
    Requirement,
}

/// All names in it are keys.
#[derive(Default)]
pub(crate) struct Decisions {
    last: HashMap<(Matter, String), (WallTime, Lamport)>,
    /// Those who are expelled by a decision of this chat. The chat of a backup may have run on without knowing it.
    expelled_here: HashSet<String>,
    /// Whether each is a guest, if this chat has decided that last.
    guests_here: HashMap<String, bool>,
}

impl Decisions {
    pub(crate) fn add(&mut self, Record { operation, from, time, clock, .. }: &Record, is_imported: bool) {
        let Some((name, matters)) = decides(operation, from) else { return };
        let key = names::key(name);
        for matter in matters {
            let last = self.last.entry((*matter, key.clone())).or_default();
            *last = (*time, *clock).max(*last);
        }
        if matters.contains(&Matter::Guest) {
            self.guests_here.remove(&key);
            self.guests_here
                .extend((!is_imported).then(|| (key.clone(), makes_guest(operation) == Some(true))));
        }
        if matters.contains(&Matter::Access) {
            self.expelled_here.remove(&key);
            self.expelled_here.extend((!is_imported && matters.contains(&Matter::Expulsion)).then_some(key));
        }
    }

    /// Whether the user may have been an administrator.
    pub(crate) fn has_had_a_role(&self, user: &str) -> bool {
        self.last.contains_key(&(Matter::Role, names::key(user)))
    }

    /// Whether a record of a backup would undo one of them.
    pub(crate) fn overrule(&self, Old { author, operation, time, clock }: &Old) -> bool {
        let author = author.as_deref().unwrap_or_default();
        let is_later =
            |matter, name: &str| self.last.get(&(matter, names::key(name))) > Some(&(*time, *clock));
        let is_expelled = |name: &str| self.expelled_here.contains(&names::key(name));
        let was_expelled = |name: &str| is_expelled(name) || is_later(Matter::Expulsion, name);
        let is_guest_here = |name: &str| self.guests_here.get(&names::key(name)).copied();
        match operation {
            Operation::SingleSignOn(_) => return false,
            Operation::Subscribe(_) => return is_expelled(author) || is_later(Matter::Access, author),
            // A new password ends no token.
            Operation::CreateToken(token) => {
                return was_expelled(author)
                    || token.bot.as_ref().is_some_and(|bot| was_expelled(bot.display()));
            }
            // The code was of another secret.
            Operation::UseCode(_) => return is_later(Matter::Factor, author),
            // The deactivation that erased the secret may be overruled, and then no code would fit.
            Operation::EnableSecondFactor(it) if it.totp().is_none() && is_later(Matter::Access, author) => {
                return true;
            }
            // This chat has a date of its own.
            Operation::EndGuest(it) if is_guest_here(it.user.display()).is_some() => return true,
            _ => {}
        }
        let Some((name, &[matter, ..])) = decides(operation, author) else { return false };
        let is_promotion = makes_guest(operation) == Some(false);
        is_later(matter, name)
            || matches!(matter, Matter::Access | Matter::Role | Matter::Factor) && was_expelled(name)
            || is_promotion && (is_guest_here(name) == Some(true) || is_later(Matter::Guest, name))
    }
}

/// Whether the operation leaves its person a guest, if it decides that.
pub(crate) fn makes_guest(operation: &Operation) -> Option<bool> {
    match operation {
        Operation::SetGuest(guest) => Some(!guest.remove),
        Operation::SetRole(role) if role.admin => Some(false),
        Operation::Login(Login { grant: Some(grant), .. }) if grant.is_admin() => Some(false),
        Operation::Login(login) => login.grant?.guest_link().map(|_| true),
        _ => None,
    }
}

/// About whom the operation decides, and what. Its main matter comes first.
fn decides<'a>(operation: &'a Operation, author: &'a str) -> Option<(&'a str, &'static [Matter])> {
    use Matter::{
        Access, DirectoryEntry, DisplayName, Email, Expulsion, Factor, Guest, Posters, Requirement, Role,
    };
    let (name, matters): (Option<&NameRef>, &[Matter]) = match operation {
        Operation::Login(Login { grant: Some(grant), .. }) if grant.is_admin() => {
            (None, &[Access, Role, Guest])
        }
        // An invitation replaces the password, even if its own hash is erased by now.
        Operation::Login(Login { hash: Some(_), .. } | Login { grant: Some(_), .. })
        | Operation::SetPassword(_) => (None, &[Access]),
        Operation::Ban(Ban { user, channel: None })
        | Operation::Deactivate(Deactivate { user })
        | Operation::EndGuest(EndGuest { user }) => (Some(user), &[Access, Expulsion, Factor]),
        Operation::Reactivate(it) => (Some(&it.user), &[Access]),
        Operation::SingleSignOn(it) if it.admin.is_some() => (None, &[Role]),
        Operation::SetRole(it) if it.admin => (Some(&it.user), &[Role, Guest]),
        Operation::SetRole(it) => (Some(&it.user), &[Role]),
        Operation::SetGuest(it) => (Some(&it.user), &[Guest]),
        Operation::EnableSecondFactor(_) => (None, &[Factor]),
        Operation::DisableSecondFactor(it) => (it.user.as_ref(), &[Factor]),
        Operation::SetEmail(it) => (it.user.as_ref(), &[Email]),
        Operation::SsoEmail(_) => (None, &[Email]),
        Operation::SetDirectoryEntry(it) => (Some(&it.user), &[DirectoryEntry]),
        Operation::SetDisplayName(it) => (Some(&it.user), &[DisplayName]),
        Operation::SetProfile(_) => (None, &[DisplayName]),
        Operation::SetAnnouncements(it) => (Some(&it.channel), &[Posters]),
        Operation::RequireSecondFactor(_) => return Some(("", &[Requirement])),
        _ => return None,
    };
    Some((name.map_or(author, NameRef::display), matters))
}
