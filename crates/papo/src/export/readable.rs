//! The flags of `papo export --format`. None has a variable, because `PAPO_USER` and its like are set for other commands.

use jiff::tz::TimeZone;
use papo_export::{Format, Limits, Style};
use papo_protocol::BaseLanguage;
use papo_service::Failure;

use crate::typed_time::{self, TypedTime};

#[derive(Clone, clap::Args)]
pub(super) struct Readable {
    /// Write Slack's format or web pages instead of a backup: to FILE.zip, to a new folder, or as a zip to `-`
    #[arg(long, hide_env = true)]
    format: Option<FormatName>,
    /// Include private channels, groups and direct conversations
    #[arg(long, requires = "format", hide_env = true)]
    private: bool,
    /// Show everybody's e-mail address on web pages. Members cannot see those in the chat
    #[arg(long, requires = "format", conflicts_with = "user", hide_env = true)]
    addresses: bool,
    /// Only what this account and its duplicates wrote. With --private, also what others wrote in their direct conversations and present
    /// groups. It lacks what others wrote in channels, the account's reactions to that, and everybody else's e-mail address
    #[arg(long, alias = "person", value_name = "NAME", requires = "format", hide_env = true)]
    user: Option<String>,
    /// Only this channel, by its present or an earlier name
    #[arg(long, value_name = "NAME", requires = "format", hide_env = true)]
    channel: Option<String>,
    /// Only from this day or time on: 2026-03-01, or 2026-03-01T09:00-03:00
    #[arg(long, value_name = "TIME", requires = "format", hide_env = true)]
    since: Option<TypedTime>,
    /// Only up to this time, or to the end of this day
    #[arg(long, value_name = "TIME", requires = "format", hide_env = true)]
    until: Option<TypedTime>,
    /// The time zone of those days, and of the times on web pages, such as America/Sao_Paulo. Days need it, unless this machine is on
    /// UTC [default: UTC]
    #[arg(long, value_name = "ZONE", requires = "format", hide_env = true, value_parser = TimeZone::get)]
    time_zone: Option<TimeZone>,
    /// The language of web pages [default: pt if LANG begins so, otherwise en]
    #[arg(long, requires = "format", hide_env = true, value_parser = ["en", "pt"])]
    language: Option<String>,
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum FormatName {
    Slack,
    Html,
}

impl Readable {
    /// Returns `None` if a backup is wanted.
    pub(super) fn settle(self, no_files: bool) -> Result<Option<(Format, Limits)>, Failure> {
        let Some(format) = self.format else { return Ok(None) };
        let mut limits = Limits {
            user: self.user,
            channel: self.channel,
            private: self.private,
            addresses: self.addresses,
            no_files,
            ..Limits::default()
        };
        [limits.since, limits.until] = typed_time::period(self.since, self.until, self.time_zone.as_ref())?;
        let zone = self.time_zone.unwrap_or(TimeZone::UTC);
        let locale = self.language.or_else(|| std::env::var("LANG").ok()).unwrap_or_default();
        let language =
            if locale.starts_with("pt") { BaseLanguage::Portuguese } else { BaseLanguage::English };
        let format = match format {
            FormatName::Slack => Format::Slack,
            FormatName::Html => Format::Html(Style { language, zone }),
        };
        Ok(Some((format, limits)))
    }
}
