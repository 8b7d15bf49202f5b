use std::collections::BTreeMap;

use serde::Serialize;

use crate::audit::checks::Violation;
use crate::audit::evidence::{Case, Facts};

/// What happened to one message, from best to worst. If several apply, the worst counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Fate {
    /// Acknowledged, and stored once.
    Kept,
    /// Never acknowledged, but stored. This is allowed: the answer may have been lost.
    UnacknowledgedPresent,
    /// Never acknowledged, and not stored. This is allowed.
    UnacknowledgedAbsent,
    /// Refused, and not stored, as it should be.
    Refused,
    /// Acknowledged, but no history that was read reaches its index.
    Unchecked,
    /// Stored or shown before something that must come first.
    OutOfOrder,
    /// Refused, but stored all the same.
    RefusedPresent,
    /// Stored, or shown to a client, more than once.
    Duplicated,
    /// Stored, but with different content.
    Altered,
    /// Acknowledged or shown, but not stored.
    Lost,
}

/// The number of messages with each fate.
pub type FateCounts = BTreeMap<Fate, usize>;

impl std::fmt::Display for Fate {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Kept => "kept",
            Self::UnacknowledgedPresent => "unacknowledged but present (allowed)",
            Self::UnacknowledgedAbsent => "unacknowledged and absent (allowed)",
            Self::Refused => "refused",
            Self::Unchecked => "not checked",
            Self::OutOfOrder => "out of order",
            Self::RefusedPresent => "refused but present",
            Self::Duplicated => "duplicated",
            Self::Altered => "altered",
            Self::Lost => "lost",
        })
    }
}

/// Returns the fate of each message in the ledgers.
pub(crate) fn fates(facts: &Facts<'_>, violations: &[Violation]) -> BTreeMap<String, Fate> {
    let said = facts.cases.iter().filter(|(_, case)| case.act.is_said());
    let mut fates: BTreeMap<String, Fate> =
        said.map(|(id, case)| ((*id).to_owned(), at_first_sight(id, case, facts))).collect();
    for violation in violations {
        let (Some(id), Some(worse)) = (&violation.request_id, violation.fate) else { continue };
        if let Some(fate) = fates.get_mut(id) {
            *fate = worse.max(*fate);
        }
    }
    fates
}

fn at_first_sight(id: &str, case: &Case<'_>, facts: &Facts<'_>) -> Fate {
    let present = facts.histories.iter().any(|history| !history.records_of(id, case).is_empty());
    match (case.acknowledged.first(), present) {
        (Some(_), true) => Fate::Kept,
        // If a history reaches its index, its absence is a violation, which makes it lost.
        (Some(_), false) => Fate::Unchecked,
        (None, true) => Fate::UnacknowledgedPresent,
        (None, false) if !case.refused.is_empty() || case.was_never_ordered() => Fate::Refused,
        (None, false) => Fate::UnacknowledgedAbsent,
    }
}
