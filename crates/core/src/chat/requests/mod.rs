pub(super) mod dedup_table;
pub(super) mod fingerprint;
pub(super) mod request_ring;
