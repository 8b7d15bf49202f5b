//! Turns the payload of a Slack or Mattermost webhook into one message and its colour.
//!
//! An alert that arrives incomplete is better than one that is refused. So faulty JSON is repaired, control characters are dropped,
//! and what cannot be shown leaves a mark. A payload that is too long shows both its ends, and comes with its [`whole_text`].
//! `channel`, `username` and icons are ignored: the hook decides those.
//!
//! The messages in an export have the same layout, and are read by [`history`]. Bots also need [`to_mrkdwn`], [`replace_ids`]
//! and [`LongMessage`].

mod abridge;
mod angle;
mod archives;
mod attachment;
mod blocks;
mod body;
mod calls;
mod code;
mod color;
mod date;
mod elements;
pub mod emoji;
mod encoding;
mod fields;
mod form;
pub mod history;
mod hook;
mod ids;
mod inline;
mod interactive;
pub mod journal;
pub mod layout;
pub mod manifest;
mod mrkdwn;
mod outgoing;
mod outgoing_blocks;
mod parts;
mod quick;
mod repair;
mod rich_text;
mod source;
mod transcript;

use thiserror::Error;

pub use crate::angle::encode;
pub use crate::archives::ArchiveLink;
use crate::body::VALUES;
pub use crate::body::{arguments, whole_text};
pub use crate::encoding::{decompress, guess_encoding};
pub use crate::fields::one_line;
pub use crate::hook::unfurls_links;
pub use crate::ids::{mentioned_ids, replace_ids};
pub use crate::interactive::Interactive;
pub use crate::outgoing::{Ids, channel_names, to_app_mrkdwn, to_exported_mrkdwn, to_mrkdwn};
pub use crate::outgoing_blocks::to_rich_text;
pub use crate::parts::{IdNames, LongMessage, Part};
pub use crate::source::{BadMetadata, Source, metadata};

/// What a hook publishes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Message {
    /// Markdown that is valid as the text of a message.
    pub text: String,
    /// The worst colour of an attachment, as `#rrggbb`.
    pub color: Option<String>,
    /// Whether its link is to get a preview.
    pub unfurls_links: bool,
    /// The [`whole_text`], if `text` lacks some of it.
    pub whole_text: Option<String>,
    /// What it says about the message that it is to change, if it has a `key`.
    pub keyed: Option<Keyed>,
}

/// The fields of a hook's payload that name an earlier message and its new state. One that is missing is empty.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "each has the name of its field")]
pub struct Keyed {
    pub key: String,
    pub state: String,
    pub time: String,
}

/// Why a request's body gives no message. It never quotes the body.
#[derive(Debug, Error)]
pub enum PayloadError {
    /// The body, or the form field `payload`, is not JSON.
    #[error("The body is neither valid JSON nor a form with JSON in its field `payload`: {0}.")]
    Json(#[from] serde_json::Error),
    /// The body is declared as a multipart form, but is none.
    #[error("The multipart form is incomplete, or lacks the boundary that Content-Type names.")]
    Multipart,
    /// A form has a file that cannot be kept as a text.
    #[error("The form has a file that is no text. Upload it with a bot's token, and send a link.")]
    BinaryFile,
    /// Even with its lists shortened, the JSON would take too much memory.
    #[error("The JSON has too many values: the limit is {}, not counting the ends of long lists.", VALUES)]
    TooManyValues,
    /// The JSON is a list, a string or a number.
    #[error("The JSON must be an object, such as {{\"text\": \"Hello\"}}.")]
    NoObject,
    /// There is nothing to show.
    #[error("The payload has no text: `text`, `attachments` and `blocks` are missing or empty.")]
    NoText,
}

impl PayloadError {
    /// The error message in Portuguese.
    pub fn description(&self) -> String {
        match self {
            Self::Json(error) => format!(
                "O corpo não é JSON válido nem um formulário com JSON no campo `payload`: erro na linha {}, coluna {}.",
                error.line(),
                error.column()
            ),
            Self::Multipart => {
                "O formulário multipart está incompleto ou não tem o delimitador indicado em Content-Type."
                    .to_owned()
            }
            Self::BinaryFile => {
                "O formulário tem um arquivo que não é texto. Envie-o com o token de um bot, e mande um link."
                    .to_owned()
            }
            Self::TooManyValues => {
                format!("O JSON tem valores demais: o máximo é {VALUES}, sem contar o fim das listas longas.")
            }
            Self::NoObject => r#"O JSON deve ser um objeto, como {"text": "Olá"}."#.to_owned(),
            Self::NoText => {
                "O pedido não tem texto: `text`, `attachments` e `blocks` faltam ou estão vazios.".to_owned()
            }
        }
    }
}

impl Message {
    /// Reads a body that has no content type.
    ///
    /// # Errors
    /// Fails as [`Self::read_as`] does.
    pub fn read(body: &[u8]) -> Result<Self, PayloadError> {
        Self::read_as(body, "")
    }

    /// Reads a body. A plain `@name` calls only from the formatted `text`, and not with `link_names: false`.
    ///
    /// # Errors
    /// Fails as [`whole_text`] does, and if there is nothing to show.
    pub fn read_as(body: &[u8], content_type: &str) -> Result<Self, PayloadError> {
        hook::message(body, content_type)
    }
}
