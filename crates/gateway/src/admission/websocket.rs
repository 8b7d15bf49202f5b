//! A WebSocket that has no buffers between messages.
//!
//! The buffers of tungstenite grow to the largest message and never shrink, and every page fetches something large. So it gets whole
//! frames to read, and is dropped after each message. Texts are sent from where they are, which is often one place for all pages.

mod overflow;

use std::future::poll_fn;
use std::io::{self, Cursor, ErrorKind, IoSlice, Read, Write};
use std::mem::MaybeUninit;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt, ReadBuf};
use tungstenite::error::CapacityError;
use tungstenite::protocol::frame::FrameHeader;
use tungstenite::protocol::frame::coding::{CloseCode, Control, Data, OpCode};
use tungstenite::protocol::{CloseFrame, Role, WebSocketConfig, WebSocketContext};
use tungstenite::{Error, Message, Utf8Bytes};

use self::overflow::{Next, Overflow};
use crate::memory::figures::{COPIES, FREE_INPUT, UNSENT};
use crate::memory::{Held, Lease};

/// The maximum size of a message in bytes: a bot's view of 250 kB, or as much that was typed into one, with escapes.
const REQUEST: usize = 512 * 1024;
/// The most bytes of one read.
const READ: usize = 2 * 1024;

/// What the other side has sent.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Received {
    Message(Message),
    /// The beginning of a message that is too long. The rest is discarded.
    TooLong(Vec<u8>),
}

/// The server's end of a WebSocket.
pub(crate) struct WebSocket<S> {
    stream: S,
    /// What has arrived of the next frames.
    input: Vec<u8>,
    /// What has yet to be written of control frames, of deferred texts, and of a text's header.
    output: Vec<u8>,
    /// Present within a message, and during the closing handshake.
    protocol: Option<Box<WebSocketContext>>,
    /// The bytes in the frames of an unfinished message.
    fragments: usize,
    /// Counts a message from its first byte until the next one is awaited.
    held: Held,
    /// What was wrong with the message that has ended the connection.
    fault: Option<CloseCode>,
    /// Without it, a message that is too long ends the connection.
    overflow: Option<Box<Overflow>>,
}

impl<S: AsyncRead + AsyncWrite + Unpin> WebSocket<S> {
    pub(crate) fn new(stream: S, lease: &Lease) -> Self {
        Self {
            stream,
            input: Vec::new(),
            output: Vec::new(),
            protocol: None,
            fragments: 0,
            held: lease.hold(0),
            fault: None,
            overflow: None,
        }
    }

    /// Waits for a text or a binary message. Returns `None` if the connection is closed or broken. Cancelling it loses nothing.
    pub(crate) fn receive(&mut self) -> impl Future<Output = Option<Message>> {
        poll_fn(|context| {
            loop {
                match ready!(self.poll_message(context)) {
                    Some(Received::Message(Message::Pong(_)) | Received::TooLong(_)) => {}
                    Some(Received::Message(message)) => return Poll::Ready(Some(message)),
                    None => return Poll::Ready(None),
                }
            }
        })
    }

    /// The same, but it also returns the answers to [`WebSocket::ping`], and the connection outlasts messages that are too long.
    pub(crate) fn receive_anything(&mut self) -> impl Future<Output = Option<Received>> {
        self.overflow.get_or_insert_default();
        poll_fn(|context| self.poll_message(context))
    }

    pub(crate) async fn ping(&mut self, payload: &str) -> io::Result<()> {
        self.queue(OpCode::Control(Control::Ping), payload.as_bytes())?;
        self.flush().await
    }

    pub(crate) async fn send_binary(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.queue(OpCode::Data(Data::Binary), bytes)?;
        self.flush().await
    }

    /// Sends several texts in one write.
    pub(crate) async fn send_all(&mut self, texts: &[String]) -> io::Result<()> {
        texts.iter().try_for_each(|text| self.queue(OpCode::Data(Data::Text), text.as_bytes()))?;
        self.flush().await
    }

    /// Lets a short text share the write of the next [`WebSocket::send`], which must follow. Returns false if there is no room for it.
    pub(crate) fn defer(&mut self, text: &str) -> bool {
        self.output.len() + text.len() <= UNSENT
            && self.queue(OpCode::Data(Data::Text), text.as_bytes()).is_ok()
    }

    fn queue(&mut self, opcode: OpCode, payload: &[u8]) -> io::Result<()> {
        let header = FrameHeader { opcode, ..FrameHeader::default() };
        header.format(payload.len() as u64, &mut self.output).map_err(io::Error::other)?;
        self.output.extend_from_slice(payload);
        Ok(())
    }

