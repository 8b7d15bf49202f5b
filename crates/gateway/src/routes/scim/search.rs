//! Which people or groups a request asks for, and which of their attributes.

use papo_client::query::{Accounts, Limit, ListUserGroups, PAGE_ITEMS};
use papo_protocol::GroupSource;
use serde_json::Value;
use url::form_urlencoded;

use super::error::Error;
use super::{filter, items, member};

/// The most attributes of a list that count. A user has far fewer.
const LISTED: usize = 100;

/// The parameters of a request. Those that are missing are empty.
pub(super) struct Search {
    filter: String,
    start: String,
    count: String,
    attributes: Vec<String>,
    excluded: Vec<String>,
}

/// What a request for `/Groups` asks.
pub(super) struct GroupSearch {
    /// `None` if no group can fit.
    pub(super) query: Option<ListUserGroups>,
    /// The id of somebody whom the group must have.
    pub(super) member: Option<String>,
    pub(super) offset: usize,
    pub(super) count: usize,
}

impl Search {
    pub(super) fn of_query(query: &str) -> Self {
        Self::new(|name| {
            let pairs =
                form_urlencoded::parse(query.as_bytes()).filter(|(key, _)| key.eq_ignore_ascii_case(name));
            pairs.map(|(_, value)| value.into_owned()).collect()
        })
    }

    pub(super) fn of_body(body: &Value) -> Self {
        let text = |value: &Value| value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        Self::new(|name| items(member(body, name)).iter().map(text).collect())
    }

    fn new(values: impl Fn(&str) -> Vec<String>) -> Self {
        let text = |name| values(name).join(",");
        let list = |name| text(name).split_terminator(',').take(LISTED).map(filter::plain).collect();
        Self {
            filter: text("filter"),
            start: text("startIndex"),
            count: text("count"),
            attributes: list("attributes"),
            excluded: list("excludedAttributes"),
        }
    }

    /// Returns how many results to skip, and how many are wanted. That may be none, to learn only the total.
    fn page(&self) -> Result<(usize, usize), Error> {
        let number = |name, text: &str, default| match text.parse::<i64>() {
            Ok(number) => Ok(usize::try_from(number).unwrap_or(0)),
            Err(_) if text.is_empty() => Ok(default),
            Err(_) => Err(Error::value(name)),
        };
        let (start, count) =
            (number("startIndex", &self.start, 1)?, number("count", &self.count, PAGE_ITEMS)?);
        Ok((start.saturating_sub(1), count))
    }

    /// The rest of its page, in a list that follows one of `total` resources, of which the page has `shown`.
    pub(super) fn after(self, total: usize, shown: usize) -> Result<Self, Error> {
        let (offset, count) = self.page()?;
        let (start, count) = (offset.saturating_sub(total) + 1, count.min(PAGE_ITEMS).saturating_sub(shown));
        Ok(Self { start: start.to_string(), count: count.to_string(), ..self })
    }

    /// Returns the query, and how many of its accounts are wanted.
    pub(super) fn query(&self) -> Result<(Accounts, usize), Error> {
        let (offset, count) = self.page()?;
        let filtered = self.filtered().ok_or_else(|| {
            Error::bad(
                "invalidFilter",
                "A filter can compare userName, externalId, emails.value and id, each once, with `eq` and a quoted text, joined by `and`.",
                "Um filtro pode comparar userName, externalId, emails.value e id, uma vez cada, com `eq` e um texto entre aspas, unidos por `and`.",
            )
        })?;
        Ok((Accounts { offset, limit: Limit::new(count), ..filtered }, count))
    }

    pub(super) fn groups(&self) -> Result<GroupSearch, Error> {
        let (offset, count) = self.page()?;
        let [id, name, external_id, member] = self.filtered_groups().ok_or_else(|| {
            Error::bad(
                "invalidFilter",
                "A filter can compare displayName, externalId and id, and beside an id also members, each once, with `eq` and a quoted text, joined by `and`.",
                "Um filtro pode comparar displayName, externalId e id, e junto a um id também members, uma vez cada, com `eq` e um texto entre aspas, unidos por `and`.",
            )
        })?;
        // No group has an id of another form.
        let query = id.map(|id| id.parse()).transpose().ok().map(|id| ListUserGroups {
            source: Some(GroupSource::Scim),
            query: String::new(),
            id,
            name,
            external_id,
            offset,
            limit: Limit::new(count),
        });
        Ok(GroupSearch { query, member, offset, count })
    }

    fn conditions(&self) -> Option<filter::Conditions> {
        if self.filter.is_empty() { Some(Vec::new()) } else { filter::parse(&self.filter) }
    }

    /// The id, the name, the external id and the member.
    fn filtered_groups(&self) -> Option<[Option<String>; 4]> {
        let [mut id, mut name, mut external_id, mut member] = Default::default();
        for (attribute, value) in self.conditions()? {
            let field: &mut Option<_> = match attribute.as_str() {
                "id" => &mut id,
                "displayname" => &mut name,
                "externalid" => &mut external_id,
                "members" | "members.value" => &mut member,
                _ => return None,
            };
            if field.replace(value.as_str()?.to_owned()).is_some() {
                return None;
            }
        }
        (member.is_none() || id.is_some()).then_some([id, name, external_id, member])
    }

    fn filtered(&self) -> Option<Accounts> {
        let (mut query, mut needs_email) = (Accounts::default(), false);
        for (name, value) in self.conditions()? {
            let field = match name.as_str() {
                "id" => &mut query.id,
                "username" => &mut query.user_name,
                "externalid" => &mut query.external_id,
                "emails" | "emails.value" => &mut query.email,
                // An account has one address, which stands for every type.
                "emails.type" | "emails.primary" => {
                    needs_email = true;
                    continue;
                }
                _ => return None,
            };
            if field.replace(value.as_str()?.to_owned()).is_some() {
                return None;
            }
        }
        (!needs_email || query.email.is_some()).then_some(query)
    }

    /// Whether the request names the attributes that it wants.
    pub(super) const fn names_attributes(&self) -> bool {
        !self.attributes.is_empty()
    }

    pub(super) fn wants_members(&self) -> bool {
        let is_named = self.attributes.iter().any(|name| name.split('.').next() == Some("members"));
        (is_named || self.attributes.is_empty()) && !self.excluded.iter().any(|name| name == "members")
    }

    /// Leaves the attributes that are wanted, and have a value.
    pub(super) fn select(&self, mut resource: Value) -> Value {
        self.retain("", &mut resource);
        resource
    }

    /// Returns whether anything is left of the value.
    fn retain(&self, path: &str, value: &mut Value) -> bool {
        let covers = |name: &String| name == path || path.split('.').next() == Some(name);
        match value {
            _ if ["id", "schemas"].contains(&path) => true,
            Value::Null => false,
            Value::Object(parts) => {
                parts.retain(|key, part| {
                    self.retain(format!("{path}.{}", filter::plain(key)).trim_start_matches('.'), part)
                });
                !parts.is_empty()
            }
            Value::Array(items) => {
                items.retain_mut(|item| self.retain(path, item));
                !items.is_empty()
            }
            _ => {
                (self.attributes.is_empty() || self.attributes.iter().any(covers))
                    && !self.excluded.iter().any(covers)
            }
        }
    }
}
