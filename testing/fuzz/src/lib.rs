//! Helps to test decoders. It corrupts bytes as a network, a disk or an attacker would, and measures how much memory decoding
//! takes.
//!
//! A decoder must pass four tests. It never panics ([`corrupted`], [`bombs`]). It never allocates more than a limit that the test
//! sets ([`peak_of`], with [`Counting`] as the allocator of the test program). It returns what was encoded. If the bytes have a
//! checksum, it never takes one valid value for another.
//!
//! `PROPTEST_CASES` sets the number of cases, and `PROPTEST_RNG_SEED` the seed. `make fuzz` sets both, and runs round after
//! round.
//!
//! Not done: coverage-guided fuzzing. libFuzzer's instrumentation and the sanitizers need a nightly compiler. These tests run
//! with the release's compiler, for every change.

mod allocation;
mod apps;
mod bomb;
mod calls;
pub mod chat;
mod corruption;
mod everyday;
mod golden;
mod identities;
mod incidents;
mod marks;
mod orphans;
pub mod samples;
mod seeds;
mod tables;
pub mod user_groups;
pub mod values;

pub use allocation::{Counting, peak_of};
pub use bomb::bombs;
pub use chat::MemoryChat;
pub use corruption::{Corruption, corrupted, corruptions};
pub use golden::golden;
pub use marks::{Marks, Place, Unseen};
pub use orphans::Orphans;
pub use seeds::{has_few_seeds, seed_count};
pub use tables::{MemoryRows, MemoryTables};

use proptest::test_runner::{Config, FileFailurePersistence};

/// Returns a configuration with the [`seed_count`] of `cases`, unless `PROPTEST_CASES` is set. Failures are saved in
/// `proptest-regressions` next to the test's source, and are tried first from then on.
pub fn cases(cases: u32) -> Config {
    let asked = Config::default();
    let drawn = u32::try_from(seed_count(cases.into())).unwrap_or(cases);
    let cases = if std::env::var_os("PROPTEST_CASES").is_some() { asked.cases } else { drawn };
    Config {
        cases,
        failure_persistence: Some(Box::new(FileFailurePersistence::WithSource("proptest-regressions"))),
        ..asked
    }
}
