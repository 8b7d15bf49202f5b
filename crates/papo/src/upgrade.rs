//! `papo upgrade`: shows whether an upgrade is finished, and finishes it.

use std::ffi::OsString;
use std::io::{stderr, stdout};
use std::process::ExitCode;
use std::time::{Duration, Instant};

use papo_protocol::wire::admin::{MemberStatus, Membership};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
use papo_service::{Boot, Failure, Settings, columns, print_line};
use papo_status::OLDEST_PEER_VERSION;
use papo_transport::{HostPort, ZmqContext};
use serde::Serialize;

use crate::members::Work;
use crate::operator::Servidores;
use crate::status;

/// The command that finishes an upgrade.
pub(crate) const FINISH: &str = "papo upgrade finish";
/// Timeout for the status of one servidor.
const STATUS_TIMEOUT: Duration = Duration::from_secs(1);
/// How long to wait for the last servidores to apply the new version. It is in force without them.
const APPLY_TIMEOUT: Duration = Duration::from_secs(3);

/// Shows the release of each servidor and whether an upgrade is finished; and finishes it
///
/// Until an upgrade is finished, the release just before this one can run on the same disks again, and new features are off.
/// It asks a servidor (port 5570, or 5580 and so on with `papo local`), never a broker.
///
/// Exit codes: 0 shown, finished or checked, 1 failed, 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo upgrade", version)]
pub(crate) struct Upgrade {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    servidores: Servidores,
    /// Print JSON instead of a table
    #[arg(long, global = true)]
    json: bool,
    /// Timeout for the whole command [default: 5s to show or check, 60s to finish]
    #[arg(long, value_name = "TIME", value_parser = papo_service::duration, global = true)]
    timeout: Option<Duration>,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Turn on the new features. After this there is no rollback
    ///
    /// Replace all brokers, proxies and gateways first. It waits until every servidor runs the new release. If the upgrade is finished already, it changes nothing.
    /// A chat that is too old for this release goes to the newest version that all its servidores support.
    Finish,
    /// Fail if the running chat is too old for this release, because an earlier upgrade is not finished
    ///
    /// Run it before you replace the first servidor. It passes if no servidor answers.
    Check,
}

impl Settings for Upgrade {
    fn has_public_output(&self) -> bool {
        true
    }
}

/// The state of an upgrade.
#[derive(Debug, Serialize)]
struct Report {
    /// The cluster version in force; 0 before the founding.
    cluster_version: u32,
    /// The highest one that a servidor supports.
    supported_version: u32,
    finished: bool,
    servidores: Vec<Servidor>,
}

/// A servidor that votes or runs. What is unknown is 0 or empty.
#[derive(Debug, Serialize)]
struct Servidor {
    name: String,
    alive: bool,
    release: String,
    cluster_version: u32,
    supported_version: u32,
}

/// Explains an unfinished upgrade of a chat that is served, if there is one. `finish` is the command to suggest.
pub(crate) fn notice(in_force: u32, supported: u32, finish: &str) -> Option<String> {
    (OLDEST_SERVED_VERSION..supported).contains(&in_force).then(|| {
        format!(
            "The upgrade is not finished: the cluster has version {in_force}, and the features of version {supported} are off.\n\
             To finish it for good, once every servidor runs the new release: {finish}\n\
             To roll back, start the release before this one on the same disks (docs/install.md#upgrade)."
        )
    })
}

fn is_unserved(in_force: u32) -> bool {
    (1..OLDEST_SERVED_VERSION).contains(&in_force)
}

/// Explains why this release does not serve a chat, if its cluster version or a servidor is too old. `builds` has the name of each
/// running servidor, and the version that it supports.
pub(crate) fn too_old<'a>(in_force: u32, builds: impl Iterator<Item = (&'a str, u32)>) -> Option<String> {
    let (name, supported) = builds.filter(|(_, version)| *version > 0).min_by_key(|(_, version)| *version)?;
    if supported < OLDEST_PEER_VERSION {
        Some(papo_status::too_old(name))
    } else if !is_unserved(in_force) {
        None
    } else if supported < CLUSTER_VERSION {
        Some(papo_status::unfinished(in_force))
    } else {
        Some(format!(
            "the chat has cluster version {in_force}, and this release serves only from version {OLDEST_SERVED_VERSION} on. \
             The servidores raise it by themselves, once a majority of them runs and has elected a coordinator."
        ))
    }
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, upgrade)
}

