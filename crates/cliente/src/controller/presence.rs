//! Announces that the user is online or typing, and keeps who else is typing.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use papo_client::Signal;
use papo_client::query::{Presence, Typing};
use papo_protocol::clock::timestamp;

use super::markers::Place;
use super::messages::{conversation, keys};
use super::pending::Pending;
use super::team::AFTER_SIGNAL;
use super::{Chat, Controller, Notice};
use crate::command::{Action, Form, Line, MessageAction, may_become_a_command};
use crate::language::say;
use crate::output::account;

/// How often the user is announced as online.
const HEARTBEAT: Duration = Duration::from_secs(10);
/// How often their typing is announced.
const TYPING_PAUSE: Duration = Duration::from_secs(3);
/// How long somebody else is shown as typing.
const TYPING_SHOWN: Duration = Duration::from_secs(5);

/// After this time without a key, nobody is at the terminal. A client in a pod stays logged in when its user detaches.
const AWAY: Duration = Duration::from_mins(10);

/// What was announced, by the user and by others.
#[derive(Debug, Default)]
pub(super) struct Activity {
    announced_at: Option<Instant>,
    typed_at: Option<Instant>,
    /// Until when a user is typing in a channel, or in private.
    typists: BTreeMap<(String, Option<String>), Instant>,
}

impl Activity {
    pub(super) fn stopped_typing(&mut self, user: &str, channel: Option<&str>) {
        self.typists.remove(&(user.to_owned(), channel.map(str::to_owned)));
    }
}

pub(super) fn typing((of, thread): &Place) -> Typing {
    let (channel, with) = keys(of);
    Typing { channel, with, thread: *thread }
}

impl<C: Chat> Controller<C> {
    /// Called when the user has added to the line. Only the conversation that would get it learns of that.
    pub(crate) fn typed(&mut self, line: &str) {
        self.active_at = self.now;
        let Some(me) = self.me.as_ref().filter(|_| self.can_announce()) else { return };
        if me.activity.typed_at.is_some_and(|at| self.now < at + TYPING_PAUSE) || may_become_a_command(line) {
            return;
        }
        let Line::Command(command) = self.read(line, true) else { return };
        if let (Some(place), Some(me)) = (self.addressed(&command), &mut self.me) {
            me.activity.typed_at = Some(self.now);
            self.ask(Pending::Background(typing(&place).into()));
        }
    }

    /// Where the command sends a message, if it sends one.
    pub(super) fn addressed(&self, command: &Form) -> Option<Place> {
        match self.action(command).ok()? {
            Action::Do(operation, _) if operation.text().is_some() => {
                Some((self.own(operation)?.conversation()?, None))
            }
            Action::On(message, MessageAction::Reply(_)) => {
                let seen = self.seen(message)?;
                Some((seen.of.clone(), seen.thread.or(Some(seen.index))))
            }
            _ => None,
        }
    }

    /// Says who is typing in the current channel, or to the user.
    pub(crate) fn typists(&self) -> Option<String> {
        let typists = self.me.as_ref()?.activity.typists.keys();
        let typists: Vec<_> =
            typists.filter(|(_, channel)| channel.is_none() || *channel == self.here).collect();
        let names: Vec<_> =
            typists.iter().map(|(user, _)| account(user, self.known.bots.is_bot(user))).collect();
        let names = names.join(", ");
        Some(match typists.as_slice() {
            [] => return None,
            [(_, None)] => say!("{names} está digitando para você…", "{names} is typing to you…"),
            [_] => say!("{names} está digitando…", "{names} is typing…"),
            [_, _] | [_, _, _] => say!("{names} estão digitando…", "{names} are typing…"),
            _ => say!("várias pessoas estão digitando…", "several people are typing…"),
        })
    }

    pub(super) fn signal(&mut self, signal: Signal) {
        match (&signal, &mut self.me) {
            (Signal::Typing { user, channel, .. }, Some(me)) if self.interactive => {
                me.activity.typists.insert((user.clone(), channel.clone()), self.now + TYPING_SHOWN);
            }
            (Signal::MemberJoined { channel, user, at }, _) => self.member_changed(channel, user, Some(*at)),
            (Signal::MemberLeft { channel, user, .. }, _) => self.member_changed(channel, user, None),
            (Signal::Person { .. }, _) => self.refresh_people(AFTER_SIGNAL),
            (Signal::PreferencesChanged, _) => self.refresh_preferences(AFTER_SIGNAL),
            (Signal::MarksChanged, _) => self.forget_holds(),
            (Signal::Expired { channel, with, before }, _) => {
                if let Some((of, before)) =
                    conversation(channel.as_ref(), with.as_ref()).zip(timestamp::parse(before))
                    && self.known.seen.expire(&of, before)
                    && self.interactive
                {
                    self.notices.push(Notice::Expired(of));
                }
            }
            _ => {}
        }
        self.notices.push(Notice::Signal(signal));
    }

    pub(super) fn tick_presence(&mut self) {
        let (now, can_announce) = (self.now, self.can_announce());
        let Some(activity) = self.me.as_mut().map(|me| &mut me.activity) else { return };
        activity.typists.retain(|_, until| now < *until);
        if can_announce && activity.announced_at.is_none_or(|at| now >= at + HEARTBEAT) {
            activity.announced_at = Some(now);
            self.ask(Pending::Background(Presence { users: Some(Vec::new()), since: None }.into()));
        }
    }

    /// Whether a person is looking at the terminal, as far as that can be known.
    pub(super) fn is_attended(&self) -> bool {
        self.interactive && self.now < self.active_at + AWAY
    }

    fn can_announce(&self) -> bool {
        self.is_attended() && !self.is_lost() && !self.only_reads()
    }
}
