//! Reads what the chat has of everything that a file names.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::query::{
    AdmissionRules, ChannelSettings, ChatSettings, DescribeAdmission, InspectTeam, ListGroupMembers,
    ListTies, ListUserGroups, NameUse, PAGE_ITEMS, QueryReply, TeamState, TieInfo, TokenInfo, Tokens,
};
use papo_protocol::wire::names;
use papo_protocol::{GroupId, GroupSource};

use super::Chat;
use crate::Team;
use crate::team::Channel;

pub(super) struct Survey {
    pub(super) chat: ChatSettings,
    pub(super) admission: AdmissionRules,
    /// By the texts of the file.
    pub(super) names: BTreeMap<String, NameUse>,
    /// In the order of the file; `None` for those that the chat lacks.
    pub(super) channels: Vec<Option<PresentChannel>>,
    /// The same for its groups.
    pub(super) groups: Vec<Option<PresentGroup>>,
    /// Those of the file's groups of SCIM that exist.
    pub(super) directory_groups: BTreeSet<String>,
    /// The valid tokens, by their ids.
    pub(super) tokens: BTreeMap<u64, TokenInfo>,
    /// The ids of those that come from the file, by the key of their program's name.
    pub(super) declared_tokens: BTreeMap<String, Vec<u64>>,
    pub(super) revoked: BTreeSet<u64>,
}

pub(super) struct PresentChannel {
    pub(super) settings: ChannelSettings,
    pub(super) ties: Vec<TieInfo>,
    /// Whom the file has put on its list.
    pub(super) listed: BTreeSet<String>,
    /// Those of its members whom its webhooks notify, or whom the file makes its owner.
    pub(super) needed: BTreeSet<String>,
}

pub(super) struct PresentGroup {
    pub(super) name: String,
    pub(super) members: BTreeSet<String>,
}

/// Returns the reply, whose type the client has checked when it decoded it.
macro_rules! ask {
    ($chat:expr, $Query:ident, $query:expr) => {
        match $chat.read($query.into())? {
            QueryReply::$Query(reply) => *reply,
            _ => unreachable!("a reply has the type of its query"),
        }
    };
}

impl Survey {
    pub(super) fn take<C: Chat>(team: &Team, chat: &mut C) -> Result<Self, C::Error> {
        let tokens = ask!(chat, Tokens, Tokens::default()).tokens;
        let mut declared_tokens = BTreeMap::<_, Vec<_>>::new();
        for token in tokens.iter().filter(|token| token.declared) {
            declared_tokens.entry(names::key(&token.user)).or_default().push(token.id);
        }
        let mut survey = Self {
            chat: inspect(chat, InspectTeam::default())?.chat.unwrap_or_default(),
            admission: ask!(chat, DescribeAdmission, DescribeAdmission::default()),
            names: BTreeMap::new(),
            channels: Vec::new(),
            groups: Vec::new(),
            directory_groups: BTreeSet::new(),
            tokens: tokens.into_iter().map(|token| (token.id, token)).collect(),
            declared_tokens,
            revoked: BTreeSet::new(),
        };
        for names in Vec::from_iter(names_in(team)).chunks(PAGE_ITEMS) {
            let uses = inspect(chat, InspectTeam { names: names.to_vec(), ..InspectTeam::default() })?.names;
            survey.names.extend(names.iter().cloned().zip(uses));
        }
        let tokens =
            team.bots.iter().flat_map(|bot| &bot.token).chain(team.webhooks.iter().map(|hook| &hook.token));
        for ids in Vec::from_iter(tokens.map(|token| token.id)).chunks(PAGE_ITEMS) {
            survey.revoked.extend(
                inspect(chat, InspectTeam { tokens: ids.to_vec(), ..InspectTeam::default() })?.revoked,
            );
        }
        for group in &team.groups {
            survey.groups.push(present_group(chat, GroupId::of_file(&group.name.value))?);
        }
        let mut notified = vec![BTreeSet::new(); team.channels.len()];
        for hook in &team.webhooks {
            notified[hook.channel].extend(hook.notify.iter().flatten().map(|name| name.value.clone()));
        }
        for (channel, notified) in team.channels.iter().zip(notified) {
            survey.channels.push(present_channel(chat, channel, notified)?);
        }
        let ties = team.channels.iter().flat_map(|channel| &channel.ties).map(|tie| &tie.value);
        for (_, name) in BTreeSet::from_iter(ties.filter(|(source, _)| *source == GroupSource::Scim)) {
            let query = ListUserGroups {
                source: Some(GroupSource::Scim),
                name: Some(name.clone()),
                ..ListUserGroups::default()
            };
            if ask!(chat, ListUserGroups, query).total > 0 {
                survey.directory_groups.insert(name.clone());
            }
        }
        Ok(survey)
    }
}

