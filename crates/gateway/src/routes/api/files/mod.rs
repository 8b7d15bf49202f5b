//! `/api/v1/files`: the bytes of files, for programs with a bearer and for pages with their cookie.
//!
//! Files are streamed, so memory depends neither on their size nor on the number of clients. Each transfer takes a place ([`Places`])
//! with a small buffer, and all share a few chunks on their way to the chat (`pipeline`) or from it (`pump`).

mod caller;
mod download;
mod form;
mod headers;
mod own_data;
mod pipeline;
mod pump;
mod refusals;
mod source;
mod ticket;
mod upload;
mod whole_text;
mod zip_stream;

use std::time::{Duration, SystemTime};

use axum::body::{Body, HttpBody};
use axum::http::header::{ACCEPT, AUTHORIZATION, CONNECTION};
use axum::http::request::Parts;
use axum::http::{HeaderValue, Method, Version};
use axum::response::Response;
use papo_client::query::FileState;
use papo_client::{Client, ClientSettings, Events, Handle, Reason, Refusal, StartError};
use papo_protocol::FileId;
use papo_protocol::wire::limits::SESSION_BYTES;
use papo_transport::ZmqContext;

use self::caller::Caller;
pub(in crate::routes) use self::refusals::name_limit;
pub(in crate::routes) use self::ticket::Ticket;
use self::ticket::TicketKey;
pub(super) use self::upload::PART_BYTES;
pub(in crate::routes) use self::whole_text::WholeText;
use crate::GatewaySettings;
use crate::admission::body;
use crate::admission::visit::{Visit, Visitor};
use crate::memory::{Lease, Memory, Place, Places};
use crate::routes::Web;
use crate::routes::credentials::bearer;
use crate::routes::language::Language;
use crate::routes::login::cookie::Cookies;
use crate::routes::refused::Refused;

/// The path for new files, and the beginning of each file's path.
pub(in crate::routes) const PATH: &str = "/api/v1/files";
/// The path for the download of an account's data.
pub(super) const OWN_DATA: &str = "/api/v1/own_data";
/// The beginning of the path to which the holder of a [`Ticket`] sends a file.
pub(in crate::routes) const TICKETS: &str = "/api/upload/";

/// A transfer gets its widest window only while each chunk takes less than this. On a slow line, the last chunks of that window
/// would time out and be sent twice.
const QUICK: Duration = Duration::from_millis(100);
/// How many sessions among a browser's cookies are tried. It has one for each chat on the same host.
const COOKIES: usize = 8;

/// What all transfers of one gateway share.
#[derive(Debug)]
pub(crate) struct Transfers {
    up: Handle,
    down: Handle,
    /// How long a client may send nothing.
    stall: Duration,
    pub(in crate::routes) ticket_key: TicketKey,
}

impl Transfers {
    /// Connects to the brokers once for each direction, so that no message waits behind a chunk or shares its rate limit. The
    /// connections end when the [`Events`] are dropped.
    pub(crate) fn start(
        context: &ZmqContext,
        settings: &GatewaySettings,
    ) -> Result<(Self, [Events; 2]), StartError> {
        let brokers = ClientSettings::new(&settings.broker, &[]);
        let (up, up_events) = Client::start(context, &brokers)?;
        let (down, down_events) = Client::start(context, &brokers)?;
        let transfers = Self {
            up,
            down,
            stall: settings.transfer_timeout,
            ticket_key: TicketKey::new(context.own_secret().as_deref()),
        };
        Ok((transfers, [up_events, down_events]))
    }

    /// Asks on the connection for uploads, whose answers reflect every chunk that this gateway has confirmed.
    pub(in crate::routes) async fn upload_state(
        &self,
        bearer: &str,
        file: FileId,
    ) -> Result<FileState, Refused> {
        Caller::new(&self.up, bearer).for_upload().state(file).await
    }
}

/// One request, with the way to the chat in its sender's name.
struct Transfer<'a> {
    transfers: &'a Transfers,
    memory: &'a Memory,
    visitor: Visitor,
    head: &'a Parts,
    caller: Caller,
}

impl Transfer<'_> {
    /// Waits for a place. That covers the transfer's memory, so from then on no other request can displace it.
    async fn take_place(&self, places: &Places, patience: Duration) -> Result<Place, Refused> {
        let place = places.take(self.caller.bearer(), self.visitor.home, patience).await;
        let place = place.ok_or_else(refusals::too_many_transfers)?;
        Lease::of(&self.head.extensions).set(0);
        Ok(place)
    }
}

