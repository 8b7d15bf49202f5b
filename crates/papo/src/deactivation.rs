//! `papo deactivate` and `reactivate`: somebody leaves, or comes back.

use std::collections::BTreeSet;
use std::ffi::OsString;
use std::io::stdout;
use std::process::ExitCode;

use papo_protocol::operation;
use papo_protocol::query::{Departure, Handover, QueryReply};
use papo_protocol::wire::names;
use papo_service::{Boot, Failure, Settings, print_line};

use crate::operator::{Operator, Servidores, about_account, checked, unexpected};
use crate::{doubles, people};

/// End all access of an account, and show what passes to whom
///
/// Its sessions, password, second factor, tokens and role end at once, even those of the last administrator. So do the invitation
/// links that it has made or used. Its messages stay.
/// Its confirmed duplicates (`papo duplicates`) are deactivated too. `papo reactivate` lets one account back in.
///
/// A private channel passes for good to the active member with the oldest account. Bots and people who have never logged in inherit
/// only if nobody else can, and guests never do. Administrators manage its public channels and bots. If the chat has none, a member
/// inherits a public channel in the same way, until its owner is reactivated.
#[derive(clap::Parser)]
#[command(name = "papo deactivate", version)]
pub(crate) struct Deactivate {
    /// The name of the account, as `papo people` shows it
    name: String,
    /// Only show what would pass on or end
    #[arg(long)]
    dry_run: bool,
    #[command(flatten)]
    servidores: Servidores,
}

/// Let a deactivated account back in, with its memberships and its single sign-on
///
/// Its password, second factor, tokens and role do not come back. `papo invite NAME` lets its owner choose a new password.
/// A guest's end date is removed if it has passed.
#[derive(clap::Parser)]
#[command(name = "papo reactivate", version)]
pub(crate) struct Reactivate {
    /// The name of the account, as `papo people` shows it
    name: String,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Deactivate {}
impl Settings for Reactivate {}

pub(crate) fn deactivate(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Deactivate>| -> Result<(), Failure> {
        let Deactivate { name, dry_run, servidores } = boot.settings;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let reply = operator.read(Departure { person: name.as_str().into() })?;
        let reply = reply.map_err(|refusal| Failure::failed(about_account(&name, refusal)))?;
        let QueryReply::Departure(handover) = reply else { return Err(unexpected()) };
        let mut lines = consequences(&handover);
        lines.extend(twins(&mut operator, &name)?);
        let head = if dry_run {
            format!("Nothing has changed. If {name} is deactivated:")
        } else {
            operator.write(checked(operation::Deactivate { user: name.as_str().into() })?, |_| None)?;
            format!("{name} is deactivated:")
        };
        print_line(stdout(), format_args!("{head}\n  {}", lines.join("\n  ")));
        Ok(())
    })
}

pub(crate) fn reactivate(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Reactivate>| -> Result<(), Failure> {
        let Reactivate { name, servidores } = boot.settings;
        let operation = checked(operation::Reactivate { user: name.as_str().into() })?;
        let mut operator = Operator::new(&boot.context, servidores)?;
        let end = guest_until(&mut operator, &name)?;
        operator.write(operation, |refusal| Some(about_account(&name, refusal)))?;
        print_line(stdout(), format_args!("{name} is active. For a new password, run `papo invite NAME`."));
        if let Some(end) = end
            && guest_until(&mut operator, &name)?.is_none()
        {
            print_line(
                stdout(),
                format_args!(
                    "This guest's end date, {end}, is removed. An administrator sets another under People."
                ),
            );
        }
        Ok(())
    })
}

fn guest_until(operator: &mut Operator, name: &str) -> Result<Option<String>, Failure> {
    Ok(people::find(operator, name)?.and_then(|person| person.guest_until))
}

/// Says what becomes of each other active account that may be the same person's.
fn twins(operator: &mut Operator, name: &str) -> Result<Vec<String>, Failure> {
    let pairs = doubles::read(operator, Some(name))?.doubles;
    let mut others = Vec::new();
    for other in pairs.iter().flat_map(|pair| [&pair.user, &pair.other]).collect::<BTreeSet<_>>() {
        if names::key(other) != names::key(name) {
            others.extend(people::find(operator, other)?.filter(|person| !person.removed));
        }
    }
    let lines = others.iter().filter_map(|person| {
        let twin = &person.user;
        let pair = pairs.iter().find(|pair| [&pair.user, &pair.other].contains(&twin))?;
        Some(match (pair.confirmed, person.admin) {
            (false, _) => format!("{twin} stays active, but may be the same person: see `papo duplicates`"),
            (true, false) => format!("its duplicate {twin} is deactivated too"),
            (true, true) => {
                format!("its duplicate {twin} is deactivated too, unless that is the last administrator")
            }
        })
    });
    Ok(lines.collect())
}

fn consequences(handover: &Handover) -> Vec<String> {
    let Handover { channels, hooks, bots, tokens, bot_tokens, invitation_links, .. } = handover;
    let heir = |to: Option<&str>| to.unwrap_or("the administrators").to_owned();
    let mut lines =
        vec![format!("all sessions, {tokens} token(s) and {invitation_links} invitation link(s) end")];
    lines.extend(
        (*invitation_links > 0)
            .then(|| "an administrator can make new links under Invitations in the web app".to_owned()),
    );
    lines.extend(channels.iter().map(|it| {
        if it.abandoned {
            format!("#{} has no heir, so administrators can only delete it", it.channel)
        } else {
            format!("#{} passes to {}", it.channel, heir(it.to.as_deref()))
        }
    }));
    lines.extend(hooks.iter().map(|it| {
        format!(
            "the hook {} goes on posting to #{}, managed by {}",
            it.name,
            it.channel,
            heir(it.to.as_deref())
        )
    }));
    lines.extend(bots.iter().map(|bot| format!("the bot {bot} passes to the administrators")));
    lines.extend(
        bot_tokens.iter().map(|bot| format!("the bot {bot} loses a token; `papo token` creates another")),
    );
    lines
}
