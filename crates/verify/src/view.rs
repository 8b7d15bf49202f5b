//! The status of all servidores at one time.

use std::collections::BTreeMap;

use papo_protocol::wire::reply::{Role, Status};

/// The latest status of each expected servidor.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    /// By name. `None` if it does not answer.
    pub servidores: BTreeMap<String, Option<Status>>,
    /// Other servidores that answer, by name. They may come and go, so none of them is required, but one of them may coordinate.
    pub optional: BTreeMap<String, Status>,
}

/// A coordinator and its epoch.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Leadership {
    /// Its name.
    pub coordinator: String,
    /// The epoch.
    pub epoch: u64,
}

impl View {
    /// Returns the servidor that reports that it coordinates. If several do, the one with the highest epoch counts.
    pub fn coordinator(&self) -> Option<Leadership> {
        let coordinating =
            self.answering().chain(self.optional.values()).filter(|status| status.role == Role::Coordinator);
        let newest = coordinating.max_by_key(|status| status.epoch)?;
        Some(Leadership { coordinator: newest.name.clone(), epoch: newest.epoch })
    }

    /// Returns the servidores that follow the coordinator, sorted by name.
    pub fn followers(&self) -> Vec<String> {
        let Some(leadership) = self.coordinator() else { return Vec::new() };
        let following = self.answering().filter(|status| {
            status.role == Role::Follower
                && status.coordinator == leadership.coordinator
                && status.epoch == leadership.epoch
        });
        following.map(|status| status.name.clone()).collect()
    }

    /// Returns how many committed entries a servidor has not applied yet, or `None` if it does not answer. The highest commit
    /// index that any servidor reports counts.
    pub fn lag(&self, servidor: &str) -> Option<u64> {
        let status = self.servidores.get(servidor)?.as_ref()?;
        let committed = self.answering().map(|status| status.commit).max()?;
        Some(committed.saturating_sub(status.applied))
    }

    /// Returns why the cluster is not healthy, in one sentence, or `None` if it is. Every expected servidor must answer, follow
    /// the one coordinator as a member with its current disk, and be at most `lag` entries behind.
    pub fn flaw(&self, lag: u64) -> Option<String> {
        if self.servidores.is_empty() {
            return Some("no servidor is expected to be there".to_owned());
        }
        if let Some((name, _)) = self.servidores.iter().find(|(_, status)| status.is_none()) {
            return Some(format!("{name} does not answer"));
        }
        let misnamed =
            self.servidores.iter().find(|(name, status)| status.as_ref().is_some_and(|s| s.name != **name));
        if let Some((name, Some(status))) = misnamed {
            return Some(format!("what should be {name} names itself {:?}", status.name));
        }
        let Some(leadership) = self.coordinator() else { return Some("no servidor coordinates".to_owned()) };
        self.answering().find_map(|status| self.flaw_of(status, &leadership, lag))
    }

    /// Whether exactly these are the members. Every expected servidor must report that, and each member must report that it
    /// votes.
    pub fn has_exactly_members(&self, names: &[String]) -> bool {
        let agrees = |status: &Status| {
            status.members.len() == names.len()
                && status.members.iter().all(|member| names.contains(&member.name))
        };
        let counts = |name: &String| {
            let expected = self.servidores.get(name).and_then(Option::as_ref);
            expected.or_else(|| self.optional.get(name)).is_some_and(|status| {
                agrees(status) && matches!(status.role, Role::Coordinator | Role::Follower)
            })
        };
        self.servidores.values().all(|status| status.as_ref().is_some_and(agrees)) && names.iter().all(counts)
    }

    /// Whether all servidores have applied the same log to its end.
    pub fn is_level(&self) -> bool {
        let ends = |status: &Status| (status.last, status.commit, status.applied);
        let Some(first) = self.answering().next() else { return false };
        first.last == first.applied
            && self.servidores.values().all(|status| status.as_ref().map(ends) == Some(ends(first)))
    }

    /// Returns the status of each expected servidor that answers.
    pub fn answering(&self) -> impl Iterator<Item = &Status> {
        self.servidores.values().flatten()
    }

    fn flaw_of(&self, status: &Status, leadership: &Leadership, lag: u64) -> Option<String> {
        let name = &status.name;
        if status.coordinator != leadership.coordinator {
            return Some(match status.coordinator.as_str() {
                "" => format!("{name} knows no coordinator"),
                other => format!("{name} follows {other}, and {} coordinates", leadership.coordinator),
            });
        }
        if status.role != Role::Coordinator && status.role != Role::Follower {
            return Some(format!("{name} is {}, not a follower", role(status.role)));
        }
        let is_member = |other: &&Status| {
            status.members.iter().any(|member| (&member.name, &member.disk) == (&other.name, &other.disk))
        };
        if let Some(stranger) = self.answering().find(|other| !is_member(other)) {
            return Some(format!("{name} does not count {} as a member", stranger.name));
        }
        let behind = self.lag(name).unwrap_or(u64::MAX);
        (behind > lag).then(|| format!("{name} is {behind} entries behind"))
    }
}

fn role(role: Role) -> &'static str {
    match role {
        Role::Coordinator => "the coordinator",
        Role::Follower => "a follower",
        Role::Learner => "a learner",
        Role::Candidate => "a candidate",
        Role::Starting => "starting",
    }
}

#[cfg(test)]
mod tests;
