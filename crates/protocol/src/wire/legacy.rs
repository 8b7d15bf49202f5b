//! The keys of release 3e71388, which messages carry beside today's. The crate `papo-legacy` has everything else of that release.

use serde::{Deserialize, Serialize};

use crate::Record;
use crate::codec::{FieldError, Map};
use crate::wire::admin::{MemberStatus, Membership};
use crate::wire::record::Flat;

/// A record of an export, which names its service as `kind` too.
#[derive(Serialize)]
pub(crate) struct WithKind<'a> {
    #[serde(flatten)]
    record: Flat<'a>,
    #[serde(skip_serializing_if = "Option::is_none")]
    kind: Option<&'static str>,
}

impl<'a> WithKind<'a> {
    pub(crate) fn new(record: &'a Record) -> Self {
        let kind = match record.operation.wire_name() {
            "login" => Some("user"),
            // An interaction has a key of this name itself.
            "interact" => None,
            service => Some(service),
        };
        Self { record: Flat::new(record, None), kind }
    }
}

/// Reads the service of an imported record, from `service` or else from `kind`.
pub(crate) fn service_of<'a>(record: &Map<'a>) -> Result<&'a str, FieldError> {
    #[derive(Deserialize)]
    struct Service<'a> {
        service: &'a str,
    }
    #[derive(Deserialize)]
    struct Kind<'a> {
        kind: &'a str,
    }
    if record.get("service").is_some() || record.get("kind").is_none() {
        return record.read().map(|Service { service }| service);
    }
    record.read().map(|Kind { kind }| if kind == "user" { "login" } else { kind })
}

/// The old keys of the reply to `members`.
#[derive(Serialize)]
pub(crate) struct OldMembership<'a> {
    rules: u64,
    seats: Vec<Seat<'a>>,
}

impl<'a> From<&'a Membership> for OldMembership<'a> {
    fn from(membership: &'a Membership) -> Self {
        Self {
            rules: rules(membership),
            seats: membership
                .servidores
                .iter()
                .map(|servidor| Seat { servidor, old: servidor.into() })
                .collect(),
        }
    }
}

/// The cluster version as it was counted: version 1 was called rules 2.
pub fn rules(membership: &Membership) -> u64 {
    membership.cluster_version.saturating_add(u64::from(membership.cluster_version > 0))
}

#[derive(Serialize)]
struct Seat<'a> {
    #[serde(flatten)]
    servidor: &'a MemberStatus,
    #[serde(flatten)]
    old: OldMember,
}

/// The old keys of a servidor among the members.
#[derive(Debug, Serialize)]
pub struct OldMember {
    counts: bool,
    wanted: bool,
}

impl From<&MemberStatus> for OldMember {
    fn from(servidor: &MemberStatus) -> Self {
        Self { counts: servidor.is_voter, wanted: servidor.desired }
    }
}
