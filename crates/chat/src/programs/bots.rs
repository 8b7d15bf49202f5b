//! Who manages bots, hooks and tokens, and what becomes of the names of hooks.
//!
//! In the rules here, the author 0 is an operator: nobody else can request these operations without a name.

use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, NameRef};

use super::tokens::{Purpose, Token};
use crate::accounts::bots::Bot;
use crate::operation::ApplyContext;
use crate::{ChatState, channels};

/// Without an administrator, only an operator could make one, so then everybody with a password may.
pub(crate) fn may_create_bot(chat: &ChatState, user: Index) -> bool {
    let is_person =
        chat.accounts.is_person(user) && !chat.channels.is_guest(user) && chat.accounts.is_protected(user);
    user == OPERATOR || chat.accounts.is_admin(user) || is_person && !chat.accounts.has_admin()
}

pub(crate) fn may_manage_bot(chat: &ChatState, user: Index, bot: Index) -> bool {
    let Some(owner) = chat.accounts.owner_of_bot(bot) else { return false };
    user == OPERATOR || user == owner && !chat.channels.is_guest(user) || chat.accounts.is_admin(user)
}

pub(crate) fn may_manage_hooks(chat: &ChatState, user: Index, channel: Index) -> bool {
    if user == OPERATOR {
        chat.cluster.rules().lets_operators_manage_channels() || chat.channels.may_read(None, channel)
    } else {
        channels::may_moderate(chat, user, channel)
    }
}

/// Whether the token is listed for the user.
pub(crate) fn may_manage_token(chat: &ChatState, user: Index, token: &Token) -> bool {
    user == OPERATOR
        || match token.purpose {
            Purpose::Account(_) => token.user == user || may_manage_bot(chat, user, token.user),
            Purpose::Hook(channel) => may_manage_hooks(chat, user, channel),
        }
}

/// The bots that the user manages, the oldest first.
pub(crate) fn managed_bots(chat: &ChatState, user: Index) -> Vec<Index> {
    let mut bots: Vec<_> = if chat.accounts.administers(user) {
        chat.accounts.bots().collect()
    } else {
        chat.accounts.bots_of(user).collect()
    };
    bots.retain(|bot| may_manage_bot(chat, user, *bot));
    bots
}

/// The tokens of the user and of the bots that they manage, by their ids. An operator manages all tokens, also those of hooks.
pub(crate) fn managed_tokens(chat: &ChatState, user: Index) -> Vec<&Token> {
    if user == OPERATOR {
        return chat.programs.tokens().collect();
    }
    let accounts = managed_bots(chat, user).into_iter().chain([user]);
    let mut tokens = chat.programs.tokens_among(accounts.flat_map(|it| chat.programs.token_ids_of(it)));
    tokens.retain(|token| token.channel().is_none() && may_manage_token(chat, user, token));
    tokens
}

/// The tokens of the hooks that the user manages.
pub(crate) fn managed_hooks(chat: &ChatState, user: Index) -> Vec<&Token> {
    let mut hooks: Vec<_> = if chat.accounts.administers(user) {
        chat.programs.tokens_among(chat.channels.all_hook_ids())
    } else {
        channels::owned_by(chat, user).flat_map(|channel| super::hooks_of(chat, channel)).collect()
    };
    hooks.retain(|token| may_manage_token(chat, user, token));
    hooks
}

/// Gives a bot the name that the entry introduces, or one that nobody has registered. Returns its id.
pub(crate) fn add_bot(
    chat: &mut ChatState,
    context: ApplyContext,
    name: &NameRef,
    bot: Bot,
) -> Result<Index, Refusal> {
    let user = name.id(context.index);
    // Hooks may share an account.
    if bot == Bot::Hook && chat.accounts.is_hook(user) && chat.accounts.has(user) {
        return Ok(user);
    }
    chat.accounts.add_account(context, name, Some(bot))?;
    channels::replace_topics_of(chat, user, context.index);
    Ok(user)
}

/// Whether hooks had this name, and all of them have ended.
fn is_former_hook(chat: &ChatState, user: Index) -> bool {
    chat.cluster.rules().has_inheritance() && chat.accounts.is_hook(user) && !chat.channels.has_any_hook(user)
}

/// Lets anybody register a name whose hooks have ended. Their messages keep it.
pub(super) fn free_name_of_hooks(chat: &mut ChatState, user: Index) {
    if is_former_hook(chat, user) {
        chat.accounts.remove(user);
    }
}

/// Gives such a name to the person who registers it.
pub(crate) fn take_name_of_hooks(chat: &mut ChatState, user: Index) {
    if is_former_hook(chat, user) {
        chat.accounts.turn_hook_into_person(user);
        // Clients of the old system know only the public topic of a name.
        chat.channels.make_inbox_public(user);
    }
}

pub(crate) fn free_names_of_all_hooks(chat: &mut ChatState) {
    for user in chat.accounts.bots().collect::<Vec<_>>() {
        free_name_of_hooks(chat, user);
    }
}
