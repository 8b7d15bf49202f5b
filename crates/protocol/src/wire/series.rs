//! A series: several requests of an import in one, which take effect in their order.
//!
//! The reply has a number for each of the first requests: its index in the log, or 0 if it was refused. The others may or
//! may not have taken effect. Why a request was refused or left out is told when it is sent by itself.
//!
//! An importer follows these rules:
//!
//! * Separate requests may overtake each other, so it sends them in a series to keep their order.
//! * Servidores remember only the request ids of the last 262,144 imported records. So it first reads the chat with `export`, and
//!   sends only the records that the chat lacks. Each has `known`, the index up to which it has read.
//! * After the reason `behind`, it reads further and tries again. That also happens if an account or a channel was deleted after
//!   `known`.
//! * `export` returns the records of deleted channels separately, in `remnants` and `remnant_provenance`. They have neither texts
//!   nor the channels' names.
//! * A program that copies the chat must fail at a service that it does not know, because its copy would be incomplete.

use serde::{Deserialize, Serialize, Serializer};

use crate::clock::{Lamport, WallTime};
use crate::log::Index;
use crate::wire::Service;
use crate::wire::limits::{Limits, REQUEST_BYTES};
use crate::wire::message::{self, Opened};
use crate::wire::request::Request;

/// The most requests in a series.
const MOST: usize = 512;
/// Room for the keys around the requests.
const FRAME_BYTES: usize = 128;
/// The most that is written before each request.
const HEAD_BYTES: usize = 5;

struct Bytes(Vec<u8>);

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

#[derive(Serialize, Deserialize)]
struct Series<T> {
    series: Vec<T>,
}

/// Encodes as many of the first requests as fit into one.
pub fn encode(requests: &[Request]) -> Vec<u8> {
    let mut bytes = FRAME_BYTES;
    let fitting = requests.iter().take(MOST).map(Request::encode).take_while(|request| {
        bytes += HEAD_BYTES + request.len();
        bytes <= REQUEST_BYTES
    });
    let series = Series { series: fitting.map(Bytes).collect() };
    message::write(Service::IMPORT.as_str(), &series, WallTime::UNIX_EPOCH, Lamport::default())
}

/// Returns the encoded requests, or `None` if the payload is not a series.
pub fn decode(payload: &[u8]) -> Option<Vec<&[u8]>> {
    read(payload)
}

/// Encodes the reply to a series.
pub fn encode_reply(indices: &[Index], time: WallTime, clock: Lamport) -> Vec<u8> {
    #[derive(Serialize)]
    struct Reply<'a> {
        status: &'a str,
        series: &'a [Index],
    }
    message::write(Service::IMPORT.as_str(), &Reply { status: "OK", series: indices }, time, clock)
}

/// Returns the indices in a reply. An error has none.
pub fn decode_reply(payload: &[u8]) -> Vec<Index> {
    read(payload).unwrap_or_default()
}

fn read<'a, T: Deserialize<'a>>(payload: &'a [u8]) -> Option<Vec<T>> {
    let opened = Opened::open(payload, &Limits::REQUEST).ok()?;
    let Series { series } = opened.read().ok()?;
    (opened.service == Service::IMPORT.as_str()).then_some(series)
}
