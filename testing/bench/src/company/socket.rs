//! The WebSocket of one page, which is replaced as `logic/connection.js` does it.

use futures::{SinkExt, StreamExt};
use papo_kit::cluster::local;
use tokio::net::TcpStream;
use tokio::time::{sleep, sleep_until};
use tokio_tungstenite::client_async_with_config;
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;

use super::page::Page;

/// The library fills its buffer with zeros before each read.
const BUFFER: usize = 4 * 1024;

/// Keeps a page connected for ever.
pub(super) async fn run(mut page: Page, cookie: String) {
    loop {
        converse(&mut page, &cookie).await;
        sleep(page.disconnected()).await;
    }
}

/// Returns when the connection has ended.
async fn converse(page: &mut Page, cookie: &str) -> Option<()> {
    let address = local(page.gateway()).to_string();
    let mut request = format!("ws://{address}/chat").into_client_request().ok()?;
    request.headers_mut().insert("cookie", cookie.parse().ok()?);
    let stream = TcpStream::connect(address).await.ok()?;
    stream.set_nodelay(true).ok()?;
    let config = WebSocketConfig::default().read_buffer_size(BUFFER);
    let (mut socket, _) = client_async_with_config(request, stream, Some(config)).await.ok()?;
    page.connected();
    while !page.is_reloading {
        for request in page.take_unsent() {
            socket.send(Message::text(request)).await.ok()?;
        }
        tokio::select! {
            frame = socket.next() => if let Message::Text(text) = frame?.ok()? {
                page.count(text.len());
                page.hear(&text);
            },
            () = sleep_until(page.next_timer()) => page.elapsed(),
        }
    }
    socket.close(None).await.ok()
}
