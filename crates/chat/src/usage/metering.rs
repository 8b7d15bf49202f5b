//! Counts what an entry has added, and gives back what it has erased.

use papo_protocol::Operation;
use papo_protocol::codec::encode_body;
use papo_protocol::log::{Entry, ErasableData, Index, RequestId};
use papo_protocol::operation::{ConversationRef, Footprint, Holding};

use super::clearing::Deletion;
use super::payers::payer_of;
use super::{Usage, Writers};
use crate::operation::ApplyContext;
use crate::views::Change;
use crate::{ChatState, ViewUpdate};

/// About what an entry takes of a disk with a short text and its rows in the views. It is the same for all, because a replay lacks
/// erased texts.
const ENTRY_BYTES: u64 = 512;
/// What the log takes for an entry besides its body.
const ROW_BYTES: u64 = 64;
/// About what the views take for each person whom a message mentions.
const MENTION_BYTES: u64 = 128;
/// Deleting a shorter text frees less than the deletion takes, so it is not worth remembering who wrote it.
const LONG_TEXT_BYTES: u64 = 512;
/// About what a setting or an id takes that stays in memory.
const RESIDUE_BYTES: u64 = 32;

/// The payer and the size of an entry that counts as disk, in the one number that [`Revisions`](super::Revisions) has for it.
#[derive(Clone, Copy)]
struct LongText(u64);

impl LongText {
    const UNIT: u64 = 128;
    const SIZE_BITS: u32 = 14;
    const MOST_UNITS: u64 = (1 << Self::SIZE_BITS) - 1;

    fn new(payer: Index, bytes: u64) -> Self {
        Self(payer << Self::SIZE_BITS | bytes.div_ceil(Self::UNIT).min(Self::MOST_UNITS))
    }

    const fn payer(self) -> Index {
        self.0 >> Self::SIZE_BITS
    }

    const fn bytes(self) -> u64 {
        (self.0 & Self::MOST_UNITS) * Self::UNIT
    }
}

/// What the texts or the chunk of an operation take of a disk, if that is so much that erasing them gives room back.
pub(super) fn erasable_bytes(chat: &ChatState, operation: &Operation) -> Option<u64> {
    let bytes = match operation {
        Operation::UploadChunk(chunk) if chat.files.is_in_bucket(chunk.file) => return None,
        Operation::UploadChunk(chunk) => u64::from(chunk.len),
        // The search index has the words once more.
        _ => 2 * long_text_bytes(operation),
    };
    (bytes >= LONG_TEXT_BYTES).then_some(bytes)
}

/// The length of an operation's texts, or 0 if they are short.
pub(super) fn long_text_bytes(operation: &Operation) -> u64 {
    Some(operation.text_bytes() as u64).filter(|length| *length >= LONG_TEXT_BYTES).unwrap_or(0)
}

/// The memory that single messages take. [`note_in_usage`] needs its value from before the entry.
pub(crate) fn memory_of_messages(chat: &ChatState) -> u64 {
    chat.messages.memory() + chat.previews.memory() + chat.programs.hooks.memory()
}

/// Counts an entry that was just applied. `update` is `None` if it has changed nothing.
pub(crate) fn note_in_usage(
    chat: &mut ChatState,
    entry: &Entry,
    update: Option<&ViewUpdate>,
    memory_before: u64,
) {
    if let Some(operation) = entry.payload.operation() {
        let context = chat.cluster.context_of(entry);
        let is_accepted = update.is_some();
        // Clearing up after somebody must not use up the allowance of those in whose name it is done. Each login lists a device.
        let is_upkeep = matches!(entry.request_id, Some(RequestId::Operator(_)))
            && operation.footprint() == Footprint::Rescue
            && !matches!(operation, Operation::ListDevice(_));
        // A refused deletion is not tried again.
        if is_upkeep && let Some(deletion) = Deletion::of(operation) {
            chat.usage.clearing.remove(&deletion);
        }
        if let Some(payer) = payer_of(chat, context.author, context.is_authenticated, operation) {
            // Whether an account has totals must not depend on a text.
            chat.usage.totals_mut(payer);
            if is_accepted && let Some(bytes) = erasable_bytes(chat, operation) {
                chat.usage.hold_text(entry.index, LongText::new(payer, bytes));
            }
            if let Some(update) = update {
                note_holdings(chat, payer, operation, context, update);
                note_writer(chat, payer, operation, context);
            }
            if !context.is_imported && !is_upkeep {
                let residue = memory_of_messages(chat).saturating_sub(memory_before)
                    + if is_accepted { residue_of(operation) } else { 0 };
                let totals = chat.usage.totals_mut(payer);
                totals.log.add(entry.time, lasting_bytes(entry, operation));
                totals.texts.add(entry.time, long_text_bytes(operation));
                totals.residue.add(entry.time, residue);
                totals.requests.add(entry.time, 1);
            }
        } else if let (Operation::CreateHook(hook), true) = (operation, is_accepted) {
            chat.usage.spare((hook.name.id(entry.index), Holding::Hook));
        }
        if let (Operation::DeleteMessages(deletion), true) = (operation, is_accepted) {
            chat.usage.forgive_writes(deletion.user.id(entry.index));
        }
    }
    if let Some(update) = update {
        chat.usage.give_back(update);
    }
}

