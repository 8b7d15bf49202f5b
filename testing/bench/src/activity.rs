//! Compares the first page of `activity` with a page of `messages`, for somebody who is in every channel of a long history.

use std::cell::Cell;
use std::fmt;

use papo_client::query::{self, Messages, Query, QueryReply};
use papo_protocol::wire::reply::Answer;
use papo_protocol::wire::request::{Body, Request};
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;
use crate::old_chat::OldChat;
use crate::reads::{self, Reads};
use crate::system::CHANNEL;

/// What the list of calls costs.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Activity {
    channels: usize,
    /// The newest page of the busiest channel.
    messages: Page,
    all: Page,
    /// Only the unread calls.
    unread: Page,
    /// The median of `all`, divided by that of `messages`.
    ratio: f64,
}

#[derive(Clone, Copy, Debug, Serialize)]
struct Page {
    /// The messages on it. A short history has too few calls to fill one.
    listed: usize,
    #[serde(flatten)]
    reads: Reads,
}

pub(crate) fn measure(chat: &OldChat, bench: &Bench) -> Result<Activity, Failure> {
    let messages =
        page(chat, bench, &Messages { channel: Some(CHANNEL.into()), ..Messages::default() }.into())?;
    let calls = |unread| page(chat, bench, &query::Activity { unread, ..query::Activity::default() }.into());
    let (all, unread) = (calls(false)?, calls(true)?);
    let ratio = all.reads.p50_ms / messages.reads.p50_ms;
    Ok(Activity { channels: bench.settings.team(), messages, all, unread, ratio })
}

fn page(chat: &OldChat, bench: &Bench, query: &Query) -> Result<Page, Failure> {
    let request = |_| Request {
        session: Some(chat.team.manager_session.clone()),
        ..Request::new(Body::Read(query.clone()))
    };
    let listed = Cell::new(0);
    let is_page = |answer| {
        listed.set(match answer {
            Answer::Read(QueryReply::Messages(page)) => page.messages.len(),
            Answer::Read(QueryReply::Activity(page)) => page.messages.len(),
            _ => return false,
        });
        true
    };
    let reads = reads::measure(&chat.system, bench, chat.history.messages, request, is_page)?;
    Ok(Page { listed: listed.get(), reads })
}

impl fmt::Display for Activity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { channels, messages, all, unread, .. } = self;
        writeln!(
            f,
            "{:<41}  listed  p50 ms  p99 ms  ratio",
            format!("first page, for a member of {channels} channels")
        )?;
        for (name, page) in [("messages", messages), ("activity", all), ("activity, only unread", unread)] {
            let Page { listed, reads: Reads { p50_ms, p99_ms, .. } } = page;
            let ratio = p50_ms / messages.reads.p50_ms;
            writeln!(f, "{name:<41}  {listed:>6}  {p50_ms:>6.2}  {p99_ms:>6.2}  {ratio:>5.1}")?;
        }
        Ok(())
    }
}
