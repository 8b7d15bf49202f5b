//! Which entries are acts of an administrator, an owner or an operator.
//!
//! The trail is a list in the views, so it reaches as far back as the log. It holds only ids.

use std::time::Duration;

use crate::chat::consequences::{Act, AuditAction, Scene};
use crate::chat::operation::ApplyContext;
use crate::chat::views::Change;
use crate::chat::{ChatState, ForkStep};
use crate::log::{Entry, Payload};

/// Records that follow each other within this time count as one import.
const IMPORT_PAUSE: Duration = Duration::from_mins(1);

impl ChatState {
    /// The act that the next entry is, if it is accepted. Applying it may remove what this needs.
    pub(in crate::chat) fn act_of(&self, entry: &Entry, context: ApplyContext) -> Option<Act> {
        Some(Act::new(match &entry.payload {
            Payload::SessionKey(_) => AuditAction::EndSessions,
            Payload::RaiseClusterVersion(_) => AuditAction::Upgrade,
            Payload::AddDesiredMember { .. } => AuditAction::AddServer,
            Payload::RemoveDesiredMember { .. } => AuditAction::RemoveServer,
            Payload::Fork(ForkStep::Begin { .. }) => AuditAction::Restore,
            Payload::Fork(ForkStep::Promote) => AuditAction::Promote,
            Payload::Imported { .. } => return None,
            payload => {
                let operation = payload.operation()?;
                return operation.consequences().audited_act(Scene::new(self, operation, context));
            }
        }))
    }

    /// Puts an accepted entry into the trail, if it is an act or begins an import.
    pub(in crate::chat) fn audit(&mut self, entry: &Entry, mut act: Option<Act>) {
        if act.is_none() && entry.payload.is_imported() {
            let last = self.administration.imported_at.replace(entry.time);
            act = last
                .is_none_or(|last| last.plus(IMPORT_PAUSE) < entry.time)
                .then_some(Act::new(AuditAction::Import));
        }
        if let Some(act) = act {
            // Before a deletion removes the row that names the author.
            self.changes.insert(0, Change::Audited(act));
        }
    }
}
