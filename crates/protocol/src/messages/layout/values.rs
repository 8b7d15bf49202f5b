//! What a person has entered into a layout, and whether the bot may get it.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use jiff::civil::{Date, Time};
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::ConversationKind::{Bots, Groups, People, Private, Public};
use super::{Block, Element, ElementKind, Layout};
use crate::MenuOption;
use crate::operation::InvalidKey;

/// The values of elements, by `block_id` and `action_id`. An element that is absent has its initial values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Values(BTreeMap<String, BTreeMap<String, Vec<String>>>);

/// Why values are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Occasion<'a> {
    /// A form is submitted, so its inputs must be complete.
    Submit,
    /// An element was used. Fields may still be empty or half typed.
    Action {
        /// The element's block.
        block_id: &'a str,
        /// The element.
        action_id: &'a str,
    },
}

/// A value of a menu of conversations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pick<'a> {
    /// The name of a person or a bot.
    Person(&'a str),
    /// The name of a channel or a group.
    Channel(&'a str),
}

/// A block whose values are refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InvalidValue {
    /// The block.
    pub block_id: String,
    /// What is wrong.
    pub problem: Problem,
}

/// What is wrong with the values of an element.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Problem {
    /// There is no such element, or it sends no action.
    NoElement,
    /// A value is required.
    Missing,
    /// The element does not offer the value.
    NotOffered,
    /// There are too many values, or one is repeated.
    TooMany,
    /// A text is too short or too long.
    Length,
    /// A text is not the number or the address that is asked for.
    Format,
    /// A number is too small or too large.
    Range,
}

impl Values {
    /// Reads the JSON that a client has sent.
    ///
    /// # Errors
    /// Fails if it has another form.
    pub fn parse(json: &str) -> Result<Self, InvalidKey> {
        serde_json::from_str(json).map_err(|_| InvalidKey {
            key: "values",
            portuguese: r#"um texto JSON como {"block_id": {"action_id": ["valor"]}}"#,
            english: r#"a JSON text such as {"block_id": {"action_id": ["value"]}}"#,
        })
    }

    /// The text that requests carry.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("its keys are texts")
    }

    /// The values of an element, unless it is absent.
    pub fn get(&self, block_id: &str, action_id: &str) -> Option<&[String]> {
        self.0.get(block_id)?.get(action_id).map(Vec::as_slice)
    }

    /// Replaces the values of an element.
    pub fn set(&mut self, block_id: &str, action_id: &str, values: Vec<String>) {
        self.0.entry(block_id.to_owned()).or_default().insert(action_id.to_owned(), values);
    }

    fn of<'a>(&'a self, block_id: &str, element: &'a Element) -> &'a [String] {
        self.get(block_id, &element.action_id).unwrap_or(&element.initial)
    }
}

impl<'a> Pick<'a> {
    /// Reads `@ana` or `#ops`.
    pub fn parse(value: &'a str) -> Option<Self> {
        match value.split_at_checked(1)? {
            (_, "") => None,
            ("@", name) => Some(Self::Person(name)),
            ("#", name) => Some(Self::Channel(name)),
            _ => None,
        }
    }
}

impl Problem {
    /// What the values must be instead.
    pub const fn english(self) -> &'static str {
        match self {
            Self::NoElement => "for elements that the layout has",
            Self::Missing => "given for every required field",
            Self::NotOffered => "among those that the element offers",
            Self::TooMany => "distinct, and no more than the element takes",
            Self::Length => "within the field's `min_length` and `max_length`",
            Self::Format => "the kind of number or address that the field asks for",
            Self::Range => "within the field's `min` and `max`",
        }
    }

    /// The same in Portuguese.
    pub const fn portuguese(self) -> &'static str {
        match self {
            Self::NoElement => "de elementos que o layout tem",
            Self::Missing => "preenchido em todo campo obrigatório",
            Self::NotOffered => "uma escolha entre o que o elemento oferece",
            Self::TooMany => "sem repetições nem mais valores do que o elemento aceita",
            Self::Length => "um texto entre `min_length` e `max_length` do campo",
            Self::Format => "o tipo de número ou endereço que o campo pede",
            Self::Range => "um número entre `min` e `max` do campo",
        }
    }

    fn unless(self, is_valid: bool) -> Result<(), Self> {
        if is_valid { Ok(()) } else { Err(self) }
    }

    fn in_block(self, block_id: &str) -> InvalidValue {
        InvalidValue { block_id: block_id.to_owned(), problem: self }
    }
}

impl From<InvalidValue> for InvalidKey {
    fn from(InvalidValue { problem, .. }: InvalidValue) -> Self {
        Self { key: "values", portuguese: problem.portuguese(), english: problem.english() }
    }
}

