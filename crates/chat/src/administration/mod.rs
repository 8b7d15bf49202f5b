//! The acts that reach into several subjects, and the audit trail: roles, guests, bans, deactivating, and deleting accounts and
//! channels. Each subject learns of them as an `Ending`.
//!
//! **Keeps** the team's name, whether devices keep copies, when the last import was, which expulsions may have decided who owns
//! a channel, and where the chat is archived.

pub(super) mod archives;
pub(super) mod audit;
mod deactivation;
pub(super) mod operations;
pub(super) mod reads;
mod team;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use crate::erasable_text::ErasableText;

pub use self::archives::*;
pub(crate) use self::audit::*;
pub use self::deactivation::*;
use self::team::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Administration {
    /// When the last record was imported or restored.
    imported_at: Option<WallTime>,
    /// The expulsions that were in force while channels were inherited, and so may have decided who owns one.
    binding_expulsions: BTreeSet<Index>,
    /// The numbers that a restored audit trail has for the channels which were deleted before its backup, by their lasting ids.
    past_channels: BTreeMap<String, Index>,
    places: Places,
    team_name: Option<ErasableText>,
    are_device_copies_off: bool,
}
