//! Mattermost's teams and the workspaces of a Grid. Their public channels were open only to the team, but Papo has no teams.

use std::collections::{BTreeMap, BTreeSet};

use crate::builder::Builder;
use crate::{Audience, ConversationId, Error, Format, PersonId, Role, Team};

/// The people of each team, by its name.
pub(crate) type Teams = BTreeMap<String, BTreeSet<PersonId>>;

/// How many of the people outside a team are named.
const NAMED: usize = 20;

impl Builder<'_> {
    /// Marks the active people who are in no team, so that they do not close the channels of all others. Returns those others.
    pub(crate) fn restrict_teamless(&mut self, teams: &Teams) -> BTreeSet<PersonId> {
        let in_a_team: BTreeSet<_> = teams.values().flatten().collect();
        let mut everybody = BTreeSet::new();
        for (id, person) in self.contents.people.iter_mut().enumerate() {
            if person.is_deactivated || !matches!(person.role, Role::Member | Role::Admin) {
                continue;
            }
            if in_a_team.is_empty() || in_a_team.contains(&id) {
                everybody.insert(id);
            } else {
                // Mattermost lets its system administrators into every team.
                person.is_teamless = person.role != Role::Admin || self.contents.format != Format::Mattermost;
            }
        }
        everybody
    }

    /// Makes the public ones of a team's channels private if there are `outsiders`, unless the operator has chosen otherwise.
    pub(crate) fn add_team<'p>(
        &mut self,
        name: &str,
        mut channels: Vec<ConversationId>,
        mut outsiders: impl Iterator<Item = &'p PersonId>,
    ) {
        let named: Vec<_> = outsiders.by_ref().take(NAMED).copied().collect();
        let is_chosen = self.options.public_teams.iter().any(|it| is_same(it, name));
        let conversations = &mut self.contents.conversations;
        channels.retain(|id| conversations[*id].audience == Audience::Public);
        for id in channels.iter().filter(|_| !named.is_empty()) {
            conversations[*id].is_default = false;
            if !is_chosen {
                conversations[*id].audience = Audience::Private;
            }
        }
        self.contents.teams.push(Team {
            name: name.to_owned(),
            channels,
            outsiders: named,
            has_more_outsiders: outsiders.next().is_some(),
            is_chosen,
        });
    }

    /// A misspelt name would leave a team's channels private.
    pub(crate) fn require_chosen_teams(&self) -> Result<(), Error> {
        let names: Vec<_> = self.contents.teams.iter().map(|team| team.name.clone()).collect();
        let is_unknown = |chosen: &&String| !names.iter().any(|name| is_same(chosen, name));
        match self.options.public_teams.iter().find(is_unknown) {
            Some(unknown) => Err(Error::NoSuchTeam(unknown.clone(), names)),
            None => Ok(()),
        }
    }
}

fn is_same(one: &str, other: &str) -> bool {
    papo_protocol::wire::names::key(one) == papo_protocol::wire::names::key(other)
}
