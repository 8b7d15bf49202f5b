//! Translates requests and answers into ledger events.

use std::time::Duration;

use papo_client::{
    Answer, Answered, Ask, ConversationName, Operation, Reason, Record, Refusal, RequestOutcome, Shown,
};
use papo_protocol::wire::reply::Reply;
use papo_protocol::wire::request::Request;
use papo_protocol::wire::{Secret, names, timestamp};

use crate::Asker;
use crate::audit::{Act, Event, Recorder, Topic};

/// The reason of [`Event::Unknown`] if there was no answer at all.
pub const NO_ANSWER: &str = "no answer";

/// Returns the request for an act in its author's session.
pub(crate) fn ask(act: &Act, password: Option<&Secret>) -> Ask {
    match &act.operation {
        Operation::Login(_) => Ask::Login {
            user: act.author.clone(),
            saved: None,
            password: password.cloned(),
            invitation: None,
            register: true,
        },
        operation => Ask::Do(operation.clone()),
    }
}

/// Returns the request for an act outside of any session of the client library.
///
/// # Panics
/// If the author's name is not valid.
fn request(id: &str, act: &Act, session: Option<String>) -> Request {
    let author = names::refer(&act.author).expect("names of a load are well formed");
    let request = Request::new(act.operation.clone().into());
    Request { author: Some(author), request_id: Some(id.to_owned()), session, ..request }
}

/// Returns the event for the outcome of a write.
pub(crate) fn end(answered: &Answered) -> Event {
    let request_id = answered.request.as_str().to_owned();
    match &answered.outcome {
        RequestOutcome::Stored(_) => Event::Acknowledged { request_id, index: answered.index },
        RequestOutcome::Refused(failure) => {
            Event::Refused { request_id, reason: failure.english.to_string() }
        }
        RequestOutcome::Unknown(failure) => {
            Event::Unknown { request_id, reason: failure.english.to_string() }
        }
        RequestOutcome::Failed(failure) => {
            Event::TurnedAway { request_id, reason: failure.english.to_string() }
        }
    }
}

/// Sends a request once, without the client library, and records for `client` what happens within `limit`. `session` is the token
/// of the author's session, if there is one.
///
/// # Panics
/// If the author's name is not valid.
pub fn attempt(
    recorder: &Recorder,
    asker: &mut Asker,
    client: &str,
    id: &str,
    act: &Act,
    session: Option<String>,
    limit: Duration,
) -> Event {
    let attempted = Event::Attempted { request_id: id.to_owned(), act: act.clone(), replies_to: None };
    recorder.record(client, attempted);
    let answer = asker.ask(&request(id, act, session), limit);
    let event = repeated(id.to_owned(), answer.as_deref().map(Reply::decode).and_then(Result::ok).as_ref());
    recorder.record(client, event.clone());
    event
}

/// Returns the event for the answer to such a request. `None` means that there was no answer.
pub(crate) fn repeated(request_id: String, reply: Option<&Reply>) -> Event {
    let Some(reply) = reply else {
        return Event::Unknown { request_id, reason: NO_ANSWER.to_owned() };
    };
    match &reply.answer {
        Ok(Answer::Done(..)) => Event::Acknowledged { request_id, index: reply.index },
        Ok(other) => Event::Refused { request_id, reason: format!("answered as {}", other.service()) },
        Err(failure) => {
            let reason = failure.english.to_string();
            match failure.reason {
                Reason::NotOrdered | Reason::RateLimited | Reason::Ahead => {
                    Event::TurnedAway { request_id, reason }
                }
                Reason::Unknown | Reason::Unavailable | Reason::Internal | Reason::Other => {
                    Event::Unknown { request_id, reason }
                }
                _ => Event::Refused { request_id, reason },
            }
        }
    }
}

/// Whether a write was refused because its name is taken, which is expected if others want the same name.
pub(crate) fn is_taken(answered: &Answered) -> bool {
    let reason = answered.outcome.failure().map(|failure| failure.reason);
    matches!(reason, Some(Reason::Refused(Refusal::UserExists | Refusal::ChannelExists)))
}

/// Returns the topic in which a message was shown to `user`, or `None` for a message that they sent to somebody else.
pub(crate) fn topic(shown: &Shown, user: &str) -> Option<Topic> {
    match &shown.to {
        ConversationName::Channel(channel) => Some(Topic::Channel(channel.clone())),
        ConversationName::User(to) => {
            (to == user).then(|| Topic::Private(shown.record.from.clone(), to.clone()))
        }
    }
}

/// Converts a record from a page of history to the checkers' type.
pub(crate) fn record(told: &Record) -> crate::audit::Record {
    crate::audit::Record {
        index: told.index,
        act: Act::new(&told.from, told.operation.clone()),
        timestamp: timestamp::format(told.time),
        clock: told.clock.get(),
        request_id: told.request_id.clone(),
        rest: [].into_iter().collect(),
    }
}
