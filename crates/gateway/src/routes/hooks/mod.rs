//! Incoming webhooks, as Slack and Mattermost offer them: `POST /hooks/TOKEN` publishes a message in the hook's channel.
//! A delivery with a key, or in the format of Alertmanager, Grafana or GitHub, changes the message of that key instead.
//!
//! The path is a secret. Nothing here logs it or repeats it in an answer.

mod content;
mod delivery;
mod report;
mod wrong_tokens;

use axum::body::{Body, Bytes};
use axum::extract::State;
use axum::http::header::{ALLOW, RETRY_AFTER, USER_AGENT};
use axum::http::{HeaderMap, HeaderValue, Method, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::any;
use axum::{Extension, Router};
use papo_client::{Failure, Reason, Refusal};
use papo_protocol::HOOK_PREFIX;
use papo_protocol::wire::request::{self, Request};
use papo_senders::FormatError;
use papo_slack::PayloadError;
use papo_transport::Home;

use self::content::Content;
use self::delivery::Delivery;
pub(super) use self::wrong_tokens::WrongTokens;
use super::language::Language;
use super::{Web, status};
use crate::admission::body::{self, NO_MEMORY, Unread};
use crate::admission::visit::{Visit, Visitor};
use crate::memory::Lease;

const PATH: &str = "/hooks";
/// The hexadecimal digits of a token.
const DIGITS: usize = 40;
/// The most bytes of a body. A group of a thousand alerts fits.
const BODY: usize = 1024 * 1024;

/// Why a message was not stored, or may not have been.
enum Refused {
    Method,
    WrongToken,
    TooManyWrongTokens,
    Compressed,
    Unread(Unread),
    Payload(PayloadError),
    Format(FormatError),
    TooLongWithoutFile,
    TooLongWithKey,
    Chat(Failure),
}

pub(super) fn routes() -> Router<Web> {
    let paths = [PATH.to_owned(), format!("{PATH}/"), format!("{PATH}/{{*token}}")];
    paths.iter().fold(Router::new(), |router, path| router.route(path, any(serve)))
}

async fn serve(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    Extension(lease): Extension<Lease>,
    method: Method,
    uri: Uri,
    headers: HeaderMap,
    body: Body,
) -> Response {
    let token = uri.path().trim_start_matches(PATH).trim_matches('/');
    let outcome = match admit(&web, visitor.home, &method, token).await {
        Ok(()) => match body::read(body, BODY, &lease).await {
            Ok(body) => {
                // Mattermost also finds the form in the address.
                let query = uri.query().filter(|_| body.is_empty());
                let body = query.map_or(body, |query| query.to_owned().into());
                let root = Visit::new(web.exposure, &headers, &uri).root();
                deliver(&web, visitor.home, token, &headers, &root, body, &lease).await
            }
            Err(unread) => Err(Refused::Unread(unread)),
        },
        Err(refused) => {
            body::drain(body, &lease);
            Err(refused)
        }
    };
    match outcome {
        // Alertmanager and Grafana compare these two bytes.
        Ok(()) => "ok".into_response(),
        Err(refused) => refused.explain(&headers),
    }
}

/// Checks everything that needs no body, so that the body of a stranger is never kept.
async fn admit(web: &Web, home: Home, method: &Method, token: &str) -> Result<(), Refused> {
    if method != Method::POST {
        return Err(Refused::Method);
    }
    // A servidor would also accept a person's token or session, which do not belong in an address.
    if !is_hook_token(token) {
        return Err(wrong_token(web, home, token));
    }
    if !web.wrong_tokens.admit(home, token).await {
        return Err(Refused::TooManyWrongTokens);
    }
    web.limits.admit_call(home, token).map_err(Refused::Chat)?;
    if web.wrong_tokens.is_trusted(token) { Ok(()) } else { check_token(web, home, token).await }
}

async fn check_token(web: &Web, home: Home, token: &str) -> Result<(), Refused> {
    let features = Request { session: Some(token.to_owned()), ..Request::new(request::Body::Features) };
    match web.people.call(features).await.answer {
        Ok(_) => {
            web.wrong_tokens.trust(token);
            Ok(())
        }
        Err(failure) if failure.reason == Reason::InvalidSession => Err(wrong_token(web, home, token)),
        Err(failure) => Err(Refused::Chat(failure)),
    }
}

async fn deliver(
    web: &Web,
    home: Home,
    token: &str,
    headers: &HeaderMap,
    root: &str,
    body: Bytes,
    lease: &Lease,
) -> Result<(), Refused> {
    let head = headers.clone();
    let content = body::parse_in_turn(&web.memory, move || content::read(&head, body))
        .await
        .map_err(Refused::Chat)??;
    let delivered = match content {
        Content::Message(message, body) => {
            lease.set(body.len() + message.whole_text.as_ref().map_or(0, String::len));
            (Delivery { web, token, headers, root, body, message }).deliver().await
        }
        Content::Notice(notice) => report::send(web, token, &notice).await.map_err(Refused::Chat),
        Content::Ignored => report::count_call(web, token).await.map(drop).map_err(Refused::Chat),
        Content::Nothing => match report::count_call(web, token).await {
            Ok(true) => Ok(()),
            Ok(false) => Err(Refused::Payload(PayloadError::NoText)),
            Err(failure) => Err(Refused::Chat(failure)),
        },
    };
    match delivered {
        Ok(()) => {
            web.wrong_tokens.trust(token);
            Ok(())
        }
        Err(Refused::Chat(failure)) if failure.reason == Reason::InvalidSession => {
            Err(wrong_token(web, home, token))
        }
        Err(refused) => Err(refused),
    }
}

fn wrong_token(web: &Web, home: Home, token: &str) -> Refused {
    if web.wrong_tokens.count(home, token) { Refused::WrongToken } else { Refused::TooManyWrongTokens }
}

fn is_hook_token(token: &str) -> bool {
    let digits = token.strip_prefix(HOOK_PREFIX).unwrap_or_default();
    digits.len() == DIGITS && digits.bytes().all(|byte| byte.is_ascii_hexdigit())
}

impl Refused {
    fn explain(&self, headers: &HeaderMap) -> Response {
        let sentence = format!("{}\n", self.sentence(Language::of(headers)));
        let is_alertmanager =
            headers.get(USER_AGENT).is_some_and(|agent| agent.as_bytes().starts_with(b"Alertmanager/"));
        let status = match self.status() {
            // It retries after 5xx, but gives up after 429.
            StatusCode::TOO_MANY_REQUESTS if is_alertmanager => StatusCode::SERVICE_UNAVAILABLE,
            status => status,
        };
        let mut response = (status, sentence).into_response();
        let wait = if let Self::Chat(failure) = self { status::retry_seconds(failure) } else { 1 };
        let (name, value) = match status {
            StatusCode::METHOD_NOT_ALLOWED => (ALLOW, HeaderValue::from_static("POST")),
            StatusCode::TOO_MANY_REQUESTS | StatusCode::SERVICE_UNAVAILABLE => (RETRY_AFTER, wait.into()),
            _ => return response,
        };
        response.headers_mut().insert(name, value);
        response
    }

    fn status(&self) -> StatusCode {
        match self {
            Self::Method => StatusCode::METHOD_NOT_ALLOWED,
            Self::WrongToken => StatusCode::NOT_FOUND,
            Self::TooManyWrongTokens => StatusCode::TOO_MANY_REQUESTS,
            Self::Compressed => StatusCode::UNSUPPORTED_MEDIA_TYPE,
            Self::Unread(Unread::TooLarge) | Self::TooLongWithoutFile | Self::TooLongWithKey => {
                StatusCode::PAYLOAD_TOO_LARGE
            }
            Self::Unread(Unread::NoMemory) => StatusCode::SERVICE_UNAVAILABLE,
            Self::Unread(Unread::Broken) | Self::Payload(_) | Self::Format(_) => StatusCode::BAD_REQUEST,
            // As Slack answers.
            Self::Chat(failure) if failure.reason == Refusal::Archived.into() => StatusCode::GONE,
            // No sender retries after a conflict.
            Self::Chat(failure) if failure.reason == Refusal::ReportOvertaken.into() => {
                StatusCode::SERVICE_UNAVAILABLE
            }
            Self::Chat(failure) => status::of(failure.reason),
        }
    }

    fn sentence(&self, language: Language) -> String {
        let (english, portuguese) = match self {
            Self::Method => ("A hook accepts only POST.", "Um webhook só aceita POST."),
            Self::WrongToken => (
                "No hook has this token: it is mistyped or revoked, or its channel was deleted.",
                "Nenhum webhook tem este token: ele está errado ou foi revogado, ou o canal foi apagado.",
            ),
            Self::TooManyWrongTokens => (
                "Too many wrong tokens came from this address. Wait a second.",
                "Vieram tokens errados demais deste endereço. Espere um segundo.",
            ),
            Self::Compressed => (
                "The body cannot be decompressed. Use gzip or deflate, or send it without Content-Encoding.",
                "Não foi possível descomprimir o corpo. Use gzip ou deflate, ou envie sem Content-Encoding.",
            ),
            Self::Unread(Unread::TooLarge) => {
                ("The body is too large: the limit is 1 MiB.", "O corpo é grande demais: o máximo é 1 MiB.")
            }
            Self::TooLongWithoutFile => (
                "Nothing was posted. A text of over 128 KiB needs a file, but this chat has files turned off, has no room for them, or has not finished its upgrade.",
                "Nada foi publicado. Um texto de mais de 128 KiB precisa de um arquivo, mas este chat não aceita arquivos, não tem espaço para eles, ou não terminou a atualização.",
            ),
            Self::TooLongWithKey => (
                "Nothing was posted. A message with a `key` can have 8 KiB, and no file.",
                "Nada foi publicado. Uma mensagem com `key` pode ter 8 KiB, e nenhum arquivo.",
            ),
            Self::Unread(Unread::Broken) => ("The body is incomplete.", "O corpo chegou incompleto."),
            Self::Unread(Unread::NoMemory) => NO_MEMORY,
            Self::Payload(error) => return language.pick(error.to_string(), error.description()),
            Self::Format(error) => return language.pick(error.to_string(), error.description()),
            Self::Chat(failure) => match failure.reason {
                Reason::IdReused => (
                    "This Idempotency-Key or X-Gitea-Delivery was used for another message.",
                    "Este Idempotency-Key ou X-Gitea-Delivery já foi usado em outra mensagem.",
                ),
                Reason::Unknown if !failure.is_read_only() => (
                    "No majority of the servidores confirmed the message in time. It may still appear. Try again.",
                    "A maioria dos servidores não confirmou a mensagem a tempo. Ela ainda pode aparecer. Tente de novo.",
                ),
                _ => return language.explain(failure).to_owned(),
            },
        };
        language.pick(english, portuguese).to_owned()
    }
}
