use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::consequences::{Act, Consequences, Effects, Matter, Ruling, Scene};
use crate::chat::ending::{EndedSessions, Ending};
use crate::chat::operation::{ApplyContext, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal, RequestKey, SessionClaims};
use crate::log::{Index, NameRef, RequestId};

/// Ends the session or the token of the request, or all sessions of its author and the tokens in their own name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Logout {
    /// Whether all sessions end.
    pub all: bool,
    /// The session to end if `all` is false. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_id: u64,
}

impl Logout {
    /// Whether an earlier attempt has done this logout. Its session has ended then, so the request cannot prove its author again.
    pub fn is_repeated(&self, chat: &ChatState, session: &str, id: &RequestId) -> bool {
        let Some(session) = chat.session_key().and_then(|key| key.read(session)) else { return false };
        let Some(earlier) = chat.recall(&RequestKey::of_user(session.user, id)) else { return false };
        // The id may be that of another request, so the sessions must really have ended.
        let has_ended = !chat.accounts.is_valid(&session, chat.time());
        let have_all_ended = chat.accounts.have_all_ended_since(session.user, earlier.index);
        has_ended && (!self.all || have_all_ended)
    }

    fn end_what_belongs_to_sessions(&self, chat: &mut ChatState, user: Index) {
        let ended = if self.all { EndedSessions::All } else { EndedSessions::One(self.session_id) };
        chat.end(Ending::Sessions(user, ended));
    }
}

impl OperationHandler for Logout {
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
            is_logged: true,
        }
    }

    fn use_session(&mut self, session: &SessionClaims) {
        self.session_id = session.id();
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let sessions = Matter::Sessions.of_user(author);
        Effects::new()
            .also(Ruling::Revoke, if self.all { sessions } else { sessions.keyed(&self.session_id) })
    }
}

impl Rule for Logout {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // A restore brings no sessions, but an earlier one may have brought their subscriptions, or the token.
        if context.is_restored {
            self.end_what_belongs_to_sessions(chat, context.author);
            return Ok(());
        }
        chat.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        chat.require_protected(context.author)?;
        if self.all {
            chat.accounts.end_all(context.author, context.index);
        } else {
            chat.accounts.end(context.author, self.session_id, chat.erasing_time(), chat.latest_time());
        }
        chat.replace_topics_of(context.author, context.index);
        self.end_what_belongs_to_sessions(chat, context.author);
        Ok(())
    }
}

impl Consequences for Logout {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let ended = if self.all { "all their sessions" } else { "a session" };
        Some(format!("{} ended {ended}", scene.author()))
    }

    fn audited_act(&self, _: Scene<'_>) -> Option<Act> {
        None
    }
}
