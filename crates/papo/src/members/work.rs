//! Requests changes of the members, and waits until they have happened.

use std::collections::BTreeSet;
use std::io::stderr;
use std::net::SocketAddr;
use std::thread;
use std::time::{Duration, Instant};

use papo_protocol::clock::Lamport;
use papo_protocol::voters::ServerName;
use papo_protocol::wire::admin::{AdminReply, AdminRequest, Change, Membership};
use papo_protocol::wire::reply::Role;
use papo_service::{Failure, print_line, wall_time};
use papo_transport::{HostPort, ZmqContext};

use super::Wait;
use crate::ask::{Client, hint, resolve};

/// Timeout for a servidor's list of members.
const LOOK: Duration = Duration::from_secs(1);
/// Timeout for a servidor's agreement to a change. The servidor gives up earlier.
const CHANGE: Duration = Duration::from_secs(5);
/// How often to check whether a change has happened.
const BETWEEN: Duration = Duration::from_millis(250);

/// The state of one command.
pub(crate) struct Work {
    context: ZmqContext,
    /// The servidores to ask, best first: the last one that answered, then the given ones, then those found through others.
    addresses: Vec<SocketAddr>,
    deadline: Instant,
    timeout: Duration,
    /// The index of the last agreed change. A servidor that has not applied it yet has outdated information.
    agreed: u64,
    /// Why no servidor could report the members.
    silence: String,
}

impl Work {
    /// Creates a command that asks at `from`, and takes at most `timeout`.
    pub(crate) fn new(context: ZmqContext, from: &[HostPort], timeout: Duration) -> Result<Self, Failure> {
        let addresses = resolve(from)?;
        let deadline = Instant::now() + timeout;
        let silence = format!("no servidor answered{}", hint(&context));
        Ok(Self { context, addresses, deadline, timeout, agreed: 0, silence })
    }

    /// Returns the members as the coordinator sees them, or as another servidor does if the coordinator does not answer.
    pub(crate) fn look(&mut self) -> Result<Membership, Failure> {
        loop {
            if let Some(membership) = self.look_once() {
                return Ok(membership);
            }
            self.pause(&self.silence.clone())?;
        }
    }

    fn look_once(&mut self) -> Option<Membership> {
        let found = self.addresses.clone().into_iter().find_map(|at| self.members(at).map(|m| (at, m)));
        let (at, membership) = found?;
        self.prefer(at);
        if membership.role == Role::Coordinator {
            return Some(membership);
        }
        let coordinator =
            membership.servidor(&membership.coordinator).and_then(|servidor| address(&servidor.address));
        let better = coordinator.filter(|coordinator| *coordinator != at).and_then(|coordinator| {
            let membership = self.members(coordinator)?;
            self.prefer(coordinator);
            Some(membership)
        });
        self.learn(&membership);
        Some(better.unwrap_or(membership))
    }

    fn members(&mut self, at: SocketAddr) -> Option<Membership> {
        match self.ask(at, &AdminRequest::Members, LOOK) {
            Some(AdminReply::Members(membership)) => Some(*membership),
            Some(_) => {
                self.silence =
                    "the servidores run a release without this command; upgrade all of them first".to_owned();
                None
            }
            None => None,
        }
    }

    /// Sends a request. Returns `None` if there is no valid answer within `limit`.
    fn ask(&self, at: SocketAddr, request: &AdminRequest, limit: Duration) -> Option<AdminReply> {
        let asked = request.encode(wall_time(), Lamport::default());
        let client = Client::new(&self.context, &[at.into()], limit);
        match client.and_then(|mut client| client.exchange(asked, limit)) {
            Ok(answer) => AdminReply::decode(&answer?).ok(),
            Err(error) => {
                tracing::warn!("{at}: {error}");
                None
            }
        }
    }

    /// Asks the servidor that answered the last [`Work::look`] to finish the upgrade. A later look shows whether it did.
    pub(crate) fn ask_to_finish_upgrade(&self) {
        if let Some(at) = self.addresses.first() {
            self.ask(*at, &AdminRequest::FinishUpgrade, LOOK);
        }
    }

    /// Agrees on changes, waits as requested, and returns the members.
    pub(super) fn change(
        &mut self,
        changes: impl IntoIterator<Item = Change>,
        wait: Wait,
    ) -> Result<Membership, Failure> {
        changes.into_iter().try_for_each(|change| self.agree(&change))?;
        self.wait(wait)
    }

