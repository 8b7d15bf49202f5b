//! The four requests that Papo sends to LiveKit's room API.

use std::time::Duration;

use http::header::{AUTHORIZATION, CONTENT_TYPE};
use http::{Request, StatusCode};
use http_body_util::{BodyExt, Limited};
use papo_https::{Client, Options, causes};
use papo_protocol::CallParticipant;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};
use serde_json::{Value, json};

use crate::LiveKit;

/// A participant with two tracks takes about 2 KB.
const MAX_ANSWER_BYTES: usize = 16 << 20;
/// Each idle connection to a machine that has vanished costs one timeout, so they are not kept for long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(5);

/// Why a request has failed. It never quotes the answer, in which LiveKit repeats a refused token.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Error {
    /// There is no connection, or it broke.
    #[error("cannot be reached: {0}")]
    Unreachable(String),
    /// The answer did not come in time.
    #[error("does not answer in time")]
    Timeout,
    /// The token was refused.
    #[error("refuses the secret, or its clock is more than ten minutes off")]
    Refused,
    /// The answer has another status of failure.
    #[error("answers with the HTTP status {0}")]
    Status(u16),
    /// The answer is not what LiveKit sends.
    #[error("does not answer like LiveKit")]
    Malformed,
}

#[derive(Deserialize)]
struct RoomList {
    #[serde(default)]
    rooms: Vec<Room>,
}

#[derive(Deserialize)]
struct Room {
    name: String,
}

#[derive(Default, Deserialize)]
struct ParticipantList {
    #[serde(default)]
    participants: Vec<Participant>,
}

#[derive(Deserialize)]
struct Participant {
    identity: String,
    /// A name, or a number if the state has no name.
    #[serde(default)]
    state: Value,
}

/// A client without time limits. It never uses a proxy, because LiveKit is an internal service.
pub(crate) struct Api {
    server: LiveKit,
    client: Client,
}

impl Api {
    pub(crate) fn new(server: LiveKit) -> Self {
        let client = Client::without_tls(&Options::default().idle_timeout(IDLE_TIMEOUT));
        Self { server, client }
    }

    pub(crate) async fn room_names(&self) -> Result<Vec<String>, Error> {
        let list: RoomList = self.post("ListRooms", json!({"roomList": true}), json!({})).await?;
        Ok(list.rooms.into_iter().map(|room| room.name).collect())
    }

    pub(crate) async fn participants(&self, room: &str) -> Result<Vec<CallParticipant>, Error> {
        let answer = self.post("ListParticipants", admin_of(room), json!({"room": room})).await;
        let ParticipantList { participants } = allow_missing(answer)?;
        let convert = |Participant { identity, state }| CallParticipant::new(identity, state == "ACTIVE");
        Ok(participants.into_iter().map(convert).collect())
    }

    pub(crate) async fn remove(&self, room: &str, identity: &str) -> Result<(), Error> {
        let body = json!({"room": room, "identity": identity});
        let answer = self.post::<IgnoredAny>("RemoveParticipant", admin_of(room), body).await;
        allow_missing(answer.map(drop))
    }

    pub(crate) async fn close(&self, room: &str) -> Result<(), Error> {
        let grant = json!({"roomCreate": true});
        let answer = self.post::<IgnoredAny>("DeleteRoom", grant, json!({"room": room})).await;
        allow_missing(answer.map(drop))
    }

    async fn post<T: DeserializeOwned>(&self, method: &str, grant: Value, body: Value) -> Result<T, Error> {
        let token = self.server.token(json!({"video": grant}));
        let request = Request::post(format!("{}/twirp/livekit.RoomService/{method}", self.server))
            .header(AUTHORIZATION, format!("Bearer {token}"))
            .header(CONTENT_TYPE, "application/json")
            .body(body.to_string())
            .map_err(|error| Error::Unreachable(causes(&error)))?;
        let response = self.client.send(request, Duration::MAX).await;
        let response = response.map_err(|error| Error::Unreachable(error.to_string()))?;
        match response.status() {
            StatusCode::OK => {}
            StatusCode::UNAUTHORIZED => return Err(Error::Refused),
            status => return Err(Error::Status(status.as_u16())),
        }
        let answer = Limited::new(response.into_body(), MAX_ANSWER_BYTES).collect().await;
        let answer = answer.map_err(|error| Error::Unreachable(causes(&*error)))?;
        serde_json::from_slice(&answer.to_bytes()).map_err(|_| Error::Malformed)
    }
}

fn admin_of(room: &str) -> Value {
    json!({"room": room, "roomAdmin": true})
}

/// A room or a participant may have gone since it was listed.
fn allow_missing<T: Default>(answer: Result<T, Error>) -> Result<T, Error> {
    match answer {
        Err(Error::Status(404)) => Ok(T::default()),
        other => other,
    }
}
