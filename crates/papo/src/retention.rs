//! `papo retention`: shows and sets the age at which messages are erased.

use std::ffi::OsString;
use std::process::ExitCode;

use papo_protocol::Refusal;
use papo_protocol::operation::SetRetention;
use papo_protocol::query::{QueryReply, RetentionAges, RetentionPolicy};
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::Body;
use papo_service::{Boot, Failure, Settings, columns};

use crate::operator::{Operator, Servidores, checked, done, unexpected};

/// Show or set the age at which messages and their files are erased for good
///
/// Nothing is erased unless an age is set. The age of the whole chat covers private conversations too. If a channel has one of
/// its own, the shorter applies. Messages that are older already are erased at once, so make a backup first.
///
/// A scheduled message ages only once it is sent. `papo import` brings a backup's ages along, unless the chat has newer ones, or
/// they would erase messages that it already had. A chat that has messages keeps its own age for the whole chat.
#[derive(clap::Parser)]
#[command(name = "papo retention", version)]
pub(crate) struct Retention {
    /// The age in days, from 1 to 36500, or `off` [default: show the ages]
    #[arg(value_name = "DAYS|off", value_parser = days, allow_negative_numbers = true)]
    days: Option<u32>,
    /// The channel [default: the whole chat]
    channel: Option<String>,
    /// Confirm that older messages are erased
    #[arg(long)]
    yes: bool,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Retention {}

fn days(typed: &str) -> Result<u32, String> {
    let days = if typed == "off" { Some(0) } else { SetRetention::parse_days(typed) };
    days.ok_or_else(|| format!("expected a number of days from 1 to {}, or `off`", SetRetention::MAX_DAYS))
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<Retention>| -> Result<(), Failure> {
        let Retention { days, channel, yes, servidores } = boot.settings;
        if let Some(days) = days.filter(|days| *days > 0 && !yes) {
            let place = channel.map_or_else(
                || "all channels and private conversations".to_owned(),
                |it| format!("the channel {it}"),
            );
            return Err(Failure::usage(format!(
                "this erases for good the messages and files in {place} that are older than {days} day(s). Add --yes to do so"
            )));
        }
        let mut operator = Operator::new(&boot.context, servidores)?;
        if let Some(days) = days {
            let answer = match &channel {
                Some(channel) => {
                    operator.write_in(channel, |channel| SetRetention::new(Some(channel.into()), days))?
                }
                None => operator.send(Body::Write(checked(SetRetention::new(None, days))?))?,
            };
            done(answer, |refusal| {
                let channel = channel?;
                matches!(refusal, Refusal::NoSuchChannel | Refusal::Denied)
                    .then(|| format!("there is no channel {channel}; nothing has changed"))
            })?;
        }
        match operator.send(Body::read(RetentionPolicy {}))? {
            Ok(Answer::Read(QueryReply::RetentionPolicy(ages))) => print!("{}", table(&ages)),
            Ok(_) => return Err(unexpected()),
            Err(refusal) => return Err(Failure::failed(refusal.english())),
        }
        Ok(())
    })
}

fn table(RetentionAges { days, channels, .. }: &RetentionAges) -> String {
    let age = |days| if days == 0 { "never".to_owned() } else { format!("after {days} day(s)") };
    let channels = channels.iter().map(|it| {
        let limit =
            if (1..it.days).contains(days) { " (the chat's age is shorter, and applies)" } else { "" };
        [format!("#{}", it.title.as_ref().unwrap_or(&it.channel)), age(it.days) + limit]
    });
    let head = [["WHERE", "ERASED"].map(str::to_owned), ["the whole chat".to_owned(), age(*days)]];
    columns(head.into_iter().chain(channels))
}
