//! Rations the fetching of pages, and caches its results.

use std::collections::VecDeque;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use papo_https::Roots;
use papo_preview::{Document, Fetcher, Host, Summary};
use papo_service::{Buckets, Clock, RateLimit};
use tokio::time::{Instant, timeout_at};

use crate::admission::body::parse_in_turn;
use crate::memory::figures::{LINK_FETCHES, LINK_TASKS, LINKS_CACHED};
use crate::memory::{Memory, Permit, Pool, Shares};

/// The links of one account that are not in the cache.
const RATE: RateLimit = RateLimit::per_second(1, 20);
/// How long a link may wait for its turn.
const WAIT: Duration = Duration::from_secs(10);
/// How long a result is cached. It must last from pasting a link to sending it.
const FRESH: Duration = Duration::from_secs(120);

/// The gateway's access to linked sites. It exists only if previews are on.
pub(in crate::routes) struct Sites {
    fetcher: Fetcher,
    tasks: Pool,
    fetches: Pool,
    /// An account fetches one page at a time, so its slow sites leave room for others.
    turns: Shares<String>,
    rates: Mutex<Buckets<String>>,
    clock: Clock,
    cache: Mutex<VecDeque<Cached>>,
}

#[derive(Clone)]
struct Cached {
    key: blake3::Hash,
    fetched: Instant,
    summary: Option<Summary>,
}

impl Sites {
    pub(in crate::routes) fn new(listed: &[Host], excluded: &[Host]) -> Self {
        let roots = Roots::of_system();
        if roots.is_empty() {
            tracing::error!("no https link can get a preview: install ca-certificates, or set SSL_CERT_FILE");
        }
        Self {
            fetcher: Fetcher::new(roots, listed, excluded),
            tasks: Pool::new(LINK_TASKS),
            fetches: Pool::new(LINK_FETCHES),
            turns: Shares::new(1),
            rates: Mutex::new(Buckets::new(RATE)),
            clock: Clock::start(),
            cache: Mutex::default(),
        }
    }

    /// Returns the room for one background task, if there is any.
    pub(super) fn admit(&self) -> Option<Permit> {
        self.tasks.try_take(1)
    }

    pub(super) async fn summary(&self, memory: &Memory, user: &str, link: &str) -> Option<Summary> {
        // Accounts share no results, because a fast answer would reveal that somebody else has sent the link.
        let key = blake3::hash(format!("{user}\n{link}").as_bytes());
        if let Some(cached) = self.cached(key) {
            return cached.summary;
        }
        if !lock(&self.rates).take(self.clock.now().instant, user) {
            return without_preview("its author has sent too many links");
        }
        let deadline = Instant::now() + WAIT;
        let turn = async { (self.turns.of(user.to_owned()).take(1).await, self.fetches.take(1).await) };
        let Ok(_turn) = timeout_at(deadline, turn).await else {
            return without_preview("too many pages are being fetched");
        };
        // The draft's page may have arrived while its message was waiting.
        if let Some(cached) = self.cached(key) {
            return cached.summary;
        }
        let summary = Box::pin(self.fetch(memory, link)).await;
        let mut cache = lock(&self.cache);
        cache.truncate(LINKS_CACHED - 1);
        cache.push_front(Cached { key, fetched: Instant::now(), summary: summary.clone() });
        summary
    }

    async fn fetch(&self, memory: &Memory, link: &str) -> Option<Summary> {
        let parse =
            |document: Document| async move { parse_in_turn(memory, move || document.parse()).await.ok() };
        match self.fetcher.fetch(link, parse).await {
            Ok(summary) => Some(summary),
            Err(cause) => without_preview(&cause.to_string()),
        }
    }

    fn cached(&self, key: blake3::Hash) -> Option<Cached> {
        let mut cache = lock(&self.cache);
        cache.retain(|cached| cached.fetched.elapsed() < FRESH);
        cache.iter().find(|cached| cached.key == key).cloned()
    }
}

pub(super) fn without_preview<T>(cause: &str) -> Option<T> {
    tracing::debug!(cause, "a link gets no preview");
    None
}

fn lock<T>(state: &Mutex<T>) -> MutexGuard<'_, T> {
    state.lock().unwrap_or_else(PoisonError::into_inner)
}
