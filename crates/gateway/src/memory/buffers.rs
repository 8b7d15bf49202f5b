//! How much a slow connection may hold. The defaults allow megabytes each, which matters once bodies are files.

use std::net::SocketAddr;

use axum_server::Server;
use tokio::net::TcpStream;

/// Each buffer of a connection or an HTTP/2 stream. It also limits the head of a request, to as much as nginx allows.
const BUFFER: usize = 32 * 1024;
/// What may wait in the kernel for an HTTP connection.
pub(crate) const UNSENT: usize = 2 * BUFFER;
/// What a client may send ahead on an HTTP/2 stream: 5 MB/s at a round trip of 50 ms.
const WINDOW: u32 = 256 * 1024;
/// The requests at once on one HTTP/2 connection: the event streams of an account, and some more.
pub(crate) const STREAMS: u32 = 128;

pub(crate) fn limit(mut server: Server<SocketAddr>) -> Server<SocketAddr> {
    server.http_builder().http1().max_buf_size(BUFFER);
    server
        .http_builder()
        .http2()
        .max_send_buf_size(BUFFER)
        .initial_stream_window_size(WINDOW)
        .max_concurrent_streams(STREAMS);
    server
}

/// Limits what waits in the kernel. That counts as the container's memory, and would make a slow reader look like a stalled one.
#[cfg(target_os = "linux")]
pub(crate) fn limit_unsent(stream: &TcpStream, bytes: usize) {
    let _unsupported = socket2::SockRef::from(stream).set_tcp_notsent_lowat(bytes as u32);
}

#[cfg(not(target_os = "linux"))]
pub(crate) fn limit_unsent(_: &TcpStream, _: usize) {}
