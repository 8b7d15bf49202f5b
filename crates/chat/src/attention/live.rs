//! What a servidor knows outside the log: who is online, which bots are connected, how mail fares, and read markers that are not logged yet.
//!
//! Brokers send the requests that use this to the coordinator, so it is in one place. A crash loses it. Presence returns
//! with the next heartbeats, and the followers hold [copies](super::marker_copies) of the markers.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use papo_protocol::clock::{Instant, WallTime, timestamp};
use papo_protocol::log::{Index, NameRef};
use papo_protocol::operation::{Marker, SaveMarkers};
use papo_protocol::{ConversationId, ConversationTopic, Signal, Timeline};

use super::marker_copies::Copies;
use super::recent_marks::RecentMarks;
use crate::apps::sockets::Sockets;
use crate::apps::streams::Streams;
use crate::calls::supervision::LiveCalls;
use crate::mail::health::MailHealth;
use crate::views::Change;
use crate::{ChatState, ViewUpdate};

/// How long a user is online after a `presence` request. Clients send one every 10 s, so one may be lost.
const ONLINE: Duration = Duration::from_secs(25);

/// The most names in one [`SaveMarkers`], so that it fits into a request when a backup is restored.
const NAMES_PER_BATCH: usize = 100;

/// A conversation as its reader sees it, and one of its threads.
pub(crate) type Place = (ConversationId, Option<Index>);

/// The state outside the log.
#[derive(Clone, Debug, Default)]
pub struct Live {
    /// The markers of each user that the log may lack.
    markers: BTreeMap<Index, BTreeMap<Place, Index>>,
    /// The markers that were handed out for logging, as they were then.
    saving: Vec<(Index, Place, Index)>,
    count: usize,
    pub(super) copies: Copies,
    recent_marks: BTreeMap<Index, RecentMarks>,
    online_until: BTreeMap<Index, Instant>,
    pub(crate) sockets: Sockets,
    pub(crate) streams: Streams,
    pub(crate) mail: MailHealth,
    pub(crate) calls: LiveCalls,
    signals: Vec<(ConversationTopic, Signal)>,
    notices: Vec<(ConversationTopic, Index)>,
    is_poisoned: bool,
}

impl Live {
    /// Makes the change of a query. A servidor survives the panic of a query, unless that interrupts a change.
    pub(crate) fn change<T>(&mut self, change: impl FnOnce(&mut Self) -> T) -> T {
        self.is_poisoned = true;
        let result = change(self);
        self.is_poisoned = false;
        result
    }

    /// Whether a panic has left it half changed.
    pub const fn is_poisoned(&self) -> bool {
        self.is_poisoned
    }

    /// Advances a marker.
    pub(super) fn mark(&mut self, user: Index, place: Place, upto: Index, applied: Index) {
        self.recent_marks.entry(user).or_default().note_marker(place, upto, applied);
        self.advance_marker(user, place, upto);
    }

    pub(super) fn advance_marker(&mut self, user: Index, place: Place, upto: Index) {
        self.copies.unsent.push((user, place, upto));
        let marker = self.markers.entry(user).or_default().entry(place).or_insert_with(|| {
            self.count += 1;
            upto
        });
        *marker = upto.max(*marker);
    }

    pub(crate) fn markers_of(&self, user: Index) -> BTreeMap<Place, Index> {
        let mut markers = self.markers.get(&user).cloned().unwrap_or_default();
        for (place, upto) in self.copies.of(user) {
            let marker = markers.entry(*place).or_default();
            *marker = (*marker).max(*upto);
        }
        markers
    }

    pub(super) fn all_unsaved_markers(&self) -> Vec<(Index, Place, Index)> {
        let of_user = |(user, markers): (&Index, &BTreeMap<Place, Index>)| {
            markers.iter().map(|(place, upto)| (*user, *place, *upto)).collect::<Vec<_>>()
        };
        self.markers.iter().flat_map(of_user).collect()
    }

    pub(super) fn recent_marks(&self, user: Index) -> Option<&RecentMarks> {
        self.recent_marks.get(&user)
    }

    /// The number of markers that the log may lack.
    pub const fn unsaved_markers(&self) -> usize {
        self.count
    }

