//! The records that a backup adds to an entry, for what a restore could not work out from the entry's own record.
//!
//! A supplement is derived from the views or the state, and has the index, the time and the clock of its entry.

use std::collections::BTreeMap;

use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::log::{Entry, Index, NameKind, NameRef, Payload, RequestId};
use papo_protocol::operation::{Ban, ConversationRef, Operation, PastAct, PastActFields, PastCalls};
use papo_protocol::query::PAGE_BYTES;
use papo_protocol::wire::reply::{ExportPage, size_bound};
use papo_protocol::{AuditAction, Provenance, Record};

use crate::administration::audit::{actor_of, details_of, is_import};
use crate::consequences::Act;
use crate::views::rosters::{is_roster, members_at};
use crate::views::{Call, List, Order, Rows, UnnamedCall};
use crate::{ChatState, administration, invitations, reports};

/// What the views know about a page of entries.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Supplements {
    acts: BTreeMap<Index, Act>,
    calls: BTreeMap<Index, Calls>,
}

/// The people whom one entry has called, and whom its message still calls.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Calls {
    kind: UnnamedCall,
    users: Vec<(Index, Call)>,
}

impl Supplements {
    /// Reads those of `entries`, which ascend.
    pub fn read(rows: &dyn Rows, entries: &[Entry]) -> Self {
        let Some((first, last)) = entries.first().zip(entries.last()) else { return Self::default() };
        let listed = |list| rows.take(list, first.index..=last.index, Order::Ascending, usize::MAX);
        let acts = listed(List::Acts).into_iter().filter_map(|row| Some((row.index, Act::read(rows, &row)?)));
        let calls = listed(List::UnnamedCalls).into_iter().filter_map(|row| {
            let entry = &entries[entries.binary_search_by_key(&row.index, |entry| entry.index).ok()?];
            let mut users = BTreeMap::new();
            // The rosters come last, so that a call of somebody's own wins.
            for called in rows.all(List::Notified(message_of(entry)?.0)) {
                let call = Call::of(called.value);
                if !is_roster(called.index) {
                    users.insert(called.index, call);
                } else if call.mentioned_at == Some(row.index) {
                    let members = members_at(rows, called.index, row.index).into_iter();
                    for user in members.filter(|user| *user != entry.author.id(entry.index)) {
                        users.entry(user).or_insert(call);
                    }
                }
            }
            let users = users.into_iter().filter(|(_, call)| call.mentioned_at == Some(row.index)).collect();
            Some((row.index, Calls { kind: UnnamedCall::of(row.value), users }))
        });
        Self { acts: acts.collect(), calls: calls.collect() }
    }
}

/// The message whose text an entry holds, and the root of its thread.
fn message_of(entry: &Entry) -> Option<(Index, Option<Index>)> {
    match entry.payload.operation()? {
        Operation::EditMessage(edit) => Some((edit.target, edit.thread)),
        message => Some((entry.index, message.extensions()?.reply_to)),
    }
}

impl ChatState {
    /// Returns the supplements of an accepted entry. `is_exported` says whether it has a [record of its own](Self::exported).
    pub fn supplements(
        &self,
        entry: &Entry,
        is_exported: bool,
        found: &Supplements,
    ) -> Vec<(Record, Provenance)> {
        if !self.cluster.rules().has_supplements() {
            return Vec::new();
        }
        let is_lost = |act: &&Act| !is_exported || is_import(**act, entry) || !self.is_repeated(entry, **act);
        let act = found.acts.get(&entry.index).filter(is_lost).map(|act| self.past_act(entry, *act));
        let calls = found.calls.get(&entry.index).filter(|_| is_exported);
        let calls = calls.and_then(|calls| self.past_calls(entry, calls));
        let key = reports::key_for_backup(self, entry)
            .map(|key| supplement(entry, entry.author.id(entry.index), key.into()));
        let all = act.iter().chain(&key).chain(calls.iter().flatten());
        all.filter_map(|entry| self.with_provenance(entry)).collect()
    }

    /// Whether restoring the exported record of an entry repeats its act.
    fn is_repeated(&self, entry: &Entry, act: Act) -> bool {
        match entry.payload.operation() {
            // A link outlasts its channels.
            Some(Operation::CreateInvitationLink(_)) => true,
            _ if self.channels.is_deleted_channel(act.channel) => false,
            // A backup lacks the tokens that have ended, but has the hooks of its channels.
            Some(Operation::RevokeToken(_)) => act.channel != 0,
            // Whether it was a change depends on the earlier address, which it has erased.
            Some(Operation::SsoEmail(_)) => act.action != AuditAction::ChangeAddress,
            Some(Operation::SetPassword(set)) => set.hash.as_ref().is_some_and(|it| it.as_str().is_some()),
            Some(Operation::Ban(Ban { channel: None, .. })) => {
                self.administration.is_binding_expulsion(entry.index)
            }
            _ => true,
        }
    }

