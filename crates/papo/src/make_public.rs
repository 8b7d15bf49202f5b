//! `papo make-public`: makes a private channel public.

use std::ffi::OsString;
use std::io::{IsTerminal, stdin};
use std::process::ExitCode;

use papo_protocol::Refusal;
use papo_protocol::operation::MakePublic;
use papo_service::{Boot, Failure, Settings};

use crate::operator::{Operator, Servidores, done};

/// Make a private channel public for good, with its whole history
///
/// This repairs an import that has made a channel private. It warns and asks first, and the channel tells its members. Groups
/// and imported private conversations never become public.
///
/// Exit codes: 0 the channel is public, 1 it is not, 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo make-public", version)]
pub(crate) struct MakePublicSettings {
    /// The private channel
    channel: String,
    /// Do not ask for a confirmation
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for MakePublicSettings {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, make_public)
}

fn make_public(boot: Boot<MakePublicSettings>) -> Result<(), Failure> {
    let MakePublicSettings { channel, yes, servidores } = boot.settings;
    let shown = format!("#{}", channel.strip_prefix('#').unwrap_or(&channel));
    let mut operator = Operator::new(&boot.context, servidores)?;
    eprintln!(
        "Everybody in this chat will be able to read and search the whole history of {shown}, with its files.\n\
         That includes bots, people who were removed from it, and everybody who registers later. In mode `open`,\n\
         it includes clients without an account. Guests read it only if they are in it. This cannot be undone."
    );
    if !yes {
        confirm(&shown)?;
    }
    let answer = operator.write_in(&channel, |channel| MakePublic::new(channel.into()))?;
    if answer == Err(Refusal::AlreadyPublic) {
        println!("{shown} is public already.");
        return Ok(());
    }
    done(answer, |refusal| match refusal {
        Refusal::NoSuchChannel => Some(format!("there is no channel {shown}; nothing has changed")),
        Refusal::PrivateConversation => Some(format!(
            "{shown} is a group or an imported private conversation, and those never become public"
        )),
        _ => None,
    })?;
    println!("{shown} is public now, and its members are told in the channel.");
    Ok(())
}

fn confirm(channel: &str) -> Result<(), Failure> {
    if !stdin().is_terminal() {
        return Err(Failure::usage(format!("nothing has changed. Add --yes to make {channel} public")));
    }
    crate::consent::ask(&format!("Make {channel} public?"))
}
