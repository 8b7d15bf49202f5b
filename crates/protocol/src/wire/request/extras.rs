use serde::Serialize;
use serde::de::DeserializeOwned;

use super::{Body, Flaw};
use crate::operation::InvalidKey;
use crate::wire::Service;
use crate::wire::check::BadPart;
use crate::wire::message::{Opened, is_default};
use crate::{ChatStart, DeviceLabel, Expectation, Writing};

/// Optional keys of a request that belong to no single operation.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct RequestExtras {
    /// Whether the text of this message or edit is to get no preview of a link.
    #[serde(skip_serializing_if = "is_default")]
    pub no_preview: bool,
    /// How this message or edit belongs to other entries.
    #[serde(skip_serializing_if = "is_default")]
    pub writing: Writing,
    /// What the author says about the chat with an assistant that this message starts.
    #[serde(skip_serializing_if = "is_default")]
    pub chat: Option<ChatStart>,
    /// Whether this message starts a call.
    #[serde(skip_serializing_if = "is_default")]
    pub call: bool,
    /// Whether a person has sent this login on the page. That makes the rules for passwords stricter, so any client may claim it.
    #[serde(skip_serializing_if = "is_default")]
    pub from_page: bool,
    /// What the list of devices shows for the session that this request gives.
    #[serde(skip_serializing_if = "is_default")]
    pub device: DeviceLabel,
    /// Whether the author's own tokens go on after this logout everywhere or this new password.
    #[serde(skip_serializing_if = "is_default")]
    pub keep_tokens: bool,
    /// What the author of this write saw.
    #[serde(skip_serializing_if = "is_default")]
    pub expect: Option<Expectation>,
    /// The name of a read that has two, if that is not the one which Papo's clients send. The reply repeats it.
    #[serde(skip)]
    pub asked_as: Option<Service>,
}

impl RequestExtras {
    /// A client may use one of these keys for something of its own, so a value of another type counts as missing. Only a check is never
    /// skipped.
    pub(super) fn read(service: Service, opened: &Opened<'_>, body: &Body) -> Result<Self, Flaw> {
        fn key<T: Default + DeserializeOwned>(opened: &Opened<'_>, key: &str) -> T {
            let value = opened.data().ok().and_then(|data| data.get(key));
            value.and_then(|value| value.read().ok()).unwrap_or_default()
        }
        Ok(Self {
            no_preview: key(opened, "no_preview"),
            writing: key(opened, "writing"),
            chat: key(opened, "chat"),
            call: key(opened, "call"),
            from_page: key(opened, "from_page"),
            device: key(opened, "device"),
            keep_tokens: key(opened, "keep_tokens"),
            expect: expectation(opened, body)?,
            asked_as: Some(service).filter(|service| *service != body.service()),
        })
    }
}

fn expectation(opened: &Opened<'_>, body: &Body) -> Result<Option<Expectation>, Flaw> {
    let Some(value) = opened.data()?.get(Expectation::KEY) else { return Ok(None) };
    let invalid = |portuguese, english| {
        BadPart::Invalid(InvalidKey { key: Expectation::KEY, portuguese, english }).into()
    };
    match body {
        Body::Read(_) | Body::Status | Body::Features | Body::Export { .. } => Ok(None),
        Body::Write(operation) if Expectation::is_possible_for(operation) => {
            value.map().and_then(|keys| keys.read()).map(Some).map_err(|_| {
                invalid(
                    "um mapa só com `id` (de `ids`), `private` (booleano), `link` (de uma mensagem), `as_of` ou `revision` (índices)",
                    "a map with only `id` (from `ids`), `private` (a boolean), `link` (of a message), `as_of` or `revision` (indices)",
                )
            })
        }
        Body::Write(_) | Body::Import { .. } | Body::Restore(_) | Body::Invitation { .. } => {
            Err(invalid("omitido neste serviço", "left out of this service"))
        }
    }
}
