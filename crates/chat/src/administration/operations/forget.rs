use papo_protocol::Refusal;
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{ErasableData, Index, NameRef};
use papo_protocol::operation::DeleteAccount;

use crate::accounts::holders::Holder;
use crate::consequences::{Act, Consequences, Context};
use crate::ending::Ending;
use crate::operation::{ApplyContext, Rule};
use crate::{ChatState, accounts, channels, invitations, matching, programs};

fn deleted_user(request: &DeleteAccount, context: ApplyContext) -> Index {
    request.user.as_ref().map_or(context.author, |user| user.id(context.index))
}

impl Rule for DeleteAccount {
    fn erases(&self, chat: &ChatState, context: ApplyContext) -> Vec<ErasableData> {
        let user = deleted_user(self, context);
        // The entry that made a bot, or provisioned a person, has its name in a field. One that adopted an older name may have made a channel.
        let was_bot = chat.accounts.was_named_by_another(user);
        let of_bot = (was_bot && chat.channels.channel_names().is_deleted(user))
            .then_some(ErasableData::ChannelName(user));
        [ErasableData::Name(user)]
            .into_iter()
            .chain(of_bot)
            .chain(chat.accounts.password_data_to_erase(user))
            .collect()
    }

    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        let user = deleted_user(self, context);
        if chat.channels.is_guest(context.author) {
            context.require(user == context.author)?;
        }
        match chat.accounts.holder(user) {
            Holder::Person => {
                chat.accounts.user_names().require(&NameRef::ById(user), Refusal::NoSuchUser)?;
            }
            // The account of a hook is not listed.
            Holder::Bot | Holder::Hook => {}
            Holder::Handle => return Err(Refusal::NoSuchUser),
        }
        let is_allowed = user == context.author
            || programs::may_manage_bot(chat, context.author, user)
            || chat.accounts.is_admin(context.author) && !chat.accounts.is_safe_from_admins(user);
        // An import must not delete accounts of this chat.
        if !context.is_restored && (context.is_imported || !is_allowed) {
            return Err(Refusal::Denied);
        }
        if !context.is_restored && chat.cluster.rules().has_inheritance() && chat.accounts.is_last_admin(user)
        {
            return Err(Refusal::LastAdmin);
        }
        // They are deleted in their author's name.
        if !context.is_restored && chat.messages.is_deleting_messages_of(user) {
            return Err(Refusal::StillDeleting);
        }
        accounts::tell_of_leaving_admin(chat, context, user);
        matching::note_departure(chat, context, user);
        chat.end(Ending::AccountDeleted(user));
        invitations::end_links_held_by(chat, context, user);
        channels::pass_on_all(chat);
        Ok(())
    }
}

impl Consequences for DeleteAccount {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        Some(format!("the account {} was deleted", context.user_or_author(self.user.as_ref())))
    }

    fn audited_act(&self, context: Context<'_>) -> Option<Act> {
        Some(context.own_act(AuditAction::DeleteAccount))
    }
}
