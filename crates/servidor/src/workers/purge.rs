//! Erases deleted channels: the coordinator reads the oldest entries that are left of one, and logs their erasure.

use papo_chat::replica::RequestToken;
use papo_protocol::clock::Instant;
use papo_protocol::log::{Index, Payload};

use crate::lookup::OwnRead;
use crate::submitter::Context;

/// About how many chunks of a deleted channel's files one entry erases.
const CHUNKS: usize = 1024;

#[derive(Debug, Default)]
pub(super) struct Purger {
    /// The read or the write that is on its way, and its deadline.
    step: Option<(RequestToken, Instant)>,
}

impl Purger {
    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>) {
        if let Some(channel) =
            cx.replica.chat().channels.channel_to_purge().filter(|_| cx.replica.coordinates())
            && self.step.is_none_or(|(_, deadline)| deadline < cx.now.instant)
        {
            self.step = Some((cx.read(OwnRead::Purge(channel)), cx.deadline()));
        }
    }

    /// Logs the erasure of what that read has found.
    pub(super) fn found(&mut self, cx: &mut Context<'_>, channel: Index, mut entries: Vec<Index>) {
        let mut chunks = 0;
        entries.retain(|entry| {
            let fits = chunks < CHUNKS;
            chunks += cx.replica.chat().files.chunks_in(*entry);
            fits
        });
        self.step = Some((cx.write(None, Payload::Purge { channel, entries }), cx.deadline()));
    }

    /// Notes that the core has answered a write. Returns whether it was this erasure.
    pub(super) fn decided(&mut self, token: RequestToken) -> bool {
        self.step.take_if(|(step, _)| *step == token).is_some()
    }
}
