//! The writes that give an account a user's attributes. A value that the directory only repeats replaces nothing.

use papo_client::Operation;
use papo_client::operation::{SetDirectoryEntry, SetDisplayName, SetEmail, SetProfileField};
use papo_client::query::AccountInfo;
use papo_protocol::ProfileField;
use papo_protocol::log::Text;
use papo_protocol::wire::request::{Body, Request};
use serde_json::json;

use super::error::Error;
use super::user::User;
use crate::routes::validation::validate;

/// The writes that change an account, apart from whether it is active.
pub(super) struct Plan {
    /// This write needs more rights than the others.
    pub(super) address: Option<Request>,
    pub(super) writes: Vec<Request>,
    pub(super) result: AccountInfo,
}

impl Plan {
    pub(super) fn new(account: &AccountInfo, mut user: User) -> Result<Self, Error> {
        let (old, mut writes) = (User::of(account), Vec::new());
        // Only a PATCH has the stored trace. It begins with the account's address, which the directory has not said.
        if user.attributes.email_trace.is_none() || user.email != old.email {
            user.note_email();
        }
        // A request may have stopped before a new account got its address.
        let is_incomplete = account.unclaimed && account.active && old.email.is_none();
        let is_news = user.attributes.email_trace != old.attributes.email_trace || is_incomplete;
        // A directory that has never had an address erases none.
        let is_silent = user.email.is_none() && !account.is_managed;
        let is_email_new = user.email != old.email && is_news && !is_silent;
        let address = is_email_new
            .then(|| {
                write(SetEmail {
                    user: Some(account.user.as_str().into()),
                    email: text(user.email.as_deref()),
                })
            })
            .transpose()?;
        // A name that the person has chosen stays until the directory has a new one.
        let (shown, before) = (user.display_name(), old.display_name());
        let is_chosen = !account.unclaimed && (!account.is_managed || account.display_name != before);
        if shown != account.display_name && (!is_chosen || shown.is_some() && shown != before) {
            writes.push(write(SetDisplayName {
                user: account.user.as_str().into(),
                display_name: text(shown.as_deref()),
                display_key: None,
            })?);
        }
        for &field in ProfileField::ALL {
            let (value, present) = (user.field(field), account.profile.get(&field));
            // A new account has its entry before it has a profile.
            let is_news = value != old.field(field) || account.unclaimed && present.is_none();
            if is_news && value.as_ref() != present {
                let (user, value) = (Some(account.user.as_str().into()), text(value.as_deref()));
                writes.push(write(SetProfileField { user, field, value })?);
            }
        }
        // The entry comes last, because a retry takes what it holds as done.
        if (&user.login, &user.external_id, json!(user.attributes))
            != (&old.login, &old.external_id, json!(old.attributes))
        {
            writes.push(write(entry(&user, &account.user))?);
        }
        let result = AccountInfo {
            user_name: user.login.unwrap_or_default(),
            external_id: user.external_id,
            email: if is_email_new { user.email } else { old.email },
            attributes: Some(json!(user.attributes).to_string()),
            ..account.clone()
        };
        Ok(Self { address, writes, result })
    }
}

/// The user's directory entry, for the account with this name.
pub(super) fn entry(user: &User, name: &str) -> SetDirectoryEntry {
    SetDirectoryEntry {
        user: name.into(),
        user_name: text(user.login.as_deref()),
        external_id: text(user.external_id.as_deref()),
        attributes: Some(json!(user.attributes).to_string().into()),
        unlisted: false,
    }
}

pub(super) fn text(value: Option<&str>) -> Option<Text> {
    value.map(Text::from)
}

pub(super) fn write(operation: impl Into<Operation>) -> Result<Request, Error> {
    checked(Body::Write(operation.into()))
}

/// Returns a request that has passed the checks which a servidor makes on arrival.
pub(super) fn checked(body: Body) -> Result<Request, Error> {
    // A request without an author must have a session. The sender puts the bearer here.
    Ok(validate(&Request { session: Some("bearer".to_owned()), ..Request::new(body) })?)
}
