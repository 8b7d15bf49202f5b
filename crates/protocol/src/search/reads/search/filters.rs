//! What the terms of a query mean for the person who asks.

use super::SearchPage;

/// Why a filter is not understood.
pub enum Fault {
    /// Nobody and no channel has that name.
    Name,
    /// The date cannot be read.
    Date,
    /// Papo has no such filter.
    Unsupported,
}

impl SearchPage {
    /// Tells the reader of a filter that was not applied.
    pub fn note(&mut self, filter: &str, fault: &Fault) {
        self.unknown.push(filter.to_owned());
        match fault {
            Fault::Name => {}
            Fault::Date => self.bad_dates.push(filter.to_owned()),
            Fault::Unsupported => self.unsupported.push(filter.to_owned()),
        }
    }
}
