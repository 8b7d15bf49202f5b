//! Socket Mode: `apps.connections.open`, and the WebSocket at the address that it returns.

mod connection;
mod directory;
mod envelopes;
mod escaping;
mod in_flight;
mod interactions;
mod pages;
mod retries;

use std::sync::Arc;
use std::time::{Duration, SystemTime};

use axum::body::Body;
use axum::http::request::Parts;
use axum::http::{Request, StatusCode};
use axum::response::Response;
use hyper::upgrade::OnUpgrade;
use hyper_util::rt::TokioIo;
use papo_client::Refusal;
use papo_client::operation::Listen;
use papo_client::query::LeaseSocket;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use tungstenite::handshake::server::create_response_with_body;

use self::connection::Connection;
use super::call::{Call, Caller};
use super::error::Error;
use super::names::Names;
use super::ticket_in;
use crate::admission::meter::Meter;
use crate::admission::problems::Problem;
use crate::admission::visit::Visitor;
use crate::admission::websocket::WebSocket;
use crate::feed::Bookmark;
use crate::routes::Web;
use crate::routes::refused::Refused;

/// The name of the WebSocket's path.
pub(super) const METHOD: &str = "apps.connections.socket";

/// For how long an address works. Proxies log it, and it opens the bot's events.
const TICKET_LIFETIME: Duration = Duration::from_mins(1);

/// Slack's clients send no token with the WebSocket.
#[derive(Serialize, Deserialize)]
struct Ticket {
    token: String,
    has_slack_ids: bool,
    /// Proxies may tell the scheme and the prefix differently for a WebSocket.
    root: String,
    /// Whether the program reports the result of each event, as `papo relay` does.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    explicit_ack: bool,
}

pub(super) async fn open(call: &Call<'_>) -> Result<Value, Error> {
    let lease = call.ask(LeaseSocket::new(0, true)).await;
    if lease.map_err(Error::naming(Refusal::NotABot, "not_allowed_token_type"))?.position.is_none() {
        call.submit(Listen::new(true).into(), None).await?;
    }
    let ticket = Ticket {
        token: call.token.clone(),
        has_slack_ids: call.has_slack_ids,
        root: call.root.clone(),
        explicit_ack: call.arguments.is_set("explicit_ack"),
    };
    let sealed = call.web.transfers.ticket_key.seal_for(METHOD, &ticket, SystemTime::now() + TICKET_LIFETIME);
    Ok(json!({ "url": call.address(&format!("api/{METHOD}?ticket={sealed}")).replacen("http", "ws", 1) }))
}

/// The ticket is the only proof, so any `Origin` will do. slack-go sends Slack's.
pub(super) async fn connect(web: &Web, visitor: Visitor, head: &Parts) -> Result<Response, Error> {
    let Ticket { token, has_slack_ids, root, explicit_ack } =
        ticket_in(web, head, METHOD).ok_or_else(|| {
            let english =
                "This address is wrong, or older than a minute. Request another with apps.connections.open.";
            let portuguese =
                "Este endereço está errado, ou tem mais de um minuto. Peça outro com apps.connections.open.";
            Error::new("expired_url", english, portuguese).with_status(StatusCode::UNAUTHORIZED)
        })?;
    let response = create_response_with_body(&Request::from_parts(head.clone(), ()), Body::empty);
    let (Some(upgrade), Ok(response)) = (head.extensions.get::<OnUpgrade>().cloned(), response) else {
        web.problems.report(Problem::WebsocketRequired, &head.headers);
        let english = "This address needs a WebSocket. A proxy may have dropped the header Upgrade.";
        let portuguese = "Este endereço pede um WebSocket. Um proxy pode ter tirado o cabeçalho Upgrade.";
        return Err(
            Error::new("websocket_required", english, portuguese).with_status(StatusCode::BAD_REQUEST)
        );
    };
    web.limits.admit_call(visitor.home, &token)?;
    let caller = Caller { web: Arc::clone(web), token, has_slack_ids, root };
    let known = caller.own_ids().await.map_err(|it| Error::from(it).with_status(StatusCode::UNAUTHORIZED))?;
    let names = Names::new(has_slack_ids, known);
    let place = web.limits.admit_stream(names.own())?;
    let (admitted, lease) = web.memory.admit_stream(visitor.home).ok_or_else(|| {
        web.problems.report(Problem::GatewayFull, &head.headers);
        Refused::gateway_full()
    })?;
    let meter = head.extensions.get::<Arc<Meter>>().cloned();
    let exit = web.limits.delay_exit();
    tokio::spawn(async move {
        let Ok(stream) = upgrade.await else { return };
        meter.iter().for_each(|meter| meter.start_for_bot());
        let socket = WebSocket::new(TokioIo::new(stream), &lease);
        let (bookmark, shifts) = Bookmark::new(caller.web.people.clone(), caller.token.clone());
        let connection = Connection::new(socket, caller, lease.clone(), explicit_ack);
        let serving = async {
            tokio::select! {
                () = connection.serve(shifts, names.app(names.own())) => {}
                () = lease.revoked() => {}
            }
        };
        tokio::join!(serving, bookmark.keep());
        drop((place, admitted, exit));
    });
    Ok(response)
}
