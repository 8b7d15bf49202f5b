use crate::operation::InvalidKey;
use crate::operation::invalid::require;

/// The most places that a chat remembers.
pub const MAX_PLACES: usize = 32;
/// The longest name of a place.
pub const PLACE_BYTES: usize = 512;

pub(super) const fn check_place(place: &str) -> Result<(), InvalidKey> {
    require(place.len() <= PLACE_BYTES, "place", "até 512 bytes", "at most 512 bytes")
}
