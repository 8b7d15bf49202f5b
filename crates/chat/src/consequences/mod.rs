//! What an operation means for backups, imports, the audit trail, tokens and guests.
//!
//! Each operation says that in its own file, by implementing [`Consequences`]. Those who need to know keep no list of operations.

mod audit;
pub(crate) mod context;

pub use self::audit::Act;
pub use self::context::Context;

/// The consequences of one kind of operation. No method has a default, so an operation that leaves one open does not compile.
pub trait Consequences {
    /// Says which access the operation withdraws, or what it erases. A restore to an earlier time gives that back, and tells its operator.
    fn withdrawal(&self, context: Context<'_>) -> Option<String>;

    /// Its place in the audit trail, if it is an act of an administrator, an owner or an operator.
    fn audited_act(&self, context: Context<'_>) -> Option<Act>;
}

/// Marks an operation that withdraws nothing, and is no act of the audit trail.
pub trait NoConsequences {}

impl<T: NoConsequences> Consequences for T {
    fn withdrawal(&self, _: Context<'_>) -> Option<String> {
        None
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