    /// Returns the operations that log all markers. They stay here until [`Live::saved`], so that no answer lacks them.
    pub fn save(&mut self, chat: &ChatState) -> Vec<SaveMarkers> {
        self.saving = self.all_unsaved_markers();
        self.saving.sort_unstable_by_key(|&(user, place, upto)| (place, upto, user));
        let user = |id| NameRef::from(chat.user_names().name(id));
        let is_shared = |one: &(Index, Place, Index), other: &(Index, Place, Index)| {
            matches!(one.1.0, ConversationId::Channel(_)) && (one.1, one.2) == (other.1, other.2)
        };
        let (mut batches, mut names) = (Vec::<SaveMarkers>::new(), NAMES_PER_BATCH);
        for readers in self.saving.chunk_by(is_shared).flat_map(|readers| readers.chunks(NAMES_PER_BATCH - 1))
        {
            let (_, (conversation, thread), upto) = readers[0];
            let (channel, with) = match conversation {
                ConversationId::Channel(id) if chat.channel_names().is_listed(id) => {
                    (Some(chat.channel_names().name(id).into()), None)
                }
                ConversationId::User(id) if chat.is_partner(id) => (None, Some(chat.partner_ref(id))),
                _ => continue,
            };
            let users = readers.iter().map(|reader| reader.0).filter(|id| chat.user_names().is_listed(*id));
            let marker = Marker { channel, with, thread, upto, users: users.map(user).collect() };
            names += 1 + marker.users.len();
            match batches.last_mut() {
                Some(batch) if names <= NAMES_PER_BATCH => batch.markers.push(marker),
                _ => {
                    names = 1 + marker.users.len();
                    batches.push(SaveMarkers { markers: vec![marker] });
                }
            }
        }
        batches
    }

    /// Forgets the markers of the last [`Live::save`], which are applied now, unless they have advanced since.
    pub fn saved(&mut self) {
        for (user, place, upto) in std::mem::take(&mut self.saving) {
            if let Some(markers) =
                self.markers.get_mut(&user).filter(|markers| markers.get(&place) == Some(&upto))
            {
                markers.remove(&place);
                self.count -= 1;
            }
        }
        self.markers.retain(|_, markers| !markers.is_empty());
    }

    pub(super) fn heartbeat(&mut self, user: Index, now: Instant) {
        self.online_until.insert(user, now + ONLINE);
    }

    /// Whether the user has a client open.
    pub fn is_online(&self, user: Index, now: Instant) -> bool {
        self.online_until.get(&user).is_some_and(|until| *until > now)
    }

    /// Publishes a signal in a channel, or to the devices of a user. An inbox whose topic everybody can guess gets none.
    pub(crate) fn signal(&mut self, chat: &ChatState, to: ConversationId, signal: Signal) {
        if let (ConversationId::User(user), Signal::MarksChanged | Signal::PreferencesChanged) = (to, &signal)
        {
            self.recent_marks.entry(user).or_default().changed = chat.last_applied();
        }
        if matches!(to, ConversationId::Channel(_)) || chat.has_private_topic(to) {
            self.signals.push((chat.topic(to), signal));
        }
    }

    /// Publishes a signal to all users who have sent `presence`.
    fn signal_everybody(&mut self, chat: &ChatState, signal: &Signal) {
        let users = self.online_until.keys().copied().filter(|user| chat.user_names().is_listed(*user));
        for user in users.collect::<Vec<_>>() {
            self.signal(chat, ConversationId::User(user), signal.clone());
        }
    }

