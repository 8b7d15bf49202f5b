//! Somebody as the company's provider and its directory describe them.

use serde_json::{Value, json};

#[derive(Clone, Debug)]
pub(super) struct Person {
    pub(super) login: String,
    pub(super) full_name: String,
    pub(super) address: String,
    pub(super) is_verified: bool,
    pub(super) subject: String,
    pub(super) external_id: String,
}

impl Person {
    /// Has the address that a `Workspace` gives to this name.
    pub(super) fn named(name: &str) -> Self {
        Self {
            login: name.to_owned(),
            full_name: format!("{name} Lima"),
            address: format!("{name}@example.org"),
            is_verified: true,
            subject: format!("subject-{name}"),
            external_id: format!("employee-{name}"),
        }
    }

    pub(super) fn unverified(&self) -> Self {
        Self { is_verified: false, ..self.clone() }
    }

    /// Another person, who has the same login and address.
    pub(super) fn namesake(&self) -> Self {
        let other = Self::named(&format!("other-{}", self.login));
        Self { login: self.login.clone(), address: self.address.clone(), ..other }
    }

    pub(super) fn claims(&self) -> Value {
        json!({
            "sub": self.subject,
            "preferred_username": self.login,
            "name": self.full_name,
            "email": self.address,
            "email_verified": self.is_verified,
        })
    }

    /// The resource that a directory sends.
    pub(super) fn resource(&self, active: bool) -> Value {
        json!({
            "userName": self.address,
            "externalId": self.external_id,
            "emails": [{"value": self.address, "primary": true}],
            "active": active,
        })
    }
}
