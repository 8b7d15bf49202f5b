//! The commands that bots have.

use papo_protocol::log::{ErasableData, Index};
use serde::{Deserialize, Serialize};

use crate::ChatState;
use crate::erasable_text::ErasableText;

/// The page's own commands, and those with which people of other chats send their passwords.
const BUILT_IN: &str = "msg m dm pm w whisper tell query privmsg message call chamada me eu shrug join j entrar \
    leave part sair-do-canal topic subject assunto invite convidar search find buscar busca procurar pesquisar \
    help ajuda shortcuts say dizer poll enquete \
    password senha passwd pass login identify id auth register oper nickserv ns chanserv cs";

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Command {
    pub(super) bot: Index,
    pub(super) description: ErasableText,
}

pub(super) fn built_in() -> impl Iterator<Item = &'static str> {
    BUILT_IN.split(' ')
}

pub(super) fn remove_commands(chat: &mut ChatState, is_meant: impl Fn(&str, &Command) -> bool) {
    let removed = chat.apps.commands.extract_if(.., |name, command| is_meant(name, command));
    chat.erasures.extend(removed.map(|(_, command)| ErasableData::Text(command.description.set)));
}

/// Whether the user may run the commands of that bot, and press its buttons.
pub(super) fn may_use_bot(chat: &ChatState, user: Index, bot: Index) -> bool {
    chat.accounts.owner_of_bot(bot).is_some()
        && !chat.accounts.is_removed(bot)
        && chat.channels.require_reach(user, bot).is_ok()
}
