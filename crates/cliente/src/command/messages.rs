//! The commands for single messages and threads.

use super::history::{OLDER, arguments, place};
use super::{Action, Command, MessageArgument, NONE, Takes};
use crate::emoji;
use crate::language::{Both, say};

/// What to do with a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum MessageAction {
    Edit(String),
    /// Put the command that edits it into the next line.
    Draft,
    Delete,
    React {
        emoji: String,
        remove: bool,
    },
    Pin {
        remove: bool,
    },
    Reply(String),
    /// Reply with the files that the rest of the line names.
    Upload(String),
    /// Save its files in this folder.
    Download(String),
    ShowThread,
    ShowLink,
    ShowContext,
    MarkRead,
}

pub(crate) const EDIT: Command = Command {
    words: &["editar", "edit"],
    usage: Both("[^ID] [TEXTO]", "[^ID] [TEXT]"),
    help: Both(
        "muda uma mensagem sua, ou a última; sem texto, traz o atual para a linha",
        "changes a message of yours, or the last; without a text, puts it into the line",
    ),
    fields: &[(NONE, Takes::Message), (NONE, Takes::Text)],
    run: |_, message, text| {
        let message = MessageArgument::parse(message).unwrap_or(MessageArgument::LastOwn);
        let action =
            if text.is_empty() { MessageAction::Draft } else { MessageAction::Edit(text.to_owned()) };
        Ok(Action::On(message, action))
    },
};

