//! The `data` of requests, replies and publications as JSON, for the HTTP API. Keys and checks are those of the wire.

mod bounded;

use papo_core::chat::Record;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

pub use self::bounded::Bounds;
use crate::record::Flat;
use crate::reply::Reply;
use crate::request::{BadRequest, Request};
use crate::{Service, codec};

/// Reads a request from the keys of its `data`.
///
/// # Errors
/// Returns what a servidor would find wrong with it.
pub fn request(service: Service, data: &Map<String, Value>) -> Result<Request, BadRequest> {
    #[derive(Serialize)]
    struct Message<'a> {
        service: &'a str,
        data: &'a Map<String, Value>,
    }
    Request::decode(&codec::to_vec(&Message { service: service.as_str(), data }))
}

/// Returns the `data` of a reply.
pub fn reply(reply: &Reply) -> Value {
    #[derive(Deserialize)]
    struct Message {
        data: Value,
    }
    rmp_serde::from_slice::<Message>(&reply.encode()).expect("replies have only JSON's types").data
}

/// Returns a record as `history` and `sync` list it.
pub fn record(record: &Record) -> Value {
    serde_json::json!(Flat::new(record, None))
}
