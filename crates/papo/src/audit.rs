//! `papo audit`: prints the audit trail.

use std::ffi::OsString;
use std::io::stdout;
use std::num::NonZeroUsize;
use std::process::ExitCode;

use clap::builder::PossibleValuesParser;
use jiff::tz::TimeZone;
use papo_protocol::log::{Index, NameRef};
use papo_protocol::query::{self, AuditEvent, AuditSource, ExportDetails, Limit, QueryReply};
use papo_protocol::wire::timestamp;
use papo_protocol::{AuditAction, Refusal};
use papo_service::{Boot, Failure, Settings, columns, print_line};
use serde_json::json;

use crate::operator::{Operator, Servidores, about_account, unexpected, word};
use crate::typed_time::{self, TypedTime};

/// Comes before the number of a deleted account or channel. No name has a colon.
const DELETED: &str = "deleted:";

/// Show who did what to whom and when, the newest first
///
/// It lists the acts of administrators, owners and operators, also in private channels. It has no texts. A deleted account or
/// channel has a number, as in `deleted:7`, which the filters take in place of a name. An act must fit all filters that are given.
///
/// Restoring a backup can change those numbers. What SCIM does is noted for the administrator whose token it has. A backup is not
/// noted while the chat cannot write.
#[derive(clap::Parser)]
#[command(name = "papo audit", version)]
pub(crate) struct Audit {
    /// Only what this account did
    #[arg(long, value_name = "NAME")]
    by: Option<String>,
    /// Only what was done to this account
    // PAPO_USER and PAPO_CHANNEL are the terminal client's, and must not hide anything here.
    #[arg(long, value_name = "NAME", hide_env = true)]
    user: Option<String>,
    /// Only what was done in this channel
    #[arg(long, value_name = "NAME", hide_env = true)]
    channel: Option<String>,
    /// Only acts of this kind
    ///
    /// `appoint` and `dismiss` are about administrators. `provision` makes an account before its person comes, and `claim` is their
    /// first login. `edit_account` is a change of a display name or of an entry in the directory. Before 0.6.0, it is also an
    /// administrator's `change_address`. `reset_password` means that an invitation was used for an existing account.
    ///
    /// `delete_message` and `delete_file` are noted only for somebody else's message in a channel. `end_sessions` is `papo logout`,
    /// and `end_user_sessions` is `papo logout NAME`. `confirm_twin`, `deny_twin` and `keep_account` are decisions about duplicate
    /// accounts. `guard_passwords` applies the password policy to programs. `export` includes backups.
    #[arg(long, value_parser = PossibleValuesParser::new(actions()))]
    action: Option<String>,
    /// Only from this day or time on: 2026-03-01, or 2026-03-01T09:00-03:00
    #[arg(long, value_name = "TIME")]
    since: Option<TypedTime>,
    /// Only up to this time, or to the end of this day
    #[arg(long, value_name = "TIME")]
    until: Option<TypedTime>,
    /// The time zone of those days, such as America/Sao_Paulo. They need it, unless this machine is on UTC
    #[arg(long, value_name = "ZONE", value_parser = TimeZone::get)]
    time_zone: Option<TimeZone>,
    /// Only the newest so many [default: all]
    #[arg(long, value_name = "N")]
    limit: Option<NonZeroUsize>,
    /// Print JSON instead of a table
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Audit {}

fn actions() -> impl Iterator<Item = &'static str> {
    AuditAction::ALL.iter().map(|it| it.as_str())
}

/// Reads a filter as a name, or as the number of something deleted.
fn name_or_number(typed: Option<&str>) -> (Option<NameRef>, Option<Index>) {
    let number = typed.and_then(|it| it.trim_start_matches('#').strip_prefix(DELETED)?.parse().ok());
    (typed.filter(|_| number.is_none()).map(Into::into), number)
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Audit>| -> Result<(), Failure> {
        let Audit { by, user, channel, action, since, until, time_zone, limit, json, servidores } =
            boot.settings;
        let [since, until] =
            typed_time::period(since, until, time_zone.as_ref())?.map(|time| time.map(timestamp::format));
        let mut query = query::Audit { action, since, until, ..query::Audit::default() };
        (query.actor, query.actor_number) = name_or_number(by.as_deref());
        (query.person, query.person_number) = name_or_number(user.as_deref());
        (query.channel, query.channel_number) = name_or_number(channel.as_deref());
        let mut operator = Operator::new(&boot.context, servidores)?;
        let ask = |page| operator.read(page);
        let events = newest(query, limit.map_or(usize::MAX, NonZeroUsize::get), ask)?;
        let text = if json { format!("{:#}", json!({ "events": events })) } else { table(&events) };
        print_line(stdout(), text.trim_end());
        Ok(())
    })
}

