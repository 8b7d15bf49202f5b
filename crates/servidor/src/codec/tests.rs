//! Anybody can send any bytes to the port for servidores. They are decoded to a valid message or rejected.

mod core;
mod golden;
mod samples;
mod values;

use papo_fuzz::{bombs, corrupted, corruptions, peak_of};
use proptest::collection::vec;
use proptest::prelude::*;

use super::*;
use values::message;

#[global_allocator]
static ALLOCATOR: papo_fuzz::Counting = papo_fuzz::Counting;

/// The memory that decoding may take, besides [`HELD_PER_BYTE`] for each byte of the message. A claimed length is believed up
/// to 1 MiB of elements, in lists that can be nested twice.
const HELD: usize = 3 << 20;
const HELD_PER_BYTE: usize = 64;

fn sender() -> Sender {
    let id = ServerId { name: "servidor-1".to_owned(), disk: DiskId(7) };
    Sender::new(&id, Some(ClusterId(9)), None)
}

/// Decodes frames, and checks the limit on memory.
fn survive(frames: &[Vec<u8>]) -> Result<PeerMessage, BadPeerMessage> {
    let bytes: usize = frames.iter().map(Vec::len).sum();
    let (received, held) = peak_of(|| decode(frames));
    assert!(held <= HELD + HELD_PER_BYTE * bytes, "{held} bytes held for {bytes}");
    if let Err(bad) = &received {
        assert!(!bad.to_string().is_empty());
    }
    received
}

#[test]
fn read_markers_keep_their_encoding() {
    let bytes = b"\x93\x07\xc3\x91\x93\x02\x92\x81\xa7Channel\x03\x04\x05".to_vec();
    let copies = papo_protocol::codec::decode(&bytes).expect("it is a marker in a thread");
    let frames = encode_markers(&sender(), &copies);
    assert_eq!((frames[0][0], &frames[1]), (3, &bytes));
    assert_eq!(decode_markers(&frames), Some((sender(), copies)));
    assert!(decode_mending(&frames).is_none() && decode(&frames).is_err());
}

#[test]
fn an_unknown_version_is_reported() {
    let mut header = sender().encode();
    header[0] = 9;
    let error = decode(&[header, encode(&Message::RequestTransfer)]).unwrap_err();
    assert!(error.to_string().contains("version 9"), "{error}");
}

#[test]
fn small_frames_that_claim_a_large_length_take_little_memory() {
    for key in ["Submit", "BootstrapEntry", "Hello", "Batch", "Fetched", "Heartbeat"] {
        for bomb in bombs(key) {
            assert!(survive(&[sender().encode(), bomb.clone()]).is_err());
            let header = [&[VERSION][..], &bomb].concat();
            assert!(survive(&[header, encode(&Message::RequestTransfer)]).is_err());
        }
    }
}

#[test]
fn bytes_after_a_message_are_rejected() {
    let sent = [sender().encode(), encode(&Message::RequestTransfer)];
    for frame in 0..2 {
        let mut longer = sent.clone();
        longer[frame].push(0xc0);
        assert!(matches!(decode(&longer), Err(BadPeerMessage::Malformed(_))), "frame {frame}");
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn messages_survive_encoding_and_decoding(message in message(), sender in values::sender()) {
        let received = survive(&[sender.encode(), encode(&message)]).unwrap();
        prop_assert_eq!(received, PeerMessage { sender, message });
    }

    #[test]
    fn garbage_never_panics(frames in vec(vec(any::<u8>(), 0..64), 0..4)) {
        let _ = survive(&frames);
        let _ = survive(&[sender().encode(), frames.concat()]);
    }

    /// Whatever is still decoded is encoded again to the same message: nothing is added that the bytes do not say.
    #[test]
    fn a_corrupted_message_is_rejected_or_decoded_faithfully(
        message in message(),
        other in message(),
        sender in values::sender(),
        in_header in any::<bool>(),
        corruptions in corruptions(),
    ) {
        let mut frames = [sender.encode(), encode(&message)];
        let frame = usize::from(!in_header);
        frames[frame] = corrupted(&frames[frame], &encode(&other), &corruptions);
        if let Ok(received) = survive(&frames) {
            let again = decode(&[received.sender.encode(), encode(&received.message)]).unwrap();
            prop_assert_eq!(again, received);
        }
    }
}
