//! Turns the changes of an applied entry into signals.

use std::collections::BTreeSet;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::Index;
use papo_protocol::{ConversationId, Signal, Timeline};

use crate::calls::supervision::signal_call_end;
use crate::consequences::Act;
use crate::views::Change;
use crate::{ChatState, Live, ViewUpdate, apps, channels};

/// While more users have sent `presence`, only those who share a channel hear of a change. The others fetch their lists regularly.
const MOST_ONLOOKERS: usize = 500;
/// An import changes thousands of people at once. The first signals of such a burst already make the onlookers fetch all of it.
const MOST_WAITING: usize = 1000;

impl Live {
    /// Signals the changes of an applied entry that have no record in a conversation. The coordinator calls this.
    pub fn announce(&mut self, chat: &ChatState, update: &ViewUpdate) {
        let names = |user, channel| {
            (
                chat.accounts.user_names().display(user).to_owned(),
                chat.channels.channel_names().display(channel).to_owned(),
            )
        };
        self.signals
            .notices
            .extend(channels::abandoned_topics(chat, update.index).map(|topic| (topic, update.index)));
        for change in &update.changes {
            match *change {
                Change::Arrived { user, channel: id } if chat.channels.channel_names().is_listed(id) => {
                    let (user, channel) = names(user, id);
                    self.signal(
                        chat,
                        ConversationId::Channel(id),
                        Signal::MemberJoined { channel, user, at: update.index },
                    );
                }
                // The name is erased, so clients must ask who is left.
                Change::Left { user, channel, .. } if chat.accounts.user_names().is_deleted(user) => {
                    let (user, _) = names(user, channel);
                    self.signal(chat, ConversationId::Channel(channel), Signal::Person { user });
                }
                Change::Left { user, channel, by } if chat.channels.channel_names().is_listed(channel) => {
                    // The channel has a record of a removal, which the user can no longer read if it is private.
                    let members = by.is_none().then_some(ConversationId::Channel(channel));
                    for to in members.into_iter().chain([ConversationId::User(user)]) {
                        let ((user, channel), by) = (
                            names(user, channel),
                            by.map(|by| chat.accounts.user_names().display(by).to_owned()),
                        );
                        self.signal(chat, to, Signal::MemberLeft { channel, user, by });
                    }
                }
                Change::Dropped { user: id, channel } if chat.channels.channel_names().is_listed(channel) => {
                    let (user, channel) = names(id, channel);
                    self.signal(
                        chat,
                        ConversationId::User(id),
                        Signal::MemberLeft { channel, user, by: None },
                    );
                }
                Change::Person { user } => self.announce_person(chat, user),
                Change::Forgotten { user } => {
                    let signal = Signal::Person { user: chat.accounts.user_names().display(user).to_owned() };
                    self.signal_onlookers(chat, &signal, |_| true);
                }
                Change::Audited(ref act) => self.announce_act(chat, act),
                Change::Inherited { user, channel } if chat.channels.channel_names().is_listed(channel) => {
                    let (heir, (user, _)) = (ConversationId::User(user), names(user, channel));
                    for to in [ConversationId::Channel(channel), heir] {
                        self.signal(chat, to, Signal::Person { user: user.clone() });
                    }
                }
                Change::Account { user } => {
                    self.signal(
                        chat,
                        ConversationId::User(user),
                        Signal::Person { user: chat.accounts.user_names().display(user).to_owned() },
                    );
                }
                Change::Barred { user } => {
                    self.signals.notices.extend(
                        channels::notice_topics(chat, user, update.index).map(|topic| (topic, update.index)),
                    );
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
                Change::NotifiedAnyway { user, author, message, conversation } => {
                    let signal = Signal::NotifiedAnyway {
                        user: chat.accounts.user_names().display(author).to_owned(),
                        target: message,
                        channel: channels::conversation_keys(chat, conversation).0,
                        at: update.index,
                    };
                    self.signal(chat, ConversationId::User(user), signal);
                }
                Change::Emoji { removed } => {
                    let signal = Signal::EmojiChanged { removed: removed.map(|file| file.to_string()) };
                    self.signal_everybody(chat, &signal);
                }
                Change::CallStarted { message } => self.calls.announce_call(&mut self.signals, chat, message),
                Change::CallEnded { message, timeline, seconds, ref missed } => {
                    signal_call_end(&mut self.signals, chat, message, timeline, seconds, missed);
                }
                Change::Team => self.signal_everybody(chat, &Signal::TeamChanged),
                Change::View { user, bot, view, trigger, ref problem }
                    if chat.accounts.user_names().is_listed(user) =>
                {
                    let bot = chat.accounts.user_names().display(bot).to_owned();
                    let signal = Signal::View { bot, view, trigger, problem: problem.clone() };
                    self.signal(chat, ConversationId::User(user), signal);
                }
                Change::Interaction { entry } => {
                    if let Some((user, signal)) = apps::interaction_signal(chat, entry) {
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
            Timeline::Channel(channel) if chat.channels.channel_names().is_listed(channel) => {
                (ConversationId::Channel(channel), None)
            }
            Timeline::Pair(one, other) => {
                (ConversationId::User(one), (one != other).then_some(ConversationId::User(other)))
            }
            _ => return,
        };
        for to in [one].into_iter().chain(other) {
            let (ConversationId::Channel(reader) | ConversationId::User(reader)) = to;
            let (channel, with) = channels::conversation_keys(chat, timeline.seen_by(reader));
            self.signal(chat, to, Signal::Expired { channel, with, before: timestamp::format(before) });
        }
    }

    fn announce_person(&mut self, chat: &ChatState, user: Index) {
        let signal = Signal::Person { user: chat.accounts.user_names().display(user).to_owned() };
        let channels: Vec<Index> = chat.channels.channels_of(user).collect();
        for to in channels.iter().copied().map(ConversationId::Channel).chain([ConversationId::User(user)]) {
            self.signal(chat, to, signal.clone());
        }
        self.signal_onlookers(chat, &signal, |other| {
            other != user && !channels.iter().any(|channel| chat.channels.is_member(other, *channel))
        });
    }

    /// Signals the acts that change the list of public channels, or a rule for the whole chat.
    fn announce_act(&mut self, chat: &ChatState, act: &Act) {
        match act.action {
            AuditAction::Retention if act.channel == 0 => self.signal_everybody(chat, &Signal::TeamChanged),
            AuditAction::CreateChannel
            | AuditAction::Rename
            | AuditAction::Archive
            | AuditAction::Unarchive
            | AuditAction::DeleteChannel
            | AuditAction::MakePublic
            | AuditAction::AddDefault
            | AuditAction::RemoveDefault
                if !act.is_private =>
            {
                self.signal_onlookers(chat, &Signal::TeamChanged, |_| true);
            }
            _ => {}
        }
    }

    /// Publishes a signal to users whom no channel brings it to. Guests must not notice what happens outside their channels.
    fn signal_onlookers(&mut self, chat: &ChatState, signal: &Signal, is_wanted: impl Fn(Index) -> bool) {
        if self.signals.backlog() > MOST_WAITING {
            return;
        }
        let users: Vec<Index> = self.online.seen().take(MOST_ONLOOKERS + 1).collect();
        if users.len() > MOST_ONLOOKERS {
            return;
        }
        for user in users {
            if chat.accounts.user_names().is_listed(user) && !chat.channels.is_guest(user) && is_wanted(user)
            {
                self.signal(chat, ConversationId::User(user), signal.clone());
            }
        }
    }

    /// Publishes a signal to all users who have sent `presence`.
    fn signal_everybody(&mut self, chat: &ChatState, signal: &Signal) {
        let users = self.online.seen().filter(|user| chat.accounts.user_names().is_listed(*user));
        for user in users.collect::<Vec<_>>() {
            self.signal(chat, ConversationId::User(user), signal.clone());
        }
    }

    fn signal(&mut self, chat: &ChatState, to: ConversationId, signal: Signal) {
        if let (ConversationId::User(user), Signal::MarksChanged | Signal::PreferencesChanged) = (to, &signal)
        {
            self.markers.note_change(user, chat.last_applied());
        }
        self.signals.send(chat, to, signal);
    }
}
