/// Returns the first 128 bits of the BLAKE3 hash. Nobody can find two contents with the same hash, so users may choose the
/// content.
pub fn hash(bytes: &[u8]) -> [u8; 16] {
    *blake3::hash(bytes).as_bytes().first_chunk().expect("BLAKE3 has 32 bytes")
}