    async fn flush(&mut self) -> io::Result<()> {
        poll_fn(|context| self.poll_output(context)).await?;
        self.output = Vec::new();
        self.stream.flush().await
    }

    /// Sends a text, and waits until the stream is flushed.
    pub(crate) async fn send(&mut self, text: Utf8Bytes) -> io::Result<()> {
        let header = FrameHeader { opcode: OpCode::Data(Data::Text), ..FrameHeader::default() };
        header.format(text.len() as u64, &mut self.output).map_err(io::Error::other)?;
        let mut parts = [IoSlice::new(&self.output), IoSlice::new(text.as_bytes())];
        let mut rest = &mut parts[..];
        while !rest.is_empty() {
            let written = nonzero(self.stream.write_vectored(rest).await?)?;
            IoSlice::advance_slices(&mut rest, written);
        }
        self.output = Vec::new();
        drop(text);
        self.stream.flush().await
    }

    /// Begins the closing handshake if there is a reason, or else answers the other side's. Browsers report a failure without one.
    pub(crate) async fn close(&mut self, reason: Option<CloseFrame>) -> io::Result<()> {
        if let Some(code) = self.fault.take() {
            // Boxed, so that the tasks of other pages do not grow.
            return Box::pin(self.fail(code)).await;
        }
        let begins = reason.is_some();
        if begins {
            let mut pipe = Pipe { input: &[], output: &mut self.output };
            self.protocol.get_or_insert_with(protocol).close(&mut pipe, reason).map_err(io::Error::other)?;
        }
        self.flush().await?;
        while begins && self.receive().await.is_some() {}
        Ok(())
    }

    /// Names the fault, and discards the rest of the input. Closing with unread bytes would reset the connection, and lose the code.
    async fn fail(&mut self, code: CloseCode) -> io::Result<()> {
        self.queue(OpCode::Control(Control::Close), &u16::from(code).to_be_bytes())?;
        self.flush().await?;
        self.stream.shutdown().await?;
        tokio::io::copy(&mut self.stream, &mut tokio::io::sink()).await.map(drop)
    }

    fn poll_message(&mut self, context: &mut Context<'_>) -> Poll<Option<Received>> {
        self.fault = match ready!(self.poll_receive(context)) {
            Ok(received) => return Poll::Ready(Some(received)),
            Err(Error::Capacity(_)) => Some(CloseCode::Size),
            Err(Error::Utf8(_)) => Some(CloseCode::Invalid),
            Err(Error::Protocol(_)) => Some(CloseCode::Protocol),
            Err(_) => None,
        };
        Poll::Ready(None)
    }

    fn poll_receive(&mut self, context: &mut Context<'_>) -> Poll<Result<Received, Error>> {
        loop {
            self.charge();
            // Nothing is read while a pong waits, so they cannot pile up.
            ready!(self.poll_output(context))?;
            ready!(Pin::new(&mut self.stream).poll_flush(context))?;
            let next = match &mut self.overflow {
                Some(overflow) => {
                    overflow.discard(&mut self.input, REQUEST.saturating_sub(self.fragments))?
                }
                None => Next::Frame,
            };
            let length = match next {
                Next::Frame => whole_frame(&self.input)?,
                Next::Unknown => None,
                Next::TooLong(beginning) => {
                    self.protocol = None;
                    self.fragments = 0;
                    return Poll::Ready(Ok(Received::TooLong(beginning)));
                }
            };
            let Some(length) = length else {
                let mut space = [MaybeUninit::uninit(); READ];
                let mut buffer = ReadBuf::uninit(&mut space);
                ready!(Pin::new(&mut self.stream).poll_read(context, &mut buffer))?;
                nonzero(buffer.filled().len())?;
                self.input.extend_from_slice(buffer.filled());
                continue;
            };
            if let Some(message) = self.take_frame(length)? {
                return Poll::Ready(Ok(Received::Message(message)));
            }
        }
    }