/// Answers a request for [`PATH`], for a file below it, for [`OWN_DATA`], or with a ticket.
pub(super) async fn serve(web: &Web, visitor: Visitor, head: &Parts, mut body: Body) -> Response {
    let answer = route(web, visitor, head, &mut body).await;
    // People follow the links that the terminal and older clients show.
    let is_read_by_people =
        head.headers.get(ACCEPT).is_some_and(|it| it.as_bytes().starts_with(b"text/html"));
    let respond = if is_read_by_people { Refused::respond_in_text } else { Refused::respond };
    let mut response = answer.unwrap_or_else(|refused| respond(refused, Language::of(&head.headers)));
    if !response.status().is_success() && !body.is_end_stream() {
        // A client that waits for `100 Continue` never sends the body, so its next request would be taken for that.
        if head.version < Version::HTTP_2 {
            response.headers_mut().insert(CONNECTION, HeaderValue::from_static("close"));
        }
        body::drain_file(body, Lease::of(&head.extensions));
    }
    response
}

async fn route(web: &Web, visitor: Visitor, head: &Parts, body: &mut Body) -> Result<Response, Refused> {
    if let Some(sealed) = head.uri.path().strip_prefix(TICKETS) {
        return redeem(web, visitor, head, sealed, body).await;
    }
    let id = head.uri.path().strip_prefix(PATH).and_then(|rest| rest.strip_prefix('/'));
    let is_own_data = head.uri.path() == OWN_DATA;
    let is_upload = match (id, &head.method) {
        (_, &Method::GET) if is_own_data => false,
        _ if is_own_data => return Err(Refused::method("GET")),
        (None, &Method::POST) | (Some(_), &Method::PUT) => true,
        (Some(_), &Method::GET | &Method::HEAD) => false,
        (None, _) => return Err(Refused::method("POST")),
        (Some(_), _) => return Err(Refused::method("GET, HEAD, PUT")),
    };
    let caller = identify(web, visitor, head, is_upload).await?;
    let caller = if is_upload { caller.for_upload() } else { caller };
    let transfer = Transfer { transfers: &web.transfers, memory: &web.memory, visitor, head, caller };
    let file = id.map(|id| id.parse::<FileId>().map_err(|_| refusals::refused(Refusal::NoSuchFile)));
    let answer = match file.transpose()? {
        None if is_own_data => own_data::serve(&transfer).await,
        None => upload::whole(&transfer, body).await,
        Some(file) if is_upload => upload::part(&transfer, file, body).await,
        Some(file) => download::serve(&transfer, file).await,
    };
    match answer {
        Err(refused) => Err(refusals::explain(&transfer.caller, refused).await),
        answer => answer,
    }
}

async fn redeem(
    web: &Web,
    visitor: Visitor,
    head: &Parts,
    sealed: &str,
    body: &mut Body,
) -> Result<Response, Refused> {
    if ![Method::POST, Method::PUT].contains(&head.method) {
        return Err(Refused::method("POST, PUT"));
    }
    let ticket = web.transfers.ticket_key.open(sealed, SystemTime::now())?;
    web.limits.admit_transfer(visitor.home, &ticket.bearer)?;
    let caller = Caller::new(&web.transfers.up, &ticket.bearer).for_upload();
    let transfer = Transfer { transfers: &web.transfers, memory: &web.memory, visitor, head, caller };
    match upload::announced(&transfer, ticket.file, body).await {
        Err(refused) => Err(refusals::explain(&transfer.caller, refused).await),
        answer => answer,
    }
}

/// Finds the sender's bearer or session, and counts the request.
async fn identify(web: &Web, visitor: Visitor, head: &Parts, is_upload: bool) -> Result<Caller, Refused> {
    let client = if is_upload { &web.transfers.up } else { &web.transfers.down };
    let cookies = Cookies::read(&head.headers);
    let mut tokens = cookies.tokens();
    tokens.retain(|token| token.len() <= SESSION_BYTES && !token.starts_with("hook_"));
    tokens.truncate(COOKIES);
    match bearer(&head.headers) {
        Ok(bearer) => tokens = vec![bearer],
        Err(_) if tokens.is_empty() && !head.headers.contains_key(AUTHORIZATION) => {
            return Err(refusals::not_logged_in());
        }
        Err(refused) if tokens.is_empty() => return Err(refused),
        // A proxy's own login may fill `Authorization`.
        Err(_) => {
            let visit = Visit::new(web.exposure, &head.headers, &head.uri);
            if is_upload && (visit.is_foreign() || visit.may_be_rebound(&web.allowed_names)) {
                return Err(refusals::foreign_page());
            }
        }
    }
    let (last, others) = tokens.split_last().ok_or_else(refusals::not_logged_in)?;
    web.limits.admit_transfer(visitor.home, last)?;
    for token in others {
        let caller = Caller::new(client, token);
        match caller.storage().await {
            Err(refused) if refused.failure.reason == Reason::InvalidSession => {}
            known => return known.map(|_| caller),
        }
    }
    Ok(Caller::new(client, last))
}