fn upgrade(boot: Boot<Upgrade>) -> Result<(), Failure> {
    let Upgrade { action, servidores, json, timeout } = boot.settings;
    let is_finish = matches!(action, Some(Action::Finish));
    let timeout = timeout.unwrap_or(Duration::from_secs(if is_finish { 60 } else { 5 }));
    let addresses = servidores.addresses();
    let work = || Work::new(boot.context.clone(), &addresses, timeout);
    let report = match action {
        Some(Action::Check) => return check(&boot.context, &addresses, timeout),
        Some(Action::Finish) => finish(&boot.context, &mut work()?)?,
        None => Report::collect(&boot.context, &work()?.look()?),
    };
    print_line(stdout(), if json { serde_json::to_string_pretty(&report)? } else { report.render() });
    Ok(())
}

/// A stopped chat passes, because its first coordinator raises the version.
fn check(context: &ZmqContext, addresses: &[HostPort], timeout: Duration) -> Result<(), Failure> {
    let answers = status::ask_with_peers(context, addresses, timeout);
    let Some(in_force) = answers.iter().map(|status| status.cluster_version).max() else {
        print_line(stderr(), "No servidor answered, so nothing was checked.");
        return Ok(());
    };
    let builds = answers.iter().map(|status| (status.name.as_str(), status.supported_version));
    if let Some(explanation) = too_old(in_force, builds) {
        return Err(Failure::failed(explanation));
    }
    print_line(
        stderr(),
        format_args!("The chat has cluster version {in_force}, so this release can join it."),
    );
    Ok(())
}

fn finish(context: &ZmqContext, work: &mut Work) -> Result<Report, Failure> {
    let mut printed = String::new();
    let mut in_force_since = None;
    let mut earlier_target = None;
    loop {
        let report = Report::collect(context, &work.look()?);
        if is_unserved(report.cluster_version) {
            // No servidor can be replaced before the earlier upgrade is finished, so that one is meant.
            earlier_target = Some(report.supported_by_all().max(OLDEST_SERVED_VERSION));
        }
        // A rollout may start this program before it has replaced the first servidor.
        let target = earlier_target.unwrap_or_else(|| report.supported_version.max(CLUSTER_VERSION));
        if report.cluster_version >= target {
            let is_applied =
                !report.servidores.iter().any(|servidor| (1..target).contains(&servidor.cluster_version));
            let waited = in_force_since.get_or_insert_with(Instant::now).elapsed();
            if is_applied || waited >= APPLY_TIMEOUT || work.pause("a servidor is behind").is_err() {
                return Ok(report);
            }
        } else if let Some(obstacles) = report.obstacles(target) {
            if obstacles != printed {
                print_line(stderr(), format_args!("waiting: {obstacles}"));
            }
            work.pause(&format!("the upgrade is not finished: {obstacles}"))?;
            printed = obstacles;
        } else {
            work.ask_to_finish_upgrade();
            work.pause(
                "no coordinator has confirmed the new version. `papo upgrade` shows whether it is in force",
            )?;
        }
    }
}

impl Servidor {
    /// Asks the servidor itself, since only it knows its release and the version that it has applied.
    fn ask(context: &ZmqContext, member: &MemberStatus) -> Self {
        let address = member.address.parse::<HostPort>().ok().filter(|_| member.alive);
        let status = address.and_then(|address| status::ask_one(context, &[address], STATUS_TIMEOUT).ok());
        let status = status.filter(|status| status.disk == member.disk);
        let supported_version =
            status.as_ref().map_or(member.supported_version, |status| status.supported_version);
        let (release, cluster_version) =
            status.map(|status| (status.release, status.cluster_version)).unwrap_or_default();
        Self { name: member.name.clone(), alive: member.alive, release, cluster_version, supported_version }
    }
}

impl Report {
    fn collect(context: &ZmqContext, membership: &Membership) -> Self {
        let members = membership.servidores.iter().filter(|member| member.is_voter || member.alive);
        let servidores = members.map(|member| Servidor::ask(context, member)).collect();
        Self::new(u32::try_from(membership.cluster_version).unwrap_or(u32::MAX), servidores)
    }

