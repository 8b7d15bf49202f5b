//! The `data` of requests, replies and publications as JSON, for the HTTP API. Keys and checks are those of the wire.

mod bounded;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::Record;
use crate::codec::encode_named;

pub use self::bounded::Bounds;
use crate::wire::Service;
use crate::wire::record::Flat;
use crate::wire::reply::{Answer, HistoryPage, Reply, SyncPage};
use crate::wire::request::{BadRequest, Request};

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
    Request::decode(&encode_named(&Message { service: service.as_str(), data }))
}

/// Returns the `data` that a servidor gets of a request. `None` if it has bytes, which JSON lacks.
pub fn request_data(request: &Request) -> Option<Value> {
    data_of(&request.encode())
}

/// Returns the `data` of a reply.
pub fn reply(reply: &Reply) -> Value {
    let mut data = data_of(&reply.encode()).expect("replies have only JSON's types");
    if let Ok(Answer::History(HistoryPage { messages, .. }) | Answer::Sync(SyncPage { messages, .. })) =
        &reply.answer
    {
        for (position, message) in messages.iter().enumerate() {
            add_link(&mut data["messages"][position], &message.record);
        }
    }
    data
}

fn data_of(payload: &[u8]) -> Option<Value> {
    #[derive(Deserialize)]
    struct Message {
        data: Value,
    }
    Some(rmp_serde::from_slice::<Message>(payload).ok()?.data)
}

/// Returns a record as `history` and `sync` list it.
pub fn record(record: &Record) -> Value {
    let mut data = serde_json::json!(Flat::new(record, None));
    add_link(&mut data, record);
    data
}

fn add_link(data: &mut Value, record: &Record) {
    if record.operation.text().is_some() {
        data["link"] = record.link().into();
    }
}
