use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::accounts::holders::Holder;
use crate::chat::consequences::{Act, AuditAction, Consequences, Effects, Matter, Scene};
use crate::chat::ending::Ending;
use crate::chat::operation::{ApplyContext, Field, OperationHandler, Requester};
use crate::chat::operation::{OperationFacts, Rule};
use crate::chat::{ChatState, Refusal};
use crate::log::{ErasableData, Index, NameKind, NameRef};

/// Deletes an account: the author's own, that of their bot, or another user's if the author is an administrator.
///
/// The name is erased, and free again. A later user of the name gets a new id and inherits nothing. Messages
/// stay, under [a placeholder](crate::log::Name::DELETED_USER), unless `delete_messages` was sent before. The last
/// administrator must appoint another one first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct DeleteAccount {
    /// The user whose account is deleted; the author if absent.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<NameRef>,
}

impl DeleteAccount {
    fn deleted_user(&self, context: ApplyContext) -> Index {
        self.user.as_ref().map_or(context.author, |user| user.id(context.index))
    }
}

impl OperationHandler for DeleteAccount {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.user.as_mut().map(|user| Field::ExistingName(NameKind::User, "user", user)).into_iter().collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        let user = self.user.as_ref().unwrap_or(author);
        Effects::new().ends(Matter::Existence.of_user(user)).confidential()
    }
}

impl Rule for DeleteAccount {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        let user = self.deleted_user(context);
        // The entry that made a bot, or provisioned a person, has its name in a field. One that adopted an older name may have made a channel.
        let was_bot = chat.was_named_by_another(user);
        let of_bot =
            (was_bot && chat.channel_names().is_deleted(user)).then_some(ErasableData::ChannelName(user));
        [ErasableData::Name(user)]
            .into_iter()
            .chain(of_bot)
            .chain(chat.accounts.password_data_to_erase(user))
            .collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = self.deleted_user(context);
        if chat.is_guest(context.author) {
            context.require(user == context.author)?;
        }
        match chat.holder(user) {
            Holder::Person => chat.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?,
            // The account of a hook is not listed.
            Holder::Bot | Holder::Hook => {}
            Holder::Handle => return Err(Refusal::NoSuchUser),
        }
        let is_allowed = user == context.author
            || chat.may_manage_bot(context.author, user)
            || chat.accounts.is_admin(context.author) && !chat.is_safe_from_admins(user);
        // An import must not delete accounts of this chat.
        if !context.is_restored && (context.is_imported || !is_allowed) {
            return Err(Refusal::Denied);
        }
        if !context.is_restored && chat.rules().has_inheritance() && chat.is_last_admin(user) {
            return Err(Refusal::LastAdmin);
        }
        // They are deleted in their author's name.
        if !context.is_restored && chat.is_deleting_messages_of(user) {
            return Err(Refusal::StillDeleting);
        }
        chat.tell_of_leaving_admin(context, user);
        chat.note_departure(context, user);
        chat.end(Ending::AccountDeleted(user));
        chat.end_links_held_by(context, user);
        chat.pass_on_all();
        Ok(())
    }
}

impl Consequences for DeleteAccount {
    fn withdrawal(&self, scene: Scene<'_>) -> Option<String> {
        Some(format!("the account {} was deleted", scene.user_or_author(self.user.as_ref())))
    }

    fn audited_act(&self, scene: Scene<'_>) -> Option<Act> {
        Some(scene.own_act(AuditAction::DeleteAccount))
    }
}
