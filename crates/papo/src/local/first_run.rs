//! Finds out whether the chat still needs its first administrator, and makes the setup link if it may be shown.

use std::io::{IsTerminal, stderr};
use std::os::unix::fs::MetadataExt;

use papo_protocol::query::{QueryReply, Team};
use papo_service::{Failure, keys};
use papo_transport::ZmqContext;

use super::system::System;
use crate::operator::{Operator, unexpected};
use crate::setup;

/// What the first screen says about the first administrator.
pub(super) enum FirstRun {
    /// The chat has an administrator.
    Done,
    /// This link makes one.
    Link(String),
    /// `papo setup` must be run, because the first screen goes to a log, or the chat did not answer.
    Command,
}

impl FirstRun {
    pub(super) fn of(system: &System<'_>) -> Self {
        Self::ask(system).unwrap_or_else(|failure| {
            tracing::warn!("cannot find out whether the chat has an administrator: {failure}");
            Self::Command
        })
    }

    fn ask(system: &System<'_>) -> Result<Self, Failure> {
        let keys = keys::read(&system.keys(keys::OPERATORS))?;
        let context = ZmqContext::with_keys(keys).map_err(Failure::config)?;
        let addresses: Vec<_> = system.servidores().into_iter().map(|(_, address)| address).collect();
        let mut operator = Operator::at(&context, &addresses)?;
        let QueryReply::Team(team) = operator.get(Team::default())? else { return Err(unexpected()) };
        if team.has_admin {
            Ok(Self::Done)
        } else if is_screen_private() {
            setup::link(&mut operator, None).map(Self::Link)
        } else {
            Ok(Self::Command)
        }
    }
}

/// Whether standard error is a terminal that is not recorded. A file, a pipe or the journal is a log.
fn is_screen_private() -> bool {
    stderr().is_terminal() && !is_container_console()
}

/// A container's log holds everything on the terminal of its first process.
fn is_container_console() -> bool {
    let identity = |path| std::fs::metadata(path).ok().map(|file| (file.dev(), file.ino()));
    let console = identity("/proc/1/fd/2");
    console.is_some() && console == identity("/proc/self/fd/2")
}
