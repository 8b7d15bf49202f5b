//! Gives out sessions, and checks the session or the token of a request.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::{SessionClaims, SessionKind, TOKEN_PREFIX};

use crate::ending::{EndedSessions, Ending};
use crate::views::Change;
use crate::{ChatState, channels, credentials, programs};

/// Signs a session that authenticates `user` from `now` on; `None` if the name has no account, and before
/// the cluster is founded. `id` is random, or that of the session that this one extends.
pub fn sign_session(chat: &ChatState, user: &Name, now: WallTime, id: u64) -> Option<String> {
    let session = chat.accounts.begin(chat.accounts.user_names().find(user)?, now, id)?;
    Some(chat.accounts.session_key()?.sign(&session))
}

/// Signs a session that ends at `until` at the latest.
pub fn sign_session_until(
    chat: &ChatState,
    user: &Name,
    now: WallTime,
    id: u64,
    until: WallTime,
) -> Option<String> {
    let session = chat.accounts.begin(chat.accounts.user_names().find(user)?, now, id)?;
    Some(chat.accounts.session_key()?.sign(&SessionClaims { until: until.min(session.until), ..session }))
}

/// Signs the session that the entry `login` gave a user without a password, if `is_proven` accepts another
/// proof of it. That function gets the session key and the user's name. The session may have ended since.
pub fn sign_session_if(
    chat: &ChatState,
    user: Index,
    login: Index,
    is_proven: impl FnOnce(&[u8], &Name) -> bool,
) -> Option<String> {
    let key = chat
        .accounts
        .session_key()
        .filter(|key| is_proven(key.secret(), &chat.accounts.user_names().name(user)))?;
    Some(key.sign(&SessionClaims { user, valid_from: login, until: WallTime::NEVER, id: 0 }))
}

/// The entry that must be applied to decide whether that session is valid; `None` if it was not signed
/// here.
pub fn session_valid_from(chat: &ChatState, session: &str) -> Option<Index> {
    Some(chat.accounts.session_key()?.read(session)?.valid_from)
}

/// Whether that session belongs to an account that was deleted.
pub fn is_of_deleted_account(chat: &ChatState, session: &str) -> bool {
    deleted_owner(chat, session).is_some()
}

/// The deleted account to which that session belongs.
pub fn deleted_owner(chat: &ChatState, session: &str) -> Option<Index> {
    Some(chat.accounts.session_key()?.read(session)?.user)
        .filter(|user| chat.accounts.user_names().is_deleted(*user))
}

/// Returns the content of a session or of an account's token, if it is valid. Takes the same time for any forged signature.
pub fn verify_session(chat: &ChatState, session: &str, now: WallTime) -> Option<SessionClaims> {
    let claims = claims(chat, session)?;
    let is_valid = if session.starts_with(TOKEN_PREFIX) {
        chat.programs.token(claims.id).is_some_and(|token| !credentials::is_token_paused(chat, token, now))
    } else {
        is_session_valid(chat, &claims, now)
    };
    (is_valid && !chat.channels.has_guest_ended(claims.user, now)).then_some(claims)
}

pub(crate) fn is_session_valid(chat: &ChatState, claims: &SessionClaims, now: WallTime) -> bool {
    chat.accounts.is_valid(claims, now)
        && !chat.accounts.was_ended(claims)
        && !credentials::is_session_turned_off(chat, claims.user, claims.id)
}

/// Whether that is an expired session of single sign-on which must not be renewed, because somebody has ended it too.
pub fn is_ended_sign_on(chat: &ChatState, session: &str, now: WallTime) -> bool {
    claims(chat, session).is_some_and(|claims| {
        SessionKind::of(claims.id) == SessionKind::SignOn
            && claims.until <= now
            && !is_session_valid(chat, &SessionClaims { until: WallTime::NEVER, ..claims }, now)
    })
}

/// Whether that session or token must be checked even where no session is needed, because it may see less than a stranger.
pub fn is_restricted(chat: &ChatState, session: &str) -> bool {
    claims(chat, session)
        .is_some_and(|it| chat.channels.is_guest(it.user) || credentials::needs_second_factor(chat, it.user))
}

/// How a session began, even if it has ended.
pub fn session_kind(chat: &ChatState, session: &str) -> SessionKind {
    let claims = chat.accounts.session_key().and_then(|key| key.read(session));
    claims.map_or(SessionKind::Program, |claims| SessionKind::of(claims.id))
}

/// Whether the chat's rules for passwords keep a session from reading.
pub(crate) fn is_session_barred(chat: &ChatState, user: Index, session: u64) -> bool {
    credentials::is_session_turned_off(chat, user, session)
        || credentials::needs_second_factor(chat, user) && SessionKind::of(session) != SessionKind::SignOn
}

/// Ends all sessions of a user, with their streams and pushes.
pub(crate) fn end_sessions_of(chat: &mut ChatState, user: Index, index: Index) {
    if chat.accounts.is_removed(user) {
        return;
    }
    chat.accounts.end_all(user, index);
    chat.end(Ending::Sessions(user, EndedSessions::All));
    recheck_sessions(chat, user, index);
}

/// Makes the open pages and streams of a user prove their sessions again.
pub(super) fn recheck_sessions(chat: &mut ChatState, user: Index, index: Index) {
    channels::replace_topics_of(chat, user, index);
    chat.note(Change::Barred { user });
}

/// The content of a token, or of a session that may have ended.
fn claims(chat: &ChatState, session: &str) -> Option<SessionClaims> {
    if session.starts_with(TOKEN_PREFIX) {
        programs::verify_token(chat, session)
    } else {
        chat.accounts.session_key()?.read(session)
    }
}

/// The name of the session's user.
pub fn owner(chat: &ChatState, session: &SessionClaims) -> Name {
    chat.accounts.user_names().name(session.user)
}

/// Whether the session belongs to that user, in any spelling of the name.
pub fn owns(chat: &ChatState, user: &Name, session: &SessionClaims) -> bool {
    chat.accounts.user_names().find(user) == Some(session.user)
}
