//! Asks before a command does something that is hard to undo.

use std::io::{IsTerminal, stderr, stdin};

use papo_service::Failure;

// For commands that scripts have always run without a question.
#[derive(Clone, Copy, clap::Args)]
pub(crate) struct Consent {
    /// Do not ask for a confirmation. Without a terminal, nothing is asked anyway
    #[arg(long)]
    yes: bool,
}

impl Consent {
    /// Fails if somebody at a terminal does not agree.
    pub(crate) fn ask_at_terminal(self, question: &str) -> Result<(), Failure> {
        let is_attended = stdin().is_terminal() && stderr().is_terminal();
        if is_attended && !self.yes { ask(question) } else { Ok(()) }
    }
}

/// Fails unless the answer on standard input is yes.
pub(crate) fn ask(question: &str) -> Result<(), Failure> {
    eprint!("{question} [y/N] ");
    let mut answer = String::new();
    stdin().read_line(&mut answer)?;
    let is_confirmed = matches!(answer.trim().to_lowercase().as_str(), "y" | "yes");
    if is_confirmed { Ok(()) } else { Err(Failure::failed("nothing has changed")) }
}
