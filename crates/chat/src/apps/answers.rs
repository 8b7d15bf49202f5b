//! The errors and the suggestions with which bots have answered. They may repeat what was typed, so they are soon erased.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use crate::ChatState;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct KeptAnswer {
    pub(super) entry: Index,
    /// The view with which it ends.
    pub(super) view: Option<Index>,
    pub(super) until: WallTime,
}

pub(super) fn erase_answers(chat: &mut ChatState, is_meant: impl Fn(&KeptAnswer) -> bool) {
    let erased = chat.apps.answers.extract_if(.., |_, answer| is_meant(answer));
    chat.erasures.extend(erased.map(|(_, answer)| ErasableData::Text(answer.entry)));
}
