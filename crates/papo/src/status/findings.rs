//! Problems and notes with their sentences, and what the logs of `papo local` add to them.

use std::fmt;
use std::path::Path;

use papo_status::{Note, Problem};
use serde::Serialize;

use crate::local::last_failure;

/// A problem or a note.
#[derive(Debug, Serialize)]
pub(super) struct Finding<T> {
    #[serde(flatten)]
    pub(super) facts: T,
    text: String,
    /// The error with which the process has ended, and the log that has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    cause: Option<String>,
}

impl From<Problem> for Finding<Problem> {
    fn from(problem: Problem) -> Self {
        Self { text: papo_status::sentence(&problem), facts: problem, cause: None }
    }
}

impl From<Note> for Finding<Note> {
    fn from(note: Note) -> Self {
        Self { text: note.sentence(), facts: note, cause: None }
    }
}

impl<T> fmt::Display for Finding<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)?;
        self.cause.iter().try_for_each(|cause| write!(f, "\n  {cause}"))
    }
}

/// Adds why a process of the `papo local` in `folder` has ended.
pub(super) fn add_causes(findings: &mut [Finding<Problem>], folder: &Path) {
    for finding in findings {
        let process = match &finding.facts {
            Problem::Missing { servidor } => servidor,
            Problem::NoAnswer => "servidor-1",
            Problem::NoBroker => "broker",
            Problem::NoProxy => "proxy",
            Problem::NoGateway => "gateway",
            _ => continue,
        };
        let quote = |error| format!("{}/logs/{process}.log says: {error}", folder.display());
        finding.cause = last_failure(folder, process).map(quote);
    }
}
