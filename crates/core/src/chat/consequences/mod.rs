//! What an operation means for backups, imports, the audit trail, tokens and guests.
//!
//! Each operation says that in its own file, by implementing [`Consequences`]. Those who need to know keep no list of operations.

mod audit;
mod effects;
mod later_action;
mod policy;
mod scene;
mod thing;

pub use audit::{Act, AuditAction, AuditDetails, AuditSource};
pub use effects::{Decision, Effects, Origin, Ruling};
pub(super) use later_action::Action;
pub use later_action::LaterAction;
pub use policy::{Policy, Senders};
pub use scene::Scene;
pub use thing::{Matter, Thing};

use super::ChatState;
use crate::log::{Entry, Name, NameRef, Payload};

/// The consequences of one kind of operation. No method has a default, so an operation that leaves one open does not compile.
pub trait Consequences {
    /// Who may send this kind of operation, and where it goes.
    fn policy() -> Policy
    where
        Self: Sized;

    /// What the operation decides, and what it relies on. By this an import lets the newer decision about a thing win.
    ///
    /// The author and the names in the operation must be [ids](NameRef::ById).
    fn effects(&self, author: &NameRef) -> Effects;

    /// Says which access the operation withdraws, or what it erases. A restore to an earlier time gives that back, and tells its operator.
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String>;

    /// Its place in the audit trail, if it is an act of an administrator, an owner or an operator.
    fn audited_act(&self, scene: Scene<'_>) -> Option<Act>;

    /// What the audit trail and the log of a servidor show of it.
    fn audit_details(&self) -> AuditDetails;

    /// Whether a guest may request it. If not, it is refused before its keys are looked at, so the refusal tells nothing.
    fn is_for_guests(&self) -> bool;
}

impl ChatState {
    /// Says what the next entry withdraws or erases if it is accepted. Applying it may erase the names that this needs.
    pub fn withdrawal(&self, entry: &Entry) -> Option<String> {
        if let Payload::SessionKey(_) = entry.payload {
            return Some("all sessions were ended by `papo logout`".to_owned());
        }
        let operation = entry.payload.operation()?;
        let new_author = if let NameRef::New(name) = &entry.author { Name::of_text(name) } else { None };
        let mut scene = Scene::new(self, operation, self.context_of(entry));
        scene.new_author = new_author.as_ref();
        operation.consequences().withdrawal(scene)
    }
}
