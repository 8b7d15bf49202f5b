use papo_core::chat::DeviceLabel;
use serde::{Deserialize, Serialize};

use crate::codec::{Opened, is_default};

/// The keys that the released [`Request`](super::Request) has no field for. Servidores before 0.5.0 ignore them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct RequestExtras {
    /// Whether the text of this message or edit is to get no preview of a link.
    #[serde(skip_serializing_if = "is_default")]
    pub no_preview: bool,
    /// Whether a person has sent this login on the page. That makes the rules for passwords stricter, so any client may claim it.
    #[serde(skip_serializing_if = "is_default")]
    pub from_page: bool,
    /// What the list of devices shows for the session that this request gives.
    #[serde(skip_serializing_if = "is_default")]
    pub device: DeviceLabel,
}

impl RequestExtras {
    /// Earlier releases ignored these keys, so a value of another type must not make a request fail.
    pub(super) fn read(opened: &Opened<'_>) -> Self {
        opened.read().unwrap_or_default()
    }
}
