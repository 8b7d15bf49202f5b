//! What an operation means for backups, imports, the audit trail, tokens and guests.

mod audit;
mod effects;
mod thing;

pub use audit::{AuditAction, AuditDetails, AuditSource};
pub use effects::{Decision, Effects, MergeRule, Origin};
pub use thing::{ConflictKey, Thing};
