//! Groups of people that fill channels. A source outside the chat says who is in each: a provider, a directory, a file or a program.
//!
//! `filling` has the one rule that turns what they say into memberships. It runs inside the entry that changes anything, so no
//! crash or lag can leave somebody in a channel without a reason.
//!
//! **Keeps** the names and the people of groups, the lists of channels, the ties between groups and channels, and who has left a
//! channel against them.

mod filling;
mod names;
pub(super) mod operations;
mod reads;
mod relation;

use std::collections::{BTreeMap, BTreeSet};

use papo_protocol::log::{ErasableData, Index, Text};
use papo_protocol::{GroupId, GroupSource, Operation};
use serde::{Deserialize, Serialize};

use self::filling::Notice;
use self::names::GroupNames;
use self::relation::Relation;
use crate::ChatState;
use crate::ending::Ending;
use crate::erasable_text::{ErasableText, Texts};

pub(crate) use self::filling::note_in_user_groups;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct UserGroups {
    names: GroupNames,
    /// The names of each person's groups at the provider, each on a line and in the order of their ids.
    claims: BTreeMap<Index, ErasableText>,
    /// Users, and what has them.
    people: Relation<Index, Roster>,
    /// Channels, and the groups that are tied to them.
    tied: Relation<Index, GroupId>,
    ties: BTreeMap<(Index, GroupId), Tie>,
    /// The channels and users of those who have left by themselves, as long as a group or a list would bring them back.
    left: BTreeSet<(Index, Index)>,
}

/// A set of people that a source keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum Roster {
    Group(GroupId),
    /// Those whom the file of `papo apply`, or else the programs of its moderators, want in one channel.
    List {
        channel: Index,
        is_declared: bool,
    },
}

impl Roster {
    const fn group(self) -> Option<GroupId> {
        match self {
            Self::Group(group) => Some(group),
            Self::List { .. } => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Tie {
    /// The name that the group had then. The provider's groups have no other while nobody is in them.
    name: ErasableText,
    is_declared: bool,
}

impl UserGroups {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.people.build_index();
        self.tied.build_index();
        self.names.load(texts)?;
        self.claims.values_mut().try_for_each(|names| texts.fill_lines(names))?;
        self.ties.values_mut().try_for_each(|tie| texts.fill(&mut tie.name, "group"))
    }

    fn groups_of(&self, user: Index) -> impl Iterator<Item = GroupId> {
        self.people.of(user).filter_map(Roster::group)
    }

    /// The user's groups of one source, ascending.
    fn groups_from(&self, source: GroupSource, user: Index) -> impl Iterator<Item = GroupId> {
        self.groups_of(user).filter(move |group| group.source() == source)
    }

    /// The group that a request names. Only the provider's groups exist without anybody having said so.
    fn find(&self, source: GroupSource, name: &str) -> Option<GroupId> {
        match source {
            GroupSource::Sso => Some(GroupId::of_provider(name)),
            GroupSource::Scim | GroupSource::File => self.names.named(name).find(|id| id.source() == source),
        }
    }

    /// The same, where a group that is tied to the channel goes first. An import can bring a second group with one name.
    fn find_for(&self, channel: Index, source: GroupSource, name: &str) -> Option<GroupId> {
        let mut namesakes = self.names.named(name).filter(|id| id.source() == source);
        namesakes.find(|id| self.tied.has(channel, *id)).or_else(|| self.find(source, name))
    }

    fn name(&self, group: GroupId) -> Option<&str> {
        if group.source() != GroupSource::Sso {
            return self.names.name(group);
        }
        let claimed = self.people.with(Roster::Group(group)).find_map(|user| {
            let position = self.groups_from(GroupSource::Sso, user).position(|other| other == group)?;
            self.claims.get(&user)?.text.lines().nth(position)
        });
        claimed.or_else(|| Some(&*self.ties.get(&(self.tied.with(group).next()?, group))?.name.text))
    }

    /// The name of the group that a logged operation is about.
    pub(crate) fn name_in<'a>(&'a self, operation: &'a Operation) -> Option<&'a str> {
        match operation {
            Operation::TieGroup(tie) => tie.group.as_str(),
            Operation::SetUserGroup(set) => {
                set.name.as_ref().and_then(Text::as_str).or_else(|| self.name(set.id))
            }
            Operation::SetGroupMember(set) => self.name(set.group?),
            _ => None,
        }
    }

    fn untie(&mut self, channel: Index, group: GroupId) {
        self.tied.remove(channel, group);
        self.ties.remove(&(channel, group));
    }
}

/// Makes these the user's only groups of that source.
fn set_groups(
    chat: &mut ChatState,
    user: Index,
    source: GroupSource,
    groups: &BTreeSet<GroupId>,
    notice: Notice,
) {
    let before: BTreeSet<_> = chat.user_groups.groups_from(source, user).collect();
    let gained = groups.difference(&before).copied().map(Roster::Group);
    filling::move_person(chat, user, gained, before.difference(groups).copied().map(Roster::Group), notice);
}

fn erase_claim(chat: &mut ChatState, user: Index) {
    chat.erasures.extend(chat.user_groups.claims.remove(&user).map(|names| ErasableData::Text(names.set)));
}

/// Takes somebody out of all groups of the directory, which has deleted them and will not say so for each group.
pub(crate) fn leave_directory_groups(chat: &mut ChatState, user: Index) {
    set_groups(chat, user, GroupSource::Scim, &BTreeSet::new(), Notice::Quiet);
}

pub(crate) fn end_in_user_groups(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => {
            erase_claim(chat, user);
            let rosters: Vec<_> = chat.user_groups.people.of(user).collect();
            filling::move_person(chat, user, [], rosters, Notice::Quiet);
        }
        Ending::ChannelDeleted(channel) => {
            let groups = &mut chat.user_groups;
            for group in groups.tied.of(channel).collect::<Vec<_>>() {
                groups.untie(channel, group);
            }
            for is_declared in [false, true] {
                groups.people.take(Roster::List { channel, is_declared });
            }
            groups.left.extract_if((channel, 0)..=(channel, Index::MAX), |_| true).for_each(drop);
        }
        // Deactivated people keep their channels, and their sources can still take those away.
        Ending::AccountDeactivated(_)
        | Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::Credentials(_) => {}
    }
}
