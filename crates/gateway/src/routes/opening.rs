//! Admits a browser's WebSocket, of a page or of a call.

use axum::body::Body;
use axum::extract::Request;
use axum::http::header::SEC_WEBSOCKET_KEY;
use axum::response::Response;
use hyper::upgrade::OnUpgrade;
use tungstenite::handshake::server::create_response_with_body;

use super::Web;
use crate::admission::limits::Place;
use crate::admission::problems::Problem;
use crate::admission::visit::Visitor;
use crate::memory::{Admitted, Lease};

/// A WebSocket for which the gateway has room.
pub(super) struct Opening {
    /// Gives the connection once `response` is sent.
    pub(super) upgrade: OnUpgrade,
    pub(super) response: Response,
    pub(super) admitted: Admitted,
    pub(super) lease: Lease,
    pub(super) place: Place,
}

impl Opening {
    pub(super) fn admit(web: &Web, visitor: Visitor, request: &mut Request) -> Result<Self, Problem> {
        let upgrade = request.extensions_mut().remove::<OnUpgrade>();
        let headers = request.headers();
        // First, so that a probe learns why a WebSocket was refused.
        let (admitted, lease, place) =
            take_place(web, visitor).inspect_err(|problem| web.problems.report(*problem, headers))?;
        let (Some(upgrade), Ok(response)) = (upgrade, create_response_with_body(request, Body::empty)) else {
            // A proxy that drops the upgrade still passes the key. Other requests are probes.
            if headers.contains_key(SEC_WEBSOCKET_KEY) {
                web.problems.report(Problem::WebsocketRequired, headers);
            }
            return Err(Problem::WebsocketRequired);
        };
        Ok(Self { upgrade, response, admitted, lease, place })
    }
}

fn take_place(web: &Web, visitor: Visitor) -> Result<(Admitted, Lease, Place), Problem> {
    let (admitted, lease) = web.memory.admit_page(visitor.home).ok_or(Problem::GatewayFull)?;
    Ok((admitted, lease, web.limits.take_place(visitor.home).ok_or(Problem::TooManyPages)?))
}
