//! The format of messages between servidores: two frames, `[header, message]`, both in MessagePack.
//!
//! The first byte of the header is the version of the protocol. It stays 1: released builds drop everything else, greetings
//! included. So existing messages never change, and a new kind is sent only once the cluster version allows it.
//! Unreadable messages are counted and dropped: everything important is sent again or arrives by another path.
//!
//! The messages of [mending] begin with the byte 2 instead, and go only to servidores whose greeting shows that they know them.
//! [Copies of read markers](MarkerCopies) begin with the byte 3, and the [room](Room) on a disk with 4.

use papo_chat::replica::Message;
use papo_chat::{MarkerCopies, repair};
use papo_protocol::log::ClusterId;
use papo_protocol::voters::{DiskId, ServerId};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use thiserror::Error;

use crate::room::Room;

mod validate;

/// The version of the protocol that this release speaks.
pub(crate) const VERSION: u8 = 1;
/// The first byte of a message about chunks.
const MENDING: u8 = 2;
/// The first byte of a message with read markers.
const MARKERS: u8 = 3;
/// The first byte of a message about the room on a disk.
const ROOM: u8 = 4;

/// The sender of a message.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct Sender {
    /// Its name and disk.
    pub(crate) id: ServerId,
    /// The cluster that its log belongs to.
    pub(crate) cluster: Option<ClusterId>,
    /// Its addresses; only in greetings.
    pub(crate) address: Option<Address>,
}

/// The addresses of a servidor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Address {
    /// For messages to it, as `host:port`.
    pub(crate) peer: String,
    /// For the log that it publishes, as `host:port`.
    pub(crate) replication: String,
}

/// A decoded message and its sender.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct PeerMessage {
    pub(crate) sender: Sender,
    pub(crate) message: Message,
}

/// A message that cannot be read.
#[derive(Debug, Error)]
pub(crate) enum BadPeerMessage {
    #[error("{0} frames instead of 2")]
    Frames(usize),
    #[error("version {0} of the protocol between servidores is not known to this release")]
    Version(u8),
    #[error("not a message between servidores")]
    Malformed(#[from] papo_protocol::codec::DecodeError),
    #[error("a message between servidores that contradicts itself")]
    Unsound,
}

impl Sender {
    /// Encodes the header's frame.
    pub(crate) fn encode(&self) -> Vec<u8> {
        let mut header = vec![VERSION];
        rmp_serde::encode::write(&mut header, self).expect("writing to memory does not fail");
        header
    }
}

/// Encodes the message's frame.
pub(crate) fn encode(message: &Message) -> Vec<u8> {
    papo_protocol::codec::encode_message(message)
}

/// Decodes the two frames of a message.
pub(crate) fn decode(frames: &[Vec<u8>]) -> Result<PeerMessage, BadPeerMessage> {
    let [header, body] = frames else { return Err(BadPeerMessage::Frames(frames.len())) };
    match header.split_first() {
        Some((&VERSION, header)) => {
            let sender = papo_protocol::codec::decode(header)?;
            let message = papo_protocol::codec::decode_message(body)?;
            if validate::is_sound(&message) {
                Ok(PeerMessage { sender, message })
            } else {
                Err(BadPeerMessage::Unsound)
            }
        }
        other => Err(BadPeerMessage::Version(other.map_or(0, |(version, _)| *version))),
    }
}

/// Encodes both frames of a message about chunks.
pub(crate) fn encode_mending(sender: &Sender, message: &repair::Message) -> Vec<Vec<u8>> {
    encode_as(MENDING, sender, message)
}

/// Decodes a message about chunks; `None` for anything else.
pub(crate) fn decode_mending(frames: &[Vec<u8>]) -> Option<(Sender, repair::Message)> {
    decode_as(MENDING, frames)
}

/// Encodes both frames of a message with read markers.
pub(crate) fn encode_markers(sender: &Sender, copies: &MarkerCopies) -> Vec<Vec<u8>> {
    encode_as(MARKERS, sender, copies)
}

/// Decodes a message with read markers; `None` for anything else.
pub(crate) fn decode_markers(frames: &[Vec<u8>]) -> Option<(Sender, MarkerCopies)> {
    decode_as(MARKERS, frames)
}

/// Encodes both frames of a message about the room on the sender's disk.
pub(crate) fn encode_room(sender: &Sender, room: Room) -> Vec<Vec<u8>> {
    encode_as(ROOM, sender, &room)
}

/// Decodes such a message; `None` for anything else.
pub(crate) fn decode_room(frames: &[Vec<u8>]) -> Option<(Sender, Room)> {
    decode_as(ROOM, frames)
}

fn encode_as(kind: u8, sender: &Sender, message: &impl Serialize) -> Vec<Vec<u8>> {
    let mut header = sender.encode();
    header[0] = kind;
    vec![header, rmp_serde::to_vec(message).expect("writing to memory does not fail")]
}

fn decode_as<T: DeserializeOwned>(kind: u8, frames: &[Vec<u8>]) -> Option<(Sender, T)> {
    let [header, body] = frames else { return None };
    let sender = papo_protocol::codec::decode(header.strip_prefix(&[kind])?).ok()?;
    Some((sender, papo_protocol::codec::decode(body).ok()?))
}

impl Sender {
    /// Returns the header for messages from `id`.
    pub(crate) fn new(id: &ServerId, cluster: Option<ClusterId>, address: Option<Address>) -> Self {
        Self { id: ServerId { name: id.name.clone(), disk: DiskId(id.disk.0) }, cluster, address }
    }
}

#[cfg(test)]
mod tests;
