//! Durations in settings and reports.

use std::time::Duration;

use jiff::fmt::friendly::SpanParser;

/// Parses a duration such as `250ms`, `5s`, `2m` or `1h30m`. For `#[arg(value_parser = papo_service::duration)]`.
pub fn duration(text: &str) -> Result<Duration, String> {
    const RIGHT: &str = "a number and its unit, as in 250ms, 5s, 2m or 1h30m";
    let duration = SpanParser::new().parse_unsigned_duration(text).map_err(|_| RIGHT)?;
    if duration > Duration::from_millis(u64::MAX) {
        Err("too long".to_owned())
    } else if !duration.subsec_nanos().is_multiple_of(1_000_000) {
        Err("at least 1ms, and no fraction of it".to_owned())
    } else {
        Ok(duration)
    }
}

/// Writes a duration for people, with its largest units.
pub fn span(span: Duration) -> String {
    let seconds = span.as_secs();
    match seconds {
        0..60 => format!("{:.1} s", span.as_secs_f64()),
        60..3600 => format!("{} min", seconds / 60),
        3600..86_400 => format!("{} h {} min", seconds / 3600, seconds % 3600 / 60),
        _ => format!("{} d {} h", seconds / 86_400, seconds % 86_400 / 3600),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::sample::select;

    use super::*;

    #[test]
    fn each_unit_is_parsed() {
        assert_eq!(duration("250ms"), Ok(Duration::from_millis(250)));
        assert_eq!(duration("5s"), Ok(Duration::from_secs(5)));
        assert_eq!(duration("2m"), Ok(Duration::from_secs(120)));
        assert_eq!(duration("1h"), Ok(Duration::from_secs(3600)));
    }

    #[test]
    fn units_can_be_combined_and_divided() {
        assert_eq!(duration("1h30m"), Ok(Duration::from_mins(90)));
        assert_eq!(duration("1.5s"), Ok(Duration::from_millis(1500)));
    }

    #[test]
    fn anything_else_is_an_error() {
        let too_long = ["99999999999999999999s", "9999999999999999999h", "18446744073709552s"];
        for wrong in ["", "5", "s", "-1s", "1s ago", "5d", "500us"].into_iter().chain(too_long) {
            assert!(duration(wrong).is_err(), "{wrong} was taken");
        }
    }

    proptest! {
        #![proptest_config(papo_fuzz::cases(2048))]

        /// Releases accept any number with one of these units, as long as the milliseconds fit into 64 bits.
        #[test]
        fn what_releases_accept_keeps_its_meaning(
            millis in prop_oneof![Just(0), Just(u64::MAX), any::<u64>()],
            shift in prop_oneof![Just(0), 0..64_u32],
            (unit, size) in select(vec![("ms", 1_u64), ("s", 1000), ("m", 60_000), ("h", 3_600_000)]),
        ) {
            let number = (millis >> shift) / size;
            let text = format!("{number}{unit}");
            prop_assert_eq!(duration(&text), Ok(Duration::from_millis(number * size)), "{}", text);
        }

        #[test]
        fn no_text_causes_a_panic(text in "[0-9hmsdµ.,:+ -]{0,30}|\\PC*") {
            if let Ok(parsed) = duration(&text) {
                prop_assert_eq!(duration(&format!("{}ms", parsed.as_millis())), Ok(parsed));
            }
        }
    }
}
