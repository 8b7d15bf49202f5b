//! The format of an object: a version byte, a random nonce, and the chunk under ChaCha20-Poly1305.

use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::rand::{SecureRandom, SystemRandom};

const VERSION: u8 = 1;
const HEADER: usize = 1 + NONCE_LEN;

/// The name of the object that `key` opens. It reveals nothing of the key.
pub(crate) fn object_name(key: &[u8; 32]) -> String {
    blake3::Hash::from(blake3::derive_key("papo bucket object name", key)).to_hex()[..32].to_owned()
}

fn cipher(key: &[u8; 32]) -> LessSafeKey {
    LessSafeKey::new(UnboundKey::new(&CHACHA20_POLY1305, key).expect("the key has 32 bytes"))
}

pub(crate) fn encrypt(key: &[u8; 32], chunk: &[u8]) -> Vec<u8> {
    let mut nonce = [0; NONCE_LEN];
    SystemRandom::new().fill(&mut nonce).expect("the system has random numbers");
    let mut object = Vec::with_capacity(HEADER + chunk.len() + CHACHA20_POLY1305.tag_len());
    object.push(VERSION);
    object.extend_from_slice(&nonce);
    object.extend_from_slice(chunk);
    let nonce = Nonce::assume_unique_for_key(nonce);
    let tag = cipher(key).seal_in_place_separate_tag(nonce, Aad::from([VERSION]), &mut object[HEADER..]);
    object.extend_from_slice(tag.expect("a chunk is far below the cipher's limit").as_ref());
    object
}

/// Returns `None` if the object was changed, or belongs to another key.
pub(crate) fn decrypt(key: &[u8; 32], mut object: Vec<u8>) -> Option<Vec<u8>> {
    let &[version, nonce @ ..] = object.first_chunk::<HEADER>()?;
    let nonce = Nonce::assume_unique_for_key(nonce);
    let length = cipher(key).open_within(nonce, Aad::from([version]), &mut object, HEADER..).ok()?.len();
    object.truncate(length);
    Some(object)
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEY: [u8; 32] = [7; 32];

    #[test]
    fn only_the_unchanged_object_opens_and_only_with_its_key() {
        for chunk in [&b""[..], b"a chunk of a file"] {
            let object = encrypt(&KEY, chunk);
            assert_eq!(decrypt(&KEY, object.clone()).as_deref(), Some(chunk));
            assert_eq!(decrypt(&[8; 32], object.clone()), None);
            for place in 0..object.len() {
                let mut changed = object.clone();
                changed[place] ^= 1;
                assert_eq!(decrypt(&KEY, changed), None, "byte {place} was changed");
                assert_eq!(decrypt(&KEY, object[..place].to_vec()), None, "it was cut at {place}");
            }
        }
    }
}
