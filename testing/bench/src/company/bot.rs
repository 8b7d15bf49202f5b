//! A bot that follows one channel on a stream of events. Now and then it posts there, replies to that, and deletes its reply.

use std::time::Duration;

use serde_json::{Value, json};
use tokio::io::{AsyncBufReadExt, BufReader};
use tokio::net::TcpStream;
use tokio::task::spawn_local;
use tokio::time::sleep;

use super::LOOK;
use super::event::{Event, message_id};
use super::figures::Work;
use super::ledger::Screen;
use super::program::{Outcome, Program};
use super::staff::Conversation;
use crate::generator::channel;

/// The time between two posts of one bot.
pub(super) const PERIOD: Duration = Duration::from_secs(120);

/// Returns once the stream is open.
pub(super) async fn listen(bot: Program, channel: usize) -> Outcome {
    let mut stream = BufReader::new(bot.send("GET /api/v1/events", &Value::Null).await?);
    let mut status = String::new();
    stream.read_line(&mut status).await?;
    if !status.contains(" 200 ") {
        return Err(format!("a bot gets no events: {status}").into());
    }
    spawn_local(async move {
        if let Err(error) = follow(&bot, stream, Conversation::Channel(channel)).await {
            bot.play.fail(error.to_string());
        }
    });
    Ok(())
}

async fn follow(bot: &Program, stream: BufReader<TcpStream>, own: Conversation) -> Outcome {
    let mut screen = Screen::of([own]);
    let mut lines = stream.lines();
    while let Some(line) = lines.next_line().await? {
        let Some(data) = line.strip_prefix("data: ") else { continue };
        let event: Event<'_> = serde_json::from_str(data)?;
        bot.play.receive(&mut screen, &event, event.conversation(None), None);
    }
    Err("the events of a bot have ended".into())
}

/// People only answer and react to the first message of a thread, so deleting the reply makes none of their writes fail.
pub(super) async fn report(bot: &Program, to: usize) -> Outcome {
    let root = post(bot, to, &Value::Null).await?;
    let reply = post(bot, to, &root).await?;
    let keys = json!({ "channel": channel(to), "target": reply });
    bot.call(Work::DeleteMessage, "POST /api/v1/delete", &keys).await.map(drop)
}

/// Returns the index of the message, once it is on all its screens.
async fn post(bot: &Program, to: usize, reply_to: &Value) -> Outcome<Value> {
    let number = bot.play.send(Conversation::Channel(to));
    let keys = json!({ "channel": channel(to), "message": "compilando", "reply_to": reply_to, "request_id": message_id(number) });
    let mut answer = bot.call(Work::Post, "POST /api/v1/publish", &keys).await?;
    while !bot.play.tally.borrow().ledger.has_arrived(number) {
        sleep(LOOK).await;
    }
    Ok(answer["index"].take())
}
