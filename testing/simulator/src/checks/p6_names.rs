//! P6: a name has one owner.

use std::collections::{HashMap, HashSet};

use papo_protocol::log::{Index, Name, NameKind};
use papo_protocol::operation::Field;
use papo_protocol::wire::names;
use papo_protocol::{Operation, Outcome, Record};

use super::{Check, broken};

const P: &str = "P6 unique names";

/// The index at which each name was taken.
#[derive(Clone, Debug, Default)]
pub struct Names {
    winners: HashMap<(NameKind, String), Index>,
    /// The later names of each channel, by its first one.
    aliases: HashMap<String, Vec<String>>,
    /// The names of hooks, which share one account with later hooks of that name, but with nobody else.
    of_hooks: HashSet<String>,
}

impl Names {
    /// Records an operation that took effect.
    ///
    /// # Errors
    /// If it takes a name that is taken already.
    pub fn took_effect(&mut self, record: &Record) -> Check {
        if let Operation::RenameChannel(rename) = &record.operation {
            let aliases = self.aliases.entry(rename.channel.display().to_owned()).or_default();
            aliases.extend(rename.name.as_ref().map(|name| name.display().to_owned()));
        }
        if let Operation::CreateHook(hook) = &record.operation
            && !self.of_hooks.insert(names::key(hook.name.display()))
        {
            return Ok(());
        }
        // A handle can be given again, and its name is freed as silently as that of a hook.
        if let Operation::SetHandle(set) = &record.operation
            && set.handle.as_ref().is_some_and(|handle| !self.of_hooks.insert(names::key(handle.display())))
        {
            return Ok(());
        }
        let mut operation = record.operation.clone();
        let user = matches!(operation, Operation::Login(_)).then_some((NameKind::User, &*record.from));
        let taken = operation.fields_mut().into_iter().filter_map(|part| match part {
            Field::NewName(kind, _, name) => Some((kind, names::key(name.display()))),
            Field::ExistingName(..) | Field::Text(..) | Field::Hash(_) | Field::InvitationGrant(_) => None,
        });
        for name in taken.chain(user.map(|(kind, name)| (kind, names::key(name)))) {
            if let Some(first) = self.winners.insert(name.clone(), record.index) {
                let (kind, name) = name;
                let sentence = format!("{kind:?} {name} has two winners, at {first} and at {}", record.index);
                return broken(P, sentence);
            }
        }
        Ok(())
    }

    /// Frees all names of a deleted channel.
    pub fn give_back_channel(&mut self, channel: &str) {
        for name in
            self.aliases.remove(channel).unwrap_or_default().iter().map(String::as_str).chain([channel])
        {
            self.winners.remove(&(NameKind::Channel, names::key(name)));
        }
    }

    /// Frees the names of hooks for which `has_ended` holds.
    pub fn give_back_ended_hooks(&mut self, has_ended: impl Fn(&Name) -> bool) {
        for key in self.of_hooks.extract_if(|key| has_ended(&Name { display: key.clone(), key: key.clone() }))
        {
            self.winners.remove(&(NameKind::User, key));
        }
    }

    /// Frees the name of a deleted account.
    pub fn give_back(&mut self, user: &str) {
        self.of_hooks.remove(&names::key(user));
        self.winners.remove(&(NameKind::User, names::key(user)));
    }
}

/// Checks the outcome of a request for a name that no other client asks for.
///
/// # Errors
/// If it was refused.
pub fn free(name: &str, outcome: Outcome) -> Check {
    if outcome != Outcome::Done {
        return broken(P, format!("the name {name} was refused ({outcome:?}), and nobody else asked for it"));
    }
    Ok(())
}

/// Reports a client whose request for a name of its own was refused.
///
/// # Errors
/// Always.
pub fn free_for(name: &str, failure: &impl std::fmt::Debug) -> Check {
    broken(P, format!("what was asked of {name}, which is one client's own, was refused: {failure:?}"))
}

#[cfg(test)]
mod tests {
    use papo_protocol::Refusal;
    use papo_protocol::operation::{CreateChannel, Login};

    use super::super::testing::{record, sentence};
    use super::*;

    #[test]
    fn a_free_name_that_is_refused_is_found() {
        assert_eq!(free("ana", Outcome::Done), Ok(()));
        let refused = sentence(free("ana", Outcome::Refused(Refusal::UserExists)));
        assert!(refused.contains("the name ana was refused"), "{refused}");
    }

    #[test]
    fn two_owners_of_one_name_are_found() {
        let mut names = Names::default();
        assert_eq!(names.took_effect(&record(3, "Ana", Login::default())), Ok(()));
        assert_eq!(
            names.took_effect(&record(4, "Ana", CreateChannel { private: false, channel: "ana".into() })),
            Ok(())
        );
        let two = sentence(names.took_effect(&record(8, "ana", Login::default())));
        assert_eq!(two, "P6 unique names: User ana has two winners, at 3 and at 8");
        let two = sentence(names.took_effect(&record(
            9,
            "bia",
            CreateChannel { private: false, channel: "Ana".into() },
        )));
        assert!(two.contains("Channel ana has two winners, at 4"), "{two}");
    }
}
