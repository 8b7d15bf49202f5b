//! How far a sender is let in, by its key, the flags of the services and the chat's own rules.

use papo_chat::{ChatState, accounts, channels, descriptions};
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::NameKind;
use papo_protocol::operation::SetAdmission;
use papo_protocol::query::Query;
use papo_protocol::wire::envelope::Trust;
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Failure, NameHolder, Reason};
use papo_protocol::wire::request::{Access, Body, Registration, Sender};
use papo_protocol::{
    ConversationId, ConversationName, ConversationTopic, Operation, Refusal, RegistrationRule,
};

use crate::Received;

/// The way by which a request has come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Route {
    /// What the broker knows of the sender. `None` if an operator asks the servidor directly.
    pub trust: Option<Trust>,
    /// The servidor's `--registration`.
    pub flag: RegistrationRule,
}

impl Route {
    fn sender(self, chat: &ChatState) -> Sender {
        match self.trust {
            None => Sender::Operator,
            Some(Trust::Key) => Sender::Trusted,
            Some(Trust::OpenMode) => Sender::OpenClient,
            Some(Trust::ClientKey | Trust::NoKey) if accounts::admits_keyless(chat, self.flag) => {
                Sender::OpenClient
            }
            Some(Trust::ClientKey | Trust::NoKey | Trust::None | Trust::Gateway { .. }) => Sender::Client,
        }
    }

    fn registration(self, chat: &ChatState) -> Registration {
        // A gateway's key is held for everybody on the web.
        let is_stranger = self.is_gateway() || self.is_shut_out(chat);
        match chat.accounts.registration_rule(self.flag) {
            RegistrationRule::Auto if is_stranger && !accounts::is_open_to_newcomers(chat, self.flag) => {
                Registration::Invite
            }
            RegistrationRule::Auto | RegistrationRule::Open => Registration::Open,
            RegistrationRule::Invite => Registration::Invite,
            RegistrationRule::Closed => Registration::Closed,
        }
    }

    const fn is_gateway(self) -> bool {
        matches!(self.trust, Some(Trust::Gateway { .. }))
    }

    /// Whether the sender has no key, in a chat that does not admit such clients.
    fn is_shut_out(self, chat: &ChatState) -> bool {
        self.trust == Some(Trust::NoKey) && !accounts::admits_keyless(chat, self.flag)
    }

    /// What the broker's `--mode` says about clients without a key, if it says anything and that is known.
    pub const fn keyless_flag(self) -> Option<bool> {
        match self.trust {
            Some(Trust::OpenMode) => Some(true),
            Some(Trust::None) => Some(false),
            Some(Trust::Gateway { keyless }) => keyless,
            Some(Trust::Key | Trust::ClientKey | Trust::NoKey) | None => None,
        }
    }
}

impl Received {
    /// Notes the way by which it has come, and what its sender may do.
    pub fn arrive(&mut self, chat: &ChatState, route: Route) {
        self.route = Some(route);
        self.renew_access(chat);
    }

    /// Decides again what its sender may do. The chat may have closed since it arrived.
    pub fn renew_access(&mut self, chat: &ChatState) {
        let Some(route) = self.route else { return };
        let may_register = self.register || route.trust.is_none();
        self.access = Access {
            sender: route.sender(chat),
            registration: if may_register { route.registration(chat) } else { Registration::Closed },
            is_gateway: route.is_gateway(),
        };
    }

    /// The failure for that reason. A client without a key or a login is told how to get into a closed chat.
    pub fn failure(&self, chat: &ChatState, reason: Reason) -> Failure {
        let lacks_login =
            matches!(reason, Reason::InvalidSession | Reason::InvitationRequired | Reason::PasswordRequired);
        if lacks_login && self.session.is_none() && self.is_shut_out(chat) {
            Failure::closed_chat(self.service(), reason)
        } else {
            let taken_by = reason.is_taken_name().then(|| self.holder_of_wanted_name(chat)).flatten();
            Failure { taken_by, ..Failure::new(self.service(), reason) }
        }
    }

