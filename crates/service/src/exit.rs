//! Exit codes, from `sysexits.h`. They tell an operator where to look for the cause.

use std::error::Error;
use std::fmt;
use std::process::ExitCode;

/// The exit codes of Papo's processes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum Exit {
    /// It succeeded, or stopped because it was asked to.
    Ok = 0,
    /// It failed.
    Failed = 1,
    /// The command line is wrong.
    Usage = 64,
    /// An internal invariant is violated, or a thread panicked or spun: a bug in the program.
    BrokenInvariant = 70,
    /// The disk failed, is full, or holds something unreadable.
    Disk = 74,
    /// The environment or the configuration file is invalid, or something that they name is unavailable (such as a port in use).
    Config = 78,
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit as u8)
    }
}

/// Why a process ends early: an error and its exit code.
///
/// `?` converts any error to [`Exit::Failed`]. Use the constructors for other codes (`.map_err(Failure::disk)?`).
pub struct Failure {
    exit: Exit,
    error: Box<dyn Error + Send + Sync>,
}

impl Failure {
    /// Creates a failure with any exit code.
    pub fn new(exit: Exit, error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self { exit, error: error.into() }
    }

    /// Creates a failure without a more specific code.
    pub fn failed(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(Exit::Failed, error)
    }

    /// Creates a failure because of an invalid command line.
    pub fn usage(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(Exit::Usage, error)
    }

    /// Creates a failure because of a bug in the program.
    pub fn broken_invariant(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(Exit::BrokenInvariant, error)
    }

    /// Creates a failure because the disk failed, is full, or holds unreadable data.
    pub fn disk(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(Exit::Disk, error)
    }

    /// Creates a failure because the settings are invalid, or something that they name is unavailable.
    pub fn config(error: impl Into<Box<dyn Error + Send + Sync>>) -> Self {
        Self::new(Exit::Config, error)
    }

    /// Returns the exit code.
    pub fn exit(&self) -> Exit {
        self.exit
    }
}

impl<E: Error + Send + Sync + 'static> From<E> for Failure {
    fn from(error: E) -> Self {
        Self::failed(error)
    }
}

/// Writes the error and its causes on one line.
impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.error)?;
        let mut said = self.error.to_string();
        let mut cause = self.error.source();
        while let Some(error) = cause {
            let text = error.to_string();
            // Many errors include their cause in their own text.
            if !said.contains(&text) {
                write!(f, ": {text}")?;
            }
            said = text;
            cause = error.source();
        }
        Ok(())
    }
}

impl fmt::Debug for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self} ({:?})", self.exit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug)]
    struct Outer(std::num::ParseIntError);
    impl fmt::Display for Outer {
        fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
            write!(f, "no number in the file")
        }
    }
    impl Error for Outer {
        fn source(&self) -> Option<&(dyn Error + 'static)> {
            Some(&self.0)
        }
    }

    #[test]
    fn a_failure_shows_its_causes() {
        let cause = "x".parse::<u8>().expect_err("no number");
        let failure = Failure::disk(Outer(cause));
        assert_eq!(failure.to_string(), "no number in the file: invalid digit found in string");
        assert_eq!(failure.exit(), Exit::Disk);
    }

    #[test]
    fn other_errors_are_general_failures() {
        fn parse() -> Result<u8, Failure> {
            Ok("x".parse::<u8>()?)
        }
        assert_eq!(parse().expect_err("no number").exit(), Exit::Failed);
    }
}