fn inspect<C: Chat>(chat: &mut C, query: InspectTeam) -> Result<TeamState, C::Error> {
    Ok(ask!(chat, InspectTeam, query))
}

fn names_in(team: &Team) -> BTreeSet<String> {
    let in_groups = team.groups.iter().flat_map(|group| &group.members);
    let in_channels = team.channels.iter().flat_map(|channel| &channel.members);
    let notified = team.webhooks.iter().flat_map(|hook| hook.notify.iter().flatten());
    let people = in_groups.chain(in_channels).chain(notified).map(|name| &name.value);
    let handles = team.channels.iter().filter_map(|channel| channel.handle.as_ref()?.value.as_ref());
    let programs = team.bots.iter().map(|bot| &bot.name).chain(team.webhooks.iter().map(|hook| &hook.name));
    let new = handles.chain(programs.map(|name| &name.value)).map(|name| &name.display);
    people.chain(new).cloned().collect()
}

fn members<C: Chat>(chat: &mut C, mut query: ListGroupMembers) -> Result<BTreeSet<String>, C::Error> {
    let mut members = BTreeSet::new();
    loop {
        let page = ask!(chat, ListGroupMembers, query.clone());
        query.after = page.next;
        members.extend(page.members.into_iter().map(|member| member.user));
        if query.after.is_none() {
            return Ok(members);
        }
    }
}

fn present_group<C: Chat>(chat: &mut C, id: GroupId) -> Result<Option<PresentGroup>, C::Error> {
    let query = ListUserGroups { id: Some(id), ..ListUserGroups::default() };
    let Some(group) = ask!(chat, ListUserGroups, query).groups.pop() else { return Ok(None) };
    let members = members(chat, ListGroupMembers { group: Some(id), ..ListGroupMembers::default() })?;
    Ok(Some(PresentGroup { name: group.name, members }))
}

fn present_channel<C: Chat>(
    chat: &mut C,
    channel: &Channel,
    notified: BTreeSet<String>,
) -> Result<Option<PresentChannel>, C::Error> {
    let name = || Some(channel.name.value.clone().into());
    let Some(settings) = inspect(chat, InspectTeam { channel: name(), ..InspectTeam::default() })?.channel
    else {
        return Ok(None);
    };
    let mut present = PresentChannel {
        settings,
        ties: ask!(chat, ListTies, ListTies::of(channel.name.value.clone().into())).ties,
        listed: members(chat, ListGroupMembers { channel: name(), ..ListGroupMembers::default() })?,
        needed: BTreeSet::new(),
    };
    let owner = channel.owner.iter().map(|owner| owner.value.clone());
    for names in Vec::from_iter(notified.into_iter().chain(owner)).chunks(PAGE_ITEMS) {
        let uses =
            inspect(chat, InspectTeam { channel: name(), names: names.to_vec(), tokens: Vec::new() })?.names;
        present.needed.extend(uses.into_iter().filter(|name| name.member).map(|name| name.name));
    }
    Ok(Some(present))
}
