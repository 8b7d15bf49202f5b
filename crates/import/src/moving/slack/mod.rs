//! Fetches what Slack's export only links to: files, profile pictures, custom emoji and user groups.
//!
//! Links hold secrets, and the errors of libraries may quote them. So a failure is only an [`Unavailable`], which has no room
//! for one.

mod client;
mod emoji;
mod hosts;
#[cfg(test)]
mod tests;

use std::fs::File;
use std::io::{BufReader, Read};
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use encoding_rs_io::DecodeReaderBytesBuilder;
use http::HeaderValue;
use papo_import_formats::{CustomEmoji, Location, UserGroup};
use papo_service::Failure;
use serde_json::Value;
use url::Url;

use client::{Client, Wanted};

/// It has no flag, because every user of the machine can read a command line.
const TOKEN_VARIABLE: &str = "PAPO_SLACK_TOKEN";
const TOKEN_BYTES: u64 = 4096;
const LIST_BYTES: u64 = 16 << 20;

#[derive(clap::Args)]
pub(crate) struct SlackSettings {
    /// File with a Slack token (scopes files:read, emoji:read and usergroups:read), to fetch files, profile pictures, custom emoji
    /// and user groups. The variable PAPO_SLACK_TOKEN can hold the token instead
    #[arg(long, value_name = "FILE", hide_env_values = true)]
    slack_token_file: Option<PathBuf>,
    /// For tests: a server on this machine that gets all requests for Slack's hosts
    #[arg(long, value_name = "URL", hide = true, value_parser = hosts::stand_in)]
    slack_url: Option<Url>,
}

/// Why something was not fetched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub(crate) enum Unavailable {
    #[error("not on Slack's own hosts")]
    Foreign,
    #[error("Slack refuses the token")]
    TokenRefused,
    #[error("the token lacks the scope {0}")]
    MissingScope(&'static str),
    #[error("Slack denies access; the token needs files:read, or the export's links were revoked")]
    Denied,
    #[error("Slack no longer has them")]
    Gone,
    #[error("too large")]
    TooLarge,
    #[error("Slack sends another size than the export names, and the answer may be incomplete")]
    WrongSize,
    #[error("Slack cannot be reached; check the firewall and HTTPS_PROXY")]
    Unreachable,
    #[error("Slack's certificate is not trusted; check SSL_CERT_FILE")]
    Untrusted,
    #[error("Slack fails or breaks off; try again later")]
    Failing,
    #[error("Slack limits the rate; try again later")]
    RateLimited,
    #[error("an unexpected answer from Slack")]
    Unexpected,
    #[error("no room for a temporary copy; set TMPDIR")]
    NoRoom,
}

pub(crate) struct Slack {
    client: Client,
    authorization: HeaderValue,
    /// Set once the API has refused the token. A denied file proves nothing, since it may be somebody else's.
    refusal: OnceLock<Unavailable>,
}

impl Slack {
    /// Returns `None` without a token. It contacts nobody.
    pub(crate) fn new(settings: &SlackSettings) -> Result<Option<Self>, Failure> {
        let (source, token) = match (&settings.slack_token_file, std::env::var_os(TOKEN_VARIABLE)) {
            (Some(path), _) => ("--slack-token-file", read_token(path)?),
            (None, Some(token)) if !token.is_empty() => {
                (TOKEN_VARIABLE, token.to_string_lossy().into_owned())
            }
            (None, _) => return Ok(None),
        };
        let authorization = bearer(token.trim()).ok_or_else(|| {
            Failure::config(format!("{source} must hold only the token, which begins with xoxp- or xoxb-"))
        })?;
        let client = Client::new(settings.slack_url.clone())?;
        Ok(Some(Self { client, authorization, refusal: OnceLock::new() }))
    }

    /// Lists the team's custom emoji.
    pub(crate) fn emoji(&self) -> Result<Vec<CustomEmoji>, Unavailable> {
        self.list(hosts::EMOJI_LIST, "emoji:read").map(|answer| emoji::read(&answer))
    }

    /// Lists the team's user groups, with their people.
    pub(crate) fn user_groups(&self) -> Result<Vec<UserGroup>, Unavailable> {
        let answer = self.list(hosts::GROUP_LIST, "usergroups:read")?;
        Ok(answer["usergroups"].as_array().into_iter().flatten().filter_map(UserGroup::of_slack).collect())
    }

    /// Calls a method of the API that needs this scope.
    fn list(&self, method: &str, scope: &'static str) -> Result<Value, Unavailable> {
        self.refusal.get().map_or(Ok(()), |why| Err(*why))?;
        let url = Url::parse(method).expect("it is an address");
        let wanted = Wanted { authorization: Some(&self.authorization), size: None, max_bytes: LIST_BYTES };
        let list = self.client.get(&url, wanted).and_then(|(list, _)| answer(BufReader::new(list), scope));
        list.map_err(|why| match why {
            Unavailable::TokenRefused => *self.refusal.get_or_init(|| why),
            // The API refuses in JSON, so this is something in between.
            Unavailable::Denied | Unavailable::Gone => Unavailable::Unexpected,
            _ => why,
        })
    }

    /// Returns a whole copy in a file without a name, and its size.
    pub(crate) fn fetch(
        &self,
        file: &papo_import_formats::File,
        max_bytes: u64,
    ) -> Result<(File, u64), Unavailable> {
        self.refusal.get().map_or(Ok(()), |why| Err(*why))?;
        let Location::Linked(link) = &file.location else { return Err(Unavailable::Foreign) };
        let link = Url::parse(&link.0).map_err(|_| Unavailable::Foreign)?;
        let wanted = Wanted { authorization: Some(&self.authorization), size: file.size, max_bytes };
        // The link's own secret may be revoked, while the token opens only what its owner can see. So each gets its turn.
        let plain = hosts::without_secret(&link);
        match self.client.get(&plain, wanted) {
            Err(Unavailable::Denied | Unavailable::Gone) if plain != link => {
                self.client.get(&link, Wanted { authorization: None, ..wanted })
            }
            result => result,
        }
    }
}

fn answer(json: impl Read, scope: &'static str) -> Result<Value, Unavailable> {
    let answer: Value = serde_json::from_reader(json).map_err(|_| Unavailable::Unexpected)?;
    if answer["ok"] == true {
        return Ok(answer);
    }
    Err(match answer["error"].as_str().unwrap_or_default() {
        "invalid_auth" | "not_authed" | "account_inactive" | "token_revoked" | "token_expired" => {
            Unavailable::TokenRefused
        }
        "missing_scope" | "not_allowed_token_type" => Unavailable::MissingScope(scope),
        "ratelimited" => Unavailable::RateLimited,
        _ => Unavailable::Unexpected,
    })
}

/// An error does not name the path, which may be the token by mistake.
fn read_token(path: &Path) -> Result<String, Failure> {
    let mut token = String::new();
    File::open(path)
        .map(|file| DecodeReaderBytesBuilder::new().strip_bom(true).build(file.take(TOKEN_BYTES)))
        .and_then(|mut text| text.read_to_string(&mut token))
        .map_err(|error| Failure::config(format!("cannot read the file of --slack-token-file: {error}")))?;
    Ok(token)
}

fn bearer(token: &str) -> Option<HeaderValue> {
    let is_token = !token.is_empty() && token.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c));
    let mut header = HeaderValue::try_from(format!("Bearer {token}")).ok().filter(|_| is_token)?;
    header.set_sensitive(true);
    Some(header)
}
