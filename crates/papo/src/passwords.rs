//! `papo passwords`: shows and sets the chat's rules for passwords.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::operation::SetPasswordRules;
use papo_protocol::query::{LoginRules, PasswordRules, QueryReply};
use papo_service::{Boot, Failure, Settings, print_line};

use crate::consent::Consent;
use crate::operator::{Operator, Servidores, unexpected};

/// Show the password policy, apply it to all programs, or turn passwords off
///
/// The web app always demands a reasonable new password, and the present one to replace it. A new password needs 8 characters, and
/// must not be the account's name, a repetition, a run such as 12345678, or a very common one.
///
/// While passwords are off, one that comes from `papo invite NAME` works until the next `papo passwords off`.
#[derive(clap::Parser)]
#[command(name = "papo passwords", version)]
pub(crate) struct Passwords {
    #[command(subcommand)]
    action: Option<Action>,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(Clone, Copy, clap::Subcommand)]
enum Action {
    /// Apply the web app's password policy to all programs. Existing passwords keep working
    Guard,
    /// Let programs set any password again, with only a session
    Relax,
    /// Stop logins with a password, and their sessions. Single sign-on, tokens and `papo invite` keep working
    Off(Consent),
    /// Accept passwords again
    On,
}

impl Settings for Passwords {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Passwords>| -> Result<(), Failure> {
        let Passwords { action, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        if let Some(action) = action {
            let (guarded, off) = match action {
                Action::Guard => (Some(true), None),
                Action::Relax => (Some(false), None),
                Action::Off(consent) => {
                    consent.ask_at_terminal("Lock out everybody who has only a password?")?;
                    (None, Some(true))
                }
                Action::On => (None, Some(false)),
            };
            operator.write(SetPasswordRules::new(guarded, off).into(), |_| None)?;
        }
        let QueryReply::LoginRules(rules) = operator.get(LoginRules::default())? else {
            return Err(unexpected());
        };
        print(&rules);
        Ok(())
    })
}

fn print(rules: &PasswordRules) {
    let state = if rules.off { "off, except those chosen with a later `papo invite NAME`" } else { "on" };
    let who = if rules.guarded { "Every program" } else { "Only the web app" };
    print_line(stdout(), format_args!("Passwords are {state}."));
    print_line(
        stdout(),
        format_args!("{who} needs a reasonable new password, and the present one to replace it."),
    );
    print_line(stdout(), format_args!("Active people who have only a password: {}", rules.without_sign_on));
}
