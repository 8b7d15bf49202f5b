//! The chat's accounts, read and written with an administrator's bearer.
//!
//! One request may take several writes. All are checked before the first is sent, and a repeated request does those that are missing.
//! Nothing locks a person meanwhile, so two simultaneous requests can overwrite each other's attributes.

use papo_client::operation::{
    DeleteAccount, DirectoryStatus, Provision, SetDirectoryEntry, SetDirectoryStatus, SetEmail, SetTwin,
};
use papo_client::query::{
    AccountInfo, AccountPage, Accounts, DirectoryMatch, FindPeople, Limit, MatchDirectory, QueryReply,
};
use papo_client::{Answer, Failure, Reason, Refusal};
use papo_protocol::log::NameKind;
use papo_protocol::wire::names;
use papo_protocol::wire::request::{Body, Request};

use super::edit::Edit;
use super::error::Error;
use super::plan::{Plan, checked, entry, text, write};
use super::user::User;
use crate::routes::credentials::succeeded;
use crate::routes::language::Language;
use crate::routes::refused::Refused;
use crate::routes::{Web, naming};

pub(super) struct Directory<'a> {
    pub(super) web: &'a Web,
    bearer: &'a str,
}

impl<'a> Directory<'a> {
    /// Fails unless the bearer is an administrator's.
    pub(super) async fn open(web: &'a Web, bearer: &'a str) -> Result<Self, Error> {
        let directory = Self { web, bearer };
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

    pub(super) async fn create(&self, mut user: User) -> Result<AccountInfo, Error> {
        write(SetEmail { user: None, email: text(user.email.as_deref()) })?;
        user.active.get_or_insert(true);
        user.note_email();
        let found = self.identify(None, &user).await?;
        self.require_free_login(found.account.as_ref(), &user).await?;
        let account = match (found.account, found.doubt) {
            (Some(account), Some(doubt)) => return Err(Error::doubt(&account, doubt)),
            (Some(account), None) if account.is_managed => return Err(Error::known(&account.user)),
            (Some(account), None) => account,
            (None, _) => {
                self.provision(&user).await?;
                let by_login = Accounts { user_name: user.login.clone(), ..Accounts::default() };
                self.first(by_login).await?.ok_or_else(|| failure(Reason::Unknown))?
            }
        };
        let active = user.active;
        let plan = Plan::new(&account, user)?;
        self.change(account, active, Ok(plan)).await
    }

    pub(super) async fn update(&self, account: AccountInfo, edit: Edit) -> Result<AccountInfo, Error> {
        let active = edit.user.active;
        let plan = self.plan(&account, edit).await;
        self.change(account, active, plan).await
    }

    /// Providers also delete people who have only left a group, so an account that holds anything stays, and can come back.
    pub(super) async fn delete(&self, account: AccountInfo) -> Result<(), Error> {
        let found = self.identify(Some(&account), &User::of(&account)).await?;
        if !found.managed {
            return Err(Error::unmanaged(&account.user));
        }
        self.confirm_twin(&account, &found).await?;
        self.tell(&account, DirectoryStatus::Deleted).await?;
        // Somebody may have claimed the account before it was deactivated.
        if found.disposable && self.identify(Some(&account), &User::of(&account)).await?.disposable {
            self.send(write(DeleteAccount { user: Some(account.user.as_str().into()) })?).await?;
        }
        Ok(())
    }

    async fn plan(&self, account: &AccountInfo, edit: Edit) -> Result<Plan, Error> {
        let user = edit.valid()?;
        let plan = Plan::new(account, user.clone())?;
        let user = User { email: plan.result.email.clone(), ..user };
        let found = self.identify(Some(account), &user).await?;
        if let Some(doubt) = found.doubt {
            return Err(Error::doubt(account, doubt));
        }
        self.require_free_login(Some(account), &user).await?;
        self.confirm_twin(account, &found).await?;
        Ok(plan)
    }

    async fn change(
        &self,
        account: AccountInfo,
        active: Option<bool>,
        plan: Result<Plan, Error>,
    ) -> Result<AccountInfo, Error> {
        let result = if active == Some(false) {
            self.deactivate(&account, plan).await?
        } else {
            self.carry_out(&account, plan).await?
        };
        if active == Some(true) {
            self.tell(&account, DirectoryStatus::Active).await?;
        }
        if active.is_none_or(|active| active == account.active) {
            return Ok(result);
        }
        // The chat decides whether that value counts.
        let active = match self.get(&account.id).await {
            // The bearer has ended with the account.
            Err(error) if error.reason() == Reason::InvalidSession => false,
            present => present?.active,
        };
        Ok(AccountInfo { active, ..result })
    }

    /// Deactivates whatever becomes of the plan.
    async fn deactivate(
        &self,
        account: &AccountInfo,
        plan: Result<Plan, Error>,
    ) -> Result<AccountInfo, Error> {
        // The bearer may end with this account. But if the chat will refuse, it must do so before anything is written.
        let outcome = if account.admin && self.has_admin_besides(account).await? {
            let outcome = self.carry_out(account, plan).await;
            self.tell(account, DirectoryStatus::Inactive).await?;
            outcome
        } else {
            self.tell(account, DirectoryStatus::Inactive).await?;
            self.carry_out(account, plan).await
        };
        match outcome {
            // The provider would show an error as a failed deactivation, and repeat it for ever.
            Err(error) if !error.reason().is_worth_a_retry() => {
                let reason = error.reason().as_str();
                // Other details may name people.
                let detail = (error.reason() == Reason::BadRequest).then(|| error.detail(Language::English));
                tracing::warn!(
                    id = account.id,
                    reason,
                    detail,
                    "SCIM has deactivated an account without the request's other changes"
                );
                Ok(account.clone())
            }
            other => other,
        }
    }

    /// Asks which account is the user's, or whether this one is.
    async fn identify(&self, account: Option<&AccountInfo>, user: &User) -> Result<DirectoryMatch, Error> {
        let identity = self
            .web
            .oidc
            .as_ref()
            .zip(user.external_id.as_ref())
            .map(|(provider, id)| provider.identity_of(id));
        let query = MatchDirectory {
            person: account.map(|it| it.user.as_str().into()),
            user_name: user.login.clone(),
            external_id: user.external_id.clone(),
            email: user.email.clone(),
            identity,
        };
        match self.send(checked(Body::read(query))?).await? {
            Answer::Read(QueryReply::MatchDirectory(found)) => Ok(*found),
            _ => Err(failure(Reason::Unavailable)),
        }
    }

    async fn tell(&self, account: &AccountInfo, status: DirectoryStatus) -> Result<(), Error> {
        self.send(write(SetDirectoryStatus::new(account.user.as_str().into(), status))?).await.map(drop)
    }

    /// An earlier release may have given the person's single sign-on a second account.
    async fn confirm_twin(&self, account: &AccountInfo, found: &DirectoryMatch) -> Result<(), Error> {
        let Some(twin) = &found.twin else { return Ok(()) };
        let twins = SetTwin::new(account.user.as_str().into(), twin.as_str().into(), true);
        self.send(write(twins)?).await.map(drop)
    }

    async fn require_free_login(&self, account: Option<&AccountInfo>, user: &User) -> Result<(), Error> {
        if account.is_some_and(|account| Some(&account.user_name) == user.login.as_ref()) {
            return Ok(());
        }
        match self.first(Accounts { user_name: user.login.clone(), ..Accounts::default() }).await? {
            Some(owner) if account.is_none_or(|account| account.id != owner.id) => {
                Err(failure(Refusal::UserNameTaken))
            }
            _ => Ok(()),
        }
    }

    async fn has_admin_besides(&self, account: &AccountInfo) -> Result<bool, Error> {
        let mut query = FindPeople { admins: true, ..FindPeople::default() };
        loop {
            let Answer::Read(QueryReply::FindPeople(found)) =
                self.send(Request::new(Body::read(query.clone()))).await?
            else {
                return Err(failure(Reason::Unavailable));
            };
            let is_found = found.people.iter().any(|other| !other.unclaimed && other.user != account.user);
            if is_found || found.people.is_empty() {
                return Ok(is_found);
            }
            query.offset += found.people.len();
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
            let SetDirectoryEntry { user: name, user_name, external_id, attributes, .. } =
                entry(user, &name.display);
            match self.send(write(Provision { name, user_name, external_id, attributes })?).await {
                Err(error) if error.reason() == Refusal::UserExists.into() => {}
                other => return other.map(drop),
            }
        }
        Err(failure(Refusal::UserExists))
    }

    async fn carry_out(
        &self,
        account: &AccountInfo,
        plan: Result<Plan, Error>,
    ) -> Result<AccountInfo, Error> {
        let Plan { address, writes, mut result } = plan?;
        if let Some(request) = address {
            match self.send(request).await {
                // An error would keep the directory from managing this person at all.
                Err(error) if error.reason() == Refusal::Denied.into() => {
                    tracing::warn!(id = account.id, "SCIM has no right to change this account's address");
                    result.email.clone_from(&account.email);
                }
                answer => drop(answer?),
            }
        }
        for request in writes {
            self.send(request).await?;
        }
        Ok(result)
    }

    pub(super) async fn first(&self, query: Accounts) -> Result<Option<AccountInfo>, Error> {
        Ok(self.read(Accounts { limit: Limit::new(1), ..query }).await?.accounts.pop())
    }

    pub(super) async fn send(&self, request: Request) -> Result<Answer, Error> {
        let request = Request { session: Some(self.bearer.to_owned()), ..request };
        Ok(succeeded(self.web.people.call(request).await)?.answer?)
    }
}

pub(super) fn failure(reason: impl Into<Reason>) -> Error {
    Failure::new(None, reason.into()).into()
}
