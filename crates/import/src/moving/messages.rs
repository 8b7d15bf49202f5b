//! Sends the messages that the chat lacks, with their reactions and pins.

use std::ops::ControlFlow;
use std::sync::mpsc;
use std::thread;

use papo_import_formats::records::{Account, Destination, Records, Translator};
use papo_import_formats::{ConversationId, MessageId, Naming, Notes, Role};
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::DeleteMessage;
use papo_protocol::wire::reply::Reason;
use papo_protocol::{Operation, Refusal};
use papo_service::Failure;
use papo_service::stage::Stage;

use super::conversations::Place;
use super::people::People;
use super::report::Kind;
use super::writer::waiting;
use super::{Job, Run};
use crate::here::{Found, User};
use crate::id::Id;
use crate::scratch::hash;
use crate::send::{Follows, Import, Order, Outbox, Waiting};
use crate::stopped;

/// How many messages are prepared while a batch is on its way.
const AHEAD: usize = 512;
const DAY_NANOS: i64 = 86_400_000_000_000;

/// See [`Id::key`].
type Key = [u8; 24];

/// A message, a reaction or a pin.
struct Item {
    waiting: Waiting,
    note: Note,
}

struct Note {
    conversation: ConversationId,
    /// What the record counts as; nothing for the further parts of a split message.
    kind: Option<Kind>,
    /// The message that it refers to.
    target: Option<Key>,
}

impl Item {
    fn key(&self) -> Key {
        key(self.waiting.id, self.waiting.import.time)
    }

    /// Only the messages of a conversation keep their order.
    fn queue_in(self, outbox: &mut Outbox<Note>) {
        let conversation = self.waiting.import.operation.text().map(|_| hash(self.note.conversation));
        let order = Order {
            number: hash(self.key()),
            references: self.note.target.into_iter().map(hash).collect(),
            follows: Follows::Keys(conversation.into_iter().collect()),
        };
        outbox.push(self.waiting, order, self.note);
    }
}

/// A message of the export.
struct Prepared {
    id: Id,
    time: WallTime,
    conversation: ConversationId,
    root: Option<Key>,
    /// `None` if its author or its conversation was deleted here.
    records: Option<Records>,
    /// Whether it stands in for a deleted message, and so counts as none.
    is_deleted: bool,
}

impl Job {
    /// Reads and translates all messages, until nobody takes them any more.
    fn prepare(
        &self,
        people: &People,
        others: &[Account],
        places: &[Option<Place>],
        to: &mpsc::SyncSender<Prepared>,
    ) -> Result<Notes, papo_import_formats::Error> {
        let conversations = &self.export.contents.conversations;
        let accounts: Vec<_> = people.iter().map(|it| Some(it.as_ref()?.account.clone())).collect();
        let names = accounts.iter().map(|it| it.as_ref().map_or(Name::DELETED_USER, |it| &it.name.display));
        let channels = places.iter().zip(conversations).map(|(place, source)| match place {
            Some(Place { destination: Destination::Channel { name, .. }, .. }) => name.display.clone(),
            _ => source.name.clone(),
        });
        let naming = Naming { people: names.map(str::to_owned).collect(), conversations: channels.collect() };
        let (translator, mut notes, mut own) = (
            Translator::new(&self.export.contents.people, &accounts, others),
            Notes::default(),
            Notes::default(),
        );
        self.export.each_message(&naming, &mut notes, &mut |mut message| {
            let conversation = message.conversation;
            let id = |it: &MessageId| self.message_id(&conversations[conversation].key, it);
            let place = places[conversation].as_ref();
            let records = place.and_then(|it| translator.translate(&mut message, &it.destination, &mut own));
            let root = message.root.map(|root| key(id(&root), root.time));
            let prepared = Prepared {
                id: id(&message.id),
                time: message.id.time,
                conversation,
                root,
                records,
                is_deleted: message.is_deleted,
            };
            if to.send(prepared).is_ok() { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
        })?;
        notes.merge(own);
        Ok(notes)
    }
}

fn key(id: Id, time: WallTime) -> Key {
    id.key(time, id.clock())
}

impl Run<'_> {
    pub(super) fn import_messages(
        &mut self,
        people: &People,
        places: &[Option<Place>],
    ) -> Result<(), Failure> {
        let (job, mut outbox) = (self.job, Outbox::new(usize::MAX));
        let what = if job.is_check { "checking" } else { "importing" };
        let mut stage = Stage::new(what, "messages").with_total(job.export.contents.messages);
        let others = &self.accounts_here();
        thread::scope(|scope| {
            let (to, prepared) = mpsc::sync_channel(AHEAD);
            let reader = scope.spawn(move || job.prepare(people, others, places, &to));
            let mut deletions = Vec::new();
            for message in prepared {
                stage.advance();
                if message.is_deleted {
                    deletions.extend(self.queue_stand_in(message, places, &mut outbox)?);
                    continue;
                }
                let has_uploaded = self.queue(message, places, &mut outbox)?;
                // An upload expires if no message takes it.
                while let Some(batch) = if has_uploaded { outbox.pop() } else { outbox.pop_if_full() } {
                    self.send_batch(batch, places)?;
                }
            }
            let notes = reader.join().expect("it does not panic");
            self.report.notes.merge(notes.map_err(|error| stopped("export", &error))?);
            self.send_all(&mut outbox, places)?;
            for deletion in deletions {
                deletion.queue_in(&mut outbox);
            }
            self.send_all(&mut outbox, places)
        })
    }

