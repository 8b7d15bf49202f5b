//! The chat's accounts, read and written with an administrator's bearer.
//!
//! One request may take several writes. All are checked before the first is sent, and a repeated request does those that are missing.

use papo_client::query::{AccountInfo, AccountPage, Accounts, Limit, PAGE_ITEMS, QueryReply};
use papo_client::{Answer, Failure, Reason, Refusal, Service};
use papo_core::log::NameKind;
use papo_wire::request::{Body, Request};
use papo_wire::{json, names};
use serde_json::{Value, json};

use super::edit::Edit;
use super::error::Error;
use super::user::User;
use crate::feed::people::People;
use crate::routes::credentials::succeeded;
use crate::routes::language::Language;
use crate::routes::naming;
use crate::routes::refused::Refused;

pub(super) struct Directory<'a> {
    people: &'a People,
    bearer: &'a str,
}

/// The writes that change an account, apart from whether it is active.
struct Plan {
    writes: Vec<Request>,
    result: AccountInfo,
}

impl<'a> Directory<'a> {
    /// Fails unless the bearer is an administrator's.
    pub(super) async fn open(people: &'a People, bearer: &'a str) -> Result<Self, Error> {
        let directory = Self { people, bearer };
        match directory.first(Accounts::default()).await {
            Err(error) if error.reason() == Refusal::Denied.into() => {
                let english = "SCIM needs the token of an administrator.";
                Err(Refused::new(error.reason(), english, "O SCIM pede o token de quem administra o chat.")
                    .into())
            }
            other => other.map(|_| directory),
        }
    }

    pub(super) async fn read(&self, query: Accounts) -> Result<AccountPage, Error> {
        match self.send(Request::new(Body::Read(query.into()))).await? {
            Answer::Read(QueryReply::Accounts(page)) => Ok(*page),
            _ => Err(failure(Reason::Unavailable)),
        }
    }

    pub(super) async fn get(&self, id: &str) -> Result<AccountInfo, Error> {
        let found = self.first(Accounts { id: Some(id.to_owned()), ..Accounts::default() }).await?;
        found.ok_or_else(|| failure(Refusal::NoSuchUser))
    }

    pub(super) async fn create(&self, user: User) -> Result<AccountInfo, Error> {
        let by_login = Accounts { user_name: user.login.clone(), ..Accounts::default() };
        if self.first(by_login.clone()).await?.is_some() {
            return Err(failure(Refusal::UserNameTaken));
        }
        write("email", &json!({ "email": user.email }))?;
        if user.email.is_some() {
            let page = self.read(Accounts { email: user.email.clone(), ..Accounts::default() }).await?;
            if let Some(account) = page.accounts.into_iter().find(|account| !account.is_managed) {
                return self.update(account, user.into()).await;
            }
        }
        self.provision(&user).await?;
        let account = self.first(by_login).await?.ok_or_else(|| failure(Reason::Unknown))?;
        self.update(account, user.into()).await
    }

    pub(super) async fn update(&self, account: AccountInfo, edit: Edit) -> Result<AccountInfo, Error> {
        let active = edit.user.active;
        let plan = edit.valid().and_then(|user| Plan::new(&account, user));
        if active == Some(false) {
            let result = match self.deactivate(&account, plan).await? {
                // The provider would show an error as a failed deactivation, and repeat it for ever.
                Err(error) if !error.reason().is_worth_a_retry() => {
                    let detail = error.detail(Language::English);
                    tracing::warn!(
                        id = account.id,
                        detail,
                        "SCIM has deactivated an account without the request's other changes"
                    );
                    account
                }
                other => other?,
            };
            return Ok(AccountInfo { active: false, ..result });
        }
        let mut result = self.carry_out(plan).await?;
        if active == Some(true) && !result.active {
            self.send(write("reactivate", &json!({ "user": result.user }))?).await?;
            result.active = true;
        }
        Ok(result)
    }

    /// Providers also delete people who have only left a group, so an account that was used stays, and can be reactivated.
    pub(super) async fn delete(&self, account: AccountInfo) -> Result<(), Error> {
        let whose = json!({ "user": account.user });
        if account.unclaimed {
            return self.send(write("forget", &whose)?).await.map(drop);
        }
        // Unlisting comes last, because a retry would find nobody.
        let unlist = write("directory_entry", &json!({ "user": account.user, "unlisted": true }))?;
        let erase = account.email.as_ref().map(|_| write("email", &whose)).transpose()?;
        let plan = Plan { writes: erase.into_iter().chain([unlist]).collect(), result: account.clone() };
        self.deactivate(&account, Ok(plan)).await?.map(drop)
    }

