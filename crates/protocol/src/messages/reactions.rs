//! How reactions are shown: an emoji and its skin tones are one group, and groups are in the order in which they began.

use std::collections::BTreeSet;

use papo_markup::Emoji;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::query::PresentMessage;

/// The reactions with one emoji, in all its skin tones.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReactionGroup {
    /// The emoji without a skin tone.
    pub emoji: String,
    /// The forms in which it was given. They are keys of the message's `reactions`.
    pub variants: BTreeSet<String>,
    /// How many people gave it. Somebody who gave several forms counts once.
    pub count: u64,
}

/// Returns the position of the emoji's group, which is added if it is missing.
pub fn place(groups: &mut Vec<ReactionGroup>, emoji: &str) -> usize {
    let base = Emoji::toneless(emoji);
    groups.iter().position(|group| group.emoji == base).unwrap_or_else(|| {
        groups.push(ReactionGroup { emoji: base.to_owned(), ..ReactionGroup::default() });
        groups.len() - 1
    })
}

impl PresentMessage {
    /// Its `reaction_groups`. They are derived from `reactions` if a servidor of an earlier release has sent none.
    pub fn grouped_reactions(&self) -> Vec<ReactionGroup> {
        let mut groups = self.reaction_groups.clone();
        for emoji in self.reactions.keys().filter(|_| self.reaction_groups.is_empty()) {
            let at = place(&mut groups, emoji);
            groups[at].variants.insert(emoji.clone());
            groups[at].count = self.givers(&groups[at]).len() as u64;
        }
        groups
    }

    /// The names of the people in a group, each once. All deleted accounts have the same name.
    pub fn givers(&self, group: &ReactionGroup) -> Vec<&str> {
        let mut seen = BTreeSet::new();
        let users = group.variants.iter().filter_map(|emoji| self.reactions.get(emoji)).flatten();
        users.map(String::as_str).filter(|user| seen.insert(*user)).collect()
    }

    /// Adds a user's reaction or takes it back, as the chat does.
    pub fn apply_reaction(&mut self, user: &str, emoji: &str, remove: bool) {
        let mut groups = self.grouped_reactions();
        let at = place(&mut groups, emoji);
        let group = &mut groups[at];
        let others = group.count.saturating_sub(self.givers(group).contains(&user).into());
        let users = self.reactions.entry(emoji.to_owned()).or_default();
        match users.iter().position(|other| other == user) {
            Some(position) if remove => drop(users.remove(position)),
            None if !remove => users.push(user.to_owned()),
            _ => {}
        }
        self.reactions.retain(|_, users| !users.is_empty());
        group.variants.insert(emoji.to_owned());
        group.variants.retain(|emoji| self.reactions.contains_key(emoji));
        group.count = others + u64::from(self.givers(group).contains(&user));
        groups.retain(|group| !group.variants.is_empty());
        self.reaction_groups = groups;
    }
}
