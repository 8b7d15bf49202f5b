//! The commands for whole conversations: what is unread, who is there, and what owners do with a channel.

use papo_client::operation::{
    ArchiveChannel, DeleteChannel, RenameChannel, TransferChannel, UnarchiveChannel,
};
use papo_client::query::{Directory, Presence, Unread};

use super::history::{OLDER, place};
use super::messages::on;
use super::{Action, Command, MessageAction, NONE, Takes, new_channel, retention, words};
use crate::language::{Both, say};

pub(super) const COMMANDS: &[Command] = &[
    Command {
        words: &["novas", "unread"],
        usage: NONE,
        help: Both("mostra o que você não leu, e as menções", "shows what you have not read, and mentions"),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Unread {}.into())),
    },
    Command {
        words: &["novidades", "activity"],
        usage: Both("[mais]", "[more]"),
        help: Both(
            "mostra suas menções, mensagens privadas, respostas e lembretes",
            "shows your mentions, private messages, replies and reminders",
        ),
        fields: &[(NONE, Takes::Text)],
        run: |_, word, _| {
            let older = [OLDER.0, OLDER.1].contains(&word);
            if older || word.is_empty() {
                Ok(Action::Activity { older })
            } else {
                Err(say!("Use /novidades ou /novidades mais.", "Use /activity or /activity more."))
            }
        },
    },
    Command {
        words: &["lido", "read"],
        usage: Both("[CANAL|USUÁRIO|^ID]", "[CHANNEL|USER|^ID]"),
        help: Both(
            "marca uma conversa como lida, toda ou até uma mensagem",
            "marks a conversation as read, all of it or up to a message",
        ),
        fields: &[(NONE, Takes::Conversation)],
        run: |_, of, _| {
            if of.starts_with('^') {
                on(of, MessageAction::MarkRead)
            } else {
                Ok(Action::MarkRead(place(of)))
            }
        },
    },
    Command {
        words: &["online"],
        usage: NONE,
        help: Both("mostra quem está online", "shows who is online"),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Presence::default().into())),
    },
    Command {
        words: &["digitando", "typing"],
        usage: Both("[CANAL|USUÁRIO]", "[CHANNEL|USER]"),
        help: Both(
            "para scripts: avisa que vem uma mensagem; um terminal avisa sozinho",
            "for scripts: announces a message; a terminal does so by itself",
        ),
        fields: &[(NONE, Takes::Conversation)],
        run: |_, of, _| Ok(Action::Typing(place(of))),
    },
    Command {
        words: &["conversas", "directory"],
        usage: NONE,
        help: Both(
            "mostra os canais com os assuntos, e os seus grupos",
            "shows the channels with their subjects, and your groups",
        ),
        fields: &[],
        run: |_, _, _| Ok(Action::Query(Directory::default().into())),
    },
    Command {
        words: &["grupo", "group"],
        usage: Both("USUÁRIO USUÁRIO…", "USER USER…"),
        help: Both(
            "entra na conversa privada com essas pessoas",
            "enters the private conversation with these people",
        ),
        fields: &[(Both("Usuários", "Users"), Takes::Users)],
        run: |_, users, _| Ok(Action::Group(words::split_names(users))),
    },
    Command {
        words: &["renomear", "rename"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "muda o nome do canal atual; o antigo continua valendo",
            "renames the current channel; its old name keeps working",
        ),
        fields: &[(Both("Novo nome", "New name"), Takes::Name)],
        run: |here, title, _| {
            let rename = RenameChannel::new(here.channel()?.into(), new_channel(title).into());
            Ok(Action::Do(rename.into(), Both("o nome não mudou", "the name did not change")))
        },
    },
    Command {
        words: &["arquivar", "archive"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both("deixa um canal só para leitura", "makes a channel read-only"),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| {
            let archive = ArchiveChannel { channel: here.channel_or(channel)?.into() };
            Ok(Action::Do(archive.into(), Both("o canal não foi arquivado", "the channel was not archived")))
        },
    },
    Command {
        words: &["desarquivar", "unarchive"],
        usage: Both("[CANAL]", "[CHANNEL]"),
        help: Both(
            "deixa escrever de novo num canal arquivado",
            "lets people write in an archived channel again",
        ),
        fields: &[(NONE, Takes::Channel)],
        run: |here, channel, _| {
            let unarchive = UnarchiveChannel { channel: here.channel_or(channel)?.into() };
            Ok(Action::Do(
                unarchive.into(),
                Both("o canal não foi desarquivado", "the channel was not unarchived"),
            ))
        },
    },
    Command {
        words: &["transferir", "transfer"],
        usage: Both("USUÁRIO", "USER"),
        help: Both(
            "passa o canal atual para outra pessoa",
            "hands the current channel over to somebody else",
        ),
        fields: &[(Both("Usuário", "User"), Takes::User)],
        run: |here, user, _| {
            let transfer = TransferChannel { channel: here.channel()?.into(), user: user.into() };
            Ok(Action::Do(
                transfer.into(),
                Both("o canal não foi transferido", "the channel was not handed over"),
            ))
        },
    },
    retention::OF_CHANNEL,
    retention::OF_CHAT,
    Command {
        words: &["apagar-canal", "delete-channel"],
        usage: Both("NOME", "NAME"),
        help: Both(
            "apaga o canal atual e as mensagens para sempre; repita o nome dele",
            "deletes the current channel and its messages for ever; repeat its name",
        ),
        fields: &[(
            Both(
                "Não há volta. Para apagar o canal atual, digite o nome dele",
                "This cannot be undone. To delete the current channel, type its name",
            ),
            Takes::Name,
        )],
        run: |here, typed, _| {
            let channel = here.channel()?;
            if !here.is_channel(typed) {
                return Err(say!(
                    "\"{typed}\" não é o nome do canal atual; nada foi apagado.",
                    "\"{typed}\" is not the name of the current channel; nothing was deleted."
                ));
            }
            let delete = DeleteChannel { channel: channel.into() };
            Ok(Action::Do(delete.into(), Both("o canal não foi apagado", "the channel was not deleted")))
        },
    },
];
