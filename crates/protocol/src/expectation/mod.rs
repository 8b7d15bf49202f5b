//! Lets a write take effect only on what its author saw. Names are used again, texts are edited, and a restore gives an index to another
//! message.
//!
//! The expectation is logged with the write, and [checked](check) when that is applied. So no other write can come between the check and
//! the effect, and a retry gets the remembered outcome without another check.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::operation::Requester;
use super::{LastingId, MessageLink, Operation, Record, Refusal};
use crate::log::Index;

/// What the author of a write saw. The write is refused unless all given keys still hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default, deny_unknown_fields)]
pub struct Expectation {
    /// The id, from `ids`, of the write's channel, or of its person if it has no channel.
    #[schemars(with = "Option<String>")]
    pub id: Option<LastingId>,
    /// With `true`, the write's channel is still private.
    pub private: bool,
    /// The `index` of a reply or an event. All channels and people in the write, except the one with `id`, had their names by then.
    pub as_of: Option<Index>,
    /// The `link` of the message that is the write's `target` or `reply_to`. A `press` takes none.
    #[schemars(with = "Option<String>")]
    pub link: Option<MessageLink>,
    /// The `index` of a reply or an event. The message's text, the pressed buttons, or the subject or the title that is replaced, has
    /// not changed after it.
    pub revision: Option<Index>,
}

impl Expectation {
    /// Its key in a request.
    pub const KEY: &str = "expect";

    /// Whether an operation can have one. A login may be answered without an entry.
    pub fn is_possible_for(operation: &Operation) -> bool {
        let facts = operation.facts();
        !facts.gives_a_session && facts.requester != Requester::Gateway
    }

    /// An author cannot have seen the write's own entry or a later one, except in a history that a restore has lost.
    pub fn require_before(&self, entry: Index) -> Result<(), Refusal> {
        if self.as_of.max(self.revision) < Some(entry) { Ok(()) } else { Err(Refusal::HistoryChanged) }
    }

    /// Checks and removes `link`, when the write's target is looked up. A message never changes its link, and applying could not read it.
    ///
    /// # Errors
    /// If the target is another message.
    pub fn settle_link(&mut self, target: &Record) -> Result<(), Refusal> {
        match self.link.take_if(|_| target.operation.text().is_some()) {
            Some(link) if link != MessageLink::at(target.time, target.clock) => Err(Refusal::NoSuchMessage),
            _ => Ok(()),
        }
    }
}