    fn accounts_here(&self) -> Vec<Account> {
        let account = |(key, user): (&String, &User)| Account {
            name: Name { display: user.name.clone(), key: key.clone() },
            role: if user.is_guest == Some(true) { Role::Guest } else { Role::Member },
        };
        self.here.users.iter().filter(|(_, user)| !user.is_handle).map(account).collect()
    }

    fn send_all(&mut self, outbox: &mut Outbox<Note>, places: &[Option<Place>]) -> Result<(), Failure> {
        while let Some(batch) = outbox.pop() {
            self.send_batch(batch, places)?;
        }
        Ok(())
    }

    /// Queues the stand-in for a deleted root. Returns its deletion, which must wait for the replies.
    fn queue_stand_in(
        &mut self,
        message: Prepared,
        places: &[Option<Place>],
        outbox: &mut Outbox<Note>,
    ) -> Result<Option<Item>, Failure> {
        let Prepared { id, time, conversation, records, .. } = message;
        self.report.expected -= 1;
        let found = self.here.records.get(&key(id, time))?;
        let records = records.filter(|_| found.is_none_or(|found| !found.is_erased));
        let (Some(mut records), Some(place)) = (records, &places[conversation]) else { return Ok(None) };
        let item = |id: Id, operation, target| {
            let import = Import { author: Some(records.author.clone()), operation, time, clock: id.clock() };
            Item { waiting: waiting(id, import), note: Note { conversation, kind: None, target } }
        };
        if found.is_none() {
            item(id, records.parts.swap_remove(0).0, None).queue_in(outbox);
        }
        let keys = place.destination.keys(&records.author);
        let deletion = keys.map(|(channel, dst)| DeleteMessage { channel, dst, ..DeleteMessage::new(0) });
        Ok(deletion.map(|deletion| item(id.child("deletion"), deletion.into(), Some(key(id, time)))))
    }

    /// Queues what is missing of a message. Returns whether files were uploaded for it.
    fn queue(
        &mut self,
        message: Prepared,
        places: &[Option<Place>],
        outbox: &mut Outbox<Note>,
    ) -> Result<bool, Failure> {
        let Prepared { id, time, conversation, root, records, .. } = message;
        let kind = if root.is_some() { Kind::Replies } else { Kind::Messages };
        let first = self.here.records.get(&key(id, time))?;
        self.report.has_messages[conversation] |= first.is_some();
        let is_deleted = |place: &Place| first.is_none() && time < place.deleted_before;
        let records = records.filter(|_| !places[conversation].as_ref().is_some_and(is_deleted));
        match first {
            Some(found) if found.is_erased => {
                self.report.omit(Some(kind), "messages that were deleted or have expired here", "");
                return Ok(false);
            }
            Some(found) => {
                self.report.count(kind, found.index);
                if records.is_none() {
                    let what = "messages of deleted accounts that get no further reactions, pins or files";
                    self.report.notes.left_out.add(what, "");
                }
            }
            None if records.is_none() => {
                self.report.omit(Some(kind), "messages of accounts or channels that were deleted here", "");
            }
            None => {}
        }
        let (Some(records), Some(place)) = (records, &places[conversation]) else { return Ok(false) };
        let item = |id: Id, author: &Name, operation: Operation, kind, target| {
            let import = Import { author: Some(author.clone()), operation, time, clock: id.clock() };
            Item { waiting: waiting(id, import), note: Note { conversation, kind, target } }
        };
        let age = || papo_service::wall_time().nanos_after(time) / DAY_NANOS;
        let is_doomed = place.retention_days.is_some_and(|days| age() >= days.into());
        if first.is_none() {
            self.warn_of(place, is_doomed, root.is_none() && time < place.timeline.newest);
        }
        let (mut has_uploaded, mut is_open) = (false, true);
        for (number, (operation, files)) in records.parts.into_iter().enumerate() {
            let part = if number == 0 { id } else { id.child(number) };
            let mut item = item(part, &records.author, operation, (number == 0).then_some(kind), root);
            let found = if number == 0 { first } else { self.here.records.get(&item.key())? };
            if let Some(found) = found {
                // Unless a run has stopped just here, a further part comes from an edit in the other chat.
                is_open = found.index == place.timeline.last_imported;
                if !found.is_erased && !is_doomed {
                    self.attach_missing(id, &files, &records.author, found.index, place)?;
                }
            } else if is_open {
                if self.is_overruled(&item, place)? {
                    return Ok(has_uploaded);
                }
                has_uploaded |= self.add_files(id, &files, &mut item.waiting.import, is_doomed)?;
                self.redirect_links(&mut item.waiting.import.operation, places, || {
                    place.destination.label()
                })?;
                item.queue_in(outbox);
            } else {
                let what = "further parts of messages that have grown since an earlier import";
                self.report.omit(None, what, &place.destination.label());
            }
        }
        let (people, target) = (&self.job.export.contents.people, Some(key(id, time)));
        let reactions = records.reactions.into_iter().map(|(person, author, react)| {
            let id = id.child((&people[person].key, &react.emoji));
            item(id, &author, react.into(), Some(Kind::Reactions), target)
        });
        let pin = records
            .pin
            .map(|pin| item(id.child("pin"), &records.author, pin.into(), Some(Kind::Pins), target));
        for item in reactions.chain(pin) {
            self.report.expected += 1;
            let found = if first.is_some() { self.here.records.get(&item.key())? } else { None };
            match found.zip(item.note.kind) {
                Some((found, kind)) => self.report.count(kind, found.index),
                None => item.queue_in(outbox),
            }
        }
        Ok(has_uploaded)
    }

