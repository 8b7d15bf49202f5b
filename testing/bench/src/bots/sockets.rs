//! Bots in Socket Mode that acknowledge every envelope, and note the number with which its text begins.

use std::collections::HashSet;
use std::sync::{Arc, Mutex, PoisonError};

use futures::{SinkExt, StreamExt};
use papo_kit::cluster::{Gateway, local};
use papo_service::Failure;
use serde::Deserialize;
use serde_json::json;
use tokio::net::TcpStream;
use tokio::runtime::{Builder, Runtime};
use tokio_tungstenite::tungstenite::Message;
use tokio_tungstenite::tungstenite::protocol::WebSocketConfig;
use tokio_tungstenite::{WebSocketStream, client_async_with_config};

/// The library fills its buffer with zeros before each read.
const BUFFER: usize = 4 * 1024;
/// The most acknowledgements in one write. The bots share the processor with the chat, so they must be cheap.
const BATCH: usize = 100;

type Numbers = Arc<Mutex<HashSet<usize>>>;

/// The connections end when this is dropped.
pub(super) struct Sockets {
    heard: Numbers,
    _runtime: Runtime,
}

#[derive(Deserialize)]
struct Envelope {
    envelope_id: String,
    payload: Payload,
}

#[derive(Deserialize)]
struct Payload {
    event: Event,
}

#[derive(Deserialize)]
struct Event {
    #[serde(default)]
    text: String,
}

impl Sockets {
    pub(super) fn connect(gateway: &Gateway, tokens: &[String]) -> Result<Self, Failure> {
        let runtime = Builder::new_multi_thread().worker_threads(1).enable_all().build()?;
        let heard = Numbers::default();
        for token in tokens {
            let socket = runtime.block_on(open(gateway, token))?;
            runtime.spawn(acknowledge(socket, Arc::clone(&heard)));
        }
        Ok(Self { heard, _runtime: runtime })
    }

    /// Removes the numbers that a bot has heard.
    pub(super) fn remove_heard(&self, numbers: &mut Vec<usize>) {
        let heard = self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        numbers.retain(|number| !heard.contains(number));
    }
}

async fn open(gateway: &Gateway, token: &str) -> Result<WebSocketStream<TcpStream>, Failure> {
    let bearer = format!("authorization: Bearer xapp-{token}");
    let answer = gateway.send("POST /api/apps.connections.open", &["host: localhost", &bearer], b"").body;
    let url =
        answer["url"].as_str().ok_or_else(|| Failure::failed(format!("a bot was refused: {answer}")))?;
    let stream = TcpStream::connect(local(gateway.port()).to_string()).await?;
    stream.set_nodelay(true)?;
    let config = WebSocketConfig::default().read_buffer_size(BUFFER);
    let opened = client_async_with_config(url, stream, Some(config)).await;
    Ok(opened.map_err(|error| Failure::failed(format!("a bot cannot connect: {error}")))?.0)
}

/// Returns when the connection has ended. The bot's later messages then count as missed.
async fn acknowledge(socket: WebSocketStream<TcpStream>, heard: Numbers) -> Option<()> {
    let mut socket = socket.ready_chunks(BATCH);
    loop {
        for frame in socket.next().await? {
            let Ok(Envelope { envelope_id, payload }) = serde_json::from_slice(&frame.ok()?.into_data())
            else {
                continue;
            };
            let number = payload.event.text.split(' ').next()?.parse::<usize>();
            heard.lock().unwrap_or_else(PoisonError::into_inner).extend(number);
            socket.feed(Message::text(json!({ "envelope_id": envelope_id }).to_string())).await.ok()?;
        }
        socket.flush().await.ok()?;
    }
}
