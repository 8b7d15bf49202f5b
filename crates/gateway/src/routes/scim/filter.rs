//! Paths and filters, as far as providers use them: comparisons with `eq`, joined by `and`.
//!
//! The servidores look people up only by equality, so a library's whole grammar would add nothing that could be answered.

use serde_json::{Deserializer, Value};

use super::group;
use super::user::{ENTERPRISE, SCHEMA};

/// Attributes in lower case, each with the value that it must have.
pub(super) type Conditions = Vec<(String, Value)>;

/// A path such as `emails[type eq "work"].value`.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Path {
    /// In lower case, and without the brackets: `emails.value`.
    pub(super) name: String,
    /// What the brackets say: `emails.type` is `work`.
    pub(super) conditions: Conditions,
}

impl Path {
    pub(super) fn parse(mut text: &str) -> Option<Self> {
        path(&mut text, true).filter(|_| text.trim().is_empty())
    }
}

/// Returns all conditions of a filter, including those in brackets.
pub(super) fn parse(mut text: &str) -> Option<Conditions> {
    conditions(&mut text, true).filter(|_| text.trim().is_empty())
}

/// Returns an attribute's name in lower case, and without the schema that may precede it. The extension becomes `enterprise`.
pub(super) fn plain(mut name: &str) -> String {
    if skip(&mut name, ENTERPRISE) {
        return format!("enterprise{}", name.trim().replacen(':', ".", 1).to_ascii_lowercase());
    }
    if skip(&mut name, SCHEMA) || skip(&mut name, group::SCHEMA) {
        skip(&mut name, ":");
    }
    name.trim().to_ascii_lowercase()
}

fn conditions(text: &mut &str, is_outermost: bool) -> Option<Conditions> {
    let mut all = Vec::new();
    loop {
        let Path { name, conditions } = path(text, is_outermost)?;
        if skip(text, "eq ") {
            all.push((name, value(text)?));
        } else if conditions.is_empty() {
            return None;
        }
        all.extend(conditions);
        if !skip(text, "and ") {
            return Some(all);
        }
    }
}

fn path(text: &mut &str, is_outermost: bool) -> Option<Path> {
    let mut path = Path { name: word(text)?, conditions: Vec::new() };
    if is_outermost && skip(text, "[") {
        let inner = conditions(text, false).filter(|_| skip(text, "]"))?;
        path.conditions
            .extend(inner.into_iter().map(|(part, value)| (format!("{}.{part}", path.name), value)));
        if skip(text, ".") {
            path.name = format!("{}.{}", path.name, word(text)?);
        }
    }
    Some(path)
}

/// Its length is limited, because each condition in brackets gets a copy.
fn word(text: &mut &str) -> Option<String> {
    let rest = text.trim_start();
    let length =
        rest.bytes().take_while(|byte| byte.is_ascii_alphanumeric() || b".:-_$".contains(byte)).count();
    *text = &rest[length..];
    (1..=200).contains(&length).then(|| plain(&rest[..length]))
}

fn value(text: &mut &str) -> Option<Value> {
    let mut values = Deserializer::from_str(text).into_iter();
    let value = values.next()?.ok()?;
    *text = &text[values.byte_offset()..];
    Some(value)
}

fn skip(text: &mut &str, word: &str) -> bool {
    let split = text.trim_start().split_at_checked(word.len());
    split.filter(|(first, _)| first.eq_ignore_ascii_case(word)).map(|(_, rest)| *text = rest).is_some()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn any_text_stays_a_value(text in r#"(a| eq | and |["\[\].\\ ]|true|\PC){0,20}"#) {
            drop((parse(&text), Path::parse(&text)));
            let text = json!(text);
            let filter = format!("{SCHEMA}:Emails[type EQ {text} and primary eq true].value eq {text}");
            let expected = json!([["emails.value", text], ["emails.type", text], ["emails.primary", true]]);
            prop_assert_eq!(json!(parse(&filter)), expected);
            prop_assert_eq!(parse(&format!("{filter} or {filter}")), None);
            for (end, _) in filter.char_indices() {
                prop_assert!(parse(&filter[..end]).is_none_or(|conditions| conditions.len() == 2));
            }
        }
    }
}
