//! Where the app takes each kind of request.

use url::Url;

use crate::envelope::{Envelope, Kind};

/// Where the app takes each kind of request.
#[derive(Debug, clap::Args)]
pub struct Addresses {
    /// Where the app takes events, such as `http://localhost:3000/slack/events`
    #[arg(value_name = "ADDRESS", value_parser = whole)]
    pub(crate) address: Url,
    /// Address or path for commands [default: ADDRESS]
    #[arg(long, value_name = "ADDRESS", value_parser = whole_or_path)]
    commands: Option<String>,
    /// Address or path for one command, such as deploy=/slack/deploy; can be repeated
    #[arg(long, value_name = "NAME=ADDRESS", value_parser = named)]
    command: Vec<(String, String)>,
    /// Address or path for buttons, forms and shortcuts [default: ADDRESS]
    #[arg(long, value_name = "ADDRESS", value_parser = whole_or_path)]
    interactions: Option<String>,
    /// Address or path for the options of external menus [default: that of interactions]
    #[arg(long, value_name = "ADDRESS", value_parser = whole_or_path)]
    options: Option<String>,
    /// The app takes no events: discard them, and do not ask for url_verification
    #[arg(long)]
    pub(crate) no_events: bool,
}

impl Addresses {
    pub(crate) fn of(&self, envelope: &Envelope) -> Url {
        let chosen = match envelope.kind {
            Kind::EventsApi => None,
            Kind::SlashCommands => {
                let own = self.command.iter().find(|(name, _)| envelope.payload["command"] == *name);
                own.map(|(_, address)| address).or(self.commands.as_ref())
            }
            Kind::Interactive if envelope.asks_for_options() => {
                self.options.as_ref().or(self.interactions.as_ref())
            }
            Kind::Interactive => self.interactions.as_ref(),
        };
        chosen.and_then(|chosen| self.address.join(chosen).ok()).unwrap_or_else(|| self.address.clone())
    }
}

pub(crate) fn whole(text: &str) -> Result<Url, &'static str> {
    let is_plain = |url: &Url| matches!(url.scheme(), "http" | "https") && !url.authority().contains('@');
    Url::parse(text).ok().filter(is_plain).ok_or(
        "An address begins with http:// or https://, and has no password. / Um endereço começa com http:// ou https://, e não tem senha.",
    )
}

fn whole_or_path(text: &str) -> Result<String, &'static str> {
    if !text.starts_with('/') || text.starts_with("//") {
        whole(text)?;
    }
    Ok(text.to_owned())
}

fn named(text: &str) -> Result<(String, String), &'static str> {
    let (name, address) = text.split_once('=').ok_or("Write NAME=ADDRESS. / Escreva NOME=ENDEREÇO.")?;
    Ok((format!("/{}", name.trim_start_matches('/')), whole_or_path(address)?))
}
