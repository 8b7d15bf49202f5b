//! `papo invite`: creates an invitation for one person, or for [all] who have not logged in yet.
//!
//! It asks a servidor directly, which requires an operator's key. So people who can run commands in a pod choose the administrators.

mod all;
pub(crate) mod mail;

use std::ffi::OsString;
use std::process::ExitCode;
use std::time::Duration;

use papo_protocol::MailLanguage;
use papo_protocol::log::{Name, NameKind};
use papo_protocol::wire::check;
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Request};
use papo_service::{Boot, Failure, Settings};
use uuid::Uuid;

use crate::ask::Client;
use crate::operator::{Operator, Servidores};

/// Timeout for an answer from the servidores.
const PATIENCE: Duration = Duration::from_secs(15);

/// Create an invitation: it lets one person register, once, within seven days
///
/// Send the printed line to that person. They enter it in `cliente` instead of a password, and then choose a new password.
///
/// For a whole team, an administrator makes one link that several people can use: `/invitation-link` in `cliente`, or in the
/// web app. To become the first administrator, use `papo setup`.
///
/// After an import from another chat: `papo invite --all --page-url https://chat.example.com > invitations.csv`
///
/// If the chat sends e-mail: `papo invite --mail name@example.org` for a newcomer, and `papo invite --all --mail` after an import.
/// `papo invitations` shows what has become of the mails.
#[derive(clap::Parser)]
#[command(name = "papo invite", version)]
pub(crate) struct Invite {
    /// The only name that the invitation is valid for. If it is registered, the invitation replaces its password.
    /// Using it also reactivates the account, and removes a guest's end date that has passed
    /// [default: any free name]
    #[arg(value_name = "NAME")]
    name: Option<String>,
    /// Make that person an administrator, who can invite and remove people, and delete messages
    #[arg(long)]
    admin: bool,
    /// Invite every active person whose account is not used yet, and print CSV in UTF-8 with a byte order mark: name,
    /// display_name, email, link
    #[arg(long, conflicts_with_all = ["name", "admin"])]
    all: bool,
    /// The address at which people open the web app, for the links of --all [default: only the invitations]
    #[arg(long, value_name = "URL")]
    page_url: Option<String>,
    /// Send invitations by e-mail instead of printing them. NAME is then the address of a newcomer, or an account that is not
    /// used yet or was reactivated. With --all, people whose invitation waits or was sent are left out
    #[arg(long, conflicts_with = "admin")]
    mail: bool,
    /// The language of these mails [default: Portuguese and English]
    #[arg(long, value_name = "LANGUAGE", value_parser = mail::languages(), requires = "mail")]
    mail_language: Option<MailLanguage>,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Invite {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, invite)
}

fn invite(boot: Boot<Invite>) -> Result<(), Failure> {
    let Invite { name, admin, all, page_url, mail, mail_language, servidores } = boot.settings;
    if mail {
        if name.is_none() && !all {
            return Err(Failure::usage("--mail needs an address, the name of an account, or --all"));
        }
        return mail::invite(Operator::new(&boot.context, servidores)?, name.as_deref(), mail_language);
    }
    if all {
        return all::invite(&boot.context, servidores, page_url.as_deref());
    }
    let user = name.map(|name| check::takes(NameKind::User, &name)).transpose();
    let user = user.map_err(|error| Failure::failed(error.to_string()))?;
    let mut client = Client::new(&boot.context, &servidores.addresses(), PATIENCE)?;
    match client.ask(&invitation_request(user, admin))? {
        Answer::Invitation(invitation) => println!("{}", invitation.reveal()),
        _ => return Err(Failure::failed("unexpected answer from the servidor")),
    }
    Ok(())
}

/// An invitation link without its code.
pub(crate) fn start_of_link(page: &str) -> Result<String, Failure> {
    if !papo_push::is_page(page) || page.contains('?') {
        return Err(Failure::usage(
            "--page-url is not the address of a web app, such as https://chat.example.com",
        ));
    }
    Ok(format!("{}/#convite=", page.trim_end_matches('/')))
}

/// Without an id of its own, the request could pass for a retry of an earlier one for that name, whose invitation is used up.
fn invitation_request(user: Option<Name>, is_admin: bool) -> Request {
    let request_id = Some(Uuid::new_v4().simple().to_string());
    Request { request_id, ..Request::new(Body::Invitation { user, is_admin }) }
}
