use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::credentials::{AccountState, Role};
use crate::chat::consequences::{
    Act, AuditAction, AuditDetails, AuditSource, Consequences, Effects, Matter, Origin, Scene,
};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, OperationReply, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Name, NameRef, Text};

/// Logs in somebody whom a provider of single sign-on has identified to a gateway.
///
/// A known identity enters its account. A new one replaces that of the author's account if the request has a session, and otherwise
/// registers the author's name. It never enters an account only because the names are equal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct SingleSignOn {
    /// Whether the person is an administrator; `None` if the provider does not decide that.
    pub admin: Option<bool>,
    /// How long the session lasts.
    pub session_seconds: u32,
    /// The hash of issuer and subject. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub identity: String,
    /// The provider. The log does not get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub issuer: Option<Text>,
    /// The person's id at the provider. The log does not get it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub subject: Option<Text>,
}

/// Leaves out what the log does not get.
impl Hash for SingleSignOn {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.identity, self.admin).hash(state);
    }
}

impl SingleSignOn {
    /// The name on the wire.
    pub const WIRE_NAME: &str = "sso_login";

    /// The request, without what the servidor sets.
    pub fn new(issuer: &str, subject: &str, admin: Option<bool>, session_seconds: u32) -> Self {
        let (issuer, subject) = (Some(issuer.into()), Some(subject.into()));
        Self { admin, session_seconds, identity: String::new(), issuer, subject }
    }

    /// The value of [`SingleSignOn::identity`].
    pub fn identity_of(issuer: &str, subject: &str) -> String {
        let key = blake3::derive_key("papo identity", issuer.as_bytes());
        blake3::keyed_hash(&key, subject.as_bytes()).to_hex().to_string()
    }
}

impl OperationHandler for SingleSignOn {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: true,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let texts = [("issuer", &mut self.issuer), ("subject", &mut self.subject)];
        texts.into_iter().filter_map(|(key, text)| Some(Field::Text(key, text.as_mut()?))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let effects =
            Effects::new().introduces(Origin::SignOn, author).grants(Matter::Identity.of_user(author));
        match self.admin {
            Some(is_admin) => effects.switches(Matter::Role.of_user(author), is_admin),
            None => effects,
        }
    }

    fn audit_details(&self) -> AuditDetails {
        AuditDetails { admin: self.admin, source: Some(AuditSource::Provider), ..AuditDetails::default() }
    }
}

impl Rule for SingleSignOn {
    fn use_state(&mut self, _: &ChatState) {
        (self.issuer, self.subject) = (None, None);
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = context.author;
        let is_taken = match chat.logins.identities.get(&self.identity) {
            Some(known) => *known != user,
            None => !context.is_authenticated && (chat.is_held(user) || chat.user_names().is_listed(user)),
        };
        if is_taken && !context.is_restored {
            return Err(Refusal::UserExists);
        }
        context.require(user != 0 && !chat.is_removed(user))?;
        chat.require_unsuspended_login(context, user, &self.identity)?;
        chat.take_name_of_hooks(user);
        context.require(chat.is_person(user))?;
        if chat.logins.identities.get(&self.identity).is_none() {
            chat.logins.identities.remove_user(user);
        }
        let earlier = chat.logins.identities.get(&self.identity).copied();
        let admitted_beside = chat.logins.identities.admitted_beside(&self.identity);
        chat.remove_refused_logins(|refusal| refusal.identity == self.identity);
        chat.logins.identities.insert(self.identity.clone(), user);
        chat.note_sign_on(context, user);
        if !chat.accounts.is_protected(user) {
            chat.accounts.set_state(user, AccountState::Passwordless, context.index);
            chat.replace_topics_of(user, context.index);
        }
        match (self.admin, chat.accounts.role(user)) {
            (Some(true), Role::Member) if !chat.is_removed(user) && !chat.is_guest(user) => {
                chat.set_admin(user, true);
            }
            (Some(false), Role::Admin) => {
                chat.tell_of_leaving_admin(context, user);
                chat.set_admin(user, false);
            }
            _ => {}
        }
        // A restore leaves out the claim if this chat has a later address.
        if chat.is_unused(user) && chat.claim(user) {
            chat.join_default_channels(user);
        }
        if !chat.user_names().is_listed(user) {
            chat.join_default_channels(user);
            chat.list_user(user);
        }
        if let Some(other) = admitted_beside {
            chat.decide_twins(user, other, false);
        }
        // A backup may have another account for the same login.
        if let Some(other) = earlier {
            chat.decide_twins(user, other, true);
        }
        Ok(())
    }

    fn answer(&self, chat: &ChatState, author: &Name) -> OperationReply {
        OperationReply::welcome(chat, author)
    }
}

impl Consequences for SingleSignOn {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let user = scene.context.author;
        if self.admin == Some(false) && scene.chat.accounts.role(user) == Role::Admin {
            return Some(format!("{} was dismissed as an administrator", scene.author()));
        }
        let replaces = scene.chat.has_identity(user) && !scene.chat.is_known_identity(&self.identity);
        replaces.then(|| format!("{} replaced their identity of single sign-on", scene.author()))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let user = scene.context.author;
        let connects = scene.context.is_authenticated && !scene.chat.is_known_identity(&self.identity);
        match (self.admin, scene.chat.accounts.role(user)) {
            (Some(true), Role::Member) if !scene.chat.is_guest(user) => {
                Some(scene.own_act(AuditAction::Appoint))
            }
            (Some(false), Role::Admin) => Some(scene.own_act(AuditAction::Dismiss)),
            _ => scene.own_change(AuditAction::ConnectLogin).filter(|_| connects),
        }
    }
}
