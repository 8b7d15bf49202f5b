//! What releases up to 0.4.0 wrote into request ids. Their logs and backups still have such ids.
//!
//! Nothing else may look into a request id. A new fact about a request gets a field of its own.

use crate::log::Index;

pub(super) const IMPORT: &str = "import-";
const IMPORT_DIGITS: usize = 32;
const SCHEDULED: &str = "scheduled-";

/// A request id, with what is known about its origin from elsewhere. Any client can choose any text, so the text alone proves nothing.
#[derive(Clone, Copy, Debug)]
pub enum IdOf<'a> {
    /// A record that was imported or restored, which takes the operators' key.
    ImportedRecord(&'a str),
    /// A record of which nothing says whether it was imported. Only the importer's exact form is read, and it proves nothing.
    UncertainRecord(&'a str),
    /// A message that a servidor has written.
    MessageOfServidor(&'a str),
}

/// A fact that a release has put into a request id.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Disguise {
    /// The importer's id of the record.
    Import(u128),
    /// The entry of the `schedule` that the message sends.
    Scheduled(Index),
}

impl Disguise {
    /// Returns the fact in a request id, if it has one.
    pub fn read(id: IdOf<'_>) -> Option<Self> {
        match id {
            IdOf::ImportedRecord(id) => {
                let number = id.strip_prefix(IMPORT)?.split('-').next()?;
                u128::from_str_radix(number, 16).ok().map(Self::Import)
            }
            IdOf::UncertainRecord(id) => {
                let number = id.strip_prefix(IMPORT)?.split('-').next()?;
                Self::read(IdOf::ImportedRecord(id)).filter(|_| number.len() == IMPORT_DIGITS)
            }
            IdOf::MessageOfServidor(id) => {
                let number = id.strip_prefix(SCHEDULED)?.split('-').next()?;
                number.parse().ok().map(Self::Scheduled)
            }
        }
    }
}
