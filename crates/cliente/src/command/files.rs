//! The commands for files.

use papo_client::operation::SetAvatar;
use papo_protocol::FileId;

use super::history::place;
use super::messages::on;
use super::words::split_name;
use super::{Action, Command, ConversationArgument, MessageAction, NONE, Takes, split_word};
use crate::language::{Both, say};

pub(crate) const SAME_PICTURE: Both = Both("a sua foto não mudou", "your picture did not change");

pub(super) const COMMANDS: &[Command] = &[
    Command {
        words: &["enviar", "upload", "send"],
        usage: Both("[#CANAL|@USUÁRIO|^ID] ARQUIVO… [--] [TEXTO]", "[#CHANNEL|@USER|^ID] FILE… [--] [TEXT]"),
        help: Both(
            "envia arquivos como estão: uma foto guarda o local onde foi tirada",
            "sends files as they are: a photo keeps its location",
        ),
        fields: &[(Both("Arquivo", "File"), Takes::Files)],
        run: |_, line, _| upload(line),
    },
    Command {
        words: &["baixar", "download"],
        usage: Both("[^ID|LINK] [PASTA]", "[^ID|LINK] [FOLDER]"),
        help: Both(
            "salva os arquivos de uma mensagem, ou os últimos do canal; nunca sobrescreve",
            "saves the files of a message, or the channel's last ones; never overwrites",
        ),
        fields: &[(NONE, Takes::Path)],
        run: |_, line, _| download(line),
    },
    Command {
        words: &["cancelar", "cancel"],
        usage: Both("[NÚMERO]", "[NUMBER]"),
        help: Both("interrompe uma transferência, ou todas", "stops a transfer, or all of them"),
        fields: &[(NONE, Takes::Name)],
        run: |_, number, _| match number {
            "" => Ok(Action::Cancel(None)),
            number => number.parse().map(|number| Action::Cancel(Some(number))).map_err(|_| {
                say!(
                    "Isso não é o número de uma transferência. Para interromper todas: /cancelar",
                    "That is not the number of a transfer. To stop all of them: /cancel"
                )
            }),
        },
    },
    Command {
        words: &["foto", "avatar", "picture"],
        usage: Both("ARQUIVO|-", "FILE|-"),
        help: Both(
            "muda a sua foto de perfil, que guarda o local onde foi tirada; com -, tira a foto",
            "sets your profile picture, which keeps its location; - removes it",
        ),
        fields: &[(Both("Imagem", "Picture"), Takes::Path)],
        run: |_, path, _| {
            Ok(match path {
                "-" => Action::Do(SetAvatar { file: None }.into(), SAME_PICTURE),
                path => Action::SetPicture(path.to_owned()),
            })
        },
    },
];

fn upload(line: &str) -> Result<Action, String> {
    if !line.starts_with(['#', '@', '^']) {
        return Ok(Action::Upload(ConversationArgument::Here, line.to_owned()));
    }
    match split_name(line) {
        (_, "") => {
            Err(say!("Falta o arquivo: /enviar {line} ARQUIVO", "The file is missing: /upload {line} FILE"))
        }
        (message, files) if line.starts_with('^') => on(&message, MessageAction::Upload(files.to_owned())),
        (to, files) => Ok(Action::Upload(place(&to), files.to_owned())),
    }
}

fn download(line: &str) -> Result<Action, String> {
    let (word, folder) = split_word(line);
    if word.starts_with('^') {
        return on(word, MessageAction::Download(folder.to_owned()));
    }
    match linked_file(word) {
        Some(file) => Ok(Action::Download(file, folder.to_owned())),
        None if word.contains("/api/v1/") || word.starts_with("http") && word.contains("://") => Err(say!(
            "Esse não é o link de um arquivo do chat.",
            "That is not the link of a file in the chat."
        )),
        None => on("", MessageAction::Download(line.to_owned())),
    }
}

/// The file that a link or an id names. The link's host is ignored: files come from the chat of the session.
fn linked_file(word: &str) -> Option<FileId> {
    let id = word.rsplit_once("/api/v1/files/").map_or(word, |(_, id)| id);
    id.split('?').next()?.parse().ok()
}
