//! A zip file that is sent while it is written.
//!
//! Only [`ZipStream::finish`] sends the zip's directory and ends the body. Without it, the client sees a broken transfer, and what it
//! has received is no valid zip file.

use std::cell::RefCell;
use std::io::{self, Write};
use std::time::Duration;

use axum::body::{Body, Bytes};
use axum::http::Version;
use axum_server::ConnectionShutdown;
use futures::stream;
use jiff::Timestamp;
use jiff::tz::Offset;
use tokio::sync::mpsc::error::SendTimeoutError;
use tokio::sync::mpsc::{Sender, channel};
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, ZIP64_BYTES_THR, ZipWriter};

use super::Transfer;
use super::pump::FRAME;

pub(super) struct ZipStream {
    zip: ZipWriter<StreamWriter<Unsent>>,
    client: Client,
}

/// The zip's bytes that wait for the client. The writer lends it only by shared reference.
#[derive(Default)]
struct Unsent(RefCell<Vec<u8>>);

struct Client {
    /// `None` marks the end of a whole file.
    frames: Sender<Option<Bytes>>,
    stall: Duration,
    /// To close if the client stalls, unless it carries other streams.
    connection: Option<ConnectionShutdown>,
}

impl ZipStream {
    /// Returns the writer, and the body that it fills. Writing fails if the client takes nothing during `stall`.
    pub(super) fn new(Transfer { head, .. }: &Transfer<'_>, stall: Duration) -> (Self, Body) {
        let (frames, receiver) = channel::<Option<Bytes>>(1);
        let body = stream::try_unfold(receiver, |mut receiver| async move {
            let frame = receiver.recv().await.ok_or("the download has ended early")?;
            Ok::<_, &str>(frame.map(|frame| (frame, receiver)))
        });
        let connection = head.extensions.get().filter(|_| head.version < Version::HTTP_2).cloned();
        let client = Client { frames, stall, connection };
        (Self { zip: ZipWriter::new_stream(Unsent::default()), client }, Body::from_stream(body))
    }

    /// Begins the next entry. Its size needs to be known only from 4 GiB on.
    pub(super) fn begin(&mut self, name: &str, size: Option<u64>) -> io::Result<()> {
        let options = SimpleFileOptions::default()
            .compression_method(CompressionMethod::Stored)
            .last_modified_time(Offset::UTC.to_datetime(Timestamp::now()).try_into().unwrap_or_default())
            .large_file(size.is_some_and(|size| size >= ZIP64_BYTES_THR));
        Ok(self.zip.start_file(name, options)?)
    }

    /// Adds to the entry, and waits until the client has taken that.
    pub(super) async fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.zip.write_all(bytes)?;
        let unsent = self.zip.get_ref().map(|writer| writer.get_ref().0.take()).unwrap_or_default();
        self.client.send_all(&unsent).await
    }

    pub(super) async fn finish(self) -> io::Result<()> {
        let unsent = self.zip.finish()?.into_inner().0.take();
        self.client.send_all(&unsent).await?;
        self.client.send(None).await
    }
}

impl Client {
    async fn send_all(&self, bytes: &[u8]) -> io::Result<()> {
        for frame in bytes.chunks(FRAME) {
            self.send(Some(Bytes::copy_from_slice(frame))).await?;
        }
        Ok(())
    }

    async fn send(&self, frame: Option<Bytes>) -> io::Result<()> {
        let sent = self.frames.send_timeout(frame, self.stall).await;
        if let (Err(SendTimeoutError::Timeout(_)), Some(connection)) = (&sent, &self.connection) {
            connection.shutdown();
        }
        sent.map_err(|_| io::Error::other("the client has gone or stalled"))
    }
}

impl Write for Unsent {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.get_mut().write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
