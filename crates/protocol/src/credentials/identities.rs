use crate::operation::invalid::{InvalidKey, require};

pub(crate) const fn check_identity(identity: &str) -> Result<(), InvalidKey> {
    require(identity.len() <= 64, "identity", "um texto de até 64 bytes", "a text of up to 64 bytes")
}
