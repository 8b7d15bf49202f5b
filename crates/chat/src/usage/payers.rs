//! Whose quotas a write counts against.

use papo_protocol::Operation;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::{ConversationRef, Requester};

use crate::{ChatState, channels};

/// Stands for all clients without a login. Anybody can claim a name, and must not use up the quotas of its owner.
pub(super) const ANONYMOUS: Index = 0;

/// The account that pays for a write; `None` for an operator, and for a servidor's own work.
pub(super) fn payer_of(
    chat: &ChatState,
    author: Index,
    is_authenticated: bool,
    operation: &Operation,
) -> Option<Index> {
    let accounts = &chat.accounts;
    let user = match operation {
        Operation::ListDevice(device) => device.session.as_ref()?.user(),
        Operation::NoteFileText(text) => chat.files.owner_of_file(text.file)?,
        _ if is_authenticated => author,
        _ => match operation.facts().requester {
            Requester::Gateway => author,
            // The name of a client of the old system is all the proof that it has.
            _ if accounts.user_names().is_listed(author) && !accounts.is_protected(author) => author,
            Requester::Anybody | Requester::Named => return Some(ANONYMOUS),
            Requester::Authenticated
            | Requester::AuthenticatedOrOperator
            | Requester::Operator
            | Requester::Servidor => return None,
        },
    };
    if user == OPERATOR || accounts.user_names().is_deleted(user) {
        return None;
    }
    if !accounts.is_hook(user) {
        return Some(payer_for_bot(chat, user));
    }
    Some(payer_for_hook(chat, user, operation).unwrap_or(user))
}

/// The owner of a bot, if they pay for it. Otherwise the account itself.
pub(super) fn payer_for_bot(chat: &ChatState, user: Index) -> Index {
    chat.accounts.owner_of_bot(user).filter(|owner| pays_for_programs(chat, *owner)).unwrap_or(user)
}

/// A member cannot get more room by making bots and hooks. Those of an administrator have their own quotas, so that one of them that
/// runs wild stops no other.
fn pays_for_programs(chat: &ChatState, maker: Index) -> bool {
    !chat.accounts.administers(maker) && chat.accounts.user_names().has(maker)
}

/// The member who has made the newest hook of that name in the channel. Entries do not say which hook has posted, and a member who copies
/// the name of somebody else's hook must not use up that one's quotas.
fn payer_for_hook(chat: &ChatState, account: Index, operation: &Operation) -> Option<Index> {
    let channel = match (operation, operation.handler().conversation()) {
        (Operation::Report(report), _) => chat.programs.token(report.0.hook)?.channel()?,
        (_, Some(ConversationRef::Channel(channel))) => match channel.name() {
            Some(name) => channels::id_of(chat, NameKind::Channel, name)?,
            None => channel.id(0),
        },
        _ => return None,
    };
    let hooks = chat.channels.hooks_in(channel, account).filter_map(|id| chat.programs.token(id));
    let of_members = hooks.filter(|hook| pays_for_programs(chat, hook.author()));
    of_members.max_by_key(|hook| hook.entry).map(|hook| hook.author())
}

/// What the files take of the other accounts that share their quotas with this one.
pub fn file_bytes_of_relatives(chat: &ChatState, user: Index) -> u64 {
    let accounts = &chat.accounts;
    let owner = accounts.owner_of_bot(user).unwrap_or(user);
    if !pays_for_programs(chat, owner) {
        return 0;
    }
    let family = accounts.bots_of(owner).chain([owner]);
    family.filter(|other| *other != user).map(|other| chat.files.file_bytes_of(other)).sum()
}
