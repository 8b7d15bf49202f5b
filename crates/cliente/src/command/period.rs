//! Lengths of time, as people type them.

use super::words;

const UNITS: [(&str, u32); 5] = [("s", 1), ("m", 60), ("min", 60), ("h", 3600), ("d", 24 * 3600)];

/// Parses `30m`, `2h` or `7d`. Zero is refused, since it means other things to a servidor: never, or resume.
pub(super) fn seconds(typed: &str) -> Option<u32> {
    let typed = words::plain(typed);
    let (number, unit) = typed.split_at(typed.find(|c: char| !c.is_ascii_digit())?);
    let (_, length) = UNITS.iter().find(|(name, _)| *name == unit.trim_start())?;
    number.parse::<u32>().ok()?.checked_mul(*length).filter(|seconds| *seconds > 0)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_period_is_a_positive_number_with_its_unit() {
        assert_eq!(["45s", "30 min", "2H", "7d"].map(seconds), [45, 1800, 7200, 604_800].map(Some));
        for typed in ["", "30", "d", "0d", "-1h", "1.5h", "1h30m", "999999999999999999d"] {
            assert_eq!(seconds(typed), None, "{typed}");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(256))]

        #[test]
        fn no_text_means_zero(typed in "[0-9]{0,22}([smhd]|.{0,3})") {
            prop_assert_ne!(seconds(&typed), Some(0));
        }
    }
}
