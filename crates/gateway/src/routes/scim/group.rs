//! What the body of a POST, PUT or PATCH makes of a group.

use std::collections::BTreeMap;

use serde_json::Value;

use super::edit::text;
use super::error::Error;
use super::filter::{Path, plain};
use super::patch::{self, Op, Step};
use super::{items, member};

pub(super) const SCHEMA: &str = "urn:ietf:params:scim:schemas:core:2.0:Group";

/// A group after a request.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct GroupEdit {
    pub(super) name: Option<String>,
    pub(super) external_id: Option<String>,
    /// The ids of the people whom the request names, each with whether they are members now.
    pub(super) members: BTreeMap<String, bool>,
    /// Whether everybody else is no member.
    pub(super) is_whole_list: bool,
}

impl GroupEdit {
    /// Without `members`, they stay. A provider that only renames a group may leave them out.
    pub(super) fn replace(body: &Value) -> Result<Self, Error> {
        let mut edit = Self::default();
        edit.set(&Step { op: Op::Replace, path: "", value: body })?;
        edit.valid()
    }

    pub(super) fn patch(mut self, body: &Value) -> Result<Self, Error> {
        for step in patch::steps(body) {
            self.set(&step?)?;
        }
        self.valid()
    }

    fn valid(self) -> Result<Self, Error> {
        if self.name.is_some() { Ok(self) } else { Err(Error::value("displayName")) }
    }

    fn set(&mut self, &Step { op, path, value }: &Step<'_>) -> Result<(), Error> {
        if plain(path).is_empty() {
            let parts = value.as_object().ok_or_else(|| Error::value("value"))?;
            return parts.iter().try_for_each(|(path, value)| self.set(&Step { op, path, value }));
        }
        let kept = if op == Op::Remove { &Value::Null } else { value };
        match plain(path).split(['.', '[']).next().unwrap_or_default() {
            "displayname" => self.name = text("displayName", kept)?,
            "externalid" => self.external_id = text("externalId", kept)?,
            "members" => self.set_members(op, &Path::parse(path).ok_or_else(Error::path)?, value)?,
            _ => {}
        }
        Ok(())
    }

    /// Okta names whom it removes in the path, and Entra in the value. Only a removal that names nobody is about everybody.
    fn set_members(&mut self, op: Op, path: &Path, value: &Value) -> Result<(), Error> {
        let mut named = Vec::new();
        for item in items(value) {
            named.push(member(item, "value").as_str().ok_or_else(|| Error::value("members"))?);
        }
        match (op, path.name.as_str(), path.conditions.as_slice()) {
            (Op::Remove, "members", [(key, Value::String(id))]) if key == "members.value" => named = vec![id],
            (Op::Replace, "members", []) => (self.members, self.is_whole_list) = (BTreeMap::new(), true),
            (Op::Remove, "members", []) if value.is_null() => {
                (self.members, self.is_whole_list) = (BTreeMap::new(), true);
            }
            (Op::Add | Op::Remove, "members", []) => {}
            _ => return Err(Error::path()),
        }
        self.members.extend(named.into_iter().map(|id| (id.to_ascii_lowercase(), op != Op::Remove)));
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;
    use proptest::test_runner::RngSeed;
    use serde_json::json;

    use super::*;

    const PATH: &str = r#"(|members|Members|displayName|externalId|x)(|\[(value|type) (eq|co) ("a"|true)\]|\[)(|\.value|\PC)"#;
    const VALUE: &str = r#"null|7|"a"|\[\]|\[7\]|\[\{"value":("a"|\{\})\}\]|\{"(|members|displayName)":(null|"a"|\[\]|\{\})\}"#;

    fn patched(operations: &Value) -> Result<GroupEdit, Error> {
        GroupEdit { name: Some("sre".to_owned()), ..GroupEdit::default() }
            .patch(&json!({ "Operations": operations }))
    }

    #[test]
    fn a_removal_that_names_somebody_or_has_an_empty_list_spares_the_others() {
        for (operation, members, is_whole_list) in [
            (json!({ "op": "remove", "path": "members[value eq \"A\"]" }), json!({ "a": false }), false),
            (
                json!({ "op": "Remove", "path": "members", "value": [{ "$ref": null, "value": "a" }] }),
                json!({ "a": false }),
                false,
            ),
            (json!({ "op": "Remove", "path": "members", "value": [] }), json!({}), false),
            (json!({ "op": "replace", "value": { "id": "x", "displayName": "ops" } }), json!({}), false),
            (json!({ "op": "remove", "path": "members" }), json!({}), true),
            (
                json!({ "op": "replace", "path": "members", "value": [{ "value": "a" }] }),
                json!({ "a": true }),
                true,
            ),
        ] {
            let edit = patched(&json!([operation])).unwrap();
            assert_eq!((json!(edit.members), edit.is_whole_list), (members, is_whole_list), "{operation}");
        }
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

        #[test]
        fn no_earlier_operation_hides_a_removal(op in "Add|replace|remove|x", path in PATH, value in VALUE) {
            let earlier = json!({ "op": op, "path": path, "value": value.parse::<Value>().unwrap() });
            let removal = json!({ "op": "remove", "path": "members[value eq \"a\"]" });
            if let Ok(edit) = patched(&json!([earlier, removal])) {
                prop_assert_eq!(edit.members.get("a"), Some(&false));
            }
        }
    }
}
