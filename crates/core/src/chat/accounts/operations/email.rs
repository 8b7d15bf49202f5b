use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::directory::is_same_address;
use crate::chat::accounts::notices::NoticeKind;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::operation::invalid::{InvalidKey, normalize_line, require};
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{Index, NameKind, NameRef, Text};

/// Sets or erases the e-mail address of an account. Everybody can erase their own. Anything else needs the right to invite that name,
/// because an address decides who gets an account.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetEmail {
    /// The account; the author's if absent.
    pub user: Option<NameRef>,
    /// The address. Without it, the present one is erased.
    pub email: Option<Text>,
}

impl SetEmail {
    /// Whether it could let somebody else into what that account holds.
    pub fn gives_away(&self, chat: &ChatState, user: Index) -> bool {
        match self.email.as_ref().and_then(Text::as_str) {
            Some(address) if is_same_address(address, chat.email(user)) => chat.has_suspended_address(user),
            address => chat.is_safe_from_admins(user) || address.is_some() && !chat.is_blank(user),
        }
    }
}

impl OperationHandler for SetEmail {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        check_address(&mut self.email)
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain(self.email.iter_mut().map(|email| Field::Text("email", email))).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        let address = self.email.as_ref().and_then(Text::as_str).unwrap_or_default();
        let effects = Effects::new().sets(Matter::Email.of_user(user)).to(address);
        // An address decides who gets an account.
        if user == author { effects } else { effects.allowed_by(Matter::Role.of_user(author)) }
    }
}

impl Rule for SetEmail {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.user.as_ref().map_or(context.author, |user| user.id(context.index));
        if user != context.author || user == OPERATOR || self.email.is_some() {
            chat.require_managed_person(context, &NameRef::ById(user))?;
        }
        context
            .require(context.author == OPERATOR || !(chat.is_shielded(user) && chat.is_claimable(user)))?;
        if user != context.author || self.email.is_some() {
            chat.overrule_traces(user, context.index);
            chat.accounts.twins.verified.remove(&user);
        }
        // The first address of an account that waits for its person is no news to them.
        if chat.has_had_email(user) || !chat.is_claimable(user) {
            chat.tell_owner(context, user, NoticeKind::AddressChanged);
        }
        chat.set_email(user, context.index, self.email.as_ref());
        if !chat.is_claimable(user) {
            chat.accounts.directory.email_setters.insert(user, context.author);
        }
        Ok(())
    }
}

pub(in crate::chat) fn check_address(email: &mut Option<Text>) -> Result<(), InvalidKey> {
    normalize_line(email);
    email.take_if(|email| email.is_empty());
    let is_valid = email.as_ref().and_then(Text::as_str).is_none_or(|email| {
        let has_parts =
            email.split_once('@').is_some_and(|(local, domain)| !local.is_empty() && !domain.is_empty());
        has_parts && email.len() <= 254 && !email.contains([' ', '<', '>'])
    });
    require(is_valid, "email", "um endereço como nome@example.org", "an address such as name@example.org")
}

impl Consequences for SetEmail {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        let user = self.user.as_ref().map_or(scene.context.author, |user| scene.id(user));
        let had_one = scene.chat.has_had_email(user) || !scene.chat.erased_traces(user).is_empty();
        had_one.then(|| {
            format!(
                "the e-mail address of {} was replaced or removed",
                scene.user_or_author(self.user.as_ref())
            )
        })
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        let edit = scene.unless_personal(scene.own_act(AuditAction::EditAccount));
        edit.or_else(|| scene.own_change(AuditAction::ChangeAddress))
    }
}
