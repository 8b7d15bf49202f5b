//! Sends records in their order, or only pretends to.

use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::ImportMark;
use papo_protocol::wire::reply::Reason;
use papo_protocol::{Operation, Reservation};
use papo_service::Failure;

use crate::chat::Chat;
use crate::here::Records;
use crate::id::Id;
use crate::input::files::{SourceLocation, Unit};
use crate::send::{Import, Original, Sender, Sent, Waiting, request, reservation_of};
use crate::stopped;

/// How many steps are sent together.
const STEPS: usize = 256;

pub(super) struct Writer<'a> {
    /// `None` in a check.
    pub(super) chat: Option<&'a mut dyn Chat>,
    sender: Sender,
    /// What other imports have brought since the chat was read.
    meanwhile: Records,
    /// The index of the last record that it has written.
    pub(super) last: Index,
    steps: Vec<Waiting>,
}

/// A record that is ready to be sent.
pub(super) fn waiting(id: Id, import: Import) -> Waiting {
    let place = SourceLocation { file: "export", unit: Unit::Entry, number: 0 };
    Waiting { place, id, import, original: Original::authenticated() }
}

/// What the operator does now, or somebody else.
pub(super) fn act(author: Option<&Name>, operation: impl Into<Operation>) -> Import {
    act_at(papo_service::wall_time(), author, operation)
}

pub(super) fn act_at(time: WallTime, author: Option<&Name>, operation: impl Into<Operation>) -> Import {
    Import { author: author.cloned(), operation: operation.into(), time, clock: Lamport::default() }
}

pub(super) fn mark(source: Id) -> ImportMark {
    ImportMark { source: source.to_string(), ..ImportMark::default() }
}

impl<'a> Writer<'a> {
    pub(super) fn new(chat: Option<&'a mut dyn Chat>, last: Index) -> Self {
        let mut sender = Sender::new(last);
        sender.stops_at_freed_name = true;
        Self { chat, sender, meanwhile: Records::default(), last, steps: Vec::new() }
    }

    /// Whether it has failed because a name may mean somebody else by now, or another import was quicker.
    pub(super) const fn is_outdated(&self) -> bool {
        self.sender.has_stopped
    }

    pub(super) fn send(&mut self, group: &[Waiting]) -> Result<Vec<Sent>, Failure> {
        let sent: Vec<Sent> = match &mut self.chat {
            Some(chat) => {
                let sent = self
                    .sender
                    .send(*chat, &mut self.meanwhile, group, |it| request(&it.import, it.id, &it.original))?;
                sent.into_iter().collect::<Result<_, _>>().map_err(|why| stopped("import", &why))?
            }
            None => (self.last + 1..).take(group.len()).map(Ok).collect(),
        };
        self.last = sent.iter().flatten().copied().fold(self.last, Index::max);
        Ok(sent)
    }

    /// Queues a record without which the import cannot go on. The log shows whether it is needed, so its id does not matter.
    pub(super) fn step(&mut self, import: Import) -> Result<(), Failure> {
        self.make(Id::random(), import)
    }

    /// The same for one that makes the account or the channel with this id.
    pub(super) fn make(&mut self, id: Id, import: Import) -> Result<(), Failure> {
        let mut step = waiting(id, import);
        if let Operation::CreateChannel(it) = &step.import.operation {
            // The chat may remember that it has refused this id for a name that was just taken.
            step.original.deletion = Some(Id::of(&it.channel.display()).clock().get());
        }
        self.steps.push(step);
        if self.steps.len() < STEPS { Ok(()) } else { self.flush() }
    }

    pub(super) fn flush(&mut self) -> Result<(), Failure> {
        let steps = std::mem::take(&mut self.steps);
        let mut sent = self.send(&steps)?.into_iter().zip(&steps);
        sent.try_for_each(|(sent, step)| {
            self.sender.has_stopped |= sent.as_ref().is_err_and(|refused| refused.reason == Reason::IdReused);
            sent.map(drop).map_err(|refused| stopped(step.import.operation.wire_name(), &refused))
        })
    }

    /// Keeps names from being registered. Fails if one just was, because making its account would take that over.
    pub(super) fn reserve(&mut self, names: &[&Name]) -> Result<(), Failure> {
        let Some(chat) = &mut self.chat else { return Ok(()) };
        let reservation = |name: &&Name| reservation_of(name, Reservation::Locked);
        for names in names.chunks(chat.in_flight()) {
            for (reply, name) in chat.replies(names.iter().map(reservation).collect()).into_iter().zip(names)
            {
                reply?.answer.map_err(|refused| stopped(&name.display, &refused))?;
            }
        }
        Ok(())
    }
}
