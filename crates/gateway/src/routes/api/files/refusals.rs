//! Why a transfer is refused, in sentences that say what to do.

use std::time::Duration;

use axum::http::StatusCode;
use papo_client::query::StorageInfo;
use papo_client::{Failure, Reason, Refusal};
use papo_protocol::{CHUNK_BYTES, MAX_UNSENT};

use super::PART_BYTES;
use super::caller::Caller;
use crate::routes::Web;
use crate::routes::refused::Refused;

pub(super) fn refused(refusal: Refusal) -> Refused {
    Failure::new(None, refusal.into()).into()
}

/// Whether the chat has no room for the file, so that a retry cannot finish it.
pub(super) const fn is_limit(reason: Reason) -> bool {
    matches!(
        reason,
        Reason::Refused(
            Refusal::FileTooLarge
                | Refusal::AccountQuota
                | Refusal::ChatQuota
                | Refusal::NoRoom
                | Refusal::DiskQuota
                | Refusal::DiskFull
        )
    )
}

/// Like [`explain`], for the JSON routes.
pub(in crate::routes) async fn name_limit(web: &Web, bearer: &str, refused: Refused) -> Refused {
    explain(&Caller::new(&web.transfers.down, bearer), refused).await
}

/// Adds the number to a refusal that is caused by a limit. Those of servidores have none.
pub(super) async fn explain(caller: &Caller, refused: Refused) -> Refused {
    match refused.failure.reason {
        reason @ Reason::Refused(Refusal::TooManyUploads) => Refused::new(
            reason,
            format!(
                "This account has {MAX_UNSENT} uploads that are in no message. Send or cancel some first."
            ),
            format!("Esta conta tem {MAX_UNSENT} envios fora de mensagens. Envie ou cancele alguns antes."),
        ),
        Reason::Refused(refusal @ (Refusal::FileTooLarge | Refusal::AccountQuota | Refusal::ChatQuota)) => {
            caller.storage().await.ok().and_then(|storage| with_limit(refusal, &storage)).unwrap_or(refused)
        }
        _ => refused,
    }
}

fn with_limit(refusal: Refusal, storage: &StorageInfo) -> Option<Refused> {
    let (english, portuguese) = match refusal {
        Refusal::FileTooLarge if storage.max_file_size == 0 => {
            ("Files are turned off in this chat.".to_owned(), "Este chat não aceita arquivos.".to_owned())
        }
        Refusal::FileTooLarge => {
            let [most, maximo] = size(storage.max_file_size);
            (
                format!("The file is too large: the limit is {most}."),
                format!("O arquivo é grande demais: o máximo é {maximo}."),
            )
        }
        Refusal::AccountQuota => {
            let ([quota, cota], [used, usado]) = (size(storage.account_quota?), size(storage.account_used));
            (
                format!(
                    "The file exceeds your account's quota of {quota}; {used} are in use. Delete some files first."
                ),
                format!(
                    "O arquivo excede a cota de {cota} da sua conta, com {usado} em uso. Apague alguns arquivos antes."
                ),
            )
        }
        _ => {
            let ([quota, cota], [used, usado]) = (size(storage.chat_quota?), size(storage.chat_used));
            (
                format!("The file exceeds this chat's quota of {quota}; {used} are in use."),
                format!("O arquivo excede a cota de {cota} deste chat, com {usado} em uso."),
            )
        }
    };
    Some(Refused::new(refusal.into(), english, portuguese))
}

/// A size in English and in Portuguese. It is rounded down, so that a file of the size that a limit names always fits.
fn size(bytes: u64) -> [String; 2] {
    let unit =
        [(40, "TiB"), (30, "GiB"), (20, "MiB"), (10, "KiB")].into_iter().find(|(bits, _)| bytes >> bits > 0);
    let english = unit.map_or_else(
        || format!("{bytes} bytes"),
        |(bits, unit)| format!("{} {unit}", ((u128::from(bytes) * 10) >> bits) as f64 / 10.0),
    );
    let portuguese = english.replace('.', ",");
    [english, portuguese]
}

/// The key's first request has started an upload that does not exist any more.
pub(super) fn of_retry(refused: Refused) -> Refused {
    match refused.failure.reason {
        reason @ Reason::Refused(Refusal::NoSuchFile) => Refused::new(
            reason,
            "The upload with this Idempotency-Key was refused or deleted, or has expired. Use a new key.",
            "O envio com esta Idempotency-Key foi recusado, foi apagado ou venceu. Use outra chave.",
        ),
        _ => refused,
    }
}

