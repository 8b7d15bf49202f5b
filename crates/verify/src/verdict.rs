use serde::{Deserialize, Serialize};

/// Whether every promise was kept, in one word.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Verdict {
    /// Every promise that was checked held.
    Pass,
    /// A promise was broken.
    Fail,
    /// No violation was found, but the evidence is not sufficient.
    Unknown,
}

impl Verdict {
    /// Derives the verdict from the violations and the doubts.
    pub fn of<B, D>(broken: &[B], doubts: &[D]) -> Self {
        match (broken.is_empty(), doubts.is_empty()) {
            (false, _) => Self::Fail,
            (true, false) => Self::Unknown,
            (true, true) => Self::Pass,
        }
    }
}

impl std::fmt::Display for Verdict {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(match self {
            Self::Pass => "pass",
            Self::Fail => "fail",
            Self::Unknown => "unknown",
        })
    }
}
