//! The writes that give an account a user's attributes. A value that the directory only repeats replaces nothing.

use papo_client::Service;
use papo_client::query::AccountInfo;
use papo_wire::json;
use papo_wire::request::Request;
use serde_json::{Value, json};

use super::error::Error;
use super::user::User;
use crate::admission::body::decoding;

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
            .then(|| write("email", &json!({ "user": account.user, "email": user.email })))
            .transpose()?;
        // A name that the person has chosen stays until the directory has a new one.
        let (shown, before) = (user.display_name(), old.display_name());
        let is_chosen = !account.unclaimed && (!account.is_managed || account.display_name != before);
        if shown != account.display_name && (!is_chosen || shown.is_some() && shown != before) {
            writes.push(write("display_name", &json!({ "user": account.user, "display_name": shown }))?);
        }
        // The entry comes last, because a retry takes what it holds as done.
        if entry(&user, "user", "") != entry(&old, "user", "") {
            writes.push(write("directory_entry", &entry(&user, "user", &account.user))?);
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

/// The keys of a user's directory entry, with the account's name under `key`.
pub(super) fn entry(user: &User, key: &str, name: &str) -> Value {
    let attributes = json!(user.attributes).to_string();
    json!({ key: name, "user_name": user.login, "external_id": user.external_id, "attributes": attributes })
}

/// Returns a request that has passed the checks which a servidor makes on arrival.
pub(super) fn write(service: &str, keys: &Value) -> Result<Request, Error> {
    let mut keys = keys.as_object().cloned().unwrap_or_default();
    // A request without an author must have one. The sender puts the bearer here.
    keys.insert("session".to_owned(), "bearer".into());
    let service = Service::parse(service).expect("the chat has this service");
    Ok(decoding(|| json::request(service, &keys))??)
}
