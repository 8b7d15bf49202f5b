//! What the body of a POST, PUT or PATCH makes of a user. Attributes that Papo does not keep, such as passwords, are ignored.

use papo_protocol::accounts::address;
use serde_json::Value;

use super::error::Error;
use super::filter::{Conditions, Path, plain};
use super::patch::{self, Op, Step};
use super::user::{ENTERPRISE, NAME_PARTS, User, WORK};
use super::{items, member};

/// The attributes that are kept, in lower case.
const KEPT: [&str; 9] = [
    "username",
    "externalid",
    "displayname",
    "active",
    "name",
    "emails",
    "title",
    "phonenumbers",
    "enterprise",
];

/// A user after a request. Reading goes on after a mistake, because a deactivation may follow.
#[derive(Debug, Default)]
pub(super) struct Edit {
    pub(super) user: User,
    mistake: Option<Error>,
}

impl Edit {
    pub(super) fn replace(body: &Value) -> Self {
        let mut edit = Self::default();
        edit.set("", body, false);
        edit
    }

    pub(super) fn patch(user: User, body: &Value) -> Self {
        let mut edit = Self::from(user);
        for step in patch::steps(body) {
            match step {
                Ok(Step { op: Op::Remove, path, .. }) => edit.set(path, &Value::Null, false),
                Ok(Step { op, path, value }) => edit.set(path, value, op == Op::Add),
                Err(mistake) => edit.note(mistake),
            }
        }
        edit
    }

    /// Returns the user, or the first mistake.
    pub(super) fn valid(self) -> Result<User, Error> {
        match self.mistake {
            Some(mistake) => Err(mistake),
            None if self.user.login.is_none() => Err(Error::value("userName")),
            None => Ok(self.user),
        }
    }

    fn note(&mut self, mistake: Error) {
        self.mistake.get_or_insert(mistake);
    }

    /// Null removes. The empty path is the whole user, whose keys Entra fills with paths.
    fn set(&mut self, path: &str, value: &Value, adds: bool) {
        let name = plain(path);
        if name.is_empty() {
            let Some(parts) = value.as_object() else { return self.note(Error::value("value")) };
            for (path, value) in parts {
                self.set(path, value, adds);
            }
        } else if KEPT.contains(&name.split(['.', '[']).next().unwrap_or_default())
            && let Err(mistake) = self.user.set(path, value, adds)
        {
            self.note(mistake);
        }
    }
}

impl From<User> for Edit {
    fn from(user: User) -> Self {
        Self { user, mistake: None }
    }
}