    /// Passes the first frame to tungstenite, and returns the message that it completes.
    fn take_frame(&mut self, length: usize) -> Result<Option<Message>, Error> {
        let protocol = self.protocol.get_or_insert_with(protocol);
        let mut pipe = Pipe { input: &self.input[..length], output: &mut self.output };
        let read = protocol.read(&mut pipe);
        // This answers a ping or a Close.
        protocol.flush(&mut pipe)?;
        self.input = self.input[length..].to_vec();
        let message = match read {
            Ok(Message::Close(_)) => return Err(Error::ConnectionClosed),
            Ok(Message::Ping(_)) => None,
            Ok(pong @ Message::Pong(_)) => Some(pong),
            Ok(message) => {
                self.fragments = 0;
                Some(message)
            }
            Err(Error::Io(error)) if error.kind() == ErrorKind::WouldBlock => {
                self.fragments += length;
                None
            }
            Err(error) => return Err(error),
        };
        if self.fragments == 0 && protocol.can_write() {
            self.protocol = None;
        }
        Ok(message)
    }

    fn poll_output(&mut self, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        while !self.output.is_empty() {
            let written = nonzero(ready!(Pin::new(&mut self.stream).poll_write(context, &self.output))?)?;
            self.output.drain(..written);
        }
        Poll::Ready(Ok(()))
    }

    /// Counts what has arrived of further messages, and ends the count of the last one.
    pub(crate) fn charge(&mut self) {
        let bytes = (self.input.len() + self.fragments).saturating_sub(FREE_INPUT) * COPIES;
        self.held.resize(bytes);
    }
}

fn protocol() -> Box<WebSocketContext> {
    let config = WebSocketConfig::default().read_buffer_size(256).max_message_size(Some(REQUEST));
    Box::new(WebSocketContext::new(Role::Server, Some(config)))
}

/// Returns the length of the first frame, if all of it is there.
fn whole_frame(input: &[u8]) -> Result<Option<usize>, Error> {
    let mut cursor = Cursor::new(input);
    let Some((_, payload)) = FrameHeader::parse(&mut cursor)? else { return Ok(None) };
    if payload > REQUEST as u64 {
        return Err(CapacityError::MessageTooLong { size: payload as usize, max_size: REQUEST }.into());
    }
    Ok(Some((cursor.position() + payload) as usize).filter(|length| *length <= input.len()))
}

/// A stream that moves no byte has ended.
fn nonzero(bytes: usize) -> io::Result<usize> {
    if bytes == 0 { Err(ErrorKind::UnexpectedEof.into()) } else { Ok(bytes) }
}

/// What tungstenite takes for the connection.
struct Pipe<'a> {
    input: &'a [u8],
    output: &'a mut Vec<u8>,
}

impl Read for Pipe<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        if self.input.is_empty() { Err(ErrorKind::WouldBlock.into()) } else { self.input.read(buffer) }
    }
}

