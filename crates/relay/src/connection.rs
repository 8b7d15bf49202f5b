//! One WebSocket: envelopes come in, and acknowledgements go out.

use std::pin::pin;
use std::time::Duration;

use futures::stream::{self, FuturesUnordered};
use futures::{SinkExt, StreamExt, future};
use serde_json::Value;
use tokio::sync::{Semaphore, mpsc, watch};
use tokio::time::{Instant, timeout, timeout_at};
use tokio_tungstenite::tungstenite::Message;

use crate::Problem;
use crate::envelope::Envelope;
use crate::events::Events;
use crate::gateway::Socket;
use crate::interactions::Interactions;

/// A gateway pings every ten seconds.
const SILENCE: Duration = Duration::from_secs(25);
/// How long the last answers are awaited. Each of them spares a second delivery.
const CLOSING: Duration = Duration::from_secs(5);

/// Succeeds if it has ended because of `stopping`.
pub(crate) async fn serve(
    mut socket: Socket,
    events: &Events<'_>,
    interactions: &mut Interactions,
    stopping: &mut watch::Receiver<()>,
) -> Result<(), Problem> {
    // The gateway limits the events that lack a reply, and thereby this queue.
    let (queue, queued) = mpsc::unbounded_channel();
    let turns = Semaphore::new(1);
    let mut replies = pin!(events.deliver_all(queued, &turns));
    let mut answers = FuturesUnordered::new();
    let mut last_heard = Instant::now();
    let end = loop {
        tokio::select! {
            message = timeout_at(last_heard + SILENCE, receive(&mut socket)) => {
                let message = message.map_err(|_| Problem::gateway("timeout"))??;
                last_heard = Instant::now();
                interactions.forget_expired();
                if message["type"] == "disconnect" {
                    break Err(Problem::gateway("disconnect"));
                }
                let Ok(envelope) = serde_json::from_value::<Envelope>(message) else { continue };
                match envelope.interaction {
                    Some(interaction) => answers.push(interactions.deliver(interaction, envelope)),
                    None => drop(queue.send(envelope)),
                }
            }
            Some(reply) = replies.next() => match reply {
                Ok(reply) => send(&mut socket, &reply).await?,
                Err(problem) => break Err(problem),
            },
            Some(answer) = answers.next() => {
                if let Some(answer) = answer {
                    send(&mut socket, &answer).await?;
                }
            }
            _ = stopping.changed() => break Ok(()),
        }
    };
    turns.close();
    drop(queue);
    let last = stream::select(replies.map(Result::ok), answers).filter_map(future::ready);
    let closing = async {
        let sent = last.map(|reply| Ok(Message::text(reply.to_string()))).forward(&mut socket).await;
        // Unread bytes would reset the connection, and the gateway could lose the last replies.
        while sent.is_ok() && receive(&mut socket).await.is_ok() {}
    };
    let _late = timeout(CLOSING, closing).await;
    end
}

/// Returns null for a ping, which the library answers.
async fn receive(socket: &mut Socket) -> Result<Value, Problem> {
    match socket.next().await.transpose().map_err(Problem::gateway)? {
        Some(Message::Text(text)) => serde_json::from_str(&text).map_err(Problem::gateway),
        Some(Message::Close(_)) | None => Err(Problem::gateway("closed")),
        Some(_) => Ok(Value::Null),
    }
}

async fn send(socket: &mut Socket, reply: &Value) -> Result<(), Problem> {
    let sent = timeout(SILENCE, socket.send(Message::text(reply.to_string()))).await;
    sent.map_err(|_| Problem::gateway("timeout"))?.map_err(Problem::gateway)
}
