//! Draws what happens to people whose true identity only the test knows. After every step:
//!
//! * nobody whom Papo could recognise has two active accounts;
//! * no credential of a leaver works, and a guest is still a guest;
//! * a reset of a password gets around neither single sign-on nor a deactivation;
//! * nobody reads another's private messages;
//! * nothing written is lost, unless a person has deleted the account;
//! * everybody who has not left gets in, if need be after one decision of an administrator.
//!
//! `PAPO_SEEDS=100` tries more seeds, and `PAPO_SEED=n` repeats one. Each printed step begins with the name of its person.

mod checks;
mod decisions;
mod life;
mod mail;
mod story;
mod ways_in;

use std::panic::catch_unwind;

use story::Story;

const SEEDS: u64 = 2;
/// This many come before the restore into a new chat, and as many after it.
const STEPS: usize = 100;

fn number(variable: &str) -> Option<u64> {
    std::env::var(variable).ok().map(|it| it.parse().expect("it is a number"))
}

fn tell(seed: u64) {
    println!("seed {seed}");
    let mut story = Story::begin(seed);
    // For 20 s after an import, an end date deactivates nobody. Only the further seeds have time to wait for that.
    story.has_end_dates = seed >= SEEDS;
    (0..STEPS).for_each(|_| story.step());
    story = story.restored();
    (0..STEPS).for_each(|_| story.step());
    story.end();
}

#[test]
fn one_person_has_one_account_and_who_has_left_is_out() {
    let seeds = number("PAPO_SEED").map_or(0..number("PAPO_SEEDS").unwrap_or(SEEDS), |seed| seed..seed + 1);
    let failed: Vec<_> = seeds.filter(|&seed| catch_unwind(|| tell(seed)).is_err()).collect();
    assert!(failed.is_empty(), "repeat one of {failed:?} with PAPO_SEED");
}
