//! `papo members`: shows and changes the cluster's members.
//!
//! Changes are agreed like any write. The coordinator then carries them out one member at a time, however long that
//! takes. So the command can stop waiting at any time without losing the change.

mod table;
mod work;

use std::collections::HashSet;
use std::ffi::OsString;
use std::net::{IpAddr, Ipv4Addr, SocketAddr, TcpStream};
use std::process::ExitCode;
use std::time::Duration;

use clap::ValueEnum;
use papo_protocol::voters::{MAX_MEMBERS, is_server_name};
use papo_protocol::wire::admin::{Change, Membership};
use papo_service::{Boot, Failure, LocalChat, Mistake, Settings};
use papo_transport::{HostPort, ZmqContext};

use crate::consent::Consent;
use crate::operator::Servidores;
pub(crate) use work::Work;

/// Address of the servidor in its own container or pod.
const ALONE: SocketAddr = SocketAddr::new(IpAddr::V4(Ipv4Addr::LOCALHOST), 5570);

/// Shows the servidores that are voters or desired members, which ones are alive, and how far each is; and changes them
///
/// It asks a servidor (port 5570, or 5580 and so on with `papo local`), never a broker. To shrink, dismiss members
/// before stopping their processes: a stopped process is still a member, and the others wait for it.
///
/// Exit codes: 0 done (and what it waited for has happened), 1 failed, 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo members", version)]
pub(crate) struct Members {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    servidores: Servidores,
    /// Print JSON instead of a table
    #[arg(long, global = true)]
    json: bool,
    /// Timeout for the whole command [default: 5s to show, 10m to replace, 60s for all else]
    #[arg(long, value_name = "TIME", value_parser = papo_service::duration, global = true)]
    timeout: Option<Duration>,
    /// What a change waits for after it was agreed
    #[arg(long, value_name = "WHAT", value_enum, default_value_t = Wait::Departures, global = true)]
    wait: Wait,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Show the voters and the desired members; the default
    Show,
    /// Add servidores to the desired members; each becomes a voter once it runs and has the whole log
    ///
    /// Until then a new member has no effect on the others. Start its process before or after this command, with its
    /// own name, an empty disk, and --peers (or the referencia) to find the others.
    Admit {
        /// Names of the servidores
        #[arg(value_name = "NAME", required = true, value_delimiter = ',', value_parser = server_name)]
        names: Vec<String>,
    },
    /// Remove servidores from the desired members; each leaves once the others can go on without it
    ///
    /// A coordinator transfers its leadership first. When this command succeeds, the process can be stopped. The disk
    /// is kept: if admitted again, the servidor continues from there.
    Dismiss {
        /// Names of the servidores
        #[arg(value_name = "NAME", required = true, value_delimiter = ',', value_parser = server_name)]
        names: Vec<String>,
    },
    /// Make exactly these the desired members: admit the missing ones, dismiss all others
    Set {
        /// Names of all desired members
        #[arg(value_name = "NAME,...", required = true, value_delimiter = ',', value_parser = server_name)]
        names: Vec<String>,
    },
    /// Admit a new servidor, and dismiss the old one once the new one votes
    ///
    /// The cluster never has fewer members than before. If interrupted, run the same command again.
    Replace {
        /// Member to dismiss
        #[arg(value_name = "OLD", value_parser = server_name)]
        old: String,
        /// Servidor to admit
        #[arg(value_name = "NEW", value_parser = server_name)]
        new: String,
    },
    /// Dismiss a member that is lost for good, and print the consequences
    ///
    /// Until then the member counts towards the majority: of three members two must be alive, whether or not the third
    /// is lost. Refused while the member is alive, unless --alive is given. If it ever comes back with its old disk, it
    /// learns that it is no voter.
    Forget {
        /// Name of the member
        #[arg(value_name = "NAME", value_parser = server_name)]
        name: String,
        /// Dismiss it even if it is alive
        #[arg(long)]
        alive: bool,
        #[command(flatten)]
        consent: Consent,
    },
}

/// What a change waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Wait {
    /// Nothing: the change is agreed and will happen
    None,
    /// Until all dismissed servidores have left
    Departures,
    /// Also until every desired member is a voter
    All,
}

impl Settings for Members {
    fn has_public_output(&self) -> bool {
        true
    }

