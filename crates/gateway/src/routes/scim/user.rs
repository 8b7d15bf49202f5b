//! An account as SCIM sees it.

use std::collections::BTreeMap;

use papo_client::query::AccountInfo;
use papo_protocol::{ProfileField, Trace};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::phones::Phones;
use crate::routes::naming;

pub(super) const SCHEMA: &str = "urn:ietf:params:scim:schemas:core:2.0:User";
/// The extension that has the department.
pub(super) const ENTERPRISE: &str = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";
pub(super) const NAME_PARTS: [&str; 6] =
    ["formatted", "givenName", "middleName", "familyName", "honorificPrefix", "honorificSuffix"];
/// The type of an address that has none. Entra looks only for this one.
pub(super) const WORK: &str = "work";

/// All that a provider can set.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct User {
    /// The `userName`.
    pub(super) login: Option<String>,
    pub(super) external_id: Option<String>,
    pub(super) email: Option<String>,
    /// `None` unless a request says so.
    pub(super) active: Option<bool>,
    pub(super) attributes: Attributes,
}

/// What is stored only so that a provider reads what it has written. The address is not here, so that it is erased in one place.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct Attributes {
    pub(super) display_name: Option<String>,
    pub(super) name: BTreeMap<String, String>,
    pub(super) email_type: Option<String>,
    pub(super) email_primary: Option<bool>,
    /// A hash of the address that the directory has sent last.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) email_trace: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) title: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) department: Option<String>,
    #[serde(skip_serializing_if = "Phones::is_empty")]
    pub(super) phones: Phones,
}

impl User {
    pub(super) fn of(account: &AccountInfo) -> Self {
        let stored = account.attributes.as_ref().and_then(|text| serde_json::from_str(text).ok());
        let own = || Attributes { display_name: account.display_name.clone(), ..Attributes::default() };
        Self {
            login: Some(account.user_name.clone()),
            external_id: account.external_id.clone(),
            email: account.email.clone(),
            active: None,
            attributes: stored.unwrap_or_else(own),
        }
    }

    /// The name for the chat to show, without what its rules refuse.
    pub(super) fn display_name(&self) -> Option<String> {
        let part = |name| self.attributes.name.get(name).map_or("", String::as_str);
        let joined = format!("{} {}", part("givenName"), part("familyName"));
        let texts = [self.attributes.display_name.as_deref().unwrap_or_default(), part("formatted"), &joined];
        texts.into_iter().find_map(naming::display_name).map(|name| name.display)
    }

    /// The value for a field of the chat's profile.
    pub(super) fn field(&self, field: ProfileField) -> Option<String> {
        ProfileField::shorten(match field {
            ProfileField::Title => self.attributes.title.as_deref(),
            ProfileField::Department => self.attributes.department.as_deref(),
            ProfileField::Phone => self.attributes.phones.main(),
        }?)
    }

    pub(super) fn note_email(&mut self) {
        self.attributes.email_trace = Some(Trace::Address.of(self.email.as_deref().unwrap_or_default()));
    }

    /// The only item of `emails`, or null.
    pub(super) fn email_item(&self) -> Value {
        let kind = self.attributes.email_type.as_deref().unwrap_or(WORK);
        let primary = self.attributes.email_primary.unwrap_or(true);
        self.email.as_ref().map(|value| json!({ "value": value, "type": kind, "primary": primary })).into()
    }
}

/// Returns every attribute, including those without a value.
pub(super) fn resource(account: &AccountInfo, base: &str) -> Value {
    let user = User::of(account);
    let extension = user.attributes.department.as_ref().map(|_| ENTERPRISE);
    let schemas: Vec<_> = [SCHEMA].into_iter().chain(extension).collect();
    json!({
        "schemas": schemas,
        "id": account.id,
        "userName": user.login,
        "externalId": user.external_id,
        "displayName": user.attributes.display_name,
        "name": user.attributes.name,
        "emails": [user.email_item()],
        "title": user.attributes.title,
        "phoneNumbers": user.attributes.phones,
        ENTERPRISE: { "department": user.attributes.department },
        "active": account.active,
        "meta": { "resourceType": "User", "created": account.created, "location": location(account, base) },
    })
}

pub(super) fn location(account: &AccountInfo, base: &str) -> String {
    format!("{base}/Users/{}", account.id)
}
