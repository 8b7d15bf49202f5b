//! The controls of an ephemeral message, and the suggestions for a menu. No servidor keeps those, so their reader gets them signed, and
//! returns them with an interaction.

use papo_protocol::apps::proof::fingerprint;
use papo_protocol::layout::Choice;
use papo_protocol::log::Index;
use papo_protocol::query::Suggestion;
use papo_protocol::{Control, ConversationId, Layout};
use serde::{Deserialize, Serialize};

use crate::ChatState;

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
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) layout: Option<Layout>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) source: Option<String>,
}

/// Stands for an external menu that a bot shows to a person.
pub(super) fn menu_fingerprint(bot: Index, user: Index, block_id: &str, action_id: &str) -> u64 {
    fingerprint(&(bot, user, block_id, action_id))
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

    pub(super) fn sign_suggestion(&self, menu: u64, choice: Choice) -> Option<Suggestion> {
        Some(Suggestion { proof: self.choice_signature(menu, &choice)?.to_string(), choice })
    }

    pub(super) fn was_suggested(&self, menu: u64, chosen: &Suggestion) -> bool {
        blake3::Hash::from_hex(&chosen.proof)
            .is_ok_and(|proof| Some(proof) == self.choice_signature(menu, &chosen.choice))
    }

    fn choice_signature(&self, menu: u64, choice: &Choice) -> Option<blake3::Hash> {
        self.offer_signature(&serde_json::to_string(&(menu, &choice.label, &choice.value)).ok()?)
    }

    /// The signature covers the history, because a restored chat gives the indices in an offer to others.
    fn offer_signature(&self, json: &str) -> Option<blake3::Hash> {
        let key = blake3::derive_key("papo ephemeral controls", self.session_key()?.secret());
        Some(blake3::keyed_hash(&key, format!("{}.{json}", self.history()?).as_bytes()))
    }
}