    fn new(reported: u32, servidores: Vec<Servidor>) -> Self {
        let cluster_version =
            servidores.iter().map(|servidor| servidor.cluster_version).fold(reported, u32::max);
        let supported_version =
            servidores.iter().map(|servidor| servidor.supported_version).fold(cluster_version, u32::max);
        Self {
            cluster_version,
            supported_version,
            finished: cluster_version == supported_version,
            servidores,
        }
    }

    /// The name of each running servidor, and the version that it supports.
    fn builds(&self) -> impl Iterator<Item = (&str, u32)> {
        let running = self.servidores.iter().filter(|servidor| servidor.alive);
        running.map(|servidor| (servidor.name.as_str(), servidor.supported_version))
    }

    fn supported_by_all(&self) -> u32 {
        self.builds().map(|(_, version)| version).min().unwrap_or(0)
    }

    /// Names the servidores that keep the cluster from reaching that version, if any do.
    fn obstacles(&self, target: u32) -> Option<String> {
        let obstacle = |Servidor { name, alive, supported_version, .. }: &Servidor| {
            if *alive {
                (*supported_version < target).then(|| format!("{name} runs an earlier release"))
            } else {
                Some(format!("{name} is down (if it is lost for good: `papo members forget {name}`)"))
            }
        };
        let obstacles: Vec<_> = self.servidores.iter().filter_map(obstacle).collect();
        (!obstacles.is_empty()).then(|| obstacles.join("; "))
    }

    fn render(&self) -> String {
        let mut lines = vec![["NAME", "ALIVE", "RELEASE", "SUPPORTS"].map(str::to_owned)];
        lines.extend(self.servidores.iter().map(
            |Servidor { name, alive, release, supported_version, .. }| {
                [
                    name.clone(),
                    if *alive { "yes" } else { "no" }.to_owned(),
                    if release.is_empty() { "-" } else { release }.to_owned(),
                    if *supported_version == 0 {
                        "-".to_owned()
                    } else {
                        format!("version {supported_version}")
                    },
                ]
            },
        ));
        let unfinished = too_old(self.cluster_version, self.builds())
            .or_else(|| notice(self.cluster_version, self.supported_version, FINISH));
        let summary = unfinished.unwrap_or_else(|| match self.cluster_version {
            0 => "The cluster is not founded yet.".to_owned(),
            version => format!("The cluster has version {version}, the newest that its servidores support. Nothing is left to finish."),
        });
        format!("{}\n{summary}", columns(lines))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn servidor(name: &str, alive: bool, supported_version: u32) -> Servidor {
        Servidor {
            name: name.to_owned(),
            alive,
            release: String::new(),
            cluster_version: 5,
            supported_version,
        }
    }

    #[test]
    fn a_chat_that_is_too_old_is_told_what_it_waits_for() {
        let told = |in_force, supported: [u32; 2]| too_old(in_force, ["a", "b"].into_iter().zip(supported));
        let explained = |in_force, supported| told(in_force, supported).expect("it is too old");
        assert!(explained(4, [CLUSTER_VERSION, 5]).contains(FINISH));
        assert!(explained(4, [CLUSTER_VERSION, 4]).starts_with("b runs a release before"));
        assert!(explained(4, [CLUSTER_VERSION; 2]).contains("by themselves"));
        assert_eq!([0, 5].map(|in_force| told(in_force, [CLUSTER_VERSION, 5])), [None, None]);
    }

    #[test]
    fn old_and_stopped_servidores_are_named_as_obstacles() {
        let report =
            Report::new(5, vec![servidor("a", true, 6), servidor("b", true, 5), servidor("c", false, 6)]);
        let obstacles = report.obstacles(6).expect("there are two");
        assert!(obstacles.starts_with("b runs an earlier release; c is down"), "{obstacles}");
        assert_eq!(Report::new(5, vec![servidor("a", true, 6)]).obstacles(6), None);
    }

    #[test]
    fn no_rollback_is_offered_once_any_servidor_has_applied_the_new_version() {
        for (cluster_version, finished) in [(5, false), (6, true)] {
            let report = Report::new(
                5,
                vec![servidor("a", true, 6), Servidor { cluster_version, ..servidor("b", true, 6) }],
            );
            assert_eq!((report.finished, report.render().contains("roll back")), (finished, !finished));
        }
    }
}
