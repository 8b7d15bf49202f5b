//! `papo invite --mail`: the chat sends the invitations itself.

use std::io::stdout;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use papo_protocol::accounts::address;
use papo_protocol::operation::{InvalidKey, MailInvitation};
use papo_protocol::query::{DescribeMail, QueryReply};
use papo_protocol::{MailLanguage, Refusal};
use papo_service::stage::note;
use papo_service::{Failure, print_line};
use papo_texts::Language;

use crate::operator::{Operator, about_account, checked, unexpected};

/// Takes the languages that have a catalogue. Requests name Portuguese without its region.
pub(super) fn languages() -> impl TypedValueParser<Value = MailLanguage> {
    let tags = Language::all().iter().map(|it| if it.tag() == "pt-BR" { "pt" } else { it.tag() });
    PossibleValuesParser::new(tags).try_map(|tag| tag.parse::<MailLanguage>())
}

/// Invites an address, the owner of an account, or without either everybody whose account is not used yet.
pub(super) fn invite(
    mut operator: Operator,
    who: Option<&str>,
    language: Option<MailLanguage>,
) -> Result<(), Failure> {
    let mut invitation = MailInvitation { language, ..MailInvitation::default() };
    match who {
        Some(typed) if typed.contains('@') => invitation.email = Some(read_address(typed)?.into()),
        Some(name) => invitation.user = Some(name.into()),
        None => invitation.everybody = true,
    }
    let name = who.unwrap_or_default();
    let invitation = checked(invitation).map_err(|_| {
        Failure::usage(format!("{name:?} is neither a name nor an address such as name@example.org"))
    })?;
    let QueryReply::DescribeMail(before) = operator.get(DescribeMail::default())? else {
        return Err(unexpected());
    };
    operator.write(invitation, |refusal| Some(explain(name, refusal)))?;
    let count = if who.is_some() { 1 } else { before.uninvited };
    print_line(stdout(), format_args!("Invitations queued for e-mail: {count}."));
    if count == 0 {
        note("Nobody with an address is waiting, except those whom `papo invitations` lists.");
    }
    if who.is_none() && before.without_address > 0 {
        note(format_args!(
            "People without an address: {}. `papo invite NAME` prints an invitation.",
            before.without_address
        ));
    }
    if let Some(problem) = &before.problem {
        note(format_args!("Mails wait until this is corrected: {problem}"));
    }
    Ok(())
}

fn read_address(typed: &str) -> Result<String, Failure> {
    address::parse(typed)
        .map_err(|error| Failure::usage(format!("{typed:?} must be {}", InvalidKey::from(error).english)))
}

pub(crate) fn explain(name: &str, refusal: Refusal) -> String {
    match refusal {
        Refusal::MailOff => "this chat sends no mail: set PAPO_SMTP_URL for its servidores, or run `papo promote` if it is a rehearsal".to_owned(),
        Refusal::AddressTaken => format!("an account has the address {name}, or is known by it: give its name, which `papo people` lists"),
        Refusal::AccountInUse => format!("{name} has logged in already; without --mail, an invitation replaces their password"),
        Refusal::AccountDeactivated if name.contains('@') => format!("{name} belongs to a deactivated account: `papo reactivate` lets its person back in"),
        Refusal::NoAddress => format!("{name} has no confirmed address; without --mail, the invitation is printed"),
        _ => about_account(name, refusal),
    }
}
