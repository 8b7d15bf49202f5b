//! Keeps up with the people of the team: their display names, and who comes and goes. Shows newcomers where they are.

use std::collections::HashMap;
use std::time::{Duration, Instant};

use papo_client::query::{PeoplePage, Person};
use papo_client::{Operation, Record};

use super::pending::Pending;
use super::{Chat, Controller, Notice};
use crate::known::DisplayNames;

/// The time from a signal to the read that it causes. Many signals cause one read, and all servidores have the change by then.
pub(super) const AFTER_SIGNAL: Duration = Duration::from_secs(1);
/// The time until a failed read is repeated.
pub(super) const AFTER_FAILURE: Duration = Duration::from_secs(10);

/// When something that the client keeps a copy of is read again.
#[derive(Clone, Copy, Debug, Default)]
pub(super) enum Refresh {
    #[default]
    Now,
    At(Instant),
    Never,
}

impl Refresh {
    /// Makes it due at this time, unless it is due earlier.
    pub(super) fn by(&mut self, time: Instant) {
        if matches!(*self, Self::Never) || matches!(*self, Self::At(due) if time < due) {
            *self = Self::At(time);
        }
    }

    /// Returns true once when it is due.
    pub(super) fn take(&mut self, now: Instant) -> bool {
        let is_due = matches!(*self, Self::Now) || matches!(*self, Self::At(due) if due <= now);
        if is_due {
            *self = Self::Never;
        }
        is_due
    }
}

/// What was learned of the team in this run.
#[derive(Debug, Default)]
pub(super) struct Team {
    pub(super) people: Refresh,
    is_greeted: bool,
    /// By channel and user: the index of the join that was announced last, or `None` after a departure.
    announced: HashMap<(String, String), Option<u64>>,
}

/// The list of people, which is read page by page.
#[derive(Debug, Default)]
pub(super) struct PeopleQuery {
    /// Whether the user asked for it.
    pub(super) is_shown: bool,
    /// Whether output waits for it, to mark the bots in a list.
    pub(super) is_urgent: bool,
    pub(super) after: Option<u64>,
    people: Vec<Person>,
}

impl PeopleQuery {
    pub(super) fn shown() -> Self {
        Self { is_shown: true, ..Self::default() }
    }

    /// Adds a page. Returns whether to request another one.
    pub(super) fn take(&mut self, page: &PeoplePage) -> bool {
        self.people.extend_from_slice(&page.people);
        self.after = page.next;
        self.after.is_some()
    }
}

impl<C: Chat> Controller<C> {
    pub(super) fn ask_for_people(&mut self) {
        let is_asking = self.pending.values().any(|pending| matches!(pending, Pending::People(_)));
        let can_ask = self.interactive && !is_asking;
        if can_ask && self.me.as_mut().is_some_and(|me| me.team.people.take(self.now)) {
            self.ask(Pending::People(PeopleQuery::default()));
        }
    }

    /// Learns which of these users are bots before a list of them is printed, if any is new.
    pub(super) fn ask_who_is_a_bot(&mut self, users: &[String]) {
        if self.interactive && self.me.is_some() && users.iter().any(|user| self.known.bots.lacks(user)) {
            self.ask(Pending::People(PeopleQuery { is_urgent: true, ..PeopleQuery::default() }));
        }
    }

    pub(super) fn refresh_people(&mut self, after: Duration) {
        if let Some(me) = &mut self.me {
            me.team.people.by(self.now + after);
        }
    }

    pub(super) fn learn_people(&mut self, PeopleQuery { is_shown, people, .. }: PeopleQuery) {
        people.iter().for_each(|person| self.known.users.insert(&person.user));
        self.known.bots.learn(&people);
        self.known.guests = people.iter().filter(|it| it.guest).map(|it| it.user.clone()).collect();
        // What a script's lines mean must not depend on what others call themselves.
        if self.interactive {
            self.known.display_names = DisplayNames::new(&people);
        }
        if is_shown {
            self.notices.push(Notice::People(people));
        }
    }

    /// Notes a user who has appeared. A newcomer may have a display name already.
    pub(super) fn meet(&mut self, user: &str) {
        // An operator has no name.
        if !user.is_empty() && self.known.users.find(user).is_none() {
            self.known.users.insert(user);
            self.refresh_people(AFTER_SIGNAL);
        }
    }

    /// Notes the author of a record. A program that posts in a channel may be a webhook, which cannot be written to: the list of
    /// people has only the others.
    pub(super) fn meet_author(&mut self, record: &Record) {
        let is_bot = record.operation.extensions().is_some_and(|extensions| extensions.bot);
        if is_bot && self.known.bots.insert(&record.from) {
            self.refresh_people(AFTER_SIGNAL);
        }
        if !(is_bot && matches!(record.operation, Operation::SendToChannel(_))) {
            self.meet(&record.from);
        }
    }

    /// Announces that a user has joined a channel at an index, or has left it.
    pub(super) fn member_changed(&mut self, channel: &str, user: &str, joined_at: Option<u64>) {
        self.meet(user);
        // Signals of a change of name reach only those who shared a channel then.
        if joined_at.is_some() {
            self.refresh_people(AFTER_SIGNAL);
        }
        if self.note_member(channel, user, joined_at) && self.interactive && self.user() != Some(user) {
            let (channel, user) = (channel.to_owned(), user.to_owned());
            self.notices.push(Notice::Member { channel, user, has_joined: joined_at.is_some() });
        }
    }

    /// An invitation and a removal have sentences of their own.
    pub(super) fn note_members(&mut self, index: u64, record: &Record) {
        let (channel, user, joined_at) = match &record.operation {
            Operation::InviteToChannel(invite) => (Some(&invite.channel), &invite.user, Some(index)),
            Operation::Ban(ban) => (ban.channel.as_ref(), &ban.user, None),
            _ => return,
        };
        if let Some(channel) = channel {
            self.meet(user.display());
            self.note_member(channel.display(), user.display(), joined_at);
        }
    }

    /// Returns whether it is news: signals may arrive twice.
    fn note_member(&mut self, channel: &str, user: &str, joined_at: Option<u64>) -> bool {
        let Some(me) = &mut self.me else { return false };
        me.team.announced.insert((channel.to_owned(), user.to_owned()), joined_at) != Some(joined_at)
    }

    /// Tells a person where they can go, if their login has not led into a channel.
    pub(super) fn greet(&mut self) {
        let is_ready = self.busy.is_none();
        let has_channel = self.channel().is_some();
        let Some(me) = self.me.as_mut().filter(|me| is_ready && !me.catching_up && !me.lacks_titles) else {
            return;
        };
        if !std::mem::replace(&mut me.team.is_greeted, true) && !has_channel {
            self.notices.push(Notice::Welcome(me.following.iter().map(str::to_owned).collect()));
        }
    }
}
