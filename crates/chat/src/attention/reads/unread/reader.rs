//! Finds what one user has not read.

use std::cell::OnceCell;
use std::collections::BTreeMap;

use papo_protocol::attention::reads::unread::MAX_LISTED;
use papo_protocol::log::Index;
use papo_protocol::operation::EVERYBODY;
use papo_protocol::query::{LateMention, Unread, UnreadConversation, UnreadMessage};
use papo_protocol::{ConversationId, Timeline};

use crate::views::following::crowded_threads;
use crate::views::rosters::Enrolment;
use crate::views::{ALL, Follower, List, Order, Place, Progress, Row, RowKind, Tables, scan_unhidden};

/// How many of the newest records of a conversation are looked at. Events and the asker's own messages are not
/// counted, so [`Unread::MAX_COUNT`] alone does not bound the work. Mentions are found beyond it too.
const MAX_ROWS: usize = 10_000;
pub(super) const MAX_COUNT: usize = Unread::MAX_COUNT as usize;

/// An unread message, and the entry by which it calls: itself, or the edit that added its mention.
pub(super) type Counted = (UnreadMessage, Index);

pub(crate) struct Reader<'a> {
    pub(in crate::attention) tables: &'a dyn Tables,
    pub(in crate::attention) user: Index,
    unsaved: BTreeMap<Place, Index>,
    pub(super) all_read: Index,
    /// The crowded threads that the user has followed, each after its channel, ascending.
    pub(in crate::attention) crowded: Vec<(Index, Index)>,
    /// The channels that the user has watched, each with their cursor.
    pub(in crate::attention) watched: BTreeMap<Index, Index>,
    /// The rosters that the user was ever on, each with its channel.
    pub(in crate::attention) rosters: Vec<Row>,
}

impl<'a> Reader<'a> {
    /// `unsaved` are the markers that the log may lack.
    pub(crate) fn new(tables: &'a dyn Tables, user: Index, unsaved: BTreeMap<Place, Index>) -> Self {
        Self {
            tables,
            user,
            unsaved,
            all_read: tables.get(List::AllRead, user).unwrap_or(0),
            crowded: crowded_threads(tables, user),
            rosters: tables.all(List::RostersOfUser(user)),
            watched: tables.all(List::Watched(user)).iter().map(|row| (row.index, row.value)).collect(),
        }
    }

