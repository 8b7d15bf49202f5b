//! The requests for `/Groups`. Each member is a write of its own, and a repeated request does those that are missing.

use std::collections::BTreeSet;
use std::time::Duration;

use axum::body::Bytes;
use axum::http::StatusCode;
use axum::http::header::LOCATION;
use axum::response::{IntoResponse, Response};
use futures::future::try_join_all;
use papo_client::operation::{SetGroupMember, SetUserGroup};
use papo_client::query::{
    Accounts, ListGroupMembers, ListUserGroups, QueryReply, UserGroupInfo, UserGroupPage,
};
use papo_client::{Answer, Reason, Refusal};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{GroupId, GroupSource};
use serde_json::{Value, json};
use tokio::time::{Instant, sleep_until};

use super::directory::{Directory, failure};
use super::error::Error;
use super::group::{GroupEdit, SCHEMA};
use super::plan::{text, write};
use super::search::{GroupSearch, Search};
use super::{Found, parse, respond};
use crate::admission::body::{decoding, parse_in_turn};
use crate::random::random;
use crate::routes::refused::Refused;

/// How many members of one request are changed at once.
const AT_ONCE: usize = 32;
/// A broker limits the requests of the gateway's connection, which all callers share. So a long list leaves a third of its default
/// rate to the others, once it has had this many batches.
const QUICK_BATCHES: u32 = 12;
const BATCH_TIME: Duration = Duration::from_millis(100);
/// A page of groups ends early once it has this many members.
const PAGE_MEMBERS: usize = 10_000;

pub(super) struct Groups<'a> {
    pub(super) directory: &'a Directory<'a>,
    pub(super) base: &'a str,
}

