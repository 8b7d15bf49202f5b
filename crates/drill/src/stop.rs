//! The reasons for which a drill ends early, and the program's exit codes.

use std::error::Error;
use std::process::ExitCode;

/// Starts the message for an API server that does not answer. The diagnosis looks for it in the logs of pods.
pub(crate) const UNREACHABLE: &str = "the API server cannot be reached";

/// How the program ends, from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ending {
    /// All checked promises held, or there was nothing to check.
    Pass,
    /// A safety check refused. Nothing was done.
    Refused,
    /// The system was not healthy before the start. Nothing was done.
    NotHealthy,
    /// The evidence is not sufficient.
    Unknown,
    /// The command line is wrong.
    Usage,
    /// The cluster cannot be reached as configured, or rights are missing.
    Config,
    /// A promise was broken.
    Broken,
    /// A change could not be undone.
    NotUndone,
}

impl From<Ending> for ExitCode {
    fn from(ending: Ending) -> Self {
        Self::from(match ending {
            Ending::Pass => 0,
            Ending::Broken => 1,
            Ending::Unknown => 2,
            Ending::NotHealthy => 3,
            Ending::Refused => 4,
            Ending::NotUndone => 5,
            Ending::Usage => 64,
            Ending::Config => 78,
        })
    }
}

/// Why a drill did not run or did not finish, in one sentence.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Stop {
    /// Nothing was done, since `--yes` was not given. Contains what would have been done.
    #[error("{0}")]
    Rehearsed(String),
    /// The system is not healthy. Try again later.
    #[error("not healthy: {0}")]
    NotHealthy(String),
    /// A safety check refused.
    #[error("refused: {0}")]
    Refused(String),
    /// The installation or the command line lacks something that this drill needs.
    #[error("it needs {0}")]
    Needs(String),
    /// The API server denied access.
    #[error("rights are missing: {0}")]
    Rights(String),
    /// The drill failed, or its result is unknown.
    #[error("{0}")]
    Unknown(String),
    /// Some changes could not be undone.
    #[error("not everything could be undone: {0}")]
    NotUndone(String),
    /// The command line is invalid.
    #[error("{0}")]
    Usage(String),
    /// The cluster or the credentials are wrong.
    #[error("{0}")]
    Config(String),
}

impl Stop {
    /// The exit status for this reason.
    pub fn ending(&self) -> Ending {
        match self {
            Self::Rehearsed(_) => Ending::Pass,
            Self::NotHealthy(_) => Ending::NotHealthy,
            Self::Refused(_) | Self::Needs(_) => Ending::Refused,
            Self::Unknown(_) => Ending::Unknown,
            Self::NotUndone(_) => Ending::NotUndone,
            Self::Usage(_) => Ending::Usage,
            Self::Config(_) | Self::Rights(_) => Ending::Config,
        }
    }
}

impl From<kube::Error> for Stop {
    fn from(error: kube::Error) -> Self {
        match error {
            kube::Error::Api(status) if matches!(status.code, 401 | 403) => Self::Rights(status.message),
            kube::Error::Api(status) => Self::Unknown(status.message),
            other => Self::Unknown(format!("{UNREACHABLE}: {}", root_cause(&other))),
        }
    }
}

/// Returns the innermost error, since "connection refused" is more helpful than "service error".
fn root_cause(error: &dyn Error) -> &dyn Error {
    error.source().map_or(error, root_cause)
}
