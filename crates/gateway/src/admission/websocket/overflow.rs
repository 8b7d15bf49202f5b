//! Discards a message that is too long, so that the connection can go on. tungstenite would have to hold all of it.

use std::io::Cursor;

use tungstenite::Error;
use tungstenite::protocol::frame::FrameHeader;
use tungstenite::protocol::frame::coding::{Data, OpCode};

/// The bytes that are kept of a message, by which its sender can be told which one has failed.
pub(super) const BEGINNING: usize = 256;

/// What the input begins with.
pub(super) enum Next {
    /// A frame for tungstenite, which may be incomplete.
    Frame,
    /// Too little to tell.
    Unknown,
    /// The rest of a message that began with these bytes, and is discarded from now on.
    TooLong(Vec<u8>),
}

#[derive(Default)]
pub(super) struct Overflow {
    /// The beginning of the latest message.
    beginning: Vec<u8>,
    /// The bytes of a discarded frame that have yet to arrive.
    missing: u64,
    /// Whether the discarded message has further frames.
    continues: bool,
}

impl Overflow {
    /// Removes from `input` what belongs to a message that is too long. The present message may have `room` more bytes.
    pub(super) fn discard(&mut self, input: &mut Vec<u8>, room: usize) -> Result<Next, Error> {
        loop {
            let arrived = self.missing.min(input.len() as u64);
            input.drain(..arrived as usize);
            self.missing -= arrived;
            let mut cursor = Cursor::new(&*input);
            let Some((header, length)) = FrameHeader::parse(&mut cursor)? else { return Ok(Next::Unknown) };
            let start = cursor.position() as usize;
            let OpCode::Data(data) = header.opcode else { return Ok(Next::Frame) };
            if data != Data::Continue {
                let kept = length.min(BEGINNING as u64) as usize;
                let Some(masked) = input.get(start..start + kept) else { return Ok(Next::Unknown) };
                let mask = header.mask.unwrap_or_default().into_iter().cycle();
                self.beginning = masked.iter().zip(mask).map(|(byte, mask)| byte ^ mask).collect();
                self.continues = false;
            }
            let is_known = self.continues;
            if !is_known && length <= room as u64 {
                return Ok(Next::Frame);
            }
            input.drain(..start);
            self.missing = length;
            self.continues = !header.is_final;
            if !is_known {
                return Ok(Next::TooLong(std::mem::take(&mut self.beginning)));
            }
        }
    }
}