    fn is_overruled(&mut self, item: &Item, place: &Place) -> Result<bool, Failure> {
        let Some(thing) = self.here.objection(&item.waiting.import)? else { return Ok(false) };
        let what = format!("records that a newer decision here overrules ({})", thing.conflict_key);
        self.report.omit(item.note.kind, &what, &place.destination.label());
        Ok(true)
    }

    fn warn_of(&mut self, place: &Place, is_doomed: bool, is_late: bool) {
        if is_doomed {
            let what =
                "messages that retention will erase for good as soon as they arrive (see `papo retention`)";
            self.report.warnings.add(what, &place.destination.label());
        }
        if is_late {
            self.report.late.insert(place.destination.label());
        }
    }

    fn send_batch(
        &mut self,
        (batch, notes): (Vec<Waiting>, Vec<Note>),
        places: &[Option<Place>],
    ) -> Result<(), Failure> {
        let (mut group, mut rest) = (Vec::new(), Vec::new());
        for (waiting, note) in batch.into_iter().zip(notes) {
            let mut item = Item { waiting, note };
            let place = places[item.note.conversation].as_ref().expect("it was queued");
            if self.resolve(&mut item, place)? {
                rest.push((item.key(), item.note, place));
                group.push(item.waiting);
            }
        }
        for ((sent, waiting), (key, note, place)) in
            self.writer.send(&group)?.into_iter().zip(&group).zip(rest)
        {
            match sent {
                Ok(index) => {
                    if let Some(extensions) = waiting.import.operation.extensions() {
                        let is_reply = extensions.reply_to.is_some();
                        self.here.records.remember(&key, Found { index, is_reply, ..Found::default() })?;
                    }
                    self.report.has_messages[note.conversation] = true;
                    note.kind.into_iter().for_each(|kind| self.report.count(kind, index));
                }
                Err(refused) if concerns_one_record(refused.reason) => {
                    let what = format!("records that the chat has refused ({refused})");
                    self.report.omit(note.kind, &what, &place.destination.label());
                }
                Err(refused) => return Err(stopped(place.destination.label(), &refused)),
            }
        }
        Ok(())
    }

    /// Sets the index of the message that a record refers to. Returns whether the record is still to be sent.
    fn resolve(&mut self, item: &mut Item, place: &Place) -> Result<bool, Failure> {
        let Some(target) = item.note.target else { return Ok(true) };
        let found = self.here.records.get(&target)?.filter(|it| !it.is_erased && it.index >= place.since);
        let operation = &mut item.waiting.import.operation;
        if let Some(extensions) = operation.extensions_mut() {
            extensions.reply_to = found.filter(|root| !root.is_reply).map(|root| root.index);
            if extensions.reply_to.is_none() {
                // The chat may remember that it has refused this id as a reply.
                (extensions.also_to_channel, item.waiting.original.deletion) = (false, Some(Index::MIN));
                let what = "replies that stand by themselves, because the start of their thread is missing";
                self.report.notes.changed.add(what, &place.destination.label());
            }
        } else if let Some(found) = found {
            operation.handler_mut().references_mut().into_iter().for_each(|index| *index = found.index);
            // Nobody has decided anything about a message that has just arrived.
            return Ok(found.index > self.here.last || !self.is_overruled(item, place)?);
        } else {
            let what = "reactions and pins whose message is not in the same conversation here";
            self.report.omit(item.note.kind, what, &place.destination.label());
            return Ok(false);
        }
        Ok(true)
    }
}

/// Whether the record is odd, or refers to something that was deleted a moment ago.
const fn concerns_one_record(reason: Reason) -> bool {
    use Refusal::{NoSuchChannel, NoSuchMessage, NoSuchRecipient, NoSuchUser};
    matches!(
        reason,
        Reason::BadRequest | Reason::Refused(NoSuchChannel | NoSuchMessage | NoSuchRecipient | NoSuchUser)
    )
}
