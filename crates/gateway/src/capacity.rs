//! How many pages, connections and transfers fit into a gateway's memory.

const KIB: u64 = 1024;
const MIB: u64 = 1024 * KIB;

/// What a gateway needs however few use it: the program, its threads' heaps, and the chunks of files on their way.
const FIXED: u64 = 40 * MIB;
/// An open page or event stream, with its socket in the kernel and its share of the spare connections.
const PAGE: u64 = 78 * KIB;
/// What a page needs besides if the gateway itself ends TLS.
const TLS: u64 = 16 * KIB;
/// The buffers of one transfer, here and in the kernel.
const TRANSFER: u64 = 160 * KIB;
/// Transfers get at most one part in this many of the memory that is not fixed.
const TRANSFER_SHARE: u64 = 8;
/// What requests in progress may hold, for each connection. Pages leave that much of their part unused.
const REQUEST: usize = 8 * 1024;
/// What they may hold in any gateway: a few of the largest bodies.
const LEAST_REQUESTS: usize = 8 * 1024 * 1024;
/// How many downloads may run for each upload. Previews get as many places as uploads.
const DOWNLOADS: usize = 4;

/// The limits of one gateway.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Capacity {
    /// Open pages and event streams.
    pub(crate) pages: usize,
    /// All connections, those of pages included.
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
        let page = if has_tls { PAGE + TLS } else { PAGE };
        // One thread serves all pages, so more memory does not make room for more than 10,000.
        let pages = (room.saturating_sub(uploads * per_upload) / page).clamp(8, 10_000) as usize;
        let uploads = uploads as usize;
        // Open pages still fetch pictures, and a page that is turned away has to load before it can say why.
        let spare = (pages / 4).max(64);
        Self { pages, connections: pages + spare, uploads, downloads: DOWNLOADS * uploads, previews: uploads }
    }

    /// The bytes that all requests in progress may hold together.
    pub(crate) fn request_bytes(self) -> usize {
        (self.connections * REQUEST).max(LEAST_REQUESTS)
    }

    /// Applies the operator's own limit, if there is one.
    pub(crate) fn with_connections(self, connections: Option<u32>) -> Self {
        connections.map_or(self, |most| Self { pages: most as usize, connections: most as usize, ..self })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everything_at_once_fits_the_memory() {
        for (memory, has_tls) in (45..2048).flat_map(|mib| [(mib * MIB, false), (mib * MIB, true)]) {
            let Capacity { pages, connections, uploads, downloads, previews } = Capacity::of(memory, has_tls);
            let page = PAGE + u64::from(has_tls) * TLS;
            let needed = FIXED + pages as u64 * page + (uploads + downloads + previews) as u64 * TRANSFER;
            assert!(needed <= memory, "{needed} of {memory}");
            assert!(connections > pages);
        }
    }

    #[test]
    fn the_documented_figures_hold() {
        assert_eq!(Capacity::of(128 * MIB, false).pages / 100, 10);
        assert_eq!(Capacity::of(128 * MIB, false).request_bytes().div_ceil(1 << 20), 10);
        assert!(Capacity::of(480 * MIB, false).pages >= 5000);
        let large = Capacity::of(u64::MAX, false);
        assert_eq!((large.pages, large.uploads, large.downloads, large.previews), (10_000, 64, 256, 64));
    }

    #[test]
    fn a_gateway_with_too_little_memory_still_serves_a_few() {
        let Capacity { pages, uploads, .. } = Capacity::of(0, true);
        assert_eq!((pages, uploads), (8, 4));
    }
}
