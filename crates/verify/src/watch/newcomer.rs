//! Checks that no new disk votes before it has caught up.
//!
//! Not detected: a disk that becomes a voter too early, but has caught up before its servidor has answered twice more, 50 ms
//! apart. By then it can do no harm.

use std::collections::BTreeMap;

use papo_protocol::wire::reply::{Role, Status};

use super::WatchReport;

/// How many committed entries a disk may lack when it becomes a voter, because messages continue while that is decided.
const NEARLY: u64 = 256;

/// The disks that were observed.
#[derive(Default)]
pub(super) struct Newcomers {
    /// The latest disk of each servidor, and what was committed when it last answered. A disk that replaces it must have caught
    /// up to that.
    disks: BTreeMap<String, (String, u64)>,
    /// New disks that have not caught up yet, by the name of their servidor.
    open: BTreeMap<String, Newcomer>,
}

struct Newcomer {
    disk: String,
    /// The commit index when the previous disk was last observed.
    goal: u64,
    /// The servidor that named it as a voter.
    counted_by: Option<String>,
    /// How many answers its servidor has given since then. The first answer may have been sent earlier, and be out of date.
    answers: u32,
}

impl Newcomers {
    /// Handles a servidor's status, which `watched` already includes.
    pub(super) fn saw(&mut self, status: &Status, watched: &mut WatchReport) {
        self.note_counting(status);
        let committed = watched.view.answering().map(|one| one.commit).max().unwrap_or(0).max(status.commit);
        let before = self.disks.insert(status.name.clone(), (status.disk.clone(), committed));
        if let Some((_, goal)) = before.filter(|(disk, _)| *disk != status.disk) {
            let newcomer = Newcomer { disk: status.disk.clone(), goal, counted_by: None, answers: 0 };
            self.open.insert(status.name.clone(), newcomer);
        }
        let Some(newcomer) = self.open.get_mut(&status.name) else { return };
        if status.last + NEARLY >= newcomer.goal {
            self.open.remove(&status.name);
            return;
        }
        let counts_itself = matches!(status.role, Role::Follower | Role::Coordinator | Role::Candidate);
        let counted_by = match &newcomer.counted_by {
            Some(by) if newcomer.answers > 0 => by.clone(),
            _ if counts_itself && status.members.iter().any(|member| newcomer.is(&status.name, member)) => {
                status.name.clone()
            }
            Some(_) => {
                newcomer.answers += 1;
                return;
            }
            None => return,
        };
        watched.premature.push(format!(
            "the new disk of {} was a voter, according to {counted_by}, when it had {} of {} entries committed before it came",
            status.name, status.last, newcomer.goal
        ));
        self.open.remove(&status.name);
    }

    /// Records that a servidor names a new disk among the members.
    fn note_counting(&mut self, status: &Status) {
        for (name, newcomer) in self.open.iter_mut().filter(|(name, _)| **name != status.name) {
            let counts = status.members.iter().any(|member| newcomer.is(name, member));
            if counts && newcomer.counted_by.is_none() {
                newcomer.counted_by = Some(status.name.clone());
            }
        }
    }
}

impl Newcomer {
    fn is(&self, name: &str, member: &papo_protocol::wire::reply::MemberStatus) -> bool {
        member.name == name && member.disk == self.disk
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::wire::reply::MemberStatus;

    use super::*;

    /// Returns the status of a servidor that has stored `last` entries and reports the members `counted`.
    fn status(name: &str, disk: &str, last: u64, counted: &[(&str, &str)]) -> Status {
        let member = |(name, disk): &(&str, &str)| MemberStatus {
            name: (*name).to_owned(),
            disk: (*disk).to_owned(),
            ..MemberStatus::default()
        };
        Status {
            name: name.to_owned(),
            disk: disk.to_owned(),
            role: Role::Learner,
            last,
            commit: last,
            members: counted.iter().map(member).collect(),
            ..Status::default()
        }
    }

    const OLD: &[(&str, &str)] = &[("s-0", "a"), ("s-1", "b")];
    const NEW: &[(&str, &str)] = &[("s-0", "a"), ("s-1", "new")];

    /// Returns what is found if servidores send these statuses in order, after both were seen with 5000 entries and their first
    /// disks.
    fn found(words: &[Status]) -> Vec<String> {
        let (mut newcomers, mut watched) = (Newcomers::default(), WatchReport::default());
        let before = [status("s-0", "a", 5_000, OLD), status("s-1", "b", 5_000, OLD)];
        for word in before.iter().chain(words) {
            watched.view.servidores.insert(word.name.clone(), Some(word.clone()));
            newcomers.saw(word, &mut watched);
        }
        watched.premature
    }

    #[test]
    fn a_new_disk_can_vote_once_it_has_caught_up() {
        let found = found(&[
            status("s-1", "new", 0, OLD),
            status("s-0", "a", 5_010, OLD),
            status("s-1", "new", 3_000, OLD),
            status("s-1", "new", 4_990, OLD),
            status("s-0", "a", 5_020, NEW),
            status("s-1", "new", 5_000, NEW),
        ]);
        assert_eq!(found, Vec::<String>::new());
    }

    #[test]
    fn a_new_disk_that_votes_too_early_is_reported_once() {
        let found = found(&[
            status("s-1", "new", 0, OLD),
            status("s-0", "a", 5_010, NEW),
            status("s-1", "new", 10, OLD),
            status("s-1", "new", 20, OLD),
            status("s-1", "new", 30, OLD),
        ]);
        assert_eq!(
            found,
            [
                "the new disk of s-1 was a voter, according to s-0, when it had 20 of 5000 entries committed before it came"
            ]
        );
    }

    #[test]
    fn an_answer_sent_before_the_disk_could_vote_proves_nothing() {
        let found = found(&[
            status("s-1", "new", 0, OLD),
            status("s-0", "a", 5_010, NEW),
            status("s-1", "new", 10, OLD),
            status("s-1", "new", 5_010, NEW),
        ]);
        assert_eq!(found, Vec::<String>::new());
    }

    #[test]
    fn a_servidor_that_counts_its_own_empty_disk_is_reported_immediately() {
        let empty = Status { role: Role::Follower, ..status("s-1", "new", 0, NEW) };
        assert_eq!(found(&[empty]).len(), 1);
    }

    #[test]
    fn a_restarted_disk_is_no_newcomer() {
        assert_eq!(
            found(&[status("s-1", "b", 0, OLD), status("s-0", "a", 5_010, OLD)]),
            Vec::<String>::new()
        );
    }
}