pub(super) const COMMANDS: &[Command] = &[
    EDIT,
    Command {
        words: &["responder", "reply"],
        usage: Both("^ID MENSAGEM", "^ID MESSAGE"),
        help: Both("responde no tópico de uma mensagem", "replies in the thread of a message"),
        // Without a name, a reply to a private message could end up in the channel.
        fields: &[
            (Both("Responder a (^ID)", "Reply to (^ID)"), Takes::Message),
            (Both("Mensagem", "Message"), Takes::Text),
        ],
        run: |_, message, text| {
            let message = MessageArgument::parse(message).ok_or_else(|| no_message(message))?;
            Ok(Action::On(message, MessageAction::Reply(text.to_owned())))
        },
    },
    Command {
        words: &["topico", "thread", "tópico"],
        usage: Both("[^ID]", "[^ID]"),
        help: Both("mostra uma mensagem e as respostas", "shows a message and its replies"),
        fields: &[(NONE, Takes::Message)],
        run: |_, message, _| on(message, MessageAction::ShowThread),
    },
    Command {
        words: &["reagir", "react"],
        usage: Both("[^ID] EMOJI", "[^ID] EMOJI"),
        help: Both("reage a uma mensagem, com 👍 ou :+1:", "reacts to a message, with 👍 or :+1:"),
        fields: &[(NONE, Takes::Message), (Both("Emoji", "Emoji"), Takes::Emoji)],
        run: |_, message, emoji| react(message, emoji, false),
    },
    Command {
        words: &["desreagir", "unreact"],
        usage: Both("[^ID] EMOJI", "[^ID] EMOJI"),
        help: Both("tira a sua reação", "takes your reaction back"),
        fields: &[(NONE, Takes::Message), (Both("Emoji", "Emoji"), Takes::Emoji)],
        run: |_, message, emoji| react(message, emoji, true),
    },
    Command {
        words: &["emoji"],
        usage: Both("PALAVRAS", "WORDS"),
        help: Both("procura entre todos os emoji, pelo nome em inglês", "searches all emoji by name"),
        fields: &[(Both("Procurar", "Search for"), Takes::Emoji)],
        run: |_, words, _| Ok(Action::Emoji(words.to_owned())),
    },
    Command {
        words: &["fixar", "pin"],
        usage: Both("[^ID]", "[^ID]"),
        help: Both("fixa uma mensagem na conversa", "pins a message to its conversation"),
        fields: &[(NONE, Takes::Message)],
        run: |_, message, _| on(message, MessageAction::Pin { remove: false }),
    },
    Command {
        words: &["desafixar", "unpin"],
        usage: Both("[^ID]", "[^ID]"),
        help: Both("solta uma mensagem fixada", "unpins a message"),
        fields: &[(NONE, Takes::Message)],
        run: |_, message, _| on(message, MessageAction::Pin { remove: true }),
    },
    Command {
        words: &["fixadas", "pins"],
        usage: Both("[CANAL|USUÁRIO]", "[CHANNEL|USER]"),
        help: Both("mostra as mensagens fixadas", "shows the pinned messages"),
        fields: &[(NONE, Takes::Conversation)],
        run: |_, of, _| Ok(Action::Pins(place(of))),
    },
    Command {
        words: &["link"],
        usage: Both("[^ID]", "[^ID]"),
        help: Both("mostra o link de uma mensagem", "shows the link of a message"),
        fields: &[(NONE, Takes::Message)],
        run: |_, message, _| on(message, MessageAction::ShowLink),
    },
    Command {
        words: &["abrir", "open"],
        usage: Both("LINK|^ID", "LINK|^ID"),
        help: Both("mostra uma mensagem entre as vizinhas", "shows a message among those around it"),
        fields: &[(Both("Link", "Link"), Takes::Name)],
        run: |_, link, _| {
            if link.starts_with('^') {
                return on(link, MessageAction::ShowContext);
            }
            // An address of the page ends with the link.
            Ok(Action::Open(link.rsplit('/').next().unwrap_or(link).to_owned()))
        },
    },
    Command {
        words: &["buscar", "search", "procurar", "pesquisar"],
        usage: Both("PALAVRAS|mais", "WORDS|more"),
        help: Both(
            "busca mensagens; aceita \"frase\", -palavra, OU, de:ana, em:#geral, antes:ontem, tem:link",
            "finds messages; takes \"a phrase\", -word, OR, from:ana, in:#geral, before:2026-12-31, has:link",
        ),
        fields: &[(Both("Buscar", "Search for"), Takes::Text)],
        run: |_, words, _| {
            Ok(Action::Search((![OLDER.0, OLDER.1].contains(&words)).then(|| words.to_owned())))
        },
    },
    Command {
        words: &["mensagens", "messages"],
        usage: Both("[CANAL|USUÁRIO] [mais] [N]", "[CHANNEL|USER] [more] [N]"),
        help: Both(
            "como o histórico num terminal: as mensagens como estão agora",
            "like the history at a terminal: the messages as they are now",
        ),
        fields: &[(NONE, Takes::History)],
        run: |_, rest, _| arguments(rest).map(Action::Messages),
    },
];

/// The action for the named message, or for the last one.
pub(super) fn on(message: &str, action: MessageAction) -> Result<Action, String> {
    let named =
        if message.is_empty() { Some(MessageArgument::Last) } else { MessageArgument::parse(message) };
    Ok(Action::On(named.ok_or_else(|| no_message(message))?, action))
}

pub(super) fn no_message(word: &str) -> String {
    say!(
        "\"{word}\" não é o nome de uma mensagem. Ele fica depois da hora, como ^c; só ^ é a última do canal.",
        "\"{word}\" does not name a message. Its name follows its time, like ^c; ^ alone is the last of the channel."
    )
}

fn react(message: &str, typed: &str, remove: bool) -> Result<Action, String> {
    // Only the chat knows its custom emoji.
    let custom = papo_markup::between_colons(typed).map(|_| typed);
    let emoji = emoji::parse(typed).or(custom).map(str::to_owned).ok_or_else(|| {
        say!(
            "\"{typed}\" não é um emoji. Para procurar: /emoji {typed}",
            "\"{typed}\" is not one emoji. To search: /emoji {typed}"
        )
    })?;
    on(message, MessageAction::React { emoji, remove })
}
