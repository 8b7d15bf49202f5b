//! The pushes that somebody has asked for: a test, and a message of which its author notifies anyway. No hour silences them.

use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index};
use papo_protocol::{Operation, Timeline};

use super::read::present_entry;
use super::rules::{self, Candidate};
use crate::views::{Tables, timeline_of};
use crate::{ChatState, Notification, Route, attention, records};

/// An entry that asks for a push. It may have been refused.
#[derive(Debug)]
pub(super) struct RequestedPush {
    at: Index,
    user: Index,
    /// `None` for a test.
    message: Option<(Timeline, Entry)>,
}

impl RequestedPush {
    pub(super) fn read(tables: &dyn Tables, entry: &Entry) -> Option<Self> {
        let at = entry.index;
        match entry.payload.native_operation()? {
            Operation::TestPush(_) if entry.is_authenticated => {
                Some(Self { at, user: entry.author.id(at), message: None })
            }
            Operation::NotifyAnyway(request) => {
                let message = present_entry(tables, request.target)?;
                Some(Self { at, user: request.user.id(at), message: Some((timeline_of(&message)?, message)) })
            }
            _ => None,
        }
    }

    pub(super) fn notification(&self, chat: &ChatState, now: WallTime) -> Option<Notification> {
        let Self { at, user, .. } = *self;
        let Some((timeline, entry)) = &self.message else {
            let (receiver, browsers) =
                (chat.accounts.user_names().display(user), rules::browsers(chat, user, now));
            return Some(Notification::without_content(user, receiver, browsers, Route::Test, at));
        };
        let (index, author, conversation) =
            (entry.index, entry.author.id(entry.index), timeline.seen_by(user));
        if !attention::is_notified_anyway(chat, author, user, at)
            || !attention::listens_to(chat, user, conversation)
        {
            return None;
        }
        let record = records::record(chat, entry)?;
        let candidate = Candidate { user, conversation, thread: None, index, at, is_shared: false, author };
        let plain =
            rules::notification(chat, candidate, entry.payload.operation()?.text()?.as_str()?.into(), now)?;
        Some(Notification {
            route: Route::LateMention { message: index, link: record.link() },
            title: format!("❗ {}", plain.title),
            ..plain
        })
    }
}
