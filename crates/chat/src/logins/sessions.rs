//! Gives out sessions, and checks the session or the token of a request.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::{SessionClaims, SessionKind, TOKEN_PREFIX};

use crate::ChatState;
use crate::ending::{EndedSessions, Ending};
use crate::views::Change;

impl ChatState {
    /// Signs a session that authenticates `user` from `now` on; `None` if the name has no account, and before
    /// the cluster is founded. `id` is random, or that of the session that this one extends.
    pub fn sign_session(&self, user: &Name, now: WallTime, id: u64) -> Option<String> {
        let session = self.accounts.begin(self.user_names().find(user)?, now, id)?;
        Some(self.session_key()?.sign(&session))
    }

    /// Signs a session that ends at `until` at the latest.
    pub fn sign_session_until(&self, user: &Name, now: WallTime, id: u64, until: WallTime) -> Option<String> {
        let session = self.accounts.begin(self.user_names().find(user)?, now, id)?;
        Some(self.session_key()?.sign(&SessionClaims { until: until.min(session.until), ..session }))
    }

    /// Signs the session that the entry `login` gave a user without a password, if `is_proven` accepts another
    /// proof of it. That function gets the session key and the user's name. The session may have ended since.
    pub fn sign_session_if(
        &self,
        user: Index,
        login: Index,
        is_proven: impl FnOnce(&[u8], &Name) -> bool,
    ) -> Option<String> {
        let key = self.session_key().filter(|key| is_proven(key.secret(), &self.user_names().name(user)))?;
        Some(key.sign(&SessionClaims { user, valid_from: login, until: WallTime::NEVER, id: 0 }))
    }

    /// The entry that must be applied to decide whether that session is valid; `None` if it was not signed
    /// here.
    pub fn session_valid_from(&self, session: &str) -> Option<Index> {
        Some(self.session_key()?.read(session)?.valid_from)
    }

    /// Whether that session belongs to an account that was deleted.
    pub fn is_of_deleted_account(&self, session: &str) -> bool {
        self.deleted_owner(session).is_some()
    }

    /// The deleted account to which that session belongs.
    pub fn deleted_owner(&self, session: &str) -> Option<Index> {
        Some(self.session_key()?.read(session)?.user).filter(|user| self.user_names().is_deleted(*user))
    }

    /// Returns the content of a session or of an account's token, if it is valid. Takes the same time for any forged signature.
    pub fn verify_session(&self, session: &str, now: WallTime) -> Option<SessionClaims> {
        let claims = self.claims(session)?;
        let is_valid = if session.starts_with(TOKEN_PREFIX) {
            self.token(claims.id).is_some_and(|token| !self.is_token_paused(token, now))
        } else {
            self.is_session_valid(&claims, now)
        };
        (is_valid && !self.has_guest_ended(claims.user, now)).then_some(claims)
    }

    pub(crate) fn is_session_valid(&self, claims: &SessionClaims, now: WallTime) -> bool {
        self.accounts.is_valid(claims, now)
            && !self.accounts.was_ended(claims)
            && !self.is_session_turned_off(claims.user, claims.id)
    }

    /// Whether that session or token must be checked even where no session is needed, because it may see less than a stranger.
    pub fn is_restricted(&self, session: &str) -> bool {
        self.claims(session).is_some_and(|it| self.is_guest(it.user) || self.needs_second_factor(it.user))
    }

    /// How a session began, even if it has ended.
    pub fn session_kind(&self, session: &str) -> SessionKind {
        let claims = self.session_key().and_then(|key| key.read(session));
        claims.map_or(SessionKind::Program, |claims| SessionKind::of(claims.id))
    }

    /// Whether the chat's rules for passwords keep a session from reading.
    pub(crate) fn is_session_barred(&self, user: Index, session: u64) -> bool {
        self.is_session_turned_off(user, session)
            || self.needs_second_factor(user) && SessionKind::of(session) != SessionKind::SignOn
    }

    /// Ends all sessions of a user, with their streams and pushes.
    pub(crate) fn end_sessions_of(&mut self, user: Index, index: Index) {
        if self.is_removed(user) {
            return;
        }
        self.accounts.end_all(user, index);
        self.end(Ending::Sessions(user, EndedSessions::All));
        self.recheck_sessions(user, index);
    }

    /// Makes the open pages and streams of a user prove their sessions again.
    pub(super) fn recheck_sessions(&mut self, user: Index, index: Index) {
        self.replace_topics_of(user, index);
        self.note(Change::Barred { user });
    }

    /// The content of a token, or of a session that may have ended.
    fn claims(&self, session: &str) -> Option<SessionClaims> {
        if session.starts_with(TOKEN_PREFIX) {
            self.verify_token(session)
        } else {
            self.session_key()?.read(session)
        }
    }

    /// The name of the session's user.
    pub fn owner(&self, session: &SessionClaims) -> Name {
        self.user_names().name(session.user)
    }

    /// Whether the session belongs to that user, in any spelling of the name.
    pub fn owns(&self, user: &Name, session: &SessionClaims) -> bool {
        self.user_names().find(user) == Some(session.user)
    }
}
