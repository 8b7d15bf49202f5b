//! The errors and the suggestions with which bots have answered. They may repeat what was typed, so they are soon erased.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::pairs::Pairs;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct KeptAnswer {
    pub(super) entry: Index,
    /// The view with which it ends.
    pub(super) view: Option<Index>,
    pub(super) until: WallTime,
}

/// Each is known by the interaction that it answers.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Answers {
    by_interaction: BTreeMap<Index, KeptAnswer>,
    by_view: Pairs,
    by_end: BTreeSet<(WallTime, Index)>,
}

impl Answers {
    pub(super) fn get(&self, interaction: Index) -> Option<KeptAnswer> {
        self.by_interaction.get(&interaction).copied()
    }

    pub(super) fn insert(&mut self, interaction: Index, answer: KeptAnswer) {
        self.remove(interaction);
        if let Some(view) = answer.view {
            self.by_view.insert(view, interaction);
        }
        self.by_end.insert((answer.until, interaction));
        self.by_interaction.insert(interaction, answer);
    }

    fn remove(&mut self, interaction: Index) -> Option<KeptAnswer> {
        let answer = self.by_interaction.remove(&interaction)?;
        if let Some(view) = answer.view {
            self.by_view.remove(view, interaction);
        }
        self.by_end.remove(&(answer.until, interaction));
        Some(answer)
    }

    pub(super) fn overdue(&self, now: WallTime) -> impl Iterator<Item = Index> {
        self.by_end.range(..=(now, Index::MAX)).map(|(_, interaction)| *interaction)
    }
}

pub(super) fn erase_answers_in(chat: &mut ChatState, view: Index) {
    erase_answers(chat, chat.apps.answers.by_view.of(view).collect());
}

pub(super) fn erase_overdue_answers(chat: &mut ChatState, now: WallTime) {
    erase_answers(chat, chat.apps.answers.overdue(now).collect());
}

fn erase_answers(chat: &mut ChatState, interactions: BTreeSet<Index>) {
    let erased = interactions.into_iter().filter_map(|interaction| chat.apps.answers.remove(interaction));
    chat.erasures.extend(erased.map(|answer| ErasableData::Text(answer.entry)));
}
