//! `papo logout`: ends the sessions of somebody who has lost a device. Everybody's must end when the key that signs them may have
//! leaked with a disk, a backup or an export.

use std::ffi::OsString;
use std::io::{stderr, stdout};
use std::process::ExitCode;
use std::time::Duration;

use papo_protocol::Refusal;
use papo_protocol::operation::EndSessions;
use papo_protocol::wire::admin::Change;
use papo_service::{Boot, Failure, Settings, print_line};

use crate::consent::Consent;
use crate::members::Work;
use crate::operator::{Operator, Servidores, about_account, checked};
use crate::review;

/// Timeout for the agreement of a majority.
const PATIENCE: Duration = Duration::from_secs(60);

/// End one person's sessions and tokens, or everybody's sessions
///
/// With a name, all sessions, tokens, pushes, invitations and scheduled messages of that person end. The addresses and logins that they
/// have set in the last 30 days are suspended, and `papo review NAME` lists them. They keep their account and their password.
/// A link that resets the password ends too, so make one afterwards.
///
/// A suspended address gets no mail, resets no password, and lets nobody claim an account. If a suspended login was connected to
/// somebody else's account, that person's sessions and newer tokens end too.
///
/// Without a name, the sessions of all users end, and the key that signs them is replaced. At a terminal, it asks first.
/// Users log in again with their passwords. A name without a password is proven by its session only: `papo invite NAME`
/// returns it to its owner. Tokens and webhooks keep working: `papo revoke` ends them.
///
/// A new password, or "Log out everywhere", ends less: sessions, pushes and the person's own tokens. Their scheduled messages come back
/// unsent. Their invitations, and the tokens that they have made for bots, keep working.
#[derive(clap::Parser)]
#[command(name = "papo logout", version)]
pub(crate) struct Logout {
    /// The name of the account, as `papo people` shows it [default: everybody]
    name: Option<String>,
    #[command(flatten)]
    consent: Consent,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Logout {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Logout>| -> Result<(), Failure> {
        let Logout { name, consent, servidores } = boot.settings;
        if let Some(name) = name {
            return end_sessions(&mut Operator::new(&boot.context, servidores)?, &name);
        }
        consent.ask_at_terminal(
            "Everybody will be logged out, and people without a password will need an invitation to return.\nEnd the sessions of all users?",
        )?;
        let from = servidores.addresses();
        // Two random UUIDs have 244 random bits.
        let key = [uuid::Uuid::new_v4(), uuid::Uuid::new_v4()].map(|part| part.simple().to_string()).concat();
        Work::new(boot.context, &from, PATIENCE)?.agree(&Change::SessionKey(key))
    })
}

fn end_sessions(operator: &mut Operator, name: &str) -> Result<(), Failure> {
    operator.write(checked(EndSessions::new(name.into()))?, |refusal| match refusal {
        Refusal::NoPassword => {
            Some(format!("{name} has no password to log in again with; `papo invite NAME` gives one"))
        }
        _ => Some(about_account(name, refusal)),
    })?;
    print_line(stdout(), format_args!("All sessions, tokens and pushes of {name} have ended."));
    print_line(
        stderr(),
        "The present password still works. If a thief may know it, reset it with `papo invite NAME`.",
    );
    let page = review::read_page(operator, name, 0)?;
    if page.total > 0 {
        print_line(stderr(), format_args!("\n{}\n", review::table(&page.items).trim_end()));
        if page.items.len() < page.total {
            print_line(stderr(), format_args!("`papo review NAME` lists all {} items.", page.total));
        }
        print_line(stderr(), "Ask them which of these they recognise. `papo review --help` says what to do.");
    }
    Ok(())
}
