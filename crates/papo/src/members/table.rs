//! The members as a table, and as JSON.

use papo_protocol::wire::admin::{MemberStatus, Membership};
use papo_service::columns;
use serde::Serialize;

const HEADINGS: [&str; 7] = ["NAME", "STATE", "RANK", "ALIVE", "INDEX", "BEHIND", "ADDRESS"];

/// The members as JSON.
#[derive(Debug, Serialize)]
pub(super) struct Report<'a> {
    coordinator: &'a str,
    epoch: u64,
    /// The cluster version.
    cluster_version: u64,
    commit: u64,
    /// The number of members, and how many of them every write needs.
    members: usize,
    majority: usize,
    /// Whether the members are the desired ones.
    settled: bool,
    /// The servidor that reported this.
    told_by: &'a str,
    servidores: Vec<Row<'a>>,
}

#[derive(Debug, Serialize)]
struct Row<'a> {
    #[serde(flatten)]
    servidor: &'a MemberStatus,
    state: &'static str,
    behind: u64,
}

impl<'a> Report<'a> {
    pub(super) fn of(membership: &'a Membership) -> Self {
        let members = membership.servidores.iter().filter(|servidor| servidor.is_voter).count();
        let row = |servidor: &'a MemberStatus| Row {
            servidor,
            state: state(servidor, &membership.coordinator),
            behind: membership.commit.saturating_sub(servidor.index),
        };
        Self {
            coordinator: &membership.coordinator,
            epoch: membership.epoch,
            cluster_version: membership.cluster_version,
            commit: membership.commit,
            members,
            majority: members / 2 + 1,
            settled: membership.leaving().chain(membership.awaited()).next().is_none(),
            told_by: &membership.name,
            servidores: membership.servidores.iter().map(row).collect(),
        }
    }
}

/// The state of a servidor in one word.
fn state(servidor: &MemberStatus, coordinator: &str) -> &'static str {
    match (servidor.is_voter, servidor.desired, servidor.alive) {
        (true, false, _) => "leaving",
        (true, true, true) if servidor.name == coordinator => "coordinator",
        (true, true, true) => "member",
        (true, true, false) => "silent",
        (false, true, true) => "joining",
        (false, true, false) => "awaited",
        (false, false, _) => "learner",
    }
}

/// Renders the members as text.
pub(super) fn render(membership: &Membership) -> String {
    let report = Report::of(membership);
    let mut text = headline(&report);
    text.push_str("\n\n");
    let mut lines = vec![HEADINGS.map(str::to_owned)];
    lines.extend(report.servidores.iter().map(cells));
    text.push_str(&columns(lines));
    let leaving: Vec<&str> = membership.leaving().map(|servidor| servidor.name.as_str()).collect();
    if !leaving.is_empty() {
        text.push_str(&format!(
            "\nLeaving, once the others can go on without them: {}\n",
            leaving.join(", ")
        ));
    }
    let awaited: Vec<&str> = membership.awaited().map(|servidor| servidor.name.as_str()).collect();
    if !awaited.is_empty() {
        text.push_str(&format!("\nBecoming voters, once alive with the whole log: {}\n", awaited.join(", ")));
    }
    text
}

fn headline(report: &Report<'_>) -> String {
    let Report { coordinator, epoch, members, majority, .. } = report;
    let count = match members {
        1 => "1 member".to_owned(),
        members => format!("{members} members, of which {majority} must be there for every write"),
    };
    if coordinator.is_empty() {
        return format!("{count}. {} knows no coordinator.", report.told_by);
    }
    format!("{count}. {coordinator} coordinates in epoch {epoch}.")
}

fn cells(row: &Row<'_>) -> [String; HEADINGS.len()] {
    let Row { servidor, state, behind, .. } = row;
    let known =
        |number: u64| if servidor.alive || servidor.index > 0 { number.to_string() } else { "-".to_owned() };
    [
        servidor.name.clone(),
        (*state).to_owned(),
        if servidor.is_voter { servidor.rank.to_string() } else { "-".to_owned() },
        if servidor.alive { "yes" } else { "no" }.to_owned(),
        known(servidor.index),
        known(*behind),
        if servidor.address.is_empty() { "-".to_owned() } else { servidor.address.clone() },
    ]
}
