//! SCIM before cluster version 4, when the chat can neither identify a person nor remember what the directory has said.
//!
//! Deactivations must go on meanwhile. Nothing here deletes an account.

use papo_client::Reason;
use papo_client::operation::DirectoryStatus;
use papo_client::query::{AccountInfo, Accounts, DirectoryMatch, Doubt};
use serde_json::json;

use super::directory::Directory;
use super::error::Error;
use super::plan::write;
use super::user::User;

pub(super) const fn explains(error: &Error) -> bool {
    matches!(error.reason(), Reason::UpgradeUnfinished | Reason::UnknownService)
}

pub(super) async fn identify(
    directory: &Directory<'_>,
    account: Option<&AccountInfo>,
    user: &User,
) -> Result<DirectoryMatch, Error> {
    let mut found = DirectoryMatch::default();
    found.managed = account.is_some_and(|account| account.is_managed);
    if account.is_none() && user.email.is_some() {
        let page = directory.read(Accounts { email: user.email.clone(), ..Accounts::default() }).await?;
        found.account = page.accounts.into_iter().filter(|it| !it.is_managed).min_by_key(|it| !it.active);
        found.doubt = found.account.as_ref().filter(|it| !it.active).map(|_| Doubt::Deactivated);
    }
    Ok(found)
}

pub(super) async fn tell(
    directory: &Directory<'_>,
    account: &AccountInfo,
    status: DirectoryStatus,
) -> Result<(), Error> {
    let whose = json!({ "user": account.user });
    let is_active = status == DirectoryStatus::Active;
    if is_active != account.active {
        directory.send(write(if is_active { "reactivate" } else { "deactivate" }, &whose)?).await?;
    }
    if status == DirectoryStatus::Deleted {
        directory.send(write("email", &whose)?).await?;
        // Unlisting comes last, because a retry would find nobody.
        directory.send(write("directory_entry", &json!({ "user": account.user, "unlisted": true }))?).await?;
    }
    Ok(())
}