    fn holder_of_wanted_name(&self, chat: &ChatState) -> Option<NameHolder> {
        let (kind, name) = self.body.wanted_name()?;
        let operator = (self.access.sender == Sender::Operator).then_some(OPERATOR);
        descriptions::name_holder(chat, self.authenticated_user.or(operator), kind, &name)
    }

    /// Replaces a public topic by its pass, if the sender needs one and belongs to that conversation.
    pub fn give_pass(&self, chat: &ChatState, topic: &mut ConversationTopic) {
        if topic.secret.is_some() || !self.is_shut_out(chat) {
            return;
        }
        let user = channels::id_of(chat, NameKind::User, &self.author());
        let is_own = |of: &ConversationId| match *of {
            ConversationId::Channel(channel) => {
                user.is_some_and(|user| chat.channels.is_member(user, channel))
            }
            ConversationId::User(owner) => user == Some(owner),
        };
        if let Some(of) = conversation_of(chat, topic).filter(is_own) {
            *topic = channels::pass(chat, of);
        }
    }

    fn is_shut_out(&self, chat: &ChatState) -> bool {
        self.route.is_some_and(|route| route.is_shut_out(chat))
    }

    /// Whether the chat's rules, and not a flag, decide how far its sender is let in.
    pub(crate) fn depends_on_admission(&self) -> bool {
        matches!(self.route.and_then(|route| route.trust), Some(Trust::ClientKey | Trust::NoKey))
    }

    /// Whether its sender may register a name without a password. The owner's terminal may, also after the chat has closed.
    pub(crate) fn may_go_without_password(&self) -> bool {
        self.access.sender != Sender::Client
            || self.route.is_some_and(|it| it.trust == Some(Trust::ClientKey))
    }

    /// Refuses a write that the rules for getting in do not allow. The author is proven by now, if that is needed.
    pub(crate) fn limit_by_admission(&self, chat: &ChatState) -> Result<(), Reason> {
        let Body::Write(operation) = &self.body else { return Ok(()) };
        let needs_account =
            self.access.sender == Sender::OpenClient && self.access.registration != Registration::Open;
        if needs_account && self.authenticated_user.is_none() && !chat.accounts.is_taken(&self.author()) {
            return Err(Reason::InvitationRequired);
        }
        if let (Operation::SetAdmission(SetAdmission { registration, keyless, .. }), Some(route)) =
            (operation, self.route)
            && (registration.is_some() && route.flag != RegistrationRule::Auto
                || keyless.is_some() && route.keyless_flag().is_some())
        {
            return Err(Refusal::SetByOperator.into());
        }
        Ok(())
    }

    pub(crate) fn tell_flags(&self, query: &mut Query) {
        let Some(route) = self.route else { return };
        match query {
            Query::DescribeAdmission(describe) => {
                (describe.registration_flag, describe.keyless_flag) = (route.flag, route.keyless_flag());
            }
            Query::Greet(greet) => greet.registration_flag = route.flag,
            Query::Invitations(list) => list.registration_flag = route.flag,
            Query::NamedInvitations(list) => list.registration_flag = route.flag,
            _ => {}
        }
    }
}

/// The secret with which clients without a key get what is published under that topic, or an empty one if nobody has any. `None` if the
/// topic itself is enough.
pub fn required_pass(chat: &ChatState, flag: RegistrationRule, topic: &ConversationTopic) -> Option<String> {
    if topic.secret.is_some() || accounts::admits_keyless(chat, flag) {
        return None;
    }
    Some(conversation_of(chat, topic).and_then(|of| channels::pass(chat, of).secret).unwrap_or_default())
}

fn conversation_of(chat: &ChatState, topic: &ConversationTopic) -> Option<ConversationId> {
    let name = names::refer(topic.of.name()).ok()?;
    match topic.of {
        ConversationName::Channel(_) => {
            channels::id_of(chat, NameKind::Channel, &name).map(ConversationId::Channel)
        }
        ConversationName::User(_) => channels::id_of(chat, NameKind::User, &name).map(ConversationId::User),
    }
}
