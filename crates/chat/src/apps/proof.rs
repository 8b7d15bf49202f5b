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

pub(super) fn sign_offer(chat: &ChatState, offer: &Offer) -> Option<String> {
    let json = serde_json::to_string(offer).ok()?;
    Some(format!("{}.{json}", offer_signature(chat, &json)?))
}

pub(super) fn verify_offer(chat: &ChatState, proof: &str) -> Option<Offer> {
    let (signature, json) = proof.split_once('.')?;
    let is_signed = blake3::Hash::from_hex(signature).ok()? == offer_signature(chat, json)?;
    is_signed.then(|| serde_json::from_str(json).ok())?
}

pub(super) fn sign_suggestion(chat: &ChatState, menu: u64, choice: Choice) -> Option<Suggestion> {
    Some(Suggestion { proof: choice_signature(chat, menu, &choice)?.to_string(), choice })
}

pub(super) fn was_suggested(chat: &ChatState, menu: u64, chosen: &Suggestion) -> bool {
    blake3::Hash::from_hex(&chosen.proof)
        .is_ok_and(|proof| Some(proof) == choice_signature(chat, menu, &chosen.choice))
}

fn choice_signature(chat: &ChatState, menu: u64, choice: &Choice) -> Option<blake3::Hash> {
    offer_signature(chat, &serde_json::to_string(&(menu, &choice.label, &choice.value)).ok()?)
}

/// The signature covers the history, because a restored chat gives the indices in an offer to others.
fn offer_signature(chat: &ChatState, json: &str) -> Option<blake3::Hash> {
    let key = blake3::derive_key("papo ephemeral controls", chat.accounts.session_key()?.secret());
    Some(blake3::keyed_hash(&key, format!("{}.{json}", chat.cluster.history()?).as_bytes()))
}