/// What an entry takes of a disk for good.
fn lasting_bytes(entry: &Entry, operation: &Operation) -> u64 {
    let mentions = match operation {
        Operation::EditMessage(edit) => Some(&edit.mentions),
        _ => operation.extensions().map(|extensions| &extensions.mentions),
    };
    if let Some(mentions) = mentions {
        return ENTRY_BYTES + mentions.0.len() as u64 * MENTION_BYTES;
    }
    // Deleting gives texts and the bytes of files back.
    let (mut rest, mut body) = (entry.clone(), Vec::new());
    rest.take_plaintexts();
    encode_body(&rest, &mut body);
    let row = ROW_BYTES + body.len() as u64;
    // Other people's messages make a bot write these, and they have no rows in the views.
    if matches!(operation, Operation::Heard(_)) { row } else { row.max(ENTRY_BYTES) }
}

/// What an operation may leave in memory that no deletion gives back, besides the [memory of messages](memory_of_messages).
fn residue_of(operation: &Operation) -> u64 {
    match operation {
        Operation::UploadChunk(_)
        | Operation::Heard(_)
        | Operation::Acknowledge(_)
        | Operation::AnswerInteraction(_)
        | Operation::ShowView(_)
        | Operation::Report(_)
        | Operation::TestPush(_) => 0,
        _ if operation.text().is_some() || operation.handler().target_entry().is_some() => 0,
        Operation::SetAnnouncements(posters) => RESIDUE_BYTES * (1 + posters.users.len() as u64),
        _ => RESIDUE_BYTES,
    }
}

/// About what a holding takes of the memory.
fn bytes_of(holding: Holding, operation: &Operation) -> u32 {
    let texts = || operation.text_bytes() as u32;
    match holding {
        Holding::Channel | Holding::Title | Holding::Hook | Holding::Handle => 1024,
        // Like a person, it can save messages and arrange conversations up to fixed limits.
        Holding::Bot => 32 << 10,
        Holding::File => 384 + texts(),
        Holding::Command | Holding::Emoji | Holding::Text => 256 + texts(),
        Holding::Member | Holding::Reference => 256,
    }
}

fn note_holdings(
    chat: &mut ChatState,
    payer: Index,
    operation: &Operation,
    context: ApplyContext,
    update: &ViewUpdate,
) {
    let ChatState { usage, accounts, channels, .. } = chat;
    let index = context.index;
    // A person's own memberships are limited by the number of channels, and administrators fill channels with everybody.
    let pays_for_members = !accounts.is_admin(payer) && !context.is_imported;
    match operation {
        Operation::InviteToChannel(invite) if pays_for_members => {
            usage.hold_member(payer, invite.channel.id(index), invite.user.id(index));
        }
        Operation::Join(join) if pays_for_members && accounts.is_bot(context.author) => {
            usage.hold_member(payer, join.channel.id(index), context.author);
        }
        Operation::CreateGroup(group) if pays_for_members && channels.channel_names().has(index) => {
            group.users.iter().for_each(|user| usage.hold_member(payer, index, user.id(index)));
        }
        Operation::TieGroup(_) | Operation::SetGroupMember(_) if pays_for_members => {
            for change in &update.changes {
                if let Change::Joined { user, channel } = *change {
                    usage.hold_member(payer, channel, user);
                }
            }
        }
        // A person may take the name of hooks that have ended.
        Operation::Login(_) if accounts.is_person(context.author) => {
            usage.spare((context.author, Holding::Hook));
            usage.release((context.author, Holding::Hook));
        }
        _ => {}
    }
    let Footprint::Holds(holding) = operation.footprint() else { return };
    let id = match (holding, operation) {
        (_, Operation::CreateBot(bot)) => Some(bot.name.id(index)),
        (_, Operation::CreateHook(hook)) => {
            // Its name outlasts its token.
            usage.hold(payer, (index, Holding::Reference), bytes_of(Holding::Reference, operation));
            Some(hook.name.id(index))
        }
        // A backup has no text of one that was sent or withdrawn, and nothing would release it.
        (_, Operation::ScheduleMessage(schedule)) => schedule.0.message.as_ref().map(|_| index),
        // These are also accepted if the name was there before.
        (Holding::Channel | Holding::Title, _) => channels.channel_names().has(index).then_some(index),
        (Holding::Handle, _) => accounts.is_handle(index).then_some(index),
        (Holding::Member, _) => None,
        _ => Some(index),
    };
    let Some(id) = id else { return };
    // A name for which nobody has paid so far may have the messages of an operator's hook, or of an old client.
    let has_history = id != index && !usage.holdings.contains_key(&(id, holding));
    usage.hold(payer, (id, holding), bytes_of(holding, operation));
    if has_history {
        usage.spare((id, holding));
    }
}

