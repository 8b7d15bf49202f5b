//! `papo second-factor`: helps somebody who has lost their codes, and decides whether everybody needs them.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::operation::{DisableSecondFactor, RequireSecondFactor};
use papo_service::{Boot, Failure, Settings, print_line};

use crate::operator::{Operator, Servidores, about_account, checked};

/// Reset somebody's second factor, or require one of everybody who has a password
///
/// People turn theirs on in the web app's settings. `papo people` shows who has one.
///
/// The factor is TOTP (RFC 6238) with SHA-1, 6 digits and steps of 30 seconds. A phone's clock may be one step off. The servidores
/// need the secret to check codes, so it is on their disks and in backups.
#[derive(clap::Parser)]
#[command(name = "papo second-factor", version)]
pub(crate) struct SecondFactor {
    #[command(subcommand)]
    action: Action,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Turn off the factor of somebody who has lost it and their recovery codes. First make sure that they are who asks
    Reset {
        /// The name of the account, as `papo people` shows it
        name: String,
    },
    /// Let people with a password do nothing until they have turned one on. Tokens keep working
    Require,
    /// Make it optional again. Those who have one keep it
    Waive,
}

impl Settings for SecondFactor {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<SecondFactor>| -> Result<(), Failure> {
        let SecondFactor { action, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        if let Action::Reset { name } = action {
            let operation = checked(DisableSecondFactor { user: Some(name.as_str().into()) })?;
            operator.write(operation, |refusal| Some(about_account(&name, refusal)))?;
            print_line(stdout(), format_args!("{name} has no second factor now, and can turn on a new one."));
        } else {
            let remove = matches!(action, Action::Waive);
            operator.write(RequireSecondFactor { remove }.into(), |_| None)?;
            let state = if remove { "optional" } else { "required of everybody who logs in with a password" };
            print_line(stdout(), format_args!("A second factor is {state}."));
        }
        Ok(())
    })
}
