//! What a message must have to be found.

use std::ops::{Not, Range};

use papo_protocol::Timeline;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::search::Phrase;

use crate::search::Facet;
use crate::views::{List, Rows};

/// A query with ids instead of names. A message must meet all of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Criteria {
    /// What was asked for.
    pub conditions: Vec<Condition>,
    /// What the asker may read.
    pub scope: Scope,
    /// The pinned messages of the scope, ascending, once they are read for [`Condition::Pinned`].
    pub pins: Vec<Index>,
}

/// Something that is true of a message, or not.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Condition {
    /// It occurs in its text, or in the name or the text of one of its files.
    Phrase(Phrase),
    /// These characters occur in its text, in lower case and without quotes, and no letter comes before them.
    Verbatim(String),
    /// One of them wrote it. They are ascending.
    From(Vec<Index>),
    /// Where it is.
    In(Scope),
    /// When it was first written.
    During(Range<WallTime>),
    /// What else it has.
    Has(Facet),
    /// It has this reaction in any skin tone, or any reaction.
    Reaction(Option<String>),
    /// It is pinned.
    Pinned,
    /// It is one of these messages, which are ascending.
    Among(Vec<Index>),
    /// Each of these is true.
    All(Vec<Self>),
    /// At least one of these is true.
    Any(Vec<Self>),
    /// This is false.
    Not(Box<Self>),
}

impl Condition {
    /// At least one of the items. A single one stands for itself.
    pub(super) fn any<T>(items: impl IntoIterator<Item = T>, each: impl Fn(T) -> Self) -> Self {
        let any: Vec<_> = items.into_iter().map(each).collect();
        <[Self; 1]>::try_from(any).map_or_else(Self::Any, |[only]| only)
    }

    /// All phrases in it.
    pub(super) fn phrases(&self) -> Vec<&Phrase> {
        match self {
            Self::Phrase(phrase) => vec![phrase],
            Self::All(inner) | Self::Any(inner) => inner.iter().flat_map(Self::phrases).collect(),
            Self::Not(inner) => inner.phrases(),
            _ => Vec::new(),
        }
    }

    fn needs_pins(&self) -> bool {
        match self {
            Self::All(inner) | Self::Any(inner) => inner.iter().any(Self::needs_pins),
            Self::Not(inner) => inner.needs_pins(),
            other => *other == Self::Pinned,
        }
    }
}

impl Not for Condition {
    type Output = Self;

    fn not(self) -> Self {
        Self::Not(Box::new(self))
    }
}

/// The conversations that are searched.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scope {
    /// Who searches.
    pub reader: Index,
    /// Channels that the reader may read, ascending.
    pub channels: Vec<Index>,
    /// The other people of the reader's private conversations; `None` for everybody.
    pub partners: Option<Vec<Index>>,
}

impl Scope {
    pub(super) fn new(reader: Index, mut channels: Vec<Index>, partners: Option<Vec<Index>>) -> Self {
        channels.sort_unstable();
        Self { reader, channels, partners }
    }

    /// Whether that conversation is searched.
    pub fn includes(&self, timeline: Timeline) -> bool {
        match timeline {
            Timeline::Channel(channel) => self.channels.binary_search(&channel).is_ok(),
            Timeline::Pair(reader, other) | Timeline::Pair(other, reader) if reader == self.reader => {
                self.partners.as_ref().is_none_or(|partners| partners.contains(&other))
            }
            Timeline::Pair(..) | Timeline::Inbox(_) => false,
        }
    }
}

impl Criteria {
    pub(super) fn read_pins(&mut self, rows: &dyn Rows) {
        if self.conditions.iter().any(Condition::needs_pins) {
            let Scope { reader, channels, .. } = &self.scope;
            let pairs =
                rows.all(List::Partners(*reader)).into_iter().map(|row| Timeline::pair(*reader, row.index));
            let timelines = channels.iter().copied().map(Timeline::Channel).chain(pairs);
            self.pins = timelines.flat_map(|it| rows.all(List::Pins(it))).map(|row| row.index).collect();
            self.pins.sort_unstable();
        }
    }
}
