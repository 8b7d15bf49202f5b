//! What the file of `papo apply` manages. The command changes the chat with ordinary operations, and only notes here what is its own.
//!
//! **Keeps** the channels, bots and tokens that the file has made or adopted, and the settings that it had last time.

mod operations;

use std::collections::BTreeMap;

use papo_protocol::log::Index;
use papo_protocol::operation::DeclaredKeys;
use serde::{Deserialize, Serialize};

use crate::ending::Ending;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Declarations {
    /// `None` if the file no longer names it.
    pub(crate) items: BTreeMap<Declared, Option<DeclaredKeys>>,
}

/// Something that a file can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) enum Declared {
    Chat,
    Channel(Index),
    Bot(Index),
    Token(u64),
}

impl Declarations {
    /// The settings that the file had last time, if it named that item.
    pub(crate) fn keys(&self, item: Declared) -> Option<&DeclaredKeys> {
        self.items.get(&item)?.as_ref()
    }

    pub(crate) fn end_in_declarations(&mut self, ending: Ending) {
        match ending {
            Ending::ChannelDeleted(channel) => _ = self.items.remove(&Declared::Channel(channel)),
            Ending::AccountDeleted(user) => _ = self.items.remove(&Declared::Bot(user)),
            Ending::AccountDeactivated(_)
            | Ending::Sessions(..)
            | Ending::SessionKey
            | Ending::Credentials(_) => {}
        }
    }
}
