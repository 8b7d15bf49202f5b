//! Creates names and texts.

const WORDS: [&str; 16] = [
    "café",
    "quando",
    "amanhã",
    "servidor",
    "jogo",
    "ônibus",
    "prova",
    "então",
    "chuva",
    "almoço",
    "não",
    "🙂",
    "coração",
    "fila",
    "bom dia",
    "até já",
];

/// Returns the random generator of one of several clients with the same seed.
pub(super) fn rng(seed: u64, number: usize) -> fastrand::Rng {
    // Spreads the seeds, because generators with similar seeds start with similar numbers.
    let number = u64::try_from(number).unwrap_or(0).wrapping_add(1);
    fastrand::Rng::with_seed(seed ^ number.wrapping_mul(0x9e37_79b9_7f4a_7c15))
}

pub(super) fn name(prefix: &str, rng: &mut fastrand::Rng) -> String {
    format!("{prefix}-{:08x}", rng.u32(..))
}

/// Returns the text of a client's message number `number`, which no other message has.
pub(super) fn message(who: &str, number: u64, rng: &mut fastrand::Rng) -> String {
    let mut text = format!("{who} diz {number}:");
    for _ in 0..rng.usize(1..12) {
        text.push(' ');
        text.push_str(WORDS[rng.usize(..WORDS.len())]);
    }
    text
}
