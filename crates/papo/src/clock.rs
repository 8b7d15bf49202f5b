//! `papo clock`: ends the waits after a step of the clock.

use std::ffi::OsString;
use std::process::ExitCode;

use papo_protocol::operation::AcceptClock;
use papo_service::{Boot, Failure, Settings};

use crate::operator::{Operator, Servidores};

/// End the wait after the servidores' clocks have jumped ahead
///
/// After a step of over five minutes, and at a start after such a pause, the chat waits before it erases anything for its age or
/// sends what has become due. `papo status` shows the wait, which also ends by itself.
///
/// Scheduled messages, reminders, mails and the deactivation of guests wait ten minutes, if the step made them due. So does erasing
/// by age (retention, unsent files, archives), which waits a day after a step of over four days. What people delete is erased at once.
/// Correcting the clock ends the wait, but a restart does not. Setting a slow clock forward also causes a wait, unless one correction
/// within ten minutes makes it right.
///
/// While a running chat waits, it dates messages as if the clock had not jumped, unless the machine has slept or the servidores have
/// --follow-clock-jumps. While timestamps are ahead of the clock, they run at a tenth of its speed, so push notifications and mails
/// about unread messages wait ten times as long, and retention keeps messages longer.
#[derive(clap::Parser)]
#[command(name = "papo clock", version)]
pub(crate) struct ClockSettings {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Say that the servidores' clocks are right. What is then erased or sent cannot be taken back, so check their date first
    Accept,
}

impl Settings for ClockSettings {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, accept)
}

fn accept(boot: Boot<ClockSettings>) -> Result<(), Failure> {
    let ClockSettings { action: Action::Accept, servidores } = boot.settings;
    let mut operator = Operator::new(&boot.context, servidores)?;
    operator.write(AcceptClock::default().into(), |_| None)?;
    println!("The chat goes by the servidores' clocks now, and nothing waits for them.");
    Ok(())
}