    /// Deactivates whatever becomes of the plan, whose outcome is the inner result.
    async fn deactivate(
        &self,
        account: &AccountInfo,
        plan: Result<Plan, Error>,
    ) -> Result<Result<AccountInfo, Error>, Error> {
        let deactivation = write("deactivate", &json!({ "user": account.user }))?;
        // The bearer may end with this account. But if the chat will refuse, it must do so before anything is written.
        if account.admin && self.has_admin_besides(account).await? {
            let outcome = self.carry_out(plan).await;
            return self.send(deactivation).await.map(|_| outcome);
        }
        if account.active {
            self.send(deactivation).await?;
        }
        Ok(self.carry_out(plan).await)
    }

    async fn has_admin_besides(&self, account: &AccountInfo) -> Result<bool, Error> {
        let mut query = Accounts { limit: Limit::new(PAGE_ITEMS), ..Accounts::default() };
        loop {
            let accounts = self.read(query.clone()).await?.accounts;
            let is_found =
                accounts.iter().any(|other| other.admin && !other.unclaimed && other.id != account.id);
            if is_found || accounts.is_empty() {
                return Ok(is_found);
            }
            query.offset += accounts.len();
        }
    }

    /// Makes an account under the first name that is free.
    async fn provision(&self, user: &User) -> Result<(), Error> {
        let login = user.login.as_deref().unwrap_or_default();
        let plain = names::parse(NameKind::User, login).ok().filter(|_| !login.contains('@'));
        let logins = user.login.iter().chain(&user.email).map(String::as_str);
        let stem = naming::stem(logins, user.display_name().as_deref().into_iter());
        let mut names: Vec<_> = plain.into_iter().chain(naming::numbered(stem, login)).collect();
        names.dedup();
        for name in names {
            match self.send(write("provision", &entry(user, "name", &name.display))?).await {
                Err(error) if error.reason() == Refusal::UserExists.into() => {}
                other => return other.map(drop),
            }
        }
        Err(failure(Refusal::UserExists))
    }

    async fn carry_out(&self, plan: Result<Plan, Error>) -> Result<AccountInfo, Error> {
        let Plan { writes, result } = plan?;
        for request in writes {
            self.send(request).await?;
        }
        Ok(result)
    }

    async fn first(&self, query: Accounts) -> Result<Option<AccountInfo>, Error> {
        Ok(self.read(Accounts { limit: Limit::new(1), ..query }).await?.accounts.pop())
    }

    async fn send(&self, request: Request) -> Result<Answer, Error> {
        let request = Request { session: Some(self.bearer.to_owned()), ..request };
        Ok(succeeded(self.people.call(request).await)?.answer?)
    }
}

impl Plan {
    fn new(account: &AccountInfo, user: User) -> Result<Self, Error> {
        let (old, mut writes) = (User::of(account), Vec::new());
        let is_email_new = user.email != old.email;
        // First, because only this one can be refused: for a taken userName.
        if entry(&user, "user", "") != entry(&old, "user", "") || is_email_new && !account.is_managed {
            writes.push(write("directory_entry", &entry(&user, "user", &account.user))?);
        }
        if is_email_new {
            writes.push(write("email", &json!({ "user": account.user, "email": user.email }))?);
        }
        // A name that the person has chosen stays until the directory has a new one.
        let (shown, before) = (user.display_name(), old.display_name());
        let is_chosen = !account.unclaimed && (!account.is_managed || account.display_name != before);
        if shown != account.display_name && (!is_chosen || shown.is_some() && shown != before) {
            writes.push(write("display_name", &json!({ "user": account.user, "display_name": shown }))?);
        }
        let result = AccountInfo {
            user_name: user.login.unwrap_or_default(),
            external_id: user.external_id,
            email: user.email,
            attributes: Some(json!(user.attributes).to_string()),
            ..account.clone()
        };
        Ok(Self { writes, result })
    }
}

/// The keys of a user's directory entry, with the account's name under `key`.
fn entry(user: &User, key: &str, name: &str) -> Value {
    let attributes = json!(user.attributes).to_string();
    json!({ key: name, "user_name": user.login, "external_id": user.external_id, "attributes": attributes })
}

/// Returns a request that has passed the checks which a servidor makes on arrival.
fn write(service: &str, keys: &Value) -> Result<Request, Error> {
    let mut keys = keys.as_object().cloned().unwrap_or_default();
    // A request without an author must have one. `send` puts the bearer here.
    keys.insert("session".to_owned(), "bearer".into());
    Ok(json::request(Service::parse(service).expect("the chat has this service"), &keys)?)
}

fn failure(reason: impl Into<Reason>) -> Error {
    Failure::new(None, reason.into()).into()
}
