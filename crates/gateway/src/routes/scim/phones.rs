//! A user's `phoneNumbers`. Providers change each by its type, so all are kept, although a profile shows one.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::edit::{boolean, text};
use super::error::Error;
use super::filter::Conditions;
use super::user::WORK;
use super::{items, member};

/// SCIM names six types.
const MOST: usize = 6;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Phones(Vec<Phone>);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Phone {
    value: String,
    #[serde(rename = "type")]
    kind: Option<String>,
    primary: Option<bool>,
}

impl Phone {
    /// `None` if the item has no number.
    fn read(item: &Value) -> Result<Option<Self>, Error> {
        if !item.is_object() {
            return Err(Error::value("phoneNumbers"));
        }
        let kind = text("phoneNumbers.type", member(item, "type"))?;
        let primary = boolean("phoneNumbers.primary", member(item, "primary"))?;
        Ok(text("phoneNumbers.value", member(item, "value"))?.map(|value| Self { value, kind, primary }))
    }

    fn is(&self, kind: &str) -> bool {
        self.kind.as_deref().unwrap_or(WORK).eq_ignore_ascii_case(kind)
    }
}

impl Phones {
    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The primary number, or else that for work, or else the mobile one. Colleagues get no other, such as that at home.
    pub(super) fn main(&self) -> Option<&str> {
        let of_kind = |kind| self.0.iter().find(|phone| phone.is(kind));
        let primary = self.0.iter().find(|phone| phone.primary == Some(true));
        primary.or_else(|| of_kind(WORK)).or_else(|| of_kind("mobile")).map(|phone| phone.value.as_str())
    }

    /// Follows a request for `phoneNumbers`, or for the `part` of those that the conditions select. Null removes.
    pub(super) fn set(
        &mut self,
        conditions: &Conditions,
        part: &str,
        value: &Value,
        adds: bool,
    ) -> Result<(), Error> {
        let selected = conditions.iter().find(|(name, _)| name == "phonenumbers.type");
        let kind = selected.and_then(|(_, kind)| kind.as_str());
        let mut new = match part {
            "" => items(value)
                .iter()
                .filter_map(|item| Phone::read(item).transpose())
                .collect::<Result<_, _>>()?,
            "value" => Vec::from_iter(text("phoneNumbers.value", value)?.map(|value| Phone {
                value,
                kind: None,
                primary: None,
            })),
            _ => return Ok(()),
        };
        match kind {
            Some(kind) => {
                self.0.retain(|phone| !phone.is(kind));
                new.iter_mut().for_each(|phone| phone.kind = Some(kind.to_owned()));
            }
            // Another filter could only be guessed at.
            None if !conditions.is_empty() => return Ok(()),
            None => self.0.retain(|phone| adds && !new.contains(phone)),
        }
        self.0.append(&mut new);
        self.0.truncate(MOST);
        Ok(())
    }
}
