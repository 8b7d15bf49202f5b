//! JSON from somebody else is parsed like any other, up to its bounds.

use papo_protocol::wire::json::Bounds;
use proptest::prelude::*;
use serde_json::{Value, json};

fn value() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        any::<Option<bool>>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        any::<u64>().prop_map(Value::from),
        any::<i16>().prop_map(|number| Value::from(f64::from(number) / 4.0)),
        ".{0,4}".prop_map(Value::from),
    ];
    leaf.prop_recursive(5, 64, 6, |inner| {
        let object = prop::collection::vec((".{0,2}", inner.clone()), 0..6).prop_map(Value::from_iter);
        prop_oneof![object, prop::collection::vec(inner, 0..6).prop_map(Value::from)]
    })
}

fn count(value: &Value) -> usize {
    1 + match value {
        Value::Array(items) => items.iter().map(count).sum(),
        Value::Object(entries) => entries.values().map(count).sum(),
        _ => 0,
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(300))]

    #[test]
    fn a_value_is_whole_at_the_bound_and_refused_beyond_it(value in value()) {
        let parse = |values| Bounds { values, ..Bounds::REQUEST }.parse(value.to_string().as_bytes());
        prop_assert_eq!(&parse(count(&value))?, &value);
        prop_assert!(parse(count(&value) - 1).is_err_and(|error| error.is_data()));
    }

    #[test]
    fn corrupted_texts_mean_what_they_mean_to_serde(
        value in value(),
        donor in value(),
        corruptions in papo_fuzz::corruptions(),
        shorten_after in 0..20_usize,
    ) {
        let bytes = papo_fuzz::corrupted(value.to_string().as_bytes(), donor.to_string().as_bytes(), &corruptions);
        let whole = serde_json::from_slice::<Value>(&bytes).ok();
        prop_assert_eq!(&Bounds { values: usize::MAX, ..Bounds::REQUEST }.parse(&bytes).ok(), &whole);
        match (Bounds { keys: None, shorten_after, values: 30 }).parse(&bytes) {
            Ok(short) => prop_assert!(count(&short) <= 30),
            Err(error) => prop_assert!(error.is_data() || whole.is_none()),
        }
    }
}

#[test]
fn lists_are_shortened_and_what_follows_them_is_kept() {
    let bounds = Bounds { keys: Some(&["a", "b"]), shorten_after: 4, values: 8 };
    let parsed = bounds.parse(br#"{"x": [1, 2, 3], "a": [1, 2, 3, [4]], "b": [{"x": 5}, 6]}"#);
    assert_eq!(parsed.expect("it fits"), json!({ "a": [1, 2], "b": [{ "x": 5 }] }));
}

#[test]
fn deep_nesting_overflows_no_stack() {
    let deep = format!(r#"{{"a": {}{}}}"#, "[".repeat(500_000), "]".repeat(500_000));
    assert!(Bounds::REQUEST.parse(deep.as_bytes()).is_err());
    let skipping = Bounds { keys: Some(&[]), ..Bounds::REQUEST };
    assert_eq!(skipping.parse(deep.as_bytes()).expect("it is skipped"), json!({}));
}