impl Write for Pipe<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        Write::write(self.output, bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use futures::FutureExt;
    use proptest::collection::vec;
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use tokio::io::{AsyncReadExt, DuplexStream, duplex};

    use super::*;

    fn connect() -> (DuplexStream, WebSocket<DuplexStream>) {
        let (browser, server) = duplex(1 << 20);
        (browser, WebSocket::new(server, &Lease::unlimited()))
    }

    fn now<T>(future: impl Future<Output = io::Result<T>>) -> T {
        future.now_or_never().expect("it need not wait").unwrap()
    }

    /// A frame of a browser, whose mask changes nothing.
    fn frame(first_byte: u8, payload: &[u8]) -> Vec<u8> {
        let mut bytes = Vec::new();
        let header = FrameHeader { mask: Some([0; 4]), ..FrameHeader::default() };
        header.format(payload.len() as u64, &mut bytes).unwrap();
        [&[first_byte], &bytes[1..], payload].concat()
    }

    #[test]
    fn large_messages_leave_nothing_behind() {
        let ((mut browser, mut socket), text) = (connect(), "x".repeat(REQUEST));
        now(browser.write_all(&frame(0x81, text.as_bytes())));
        assert_eq!(socket.receive().now_or_never(), Some(Some(Message::text(&text))));
        assert!(socket.held.bytes() > REQUEST);
        now(socket.send(text.into()));
        assert_eq!(socket.receive().now_or_never(), None);
        assert_eq!((socket.input.capacity(), socket.output.capacity(), socket.held.bytes()), (0, 0, 0));
        assert!(socket.protocol.is_none());
    }

    #[test]
    fn a_deferred_text_is_written_before_the_next_one() {
        let (mut browser, mut socket) = connect();
        assert!(socket.defer("a"));
        assert!(!socket.defer(&"x".repeat(UNSENT)));
        now(socket.send("b".into()));
        drop(socket);
        let mut sent = Vec::new();
        now(browser.read_to_end(&mut sent));
        assert_eq!(sent, [0x81, 1, b'a', 0x81, 1, b'b']);
    }

    #[test]
    fn a_bad_message_ends_the_connection_with_its_code() {
        let long = vec![b'x'; REQUEST + 1];
        let cases: [(&[u8], u16); 4] = [
            (&frame(0x81, &long)[..14], 1009),
            (&[frame(0x01, &long[1..]), frame(0x80, b"x")].concat(), 1009),
            (&frame(0x81, b"\xff"), 1007),
            (&frame(0x80, b"x"), 1002),
        ];
        for (bytes, code) in cases {
            let (mut browser, mut socket) = connect();
            now(browser.write_all(bytes));
            assert_eq!(socket.receive().now_or_never(), Some(None));
            now(browser.shutdown());
            now(socket.close(None));
            let mut sent = Vec::new();
            now(browser.read_to_end(&mut sent));
            assert_eq!(sent, [[0x88, 2], code.to_be_bytes()].concat());
        }
    }

    fn piece() -> impl Strategy<Value = Vec<u8>> {
        let fragmented = |text: String| {
            let (first, last) = text.as_bytes().split_at(text.len() / 2);
            [frame(0x01, first), frame(0x89, b"ping"), frame(0x80, last)].concat()
        };
        prop_oneof![
            4 => "[aé]{0,300}".prop_map(|text| frame(0x81, text.as_bytes())),
            4 => "[aé]{0,300}".prop_map(fragmented),
            1 => Just(frame(0x88, b"\x03\xe8")),
            1 => (any::<u8>(), vec(any::<u8>(), 0..3)).prop_map(|(first, rest)| frame(first & 0x8f, &rest)),
            1 => vec(any::<u8>(), 0..20),
        ]
    }

    /// Returns all that a bot's connection makes of the bytes, and the most that it held of them.
    fn receive_all(bytes: &[u8], step: usize) -> (Vec<Received>, usize) {
        let ((mut bot, mut socket), mut all, mut held) = (connect(), Vec::new(), 0);
        for chunk in bytes.chunks(step) {
            now(bot.write_all(chunk));
            while let Some(received) = socket.receive_anything().now_or_never() {
                let Some(received) = received else { return (all, held) };
                all.push(received);
            }
            held = held.max(socket.input.len() + socket.fragments);
        }
        (all, held)
    }

    #[test]
    fn a_bot_loses_only_the_message_that_is_too_long() {
        let text = ["start", &"é".repeat(REQUEST)].concat().into_bytes();
        let (third, rest) = text.split_at(text.len() / 3);
        let whole = frame(0x81, &text);
        let in_fragments =
            [frame(0x01, third), frame(0x00, rest), frame(0x89, b"ping"), frame(0x80, b"end")].concat();
        for (long, step) in [(&whole, 100), (&whole, 70_000), (&in_fragments, 100), (&in_fragments, 70_000)] {
            let (received, held) = receive_all(&[long.clone(), frame(0x81, b"next")].concat(), step);
            let beginning = text[..overflow::BEGINNING].to_vec();
            assert_eq!(received, [Received::TooLong(beginning), Received::Message(Message::text("next"))]);
            assert!(held <= REQUEST, "{held}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn what_a_bot_is_heard_to_say_does_not_depend_on_the_packets(pieces in vec(piece(), 0..8), step in 1..500usize) {
            let bytes = pieces.concat();
            prop_assert_eq!(receive_all(&bytes, step).0, receive_all(&bytes, usize::MAX).0);
        }

        #[test]
        fn any_bytes_are_read_and_answered_as_by_tungstenite(pieces in vec(piece(), 0..8), step in 1..500usize) {
            let (bytes, mut answers, mut reference) = (pieces.concat(), Vec::new(), protocol());
            reference.set_config(|config| config.max_frame_size = Some(REQUEST));
            let mut pipe = Pipe { input: &bytes, output: &mut answers };
            let all = std::iter::from_fn(|| reference.read(&mut pipe).ok());
            let messages: Vec<_> = all.filter(|it| it.is_text() || it.is_binary()).collect();

            let ((mut browser, mut socket), mut received, mut sent) = (connect(), Vec::new(), Vec::new());
            'open: for chunk in bytes.chunks(step) {
                now(browser.write_all(chunk));
                while let Some(message) = socket.receive().now_or_never() {
                    let Some(message) = message else { break 'open };
                    received.push(message);
                }
            }
            // tungstenite leaves it to its user to name a fault.
            socket.fault = None;
            now(socket.close(None));
            drop(socket);
            now(browser.read_to_end(&mut sent));
            prop_assert_eq!((received, sent), (messages, answers));
        }
    }
}
