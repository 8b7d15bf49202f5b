//! The way into a call. Each request is checked anew, so the tokens that LiveKit gives a page open nothing.
//!
//! LiveKit cannot revoke a token, so its HTTP port is never published, and the gateway is the only way to it.

use std::sync::Arc;

use axum::Extension;
use axum::extract::{Path, Request, State};
use axum::http::request::Parts;
use axum::response::{IntoResponse, Response};
use hyper_util::rt::TokioIo;
use papo_client::query::{JoinCall, QueryReply};
use papo_client::{Answer, Failure, Reason, Refusal};
use papo_protocol::wire::request::Body;

use super::signalling::Signalling;
use super::turned_away::TurnedAway;
use super::upstream::Upstream;
use crate::admission::meter::Meter;
use crate::admission::problems::Problem;
use crate::admission::visit::Visitor;
use crate::admission::websocket::WebSocket;
use crate::memory::figures::SIGNALLING;
use crate::routes::Web;
use crate::routes::login::cookie::Cookies;
use crate::routes::login::sessions;
use crate::routes::opening::Opening;
use crate::routes::previews::proven;

/// The variable parts of the path.
#[derive(serde::Deserialize)]
pub(super) struct Target {
    /// The index of the call's message, or `test` for an administrator's test call.
    call: String,
    /// Tells the tabs of one session apart.
    tab: String,
}

impl Target {
    fn query(&self) -> Option<JoinCall> {
        let call = if self.call == "test" { None } else { Some(self.call.parse().ok()?) };
        Some(JoinCall::new(call, self.tab.parse().ok()?))
    }
}

/// Opens the WebSocket for a call's signalling.
pub(super) async fn open(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    Extension(meter): Extension<Arc<Meter>>,
    Path(target): Path<Target>,
    mut request: Request,
) -> Response {
    let Opening { upgrade, response, mut admitted, lease, place } =
        match Opening::admit(&web, visitor, &mut request) {
            Ok(opening) => opening,
            Err(problem) => return problem.into_response(),
        };
    let (head, _) = request.into_parts();
    // LiveKit answers first, because a refusal has no status once the WebSocket is open.
    let connecting = async {
        let (user, upstream) = admit(&web, visitor, &target, &head).await?;
        let permit = web.limits.admit_stream(&user)?;
        if !admitted.resize(SIGNALLING) {
            return Err(TurnedAway::from(Problem::GatewayFull));
        }
        Ok((permit, upstream.connect().await?))
    };
    let (permit, livekit) = match connecting.await {
        Ok(connected) => connected,
        Err(turned_away) => return turned_away.respond(&web, &head.headers),
    };
    tokio::spawn(async move {
        let _places = (place, permit, admitted);
        let Ok(stream) = upgrade.await else { return };
        meter.start();
        let browser = WebSocket::new(TokioIo::new(stream), &lease);
        tokio::select! {
            () = Signalling::new(browser, livekit, &lease).run(&web, &lease) => {}
            () = lease.revoked() => {}
        }
    });
    response
}

/// Tells the library why its WebSocket was refused, which a browser hides from it.
pub(super) async fn validate(
    State(web): State<Web>,
    Extension(visitor): Extension<Visitor>,
    Path(target): Path<Target>,
    head: Parts,
) -> Response {
    let validating = async {
        let (_, upstream) = admit(&web, visitor, &target, &head).await?;
        upstream.validate().await
    };
    match validating.await {
        Ok(()) => "success".into_response(),
        Err(turned_away) => turned_away.respond(&web, &head.headers),
    }
}

/// Asks the chat whether the cookie's session may join. Returns its user, and the request for LiveKit.
async fn admit<'a>(
    web: &'a Web,
    visitor: Visitor,
    target: &Target,
    head: &'a Parts,
) -> Result<(String, Upstream<'a>), TurnedAway> {
    let calls = web.calls.as_ref().ok_or_else(|| Failure::new(None, Refusal::NoCalls.into()))?;
    let query = target.query().ok_or_else(|| {
        TurnedAway::bad_request(
            "The path needs the index of a call or `test`, and then the number of a tab.",
            "O caminho pede o índice de uma chamada ou `test`, e depois o número de uma aba.",
        )
    })?;
    let proof = sessions::proof(web, &Cookies::read(&head.headers)).await.map_err(|refused| refused.0)?;
    web.limits.admit_call(visitor.home, &proof.token)?;
    let reply = web.people.call(proven(Body::read(query), &proof.token)).await;
    let Answer::Read(QueryReply::JoinCall(admission)) = reply.answer? else {
        return Err(Failure::new(None, Reason::Unavailable).into());
    };
    let token = calls.livekit.join_token(&admission.room, &admission.identity, &admission.user);
    Ok((admission.user, Upstream::new(calls.livekit.authority(), token, head)))
}
