//! The basic commands, which also work without `/`, and the actions of all commands.
//!
//! A new word here would change what scripts mean, so new commands go to the other tables.
//! `output/records.rs` defines what other users see of them.

use papo_client::operation::{
    Ban, DeleteAccount, DeleteMessage, InviteToChannel, Leave, LevelChoice, Logout, SendMessage,
    SendToChannel, SetSubject,
};
use papo_client::query::{About, Query, Users};
use papo_client::{ConversationName, Operation};
use papo_protocol::FileId;

use super::history::{HistoryArguments, ReadHistory, arguments, place};
use super::{Command, ConversationArgument, Here, MessageAction, MessageArgument, NONE, Takes};
use crate::language::{Both, say};

/// What a command does.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Carry out an operation. The text describes its failure.
    Do(Operation, Both),
    Login(String),
    /// Ask for a new password, and set it.
    SetPassword,
    /// Create a channel and enter it.
    Create {
        channel: String,
        private: bool,
    },
    /// Create an invitation to the chat, for this name or for any.
    Invite(Option<String>),
    /// Join a channel and make it the current one.
    Enter(String),
    /// Enter the private conversation with these users.
    Group(Vec<String>),
    Channels,
    People,
    /// Choose what notifies the user in a conversation.
    Notify(ConversationArgument, LevelChoice),
    /// Send a query, and show its reply.
    Query(Query),
    /// Show a conversation: to people as it is now, to scripts as a list of what happened.
    History(HistoryArguments),
    /// Show a conversation as it is now.
    Messages(HistoryArguments),
    /// Show the message with this link among its neighbours.
    Open(String),
    /// Search for this, or else continue the last search.
    Search(Option<String>),
    /// List what is new, or continue the last list.
    Activity {
        older: bool,
    },
    On(MessageArgument, MessageAction),
    /// Send the files that the rest of the line names, with its text.
    Upload(ConversationArgument, String),
    /// Save a file in this folder.
    Download(FileId, String),
    /// Stop the transfer with this number, or all.
    Cancel(Option<u32>),
    /// Make the file at this path the user's profile picture.
    SetPicture(String),
    Pins(ConversationArgument),
    MarkRead(ConversationArgument),
    Typing(ConversationArgument),
    /// Search all emoji for these words.
    Emoji(String),
    /// Read the latest messages of a conversation, and continue with them.
    Read {
        of: ConversationArgument,
        number: usize,
        /// Whether to read the messages before those shown last, instead of the newest.
        older: bool,
        /// Returns the next action, given the user's name and the messages.
        then: fn(&str, ReadHistory) -> Result<Self, String>,
    },
    Show(ReadHistory),
    Help(String),
    Quit,
}

pub(crate) const NOT_SENT: Both = Both("a mensagem não foi", "the message was not sent");

/// Handles names typed at the login prompt.
pub(crate) const LOGIN: Command = Command {
    words: &["login"],
    usage: Both("USUÁRIO|TOKEN", "USER|TOKEN"),
    help: Both("entra no chat com esse nome, ou com um token", "logs in with this name, or with a token"),
    fields: &[(Both("Usuário", "User"), Takes::User)],
    run: |_, user, _| Ok(Action::Login(user.to_owned())),
};

/// Handles lines that are not commands.
pub(crate) const TALK: Command = Command {
    words: &["dizer", "say"],
    usage: Both("MENSAGEM", "MESSAGE"),
    help: Both("diz no canal atual o que pareceria um comando", "sends a message that looks like a command"),
    fields: &[(Both("Mensagem", "Message"), Takes::Text)],
    run: |here, text, _| Ok(publish(here.channel()?, text)),
};

