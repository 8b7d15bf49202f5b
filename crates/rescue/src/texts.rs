//! Makes one entry from its copies, which may differ in what is erased and in what is damaged.

use papo_protocol::Operation;
use papo_protocol::log::{Entry, ErasableData, NameRef, Salt, StoredEntry, Text};
use papo_protocol::operation::Field;

/// An entry with every text that some copy has and none has erased.
pub(crate) struct Merged {
    pub(crate) entry: Entry,
    /// What is damaged in every copy.
    pub(crate) lost: Vec<ErasableData>,
}

/// Returns `None` if there is no copy.
pub(crate) fn merge<'a>(mut copies: impl Iterator<Item = &'a StoredEntry> + Clone) -> Option<Merged> {
    let first = copies.clone().next()?;
    let mut entry = Entry::clone(&first.entry);
    if copies.clone().all(|copy| copy.is_whole && copy.entry == first.entry) {
        return Some(Merged { entry, lost: Vec::new() });
    }
    let mut texts = entry.take_plaintexts();
    let mut erased = Vec::new();
    for copy in copies.clone() {
        for (at, text) in Entry::clone(&copy.entry).take_plaintexts().into_iter().enumerate() {
            match text {
                Some(text) => texts[at] = Some(text),
                None if copy.is_whole => erased.push(at),
                None => {}
            }
        }
    }
    for at in erased {
        texts[at] = None;
    }
    assert!(entry.restore_plaintexts(texts), "the logs match at this entry");
    let is_damaged = copies.all(|copy| !copy.is_whole);
    let lost = if is_damaged { absent(&entry) } else { Vec::new() };
    Some(Merged { entry, lost })
}

/// What an entry was written with, and has no longer.
pub(crate) fn absent(entry: &Entry) -> Vec<ErasableData> {
    let (index, mut payload) = (entry.index, entry.payload.clone());
    let is_absent = |text: &Text| text.as_str().is_none();
    let mut absent = Vec::new();
    if matches!(&entry.author, NameRef::New(name) if is_absent(name)) {
        absent.push(ErasableData::Name(index));
    }
    for field in payload.operation_mut().into_iter().flat_map(Operation::fields_mut) {
        absent.extend(match field {
            Field::NewName(_, _, NameRef::New(name)) if is_absent(name) => {
                Some(ErasableData::ChannelName(index))
            }
            Field::Text(_, text) if is_absent(text) => Some(ErasableData::Text(index)),
            Field::Hash(Some(hash)) if is_absent(&hash.0) => Some(ErasableData::Text(index)),
            _ => None,
        });
    }
    absent
}

/// Gives a person, a channel or a file whose name is lost another one, because a backup leaves out what has none. Returns what was lost,
/// in words.
pub(crate) fn replace_lost(entry: &mut Entry, what: ErasableData) -> String {
    let substitute = format!("lost-{}", entry.index);
    // A backup holds no salts. Only zeros would mean that the text is erased.
    let text = Text::from(substitute.as_str()).salted(Salt([1; 16]));
    let whose = match (what, entry.payload.operation_mut()) {
        (ErasableData::Name(_), _) => {
            entry.author = NameRef::New(text);
            "a person"
        }
        (ErasableData::ChannelName(_), Some(operation)) => {
            for field in operation.fields_mut() {
                if let Field::NewName(_, _, NameRef::New(name)) = field {
                    name.clone_from(&text);
                }
            }
            "a channel"
        }
        (ErasableData::Text(_), Some(Operation::StartUpload(upload))) => {
            upload.name = text;
            "a file"
        }
        (_, Some(operation)) => return format!("the text of a `{}`", operation.wire_name()),
        (_, None) => return "a text".to_owned(),
    };
    format!("the name of {whose}, which is now {substitute}")
}
