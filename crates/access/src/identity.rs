//! The requests that decide who somebody is, or whose effect depends on that. The core says what must be written first.

use papo_chat::{
    ChatState, accounts, address_gives_away, administration, channels, invitations, is_repeated_status,
    limits_to_carry_over, missed_deactivation, traces_before_deleting, traces_before_erasing_address,
};
use papo_protocol::log::{Index, NameKind, NameRef, Text};
use papo_protocol::operation::{
    Ban, ConnectLogin, Deactivate, DeleteAccount, DirectoryStatus, Reinstate, SetEmail,
};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::Body;
use papo_protocol::{Operation, Refusal};

use crate::{Moment, PreliminaryWrite, Received, Step};

impl Received {
    pub(crate) fn identity_step(&mut self, chat: &ChatState, at: &Moment) -> Result<Option<Step>, Reason> {
        match &self.body {
            // A ban from one channel leaves the account as it is.
            Body::Write(Operation::Ban(Ban { channel: Some(_), .. })) => Ok(Some(self.ordinary_step(chat))),
            Body::Write(
                operation @ (Operation::Deactivate(_)
                | Operation::Ban(_)
                | Operation::SetDirectoryStatus(_)
                | Operation::SetEmail(_)
                | Operation::DeleteAccount(_)
                | Operation::ConnectLogin(_)
                | Operation::Reinstate(_)
                | Operation::KeepAccount(_)
                | Operation::DismissLogin(_)
                | Operation::SetTwin(_)),
            ) => self.change_identity(chat, at, operation).map(Some),
            _ => Ok(None),
        }
    }

    /// The author is proven by now.
    fn change_identity(&self, chat: &ChatState, at: &Moment, operation: &Operation) -> Result<Step, Reason> {
        // A retry gets its earlier answer, and must not deactivate a twin that was reactivated since.
        if self.is_retry(chat, self.authenticated_user) {
            return Ok(Step::Order);
        }
        let author = self.authenticated_user;
        // What is written first must not reach a namesake either.
        if let Some(expected) = &self.extras.expect {
            chat.require_expected(author.unwrap_or(0), operation, expected)?;
        }
        if let Operation::DeleteAccount(DeleteAccount { user }) = operation
            && let Some((by, user)) = author.zip(self.whose(chat, user.as_ref()))
            && let Some(revocation) = invitations::invitation_to_revoke(chat, by, user)
        {
            // People who delete their own account may have no right to revoke.
            return Ok(PreliminaryWrite::step(chat, author.filter(|_| by != user), revocation.into(), None));
        }
        let twin = |user| {
            administration::duplicate_to_deactivate(chat, author, id_of(chat, user)?).map(Operation::from)
        };
        let first = match operation {
            Operation::Deactivate(Deactivate { user }) => twin(user),
            Operation::Ban(Ban { user, .. })
                if !user.name().is_some_and(|name| accounts::is_admin(chat, name)) =>
            {
                twin(user)
            }
            Operation::SetDirectoryStatus(status) if is_repeated_status(status, chat, author)? => {
                return Ok(Step::Answer(self.done(chat, at)));
            }
            Operation::SetDirectoryStatus(status) if status.state != DirectoryStatus::Active => {
                twin(&status.user)
            }
            Operation::SetEmail(change) => self.before_address(chat, change)?,
            Operation::DeleteAccount(DeleteAccount { user }) if self.whose(chat, user.as_ref()) == author => {
                author.and_then(|user| traces_before_deleting(chat, user)).map(Operation::from)
            }
            Operation::SetTwin(twin) => missed_deactivation(twin, chat).map(Operation::from),
            Operation::ConnectLogin(ConnectLogin { user, .. })
            | Operation::Reinstate(Reinstate { user, .. }) => {
                self.require_right_to_connect(chat, user)?;
                None
            }
            Operation::KeepAccount(keep) => {
                self.require_right_to_connect(chat, &keep.user)?;
                self.require_right_to_invite(chat, id_of(chat, &keep.other))?;
                limits_to_carry_over(keep, chat).map(Operation::from)
            }
            // The others only need a state that is up to date.
            _ => None,
        };
        Ok(first.map_or(Step::Order, |write| PreliminaryWrite::step(chat, author, write, None)))
    }

    fn before_address(&self, chat: &ChatState, change: &SetEmail) -> Result<Option<Operation>, Refusal> {
        let Some(user) = self.whose(chat, change.user.as_ref()) else { return Ok(None) };
        let is_own = Some(user) == self.authenticated_user;
        if !is_own && address_gives_away(change, chat, user) {
            self.require_right_to_invite(chat, Some(user))?;
        }
        chat.accounts.require_unsuspended_address(user, change.email.as_ref().and_then(Text::as_str))?;
        let erases_own = is_own && change.email.is_none();
        Ok(traces_before_erasing_address(chat, user).filter(|_| erases_own).map(Operation::from))
    }

    fn require_right_to_connect(&self, chat: &ChatState, user: &NameRef) -> Result<(), Refusal> {
        let user = id_of(chat, user);
        self.require_right_to_invite(chat, user)?;
        // A new login for one's own account would outlast a token, or get around a code.
        let is_escape = self.has_token() || self.user_with_second_factor(chat).is_some();
        if is_escape && user == self.authenticated_user { Err(Refusal::Denied) } else { Ok(()) }
    }

    /// The account that an operation names, or else its author's.
    pub(crate) fn whose(&self, chat: &ChatState, user: Option<&NameRef>) -> Option<Index> {
        user.map_or(self.authenticated_user, |user| id_of(chat, user))
    }
}

fn id_of(chat: &ChatState, user: &NameRef) -> Option<Index> {
    channels::id_of(chat, NameKind::User, user.name()?)
}
