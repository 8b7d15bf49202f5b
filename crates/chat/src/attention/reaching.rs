//! Tells an author who is not notified at this hour, and lets them notify each of those once a day.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::{Mentions, Silenced};
use papo_protocol::{ConversationId, NotifyLevel, Operation, Refusal, Timeline};
use serde::{Deserialize, Serialize};

use crate::{ChatState, channels, preferences};

/// How long an author waits before they may notify the same person anyway again.
const PERIOD: Duration = Duration::from_hours(24);
/// The most people that a reply lists.
const MAX_SILENCED: usize = 10;
/// A handle that calls so many people is like a mention of everybody.
const CROWD: usize = 50;

/// The uses of `notify_anyway` that still count.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Urgings {
    /// The entry and the time of each, by author and receiver.
    latest: BTreeMap<(Index, Index), (Index, WallTime)>,
}

impl Urgings {
    /// A use in the future counts only within the period too, because the clock has been set back since.
    fn counts(time: WallTime, now: WallTime) -> bool {
        now < time.plus(PERIOD) && time < now.plus(PERIOD)
    }

    /// Notes a use, and forgets those of its author that no longer count.
    pub(super) fn note(&mut self, author: Index, user: Index, entry: Index, now: WallTime) {
        let own = (author, 0)..=(author, Index::MAX);
        self.latest.extract_if(own, |_, (_, time)| !Self::counts(*time, now)).for_each(drop);
        self.latest.insert((author, user), (entry, now));
    }

    pub(super) fn forget(&mut self, author: Index) {
        self.latest.extract_if((author, 0)..=(author, Index::MAX), |_, _| true).for_each(drop);
    }
}

/// Whether the `notify_anyway` in that entry was accepted.
pub(super) fn is_notified_anyway(chat: &ChatState, author: Index, user: Index, entry: Index) -> bool {
    chat.attention.urgings.latest.get(&(author, user)).is_some_and(|(latest, _)| *latest == entry)
}

pub(super) fn require_notify_anyway(
    chat: &ChatState,
    author: Index,
    user: Index,
    now: WallTime,
) -> Result<(), Refusal> {
    if chat.preferences.forbids_notify_anyway(user) {
        return Err(Refusal::NotifyAnywayForbidden);
    }
    match chat.attention.urgings.latest.get(&(author, user)) {
        Some((_, time)) if Urgings::counts(*time, now) => Err(Refusal::NotifiedAnywayToday),
        _ => Ok(()),
    }
}

/// Whether the user takes part in a conversation, and has not muted it.
pub(super) fn listens_to(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    takes_part(chat, user, conversation)
        && preferences::notify_level(chat, user, conversation) != NotifyLevel::None
}

fn takes_part(chat: &ChatState, user: Index, conversation: ConversationId) -> bool {
    let is_member = match conversation {
        ConversationId::Channel(channel) => chat.channels.is_member(user, channel),
        ConversationId::User(_) => true,
    };
    is_member && !chat.accounts.is_removed(user) && channels::may_open(chat, user, conversation)
}

/// The people for whom a message with names is meant, each with its conversation as they see it. Some may come twice.
///
/// A mention of everybody is meant for nobody in particular. And the author must not learn who is in a channel that they cannot read.
pub(super) fn addressees<'a>(
    chat: &'a ChatState,
    author: Index,
    message: &'a Operation,
) -> impl Iterator<Item = (Index, ConversationId)> + 'a {
    let conversation = preferences::requested_conversation(chat, message);
    let mentions = message.extensions().map(|extensions| &extensions.mentions);
    conversation.zip(mentions).into_iter().flat_map(move |(conversation, mentions)| {
        let people = match conversation {
            ConversationId::User(other) => vec![other],
            ConversationId::Channel(group) if chat.channels.is_group(group) => {
                chat.channels.members(group).collect()
            }
            ConversationId::Channel(channel) => mentioned(chat, author, mentions, channel),
        };
        let timeline = Timeline::between(author, conversation);
        people.into_iter().map(move |user| (user, timeline.seen_by(user))).filter(move |&(user, seen)| {
            user != author && chat.accounts.is_person(user) && takes_part(chat, user, seen)
        })
    })
}

fn mentioned(chat: &ChatState, author: Index, mentions: &Mentions, channel: Index) -> Vec<Index> {
    let mut people = Vec::new();
    for id in mentions.0.iter().filter_map(|name| channels::id_of(chat, NameKind::User, name.name()?)) {
        match chat.handles.channel_of_handle(id) {
            None => people.push(id),
            Some(team) if chat.channels.may_read(Some(author), team) => {
                let members: Vec<_> =
                    chat.channels.memberships.common_members(team, channel).take(CROWD).collect();
                if members.len() < CROWD {
                    people.extend(members);
                }
            }
            Some(_) => {}
        }
    }
    people
}

/// Who of those for whom the author's new message is meant is silenced now. Whether they have muted its conversation stays private.
pub fn silenced(chat: &ChatState, author: Index, message: &Operation, now: WallTime) -> Vec<Silenced> {
    let mut found: Vec<Silenced> = Vec::new();
    for (user, conversation) in addressees(chat, author, message) {
        let Some(until) = chat.preferences.silenced_until(user, conversation, now) else { continue };
        let name = chat.accounts.user_names().display(user);
        // The retry of an erased message succeeds whatever conversation it names.
        let may_know = preferences::requested_conversation(chat, message)
            .is_some_and(|it| channels::may_open(chat, author, it));
        if !may_know || found.len() == MAX_SILENCED {
            break;
        }
        if found.iter().all(|listed| listed.user != name) {
            found.push(Silenced {
                user: name.to_owned(),
                until: (until != WallTime::NEVER).then(|| timestamp::format(until)),
                may_notify: require_notify_anyway(chat, author, user, now).is_ok(),
            });
        }
    }
    found
}
