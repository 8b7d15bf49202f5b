//! Repeats a page's `presence` request, because the timers of a hidden tab are too slow to keep its user online.

use std::hash::{BuildHasher, RandomState};

use papo_client::query::{self, Online, Query, QueryReply};
use papo_client::{Answer, Answered, Ask, RequestId, RequestOutcome};

/// The presence of one page.
#[derive(Default)]
pub(super) struct Presence {
    /// The page's latest request as JSON, in which its 200 names take a fifth of the memory.
    latest: Option<Box<str>>,
    /// The open repetition, and whether it asks about other people than the latest request.
    repetition: Option<(RequestId, bool)>,
    /// The hash of the last answer that the page received.
    online: Option<u64>,
    hasher: RandomState,
}

impl Presence {
    /// Notes a request of the page.
    pub(super) fn asked(&mut self, ask: &Ask) {
        if let Ask::Read(Query::Presence(query)) = ask {
            self.latest = serde_json::to_string(query).ok().as_deref().map(Box::from);
            if let Some((_, is_outdated)) = &mut self.repetition {
                *is_outdated = true;
            }
        }
    }

    /// The bytes that it keeps.
    pub(super) fn size(&self) -> usize {
        self.latest.as_deref().map_or(0, str::len)
    }

    /// Returns the request to repeat, unless the last repetition is still open. Without room for its names, it only keeps the user online.
    pub(super) fn repeat(&mut self, has_room: bool) -> Option<(RequestId, Ask)> {
        let latest = self.latest.as_ref().filter(|_| self.repetition.is_none())?;
        let query: query::Presence = if has_room {
            serde_json::from_str(latest).ok()?
        } else {
            query::Presence { users: Some(Vec::new()), since: None }
        };
        let ask = Ask::Read(query.into());
        let id = RequestId::random();
        self.repetition = Some((id.clone(), !has_room));
        Some((id, ask))
    }

    /// Leaves only who is online in the answer to a repetition, and returns the rest of it.
    pub(super) fn take_heartbeat(&self, answered: &mut Answered) -> Option<Online> {
        self.repetition.as_ref().filter(|(id, _)| *id == answered.request)?;
        let RequestOutcome::Stored(Answer::Read(reply)) = &mut answered.outcome else { return None };
        let QueryReply::Presence(heartbeat) = reply else { return None };
        let mut rest = std::mem::take(&mut **heartbeat);
        heartbeat.online = std::mem::take(&mut rest.online);
        Some(rest)
    }

    /// Notes an answer, and returns whether the page gets it. The answer to a repetition is sent only if it is news.
    pub(super) fn answered(&mut self, answered: &Answered) -> bool {
        let repetition = self.repetition.take_if(|(id, _)| *id == answered.request);
        let RequestOutcome::Stored(Answer::Read(QueryReply::Presence(reply))) = &answered.outcome else {
            return repetition.is_none();
        };
        let online = Some(self.hasher.hash_one(&reply.online));
        if repetition.is_some_and(|(_, is_outdated)| is_outdated || self.online == online) {
            return false;
        }
        self.online = online;
        true
    }
}

#[cfg(test)]
mod tests {
    use papo_client::{Failure, Reason};

    use super::*;

    fn ask(user: &str) -> Ask {
        Ask::Read(query::Presence { users: Some(vec![user.into()]), since: None }.into())
    }

    fn answer(request: RequestId, online: &[&str]) -> Answered {
        let online = online.iter().map(|user| (*user).to_owned()).collect();
        let outcome = RequestOutcome::Stored(Answer::Read(QueryReply::Presence(Box::new(Online {
            online,
            ..Online::default()
        }))));
        Answered { request, service: ask("").service(), seen: 0, index: 1, outcome }
    }

    #[test]
    fn the_page_gets_only_changes() {
        let mut presence = Presence::default();
        assert_eq!(presence.repeat(true), None);
        presence.asked(&ask("bia"));
        assert!(presence.answered(&answer("own".into(), &[])));
        for (online, is_sent) in [(&[][..], false), (&["bia"], true), (&["bia"], false), (&[], true)] {
            let (id, repeated) = presence.repeat(true).expect("none is open");
            assert_eq!((repeated, presence.repeat(true)), (ask("bia"), None));
            assert_eq!(presence.answered(&answer(id, online)), is_sent);
        }
    }

    #[test]
    fn outdated_and_failed_repetitions_are_dropped() {
        let mut presence = Presence::default();
        presence.asked(&ask("bia"));
        let (id, _) = presence.repeat(true).expect("none is open");
        presence.asked(&ask("eva"));
        assert!(!presence.answered(&answer(id, &["bia"])));
        let (id, repeated) = presence.repeat(true).expect("none is open");
        assert_eq!(repeated, ask("eva"));
        let outcome = RequestOutcome::Failed(Failure::new(None, Reason::Unavailable));
        assert!(!presence.answered(&Answered { outcome, ..answer(id, &[]) }));
        let (id, _) = presence.repeat(false).expect("none is open");
        assert!(!presence.answered(&answer(id, &[])), "it has asked about nobody");
    }
}
