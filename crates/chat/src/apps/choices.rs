//! What people have chosen in menus with `press`. That request names one control, but a button must bring the menus beside it.

use std::collections::BTreeMap;

use papo_protocol::Control;
use papo_protocol::apps::choices::{MenuChoice, position_of};
use papo_protocol::apps::proof::fingerprint;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

/// The most choices that are remembered. The oldest gives way.
const MAX_CHOICES: usize = 10_000;

/// The entry and the position of each choice, by person and menu.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Choices {
    by_menu: BTreeMap<(Index, u64), (Index, usize)>,
    by_entry: BTreeMap<Index, (Index, u64)>,
}

impl Choices {
    pub(super) fn remember(&mut self, user: Index, entry: Index, choice: MenuChoice) {
        if let Some((replaced, _)) = self.by_menu.insert((user, choice.menu), (entry, choice.position)) {
            self.by_entry.remove(&replaced);
        }
        self.by_entry.insert(entry, (user, choice.menu));
        if self.by_entry.len() > MAX_CHOICES
            && let Some((_, oldest)) = self.by_entry.pop_first()
        {
            self.by_menu.remove(&oldest);
        }
    }

    /// Returns a menu with only the option that the person has chosen, or else its initial one, if any.
    pub(super) fn as_chosen(&self, user: Index, message: u64, menu: &Control) -> Control {
        let chosen = self.by_menu.get(&(user, fingerprint(&(message, menu)))).map(|(_, position)| *position);
        let position = chosen.or_else(|| position_of(menu, menu.value.as_ref()?));
        let option = position.and_then(|position| menu.options.get(position));
        Control { options: option.into_iter().cloned().collect(), ..menu.clone() }
    }
}
