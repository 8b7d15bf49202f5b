//! Posts events in their order, and tells an event that fails from an app that is down.

use std::cell::RefCell;
use std::collections::HashMap;
use std::convert::Infallible;
use std::time::Duration;

use futures::{Stream, StreamExt, future, stream};
use http::{Response, StatusCode};
use hyper::body::Bytes;
use serde_json::Value;
use tokio::sync::{Semaphore, SemaphorePermit, mpsc};
use tokio::time::sleep;

use crate::Problem;
use crate::app::{App, PATIENCE};
use crate::envelope::Envelope;
use crate::web::NoAnswer;

/// How long an event waits for the answer to the one before it.
const HEAD_START: Duration = Duration::from_secs(1);
/// From this length of the queue on, it waits a tenth of that. The gateway sends nothing while 250 events wait, not even commands.
const LONG_QUEUE: usize = 100;
/// An event during which the app has gone down so often is taken for the cause.
const MAX_CRASHES: u32 = 4;

pub(crate) struct Events<'a> {
    app: &'a App,
    /// How often the app has gone down during each event that still waits.
    crashes: RefCell<HashMap<String, u32>>,
}

impl<'a> Events<'a> {
    pub(crate) fn new(app: &'a App) -> Self {
        Self { app, crashes: RefCell::default() }
    }

    /// Returns the replies for the gateway. An event needs the one permit of `turns` to begin, so closing that ends the stream.
    pub(crate) fn deliver_all(
        &self,
        queue: mpsc::UnboundedReceiver<Envelope>,
        turns: &Semaphore,
    ) -> impl Stream<Item = Result<Value, Problem>> {
        let deliveries = stream::unfold(queue, move |mut queue| async move {
            let envelope = queue.recv().await?;
            let turn = turns.acquire().await.ok()?;
            let head_start = if queue.len() < LONG_QUEUE { HEAD_START } else { HEAD_START / 10 };
            Some((self.deliver(envelope, head_start, Some(turn)), queue))
        });
        deliveries.buffer_unordered(usize::MAX)
    }

    async fn deliver(
        &self,
        envelope: Envelope,
        head_start: Duration,
        mut turn: Option<SemaphorePermit<'_>>,
    ) -> Result<Value, Problem> {
        let event_id = envelope.payload["event_id"].as_str().unwrap_or_default();
        let crashes = self.crashes.borrow_mut().remove(event_id).unwrap_or_default();
        if crashes == MAX_CRASHES {
            tracing::warn!(
                event_id,
                "This event crashes the app, and is skipped. / Este evento derruba o app, e foi pulado."
            );
            return Ok(envelope.acknowledgement());
        }
        let answer = tokio::select! {
            answer = self.app.post(&envelope, PATIENCE) => answer,
            // A suspect runs alone, so that no other event is blamed with it.
            never = self.give_way(head_start, &mut turn), if crashes == 0 => match never {},
        };
        let (health, was_sent) = match &answer {
            Ok(answer) if answer.status().is_success() => return Ok(envelope.acknowledgement()),
            Err(NoAnswer::NotSent(cause)) => (Err(Problem::App(cause.clone())), false),
            // Any status may come from a proxy in front of a stopped app.
            _ => (self.app.verify().await, true),
        };
        if health.is_err() {
            self.crashes.borrow_mut().insert(event_id.to_owned(), crashes + u32::from(was_sent));
        }
        health?;
        let (reason, cause) = match answer {
            Ok(answer) if is_unwanted(&answer) => return Ok(envelope.acknowledgement()),
            Ok(answer) => ("http_error", answer.status().to_string()),
            Err(error @ NoAnswer::Timeout) => ("http_timeout", error.to_string()),
            Err(error) => ("http_error", error.to_string()),
        };
        tracing::warn!(event_id, cause, "The app has failed on an event. / O app falhou em um evento.");
        Ok(envelope.failure(reason))
    }

    /// Lets the next event begin if the app is only slow. A frozen app would later take both in any order.
    async fn give_way(&self, head_start: Duration, turn: &mut Option<SemaphorePermit<'_>>) -> Infallible {
        sleep(head_start).await;
        if self.app.verify().await.is_ok() {
            *turn = None;
        }
        future::pending().await
    }
}

/// Bolt for Python answers 404 to an event that it has no listener for.
fn is_unwanted(answer: &Response<Option<Bytes>>) -> bool {
    answer.status() == StatusCode::NOT_FOUND
        || answer.headers().get("X-Slack-No-Retry").is_some_and(|value| value == "1")
}
