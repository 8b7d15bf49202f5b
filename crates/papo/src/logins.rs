//! `papo logins`: decides about people whom single sign-on has refused.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::Refusal;
use papo_protocol::operation::{ConnectLogin, DismissLogin};
use papo_protocol::query::{QueryReply, RefusedLogin, RefusedLogins};
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::json;

use crate::operator::{Operator, Servidores, about_account, checked, unexpected, word};

/// How much of an identity the table shows, and the least that names one.
const SHORT: usize = 12;

/// List the refused logins of single sign-on, and connect them to accounts
///
/// A login is refused if its person may have the ACCOUNT already. People can choose their names at many providers, and also an
/// unverified address. So ask the person before you connect a login: it can then read that account's private messages.
///
/// If the account is not theirs, `admit` the login. If it is theirs, the REASON says what to do:
///
/// `unverified`: the provider does not vouch for the address. Have it verified there.
///
/// `in_use` or `disconnected`: the account has a password. The person chooses "Log in and connect" in the web app.
///
/// `same_name`, `ambiguous` or `other_person`: only the name matches, several accounts match, or the account has another login.
/// `connect` the login to the right account.
///
/// `deactivated`: run `papo reactivate` if they may return. Make sure that this is no newcomer with the same address.
///
/// `deleted`: `admit` the login if they may return, and make a former guest a guest again.
#[derive(clap::Parser)]
#[command(name = "papo logins", version)]
pub(crate) struct Logins {
    #[command(subcommand)]
    action: Option<Action>,
    /// Print JSON instead of a table
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    servidores: Servidores,
}

#[derive(clap::Subcommand)]
enum Action {
    /// Let the login enter an account from now on, in place of that account's single sign-on
    Connect {
        /// As `papo logins` shows it
        identity: String,
        /// The name of the account, as `papo people` shows it
        name: String,
    },
    /// Say that this is somebody else, whose next login makes a new account
    Admit {
        /// As `papo logins` shows it
        identity: String,
    },
    /// Remove the login from the list. It stays refused
    Dismiss {
        /// As `papo logins` shows it
        identity: String,
    },
}

impl Settings for Logins {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Logins>| -> Result<(), Failure> {
        let Logins { action, json, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let QueryReply::RefusedLogins(list) = operator.get(RefusedLogins::default())? else {
            return Err(unexpected());
        };
        let text = match action {
            Some(action) => decide(&mut operator, &list.logins, action)?,
            None if json => format!("{:#}", json!(list)),
            None => table(&list.logins),
        };
        print_line(stdout(), text.trim_end());
        Ok(())
    })
}

fn decide(operator: &mut Operator, logins: &[RefusedLogin], action: Action) -> Result<String, Failure> {
    match action {
        Action::Connect { identity, name } => {
            let operation = checked(ConnectLogin::new(find(logins, &identity)?, name.as_str().into()))?;
            operator.write(operation, |refusal| Some(about_account(&name, refusal)))?;
            Ok(format!("This login now enters the account {name}."))
        }
        Action::Admit { identity } => {
            operator.write(DismissLogin::new(find(logins, &identity)?, true).into(), |refusal| {
                (refusal == Refusal::Denied)
                    .then(|| "this login has an account; `papo reactivate` lets it back in".to_owned())
            })?;
            Ok("The next login of this person makes a new account.".to_owned())
        }
        Action::Dismiss { identity } => {
            operator.write(DismissLogin::new(find(logins, &identity)?, false).into(), |_| None)?;
            Ok("This login has left the list, and stays refused.".to_owned())
        }
    }
}

/// Returns the only identity that begins like this.
fn find(logins: &[RefusedLogin], start: &str) -> Result<String, Failure> {
    let found: Vec<_> =
        logins.iter().filter(|it| start.len() >= SHORT && it.identity.starts_with(start)).collect();
    match found[..] {
        [login] => Ok(login.identity.clone()),
        [] => Err(Failure::failed("there is no such refused login; `papo logins` lists them")),
        _ => Err(Failure::failed(
            "several identities begin like that; `papo logins --json` has the whole ones",
        )),
    }
}

fn table(logins: &[RefusedLogin]) -> String {
    let cell = |text: &Option<String>| text.as_deref().unwrap_or("-").to_owned();
    // What the person can choose comes last, so that it cannot pass for another column.
    let row = |login: &RefusedLogin| {
        [
            login.identity.chars().take(SHORT).collect(),
            login.timestamp.clone(),
            word(login.reason),
            cell(&login.account),
            if login.verified { "yes" } else { "no" }.to_owned(),
            cell(&login.email),
            cell(&login.user_name),
            cell(&login.display_name),
        ]
    };
    let head =
        ["IDENTITY", "TIME", "REASON", "ACCOUNT", "VERIFIED", "ADDRESS", "LOGIN", "NAME"].map(str::to_owned);
    columns([head].into_iter().chain(logins.iter().map(row)))
}
