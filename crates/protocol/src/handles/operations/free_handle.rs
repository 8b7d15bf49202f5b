use papo_markup::AT_SIGNS;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameKind, NameRef};
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Takes a handle from its channel, so that the name is free again. An administrator may, even without seeing that channel.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct FreeHandle {
    /// The handle.
    pub handle: NameRef,
}

impl FreeHandle {
    /// The request.
    pub const fn new(handle: NameRef) -> Self {
        Self { handle }
    }
}

impl OperationHandler for FreeHandle {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::ExistingName(NameKind::User, "handle", &mut self.handle)]
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        self.handle = self.handle.display().trim().trim_start_matches(AT_SIGNS).into();
        Ok(())
    }

    fn effects(&self, _: &NameRef) -> Effects {
        // An import meets only what `for_backup` returns.
        Effects::new()
    }
}