pub(super) fn too_many_transfers() -> Refused {
    Refused::new(
        Reason::RateLimited,
        "Too many files are being transferred at once. Try again.",
        "Há arquivos demais sendo transferidos ao mesmo tempo. Tente de novo.",
    )
}

pub(super) fn not_logged_in() -> Refused {
    Refused::new(
        Reason::InvalidSession,
        "Log in to the web app first, or send the header `Authorization: Bearer TOKEN`.",
        "Entre antes no aplicativo web, ou envie o cabeçalho `Authorization: Bearer TOKEN`.",
    )
}

pub(super) fn foreign_page() -> Refused {
    Refused::new(
        Refusal::Denied.into(),
        "Pages of other sites may not send files here.",
        "Páginas de outros sites não podem enviar arquivos aqui.",
    )
}

pub(super) fn no_name() -> Refused {
    Refused::new(
        Reason::BadRequest,
        "The file needs a name: add `?name=NAME` to the address.",
        "O arquivo precisa de um nome: acrescente `?name=NOME` ao endereço.",
    )
}

pub(super) fn form() -> Refused {
    Refused::new(
        Reason::BadRequest,
        "The body must be the file itself, not a form. With curl, use `--data-binary @FILE` instead of `-F`.",
        "O corpo deve ser o próprio arquivo, não um formulário. No curl, use `--data-binary @ARQUIVO` em vez de `-F`.",
    )
    .with_status(StatusCode::UNSUPPORTED_MEDIA_TYPE)
}

pub(super) fn bad_offset() -> Refused {
    Refused::new(
        Reason::BadRequest,
        format!("A part needs `?offset=N`, where N is a multiple of {CHUNK_BYTES}."),
        format!("Uma parte precisa de `?offset=N`, sendo N um múltiplo de {CHUNK_BYTES}."),
    )
}

pub(super) fn part_too_large() -> Refused {
    Refused::new(
        Reason::BadRequest,
        format!("The part is too large: the limit is {PART_BYTES} bytes."),
        format!("A parte é grande demais: o máximo é {PART_BYTES} bytes."),
    )
    .with_status(StatusCode::PAYLOAD_TOO_LARGE)
}

pub(super) fn wrong_length(size: u64) -> Refused {
    Refused::new(
        Reason::BadRequest,
        format!("The part must have {PART_BYTES} bytes, or end where the file does, at {size}."),
        format!("A parte deve ter {PART_BYTES} bytes, ou terminar onde o arquivo termina, em {size}."),
    )
}

pub(super) fn other_length(size: u64) -> Refused {
    Refused::new(
        Reason::BadRequest,
        format!("The file does not have the {size} bytes that `length` announced."),
        format!("O arquivo não tem os {size} bytes que `length` anunciou."),
    )
}

pub(super) fn other_bytes() -> Refused {
    Refused::new(
        Reason::IdReused,
        "An earlier request has stored other bytes in this file. Start a new upload, with a new Idempotency-Key.",
        "Um pedido anterior gravou outros bytes neste arquivo. Comece outro envio, com outra Idempotency-Key.",
    )
}

pub(super) fn stalled(after: Duration) -> Refused {
    let seconds = after.as_secs();
    Refused::new(
        Reason::BadRequest,
        format!("Nothing of the file has arrived for {seconds} s."),
        format!("Nada do arquivo chegou durante {seconds} s."),
    )
    .with_status(StatusCode::REQUEST_TIMEOUT)
}

pub(super) fn beyond(size: u64) -> Refused {
    Refused::new(
        Reason::BadRequest,
        format!("The range lies beyond the file, which has {size} bytes."),
        format!("O intervalo fica além do arquivo, que tem {size} bytes."),
    )
    .with_status(StatusCode::RANGE_NOT_SATISFIABLE)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sizes_are_rounded_down() {
        assert_eq!(size(1000), ["1000 bytes", "1000 bytes"]);
        assert_eq!(size(100 << 20), ["100 MiB", "100 MiB"]);
        assert_eq!(size(5_000_000_000), ["4.6 GiB", "4,6 GiB"]);
    }
}
