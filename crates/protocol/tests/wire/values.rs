//! Strategies for values that could cross the wire.

use papo_fuzz::samples;
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Name, NameKind, NameRef};
use papo_protocol::operation::{Field, Requester};
use papo_protocol::query::Query;
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Body, Conversation, PageRange, Request};
use papo_protocol::{ConversationName, Operation, Record, RestoreStep};
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;

/// Any valid name.
pub(crate) fn name() -> BoxedStrategy<String> {
    prop_oneof!["[a-zA-Z]{2,12}", "[a-zçãéñß李☕]{2,8}"]
        .prop_filter_map("reserved", |text| check::takes(NameKind::User, &text).ok())
        .prop_map(|name| name.display)
        .boxed()
}

fn checked() -> impl Strategy<Value = Name> {
    name().prop_map(|text| check::refers(NameKind::User, &text).expect("a name that can be taken is one"))
}

/// An operation, as a client reads it from a record: without the keys of its names.
pub(crate) fn told(mut operation: Operation) -> Operation {
    for part in operation.fields_mut() {
        if let Field::ExistingName(_, _, name) | Field::NewName(_, _, name) = part {
            *name = NameRef::from(name.display());
        }
    }
    operation
}

/// Any operation, as a client reads it.
fn operation() -> impl Strategy<Value = Operation> {
    papo_fuzz::values::operation(name(), message()).prop_map(told)
}

/// Any operation, as a servidor accepts it.
fn asked() -> impl Strategy<Value = Operation> {
    operation().prop_filter("only servidores write it", is_requestable).prop_map(taken)
}

/// Whether clients can request it.
pub(crate) fn is_requestable(operation: &Operation) -> bool {
    operation.facts().requester != Requester::Servidor
}

/// Any query, as a servidor accepts it.
fn query() -> impl Strategy<Value = Query> {
    (select(Query::WIRE_NAMES), option::of(name()), name(), any::<u64>()).prop_map(
        |(service, channel, user, index)| {
            let mut query = samples::query(service, channel.as_deref(), &user, index);
            check::query(&mut query).expect("names that can be taken");
            query
        },
    )
}

/// Converts an operation to what a servidor accepts from a client.
pub(crate) fn taken(mut operation: Operation) -> Operation {
    check::operation(&mut operation, Origin::Here).expect("names and texts that can be taken");
    operation
}

pub(crate) fn message() -> BoxedStrategy<String> {
    "[^\\p{Cc}]{1,40}".boxed()
}

pub(crate) fn time() -> impl Strategy<Value = WallTime> {
    (0..i64::MAX / 1000).prop_map(|micros| WallTime::from_nanos(micros * 1000))
}

pub(crate) fn clock() -> impl Strategy<Value = Lamport> {
    (0..Lamport::LIMIT).prop_map(Lamport::new)
}

pub(crate) fn request_id() -> impl Strategy<Value = Option<String>> {
    option::of("[!-~]{1,64}")
}

pub(crate) fn to() -> impl Strategy<Value = ConversationName> {
    prop_oneof![name().prop_map(ConversationName::Channel), name().prop_map(ConversationName::User)]
}

pub(crate) fn record() -> impl Strategy<Value = Record> {
    (any::<u64>(), time(), clock(), name(), operation(), request_id()).prop_map(
        |(index, time, clock, from, operation, request_id)| Record {
            index,
            time,
            clock,
            from,
            operation,
            request_id,
        },
    )
}

/// Reasons that a client can distinguish. Some refusals have the same name on the wire.
pub(crate) fn reasons() -> Vec<Reason> {
    Reason::all().filter(|reason| Reason::parse(reason.as_str()) == *reason).collect()
}

fn page() -> impl Strategy<Value = PageRange> {
    prop_oneof![
        Just(PageRange::Newest),
        any::<u64>().prop_map(PageRange::Before),
        any::<u64>().prop_map(PageRange::After),
        any::<(u64, u64)>().prop_map(|(after, before)| PageRange::Between { after, before }),
    ]
}

fn conversation() -> impl Strategy<Value = Conversation> {
    prop_oneof![
        4 => checked().prop_map(Conversation::Channel),
        4 => checked().prop_map(Conversation::With),
        1 => Just(Conversation::Inbox),
    ]
}

fn body() -> impl Strategy<Value = Body> {
    let limit = 1..=200_usize;
    prop_oneof![
        8 => query().prop_map(Body::Read),
        3 => (operation(), time(), clock(), any::<[bool; 2]>()).prop_map(|(mut operation, time, clock, flags)| {
            check::operation(&mut operation, Origin::Backup).expect("names and texts that can be taken");
            let [is_authenticated, is_tracked] = flags;
            Body::Restore(RestoreStep::Record { operation, time, clock, is_authenticated, is_tracked })
        }),
        8 => asked().prop_map(Body::Write),
        4 => (asked().prop_filter("about something here", |it| it.clone().handler_mut().references_mut().is_empty()), time(), clock())
            .prop_map(|(operation, time, clock)| Body::Import { operation, time, clock }),
        2 => (conversation(), page(), limit.clone()).prop_map(|(conversation, page, limit)| Body::history(conversation, page, limit)),
        1 => (any::<u64>(), option::of(time()), limit.clone())
            .prop_map(|(since, at, limit)| Body::sync(since, at, limit)),
        1 => Just(Body::Status),
        1 => Just(Body::Features),
        1 => (any::<u64>(), limit).prop_map(|(after, limit)| Body::Export { after, limit }),
    ]
}

pub(crate) fn request() -> impl Strategy<Value = Request> {
    (checked(), request_id(), any::<u64>(), clock(), option::of(time()), option::of("[!-~]{1,80}"), body())
        .prop_map(|(author, request_id, seen, clock, timestamp, session, body)| {
            let must_have_id = matches!(body, Body::Import { .. } | Body::Restore(_));
            let request_id = request_id.or_else(|| must_have_id.then(|| "id".to_owned()));
            let new = session.clone().unwrap_or_else(|| "nova".to_owned()).into();
            let asked = Request::new(body);
            Request {
                author: Some(author),
                request_id,
                seen,
                clock,
                timestamp,
                session,
                new: Some(new),
                ..asked
            }
        })
}
