use papo_protocol::log::{Index, NameRef, RequestId};
use papo_protocol::operation::Logout;
use papo_protocol::{Refusal, RequestKey};

use crate::consequences::{Act, Consequences, Context};
use crate::ending::{EndedSessions, Ending};
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, channels, timekeeping};

/// Whether an earlier attempt has done this logout. Its session has ended then, so the request cannot prove its author again.
pub fn is_repeated_logout(request: &Logout, chat: &ChatState, session: &str, id: &RequestId) -> bool {
    let Some(session) = chat.accounts.session_key().and_then(|key| key.read(session)) else { return false };
    let Some(earlier) = chat.recall(&RequestKey::of_user(session.user, id)) else { return false };
    // The id may be that of another request, so the sessions must really have ended.
    let has_ended = !chat.accounts.is_valid(&session, chat.time());
    let have_all_ended = chat.accounts.have_all_ended_since(session.user, earlier.index);
    has_ended && (!request.all || have_all_ended)
}

fn end_what_belongs_to_sessions(request: &Logout, chat: &mut ChatState, user: Index) {
    let ended = if request.all { EndedSessions::All } else { EndedSessions::One(request.session_id) };
    chat.end(Ending::Sessions(user, ended));
}

impl Rule for Logout {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        // A restore brings no sessions, but an earlier one may have brought their subscriptions, or the token.
        if context.is_restored {
            end_what_belongs_to_sessions(self, chat, context.author);
            return Ok(());
        }
        chat.accounts.user_names().require(&NameRef::ById(context.author), Refusal::NoSuchUser)?;
        chat.accounts.require_protected(context.author)?;
        if self.all {
            chat.accounts.end_all(context.author, context.index);
        } else {
            chat.accounts.end(
                context.author,
                self.session_id,
                timekeeping::erasing_time(chat),
                timekeeping::latest_time(chat),
            );
        }
        channels::replace_topics_of(chat, context.author, context.index);
        end_what_belongs_to_sessions(self, chat, context.author);
        Ok(())
    }
}

impl Consequences for Logout {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let ended = if self.all { "all their sessions" } else { "a session" };
        Some(format!("{} ended {ended}", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
