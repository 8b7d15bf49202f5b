//! Limits what an unknown bug costs. A request that meets one is refused. An entry that meets one stops the servidor.

use std::path::Path;
use std::sync::{Arc, Mutex};

use papo_access::Received;
use papo_protocol::log::Entry;
use papo_protocol::wire::Service;
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{BadRequest, Request};
use papo_protocol::{Operation, Refusal};
use papo_service::{Activity, EntryAdvice, advise_on_entries};
use papo_store::LogReader;
#[cfg(feature = "sabotage")]
pub(crate) use papo_store::sabotage::strike;

/// The answer to a request that has met a bug. Clients and brokers repeat no refusal, even one that they do not know.
pub(crate) const BUG: Reason = Reason::Refused(Refusal::Bug);

/// Marks a place where a sabotaged build can have a bug.
#[cfg(not(feature = "sabotage"))]
pub(crate) const fn strike(_stage: &str, _subject: &str) {}

/// Runs a decoder, and returns `None` if it panics.
pub(crate) fn decoding<T>(decode: impl FnOnce() -> T) -> Option<T> {
    Activity::Job("decode").contain_panic(decode)
}

/// Decodes a request, and returns `None` if that panics.
pub(crate) fn decode_request(payload: &[u8]) -> Option<Result<Received, BadRequest>> {
    decoding(|| {
        let request = Request::decode(payload)?;
        strike("decode", request.service().as_str());
        Ok(request.into())
    })
}

/// Runs a stage of a request, and turns its panic into [`BUG`]. `work` may change the request, but nothing that others share.
pub(crate) fn contain<T>(stage: &str, service: Service, work: impl FnOnce() -> T) -> Result<T, Reason> {
    let result = Activity::Request(service.as_str()).contain_panic(|| {
        strike(stage, service.as_str());
        work()
    });
    result.ok_or(BUG)
}

/// Names the request of a read from the disk. The store contains its panic.
pub(crate) fn reading<T>(service: Service, read: impl FnOnce() -> T) -> T {
    Activity::Request(service.as_str()).run(|| {
        strike("read", service.as_str());
        read()
    })
}

/// Names the entry while it is applied. A panic leaves the state half changed, so it ends the process.
pub(crate) fn applying(entry: &Entry, apply: &mut dyn FnMut()) {
    Activity::Entry { index: entry.index, target: "the state" }.run(|| {
        strike("apply", operation_of(entry));
        apply();
    });
}

fn operation_of(entry: &Entry) -> &'static str {
    entry.payload.operation().map_or("upkeep", Operation::wire_name)
}

/// Makes the report of such a panic name the operation and the way out, while the result is kept.
///
/// The operation is read from the log, because the views and the search index know only the entry's index.
pub(crate) fn advise(log: LogReader, data: &Path) -> Arc<EntryAdvice> {
    let log = Mutex::new(log);
    let folder = data.display().to_string();
    let advice: Arc<EntryAdvice> = Arc::new(move |index| {
        let entry = log.lock().ok().and_then(|log| log.read(index, 1, 0).ok()?.pop());
        let operation = entry.as_ref().map_or("unreadable", operation_of);
        format!(
            "If no servidor gets past entry {index} ({operation}), stop them and keep their disks. Save the chat with \
             `(umask 077; papo export --from-disk {folder} > backup.jsonl)`, and load that into a new chat with `papo import`. \
             See docs/backups.md#rescue-a-chat-that-does-not-start"
        )
    });
    advise_on_entries(&advice);
    advice
}
