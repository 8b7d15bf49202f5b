//! Takes a request from its bytes to its answer as a servidor does, in a chat that can be copied for each case.

use papo_access::{Checked, Moment, PreliminaryWrite, Received, Step};
use papo_chat::credentials;
use papo_chat::query::{Asker, Plan, WithQueryRule};
use papo_chat::replica::{Answer as Verdict, ClientRequest};
use papo_chat::search::NoIndex;
use papo_chat::views::{List, Rows, Tables, present_with_mentions, was_accepted};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::Outcome;
use papo_protocol::log::{RequestId, Salt, WriteRequest};
use papo_protocol::wire::reply::{Answer, Reason};
use papo_protocol::wire::request::{Access, Registration, Request, Sender};
use serde_json::{Value, json};

pub(crate) const CLIENT: Access =
    Access { sender: Sender::Client, registration: Registration::Invite, is_gateway: false };
pub(crate) const GATEWAY: Access = Access { is_gateway: true, ..CLIENT };
pub(crate) const OPEN: Access =
    Access { sender: Sender::OpenClient, registration: Registration::Open, is_gateway: false };
pub(crate) const OPERATOR: Access = Access { sender: Sender::Operator, ..CLIENT };

/// Everybody's password, because hashing is slow.
pub(crate) const PASSWORD: &str = "um bom segredo";

pub(crate) fn session(chat: &MemoryChat, user: &str) -> Value {
    json!(credentials::sign_session(&chat.state, &name(user), chat.time, 1))
}

/// Sends a request with a new session of that user.
pub(crate) fn ask(
    chat: &mut MemoryChat,
    user: &str,
    service: &str,
    mut keys: Value,
) -> Result<Value, Reason> {
    keys["session"] = session(chat, user);
    send(chat, CLIENT, service, keys)
}

pub(crate) fn send(
    chat: &mut MemoryChat,
    access: Access,
    service: &str,
    keys: Value,
) -> Result<Value, Reason> {
    let payload =
        rmp_serde::to_vec(&Value::from_iter([("service", service.into()), ("data", keys)])).unwrap();
    let request = Request::decode(&payload).map_err(|_| Reason::BadRequest)?;
    let mut request = Received::from(Request { access, ..request });
    if request.lacks_key() {
        return Err(papo_protocol::Refusal::Denied.into());
    }
    let counter = chat.state.last_applied();
    let (id, salt) = (RequestId::Broker { incarnation: 1, counter }, Salt(u128::from(counter).to_le_bytes()));
    let mut at = Moment { now: chat.time, random: counter, checked: None };
    let write = match request.ask(&chat.state, Some(chat.time), 0, &id, salt, &|_| false) {
        ClientRequest::Write(write) => *write,
        _ => loop {
            match request.step(&chat.state, &at)? {
                Step::Answer(answer) => return Ok(keys_of(answer)),
                Step::Status | Step::Records { .. } => return Ok(json!({})),
                Step::Query(query) => {
                    let (now, time, user) = (chat.now, chat.time, request.authenticated_user);
                    let plan = query.rule().plan(Asker {
                        chat: &chat.state,
                        live: &mut chat.live,
                        now,
                        time,
                        user,
                    })?;
                    return read(chat, plan);
                }
                Step::Hash(_) => request.hashed("$argon2id$nova"),
                Step::Check { password, tried } => {
                    let right = tried.iter().position(|it| it.reveal() == PASSWORD && password.set != 0);
                    at.checked = Some(Checked { against: password.set, right });
                }
                Step::PreliminaryWrite(preliminary) => {
                    let refusal = preliminary.refusal;
                    append(chat, request.preliminary_request(&chat.state, *preliminary, &id, salt))?;
                    refusal.map_or(Ok(()), Err)?;
                    request.has_had_preliminary_write = true;
                }
                Step::Report(write) => {
                    let preliminary = PreliminaryWrite::of_report(&chat.state, *write, &|_| false);
                    append(chat, request.preliminary_request(&chat.state, preliminary, &id, salt))?;
                    request.has_had_preliminary_write = true;
                }
                step @ (Step::Order | Step::LookUp(_) | Step::FindImport(_)) => {
                    if let Step::LookUp(index) = step {
                        let mut entry = chat.tables.entry(index).filter(|it| was_accepted(&chat.tables, it));
                        if let Some(entry) = &mut entry {
                            present_with_mentions(&chat.tables, entry);
                        }
                        request.authorize(&chat.state, entry.as_ref())?;
                    }
                    break request.write_request(&chat.state, &id, salt, &|_| false).unwrap();
                }
            }
        },
    };
    let verdict = Verdict::Written { outcome: Outcome::Done, index: append(chat, write)? };
    request.told(&chat.state, &at, verdict).map(keys_of)
}

fn append(chat: &mut MemoryChat, write: WriteRequest) -> Result<u64, Reason> {
    Ok(chat.append(
        write.author.as_ref(),
        write.authenticated_user.is_some(),
        Some(write.request_id),
        write.payload,
    )?)
}

fn keys_of(answer: Answer) -> Value {
    match answer {
        Answer::Done(_, done) => json!(done),
        Answer::Invitation(invitation) => json!({"invitation": invitation.reveal()}),
        _ => json!({}),
    }
}

fn read(chat: &MemoryChat, plan: Plan) -> Result<Value, Reason> {
    let records = |timeline| -> Vec<_> {
        chat.tables.all(List::Timeline(timeline)).iter().map(|row| chat.record(row.index)).collect()
    };
    Ok(match plan {
        Plan::Reply(reply) | Plan::AfterMarkers(reply) => json!(reply),
        Plan::Read(read) => json!(read.run(&chat.tables).run(&chat.state, &|_| {})?),
        Plan::Search(read) => json!(read.run(&chat.tables, &NoIndex).run(&chat.state, &|_| {})?),
        Plan::Chunk(at) => json!(at.entry),
        Plan::Page { timeline, .. } => json!(records(timeline)),
        Plan::Since { timelines, topics, .. } => json!({
            "records": timelines.into_iter().map(records).collect::<Vec<_>>(),
            "topics": ([topics.channels, vec![topics.inbox]].concat()),
        }),
    })
}