    /// Signals the changes of an applied entry that have no record in a conversation. The coordinator calls this.
    pub fn announce(&mut self, chat: &ChatState, update: &ViewUpdate) {
        let names = |user, channel| {
            (chat.user_names().display(user).to_owned(), chat.channel_names().display(channel).to_owned())
        };
        for change in &update.changes {
            match *change {
                Change::Arrived { user, channel: id } if chat.channel_names().is_listed(id) => {
                    let (user, channel) = names(user, id);
                    self.signal(
                        chat,
                        ConversationId::Channel(id),
                        Signal::MemberJoined { channel, user, at: update.index },
                    );
                }
                // The name is erased, so clients must ask who is left.
                Change::Left { user, channel, .. } if chat.user_names().is_deleted(user) => {
                    let (user, _) = names(user, channel);
                    self.signal(chat, ConversationId::Channel(channel), Signal::Person { user });
                }
                Change::Left { user, channel, by } if chat.channel_names().is_listed(channel) => {
                    // The channel has a record of a removal, which the user can no longer read if it is private.
                    let members = by.is_none().then_some(ConversationId::Channel(channel));
                    for to in members.into_iter().chain([ConversationId::User(user)]) {
                        let ((user, channel), by) =
                            (names(user, channel), by.map(|by| chat.user_names().display(by).to_owned()));
                        self.signal(chat, to, Signal::MemberLeft { channel, user, by });
                    }
                }
                Change::Person { user } => {
                    for to in chat
                        .channels_of(user)
                        .map(ConversationId::Channel)
                        .chain([ConversationId::User(user)])
                    {
                        self.signal(
                            chat,
                            to,
                            Signal::Person { user: chat.user_names().display(user).to_owned() },
                        );
                    }
                }
                Change::Inherited { user, channel } if chat.channel_names().is_listed(channel) => {
                    let (heir, (user, _)) = (ConversationId::User(user), names(user, channel));
                    for to in [ConversationId::Channel(channel), heir] {
                        self.signal(chat, to, Signal::Person { user: user.clone() });
                    }
                }
                Change::Account { user } => {
                    self.signal(
                        chat,
                        ConversationId::User(user),
                        Signal::Person { user: chat.user_names().display(user).to_owned() },
                    );
                }
                Change::Barred { user } => {
                    self.notices
                        .extend(chat.notice_topics(user, update.index).map(|topic| (topic, update.index)));
                }
                Change::Preferences { user } => {
                    self.signal(chat, ConversationId::User(user), Signal::PreferencesChanged);
                }
                Change::Marked { user, .. } | Change::AllRead { user } | Change::Saved { user } => {
                    self.signal(chat, ConversationId::User(user), Signal::MarksChanged);
                }
                // The record does not say whom a handle or a keyword calls, so clients must ask for their counts.
                Change::Posted { ref handles, ref keywords, .. }
                | Change::Edited { ref handles, ref keywords, .. } => {
                    let called: BTreeSet<_> =
                        handles.iter().flat_map(|call| &call.users).chain(&keywords.now).collect();
                    for user in called {
                        self.signal(chat, ConversationId::User(*user), Signal::MarksChanged);
                    }
                }
                Change::News { bot, .. } => {
                    self.signal(chat, ConversationId::User(bot), Signal::BotEvent { at: update.index });
                }
                Change::Scheduled { user } => {
                    self.signal(chat, ConversationId::User(user), Signal::ScheduledChanged);
                }
                Change::Emoji { removed } => {
                    let signal = Signal::EmojiChanged { removed: removed.map(|file| file.to_string()) };
                    self.signal_everybody(chat, &signal);
                }
                Change::CallStarted { message } => self.announce_call(chat, message),
                Change::CallEnded { message, timeline, seconds, ref missed } => {
                    self.signal_call_end(chat, message, timeline, seconds, missed);
                }
                Change::Team => self.signal_everybody(chat, &Signal::TeamChanged),
                Change::View { user, bot, view, trigger, ref problem }
                    if chat.user_names().is_listed(user) =>
                {
                    let bot = chat.user_names().display(bot).to_owned();
                    let signal = Signal::View { bot, view, trigger, problem: problem.clone() };
                    self.signal(chat, ConversationId::User(user), signal);
                }
                Change::Interaction { entry } => {
                    if let Some((user, signal)) = chat.interaction_signal(entry) {
                        self.signal(chat, ConversationId::User(user), signal);
                    }
                }
                _ => {}
            }
        }
    }

    /// Signals to the readers of a conversation that its messages from before this time have expired.
    pub fn announce_expiry(&mut self, chat: &ChatState, timeline: Timeline, before: WallTime) {
        let (one, other) = match timeline {
            Timeline::Channel(channel) if chat.channel_names().is_listed(channel) => {
                (ConversationId::Channel(channel), None)
            }
            Timeline::Pair(one, other) => {
                (ConversationId::User(one), (one != other).then_some(ConversationId::User(other)))
            }
            _ => return,
        };
        for to in [one].into_iter().chain(other) {
            let (ConversationId::Channel(reader) | ConversationId::User(reader)) = to;
            let (channel, with) = chat.conversation_keys(timeline.seen_by(reader));
            self.signal(chat, to, Signal::Expired { channel, with, before: timestamp::format(before) });
        }
    }

    /// Returns the tips that cannot wait for their turn: until it gets one, a gateway passes on public channels to somebody
    /// who has lost them.
    pub fn take_notices(&mut self) -> Vec<(ConversationTopic, Index)> {
        std::mem::take(&mut self.notices)
    }

    /// Returns the signals to publish, each with its topic.
    pub fn take_signals(&mut self) -> Vec<(ConversationTopic, Signal)> {
        std::mem::take(&mut self.signals)
    }
}
