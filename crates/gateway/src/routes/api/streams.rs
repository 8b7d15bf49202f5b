//! The limits of event streams.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError, Weak};

use papo_client::Reason;
use tokio::sync::Semaphore;

use crate::routes::refused::Refused;

/// How many streams may read from the chat at the same time. A message wakes all its readers, and pages must still be served then.
const READING: usize = 32;

/// The open streams of one gateway.
#[derive(Debug)]
pub(in crate::routes) struct Streams {
    per_account: usize,
    open: Mutex<HashMap<String, Weak<()>>>,
    pub(super) reading: Semaphore,
}

impl Streams {
    pub(in crate::routes) fn new(per_account: u32) -> Self {
        Self { per_account: per_account as usize, open: Mutex::default(), reading: Semaphore::new(READING) }
    }

    /// Counts a stream of this account until the result is dropped.
    pub(super) fn take_place(&self, user: &str) -> Result<Arc<()>, Refused> {
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        open.retain(|_, places| places.strong_count() > 0);
        let place = open.get(user).and_then(Weak::upgrade).unwrap_or_default();
        let most = self.per_account;
        if Arc::strong_count(&place) > most {
            return Err(Refused::new(
                Reason::RateLimited,
                format!("This account has {most} open event streams already. Close one first."),
                format!("Esta conta já tem {most} fluxos de eventos abertos. Feche um antes."),
            ));
        }
        open.insert(user.to_owned(), Arc::downgrade(&place));
        Ok(place)
    }
}
