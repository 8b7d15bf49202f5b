//! A program that uses the surviving gateway over HTTP, and notes how long its requests take.

use std::error::Error;
use std::rc::Rc;
use std::time::Duration;

use papo_kit::cluster::local;
use serde_json::Value;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;
use tokio::task::spawn_local;
use tokio::time::{Instant, sleep, sleep_until};

use super::figures::Work;
use super::play::{Phase, Play};
use crate::clients::{latencies, record};

pub(super) type Outcome<T = ()> = Result<T, Box<dyn Error>>;

#[derive(Clone)]
pub(super) struct Program {
    pub(super) play: Rc<Play>,
    pub(super) token: String,
}

impl Program {
    /// Does a job for each of the items while people work: first after `delay`, and then once in each `period`.
    pub(super) fn repeat(
        &self,
        delay: Duration,
        period: Duration,
        items: impl Iterator<Item = usize> + 'static,
        job: impl AsyncFn(&Self, usize) -> Outcome + 'static,
    ) {
        let program = self.clone();
        spawn_local(async move {
            sleep(delay).await;
            for item in items.take_while(|_| program.play.is_on()) {
                let next = Instant::now() + period;
                if let Err(error) = job(&program, item).await {
                    return program.play.fail(error.to_string());
                }
                sleep_until(next).await;
            }
        });
    }

    /// Sends a request such as `GET /scim/v2/Users`. With HTTP/1.0, the answer has no chunks and ends with the connection.
    pub(super) async fn send(&self, request: &str, body: &Value) -> Outcome<TcpStream> {
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let headers = format!(
            "host: localhost\r\nauthorization: Bearer {}\r\ncontent-length: {}",
            self.token,
            body.len()
        );
        let mut stream = TcpStream::connect(local(self.play.gateways[1])).await?;
        stream.write_all(format!("{request} HTTP/1.0\r\n{headers}\r\n\r\n{body}").as_bytes()).await?;
        Ok(stream)
    }

    /// Repeats a request that the chat had no time for, as directories and bots do. The report counts it.
    ///
    /// Returns `None` if an earlier attempt has taken effect after all, so that the repetition finds its work done.
    async fn answer(&self, request: &str, body: &Value) -> Outcome<Option<String>> {
        let mut may_be_done = false;
        loop {
            let mut answer = String::new();
            self.send(request, body).await?.read_to_string(&mut answer).await?;
            match answer.split(' ').nth(1) {
                Some("408" | "503") => may_be_done = request.starts_with("POST"),
                Some("404" | "409") if may_be_done => return Ok(None),
                _ => return Ok(Some(answer)),
            }
            self.play.tally.borrow_mut().failed += 1;
            sleep(Duration::from_secs(1)).await;
        }
    }

    /// Returns the body of a successful answer.
    pub(super) async fn call(&self, work: Work, request: &str, body: &Value) -> Outcome<Value> {
        let began = Instant::now();
        let Some(answer) = self.answer(request, body).await? else { return Ok(Value::Null) };
        let Some((_, body)) = answer.split_once("\r\n\r\n").filter(|_| answer.starts_with("HTTP/1.0 2"))
        else {
            return Err(format!("`{request}` has failed: {answer}").into());
        };
        if self.play.phase.get() == Phase::Busy {
            record(self.play.tally.borrow_mut().work.entry(work).or_insert_with(latencies), began.elapsed());
        }
        Ok(serde_json::from_str(body)?)
    }
}
