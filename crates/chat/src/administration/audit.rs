//! Which entries are acts of an administrator, an owner or an operator.
//!
//! The trail is a list in the views, so it reaches as far back as the log. It holds only ids.

use std::time::Duration;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::consequences::{AuditAction, AuditDetails, AuditSource};
use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::{ForkStep, Operation};

use crate::ChatState;
use crate::consequences::{Act, Context};
use crate::operation::{ApplyContext, WithRule};
use crate::views::Change;

/// Records that follow each other within this time count as one import.
const IMPORT_PAUSE: Duration = Duration::from_mins(1);

/// The act that the next entry is, if it is accepted. Applying it may remove what this needs.
pub(crate) fn act_of(chat: &ChatState, entry: &Entry, context: ApplyContext) -> Option<Act> {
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
            return operation.consequences().audited_act(Context::new(chat, operation, context));
        }
    }))
}

/// Puts an accepted entry into the trail, if it is an act or begins an import.
pub(crate) fn audit(chat: &mut ChatState, entry: &Entry, mut act: Option<Act>) {
    if act.is_none() && entry.payload.is_imported() {
        let last = chat.administration.imported_at.replace(entry.time);
        act = last
            .is_none_or(|last| last.plus(IMPORT_PAUSE) < entry.time)
            .then_some(Act::new(AuditAction::Import));
    }
    if let Some(act) = act {
        // Before a deletion removes the row that names the author.
        chat.changes.insert(0, Change::Audited(act));
    }
}

/// To whom an act was done. The erased name of a handle must not look like a deleted account.
pub(crate) fn user_of_act(chat: &ChatState, act: Act) -> Option<Index> {
    Some(act.user).filter(|user| *user != 0 && chat.handles.channel_of_former_handle(*user).is_none())
}

/// Whether the act stands for an import into this log. Its entry is then only the first record of that.
pub(crate) fn is_import(act: Act, entry: &Entry) -> bool {
    act.action == AuditAction::Import && !matches!(entry.payload.operation(), Some(Operation::PastAct(_)))
}

pub(crate) fn actor_of(act: Act, entry: &Entry) -> (AuditSource, Option<Index>) {
    match (details_of(act, entry).source, entry.author.id(entry.index)) {
        (Some(source), _) => (source, None),
        (None, OPERATOR) => (AuditSource::Operator, None),
        (None, author) => (AuditSource::Person, Some(author)),
    }
}

pub(crate) fn details_of(act: Act, entry: &Entry) -> AuditDetails {
    let plain = AuditDetails::default();
    match &entry.payload {
        _ if is_import(act, entry) => AuditDetails { source: Some(AuditSource::Operator), ..plain },
        &Payload::RaiseClusterVersion(version) => AuditDetails { version: Some(version), ..plain },
        Payload::AddDesiredMember { name } | Payload::RemoveDesiredMember { name } => {
            AuditDetails { server: Some(name.clone()), ..plain }
        }
        payload => payload.operation().map_or(plain, |operation| operation.handler().audit_details()),
    }
}