impl Layout {
    /// Checks what a person has entered. Whether the chosen people and channels exist is left to the caller.
    ///
    /// # Errors
    /// Names a block that is at fault.
    pub fn check_values(&self, values: &Values, occasion: Occasion<'_>) -> Result<(), InvalidValue> {
        for (block_id, of_block) in &values.0 {
            for (action_id, given) in of_block {
                let element =
                    self.element(block_id, action_id).ok_or_else(|| Problem::NoElement.in_block(block_id))?;
                element.check_offered(given).map_err(|problem| problem.in_block(block_id))?;
            }
        }
        if let Occasion::Action { block_id, action_id } = occasion {
            let element =
                self.action(block_id, action_id).ok_or_else(|| Problem::NoElement.in_block(block_id))?;
            let needs_option = matches!(element.kind, ElementKind::Overflow | ElementKind::Feedback);
            if needs_option && values.of(block_id, element).is_empty() {
                return Err(Problem::Missing.in_block(block_id));
            }
            return Ok(());
        }
        for block in &self.blocks {
            let Block::Input { block_id, optional, element, .. } = block else { continue };
            let checked = match values.of(block_id, element).first() {
                Some(value) => element.check_typed(value, *optional),
                None => Problem::Missing.unless(*optional),
            };
            checked.map_err(|problem| problem.in_block(block_id))?;
        }
        Ok(())
    }

    /// Adds the initial values of the elements that are absent.
    pub fn completed(&self, values: &Values) -> Values {
        let mut completed = values.clone();
        for (block_id, element) in self.elements().filter(|(_, element)| element.kind.keeps_value()) {
            completed.set(block_id, &element.action_id, values.of(block_id, element).to_vec());
        }
        completed
    }
}

impl Element {
    /// Whether a person can give the element this value. Anything can be typed into a field.
    pub fn offers(&self, value: &str) -> bool {
        match self.kind {
            ElementKind::Button | ElementKind::Unknown => false,
            ElementKind::Text | ElementKind::Number | ElementKind::Email | ElementKind::Url => true,
            ElementKind::Overflow
            | ElementKind::Feedback
            | ElementKind::Select
            | ElementKind::Radios
            | ElementKind::Checkboxes => self.options.iter().any(|choice| choice.value == value),
            ElementKind::External => {
                value.starts_with('{') && serde_json::from_str::<MenuOption>(value).is_ok()
            }
            ElementKind::Conversations => match Pick::parse(value) {
                Some(Pick::Person(_)) => self.includes(&[People, Bots]),
                Some(Pick::Channel(_)) => self.includes(&[Public, Private, Groups]),
                None => false,
            },
            ElementKind::Date => {
                value.parse::<Date>().is_ok_and(|date| date.year() > 0 && date.to_string() == value)
            }
            ElementKind::Time => {
                value.parse::<Time>().is_ok_and(|time| time.strftime("%H:%M").to_string() == value)
            }
            ElementKind::Datetime => {
                value.parse().is_ok_and(|seconds| Timestamp::from_second(seconds).is_ok())
            }
        }
    }

    /// Checks that the values are among the options, each once, and not too many.
    ///
    /// # Errors
    /// What is wrong with them.
    pub fn check_offered(&self, values: &[String]) -> Result<(), Problem> {
        let distinct: BTreeSet<_> = values.iter().collect();
        Problem::TooMany.unless(distinct.len() == values.len() && values.len() <= self.most_values())?;
        Problem::NotOffered.unless(values.iter().all(|value| self.offers(value)))
    }

    fn check_typed(&self, text: &str, is_optional: bool) -> Result<(), Problem> {
        let has_parts = |(before, after): (&str, &str)| {
            !before.is_empty() && !after.is_empty() && !text.contains(char::is_whitespace)
        };
        match self.kind {
            ElementKind::Text if !is_optional && text.trim().is_empty() => Err(Problem::Missing),
            ElementKind::Text => {
                let lengths = self.min_length..=self.max_length.unwrap_or(usize::MAX);
                Problem::Length.unless(lengths.contains(&text.chars().count()))
            }
            ElementKind::Number => self.check_number(text),
            ElementKind::Email => {
                let parts = text.split_once('@').filter(|(_, domain)| !domain.contains('@'));
                Problem::Format.unless(parts.is_some_and(has_parts))
            }
            ElementKind::Url => {
                let is_web = |scheme: &str| ["http", "https"].contains(&scheme.to_ascii_lowercase().as_str());
                let parts = text.split_once("://").filter(|(scheme, _)| is_web(scheme));
                Problem::Format.unless(parts.is_some_and(has_parts))
            }
            _ => Ok(()),
        }
    }

    fn check_number(&self, text: &str) -> Result<(), Problem> {
        let is_allowed = |c: char| c.is_ascii_digit() || c == '-' || c == '.' && self.decimal;
        Problem::Format.unless(text.chars().all(is_allowed))?;
        let number: f64 = text.parse().map_err(|_| Problem::Format)?;
        let [min, max] = [&self.min, &self.max].map(|limit| limit.as_ref()?.parse::<f64>().ok());
        let is_outside = min.is_some_and(|min| number < min) || max.is_some_and(|max| number > max);
        Problem::Range.unless(!is_outside)
    }
}
