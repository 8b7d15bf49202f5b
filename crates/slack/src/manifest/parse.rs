//! Parses pasted JSON or YAML in bounded time and memory.

use std::fmt;

use papo_protocol::wire::json::Bounds;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::Value;

use super::{MAX_BYTES, ManifestError};
use crate::fields::printable;
use crate::repair::repair;

/// The most values. Fifty commands, which is Slack's limit, have 550 with their keys.
const VALUES: usize = 4000;
/// The most opening brackets in YAML. Its scanner takes time for every open one at every token.
const BRACKETS: usize = 512;
const DEPTH: usize = 32;

pub(super) fn parse(pasted: &str) -> Result<Value, ManifestError> {
    if pasted.len() > MAX_BYTES {
        return Err(ManifestError::TooLong);
    }
    let text = tidy(pasted);
    match text.trim_start().chars().next() {
        None => Err(ManifestError::Empty),
        Some('{') => json(&text),
        Some(_) => yaml(&text),
    }
}

/// Undoes what copying does to a text. Every line keeps its number.
fn tidy(pasted: &str) -> String {
    let text = printable(pasted, usize::MAX).replace(['\u{feff}', '\u{200b}'], "").replace('\u{a0}', " ");
    // A word processor leaves no straight quotes.
    let text = if text.contains('"') { text } else { text.replace(['“', '”'], "\"") };
    let text = text.replace('\t', "  ");
    let mut lines: Vec<_> = text.lines().map(str::trim_end).collect();
    let indentation = |line: &str| line.bytes().take_while(|byte| *byte == b' ').count();
    let fence = |line: &&str| line.trim_start().starts_with("```").then(|| indentation(line));
    // A long description may have fences of its own.
    if let Some(start) = lines.iter().position(|line| fence(line).is_some())
        && !lines[..start].iter().any(|line| line.contains("description"))
    {
        let opening = indentation(lines[start]);
        lines[..=start].fill("");
        let end = lines.iter().position(|line| fence(line).is_some_and(|it| it <= opening));
        lines.truncate(end.unwrap_or(lines.len()));
    }
    let margin = lines.iter().filter(|it| !it.is_empty()).map(|it| indentation(it)).min().unwrap_or(0);
    let lines = lines.iter().map(|line| line.get(margin..).unwrap_or_default());
    let is_noise = |line: &str| line == "---" || line.trim_start().starts_with("//");
    lines.map(|line| if is_noise(line) { "" } else { line }).collect::<Vec<_>>().join("\n")
}

fn json(text: &str) -> Result<Value, ManifestError> {
    let (json, rest) = repair(text);
    match (Bounds { values: VALUES, ..Bounds::REQUEST }).parse(json.as_bytes()) {
        // After a brace too many, the rest of the manifest would be lost.
        Ok(_) if rest.contains('}') => Err(ManifestError::Syntax(json.lines().count())),
        Ok(value) => Ok(value),
        Err(error) if error.is_data() => Err(ManifestError::TooComplex),
        Err(error) => Err(ManifestError::Syntax(error.line())),
    }
}

fn yaml(text: &str) -> Result<Value, ManifestError> {
    // All of the text is parsed before any of it can be measured.
    let has_too_many =
        text.matches(['[', '{']).count() > BRACKETS || text.matches([',', ':', '-', '?']).count() > VALUES;
    // The prefix that `%TAG` defines is copied at each use.
    if has_too_many || text.lines().any(|line| line.starts_with("%TAG")) {
        return Err(ManifestError::TooComplex);
    }
    let mut size = Size::default();
    let measured = (&mut size).deserialize(serde_yaml::Deserializer::from_str(text));
    if size.is_excessive() {
        return Err(ManifestError::TooComplex);
    }
    let parsed = measured.and_then(|()| serde_yaml::from_str(text));
    parsed.map_err(|error| ManifestError::Syntax(error.location().map_or(1, |it| it.line())))
}

/// Measures YAML with its aliases expanded, without building it. The limit of `serde_yaml` counts aliases, but not their sizes.
#[derive(Default)]
struct Size {
    values: usize,
    bytes: usize,
    depth: usize,
}

impl Size {
    const fn is_excessive(&self) -> bool {
        self.values > VALUES || self.bytes > 2 * MAX_BYTES || self.depth > DEPTH
    }
}

impl<'de> DeserializeSeed<'de> for &mut Size {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, parser: D) -> Result<(), D::Error> {
        self.values += 1;
        self.depth += 1;
        if self.is_excessive() {
            return Err(D::Error::custom("too large"));
        }
        parser.deserialize_any(&mut *self)?;
        self.depth -= 1;
        Ok(())
    }
}

impl<'de> Visitor<'de> for &mut Size {
    type Value = ();

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("YAML without tags")
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_str<E>(self, text: &str) -> Result<(), E> {
        self.bytes += text.len();
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<(), A::Error> {
        while list.next_element_seed(&mut *self)?.is_some() {}
        Ok(())
    }

    fn visit_map<A: MapAccess<'de>>(self, mut object: A) -> Result<(), A::Error> {
        while object.next_key_seed(&mut *self)?.is_some() {
            object.next_value_seed(&mut *self)?;
        }
        Ok(())
    }
}
