//! Measures reads of a long history: a page of records, a page of messages with reactions, and unread counts.

use std::time::{Duration, Instant};

use papo_client::query::{Messages, QueryReply, Unread};
use papo_kit::cluster::{Cluster, PATIENCE, local};
use papo_protocol::wire::names;
use papo_protocol::wire::reply::{Answer, Reason, Reply};
use papo_protocol::wire::request::{Body, Conversation, PageRange, Request};
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::clients::{Measurement, run};
use crate::connection::Server;
use crate::generator::PAGE;
use crate::old_chat::OldChat;
use crate::system::CHANNEL;

/// How long one kind of read takes.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Reads {
    /// The messages in the history, or the unread ones in each conversation.
    pub(crate) messages: u64,
    /// The median time to an answer, in milliseconds.
    pub(crate) p50_ms: f64,
    /// The 99th percentile, in milliseconds.
    pub(crate) p99_ms: f64,
}

/// Reads pages of `history`.
pub(crate) fn history(chat: &OldChat, bench: &Bench) -> Result<Reads, Failure> {
    let OldChat { system, history, .. } = chat;
    let conversation = Conversation::Channel(names::refer(CHANNEL).map_err(Failure::failed)?);
    // Pages from all parts of the channel, spread by a multiplicative step.
    let request = |n: u64| {
        let before = history.pages[0] + n.wrapping_mul(2_654_435_761) % history.last;
        Request::new(Body::history(conversation.clone(), PageRange::Before(before), PAGE as usize))
    };
    let is_page = |answer| matches!(answer, Answer::History(page) if !page.messages.is_empty());
    measure(system, bench, history.messages, request, is_page)
}

/// Reads pages of `messages` in which every message has reactions.
pub(crate) fn messages(chat: &OldChat, bench: &Bench) -> Result<Reads, Failure> {
    let OldChat { system, history, team, .. } = chat;
    let request = |n: u64| {
        let before = Some(history.pages[n as usize % history.pages.len()]);
        let query = Messages { channel: Some(CHANNEL.into()), before, ..Messages::default() };
        Request { session: Some(team.session.clone()), ..Request::new(Body::read(query)) }
    };
    let is_page = |answer| {
        let Answer::Read(QueryReply::Messages(page)) = answer else { return false };
        page.messages.iter().filter(|message| !message.reactions.is_empty()).count() as u64 == PAGE
    };
    measure(system, bench, history.messages, request, is_page)
}

/// Counts what is unread in many conversations.
pub(crate) fn unread(chat: &OldChat, bench: &Bench) -> Result<Reads, Failure> {
    let OldChat { system, history, team, .. } = chat;
    let request = |_| Request { session: Some(team.session.clone()), ..Request::new(Body::read(Unread {})) };
    let is_right = |answer| {
        let Answer::Read(QueryReply::Unread(counts)) = answer else { return false };
        counts.conversations.iter().filter(|it| it.unread == history.unread).count() as u64
            == team.conversations()
    };
    measure(system, bench, history.unread, request, is_right)
}

pub(crate) fn measure(
    system: &Cluster,
    bench: &Bench,
    messages: u64,
    request: impl Fn(u64) -> Request,
    is_right: impl Fn(Answer) -> bool,
) -> Result<Reads, Failure> {
    let began = Instant::now();
    let run = loop {
        let mut was_unavailable = false;
        let measurement = Measurement {
            server: Server::Broker(local(system.port("broker-1"))),
            clients: 1,
            warm_up: bench.settings.duration.min(Duration::from_millis(500)),
            duration: bench.settings.duration,
            // One account may send 1000 requests a second.
            pause: Duration::from_millis(1),
            request: &|_, n| request(n).encode(),
            accept: &mut |answer, _| {
                let Ok(Reply { answer, .. }) = Reply::decode(answer) else { return false };
                was_unavailable |=
                    answer.as_ref().is_err_and(|failure| failure.reason == Reason::Unavailable);
                answer.is_ok_and(&is_right)
            },
            enough: &|| false,
        };
        let run = run(bench, measurement)?;
        // An outage spoils the figures, and says nothing about the answers.
        if !was_unavailable || began.elapsed() >= PATIENCE {
            break run;
        }
    };
    if run.failed > 0 {
        return Err(Failure::failed(format!("{} reads were answered wrongly", run.failed)));
    }
    let ms = |quantile| run.latency.value_at_quantile(quantile) as f64 / 1e6;
    Ok(Reads { messages, p50_ms: ms(0.5), p99_ms: ms(0.99) })
}
