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

impl ChatState {
    pub(super) fn remove_commands(&mut self, is_meant: impl Fn(&str, &Command) -> bool) {
        let removed = self.apps.commands.extract_if(.., |name, command| is_meant(name, command));
        self.erasures.extend(removed.map(|(_, command)| ErasableData::Text(command.description.set)));
    }

    /// Whether the user may run the commands of that bot, and press its buttons.
    pub(super) fn may_use_bot(&self, user: Index, bot: Index) -> bool {
        self.owner_of_bot(bot).is_some() && !self.is_removed(bot) && self.require_reach(user, bot).is_ok()
    }
}
