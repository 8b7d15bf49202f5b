//! Checks that the chat loses nothing without one of its disks.
//!
//! Every confirmed entry is on a majority of the voters. So a majority without this disk has them all, if its copies are good.

use std::path::Path;
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::log::{Index, Payload, Position};
use papo_protocol::wire::reply::Status;
use papo_service::Failure;
use papo_store::{OpenError, StoppedLog};
use papo_transport::{HostPort, ZmqContext};

use super::others::{self, Running};
use crate::files::{Copies, check_copies};

/// For how long a folder may be in use by a servidor that does not answer. One that keeps crashing holds it for moments.
const START: Duration = Duration::from_secs(10);
const PAUSE: Duration = Duration::from_millis(100);

/// What is known of the disk that is to go. Damage may hide any of it.
#[derive(Debug, Default)]
pub(super) struct Leaving {
    /// The name of its servidor.
    name: Option<String>,
    disk: Option<String>,
    cluster: Option<String>,
    committed: Position,
}

/// Running voters that are a majority, and have a good copy of everything.
pub(super) struct Majority {
    leaving: Leaving,
    running: Running,
    copies: Vec<Copies>,
}

impl Leaving {
    fn of_log(mut log: StoppedLog) -> Self {
        let mut leaving = Self { disk: log.disk().map(|disk| disk.to_string()), ..Self::default() };
        log.copies(1..=Index::MAX, |copy| {
            if let Payload::Bootstrap(bootstrap) = &copy.entry.payload {
                leaving.cluster = Some(bootstrap.cluster.to_string());
            }
            true
        });
        let index = log.committed();
        leaving.committed.index = index;
        log.copies(index..=index, |copy| {
            leaving.committed = copy.entry.position();
            false
        });
        leaving
    }

    fn of_status(status: &Status) -> Self {
        let committed = Position { epoch: 0, index: status.commit };
        Self { name: Some(status.name.clone()), committed, ..Self::default() }
    }

    fn is(&self, name: &str, disk: &str) -> bool {
        self.name.as_deref() == Some(name) || self.disk.as_deref() == Some(disk)
    }
}

impl Majority {
    fn check(leaving: Leaving, running: Running) -> Result<Self, Failure> {
        // The long check is of no use without enough voters.
        judge(&leaving, &running.statuses, &[]).map_err(Failure::failed)?;
        let copies = check_copies(&running.context, &running.addresses)?;
        let answers = running.addresses.iter().zip(&running.statuses);
        let staying = answers.filter(|(_, status)| !leaving.is(&status.name, &status.disk));
        let addresses: Vec<_> = staying.map(|(at, _)| at.clone()).collect();
        Self { leaving, running: Running { addresses, ..running }, copies }.confirm()
    }

    /// Checks that the voters are still there. Somebody may have set another disk aside meanwhile.
    pub(super) fn confirm(self) -> Result<Self, Failure> {
        let running = Running::ask(self.running.context, &self.running.addresses);
        judge(&self.leaving, &running.statuses, &self.copies).map_err(Failure::failed)?;
        Ok(Self { running, ..self })
    }
}

/// Checks the others of the servidor in a folder. Returns `None` if the chat is stopped, and their folders were read instead.
pub(super) fn for_folder(
    data: &Path,
    from: &[HostPort],
    context: &ZmqContext,
) -> Result<Option<Majority>, Failure> {
    let context = others::context(data, context)?;
    let find = |stored: &[(String, String)]| {
        let addresses = if from.is_empty() { others::addresses(data, stored) } else { from.to_vec() };
        Running::find(context.clone(), &addresses)
    };
    let deadline = Instant::now() + START;
    let (leaving, running) = loop {
        match StoppedLog::open(data) {
            Ok(log) => {
                let peers = log.peers();
                break (Leaving::of_log(log), find(&peers));
            }
            Err(OpenError::AlreadyInUse { .. }) => {}
            Err(_) => break (Leaving::default(), find(&[])),
        }
        let (running, disk) = (find(&[]), StoppedLog::noted_disk(data).map(|disk| disk.to_string()));
        if let Some(own) = running.statuses.iter().find(|status| Some(&status.disk) == disk.as_ref()) {
            break (Leaving::of_status(own), running);
        }
        if Instant::now() > deadline {
            return Err(Failure::failed(
                "the folder is in use by a servidor that does not answer, or runs an earlier release. \
                 Stop it, or give its address with --from",
            ));
        }
        thread::sleep(PAUSE);
    };
    if !running.statuses.is_empty() {
        return Majority::check(leaving, running).map(Some);
    }
    let folders = others::folders(data);
    if folders.is_empty() {
        return Err(Failure::failed(
            "no other servidor answers, and none has its folder beside this one. Start them, or give --from and --keys",
        ));
    }
    eprintln!("No servidor answers, so the folders beside this one are checked.");
    papo_rescue::check_others(data, &folders).map(|()| None)
}