impl User {
    fn set(&mut self, path: &str, value: &Value, adds: bool) -> Result<(), Error> {
        let Path { name, conditions } = Path::parse(path).ok_or_else(Error::path)?;
        match name.split_once('.').unwrap_or((&name, "")) {
            ("username", "") => self.login = text("userName", value)?,
            ("externalid", "") => self.external_id = text("externalId", value)?,
            ("displayname", "") => self.attributes.display_name = text("displayName", value)?,
            ("active", "") => self.active = boolean("active", value)?.or(self.active),
            ("name", "") if value.is_null() => self.attributes.name.clear(),
            ("name", "") => {
                for (part, value) in value.as_object().ok_or_else(|| Error::value("name"))? {
                    self.set_name(part, value)?;
                }
            }
            ("name", part) => self.set_name(part, value)?,
            ("emails", "") if conditions.is_empty() => self.choose_email(items(value), adds)?,
            ("emails", part) => self.change_email(&conditions, part, value)?,
            ("title", "") => self.attributes.title = text("title", value)?,
            ("phonenumbers", part) => self.attributes.phones.set(&conditions, part, value, adds)?,
            ("enterprise", "department") => self.attributes.department = text("department", value)?,
            ("enterprise", "") if value.is_null() => self.attributes.department = None,
            ("enterprise", "") => {
                let parts = value.as_object().ok_or_else(|| Error::value(ENTERPRISE))?;
                if let Some((_, department)) =
                    parts.iter().find(|(key, _)| key.eq_ignore_ascii_case("department"))
                {
                    self.attributes.department = text("department", department)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    fn set_name(&mut self, part: &str, value: &Value) -> Result<(), Error> {
        if let Some(part) = NAME_PARTS.into_iter().find(|known| known.eq_ignore_ascii_case(part)) {
            match text(part, value)? {
                Some(text) => self.attributes.name.insert(part.to_owned(), text),
                None => self.attributes.name.remove(part),
            };
        }
        Ok(())
    }

    /// Keeps the primary address, or else that for work, or else the first.
    fn choose_email(&mut self, emails: &[Value], adds: bool) -> Result<(), Error> {
        if !emails.iter().all(Value::is_object) {
            return Err(Error::value("emails"));
        }
        let present = Some(self.email_item()).filter(|_| adds);
        let rank = |email: &&Value| {
            (!is_same(member(email, "primary"), &true.into()), !is_same(member(email, "type"), &WORK.into()))
        };
        self.set_email(emails.iter().chain(&present).min_by_key(rank).unwrap_or(&Value::Null))
    }

    /// Changes the address that the conditions select. Entra also adds one in this way.
    fn change_email(&mut self, conditions: &Conditions, part: &str, value: &Value) -> Result<(), Error> {
        let mut email = self.email_item();
        let mut is_selected = true;
        for (name, wanted) in conditions {
            let key = name.trim_start_matches("emails.");
            is_selected &= is_same(&email[key], wanted);
            email[key] = wanted.clone();
        }
        let is_main = conditions.iter().all(|(_, it)| is_same(it, &WORK.into()) || *it == true);
        // Any other address is one that was not kept.
        if !is_selected && (value.is_null() || self.email.is_some() && !is_main) {
            return Ok(());
        }
        match (part, items(value)) {
            ("", []) => email = Value::Null,
            ("", [Value::Object(parts)]) => {
                for (part, value) in parts {
                    email[plain(part)] = value.clone();
                }
            }
            ("", _) => return Err(Error::value("emails")),
            _ => email[part] = value.clone(),
        }
        self.set_email(&email)
    }

    fn set_email(&mut self, email: &Value) -> Result<(), Error> {
        self.email = text("emails.value", member(email, "value"))?.map(|value| address::repair(&value));
        // Without the defaults, so that writing what was read is no change.
        self.attributes.email_type = text("emails.type", member(email, "type"))?.filter(|kind| kind != WORK);
        self.attributes.email_primary = boolean("emails.primary", member(email, "primary"))?.filter(|it| !it);
        Ok(())
    }
}

fn is_same(one: &Value, other: &Value) -> bool {
    one.to_string().trim_matches('"').eq_ignore_ascii_case(other.to_string().trim_matches('"'))
}

/// Authentik sends empty texts for what it does not know.
pub(super) fn text(attribute: &str, value: &Value) -> Result<Option<String>, Error> {
    match value {
        Value::Null => Ok(None),
        Value::String(text) => Ok((!text.trim().is_empty()).then(|| text.clone())),
        _ => Err(Error::value(attribute)),
    }
}

/// Entra sends `"True"` and `"False"`.
pub(super) fn boolean(attribute: &str, value: &Value) -> Result<Option<bool>, Error> {
    match [true, false].into_iter().find(|it| is_same(value, &(*it).into())) {
        None if !value.is_null() => Err(Error::value(attribute)),
        found => Ok(found),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::*;

    const PATH: &str = r#"(|userName|name|emails|phoneNumbers|title|x)(|\[(type|value|primary) (eq|co) ("work"|true|\[\])\]|\[)(|\.value|\.type|\.givenName|\PC)"#;
    const VALUE: &str = r#"null|7|"a"|""|\[\]|\[7\]|\[\{"value":("a"|\{\})\}\]|\{"(|name|emails|value|primary)":(null|"a"|\{\})\}"#;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_other_operation_hides_a_deactivation(others in prop::collection::vec(("Add|replace|remove|x", PATH, VALUE), 8), at in 0..=8_usize) {
            let mut operations = Vec::new();
            for (op, path, value) in others {
                operations.push(json!({ "op": op, "path": path, "value": value.parse::<Value>().unwrap() }));
            }
            operations.insert(at, json!({ "op": "Replace", "path": "active", "value": "False" }));
            prop_assert_eq!(Edit::patch(User::default(), &json!({ "Operations": operations })).user.active, Some(false));
        }
    }
}