    fn mistakes(&self) -> Vec<Mistake> {
        let wrong = match &self.action {
            Some(Action::Set { names }) if names.iter().collect::<HashSet<_>>().len() < names.len() => {
                "a servidor is named twice".to_owned()
            }
            Some(Action::Set { names }) if names.len() > MAX_MEMBERS => {
                format!("a cluster has at most {MAX_MEMBERS} members")
            }
            Some(Action::Replace { old, new }) if old == new => {
                "OLD and NEW are the same: a servidor with a new disk rejoins by itself".to_owned()
            }
            _ => return Vec::new(),
        };
        vec![Mistake::new("names", wrong)]
    }
}

fn server_name(name: &str) -> Result<String, &'static str> {
    if is_server_name(name) {
        Ok(name.to_owned())
    } else {
        Err("use 1 to 63 letters, digits, `-`, `_` or `.`")
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, members)
}

fn members(boot: Boot<Members>) -> Result<(), Failure> {
    let Members { action, servidores, json, timeout, wait } = boot.settings;
    let action = action.unwrap_or(Action::Show);
    let timeout = timeout.unwrap_or(Duration::from_secs(match action {
        Action::Show => 5,
        Action::Replace { .. } => 600,
        _ => 60,
    }));
    // The question comes first, so that the time for an answer does not count towards the timeout.
    if let Action::Forget { name, consent, .. } = &action {
        consent.ask_at_terminal(&format!(
            "A servidor with an empty disk rejoins by itself. Run the chat without {name} instead?"
        ))?;
    }
    let mut work = Work::new(boot.context, &servidores.addresses(), timeout)?;
    let now = work.look()?;
    let membership = match action {
        Action::Show => now,
        Action::Admit { names } => work.change(names.into_iter().map(Change::Admit), wait)?,
        Action::Dismiss { names } => {
            if let Some(stranger) = names.iter().find(|name| now.servidor(name).is_none()) {
                return Err(Failure::failed(format!("{stranger} is not a member")));
            }
            work.change(names.into_iter().map(Change::Dismiss), wait)?
        }
        Action::Set { names } => set(&mut work, now, &names, wait)?,
        Action::Replace { old, new } => {
            admit_successor(&mut work, &now, &old, &new)?;
            work.change([Change::Dismiss(old)], wait)?
        }
        Action::Forget { name, alive, .. } => forget(&mut work, &now, name, alive, wait)?,
    };
    if json {
        println!("{}", serde_json::to_string_pretty(&table::Report::of(&membership))?);
    } else {
        print!("{}", table::render(&membership));
    }
    Ok(())
}

/// The servidores on this machine: that of a container or pod, or those of `papo local`. Never both, since they would
/// belong to different systems, and a request that one does not answer must not go to the other.
pub(crate) fn nearby(local: &LocalChat) -> Vec<HostPort> {
    let mut here = alone(local);
    if here.is_empty() {
        here = of_papo_local(local);
    }
    if here.is_empty() {
        // A servidor may be about to listen here, and the error message should name an address.
        here.push(HostPort::from(if local.has_ports() { local.ports().servidor(1) } else { ALONE }));
    }
    here
}

/// The servidor of this container or pod, if it listens and `--ports` does not name another chat.
pub(crate) fn alone(local: &LocalChat) -> Vec<HostPort> {
    if local.has_ports() { Vec::new() } else { listening(std::iter::once(ALONE)) }
}

/// The servidores of `papo local` that listen.
pub(crate) fn of_papo_local(local: &LocalChat) -> Vec<HostPort> {
    listening((1..=MAX_MEMBERS as u16).map(|number| local.ports().servidor(number)))
}

/// Returns the addresses on which a process listens. Connecting shows that at once, while a request would have to time out.
pub(crate) fn listening(addresses: impl Iterator<Item = SocketAddr>) -> Vec<HostPort> {
    let listens = |at: &SocketAddr| TcpStream::connect_timeout(at, Duration::from_millis(200)).is_ok();
    addresses.filter(listens).map(HostPort::from).collect()
}

/// Makes `names` the desired members.
///
/// `seen` may come from a servidor that has missed a change, and then show nothing to do. So one write comes first, if possible one
/// that changes nothing. The list after it has all earlier changes.
fn set(work: &mut Work, seen: Membership, names: &[String], wait: Wait) -> Result<Membership, Failure> {
    let seen = desired(seen);
    match names.iter().find(|name| seen.contains(name)) {
        Some(stays) => work.agree_silently(&Change::Admit(stays.clone()))?,
        None => difference(&seen, names).iter().take(1).try_for_each(|first| work.agree(first))?,
    }
    let now = work.wait_until("a servidor knows the latest members", |_| true)?;
    work.change(difference(&desired(now), names), wait)
}

