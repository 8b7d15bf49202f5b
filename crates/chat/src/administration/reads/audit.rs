use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::sync::Arc;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::consequences::AuditAction;
use papo_protocol::log::{Entry, Index, NameRef};
use papo_protocol::query::{Audit, AuditEvent, AuditPage, QueryReply};
use papo_protocol::{Operation, Refusal};

use crate::administration::audit::{actor_of, details_of, is_import};
use crate::consequences::Act;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::{ALL, List, Order, Tables};
use crate::{ChatState, administration, invitations};

/// How many acts one read looks at. Other reads wait meanwhile.
const LOOKS: usize = 2048;

impl QueryRule for Audit {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, reader) = (asker.chat, asker.administrator()?);
        let user = |name: &NameRef| {
            name.name().and_then(|name| chat.accounts.user_names().find(name)).ok_or(Refusal::NoSuchUser)
        };
        let channel = |name: &NameRef| {
            let id = name.name().and_then(|name| chat.channels.channel_names().find(name));
            id.filter(|id| chat.channels.may_oversee(reader, *id)).ok_or(Refusal::NoSuchChannel)
        };
        let time = |time: &Option<String>, open| {
            time.as_deref().and_then(timestamp::parse).unwrap_or(open).as_micros()
        };
        let filter = Filter {
            reader,
            publicity: Arc::clone(&chat.channels.indexes.publicity),
            joined: chat.channels.channels_of(reader).collect(),
            actor: self.actor.as_ref().map(user).transpose()?.or(self.actor_number),
            person: self.person.as_ref().map(user).transpose()?.or(self.person_number),
            channel: self.channel.as_ref().map(channel).transpose()?.or(self.channel_number),
            action: self.action.as_deref().and_then(AuditAction::parse),
            micros: time(&self.since, WallTime::UNIX_EPOCH)..=time(&self.until, WallTime::NEVER),
        };
        let (last, limit) =
            (self.before.unwrap_or(Index::MAX).saturating_sub(1).min(*ALL.end()), self.limit.get());
        let address_as_user = self.address_as_user;
        Ok(Plan::read(
            move |tables| filter.read(tables, last, limit),
            move |(found, next), chat, _| {
                let events = found.iter().map(|found| describe(chat, found, address_as_user)).collect();
                Ok(QueryReply::Audit(Box::new(AuditPage { events, next })))
            },
        ))
    }
}

/// An [`Audit`] with ids.
struct Filter {
    reader: Index,
    /// Whether each channel that exists is public.
    publicity: Arc<BTreeMap<Index, bool>>,
    /// The channels of the reader.
    joined: BTreeSet<Index>,
    actor: Option<Index>,
    person: Option<Index>,
    channel: Option<Index>,
    action: Option<AuditAction>,
    micros: RangeInclusive<u64>,
}

struct Found {
    act: Act,
    entry: Entry,
    channels: Vec<Index>,
}

impl Filter {
    fn read(&self, tables: &dyn Tables, last: Index, limit: usize) -> (Vec<Found>, Option<Index>) {
        let rows = tables.take(List::Acts, 0..=last, Order::Descending, LOOKS);
        let fitting = rows.iter().filter_map(|row| self.admit(tables, row.index, Act::read(tables, row)?));
        let mut found: Vec<_> = fitting.take(limit + 1).collect();
        let next = if found.len() > limit {
            Some(found[limit - 1].entry.index)
        } else {
            rows.get(LOOKS - 1).map(|row| row.index)
        };
        found.truncate(limit);
        (found, next)
    }

    /// `None` for a deleted channel.
    fn is_readable(&self, channel: Index) -> Option<bool> {
        Some(*self.publicity.get(&channel)? || self.reader == OPERATOR || self.joined.contains(&channel))
    }

    fn admit(&self, tables: &dyn Tables, index: Index, act: Act) -> Option<Found> {
        if self.action.is_some_and(|it| it != act.action) || self.person.is_some_and(|it| it != act.user) {
            return None;
        }
        let entry = tables.entry(index)?;
        let actor = actor_of(act, &entry).1;
        // Nothing says any more who was in a deleted channel.
        let knew = !act.is_private || self.reader == OPERATOR || actor == Some(self.reader);
        let channels: Vec<_> = match entry.payload.operation() {
            Some(Operation::CreateInvitationLink(link)) => {
                let channels = link.guest_of.iter().flatten().map(|channel| channel.id(index));
                channels.filter(|id| self.is_readable(*id) == Some(true)).collect()
            }
            _ if act.channel == 0 => Vec::new(),
            _ if self.is_readable(act.channel).unwrap_or(knew) => vec![act.channel],
            _ if concerns_everybody(act) => Vec::new(),
            _ => return None,
        };
        let fits = self.actor.is_none_or(|it| Some(it) == actor)
            && self.channel.is_none_or(|it| channels.contains(&it))
            && self.micros.contains(&time_of(act, &entry).as_micros());
        fits.then_some(Found { act, entry, channels })
    }
}

/// A handle or an export concerns the whole chat, so only its channel is hidden.
const fn concerns_everybody(act: Act) -> bool {
    matches!(act.action, AuditAction::SetHandle | AuditAction::RemoveHandle | AuditAction::Export)
}

fn time_of(act: Act, entry: &Entry) -> WallTime {
    if is_import(act, entry) { entry.time } else { entry.first_written().0 }
}

fn describe(
    chat: &ChatState,
    &Found { act, ref entry, ref channels }: &Found,
    address_as_user: bool,
) -> AuditEvent {
    let name = |user| chat.accounts.user_names().display(user).to_owned();
    let channel = |id: &Index| {
        if chat.channels.is_deleted_channel(*id) { String::new() } else { chat.channels.present_name(*id) }
    };
    let (source, actor) = actor_of(act, entry);
    let details = details_of(act, entry);
    let user = administration::user_of_act(chat, act);
    let email = invitations::invited_address(chat, entry.index, act.user).map(str::to_owned);
    let is_deleted = |user: &Index| *user != 0 && chat.accounts.user_names().is_deleted(*user);
    AuditEvent {
        index: entry.index,
        timestamp: timestamp::format(time_of(act, entry)),
        action: act.action.as_str().to_owned(),
        by: actor.map(name),
        source,
        user: user.map(name).or_else(|| email.clone().filter(|_| address_as_user)),
        channels: channels.iter().map(channel).collect(),
        id: details.created.or(details.revoked),
        days: details.days,
        until: details.until.filter(|_| details.remove != Some(true)),
        server: details.server,
        version: details.version,
        by_number: actor.filter(is_deleted),
        user_number: user.filter(is_deleted),
        channel_number: channels.iter().copied().find(|id| chat.channels.is_deleted_channel(*id)),
        other: details.other.map(name),
        place: details.place,
        export: details.export,
        email,
        group: entry.payload.operation().and_then(|it| chat.user_groups.name_in(it)).map(str::to_owned),
    }
}
