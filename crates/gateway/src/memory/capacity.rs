//! How many pages, connections and transfers fit into a gateway's memory.

use super::figures::{
    DOWNLOADS, FIXED, LEAST_REQUESTS, MOST_SESSION_BYTES, MOST_SESSIONS, PAGE, PAGE_TLS,
    REQUEST_BYTES_PER_CONNECTION, RESERVE, SPARE, STREAM, STREAM_TLS, TRANSFER, TRANSFER_SHARE, USUAL_STATE,
};

/// The limits of one gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Capacity {
    /// Open pages of the usual size. It also limits pages and event streams together.
    pub(crate) pages: usize,
    /// Event streams, if there is no page.
    streams: usize,
    /// The memory of all pages and event streams.
    pub(crate) session_bytes: usize,
    /// The bytes of a page without any conversation. `None` if the operator's limit counts a page as one connection.
    empty_page: Option<usize>,
    /// HTTP connections, those of event streams included, if there is no page.
    pub(crate) connections: usize,
    pub(crate) uploads: usize,
    pub(crate) downloads: usize,
    pub(crate) previews: usize,
}

impl Capacity {
    /// Divides `memory` bytes.
    pub(crate) fn of(memory: u64, has_tls: bool) -> Self {
        let room = memory.saturating_sub(FIXED);
        let per_upload = (DOWNLOADS as u64 + 2) * TRANSFER;
        let uploads = (room / TRANSFER_SHARE / per_upload).clamp(4, 64);
        let room = room.saturating_sub(uploads * per_upload);
        let (stream, page) = if has_tls { (STREAM + STREAM_TLS, PAGE + PAGE_TLS) } else { (STREAM, PAGE) };
        let streams = (room / stream).clamp(8, MOST_SESSIONS);
        // Open pages still fetch pictures, and a page that is turned away has to load before it can say why.
        let spare = (streams / 4).max(64);
        let reserve = (streams + spare) * REQUEST_BYTES_PER_CONNECTION as u64 + spare * SPARE;
        let usual = page + USUAL_STATE as u64;
        let session_bytes =
            (room - reserve.saturating_sub(RESERVE)).clamp(streams * usual, MOST_SESSION_BYTES);
        let uploads = uploads as usize;
        Self {
            pages: (session_bytes / usual).min(MOST_SESSIONS) as usize,
            streams: streams as usize,
            session_bytes: session_bytes as usize,
            empty_page: Some(page as usize),
            connections: (streams + spare) as usize,
            uploads,
            downloads: DOWNLOADS * uploads,
            previews: uploads,
        }
    }

    /// The part of [`Capacity::session_bytes`] that an event stream or another HTTP connection takes.
    pub(crate) const fn stream_bytes(self) -> usize {
        self.session_bytes / self.streams
    }

    /// The same for a page whose conversations and watched people take `state` bytes.
    pub(crate) fn page_bytes(self, state: usize) -> usize {
        self.empty_page.map_or(self.stream_bytes(), |empty| empty + state)
    }

    /// The bytes that all requests in progress may hold together.
    pub(crate) fn request_bytes(self) -> usize {
        (self.connections * REQUEST_BYTES_PER_CONNECTION).max(LEAST_REQUESTS)
    }

    /// Applies the operator's own limit, if there is one.
    pub(crate) fn with_connections(self, connections: Option<u32>) -> Self {
        let Some(most) = connections.map(|most| most as usize) else { return self };
        // Each then counts as one byte.
        Self { pages: most, streams: most, connections: most, session_bytes: most, empty_page: None, ..self }
    }

    /// The highest limit of an operator that the memory holds, whatever the connections are used for.
    pub(crate) const fn safe_connections(self) -> usize {
        self.streams
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::memory::figures::MIB;

    #[test]
    fn everything_at_once_fits_the_memory() {
        for (memory, has_tls) in (45..2048).flat_map(|mib| [(mib * MIB, false), (mib * MIB, true)]) {
            let it = Capacity::of(memory, has_tls);
            let fixed = FIXED + (it.uploads + it.downloads + it.previews) as u64 * TRANSFER;
            let streams = it.streams as u64 * (STREAM + u64::from(has_tls) * STREAM_TLS);
            let pages = (it.pages * it.page_bytes(USUAL_STATE) + it.request_bytes()) as u64;
            let spare = (it.connections - it.streams) as u64 * SPARE;
            let needed = (fixed + streams).max(fixed - RESERVE + pages + spare);
            assert!(needed <= memory, "{needed} of {memory}");
            assert!(it.connections > it.streams && it.pages >= it.streams);
        }
    }

    #[test]
    fn the_documented_figures_hold() {
        assert_eq!(Capacity::of(128 * MIB, false).pages / 100, 40);
        assert_eq!(Capacity::of(128 * MIB, false).streams / 100, 10);
        assert_eq!(Capacity::of(128 * MIB, false).request_bytes().div_ceil(1 << 20), 10);
        assert!(Capacity::of(320 * MIB, false).pages >= 10_000);
        let large = Capacity::of(u64::MAX, false);
        assert_eq!((large.pages, large.uploads, large.downloads, large.previews), (10_000, 64, 256, 64));
    }

    #[test]
    fn a_gateway_with_too_little_memory_still_serves_a_few() {
        let Capacity { pages, uploads, .. } = Capacity::of(0, true);
        assert_eq!((pages, uploads), (8, 4));
    }
}