impl Groups<'_> {
    /// `path` is what follows `/Groups`.
    pub(super) async fn serve(
        &self,
        method: &str,
        path: &[&str],
        search: &Search,
        body: Bytes,
    ) -> Result<Response, Error> {
        let memory = &self.directory.web.memory;
        let answer = match (method, path) {
            ("GET", []) => self.find(search).await?.into_list(),
            ("POST", [".search"]) => self
                .find(&parse_in_turn(memory, move || parse(&body).map(|keys| Search::of_body(&keys))).await??)
                .await?
                .into_list(),
            ("POST", []) => {
                let edit = parse_in_turn(memory, move || GroupEdit::replace(&parse(&body)?)).await??;
                let id = GroupId::of_directory(random());
                let created = self.show(&self.change(id, None, edit).await?, search).await?;
                let location = [(LOCATION, self.location(id))];
                return Ok((location, respond(StatusCode::CREATED, &created)).into_response());
            }
            ("GET", [id]) => self.show(&self.get(id).await?, search).await?,
            ("PUT", [id]) => {
                let group = self.get(id).await?;
                let edit = parse_in_turn(memory, move || GroupEdit::replace(&parse(&body)?)).await??;
                self.show(&self.change(group.id, Some(&group), edit).await?, search).await?
            }
            ("PATCH", [id]) => {
                let group = self.get(id).await?;
                let (name, external_id) = (Some(group.name.clone()), group.external_id.clone());
                let before = GroupEdit { name, external_id, ..GroupEdit::default() };
                let edit = parse_in_turn(memory, move || before.patch(&parse(&body)?)).await??;
                let group = self.change(group.id, Some(&group), edit).await?;
                // Entra asks not to be sent all members for each change.
                if !search.names_attributes() {
                    return Ok(StatusCode::NO_CONTENT.into_response());
                }
                self.show(&group, search).await?
            }
            ("DELETE", [id]) => {
                let id = self.get(id).await?.id;
                self.directory
                    .send(write(SetUserGroup { id, name: None, external_id: None, remove: true })?)
                    .await?;
                return Ok(StatusCode::NO_CONTENT.into_response());
            }
            (_, []) => return Err(Refused::method("GET, POST").into()),
            (_, [_]) => return Err(Refused::method("GET, PUT, PATCH, DELETE").into()),
            _ => return Err(Error::no_such_path()),
        };
        Ok(respond(StatusCode::OK, &answer))
    }

    pub(super) async fn find(&self, search: &Search) -> Result<Found, Error> {
        let GroupSearch { query, member, offset, count } = decoding(|| search.groups())??;
        let mut page = match query {
            Some(query) => self.read(query).await?,
            None => UserGroupPage::default(),
        };
        if let Some((member, group)) = member.zip(page.groups.first())
            && !self.has_member(group.id, member).await?
        {
            page = UserGroupPage::default();
        }
        let (mut found, mut members) = (Vec::new(), 0);
        for group in page.groups.iter().take(count) {
            found.push(self.show(group, search).await?);
            members += group.members;
            if members >= PAGE_MEMBERS && search.wants_members() {
                break;
            }
        }
        Ok(Found { resources: found, offset, total: page.total })
    }

    async fn read(&self, query: ListUserGroups) -> Result<UserGroupPage, Error> {
        match self.directory.send(Request::new(Body::read(query))).await {
            Ok(Answer::Read(QueryReply::ListUserGroups(page))) => Ok(*page),
            // Okta asks for groups when it tests a connection, which must also work before an upgrade is finished.
            Err(error) if matches!(error.reason(), Reason::UpgradeUnfinished | Reason::UnknownService) => {
                Ok(UserGroupPage::default())
            }
            Err(error) => Err(error),
            Ok(_) => Err(failure(Reason::Unavailable)),
        }
    }

    async fn get(&self, id: &str) -> Result<UserGroupInfo, Error> {
        let id = id.parse().map_err(|_| failure(Refusal::NoSuchGroup))?;
        let query =
            ListUserGroups { source: Some(GroupSource::Scim), id: Some(id), ..ListUserGroups::default() };
        self.read(query).await?.groups.pop().ok_or_else(|| failure(Refusal::NoSuchGroup))
    }

    async fn has_member(&self, group: GroupId, person: String) -> Result<bool, Error> {
        let by_id = Accounts { id: Some(person), ..Accounts::default() };
        let Some(account) = self.directory.first(by_id).await? else { return Ok(false) };
        Ok(!self.members(group, Some(&account.user)).await?.is_empty())
    }

    /// The ids of the members, or only of that one.
    async fn members(&self, group: GroupId, user: Option<&str>) -> Result<BTreeSet<String>, Error> {
        let mut query = ListGroupMembers {
            group: Some(group),
            person: user.map(Into::into),
            ..ListGroupMembers::default()
        };
        let mut members = BTreeSet::new();
        loop {
            let answer = self.directory.send(Request::new(Body::read(query.clone()))).await?;
            let Answer::Read(QueryReply::ListGroupMembers(page)) = answer else {
                return Err(failure(Reason::Unavailable));
            };
            query.after = page.next;
            members.extend(page.members.into_iter().filter_map(|member| member.id));
            if query.after.is_none() {
                return Ok(members);
            }
        }
    }

    async fn show(&self, group: &UserGroupInfo, search: &Search) -> Result<Value, Error> {
        let is_listed = search.wants_members() && group.members > 0;
        let ids = if is_listed { self.members(group.id, None).await? } else { BTreeSet::new() };
        let members =
            ids.iter().map(|id| json!({ "$ref": format!("{}/Users/{id}", self.base), "value": id }));
        let mut resource = search.select(json!({
            "schemas": [SCHEMA],
            "id": group.id,
            "displayName": group.name,
            "externalId": group.external_id,
            "members": members.collect::<Vec<_>>(),
            "meta": { "resourceType": "Group", "location": self.location(group.id) },
        }));
        // Okta's guide has the key in every group.
        if search.wants_members() && resource["members"].is_null() {
            resource["members"] = json!([]);
        }
        Ok(resource)
    }

    fn location(&self, group: GroupId) -> String {
        format!("{}/Groups/{group}", self.base)
    }

    /// Creates the group if there is none `before`, and returns what it has become.
    async fn change(
        &self,
        id: GroupId,
        before: Option<&UserGroupInfo>,
        edit: GroupEdit,
    ) -> Result<UserGroupInfo, Error> {
        let GroupEdit { name, external_id, mut members, is_whole_list } = edit;
        if before
            .is_none_or(|before| Some(&before.name) != name.as_ref() || before.external_id != external_id)
        {
            let (name, external_id) = (text(name.as_deref()), text(external_id.as_deref()));
            self.directory.send(write(SetUserGroup { id, name, external_id, remove: false })?).await?;
        }
        if is_whole_list {
            for present in self.members(id, None).await? {
                if members.remove(&present) != Some(true) {
                    members.insert(present, false);
                }
            }
        }
        // Newcomers go first, so that a private channel has an heir when its owner leaves.
        let mut changes = Vec::from_iter(members);
        changes.sort_by_key(|(_, is_member)| !is_member);
        let parts: Vec<_> =
            changes.chunk_by(|one, other| one.1 == other.1).flat_map(|alike| alike.chunks(AT_ONCE)).collect();
        let began = Instant::now();
        for (part, number) in parts.into_iter().zip(0_u32..) {
            if number > QUICK_BATCHES {
                sleep_until(began + BATCH_TIME * (number - QUICK_BATCHES)).await;
            }
            let writes: Vec<_> =
                part.iter().map(|(person, is_member)| self.set_member(id, person, *is_member)).collect();
            try_join_all(writes).await?;
        }
        self.get(&id.to_string()).await
    }

    /// An id that is nobody's is passed over. It may be that of a nested group, or of somebody who was deleted.
    async fn set_member(&self, group: GroupId, person: &str, is_member: bool) -> Result<(), Error> {
        let by_id = Accounts { id: Some(person.to_owned()), ..Accounts::default() };
        let Some(account) = self.directory.first(by_id).await? else { return Ok(()) };
        let user = account.user.as_str().into();
        let request = write(SetGroupMember { user, group: Some(group), channel: None, remove: !is_member })?;
        self.directory.send(request).await.map(drop)
    }
}
