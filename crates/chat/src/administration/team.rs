//! The name of the team, and whether its devices keep copies. Its picture is among the files.

use papo_protocol::log::ErasableData;

use super::Administration;
use crate::ChatState;
use crate::erasable_text::{ErasableText, Texts};

impl Administration {
    /// Reads the name that a snapshot lacks.
    pub(crate) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.team_name.iter_mut().try_for_each(|name| texts.fill(name, "name"))
    }
}

impl Administration {
    /// The name that an administrator has given the team.
    pub fn team_name(&self) -> Option<&str> {
        let name = self.team_name.as_ref()?;
        Some(&*name.text).filter(|text| !text.is_empty())
    }

    /// Whether an administrator has turned off the copy of recent messages that the page keeps on devices.
    pub const fn are_device_copies_off(&self) -> bool {
        self.are_device_copies_off
    }
}

/// Replaces the name, and erases the one before.
pub(super) fn set_team_name(chat: &mut ChatState, name: Option<ErasableText>) {
    if let Some(earlier) = std::mem::replace(&mut chat.administration.team_name, name) {
        chat.erasures.push(ErasableData::Text(earlier.set));
    }
}
