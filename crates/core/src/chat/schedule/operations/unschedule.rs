use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, AuditDetails, Consequences, Effects, Matter, Policy, Scene, Senders};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Withdraws a scheduled message of the author. Its text and its files are erased from every disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[non_exhaustive]
pub struct Unschedule {
    /// Its `index`.
    pub target: Index,
}

impl Unschedule {
    /// The request.
    pub const fn new(target: Index) -> Self {
        Self { target }
    }
}

impl OperationHandler for Unschedule {
    fn since_version(&self) -> u32 {
        4
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        if !context.is_restored && !chat.schedule.all.contains_key(&(context.author, self.target)) {
            return Err(Refusal::NotScheduled);
        }
        let later = chat.schedule.later_parts(context.author, self.target).map(|(entry, _)| entry);
        for entry in later.chain([self.target]).collect::<Vec<_>>() {
            chat.end_scheduled(context.author, entry, &[]);
        }
        Ok(())
    }
}

impl Consequences for Unschedule {
    fn policy() -> Policy {
        Policy { senders: Senders::Clients, in_backups: true, for_tokens: true, fast_path: true }
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::Existence.of_entry(self.target))
    }

    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("a scheduled message of {} was withdrawn", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails::unlogged()
    }

    fn is_for_guests(&self) -> bool {
        true
    }
}