fn newest(
    mut query: query::Audit,
    most: usize,
    mut ask: impl FnMut(query::Audit) -> Result<Result<QueryReply, Refusal>, Failure>,
) -> Result<Vec<AuditEvent>, Failure> {
    let mut events = Vec::new();
    while events.len() < most {
        query.limit = Limit::new(most - events.len());
        match (ask(query.clone())?, &mut query.channel) {
            (Ok(QueryReply::Audit(page)), _) => {
                events.extend(page.events);
                let Some(next) = page.next else { break };
                query.before = Some(next);
            }
            (Ok(_), _) => return Err(unexpected()),
            // People type the `#` that is shown before every channel, but a name may also begin with one.
            (Err(Refusal::NoSuchChannel), Some(channel)) => {
                let unknown = || Failure::failed(format!("there is no channel {}", channel.display()));
                *channel = channel.display().strip_prefix('#').ok_or_else(unknown)?.into();
            }
            (Err(refusal), _) => {
                let names: Vec<_> = query.actor.iter().chain(&query.person).map(NameRef::display).collect();
                return Err(Failure::failed(about_account(&names.join(" or "), refusal)));
            }
        }
    }
    Ok(events)
}

fn export_details(export: &ExportDetails) -> String {
    let reach = if export.private { "with private conversations" } else { "public only" };
    let mut details = vec![format!("format {}", word(export.format)), reach.to_owned()];
    details.extend(export.since.iter().map(|since| format!("since {since}")));
    details.extend(export.until.iter().map(|until| format!("until {until}")));
    details.join(", ")
}

fn table(events: &[AuditEvent]) -> String {
    let deleted = |number: Option<Index>| number.map(|number| format!("{DELETED}{number}"));
    let row = |event: &AuditEvent| {
        let AuditEvent { by_number, user_number, channel_number, other, place, email, export, .. } = event;
        let actor = deleted(*by_number).or_else(|| event.by.clone());
        let user = deleted(*user_number).or_else(|| event.user.clone());
        // The number is that of the first deleted channel.
        let mut numbered = deleted(*channel_number);
        // No name has a colon, so nobody can pass for an operator.
        let by = match event.source {
            AuditSource::Person => actor.as_deref().unwrap_or_default(),
            AuditSource::Operator => ":operator",
            AuditSource::Provider => ":provider",
            AuditSource::Chat => ":chat",
        };
        let channel = |name: &String| {
            let shown = if name.is_empty() { numbered.take() } else { Some(name.clone()) };
            shown.map_or_else(|| "a deleted channel".to_owned(), |it| format!("#{it}"))
        };
        let details = [
            other.as_ref().map(|other| format!("and {other}")),
            email.clone(),
            export.as_ref().map(export_details),
            place.as_deref().map(crate::status::place_name),
            event.days.map(|days| if days == 0 { "off".to_owned() } else { format!("{days} day(s)") }),
            event.until.as_ref().map(|until| format!("until {until}")),
            event.id.map(|id| format!("id {id}")),
            event.server.clone(),
            event.version.map(|version| format!("version {version}")),
        ];
        let details: Vec<_> =
            event.channels.iter().map(channel).chain(details.into_iter().flatten()).collect();
        [&event.timestamp, by, &event.action, user.as_deref().unwrap_or("-"), &details.join(", ")]
            .map(str::to_owned)
    };
    let head = ["TIME", "BY", "ACTION", "USER", "DETAILS"].map(str::to_owned);
    columns([head].into_iter().chain(events.iter().map(row)))
}

#[cfg(test)]
mod tests {
    use papo_protocol::query::AuditPage;

    use super::*;

    #[test]
    fn an_empty_page_is_not_the_end() {
        let ask = |query: query::Audit| {
            let (found, next) = match query.before {
                None => (2, Some(9)),
                Some(9) => (0, Some(4)),
                Some(_) => (2, None),
            };
            let events = vec![AuditEvent::default(); query.limit.get().min(found)];
            Ok(Ok(QueryReply::Audit(Box::new(AuditPage { events, next }))))
        };
        let count = |most| newest(query::Audit::default(), most, ask).expect("all pages come").len();
        assert_eq!([1, 3, usize::MAX].map(count), [1, 3, 4]);
    }
}
