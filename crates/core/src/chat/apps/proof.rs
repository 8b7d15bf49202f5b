//! The controls of an ephemeral message. No servidor stores those, so its reader gets them signed, and returns them with a press.

use serde::{Deserialize, Serialize};

use crate::chat::{ChatState, Control, ConversationId};
use crate::log::Index;

/// What a bot has offered to one person.
#[derive(Serialize, Deserialize)]
pub(super) struct Offer {
    pub(super) id: u64,
    pub(super) bot: Index,
    pub(super) user: Index,
    /// As the user sees it.
    pub(super) conversation: ConversationId,
    pub(super) thread: Option<Index>,
    pub(super) controls: Vec<Control>,
}

impl ChatState {
    pub(super) fn sign_offer(&self, offer: &Offer) -> Option<String> {
        let json = serde_json::to_string(offer).ok()?;
        Some(format!("{}.{json}", self.offer_signature(&json)?))
    }

    pub(super) fn verify_offer(&self, proof: &str) -> Option<Offer> {
        let (signature, json) = proof.split_once('.')?;
        let is_signed = blake3::Hash::from_hex(signature).ok()? == self.offer_signature(json)?;
        is_signed.then(|| serde_json::from_str(json).ok())?
    }

    /// The signature covers the history, because a restored chat gives the indices in an offer to others.
    fn offer_signature(&self, json: &str) -> Option<blake3::Hash> {
        let key = blake3::derive_key("papo ephemeral controls", self.session_key()?.secret());
        Some(blake3::keyed_hash(&key, format!("{}.{json}", self.history()?).as_bytes()))
    }
}