    fn past_act(&self, entry: &Entry, act: Act) -> Entry {
        let (source, actor) = actor_of(act, entry);
        let details = details_of(act, entry);
        let (time, clock) =
            if is_import(act, entry) { (entry.time, entry.lamport) } else { entry.first_written() };
        let number = match (entry.payload.operation(), &entry.request_id) {
            (Some(Operation::PastAct(earlier)), _) => earlier.0.number,
            // JSON has 53 bits for a number.
            (_, Some(RequestId::Client(id))) if clock.get() == 0 => {
                Record::import_id(id).map_or(0, |id| id as u64 >> 11)
            }
            _ => 0,
        };
        let is_deleted = self.channels.is_deleted_channel(act.channel);
        let fields = PastActFields {
            action: act.action.as_str().to_owned(),
            number,
            source,
            user: administration::user_of_act(self, act).map(NameRef::ById),
            other: details.other.map(NameRef::ById),
            channel: (act.channel != 0 && !is_deleted).then_some(NameRef::ById(act.channel)),
            deleted_channel: self.apps.lasting_id(NameKind::Channel, act.channel).filter(|_| is_deleted),
            was_private: act.is_private,
            id: details.created.or(details.revoked),
            days: details.days,
            until: details.until.filter(|_| details.remove != Some(true)),
            place: details.place,
            export: details.export.map(Into::into),
            server: details.server,
            version: details.version,
            invitee: invitations::open_invitee(self, entry.index),
        };
        let author = actor.unwrap_or(OPERATOR);
        Entry { time, lamport: clock, ..supplement(entry, author, PastAct(Box::new(fields)).into()) }
    }

    /// A record without people shows an import that the chat lacks nothing. No backup holds it.
    fn past_calls(&self, entry: &Entry, calls: &Calls) -> Option<Vec<Entry>> {
        let mut operation = entry.payload.operation()?.clone();
        let mentions = operation.handler_mut().mentions_mut()?.1;
        let mentioned: Vec<_> = mentions.0.iter().map(|name| name.id(0)).collect();
        let lacks_handle = mentioned.iter().any(|name| {
            self.handles
                .channel_of_former_handle(*name)
                .is_some_and(|channel| self.channels.is_deleted_channel(channel))
        });
        // The import that has brought the entry may have stopped before its supplement.
        if calls.kind == UnnamedCall::Handle && entry.payload.is_imported() && !lacks_handle {
            return None;
        }
        let is_lost = |(user, call): &&(Index, Call)| {
            let is_unnamed = call.named_at().is_none() || lacks_handle && !mentioned.contains(user);
            is_unnamed && self.accounts.user_names().is_listed(*user)
        };
        let users: Vec<_> =
            calls.users.iter().filter(is_lost).map(|(user, _)| NameRef::ById(*user)).collect();
        let (target, thread) = message_of(entry)?;
        let (channel, dst) = match operation.handler().conversation()? {
            ConversationRef::Channel(channel) => (Some(NameRef::ById(channel.id(entry.index))), None),
            ConversationRef::User(dst) => (None, Some(NameRef::ById(dst.id(entry.index)))),
        };
        let empty =
            PastCalls { target, called_at: entry.index, thread, channel, dst, ..PastCalls::default() };
        let parts = users.chunks(PastCalls::MAX_USERS).chain(users.is_empty().then_some(&[][..]));
        let parts = (0..).zip(parts).map(|(number, users)| {
            let part = PastCalls { users: users.to_vec(), number, ..empty.clone() };
            supplement(entry, entry.author.id(entry.index), part.into())
        });
        Some(parts.collect())
    }
}

fn supplement(entry: &Entry, author: Index, operation: Operation) -> Entry {
    let (time, lamport) = entry.first_written();
    Entry {
        index: entry.index,
        epoch: entry.epoch,
        lamport,
        time,
        author: NameRef::ById(author),
        is_authenticated: false,
        request_id: None,
        payload: Payload::Chat(operation),
    }
}

/// The page of an export with these accepted entries. It is cut if it is too long for a reply.
pub fn export_page(
    chat: &ChatState,
    entries: &[Entry],
    found: &Supplements,
    more: bool,
    upto: Index,
) -> ExportPage {
    let mut page = ExportPage { more, upto, ..ExportPage::default() };
    let mut bytes = 0;
    for entry in entries {
        let own = chat.exported(entry);
        let mut others = chat.supplements(entry, own.is_some(), found);
        others.extend(own.is_none().then(|| chat.remnant(entry)).flatten());
        let size: usize = own.iter().chain(&others).map(|(record, _)| size_bound(record)).sum();
        if bytes > 0 && bytes + size > PAGE_BYTES {
            (page.more, page.upto) = (true, entry.index - 1);
            break;
        }
        bytes += size;
        page.remnants.append(&mut others);
        if let Some((record, provenance)) = own {
            page.entries.push(record);
            page.provenance.push(provenance);
        }
    }
    page
}
