//! The chat as it is now, for an export in another format. What the limits exclude never leaves the servidor.

pub(crate) mod lists;
pub(crate) mod messages;

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::{Entry, Index, NameKind, NameRef};
use papo_protocol::operation::NoteExport;
use papo_protocol::query::{Takeout, TakeoutPage, TakeoutPart};
use papo_protocol::{Refusal, Timeline};

use crate::messages::authored::Author;
use crate::query::{Asker, Plan, QueryRule};
use crate::{ChatState, matching};

/// What must be logged before it is answered. A refusal is no act.
pub fn export_note(query: &Takeout, chat: &ChatState) -> Option<NoteExport> {
    let is_act = query.part == TakeoutPart::Start && Scope::new(&query.export, chat).is_ok();
    let normal = |time: &Option<String>| time.as_deref().and_then(timestamp::parse).map(timestamp::format);
    is_act.then(|| NoteExport {
        since: normal(&query.export.since),
        until: normal(&query.export.until),
        ..query.export.clone()
    })
}

impl QueryRule for Takeout {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        if asker.user.is_some() {
            return Err(Refusal::Denied);
        }
        let scope = Scope::new(&self.export, chat)?;
        let page = match self.part {
            TakeoutPart::Start => TakeoutPage {
                team: chat.apps.team_id(),
                team_name: chat.administration.team_name().map(str::to_owned),
                retention_days: chat.retention.retention_days(None),
                requires_second_factor: chat.credentials.is_second_factor_required(),
                passwords_off: !chat.credentials.allows_password(None),
                ..TakeoutPage::default()
            },
            TakeoutPart::People => lists::people(&asker, &scope, self.after),
            TakeoutPart::Emoji => lists::emoji(chat, self.after),
            TakeoutPart::Channels => return Ok(lists::channels(chat, &scope, self.after)),
            TakeoutPart::Messages => {
                return Ok(messages::plan(scope, self.after, self.upto.min(chat.last_applied())));
            }
        };
        Ok(Plan::Reply(page.into_reply()))
    }
}

/// The limits of an export, with ids.
struct Scope {
    /// The account that was named, and then the same person's duplicates.
    person: Option<Vec<Author>>,
    /// The groups of that person.
    groups: BTreeSet<Index>,
    channel: Option<Index>,
    micros: RangeInclusive<u64>,
    private: bool,
}

impl Scope {
    fn new(export: &NoteExport, chat: &ChatState) -> Result<Self, Refusal> {
        let find_person = |name: &NameRef| {
            let id = name.name().and_then(|name| chat.accounts.user_names().find(name));
            id.filter(|id| {
                chat.apps.lasting_id(NameKind::User, *id).is_some() && !chat.accounts.is_handle(*id)
            })
            .ok_or(Refusal::NoSuchUser)
        };
        let find_channel = |name: &NameRef| {
            name.name()
                .and_then(|name| chat.channels.channel_names().find(name))
                .ok_or(Refusal::NoSuchChannel)
        };
        let micros = |time: &Option<String>, open| {
            time.as_deref().and_then(timestamp::parse).unwrap_or(open).as_micros()
        };
        let person = export.person.as_ref().map(find_person).transpose()?;
        let accounts: Vec<_> = person
            .into_iter()
            .flat_map(|user| [user].into_iter().chain(matching::twins(chat, user)))
            .collect();
        let joined = accounts.iter().flat_map(|user| chat.channels.channels_of(*user));
        let scope = Self {
            person: person
                .map(|_| accounts.iter().map(|user| crate::messages::author(chat, *user)).collect()),
            groups: joined.filter(|channel| chat.channels.is_group(*channel)).collect(),
            channel: export.channel.as_ref().map(find_channel).transpose()?,
            micros: micros(&export.since, WallTime::UNIX_EPOCH)..=micros(&export.until, WallTime::NEVER),
            private: export.private,
        };
        if scope.channel.is_some_and(|channel| !scope.has_channel(chat, channel)) {
            return Err(Refusal::NoSuchChannel);
        }
        Ok(scope)
    }

    /// Whether one of the person's accounts fits. Without a person, everything does.
    fn has_account(&self, fits: impl Fn(Author) -> bool) -> bool {
        self.person.as_ref().is_none_or(|accounts| accounts.iter().copied().any(fits))
    }

    fn is_duplicate(&self, user: Index) -> bool {
        self.person.iter().flatten().skip(1).any(|account| account.user == user)
    }

    fn has_channel(&self, chat: &ChatState, channel: Index) -> bool {
        self.channel.is_none_or(|only| only == channel)
            && chat.channels.channel_names().is_listed(channel)
            && (self.private || chat.channels.may_read(None, channel))
    }

    /// Whether a message is within the limits, provided that [its channel is](Self::has_channel).
    fn has_message(&self, timeline: Timeline, message: &Entry) -> bool {
        let fits = match timeline {
            Timeline::Channel(channel) => {
                self.channel.is_none_or(|only| only == channel)
                    && self.has_account(|account| account.wrote(message) || self.groups.contains(&channel))
            }
            Timeline::Pair(one, other) => {
                self.private
                    && self.channel.is_none()
                    && self.has_account(|account| [one, other].contains(&account.user))
            }
            Timeline::Inbox(_) => false,
        };
        fits && self.micros.contains(&message.first_written().0.as_micros())
    }
}
