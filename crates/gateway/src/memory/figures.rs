//! The figures by which memory is rationed. `routes/api/openapi/subjects.rs` states the limits that follow from them.

const KIB: u64 = 1024;
pub(super) const MIB: u64 = 1024 * KIB;

// How the memory is divided

/// What a gateway needs however few use it: the program, its threads' heaps, the chunks of files on their way, and [`RESERVE`].
pub(super) const FIXED: u64 = 40 * MIB;
/// The part of that for requests in progress and spare connections. A large gateway needs more.
pub(super) const RESERVE: u64 = 20 * MIB;
/// An event stream or another HTTP connection with full buffers, with its share of the spare connections and of the requests.
pub(super) const STREAM: u64 = 78 * KIB;
/// What it needs besides if the gateway itself ends TLS.
pub(super) const STREAM_TLS: u64 = 16 * KIB;
/// A connection between two requests.
pub(super) const SPARE: u64 = 40 * KIB;
/// An open page without any conversation, with its socket in the kernel.
pub(super) const PAGE: u64 = 10 * KIB;
pub(super) const PAGE_TLS: u64 = 10 * KIB;
/// What a page needs besides for twenty conversations, and for the people whose presence it shows.
pub(crate) const USUAL_STATE: usize = 10_000;
/// What the signalling of a call needs instead: its connection to LiveKit, with a buffer for each direction.
pub(crate) const SIGNALLING: usize = 6 * 1024 + 2 * USUAL_SIGNAL;
/// A larger message of that signalling counts in its lease, until the connection ends.
pub(crate) const USUAL_SIGNAL: usize = 32 * 1024;
/// The largest message that LiveKit may send. The first one describes everybody in the call.
pub(crate) const LIVEKIT_MESSAGE: usize = 1024 * 1024;
/// One thread serves all pages and streams, so more memory does not make room for more.
pub(super) const MOST_SESSIONS: u64 = 10_000;
/// Far more than those need, and little enough for a pool to count.
pub(super) const MOST_SESSION_BYTES: u64 = if usize::BITS < 64 { 500 * MIB } else { 1 << 40 };
/// The buffers of one transfer, here and in the kernel.
pub(super) const TRANSFER: u64 = 160 * KIB;
/// Transfers get at most one part in this many of the memory that is not fixed.
pub(super) const TRANSFER_SHARE: u64 = 8;
/// What requests in progress may hold, for each connection.
pub(super) const REQUEST_BYTES_PER_CONNECTION: usize = 8 * 1024;
/// What they may hold in any gateway: a few of the largest bodies.
pub(super) const LEAST_REQUESTS: usize = 8 * 1024 * 1024;
/// How many downloads may run for each upload. Previews get as many places as uploads.
pub(super) const DOWNLOADS: usize = 4;
/// By how many bytes the pages of a full gateway may grow, all together, before one has to leave.
pub(super) const GROWTH: usize = 2 * 1024 * 1024;
/// The copies of shared messages in the kernel may take one part in this many of what requests may.
pub(super) const FAN_OUT_SHARE: usize = 4;

// Pools that have the same size in every gateway

/// How many repetitions of `presence` may be open with their names. Each is as large as a page, and in an outage all pages have one.
pub(super) const REPETITIONS: usize = 128;
/// How many event streams may read from the chat at the same time. A message wakes all its readers, and pages must still be served then.
pub(super) const READING: usize = 32;
/// How many payloads of hooks and of Slack's API are parsed at once. Each may take megabytes.
pub(super) const PARSING: usize = 1;
/// Chunks on their way to the chat. Messages wait behind them in the log, so they are few.
pub(crate) const CHUNKS_UP: usize = 8;
/// Chunks that were requested from the chat, and that clients have not taken yet.
pub(super) const CHUNKS_DOWN: usize = 32;
/// Downloads of an account's data at once. Each holds a chunk or a page, and the names of its files.
pub(super) const ZIPS: usize = 4;
/// Linked pages that are fetched at once. Each holds up to two megabytes until it is parsed.
pub(crate) const LINK_FETCHES: usize = 4;
/// Links that wait for their preview. Each holds a few kilobytes.
pub(crate) const LINK_TASKS: usize = 128;
/// The most previews that are cached.
pub(crate) const LINKS_CACHED: usize = 128;

// What leases count

/// One lease counts for at most one part in this many, so that a very long answer does not revoke itself.
pub(super) const LARGEST_PART: usize = 4;
/// The task and the state of one request.
pub(super) const REQUEST: usize = 6 * 1024;
/// The place of one header in its map.
pub(super) const HEADER: usize = 64;
/// What counts for a body that an HTTP/2 client may send before anybody reads it.
pub(super) const AHEAD: u64 = 64 * 1024;
/// What one stream leaves in the tables of its HTTP/2 connection.
pub(super) const TABLE_ENTRY: usize = 1536;
/// So many entries are part of what every connection may take.
pub(super) const FREE_TABLE_ENTRIES: usize = 8;
/// So many bytes of requests and unread events are part of what every page may take.
pub(super) const PAGE_ALLOWANCE: usize = 1024;
/// So many bytes of unread events are part of what every stream may take.
pub(super) const STREAM_ALLOWANCE: usize = 16 * 1024;
/// So much of an arriving WebSocket message is part of what every page may take.
pub(crate) const FREE_INPUT: usize = 2 * 1024;
/// A byte of such a message is in the buffer of its frame, in that of its message, and in what is parsed from that.
pub(crate) const COPIES: usize = 4;

// Queues and caches of events

/// The most bytes in a connection's queue. A client that falls behind further is disconnected, and fetches the rest when it reconnects.
pub(crate) const MOST_QUEUED: usize = 2 * 1024 * 1024;
/// The same while memory is scarce. The queue then ends with positions, so that the client does not begin at the same place again.
pub(crate) const MOST_IF_SCARCE: usize = 64 * 1024;
/// The bytes of open requests at which a connection is not read further.
pub(crate) const MOST_OPEN: usize = 1024 * 1024;
/// The bytes of one batch of events. The client's thread is at most two batches ahead.
pub(crate) const BATCH: usize = 512 * 1024;
/// The most messages whose lookups are kept.
pub(crate) const MOST_KEPT: usize = 1024;
/// The most records whose encoding is cached. Each page sends all that it has queued, so the latest record alone would not do.
pub(crate) const CACHED: usize = 1024;

// Connections and their buffers

/// Each buffer of a connection or an HTTP/2 stream. It also limits the head of a request, to as much as nginx allows.
pub(crate) const BUFFER: usize = 32 * 1024;
/// What may wait in the kernel for an HTTP connection.
pub(crate) const HTTP_UNSENT: usize = 2 * BUFFER;
/// What a client may send ahead on an HTTP/2 stream: 5 MB/s at a round trip of 50 ms.
pub(crate) const HTTP2_WINDOW: u32 = 256 * 1024;
/// The requests at once on one HTTP/2 connection: the event streams of an account, and some more.
pub(crate) const HTTP2_STREAMS: u32 = 128;
/// About so many bytes may wait in the kernel for a page without being counted.
pub(crate) const UNSENT: usize = 2 * 1024;
/// The most bytes of one read. hyper doubles a connection's buffer whenever a read fills it, so this keeps that at 16 KiB.
pub(crate) const READ: usize = 15 * 1024;
/// How many connections beyond the limit may wait for their refusal: a quarter of it, within these bounds.
pub(crate) const REFUSING: (usize, usize) = (64, 256);