    pub(in crate::attention) fn follower(&self, conversation: ConversationId, root: Index) -> Follower<'a> {
        Follower { rows: self.tables, user: self.user, conversation, root }
    }

    /// The roots of the crowded threads that the user has followed in a channel.
    pub(super) fn crowded_in(&self, channel: Index) -> impl Iterator<Item = Index> {
        let threads = &self.crowded[self.crowded.partition_point(|(its, _)| *its < channel)..];
        threads.iter().take_while(move |(its, _)| *its == channel).map(|(_, root)| *root)
    }

    /// The replies after `marker` that went to the conversation too, each with its root, if the user may share any.
    fn broadcasts(&self, timeline: Timeline, marker: Index) -> BTreeMap<Index, Index> {
        match timeline {
            Timeline::Channel(channel)
                if self.watched.contains_key(&channel) || self.crowded_in(channel).next().is_some() =>
            {
                let newer = marker + 1..=*ALL.end();
                let rows = self.tables.take(List::Broadcasts(channel), newer, Order::Descending, MAX_ROWS);
                rows.iter().map(|row| (row.index, row.value)).collect()
            }
            _ => BTreeMap::new(),
        }
    }

    /// These channels, then the user's private conversations.
    pub(crate) fn conversations(&self, channels: &[Index]) -> impl Iterator<Item = ConversationId> {
        let partners =
            self.tables.all(List::Partners(self.user)).into_iter().map(|row| ConversationId::User(row.index));
        channels.iter().copied().map(ConversationId::Channel).chain(partners)
    }

    pub(in crate::attention) fn progress(&self, place: Place, joined: Index) -> Progress {
        let unsaved = self.unsaved.get(&place).copied().unwrap_or(0);
        Progress::load(self.tables, self.user, place, unsaved.max(joined).max(self.all_read))
    }

    /// Returns the counts, and the messages that they count, ascending.
    pub(crate) fn count(&self, of: ConversationId) -> (UnreadConversation, Vec<Counted>) {
        let joined = Progress::joined(self.tables, self.user, of);
        let mut counts = UnreadConversation { joined, ..Default::default() };
        let mut counted = self.count_messages(of, &mut counts);
        counted.extend(self.count_replies(of, &mut counts));
        counted.sort_unstable();
        counts.newest =
            counted[counted.len().saturating_sub(MAX_LISTED)..].iter().map(|(it, _)| *it).collect();
        let late = counted.iter().filter(|(message, at)| message.index != *at);
        counts.late = late
            .map(|&(UnreadMessage { index, thread, .. }, at)| LateMention { at, index, thread })
            .collect();
        counts.late.sort_unstable();
        counts.late.truncate(MAX_LISTED);
        let chosen = self.tables.take(List::Choices(self.user, of), ALL, Order::Descending, MAX_LISTED);
        counts.chosen_threads = chosen.iter().rev().map(|row| row.index).collect();
        (counts, counted)
    }

    fn count_messages(&self, of: ConversationId, counts: &mut UnreadConversation) -> Vec<Counted> {
        let Self { tables, user, .. } = *self;
        let progress = self.progress((of, None), counts.joined);
        let ticked: BTreeMap<_, _> =
            tables.all(List::Ticked(user, of)).iter().map(|row| (row.index, row.value)).collect();
        let (unread, unscanned) = self.scan(Timeline::between(user, of), &progress, &ticked, counts);
        // Each with the entry that mentioned the user, if one did.
        let mut unread: BTreeMap<Index, Option<Index>> =
            unread.into_iter().map(|index| (index, None)).collect();
        let rosters = self.rosters.iter().filter(|row| ConversationId::Channel(row.value) == of);
        let rosters = rosters.map(|row| (row.index, Some(Enrolment::load(tables, user, row.index))));
        for (mentioned, enrolment) in [(user, None), (EVERYBODY, None)].into_iter().chain(rosters) {
            let (first, last) = enrolment.as_ref().map_or(ALL, Enrolment::extent).into_inner();
            let is_called = |message| enrolment.as_ref().is_none_or(|it| it.is_called_by(tables, message));
            let mentions = List::Mentions(mentioned, of);
            let newer = progress.upto() + 1
                ..=unread.last_key_value().map_or(0, |(last, _)| *last).max(unscanned).min(last);
            for row in tables.take(mentions, newer, Order::Descending, MAX_COUNT + ticked.len()) {
                let is_unread = unread.contains_key(&row.index)
                    || row.index <= unscanned && !ticked.contains_key(&row.index);
                if is_unread && row.value != user && is_called(row.index) {
                    unread.entry(row.index).or_default().get_or_insert(row.index);
                }
            }
            let (late, newer) = (List::LateMentions(mentioned, of), first.max(progress.marker + 1)..=last);
            for edit in tables.take(late, newer, Order::Ascending, MAX_COUNT + ticked.len()) {
                if ticked.get(&edit.value) < Some(&edit.index)
                    && tables.get(mentions, edit.value) != Some(user)
                    && is_called(edit.value)
                {
                    let at = unread.entry(edit.value).or_default();
                    *at = Some(edit.index).max(*at);
                }
            }
        }
        counts.unread = unread.len().min(MAX_COUNT) as u64;
        counts.mentions = unread.values().flatten().count().min(MAX_COUNT) as u64;
        counts.marked = progress.marked();
        let counted = |(index, at): (Index, Option<Index>)| {
            (UnreadMessage { index, thread: None, mention: at.is_some() }, at.unwrap_or(index))
        };
        unread.into_iter().map(counted).collect()
    }

    /// Goes back from the newest message to the marker, and sets `last` and `upto`. Messages that cannot be unread are skipped,
    /// and `upto` moves over those that no unread one precedes.
    ///
    /// Returns the unread messages, and the index up to which a limit kept it from looking, or 0.
    fn scan(
        &self,
        timeline: Timeline,
        progress: &Progress,
        ticked: &BTreeMap<Index, Index>,
        counts: &mut UnreadConversation,
    ) -> (Vec<Index>, Index) {
        let (marker, mut rows, mut end) = (progress.upto(), 0, Some(*ALL.end()));
        let (mut unread, mut unscanned) = (Vec::new(), 0);
        let broadcasts = OnceCell::new();
        let is_counted_in_thread = |message| {
            let root = broadcasts.get_or_init(|| self.broadcasts(timeline, marker)).get(&message);
            root.is_some_and(|root| {
                !progress.is_held(message)
                    && self.follower(timeline.seen_by(self.user), *root).shares(message)
            })
        };
        counts.upto = marker;
        while let Some(last) = end.take() {
            let mut untracked = None;
            scan_unhidden(self.tables, List::Timeline(timeline), 0..=last, Order::Descending, &mut |row| {
                rows += 1;
                if unread.len() == MAX_COUNT || rows > MAX_ROWS {
                    (unscanned, counts.upto) = (row.index, marker);
                    return false;
                }
                let RowKind::Message { author, is_tracked } = RowKind::of(row.value) else { return true };
                counts.last = counts.last.max(row.index);
                if row.index <= marker || !is_tracked && !progress.is_held(row.index) {
                    untracked = Some(row.index).filter(|index| *index > marker);
                    return false;
                }
                if (author != self.user || progress.is_target(row.index))
                    && !ticked.contains_key(&row.index)
                    && !is_counted_in_thread(row.index)
                {
                    unread.push(row.index);
                    counts.upto = marker;
                }
                true
            });
            if let Some(index) = untracked {
                counts.upto = counts.upto.max(index);
                let run = self.tables.first(List::Backfills(timeline), 0..=index, Order::Descending);
                // The older part of the run may be marked as unread.
                let held = Some(progress.marked()).filter(|marked| *marked < index);
                end = run.map(|run| run.index - 1).max(held);
            }
        }
        (unread, unscanned)
    }
}
