//! The manifest of a Slack app: its name, its commands, its settings, and what Papo lacks of it.

mod lacks;
mod parse;
mod relay;
mod scopes;
mod settings;

use papo_protocol::operation::SetCommand;
use papo_protocol::wire::limits::NAME_LETTERS;
use serde::Serialize;
use serde_json::Value;
use thiserror::Error;

pub use self::lacks::{Kind, Lack};
pub use self::scopes::SCOPES;
pub use self::settings::Settings;
use crate::fields::Origin::Slack;
use crate::fields::one_line;

/// The most bytes of a manifest.
pub const MAX_BYTES: usize = 32 << 10;

/// What setting up a bot needs of a manifest.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Manifest {
    /// The name of the app's bot, or else of the app.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Each name once. Only the chat knows whether it is allowed and free.
    pub commands: Vec<Command>,
    /// What `bot_settings` takes.
    pub settings: Settings,
    /// Whether the app asks for e-mail addresses. Only an administrator can grant that.
    pub wants_addresses: bool,
    /// The command that passes requests on to the app, if that takes them over HTTP.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub relay: Option<String>,
    /// What the app asks for and Papo does not have.
    pub lacks: Vec<Lack>,
}

/// A slash command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Command {
    /// Its name, without the slash.
    pub name: String,
    /// Its description and its usage hint. It may be empty.
    pub description: String,
}

/// Why a text gives no manifest. It never quotes the text.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
pub enum ManifestError {
    /// There is no text.
    #[error("The manifest is missing or empty. Give its JSON or YAML as a text.")]
    Empty,
    /// It has more than [`MAX_BYTES`].
    #[error("The manifest is too long: the limit is 32 KiB.")]
    TooLong,
    /// It has a mistake in this line.
    #[error("The manifest is neither valid JSON nor valid YAML. Check line {0}.")]
    Syntax(usize),
    /// Reading it would take too much time or memory.
    #[error("The manifest is nested too deeply, or has too many values or aliases.")]
    TooComplex,
    /// It is some other text, or has lost its indentation.
    #[error(
        "This is no manifest of a Slack app: it has nothing under `display_information`, `features`, `oauth_config` or `settings`."
    )]
    NoManifest,
}

impl ManifestError {
    /// The error message in Portuguese.
    pub fn description(self) -> String {
        match self {
            Self::Empty => "O manifesto falta ou está vazio. Informe o JSON ou o YAML dele como texto.",
            Self::TooLong => "O manifesto é longo demais: o máximo é 32 KiB.",
            Self::Syntax(line) => return format!("O manifesto não é JSON nem YAML válido. Confira a linha {line}."),
            Self::TooComplex => "O manifesto tem níveis, valores ou aliases demais.",
            Self::NoManifest => "Isto não é o manifesto de um app do Slack: não há nada sob `display_information`, `features`, `oauth_config` ou `settings`.",
        }
        .to_owned()
    }
}

impl Manifest {
    /// Reads JSON or YAML, also with the code fence or the indentation of the place that it was copied from.
    ///
    /// # Errors
    /// Fails if the text is no manifest, or exceeds a limit.
    pub fn read(pasted: &str) -> Result<Self, ManifestError> {
        let parsed = parse::parse(pasted)?;
        // Slack's `apps.manifest.export` wraps it.
        let manifest = parsed.get("manifest").unwrap_or(&parsed);
        if !["display_information", "features", "oauth_config", "settings"]
            .iter()
            .any(|key| manifest[key].is_object())
        {
            return Err(ManifestError::NoManifest);
        }
        let features = &manifest["features"];
        let names = [&features["bot_user"]["display_name"], &manifest["display_information"]["name"]];
        let mut commands = Vec::<Command>::new();
        let mut lacks = lacks::of(manifest);
        for item in Slack.items(&features["slash_commands"]) {
            let command = command(item);
            if !command.name.is_empty() && commands.iter().all(|known| known.name != command.name) {
                commands.push(command);
            } else {
                lacks.push(Lack::of_item(Kind::Other, item, "slash_commands"));
            }
        }
        let settings = Settings::of(manifest, &mut lacks);
        lacks.sort();
        lacks.dedup();
        let mut scopes = ["bot", "bot_optional"]
            .into_iter()
            .flat_map(|key| Slack.items(&manifest["oauth_config"]["scopes"][key]));
        Ok(Self {
            name: names.into_iter().map(name).find(|it| !it.is_empty()),
            commands,
            settings,
            wants_addresses: scopes.any(|scope| scope == "users:read.email"),
            relay: relay::command_line(manifest),
            lacks,
        })
    }
}

fn name(value: &Value) -> String {
    one_line(&Slack.text(value), NAME_LETTERS)
}

fn command(command: &Value) -> Command {
    let hint = match &command["usage_hint"] {
        // Without quotes, YAML takes `[service]` for a list.
        Value::Array(words) => format!("[{}]", Slack.join(words.iter().map(name), ", ")),
        hint => Slack.text(hint),
    };
    let description = Slack.join([Slack.text(&command["description"]), hint], crate::blocks::SEPARATOR);
    Command {
        name: name(command.get("command").unwrap_or(command)).trim_start_matches('/').to_owned(),
        description: one_line(&description, SetCommand::DESCRIPTION_CHARS),
    }
}

fn is_set(value: &Value) -> bool {
    match value {
        Value::Array(items) => !items.is_empty(),
        Value::Object(fields) => !fields.is_empty(),
        _ => !["", "false", "no", "off", "0"].contains(&name(value).to_lowercase().as_str()),
    }
}