fn desired(membership: Membership) -> Vec<String> {
    membership
        .servidores
        .into_iter()
        .filter(|servidor| servidor.desired)
        .map(|servidor| servidor.name)
        .collect()
}

/// The changes that turn the desired members into `names`. It admits first while there is room, so that the list is never empty.
fn difference(desired: &[String], names: &[String]) -> Vec<Change> {
    let mut count = desired.len();
    let mut go = desired.iter().filter(|name| !names.contains(name)).cloned().map(Change::Dismiss);
    let mut changes = Vec::new();
    for name in names.iter().filter(|name| !desired.contains(name)) {
        if count == MAX_MEMBERS {
            changes.extend(go.next());
        } else {
            count += 1;
        }
        changes.push(Change::Admit(name.clone()));
    }
    changes.extend(go);
    changes
}

/// Admits `new` as the successor of `old`, and waits until it is a voter.
fn admit_successor(work: &mut Work, now: &Membership, old: &str, new: &str) -> Result<(), Failure> {
    if now.servidor(old).is_none_or(|servidor| !servidor.desired && !servidor.is_voter) {
        return Err(Failure::failed(format!("{old} is not a member: use `papo members admit {new}`")));
    }
    let is_desired = now.servidor(new).is_some_and(|servidor| servidor.desired);
    if !is_desired && now.servidores.iter().filter(|servidor| servidor.desired).count() >= MAX_MEMBERS {
        return Err(Failure::failed(format!(
            "a cluster has at most {MAX_MEMBERS} members: dismiss {old} first, then admit {new}"
        )));
    }
    work.agree(&Change::Admit(new.to_owned()))?;
    work.wait_until(&format!("{new} is a voter"), |now| {
        now.servidor(new).is_some_and(|servidor| servidor.is_voter)
    })?;
    Ok(())
}

fn forget(
    work: &mut Work,
    now: &Membership,
    name: String,
    alive: bool,
    wait: Wait,
) -> Result<Membership, Failure> {
    let Some(servidor) = now.servidor(&name).filter(|servidor| servidor.is_voter || servidor.desired) else {
        return Err(Failure::failed(format!("{name} is not a member")));
    };
    if servidor.alive && !alive {
        return Err(Failure::failed(format!(
            "{name} is alive. `papo members dismiss {name}` removes it safely; --alive forgets it anyway"
        )));
    }
    eprintln!("{}", cost(now, &name));
    work.change([Change::Dismiss(name)], wait)
}

/// Admits the given servidores (names and addresses) that are not desired members yet. Returns the names of those.
/// Takes at most `timeout`.
pub(crate) fn admit_missing(
    context: ZmqContext,
    servidores: Vec<(String, HostPort)>,
    timeout: Duration,
) -> Result<Vec<String>, Failure> {
    if servidores.is_empty() {
        return Ok(Vec::new());
    }
    let (names, from): (Vec<String>, Vec<HostPort>) = servidores.into_iter().unzip();
    let mut work = Work::new(context, &from, timeout)?;
    let before = work.look()?;
    let mut admitted = Vec::new();
    for name in names {
        if !before.servidor(&name).is_some_and(|servidor| servidor.desired) {
            work.agree(&Change::Admit(name.clone()))?;
            admitted.push(name);
        }
    }
    Ok(admitted)
}

/// Describes what it means to lose a member for good.
fn cost(before: &Membership, name: &str) -> String {
    let rest: Vec<_> =
        before.servidores.iter().filter(|servidor| servidor.is_voter && servidor.name != name).collect();
    let there = rest.iter().filter(|servidor| servidor.alive).count();
    let majority = rest.len() / 2 + 1;
    let spare = there.saturating_sub(majority);
    format!(
        "Without {name} there are {} members, {there} of them alive; {majority} are needed for every write, so that {spare} more may \
         fail. This takes effect only once a majority of the present members agrees, and such a majority has every acknowledged message. Keep the disk, if it exists, until `papo files check` passes.",
        rest.len(),
    )
}

#[cfg(test)]
mod tests;