/// Checks the others of a servidor whose folder is out of reach.
pub(super) fn for_name(name: &str, from: &[HostPort], context: &ZmqContext) -> Result<(), Failure> {
    let running = Running::find(context.clone(), from);
    let leaving = match running.statuses.iter().find(|status| status.name == name) {
        Some(status) => Leaving::of_status(status),
        None => Leaving { name: Some(name.to_owned()), ..Leaving::default() },
    };
    let is_member = |status: &Status| {
        status.desired.iter().chain(status.members.iter().map(|member| &member.name)).any(|it| it == name)
    };
    if !running.statuses.is_empty() && !running.statuses.iter().any(is_member) {
        return Err(Failure::usage(format!("the chat has no servidor {name}: see `papo status`")));
    }
    Majority::check(leaving, running).map(drop)
}

/// Fails with the reasons unless the other voters are a majority that has everything. `copies` is empty before their check.
fn judge(leaving: &Leaving, statuses: &[Status], copies: &[Copies]) -> Result<(), String> {
    let staying = || statuses.iter().filter(|status| !leaving.is(&status.name, &status.disk));
    let Some(newest) = staying().max_by_key(|status| (status.epoch, status.last)) else {
        return Err("no other servidor answers. Start them, or give --from and --keys".to_owned());
    };
    if leaving.cluster.as_ref().is_some_and(|own| !newest.cluster.is_empty() && *own != newest.cluster) {
        return Err(format!("{} belongs to another chat than this disk", newest.name));
    }
    let mut reasons = Vec::new();
    let mut good = 0;
    for voter in newest.members.iter().filter(|voter| !leaving.is(&voter.name, &voter.disk)) {
        let name = &voter.name;
        let checked = copies.iter().find(|copies| copies.name == *name);
        let problems = match staying().find(|status| status.name == *name) {
            None => vec![format!("{name} does not answer.")],
            Some(status) if status.disk != voter.disk => {
                vec![format!("{name} has a new disk, which does not vote yet.")]
            }
            Some(_) if copies.is_empty() => Vec::new(),
            Some(status)
                if status.last < leaving.committed.index || status.epoch < leaving.committed.epoch =>
            {
                vec![format!(
                    "{name} lacks entries that this disk has confirmed, up to {}.",
                    leaving.committed.index
                )]
            }
            Some(_) => checked.map_or_else(|| vec![format!("{name} was not checked.")], |it| it.gaps.clone()),
        };
        good += usize::from(problems.is_empty());
        reasons.extend(problems);
    }
    let needed = newest.members.len() / 2 + 1;
    if good >= needed {
        return Ok(());
    }
    reasons
        .insert(0, format!("{needed} other voters must run and have everything, but this is true of {good}"));
    Err(reasons.join("\n  "))
}

#[cfg(test)]
mod tests {
    use papo_protocol::wire::reply::MemberStatus;

    use super::*;

    /// Judges a chat of `count` voters that is to lose the first, after `change` has altered the others.
    fn verdict(count: usize, change: impl FnOnce(&mut Vec<Status>, &mut [Copies])) -> Result<(), String> {
        let member =
            |number| MemberStatus { name: format!("s{number}"), rank: 0, disk: format!("d{number}") };
        let members: Vec<_> = (1..=count).map(member).collect();
        let status = |own: &MemberStatus| Status {
            name: own.name.clone(),
            disk: own.disk.clone(),
            cluster: "c".to_owned(),
            members: members.clone(),
            epoch: 2,
            last: 50,
            ..Status::default()
        };
        let mut statuses: Vec<_> = members.iter().map(status).collect();
        let mut copies: Vec<_> =
            members.iter().map(|it| Copies { name: it.name.clone(), gaps: Vec::new() }).collect();
        change(&mut statuses, &mut copies);
        let leaving = Leaving {
            name: None,
            disk: Some("d1".to_owned()),
            cluster: Some("c".to_owned()),
            committed: Position { epoch: 2, index: 50 },
        };
        judge(&leaving, &statuses, &copies)
    }

    #[test]
    fn only_a_majority_without_the_disk_that_has_everything_will_do() {
        assert_eq!(verdict(3, |_, copies| copies[0].gaps.push("s1 is damaged.".to_owned())), Ok(()));
        assert_eq!(verdict(5, |statuses, _| statuses.truncate(4)), Ok(()));
        for (refusal, words) in [
            (verdict(1, |_, _| {}), "no other servidor"),
            (verdict(2, |_, _| {}), "2 other voters"),
            (verdict(3, |statuses, _| statuses.truncate(2)), "s3 does not answer"),
            (verdict(3, |statuses, _| statuses[1].disk = "new".to_owned()), "s2 has a new disk"),
            (verdict(3, |statuses, _| statuses[1].last = 49), "s2 lacks entries"),
            (verdict(3, |statuses, _| statuses[1].epoch = 1), "s2 lacks entries"),
            (verdict(3, |statuses, _| statuses[2].cluster = "other".to_owned()), "another chat"),
            (verdict(3, |_, copies| copies[2].gaps.push("s3 is damaged.".to_owned())), "s3 is damaged"),
        ] {
            assert!(refusal.as_ref().is_err_and(|why| why.contains(words)), "{words}: {refusal:?}");
        }
    }
}
