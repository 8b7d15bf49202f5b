//! The commands that bots have.

use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization;

use crate::chat::ChatState;
use crate::chat::erasable_text::ErasableText;
use crate::chat::operation::InvalidKey;
use crate::chat::operation::invalid::require;
use crate::log::{ErasableData, Index};

/// The most commands of the chat.
pub(super) const MAX_COMMANDS: usize = 1000;
const NAME_CHARS: usize = 32;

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

/// Takes a name as people type it, with or without its slash.
pub(super) fn normalize_name(name: &mut String) -> Result<(), InvalidKey> {
    let typed = name.trim().nfkc().collect::<String>().to_lowercase();
    typed.strip_prefix('/').unwrap_or(&typed).clone_into(name);
    let is_word = name.chars().all(|sign| sign.is_alphanumeric() || matches!(sign, '-' | '_'));
    require(
        is_word && name.starts_with(char::is_alphanumeric) && name.chars().count() <= NAME_CHARS,
        "name",
        "uma palavra de até 32 letras, dígitos, hifens ou sublinhados",
        "a word of up to 32 letters, digits, hyphens or underscores",
    )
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
