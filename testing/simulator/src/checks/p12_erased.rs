//! P12: erased texts and names are gone from the disks, and from answers.

use std::collections::BTreeMap;

use papo_protocol::log::{Entry, ErasableData, Index, NameRef, Payload};
use papo_protocol::operation::{ConversationRef, DeleteChannel, DeleteMessage, EditMessage};
use papo_protocol::{Operation, Outcome};

use super::{Check, broken};

const P: &str = "P12 erased";

/// What was erased, and by which entry.
#[derive(Clone, Debug, Default)]
pub struct Erased {
    by: BTreeMap<ErasableData, Index>,
    /// The accepted edits of each message.
    edits: BTreeMap<Index, Vec<Index>>,
    /// The accepted entries of each channel.
    channels: BTreeMap<Index, Vec<Index>>,
}

impl Erased {
    /// Records what an entry must erase. This does not ask the core, which could forget something.
    pub fn applied(&mut self, entry: &Entry, outcome: Outcome) {
        let (index, operation) = (entry.index, entry.payload.operation());
        if outcome != Outcome::Done {
            return self.discarded(index);
        }
        let with = |lists: &BTreeMap<Index, Vec<Index>>, first: &Index| {
            lists.get(first).into_iter().flatten().chain([first]).copied().collect::<Vec<_>>()
        };
        let (entries, what): (_, fn(Index) -> ErasableData) = match (&entry.payload, operation) {
            (_, Some(Operation::EditMessage(EditMessage { target, .. })))
            | (_, Some(Operation::DeleteMessage(DeleteMessage { target, .. }))) => {
                (with(&self.edits, target), ErasableData::Text)
            }
            (_, Some(Operation::DeleteChannel(DeleteChannel { channel: NameRef::ById(channel) }))) => {
                (with(&self.channels, channel), ErasableData::ChannelName)
            }
            (Payload::Purge { channel, entries }, _) if entries.is_empty() => {
                (with(&self.channels, channel), ErasableData::Text)
            }
            (Payload::Expire(expiry), _) => {
                (expiry.entries().flat_map(|entry| with(&self.edits, &entry)).collect(), ErasableData::Text)
            }
            _ => (Vec::new(), ErasableData::Text),
        };
        entries.into_iter().for_each(|entry| self.erase(what(entry), index));
        if let Some(Operation::EditMessage(edit)) = operation {
            self.edits.entry(edit.target).or_default().push(index);
        }
        if let Some(ConversationRef::Channel(NameRef::ById(channel))) =
            operation.and_then(|operation| operation.handler().conversation())
        {
            self.channels.entry(*channel).or_default().push(index);
        }
    }

    /// Records an entry that was refused, or is a retry.
    pub fn discarded(&mut self, index: Index) {
        self.erase(ErasableData::Text(index), index);
        self.erase(ErasableData::ChannelName(index), index);
    }

    /// Records that the entry `by` erased `erased`.
    pub fn erase(&mut self, erased: ErasableData, by: Index) {
        self.by.entry(erased).or_insert(by);
    }

    /// Whether any entry has erased this.
    pub fn has(&self, what: ErasableData) -> bool {
        self.by.contains_key(&what)
    }

    /// Checks a servidor that has applied everything up to `applied` and stored the result. `holds` looks up what it still has.
    ///
    /// # Errors
    /// If it still has something that was erased by then.
    pub fn is_gone(&self, who: &str, applied: Index, holds: impl Fn(ErasableData) -> bool) -> Check {
        match self.by.iter().find(|(erased, by)| **by <= applied && holds(**erased)) {
            Some((erased, by)) => broken(P, format!("{who} still has {erased:?}, which {by} erased")),
            None => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::Refusal;

    use super::super::testing::{entry, sentence};
    use super::*;

    #[test]
    fn edits_and_deleted_channels_must_erase_all_their_texts() {
        let edit = EditMessage { channel: Some(NameRef::ById(2)), ..EditMessage::new(3, "oi".into()) };
        let edit = || Payload::Chat(edit.clone().into());
        let mut erased = Erased::default();
        for (index, payload, outcome) in [
            (4, edit(), Outcome::Done),
            (5, edit(), Outcome::Refused(Refusal::Archived)),
            (6, edit(), Outcome::Done),
            (7, Payload::Chat(DeleteChannel { channel: NameRef::ById(2) }.into()), Outcome::Done),
            (8, Payload::Purge { channel: 2, entries: Vec::new() }, Outcome::Done),
        ] {
            erased.applied(&Entry { payload, ..Entry::clone(&entry(index, 1, index, 1)) }, outcome);
        }
        let texts = [3, 5, 4, 6].map(ErasableData::Text);
        for (what, by) in texts.into_iter().zip([4, 5, 6, 8]).chain([(ErasableData::ChannelName(2), 7)]) {
            assert_eq!(erased.is_gone("s1", by - 1, |held| held == what), Ok(()));
            assert!(erased.is_gone("s1", by, |held| held == what).is_err(), "{what:?}");
        }
    }

    #[test]
    fn a_text_that_remains_after_its_erasure_is_found() {
        let mut erased = Erased::default();
        let (text, name) = (ErasableData::Text(3), ErasableData::Name(3));
        erased.erase(text, 7);
        assert_eq!(erased.is_gone("s1", 6, |_| true), Ok(()), "it does not know of that yet");
        assert_eq!(erased.is_gone("s1", 7, |what| what == name), Ok(()));
        let kept = sentence(erased.is_gone("s1", 7, |what| what == text));
        assert_eq!(kept, "P12 erased: s1 still has Text(3), which 7 erased");
    }
}
