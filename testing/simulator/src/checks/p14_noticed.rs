//! P14: a message that calls somebody stays marked until they have read it.
//!
//! Markers are lost if all servidores that hold them crash, so a servidor may mark more than the model does. It must never mark less.

use std::collections::BTreeMap;

use papo_chat::{ChatState, channels};
use papo_fuzz::{Marks, Unseen};
use papo_protocol::Timeline;
use papo_protocol::log::{Index, NameKind};
use papo_protocol::query::{MarkRead, QueryReply};
use papo_protocol::wire::names;

use super::{Check, broken};

/// The calls in the log, and what people have said that they read.
#[derive(Debug, Default)]
pub struct Noticed {
    /// The model of the log.
    pub marks: Marks,
    /// By person. They keep their names, because a request may arrive after a rename.
    reads: BTreeMap<String, Vec<MarkRead>>,
}

impl Noticed {
    /// Records a request, whatever becomes of it.
    pub fn sent(&mut self, person: &str, read: MarkRead) {
        self.reads.entry(person.to_owned()).or_default().push(read);
    }

    /// The calls up to the entry `seen` that the person has still not read.
    pub fn open_calls(&self, chat: &ChatState, person: &str, seen: Index) -> Vec<Unseen> {
        let id = |kind, name: &str| channels::id_of(chat, kind, &names::refer(name).ok()?);
        let Some(user) = id(NameKind::User, person) else { return Vec::new() };
        let may_be_of = |read: &MarkRead, timeline| match (&read.channel, timeline) {
            (Some(name), Timeline::Channel(channel)) => {
                id(NameKind::Channel, name.display()) == Some(channel)
            }
            // The name of a deleted account no longer tells whose it was.
            (None, Timeline::Pair(one, other)) => {
                let with = chat.accounts.account_name(one + other - user);
                with.key.is_empty() || read.with.as_ref().is_some_and(|name| name.display() == with.display)
            }
            _ => false,
        };
        let mut unseen = self.marks.unseen(chat, user, |(timeline, thread)| {
            let reads = self.reads.get(person).into_iter().flatten();
            reads
                .filter(|read| read.thread == thread && may_be_of(read, timeline))
                .map(|read| read.upto)
                .max()
                .unwrap_or(0)
        });
        unseen.retain(|it| it.calls && it.since <= seen);
        unseen
    }
}

/// Checks an answer to `unread`, or the first page of `activity`, as far as it is not cut.
///
/// # Errors
/// If it does not mark one of these calls.
pub fn marked(person: &str, calls: &[Unseen], reply: &QueryReply) -> Check {
    let is_marked = |call: &&Unseen| match reply {
        QueryReply::Unread(counts) => counts.conversations.iter().any(|it| {
            let all = it.unread + it.threads.iter().map(|thread| thread.unread).sum::<u64>();
            let is_cut = all > it.newest.len() as u64
                && it.newest.iter().all(|listed| listed.index > call.message.index);
            is_cut
                || it.newest.iter().any(|listed| {
                    listed.index == call.message.index && listed.mention >= call.message.mention
                })
        }),
        QueryReply::Activity(page) => page
            .messages
            .iter()
            .find(|it| it.message.index == call.message.index)
            .map_or(page.more, |it| it.unread),
        _ => true,
    };
    calls.iter().find(|call| !is_marked(call)).map_or(Ok(()), |call| {
        let (index, service) = (call.message.index, reply.wire_name());
        broken("P14 noticed", format!("{person} has not read {index}, but `{service}` does not mark it"))
    })
}

/// Checks a coordinator that sends markers to its followers.
///
/// # Errors
/// If one of those may run a release that cannot read them.
pub fn may_copy_markers(chat: &ChatState) -> Check {
    match chat.cluster.cluster_version() {
        version @ ..6 => {
            broken("P14 noticed", format!("markers are sent to followers in cluster version {version}"))
        }
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use papo_fuzz::MemoryChat;
    use papo_fuzz::samples::TIME;
    use serde_json::json;

    use super::super::testing::sentence;
    use super::*;

    #[test]
    fn a_call_that_is_cleared_without_a_request_is_found() {
        let mut chat = MemoryChat::new(TIME);
        for user in ["ana", "bia"] {
            chat.must(user, "login", json!({"hash": "$argon2id$"}));
        }
        let said = chat.must("ana", "message", json!({"dst": "bia", "message": "oi"}));
        let mut noticed = Noticed { marks: chat.marks.clone(), ..Noticed::default() };
        let check = |chat: &mut MemoryChat, noticed: &Noticed| {
            ["unread", "activity"].map(|service| {
                let reply = QueryReply::read(service, chat.ask("bia", service, json!({})).expect("she may"));
                marked(
                    "bia",
                    &noticed.open_calls(&chat.state, "bia", said),
                    &reply.expect("its keys").expect("a reply"),
                )
            })
        };
        assert_eq!(check(&mut chat, &noticed), [Ok(()), Ok(())]);
        let read = MarkRead { with: Some("ana".into()), upto: said, ..MarkRead::default() };
        chat.ask("bia", "read", json!(read)).expect("she may");
        for violation in check(&mut chat, &noticed) {
            assert!(sentence(violation).starts_with("P14 noticed: bia has not read 4"));
        }
        noticed.sent("bia", read);
        assert_eq!(check(&mut chat, &noticed), [Ok(()), Ok(())]);
    }
}
