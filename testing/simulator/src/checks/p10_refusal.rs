//! P10: a refused request never takes effect, and queues are bounded.

use papo_protocol::RequestKey;

use super::{Check, broken};

const P: &str = "P10 refusal";

/// The writes whose clients were told that they certainly had no effect.
#[derive(Clone, Debug, Default)]
pub struct Refusals {
    refused: Vec<RequestKey>,
}

impl Refusals {
    /// Records that every answer to this write said that it certainly had no effect.
    pub fn refused(&mut self, key: RequestKey) {
        self.refused.push(key);
    }

    /// Checks the end of a run. `took_effect` looks a request up in the log.
    ///
    /// # Errors
    /// If a refused request took effect.
    pub fn end(&self, took_effect: impl Fn(RequestKey) -> bool) -> Check {
        match self.refused.iter().find(|key| took_effect(**key)) {
            Some(key) => broken(P, format!("request {key} was refused as not ordered, and took effect")),
            None => Ok(()),
        }
    }
}

/// Checks the length of a queue: `who` has `waiting` items of `what`.
///
/// # Errors
/// If that is more than `limit`.
pub fn bounded(who: &str, what: &str, waiting: usize, limit: usize) -> Check {
    if waiting > limit {
        return broken(P, format!("an unbounded queue: {who} has {waiting} {what}, the limit is {limit}"));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::testing::{key, sentence};
    use super::*;

    #[test]
    fn a_refused_request_that_took_effect_is_found() {
        let mut refusals = Refusals::default();
        refusals.refused(key("a"));
        assert_eq!(refusals.end(|_| false), Ok(()));
        assert!(sentence(refusals.end(|_| true)).contains("was refused as not ordered"));
    }

    #[test]
    fn unbounded_queues_are_found() {
        assert_eq!(bounded("s1", "writes", 10, 10), Ok(()));
        assert!(sentence(bounded("s1", "writes", 11, 10)).contains("unbounded queue: s1 has 11 writes"));
    }
}
