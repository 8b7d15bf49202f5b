//! What the login page shows to somebody who has no session. Asking changes nothing.

use axum::Json;
use axum::extract::State;
use papo_client::query::{Greet, Greeting, QueryReply};
use papo_client::{Answer, Secret};
use papo_protocol::wire::request::{Body, Request};
use serde::Deserialize;
use tokio::time::timeout;

use super::sessions::GLANCE;
use crate::routes::Web;

/// The link is in the body, because proxies log addresses.
#[derive(Deserialize)]
pub(super) struct Visitor {
    invitation: Secret,
}

/// `POST /session/greeting`: greets somebody who has opened an invitation or a setup link.
pub(super) async fn serve(State(web): State<Web>, Json(visitor): Json<Visitor>) -> Json<Greeting> {
    Json(ask(&web, Some(visitor.invitation.reveal().to_owned())).await)
}

/// This only arranges the login form, so a chat that is too old or too slow to answer gets the plain one.
pub(super) async fn ask(web: &Web, link: Option<String>) -> Greeting {
    let request = Request::new(Body::read(Greet::new(link)));
    match timeout(GLANCE, web.people.call(request)).await.map(|reply| reply.answer) {
        Ok(Ok(Answer::Read(QueryReply::Greet(greeting)))) => *greeting,
        _ => Greeting::default(),
    }
}
