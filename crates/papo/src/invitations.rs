//! `papo invitations`: lists and ends the invitations for one name or address.

use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::Refusal;
use papo_protocol::operation::{MailInvitation, RevokeInvitation};
use papo_protocol::query::{NamedInvitation, NamedInvitations, QueryReply};
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::json;

use crate::invite::mail::explain;
use crate::operator::{Operator, Servidores, unexpected};

/// List the open invitations for one name or address, without their secrets, or revoke one
///
/// BY is who made it, or `-` for an operator. A newer invitation for a name ends the older one, except that each of several mails
/// works until one is used. MAIL says whether the last mail is `waiting`, was `sent`, or was `refused`. LINK is the invitation link, such
/// as one for guests, of which the mail reserves one place. OBSTACLE says why an invitation is refused at present.
///
/// A mailed invitation also ends if its sender stops being an administrator, if its link ends, or if its account is deactivated, or
/// gets another address or a printed invitation. A newcomer's address is erased when the invitation is revoked or expires.
#[derive(clap::Parser)]
#[command(name = "papo invitations", version)]
pub(crate) struct Invitations {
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
    /// Send a mailed invitation again, for another seven days
    Resend {
        /// As `papo invitations` shows it
        id: u64,
    },
    /// End an invitation, at once and for good
    Revoke {
        /// As `papo invitations` shows it
        id: u64,
    },
}

impl Settings for Invitations {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Invitations>| -> Result<(), Failure> {
        let Invitations { action, json, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let text = match action {
            Some(Action::Revoke { id }) => revoke(&mut operator, id)?,
            Some(Action::Resend { id }) => resend(&mut operator, id)?,
            None if json => format!("{:#}", json!({ "invitations": all_pages(&mut operator)? })),
            None => table(&all_pages(&mut operator)?),
        };
        print_line(stdout(), text.trim_end());
        Ok(())
    })
}

fn revoke(operator: &mut Operator, id: u64) -> Result<String, Failure> {
    operator.write(RevokeInvitation { id }.into(), |refusal| {
        (refusal == Refusal::NoSuchInvitation)
            .then(|| "there is no such invitation; `papo invitations` lists those that work".to_owned())
    })?;
    Ok(format!("Revoked {id}."))
}

fn resend(operator: &mut Operator, id: u64) -> Result<String, Failure> {
    let listed = all_pages(operator)?.into_iter().find(|invitation| invitation.id == id);
    let Some(NamedInvitation { user, email: Some(email), newcomer, link_id, .. }) = listed else {
        return Err(Failure::failed("`papo invitations` lists no invitation with this ID and an address"));
    };
    let mut again = MailInvitation::default();
    if newcomer {
        again.email = Some(email.as_str().into());
        again.link_id = link_id;
    } else {
        again.user = Some(user.as_str().into());
    }
    operator.write(again.into(), |refusal| Some(explain(&user, refusal)))?;
    Ok(format!("Queued another mail to {email}."))
}

fn all_pages(operator: &mut Operator) -> Result<Vec<NamedInvitation>, Failure> {
    let mut invitations = Vec::new();
    let mut query = NamedInvitations::default();
    loop {
        let QueryReply::NamedInvitations(page) = operator.get(query.clone())? else {
            return Err(unexpected());
        };
        query.after = page.next;
        invitations.extend(page.invitations);
        if query.after.is_none() {
            return Ok(invitations);
        }
    }
}

fn table(invitations: &[NamedInvitation]) -> String {
    let row = |it: &NamedInvitation| {
        let admin = if it.admin { "yes" } else { "no" };
        let user = if it.newcomer { "-" } else { &it.user };
        let by = it.by.as_deref().unwrap_or("-");
        let mail = it.mail.map_or("-", Into::into);
        let address = it.email.as_deref().unwrap_or("-");
        let obstacle = it.obstacle.as_deref().unwrap_or("-");
        let link = it.link_id.map_or_else(|| "-".to_owned(), |id| id.to_string());
        [&it.id.to_string(), user, admin, by, &it.until, mail, address, &link, obstacle].map(str::to_owned)
    };
    let head =
        ["ID", "FOR", "ADMIN", "BY", "UNTIL", "MAIL", "ADDRESS", "LINK", "OBSTACLE"].map(str::to_owned);
    columns([head].into_iter().chain(invitations.iter().map(row)))
}
