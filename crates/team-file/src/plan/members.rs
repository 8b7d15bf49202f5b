//! The file's groups, the lists of its channels, and their ties. Only the file puts people there, so what it omits is removed.

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::accounts::directory::fold_user_name;
use papo_protocol::operation::{SetGroupMember, SetUserGroup, TieGroup};
use papo_protocol::query::{NameUser, TieInfo};
use papo_protocol::wire::names;
use papo_protocol::{GroupId, GroupSource};

use super::{Phase, Planner};
use crate::team::{At, Channel};

/// Somebody whom the file can put into a channel.
pub(super) struct Account {
    pub(super) name: String,
    is_bot: bool,
}

/// A group or a list, and the phases in which it gains and loses people.
struct Roster {
    shown: String,
    line: u64,
    change: SetGroupMember,
    adding: Phase,
    removing: Phase,
}

impl Planner<'_> {
    pub(super) fn members(&mut self) {
        let (team, survey, nobody) = (self.team, self.survey, BTreeSet::new());
        let unnamed = SetGroupMember { user: "".into(), group: None, channel: None, remove: false };
        let mut untied = BTreeSet::new();
        for (channel, present) in team.channels.iter().zip(&survey.channels) {
            untied.extend(self.ties(channel, present.as_ref().map_or(&[], |present| &present.ties)));
            let change = SetGroupMember { channel: Some(channel.reference()), ..unnamed.clone() };
            let (shown, line) = (channel.shown(), channel.name.line);
            let roster = Roster { shown, line, change, adding: Phase::AddPeople, removing: Phase::Untie };
            self.fill(&roster, &channel.members, present.as_ref().map_or(&nobody, |present| &present.listed));
        }
        for (group, present) in team.groups.iter().zip(&survey.groups) {
            let (At { line, value: name }, id) = (&group.name, GroupId::of_file(&group.name.value));
            if present.as_ref().is_none_or(|present| present.name != *name) {
                let text =
                    format!("{} the group {name}", if present.is_some() { "respell" } else { "create" });
                let change =
                    SetUserGroup { id, name: Some(name.as_str().into()), external_id: None, remove: false };
                self.step(Phase::Create, *line, text, change);
            }
            let roster = Roster {
                shown: format!("the group {name}"),
                line: *line,
                change: SetGroupMember { group: Some(id), ..unnamed.clone() },
                adding: if untied.contains(&id) { Phase::AddAfterUntying } else { Phase::AddPeople },
                removing: Phase::LeaveGroups,
            };
            self.fill(&roster, &group.members, present.as_ref().map_or(&nobody, |present| &present.members));
        }
    }

    /// The account that a name or an address means, or will mean once the file's bots exist.
    pub(super) fn account(&mut self, At { line, value: text }: &At<String>) -> Option<Account> {
        let found = &self.survey.names[text];
        match found.holder {
            NameUser::Person => return Some(Account { name: found.name.clone(), is_bot: false }),
            NameUser::Bot => return Some(Account { name: found.name.clone(), is_bot: true }),
            NameUser::Nobody if self.new_bots.contains(&names::key(text)) => {
                return Some(Account { name: text.clone(), is_bot: true });
            }
            NameUser::Nobody if text.contains('@') => {
                self.note(*line, format!("{text} is not the confirmed address of exactly one account yet"));
            }
            NameUser::Nobody | NameUser::Reserved => {
                self.note(*line, format!("{text} has no account with a login yet"));
            }
            NameUser::Guest => {
                self.note(*line, format!("{text} is a guest, and guests are added to channels by hand"));
            }
            NameUser::Hook | NameUser::Handle => {
                self.refuse(*line, format!("{text} is neither a person nor a bot"));
            }
        }
        None
    }

    fn fill(&mut self, roster: &Roster, named: &[At<String>], present: &BTreeSet<String>) {
        let accounts =
            named.iter().filter_map(|name| self.account(name).map(|it| (it.name, (it.is_bot, name.line))));
        let wanted: BTreeMap<_, _> = accounts.collect();
        let change =
            |user: &str, remove| SetGroupMember { user: user.into(), remove, ..roster.change.clone() };
        for (user, &(is_bot, line)) in wanted.iter().filter(|(user, _)| !present.contains(*user)) {
            let phase = if is_bot { roster.adding.max(Phase::AddBots) } else { roster.adding };
            self.step(phase, line, format!("add {user} to {}", roster.shown), change(user, false));
        }
        for user in present.iter().filter(|user| !wanted.contains_key(*user)) {
            self.step(
                roster.removing,
                roster.line,
                format!("remove {user} from {}", roster.shown),
                change(user, true),
            );
        }
    }

    /// Returns the file's own groups that it unties.
    fn ties(&mut self, channel: &Channel, present: &[TieInfo]) -> Vec<GroupId> {
        let key = |source, name: &str| {
            (source, if source == GroupSource::Sso { name.to_owned() } else { fold_user_name(name) })
        };
        let present: BTreeMap<_, _> = present.iter().map(|tie| (key(tie.source, &tie.group), tie)).collect();
        let wanted: BTreeMap<_, _> =
            channel.ties.iter().map(|tie| (key(tie.value.0, &tie.value.1), tie)).collect();
        let (shown, mut count) = (channel.shown(), present.len());
        for (key, At { line, value: (source, name) }) in &wanted {
            if *source == GroupSource::Scim && !self.survey.directory_groups.contains(name) {
                self.note(*line, format!("the directory has sent no group {name} yet"));
            } else if present.get(key).is_none_or(|tie| !tie.declared) {
                count += usize::from(!present.contains_key(key));
                let text = format!("tie {} to {shown}", group(*source, name));
                self.step(Phase::Tie, *line, text, TieGroup::new(channel.reference(), *source, name, false));
            }
        }
        if count > TieGroup::MAX_TIES {
            let text = format!(
                "with those that it has now, {shown} would have more than {} groups",
                TieGroup::MAX_TIES
            );
            self.refuse(channel.name.line, text);
        }
        let mut untied = Vec::new();
        for (_, TieInfo { source, group: name, .. }) in
            present.iter().filter(|(key, tie)| tie.declared && !wanted.contains_key(*key))
        {
            let text = format!("untie {} from {shown}", group(*source, name));
            self.step(
                Phase::Untie,
                channel.name.line,
                text,
                TieGroup::new(channel.reference(), *source, name, true),
            );
            untied.extend((*source == GroupSource::File).then(|| GroupId::of_file(name)));
        }
        untied
    }
}

fn group(source: GroupSource, name: &str) -> String {
    match source {
        GroupSource::File => format!("the group {name}"),
        GroupSource::Sso => format!("the provider's group {name}"),
        GroupSource::Scim => format!("the directory's group {name}"),
    }
}
