//! Repeats a page's `presence` request, because the timers of a hidden tab are too slow to keep its user online.

use papo_client::query::{Query, QueryReply};
use papo_client::{Answer, Answered, Ask, RequestId, RequestOutcome};

/// The presence of one page.
#[derive(Default)]
pub(super) struct Presence {
    /// The page's latest request.
    latest: Option<Ask>,
    /// The open repetition, and whether the page has asked about other people since.
    repetition: Option<(RequestId, bool)>,
    /// The last answer that the page received.
    online: Option<Vec<String>>,
}

impl Presence {
    /// Notes a request of the page.
    pub(super) fn asked(&mut self, ask: &Ask) {
        if matches!(ask, Ask::Read(Query::Presence(_))) {
            self.latest = Some(ask.clone());
            if let Some((_, is_outdated)) = &mut self.repetition {
                *is_outdated = true;
            }
        }
    }

    /// Returns the request to repeat, unless the last repetition is still open.
    pub(super) fn repeat(&mut self) -> Option<(RequestId, Ask)> {
        let ask = self.latest.clone().filter(|_| self.repetition.is_none())?;
        let id = RequestId::random();
        self.repetition = Some((id.clone(), false));
        Some((id, ask))
    }

    /// Notes an answer, and returns whether the page gets it. The answer to a repetition is sent only if it is news.
    pub(super) fn answered(&mut self, answered: &Answered) -> bool {
        let repetition = self.repetition.take_if(|(id, _)| *id == answered.request);
        let RequestOutcome::Stored(Answer::Read(QueryReply::Presence(reply))) = &answered.outcome else {
            return repetition.is_none();
        };
        if repetition
            .is_some_and(|(_, is_outdated)| is_outdated || self.online.as_ref() == Some(&reply.online))
        {
            return false;
        }
        self.online = Some(reply.online.clone());
        true
    }
}

#[cfg(test)]
mod tests {
    use papo_client::query::{self, Online};
    use papo_client::{Failure, Reason};

    use super::*;

    fn ask(user: &str) -> Ask {
        Ask::Read(query::Presence { users: Some(vec![user.into()]) }.into())
    }

    fn answer(request: RequestId, online: &[&str]) -> Answered {
        let online = online.iter().map(|user| (*user).to_owned()).collect();
        let outcome = RequestOutcome::Stored(Answer::Read(QueryReply::Presence(Box::new(Online { online }))));
        Answered { request, service: ask("").service(), seen: 0, index: 1, outcome }
    }

    #[test]
    fn the_page_gets_only_changes() {
        let mut presence = Presence::default();
        assert_eq!(presence.repeat(), None);
        presence.asked(&ask("bia"));
        assert!(presence.answered(&answer("own".into(), &[])));
        for (online, is_sent) in [(&[][..], false), (&["bia"], true), (&["bia"], false), (&[], true)] {
            let (id, repeated) = presence.repeat().expect("none is open");
            assert_eq!((repeated, presence.repeat()), (ask("bia"), None));
            assert_eq!(presence.answered(&answer(id, online)), is_sent);
        }
    }

    #[test]
    fn outdated_and_failed_repetitions_are_dropped() {
        let mut presence = Presence::default();
        presence.asked(&ask("bia"));
        let (id, _) = presence.repeat().expect("none is open");
        presence.asked(&ask("eva"));
        assert!(!presence.answered(&answer(id, &["bia"])));
        let (id, repeated) = presence.repeat().expect("none is open");
        assert_eq!(repeated, ask("eva"));
        let outcome = RequestOutcome::Failed(Failure::new(None, Reason::Unavailable));
        assert!(!presence.answered(&Answered { outcome, ..answer(id, &[]) }));
        assert!(presence.repeat().is_some());
    }
}
