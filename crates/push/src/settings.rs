use std::time::Duration;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use http::Uri;

use crate::{Guard, Service};

const DELAY: Duration = Duration::from_secs(10);
const MAX_DELAY: Duration = Duration::from_hours(1);

/// The settings of Web Push, which `servidor` and `papo local` share.
#[derive(Clone, Debug, Default, clap::Args)]
pub struct PushSettings {
    /// Whether notifications reach people whose web app is closed, through the push services of their browsers [default: on]
    #[arg(long, value_name = "on|off", hide_possible_values = true, value_parser = switch())]
    push: Option<bool>,
    /// How long a message may stay unread before it is pushed [default: 10s]
    #[arg(long, value_name = "TIME", value_parser = delay)]
    push_delay: Option<Duration>,
    /// Where push services can reach the operator: a mailto: or https: address [default: that of the web app]
    #[arg(long, value_name = "URL", value_parser = contact)]
    push_contact: Option<String>,
    /// Push services of your own, which may have a private address or another port than 443, and may use http
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    push_allow: Vec<Service>,
}

impl PushSettings {
    /// The guard for endpoints; `None` if push is off.
    pub fn guard(&self) -> Option<Guard> {
        self.push.unwrap_or(true).then(|| Guard::new(self.push_allow.clone()))
    }

    /// How long a message may stay unread before it is pushed.
    pub fn delay(&self) -> Duration {
        self.push_delay.unwrap_or(DELAY)
    }

    /// Where push services can reach the operator.
    pub fn contact(&self) -> Option<&str> {
        self.push_contact.as_deref()
    }

    /// The flags that pass these settings on, with their values. A setting that was not given has an empty one.
    pub fn flags(&self) -> [(&'static str, String); 4] {
        let allowed: Vec<String> = self.push_allow.iter().map(Service::to_string).collect();
        [
            ("push", self.push.map_or("", |is_on| if is_on { "on" } else { "off" }).to_owned()),
            ("push-delay", self.push_delay.map(|it| format!("{}ms", it.as_millis())).unwrap_or_default()),
            ("push-contact", self.push_contact.clone().unwrap_or_default()),
            ("push-allow", allowed.join(",")),
        ]
    }
}

fn switch() -> impl TypedValueParser<Value = bool> {
    // YAML 1.1 tools turn `on` and `off` into booleans.
    let value = |name, alias| clap::builder::PossibleValue::new(name).alias(alias);
    PossibleValuesParser::new([value("on", "true"), value("off", "false")])
        .map(|word| matches!(&*word, "on" | "true"))
}

fn delay(text: &str) -> Result<Duration, String> {
    Some(papo_service::duration(text)?).filter(|it| *it <= MAX_DELAY).ok_or_else(|| "at most 1h".to_owned())
}

fn contact(text: &str) -> Result<String, &'static str> {
    let host = match text.strip_prefix("mailto:").and_then(|address| address.split_once('@')) {
        Some((user, host)) if !user.is_empty() && !user.contains(' ') => format!("https://{host}"),
        _ => text.to_owned(),
    };
    let uri = host.parse::<Uri>().ok().filter(|uri| uri.scheme_str() == Some("https"));
    let is_public = uri.and_then(|uri| Service::of(&uri).ok()).is_some_and(|it| it.may_be_public());
    is_public.then(|| text.to_owned()).ok_or(
        "an address with a public domain, as in mailto:ops@example.com or https://example.com: Apple refuses others",
    )
}