/// Notes who uses a channel, a bot or the name of a hook, because clearing spares what others use.
fn note_writer(chat: &mut ChatState, payer: Index, operation: &Operation, context: ApplyContext) {
    let usage = &mut chat.usage;
    if let Operation::CreateHook(hook) = operation {
        usage.note_use((hook.name.id(context.index), Holding::Hook), payer, Writers::Nobody);
    }
    if operation.text().is_none() {
        return;
    }
    if let Some(ConversationRef::Channel(channel)) = operation.handler().conversation() {
        usage.note_use((channel.id(context.index), Holding::Channel), payer, Writers::Payer);
    }
    if chat.accounts.is_bot(context.author) {
        let kind = if chat.accounts.is_hook(context.author) { Holding::Hook } else { Holding::Bot };
        usage.note_use((context.author, kind), payer, Writers::Payer);
    }
}

impl Usage {
    /// `own` is what the use means if `user` pays for the holding.
    fn note_use(&mut self, key: (Index, Holding), user: Index, own: Writers) {
        match self.holdings.get_mut(&key) {
            Some(held) if held.payer == user => held.writers = held.writers.max(own),
            Some(_) => self.spare(key),
            None => {}
        }
    }

    /// Keeps a holding from being cleared away, even if that has begun.
    fn spare(&mut self, key @ (id, holding): (Index, Holding)) {
        let Some(held) = self.holdings.get_mut(&key) else { return };
        held.writers = Writers::Others;
        // The deletion of a channel may be in the log already. It stays listed, so that it is refused.
        if holding != Holding::Channel {
            self.clearing.remove(&Deletion::Messages(id));
            self.clearing.remove(&Deletion::Account(id));
        }
    }

    fn hold_text(&mut self, entry: Index, text: LongText) {
        self.long_texts.0.insert(entry, Some(text.0));
        let totals = self.totals_mut(text.payer());
        totals.disk += text.bytes();
        totals.long_texts += 1;
    }

    fn release_text(&mut self, entry: Index) {
        if let Some(text) = self.long_texts.0.get(entry).flatten().map(LongText) {
            self.long_texts.0.remove(entry);
            let totals = self.totals_mut(text.payer());
            totals.disk -= text.bytes();
            totals.long_texts -= 1;
        }
    }

    /// An administrator has undone what the account wrote. The ids of its requests still take memory.
    fn forgive_writes(&mut self, user: Index) {
        if let Some(totals) = self.totals.0.get_mut(&user) {
            (totals.log, totals.residue) = Default::default();
        }
    }

    fn give_back(&mut self, update: &ViewUpdate) {
        for erased in &update.erases {
            let ended: &[Holding] = match *erased {
                ErasableData::Text(entry) => {
                    self.release_text(entry);
                    &[Holding::Command, Holding::Emoji, Holding::File, Holding::Text, Holding::Reference]
                }
                ErasableData::Name(_) => &[Holding::Bot, Holding::Hook],
                ErasableData::ChannelName(_) => &[Holding::Channel, Holding::Title, Holding::Handle],
            };
            ended.iter().for_each(|holding| self.release((erased.index(), *holding)));
        }
        for change in &update.changes {
            if let Change::Left { user, channel, .. } | Change::Dropped { user, channel } = *change {
                self.release_member(channel, user);
            }
        }
    }
}
