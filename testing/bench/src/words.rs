//! Made-up words, whose frequencies follow Zipf's law as those of real languages do.

use fastrand::Rng;

/// The number of different words.
const WORDS: usize = 200_000;
/// The number of different Chinese characters.
const CHARACTERS: usize = 3_000;
const ONSETS: [&str; 16] =
    ["d", "qu", "p", "m", "s", "c", "n", "t", "v", "l", "f", "br", "tr", "g", "ch", "r"];
const RHYMES: [&str; 6] = ["e", "ar", "ão", "is", "om", "ú"];

/// Draws one of `count` ranks, from 0. Its probability is about inversely proportional to the rank.
pub(crate) fn zipf(random: &mut Rng, count: usize) -> usize {
    (((count + 1) as f64).powf(random.f64()) as usize).clamp(1, count) - 1
}

/// Returns the word of this rank. Common words are short.
pub(crate) fn word(rank: usize) -> String {
    let mut word = String::new();
    push_word(&mut word, rank);
    word
}

fn push_word(text: &mut String, rank: usize) {
    const SYLLABLES: usize = ONSETS.len() * RHYMES.len();
    let syllable = rank % SYLLABLES;
    text.extend([ONSETS[syllable % ONSETS.len()], RHYMES[syllable / ONSETS.len()]]);
    if rank >= SYLLABLES {
        push_word(text, rank / SYLLABLES - 1);
    }
}

/// Returns the Chinese character of this rank.
pub(crate) fn character(rank: usize) -> char {
    char::from_u32(0x4e00 + rank as u32).expect("the block has more characters than are used")
}

/// Returns the text of a message, with twelve words on average.
pub(crate) fn sentence(random: &mut Rng) -> String {
    let length = 1 + random.usize(..12) + random.usize(..12);
    if random.u8(..100) == 0 {
        return (0..2 * length).map(|_| character(zipf(random, CHARACTERS))).collect();
    }
    let mut text = String::with_capacity(128);
    for _ in 0..length {
        push_word(&mut text, zipf(random, WORDS));
        text.push(' ');
    }
    // Links, numbers and typos keep adding words to a real chat, however long it is.
    if random.u8(..20) == 0 {
        return format!("{text}https://example.com/{:x}", random.u64(..));
    }
    text.pop();
    text
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn each_rank_has_its_own_word() {
        assert_eq!((0..20_000).map(word).collect::<BTreeSet<_>>().len(), 20_000);
    }

    #[test]
    fn each_tenfold_range_of_ranks_is_drawn_about_equally_often() {
        let (mut random, mut counts) = (Rng::with_seed(1), [0; 3]);
        for _ in 0..30_000 {
            counts[(zipf(&mut random, 999) + 1).ilog10() as usize] += 1;
        }
        assert!(counts.iter().all(|count| (9_500..10_500).contains(count)), "{counts:?}");
    }
}
