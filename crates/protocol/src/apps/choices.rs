//! What people have chosen in menus with `press`. That request names one control, but a button must bring the menus beside it.

use serde::{Deserialize, Serialize};

use super::proof::fingerprint;
use crate::Control;

/// A choice without its texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MenuChoice {
    /// The fingerprint of the message and the menu. A menu that its bot changes begins anew.
    pub menu: u64,
    /// The option's position in that menu.
    pub position: usize,
}

impl MenuChoice {
    /// `message` is an index, or the id of an ephemeral message.
    pub fn new(message: u64, menu: &Control, value: &str) -> Option<Self> {
        Some(Self { menu: fingerprint(&(message, menu)), position: position_of(menu, value)? })
    }
}

/// The position of the option with that value.
pub fn position_of(menu: &Control, value: &str) -> Option<usize> {
    menu.options.iter().position(|option| option.value == value)
}
