use serde::{Deserialize, Serialize};

use super::{ApplyContext, OperationHandler, Requester};
use crate::chat::{ChatState, Refusal, SessionClaims};
use crate::log::NameRef;

/// Ends the session of the request, or all sessions of its author.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(default)]
pub struct Logout {
    /// Whether all sessions end.
    pub all: bool,
    /// The session to end if `all` is false. Set by the servidor; a client's value is ignored.
    pub session_id: u64,
}

impl OperationHandler for Logout {
    fn since_version(&self) -> u32 {
        1
    }

    fn requester(&self) -> Requester {
        Requester::Authenticated
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let ended = (!self.all).then_some(self.session_id);
        // A restore brings no sessions, but an earlier one may have brought their subscriptions.
        if context.is_restored {
            chat.end_subscriptions(context.author, ended);
            return Ok(());
        }
        chat.users.require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        chat.accounts.password(context.author).ok_or(Refusal::NoPassword)?;
        if self.all {
            chat.accounts.end_all(context);
        } else {
            chat.accounts.end(context.author, self.session_id, chat.time);
        }
        chat.replace_topics_of(context.author, context.index);
        chat.end_subscriptions(context.author, ended);
        Ok(())
    }
}
