//! P2: a request takes effect once and has one answer, however often it is retried.

use std::collections::HashMap;

use papo_protocol::log::Index;
use papo_protocol::{Outcome, RequestKey};

use super::{Check, broken};

const P: &str = "P2 once";

/// The first index and the outcome of each request.
#[derive(Clone, Debug, Default)]
pub struct Once {
    settled: HashMap<RequestKey, (Index, Outcome)>,
}

impl Once {
    /// Returns where a request was settled, and its outcome.
    pub fn settled(&self, key: RequestKey) -> Option<(Index, Outcome)> {
        self.settled.get(&key).copied()
    }

    /// Records an entry that was applied at `index`. `retry_of` is the index of the first entry of the request, if this is a retry.
    ///
    /// # Errors
    /// If the request took effect twice, or a copy has another outcome.
    pub fn applied(
        &mut self,
        key: RequestKey,
        index: Index,
        retry_of: Option<Index>,
        outcome: Outcome,
    ) -> Check {
        match (self.settled(key), retry_of) {
            (None, None) => {
                self.settled.insert(key, (index, outcome));
                Ok(())
            }
            (Some((first, _)), None) => {
                broken(P, format!("request {key} took effect twice, at {first} and at {index}"))
            }
            (Some((first, settled)), Some(retry_of)) if first == retry_of && settled == outcome => Ok(()),
            (Some((first, settled)), Some(_)) => broken(
                P,
                format!(
                    "request {key} came to {settled:?} at {first}, and its copy at {index} to {outcome:?}"
                ),
            ),
            (None, Some(retry_of)) => {
                broken(P, format!("request {key} was taken for a retry of {retry_of}, which it is not"))
            }
        }
    }

    /// Checks the answer that a client received.
    ///
    /// # Errors
    /// If the log says something else.
    pub fn answered(&self, key: RequestKey, index: Index, outcome: Outcome) -> Check {
        match self.settled(key) {
            Some((first, settled)) if (first, settled) != (index, outcome) => broken(
                P,
                format!("request {key} has two answers: {settled:?} at {first}, and {outcome:?} at {index}"),
            ),
            _ => Ok(()),
        }
    }
}

/// Reports a client that was wrongly told that it had used this id for another request.
///
/// # Errors
/// Always.
pub fn mistaken(key: RequestKey) -> Check {
    broken(P, format!("request {key} was taken for another one"))
}

#[cfg(test)]
mod tests {
    use papo_protocol::Refusal;

    use super::super::testing::{key, sentence};
    use super::*;

    #[test]
    fn a_second_effect_is_found() {
        let mut once = Once::default();
        assert_eq!(once.applied(key("a"), 3, None, Outcome::Done), Ok(()));
        assert_eq!(once.applied(key("a"), 5, Some(3), Outcome::Done), Ok(()));
        let twice = sentence(once.applied(key("a"), 6, None, Outcome::Done));
        assert_eq!(twice, format!("P2 once: request {} took effect twice, at 3 and at 6", key("a")));
        assert!(sentence(once.applied(key("b"), 7, Some(3), Outcome::Done)).contains("which it is not"));
    }

    #[test]
    fn two_answers_to_one_id_are_found() {
        let mut once = Once::default();
        assert_eq!(once.applied(key("a"), 3, None, Outcome::Done), Ok(()));
        assert_eq!(once.answered(key("a"), 3, Outcome::Done), Ok(()));
        let refused = Outcome::Refused(Refusal::UserExists);
        assert!(sentence(once.answered(key("a"), 3, refused)).contains("has two answers"));
        assert!(sentence(once.answered(key("a"), 4, Outcome::Done)).contains("has two answers"));
    }
}
