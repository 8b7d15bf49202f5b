//! How many cases a seeded test draws. `make test` sets `PAPO_FEW_SEEDS`, and every other run draws all of them.

/// A run with few seeds draws one in this many.
const FRACTION: u64 = 10;

/// Whether this run draws only a few seeds. A test then cannot require that rare events have happened.
pub fn has_few_seeds() -> bool {
    std::env::var_os("PAPO_FEW_SEEDS").is_some_and(|value| !value.is_empty())
}

/// Returns how many of `all` seeds this run draws, which is at least one.
pub fn seed_count(all: u64) -> u64 {
    if has_few_seeds() { all.div_ceil(FRACTION) } else { all }
}
