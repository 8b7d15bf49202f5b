//! During an upgrade, servidores of two releases talk to each other, so the format must not change.

use std::path::Path;

use papo_chat::ChunkId;
use papo_chat::repair::{Answer, Message};
use papo_protocol::FileId;
use papo_protocol::log::Blob;

use super::samples::{messages, senders};
use crate::codec::{VERSION, decode, decode_mending, decode_room, encode, encode_mending, encode_room};
use crate::room::Room;

#[test]
fn messages_are_encoded_as_in_earlier_releases() {
    let headers = senders().into_iter().map(|(name, sender)| (format!("from-{name}"), sender.encode()));
    let bodies = messages().into_iter().map(|(name, message)| (name.to_owned(), encode(&message)));
    let encoded: Vec<_> = headers.chain(bodies).collect();
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("golden/messages-{VERSION}.txt"));
    papo_fuzz::golden(&path, &encoded);
}

/// A sample that cannot be decoded would freeze a useless format.
#[test]
fn every_sample_can_be_decoded() {
    let request = encode(&papo_chat::replica::Message::RequestTransfer);
    for (name, sender) in senders() {
        assert_eq!(decode(&[sender.encode(), request.clone()]).expect(name).sender, sender);
    }
    for (name, message) in messages() {
        assert_eq!(decode(&[senders()[0].1.encode(), encode(&message)]).expect(name).message, message);
    }
}

#[test]
fn messages_about_chunks_are_encoded_as_in_earlier_releases() {
    let chunk = ChunkId { file: FileId(7), entry: 9 };
    let answer = |answer| Message::Answer { chunk, attempt: 3, answer };
    let messages = [
        ("ask", Message::Ask { chunk, attempt: 3, with_bytes: true }),
        ("has", answer(Answer::Has)),
        ("bytes", answer(Answer::Bytes(Blob([1, 2].into())))),
        ("lacks", answer(Answer::Lacks)),
        ("unknown", answer(Answer::Unknown)),
        ("found", Message::Found { chunk }),
    ];
    let sender = senders()[0].1.clone();
    let encoded = messages.map(|(name, message)| {
        let frames = encode_mending(&sender, &message);
        assert_eq!(decode_mending(&frames), Some((sender.clone(), message)));
        (name.to_owned(), frames.concat())
    });
    papo_fuzz::golden(&Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/mending.txt"), &encoded);
}

#[test]
fn the_room_on_a_disk_is_encoded_as_in_earlier_releases() {
    let rooms = [
        ("last", Room::Last),
        ("scarce", Room::Scarce),
        ("reserve", Room::Reserve),
        ("limited", Room::Limited(1 << 20)),
        ("plenty", Room::Plenty),
    ];
    let sender = senders()[1].1.clone();
    let encoded = rooms.map(|(name, room)| {
        let frames = encode_room(&sender, room);
        assert_eq!(decode_room(&frames), Some((sender.clone(), room)));
        (name.to_owned(), frames.concat())
    });
    papo_fuzz::golden(&Path::new(env!("CARGO_MANIFEST_DIR")).join("golden/room.txt"), &encoded);
}
