//! Who administers the chat, and who may manage whose account.

use crate::log::Index;

/// The id that stands for an operator.
pub const OPERATOR: Index = 0;
