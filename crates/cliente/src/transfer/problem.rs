//! Why a transfer failed.

use std::io::{self, ErrorKind};
use std::path::Path;

use papo_client::query::StorageInfo;
use papo_client::transfer::SourceChanged;
use papo_client::{Failure, Reason, Refusal};

use crate::language::{Both, say};
use crate::output::size;

/// A failure, for programs and for people.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Problem {
    /// One of the chat's reasons, or `io`, `not_a_file`, `protected` or `changed`.
    pub(crate) reason: &'static str,
    /// In the chosen language.
    pub(crate) text: String,
}

impl Problem {
    pub(crate) fn new(reason: &'static str, text: impl Into<String>) -> Self {
        Self { reason, text: text.into() }
    }

    /// Names the file or folder.
    pub(super) fn about(self, path: &Path) -> Self {
        Self { text: format!("{}: {}", path.display(), self.text), ..self }
    }

    pub(super) fn protected() -> Self {
        let text = say!(
            "as chaves, senhas e sessões do cliente e os arquivos do sistema ficam fora das transferências",
            "the client's keys, passwords and sessions, and the system's files, are kept out of transfers"
        );
        Self::new("protected", text)
    }

    pub(super) fn lost(names: &[String]) -> Self {
        let names = names.iter().map(|name| format!("{name:?}")).collect::<Vec<_>>().join(", ");
        let text = say!(
            "O chat perdeu {names}. Peça a quem enviou que envie de novo.",
            "The chat has lost {names}. Ask the sender for another copy."
        );
        Self::new(Refusal::FileLost.as_str(), text)
    }

    pub(super) fn io(path: &Path, error: &io::Error) -> Self {
        if error.get_ref().is_some_and(|cause| cause.is::<SourceChanged>()) {
            let text = say!(
                "o arquivo mudou durante o envio; tente de novo, ou envie uma cópia",
                "the file changed while it was sent; try again, or send a copy"
            );
            return Self::new("changed", text).about(path);
        }
        let text = match error.kind() {
            ErrorKind::NotFound => Both("não existe", "there is no such file or folder"),
            ErrorKind::NotADirectory => Both("não é uma pasta", "it is not a folder"),
            ErrorKind::PermissionDenied => Both("falta a permissão", "permission denied"),
            ErrorKind::ReadOnlyFilesystem => Both("o disco é só para leitura", "the disk is read-only"),
            ErrorKind::StorageFull | ErrorKind::QuotaExceeded => {
                Both("o disco está cheio", "the disk is full")
            }
            _ => return Self::new("io", error.to_string()).about(path),
        };
        Self::new("io", text.said()).about(path)
    }

    /// A failure of the chat, with the limit that caused it.
    pub(super) fn refused(failure: &Failure, storage: Option<&StorageInfo>) -> Self {
        let Failure { reason, description, english, .. } = failure;
        let limit = storage.and_then(|storage| limit(*reason, storage)).unwrap_or_default();
        Self::new(reason.as_str(), say!("{description} {limit}", "{english} {limit}").trim_end())
    }
}

fn limit(reason: Reason, storage: &StorageInfo) -> Option<String> {
    let Reason::Refused(refusal) = reason else { return None };
    let (limit, used) = match refusal {
        Refusal::FileTooLarge if storage.max_file_size == 0 => {
            return Some(say!("Este chat não aceita arquivos.", "This chat takes no files."));
        }
        Refusal::FileTooLarge => return Some(at_most(storage.max_file_size)),
        Refusal::AccountQuota => (size(storage.account_quota?), size(storage.account_used)),
        Refusal::ChatQuota => (size(storage.chat_quota?), size(storage.chat_used)),
        _ => return None,
    };
    Some(say!("O limite é {limit}, com {used} em uso.", "The limit is {limit}, of which {used} are used."))
}

pub(super) fn at_most(bytes: u64) -> String {
    let limit = size(bytes);
    say!("O limite é {limit}.", "The limit is {limit}.")
}