    /// Agrees on a change, and prints that.
    pub(crate) fn agree(&mut self, change: &Change) -> Result<(), Failure> {
        self.agree_silently(change).inspect(|()| tell(change))
    }

    /// Agrees on a change: asks one servidor after the other, with one request id.
    pub(super) fn agree_silently(&mut self, change: &Change) -> Result<(), Failure> {
        let request_id = format!("members-{:016x}", fastrand::u64(..));
        let request = AdminRequest::Change { request_id, change: change.clone() };
        let mut why = self.silence.clone();
        loop {
            for at in self.addresses.clone() {
                let left = self.deadline.saturating_duration_since(Instant::now());
                match self.ask(at, &request, CHANGE.min(left)) {
                    Some(AdminReply::Agreed(index)) => {
                        self.prefer(at);
                        self.agreed = self.agreed.max(index);
                        return Ok(());
                    }
                    Some(AdminReply::Refused(reason)) if reason.is_worth_a_retry() => {
                        why = reason.description().to_owned();
                    }
                    Some(AdminReply::Refused(reason)) => {
                        return Err(Failure::failed(format!("{change}: {}", reason.description())));
                    }
                    Some(AdminReply::Members(_)) | None => {}
                }
            }
            // Servidores that were not given may answer, too.
            if let Some(membership) = self.look_once() {
                self.learn(&membership);
            }
            self.pause(&why)?;
        }
    }

    /// Waits as requested, and returns the members.
    fn wait(&mut self, wait: Wait) -> Result<Membership, Failure> {
        match wait {
            Wait::None => self.look(),
            Wait::Departures => self.wait_until("all dismissed servidores have left", |membership| {
                membership.leaving().next().is_none()
            }),
            Wait::All => self.wait_until("the voters are the desired members", |m| {
                m.leaving().next().is_none() && m.awaited().next().is_none()
            }),
        }
    }

    /// Waits until the condition holds for the coordinator's list of members, and returns the list.
    pub(super) fn wait_until(
        &mut self,
        what: &str,
        holds: impl Fn(&Membership) -> bool,
    ) -> Result<Membership, Failure> {
        let mut told = BTreeSet::new();
        loop {
            let membership = self.look()?;
            if membership.applied >= self.agreed && holds(&membership) {
                return Ok(membership);
            }
            let open: BTreeSet<ServerName> = membership
                .leaving()
                .chain(membership.awaited())
                .map(|servidor| servidor.name.clone())
                .collect();
            if open != told && !open.is_empty() {
                let names: Vec<&str> = open.iter().map(String::as_str).collect();
                print_line(stderr(), format_args!("waiting until {what}; pending: {}", names.join(", ")));
                told = open;
            }
            self.pause(&format!(
                "the change is agreed, but still pending: {what}. The coordinator completes it when possible"
            ))?;
        }
    }

    /// Waits a moment, or fails if no time is left.
    pub(crate) fn pause(&self, why: &str) -> Result<(), Failure> {
        if Instant::now() + BETWEEN >= self.deadline {
            return Err(Failure::failed(format!("not within {:?}: {why}", self.timeout)));
        }
        thread::sleep(BETWEEN);
        Ok(())
    }

    /// Makes this the first address to ask.
    fn prefer(&mut self, at: SocketAddr) {
        self.addresses.retain(|other| *other != at);
        self.addresses.insert(0, at);
    }

    /// Adds the servidores that are alive to those that can be asked.
    fn learn(&mut self, membership: &Membership) {
        for servidor in membership.servidores.iter().filter(|servidor| servidor.alive) {
            if let Some(at) = address(&servidor.address)
                && !self.addresses.contains(&at)
            {
                self.addresses.push(at);
            }
        }
    }
}

fn address(text: &str) -> Option<SocketAddr> {
    let target: HostPort = text.parse().ok()?;
    resolve(&[target]).ok()?.first().copied()
}

fn tell(change: &Change) {
    match change {
        Change::Admit(name) => print_line(stderr(), format_args!("agreed: {name} becomes a member")),
        Change::Dismiss(name) => print_line(stderr(), format_args!("agreed: {name} leaves the members")),
        Change::SessionKey(_) => print_line(stderr(), format_args!("agreed: all sessions are ended")),
        Change::Promote => print_line(
            stderr(),
            "agreed: this chat is no rehearsal, and sends pushes, mail and scheduled messages",
        ),
    }
}
