//! User groups, as `usergroups.list` describes them.

use serde_json::Value;

use super::Reader;
use crate::container::Entry;
use crate::error::LISTED;
use crate::json::{is_set, items, string};
use crate::text::{first_label, subject};
use crate::{Error, UserGroup};

/// The file in which somebody may have added them to an export.
pub(super) const LIST: &str = "usergroups.json";

impl UserGroup {
    /// Reads one item of Slack's list. `None` if the group is disabled, or has no handle.
    pub fn of_slack(group: &Value) -> Option<Self> {
        (!is_set(&group["date_delete"])).then_some(Self {
            key: first_label([&group["id"]])?,
            handle: first_label([&group["handle"]])?,
            subject: subject([&group["name"], &group["description"]].map(|text| string(text).into_owned())),
            members: items(&group["users"]).iter().filter_map(|user| first_label([user])).collect(),
        })
    }
}

impl Reader<'_, '_> {
    pub(super) fn user_groups(&mut self, entry: &Entry) -> Result<(), Error> {
        let mut groups = Vec::new();
        self.list(LIST, entry, |this, group| {
            match UserGroup::of_slack(group) {
                Some(group) => groups.push(group),
                None => this.to.notes.left_out.add("user groups that are disabled or have no handle", LIST),
            }
            if groups.len() > LISTED { Err(Error::TooMany) } else { Ok(()) }
        })?;
        self.to.contents.user_groups = Some(groups);
        Ok(())
    }
}
