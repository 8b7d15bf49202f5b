use std::collections::BTreeSet;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::name_search::{NameQuery, fold};
use papo_protocol::query::{ListUserGroups, QueryReply, UserGroupInfo, UserGroupPage};
use papo_protocol::{GroupId, GroupSource, Refusal};

use crate::accounts::is_same_user_name;
use crate::name_search::page_of;
use crate::query::{Asker, Plan, QueryRule};
use crate::user_groups::{Roster, UserGroups};

impl QueryRule for ListUserGroups {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, me) = (asker.chat, asker.user.unwrap_or(OPERATOR));
        if chat.channels.is_guest(me) {
            return Err(Refusal::Denied);
        }
        let groups = &chat.user_groups;
        let known = if chat.accounts.administers(me) {
            candidates(self, groups)
        } else {
            groups.groups_of(me).collect()
        };
        let query = NameQuery::new(&self.query);
        let of_source = known.into_iter().filter(|id| self.source.is_none_or(|source| source == id.source()));
        let ranked = of_source.filter_map(|id| {
            let name = groups.name(id)?;
            let fits = self.id.is_none_or(|wanted| wanted == id)
                && self.name.as_ref().is_none_or(|wanted| is_same_user_name(wanted, name))
                && self
                    .external_id
                    .as_deref()
                    .is_none_or(|wanted| groups.names.external_id(id) == Some(wanted));
            let folded = fits.then(|| fold(name))?;
            Some((query.fit(&folded)?, folded, id, name))
        });
        let ranked: Vec<_> = ranked.collect();
        let total = ranked.len();
        let page = page_of(ranked, self.offset, self.limit.get()).map(|(.., id, name)| UserGroupInfo {
            id,
            source: id.source(),
            name: name.to_owned(),
            external_id: groups.names.external_id(id).map(str::to_owned),
            members: groups.people.count_with(Roster::Group(id)),
        });
        Ok(Plan::Reply(QueryReply::ListUserGroups(Box::new(UserGroupPage { total, groups: page.collect() }))))
    }
}

/// A directory looks for each of its groups, so that must not go through all of them.
fn candidates(query: &ListUserGroups, groups: &UserGroups) -> BTreeSet<GroupId> {
    if let Some(id) = query.id {
        return [id].into();
    }
    let mut found: BTreeSet<_> = match query.name.as_ref().or(query.external_id.as_ref()) {
        Some(text) => groups.names.candidates(text).collect(),
        None => groups.names.ids().collect(),
    };
    if query.source.is_none_or(|source| source == GroupSource::Sso) {
        let with_people = groups.people.seconds().filter_map(Roster::group);
        found.extend(with_people.chain(groups.tied.seconds()).filter(|id| id.source() == GroupSource::Sso));
    }
    found
}
