//! Notices that the bucket has fallen silent.
//!
//! A broker gives a request up before the bucket's own timeout, and blames the servidores. Its client then asks again, which
//! gets over one dead connection. If the silence lasts, requests fail here first, in the bucket's name.

use std::time::Duration;

use papo_chat::replica::RequestToken;
use papo_protocol::FileId;
use papo_protocol::clock::Instant;

/// Longer than the bucket's client waits on one connection, and shorter than a gateway repeats a request.
const SILENCE: Duration = Duration::from_secs(7);
/// How long a request waits for a silent bucket, which may be back.
const CHANCE: Duration = Duration::from_secs(1);
/// How many chunks may be on their way. This bounds their memory.
const MOST: usize = 48;

/// The chunks on their way to the bucket, or those on their way from it. Their requests may be answered already.
#[derive(Debug, Default)]
pub(crate) struct Waits {
    open: Vec<(RequestToken, FileId, Instant)>,
    /// Since when chunks have waited, and none has got through.
    since: Instant,
}

impl Waits {
    pub(crate) fn begin(&mut self, now: Instant, token: RequestToken, file: FileId) {
        if self.is_empty() {
            self.since = now;
        }
        self.open.push((token, file, now));
    }

    pub(crate) fn end(&mut self, now: Instant, token: RequestToken, is_ok: bool) {
        self.open.retain(|(open, ..)| *open != token);
        if is_ok {
            self.since = now;
        }
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    pub(crate) const fn is_full(&self) -> bool {
        self.open.len() >= MOST
    }

    /// Whether the bucket's silence has filled it.
    pub(crate) fn is_stuck(&self, now: Instant) -> bool {
        self.is_full() && now >= self.since + SILENCE
    }

    pub(crate) fn has(&self, file: FileId) -> bool {
        self.open.iter().any(|(_, of, _)| *of == file)
    }

    /// The requests that should wait no longer.
    pub(crate) fn overdue(&self, now: Instant) -> impl Iterator<Item = RequestToken> {
        let is_silent = now >= self.since + SILENCE;
        self.open.iter().take_while(move |(.., began)| is_silent && now >= *began + CHANCE).map(|it| it.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_lasting_silence_ends_requests() {
        let at = |seconds| Instant::ZERO + Duration::from_secs(seconds);
        let overdue = |waits: &Waits, seconds| waits.overdue(at(seconds)).collect::<Vec<_>>();
        let mut waits = Waits::default();
        waits.begin(at(100), 1, FileId(1));
        assert!(overdue(&waits, 106).is_empty(), "an idle time is no silence");
        waits.begin(at(107), 2, FileId(1));
        assert_eq!(overdue(&waits, 107), [1]);
        waits.end(at(110), 1, false);
        assert_eq!(overdue(&waits, 110), [2]);

        (3..99).for_each(|token| waits.begin(at(110), token, FileId(2)));
        assert!(waits.is_stuck(at(111)));
        waits.end(at(111), 3, true);
        assert!(overdue(&waits, 115).is_empty() && !waits.is_stuck(at(115)), "it is only busy");
    }
}
