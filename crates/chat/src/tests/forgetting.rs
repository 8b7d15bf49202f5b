//! How much memory remembered requests take, and that forgetting them frees it.

use papo_protocol::clock::WallTime;
use papo_protocol::{Outcome, RequestKey};

use super::support::HOUR;
use crate::requests::dedup_table::DedupTable;
use crate::requests::request_ring::BLOCK;
use crate::{IMPORTS_REMEMBERED, RecordedOutcome};

/// Keys that are spread like hashes.
fn key(number: u64) -> RequestKey {
    let half = |salt: u64| {
        let mut z = number.wrapping_mul(2).wrapping_add(salt).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    };
    RequestKey::from_bits(u128::from(half(0)) << 64 | u128::from(half(1)))
}

fn recorded(index: u64) -> RecordedOutcome {
    RecordedOutcome { index, outcome: Outcome::Done }
}

fn remember(table: &mut DedupTable, indices: std::ops::RangeInclusive<u64>, time: WallTime) {
    for index in indices {
        table.advance(index, time);
        table.remember(key(index), recorded(index));
    }
}

#[test]
fn a_million_ids_are_all_known_at_under_36_bytes_each_however_many_there_are_so_far() {
    let mut table = DedupTable::default();
    table.reseed(b"a key of the cluster");
    let known = 1_000_000;
    for count in (20_000..=known).step_by(20_000) {
        remember(&mut table, count - 19_999..=count, WallTime::UNIX_EPOCH);
        let each = table.requests.bytes() / count as usize;
        assert!(each < 36, "{each} bytes for each of {count} ids");
    }
    assert!((1..=known).all(|index| table.recall(key(index)) == Some(recorded(index))));
    assert!((known + 1..known + 1000).all(|index| table.recall(key(index)).is_none()));
}

#[test]
fn a_long_import_forgets_its_oldest_ids_and_none_of_peoples_requests() {
    let (mut table, most) = (DedupTable::default(), IMPORTS_REMEMBERED as u64);
    remember(&mut table, 1..=1, WallTime::UNIX_EPOCH);
    (2..most).for_each(|index| table.remember_import(key(index), recorded(index)));
    assert_eq!(table.imports_remembered_from(), 0);
    let last = most + 10_000;
    (most..=last).for_each(|index| table.remember_import(key(index), recorded(index)));
    let first = table.imports_remembered_from();
    assert!(first > 2 && last - first >= most, "{first}");
    assert!((1..=last).all(|index| table.recall(key(index)).is_some() == (index == 1 || index >= first)));
    table.advance(last + 1, WallTime::from_nanos(25 * HOUR));
    assert_eq!(table.imports_remembered_from(), 0);
}

#[test]
fn a_time_before_that_of_an_earlier_entry_forgets_nothing() {
    let mut table = DedupTable::default();
    let noon = WallTime::from_nanos(12 * HOUR);
    remember(&mut table, 1..=10, noon);
    remember(&mut table, 11..=20, WallTime::UNIX_EPOCH);
    table.advance(21, noon.shifted(24 * HOUR));
    assert!((1..=20).all(|index| table.recall(key(index)) == Some(recorded(index))));
    table.advance(22, noon.shifted(25 * HOUR));
    assert!((1..=20).all(|index| table.recall(key(index)).is_none()));
}

#[test]
fn a_day_later_the_memory_is_given_back_little_by_little() {
    let mut table = DedupTable::default();
    let half = WallTime::from_nanos(12 * HOUR);
    remember(&mut table, 1..=50_000, WallTime::UNIX_EPOCH);
    remember(&mut table, 50_001..=60_000, half);
    let full = table.requests.bytes();

    let later = WallTime::from_nanos(25 * HOUR);
    table.advance(60_001, later);
    assert!((1..=50_000).all(|index| table.recall(key(index)).is_none()), "forgotten all at once");
    assert!((50_001..=60_000).all(|index| table.recall(key(index)) == Some(recorded(index))));

    for index in 60_002..=62_000 {
        table.advance(index, later);
    }
    assert!(table.requests.len() < 10_000 + BLOCK);
    assert!(table.requests.bytes() < full / 3);
    assert!((50_001..=60_000).all(|index| table.recall(key(index)) == Some(recorded(index))));
}

#[test]
fn a_forgotten_id_can_be_used_anew_before_its_slot_was_cleared() {
    let mut table = DedupTable::default();
    remember(&mut table, 1..=5_000, WallTime::UNIX_EPOCH);
    table.advance(5_001, WallTime::from_nanos(25 * HOUR));
    for number in 1..=5_000 {
        assert_eq!(table.recall(key(number)), None);
        table.remember(key(number), recorded(5_001 + number));
        assert_eq!(table.recall(key(number)), Some(recorded(5_001 + number)));
    }
    table.advance(10_002, WallTime::from_nanos(25 * HOUR));
    assert!((1..=5_000).all(|number| table.recall(key(number)) == Some(recorded(5_001 + number))));
}

#[test]
fn a_steady_stream_takes_no_more_memory_on_the_tenth_day_than_on_the_third() {
    let mut table = DedupTable::default();
    let mut day = |number: u64| {
        for hour in 0..24 {
            let first = (number * 24 + hour) * 500 + 1;
            let time = WallTime::from_nanos((number * 24 + hour) as i64 * HOUR);
            remember(&mut table, first..=first + 499, time);
        }
        table.requests.bytes()
    };
    let third = (0..3).map(&mut day).last().expect("three days");
    let tenth = (3..10).map(&mut day).last().expect("seven days");
    assert!(tenth <= third + 36 * BLOCK, "{third} bytes, then {tenth}");
}

#[test]
fn an_hour_is_remembered_as_one_however_much_is_said_in_it() {
    let mut table = DedupTable::default();
    for hour in 0..3 {
        remember(&mut table, hour * 500 + 1..=hour * 500 + 500, WallTime::from_nanos(hour as i64 * HOUR));
    }
    assert_eq!(table.hours(), 3);
}

#[test]
fn ids_chosen_to_share_bits_are_spread_all_the_same() {
    let mut table = DedupTable::default();
    table.reseed(b"a key of the cluster");
    for index in 1..=20_000u64 {
        table.advance(index, WallTime::UNIX_EPOCH);
        table.remember(RequestKey::from_bits(u128::from(index) << 100 | 42), recorded(index));
    }
    assert!(table.requests.largest_shard() < 1000);
}
