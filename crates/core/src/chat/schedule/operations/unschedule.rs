use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Scene};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameRef};

/// Withdraws a scheduled message of the author. Its text and its files are erased from every disk.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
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
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().ends(Matter::Existence.of_entry(self.target))
    }
}

impl Rule for Unschedule {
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
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("a scheduled message of {} was withdrawn", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
