//! Remembers which requests were carried out, so that a retry takes effect only once.

pub(super) mod dedup_table;
pub(super) mod fingerprint;
pub(super) mod request_ring;