/// In the order in which the help lists them.
pub(super) const COMMANDS: &[Command] = &[
    LOGIN,
    Command {
        words: &["senha", "password"],
        usage: NONE,
        help: Both(
            "define a sua senha: com ela você entra de qualquer lugar",
            "sets your password: with it you can log in from anywhere",
        ),
        fields: &[],
        run: |_, _, _| Ok(Action::SetPassword),
    },
    Command {
        words: &["encerrar", "logout-everywhere"],
        usage: NONE,
        help: Both("encerra todas as suas sessões e os seus tokens", "ends all your sessions and tokens"),
        fields: &[],
        run: |_, _, _| {
            Ok(Action::Do(
                Logout { all: true, session_id: 0 }.into(),
                Both("as sessões não foram encerradas", "the sessions did not end"),
            ))
        },
    },
    Command {
        words: &["apagar-conta", "delete-account"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "apaga a sua conta para sempre; o que você disse fica, sem nome",
            "deletes your account for ever; your messages stay, without a name",
        ),
        fields: &[(
            Both(
                "Não há volta. As suas mensagens ficam, a menos que um administrador as apague antes. Para apagar a sua conta, digite o seu nome",
                "This cannot be undone. Your messages stay, unless an administrator deletes them first. To delete your account, type your name",
            ),
            Takes::User,
        )],
        run: |_, user, _| {
            Ok(Action::Do(
                DeleteAccount { user: Some(user.into()) }.into(),
                Both("nenhuma conta foi apagada", "no account was deleted"),
            ))
        },
    },
    Command {
        words: &["convite", "invitation"],
        usage: Both("[USUÁRIO]", "[USER]"),
        help: Both(
            "para quem administra: convida alguém, ou deixa escolher outra senha",
            "for administrators: invites somebody, or lets them choose a new password",
        ),
        fields: &[(NONE, Takes::User)],
        run: |_, user, _| Ok(Action::Invite(Some(user.to_owned()).filter(|user| !user.is_empty()))),
    },
    Command {
        words: &["desativar", "deactivate", "expulsar", "expel"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "para quem administra: desativa a conta de alguém",
            "for administrators: deactivates somebody's account",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |_, user, _| {
            Ok(Action::Do(
                Ban { channel: None, user: user.into() }.into(),
                Both("nenhuma conta foi desativada", "nobody was deactivated"),
            ))
        },
    },
    Command {
        words: &["listar", "users", "usuarios", "usuários"],
        usage: NONE,
        help: Both("mostra os usuários", "shows the users"),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Users {}.into())),
    },
    Command {
        words: &["canais", "channels"],
        usage: NONE,
        help: Both(
            "mostra os canais; ✓ marca os que você segue",
            "shows the channels; ✓ marks the ones you follow",
        ),
        fields: &[],
        run: |_, _, _| Ok(Action::Channels),
    },
    Command {
        words: &["quem", "who"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both("mostra quem está num canal, e o assunto", "shows who is in a channel, and its subject"),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| about(here, channel),
    },
    Command {
        words: &["canal", "channel"],
        usage: Both("CANAL", "CHANNEL"),
        help: Both(
            "entra num canal, e o cria se não existir",
            "enters a channel, and creates it if there is none",
        ),
        fields: &[(Both("Canal", "Channel"), Takes::NewChannel)],
        run: |_, channel, _| Ok(Action::Create { channel: channel.to_owned(), private: false }),
    },
    Command {
        words: &["privado", "private"],
        usage: Both("CANAL", "CHANNEL"),
        help: Both(
            "cria um canal só para quem você convidar, e entra nele",
            "creates a channel for invited people only, and enters it",
        ),
        fields: &[(Both("Canal", "Channel"), Takes::NewChannel)],
        run: |_, channel, _| Ok(Action::Create { channel: channel.to_owned(), private: true }),
    },
    Command {
        words: &["convidar", "invite"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "traz alguém para o canal atual, se ele for público ou seu",
            "invites somebody to the current channel, if it is public or yours",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |here, user, _| {
            let invite = InviteToChannel { channel: here.channel()?.into(), user: user.into() };
            Ok(Action::Do(invite.into(), Both("o convite não valeu", "nobody was invited")))
        },
    },
    Command {
        words: &["tirar", "remove"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "tira alguém do canal atual, se ele for seu",
            "removes somebody from the current channel, if it is yours",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |here, user, _| {
            let remove = Ban { channel: Some(here.channel()?.into()), user: user.into() };
            Ok(Action::Do(remove.into(), Both("ninguém saiu", "nobody was removed")))
        },
    },
    Command {
        words: &["entrar", "join"],
        usage: Both("CANAL", "CHANNEL"),
        help: Both(
            "entra num canal, e o que você escrever vai para lá",
            "joins a channel; what you write goes there",
        ),
        fields: &[(Both("Canal", "Channel"), Takes::Channel)],
        run: |_, channel, _| Ok(Action::Enter(channel.to_owned())),
    },
    Command {
        words: &["sair-do-canal", "leave"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both("deixa de seguir um canal, ou o atual", "stops following a channel, or the current one"),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| {
            let channel = here.channel_or(channel)?;
            Ok(Action::Do(
                Leave { channel: channel.into() }.into(),
                Both("não deu para sair do canal", "you could not leave the channel"),
            ))
        },
    },
    TALK,
    Command {
        words: &["publicar", "publish"],
        usage: Both("CANAL MENSAGEM", "CHANNEL MESSAGE"),
        help: Both("publica em qualquer canal", "publishes in any channel"),
        fields: &[(Both("Canal", "Channel"), Takes::Channel), (Both("Mensagem", "Message"), Takes::Text)],
        run: |_, channel, text| Ok(publish(channel, text)),
    },
    Command {
        words: &["msg"],
        usage: Both("USUÁRIO MENSAGEM", "USER MESSAGE"),
        help: Both("manda uma mensagem privada", "sends a private message"),
        fields: &[(Both("Para", "To"), Takes::User), (Both("Mensagem", "Message"), Takes::Text)],
        run: |_, user, text| Ok(Action::Do(SendMessage::new(user.into(), text.into()).into(), NOT_SENT)),
    },
    Command {
        words: &["assunto", "subject"],
        usage: Both("[TEXTO]", "[TEXT]"),
        help: Both(
            "mostra ou muda o assunto do canal atual; com -, tira o assunto",
            "shows or sets the subject of the current channel; - clears it",
        ),
        fields: &[(NONE, Takes::Text)],
        run: |here, text, _| {
            if text.is_empty() {
                return about(here, "");
            }
            let subject = Some(text).filter(|text| *text != "-").map(Into::into);
            Ok(Action::Do(
                SetSubject { channel: here.channel()?.into(), subject }.into(),
                Both("o assunto não mudou", "the subject did not change"),
            ))
        },
    },
    Command {
        words: &["apagar", "delete"],
        usage: Both("[CANAL|USUÁRIO|^ID]", "[CHANNEL|USER|^ID]"),
        help: Both(
            "apaga a sua última mensagem daqui, ou de lá; outra vez, a anterior",
            "deletes your last message here, or there; again, the one before it",
        ),
        fields: &[(NONE, Takes::Conversation)],
        run: |_, of, _| {
            if of.starts_with('^') {
                return super::messages::on(of, MessageAction::Delete);
            }
            Ok(Action::Read { of: place(of), number: DELETABLE, older: false, then: delete_last })
        },
    },
    Command {
        words: &["historico", "history", "histórico"],
        usage: Both("[CANAL|USUÁRIO] [mais] [N]", "[CHANNEL|USER] [more] [N]"),
        help: Both(
            "mostra as últimas N mensagens; com mais, as anteriores",
            "shows the last N messages; with more, the ones before",
        ),
        fields: &[(NONE, Takes::History)],
        run: |_, rest, _| arguments(rest).map(Action::History),
    },
    Command {
        words: &["ajuda", "help", "?"],
        usage: Both("[COMANDO]", "[COMMAND]"),
        help: Both("mostra isto", "shows this"),
        fields: &[(NONE, Takes::Command)],
        run: |_, about, _| Ok(Action::Help(about.to_owned())),
    },
    Command {
        words: &["sair", "quit", "exit"],
        usage: NONE,
        help: Both("sai do chat", "leaves the chat"),
        fields: &[],
        run: |_, _, _| Ok(Action::Quit),
    },
];

/// The number of latest messages among which the user's last one is searched.
const DELETABLE: usize = 1000;

fn delete_last(me: &str, page: ReadHistory) -> Result<Action, String> {
    let mine = page.messages.into_iter().rfind(|record| record.from == me && record.text().is_some());
    let target = mine
        .ok_or_else(|| {
            say!("Nas últimas mensagens não há nenhuma sua.", "None of the last messages is yours.")
        })?
        .index;
    // The servidor knows where the message is. The place is given for what the user is shown.
    let (channel, dst) = match page.of {
        ConversationName::Channel(channel) => (Some(channel.as_str().into()), None),
        ConversationName::User(user) => (None, Some(user.as_str().into())),
    };
    Ok(Action::Do(
        DeleteMessage { channel, dst, ..DeleteMessage::new(target) }.into(),
        Both("a mensagem não foi apagada", "the message was not deleted"),
    ))
}

fn about(here: &Here<'_>, channel: &str) -> Result<Action, String> {
    Ok(Action::Query(About::of(here.channel_or(channel)?).into()))
}

fn publish(channel: &str, text: &str) -> Action {
    Action::Do(SendToChannel::new(channel.into(), text.into()).into(), NOT_SENT)
}
