//! Reads a backup in the order of its log, and checks that it is whole.

use std::iter::Peekable;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::{Operation, Provenance};
use papo_service::Failure;
use papo_service::stage::Stage;
use serde::Deserialize;
use serde_json::Value;

use super::attachments::Pieces;
use super::file_lines::{FileCount, Header, Piece};
use super::format::{ALSO, Checksum, End, FORMAT};
use super::{CHANNELS, FILES, MESSAGES, OTHERS, REST, USERS};
use crate::id::Id;
use crate::input::files::{self, Item, Items, SourceLocation};
use crate::input::shape::{self, Old};
use crate::input::source::Source;
use crate::named::Meaning;

/// The files of a directory that hold records.
pub const RECORD_FILES: [&str; 5] = [USERS, CHANNELS, MESSAGES, OTHERS, REST];
/// How many damaged records are named.
const MAX_NAMED: usize = 10;

/// A supplement has the index of its entry. It gets a multiple of this added, because a restore tells records apart by their indices.
const SUPPLEMENT_STEP: Index = 1 << 50;
/// How many supplements of one entry are told apart.
const MAX_SUPPLEMENTS: u64 = 4096;

/// The entry to which the record with this [index](Saved::index) belongs.
pub(crate) const fn entry_of(index: Index) -> Index {
    index % SUPPLEMENT_STEP
}

/// A record of a backup.
#[derive(Clone)]
pub(crate) struct Saved {
    pub(crate) place: SourceLocation,
    pub(crate) old: Old,
    /// Its index in the log that it is from, unless it is a supplement: see [`entry_of`].
    pub(crate) index: Index,
    /// The id under which it was imported into that log, if it was.
    pub(crate) id: Option<Id>,
    /// The id under which releases up to 0.4.0 restored it, if they took a client's request id for an import's.
    pub(crate) mistaken_id: Option<Id>,
    pub(crate) provenance: Option<Provenance>,
}

impl Saved {
    /// The ids of its names. They count only if all records of the backup have them.
    pub(crate) fn ids(&self, has_ids: bool) -> &[Index] {
        self.provenance.as_ref().filter(|_| has_ids).map_or(&[], |provenance| &provenance.ids)
    }

    /// See [`Id::keys_of_copies`].
    pub(crate) fn keys_of_copies(&self) -> Vec<[u8; 24]> {
        Id::of_saved(self).keys_of_copies(self.old.operation.wire_name(), self.old.time, self.old.clock)
    }

    pub(crate) fn meaning(&self, has_ids: bool) -> Meaning {
        Meaning::of(self.old.author.as_deref().unwrap_or_default(), &self.old.operation, self.ids(has_ids))
    }
}

/// The result of checking a source.
#[derive(Debug, Default)]
pub struct Inspection {
    /// How many records are readable.
    pub records: u64,
    /// How many records have an index, as all have that `papo export` wrote.
    indexed: u64,
    /// How many records have a [`Provenance`].
    with_ids: u64,
    end: Option<End>,
    /// The time of its newest record.
    pub(crate) newest: Option<WallTime>,
    /// The files that follow the records.
    pub files: FileCount,
    /// The files that the chat had lost.
    pub(crate) lost_files: Vec<Header>,
    /// Whether its files come through a pipe and are too large to keep. Then they are checked while they are restored.
    pub(crate) has_unchecked_files: bool,
    /// What is wrong, one sentence each.
    pub(crate) damage: Vec<String>,
}

impl Inspection {
    /// Whether it is from Papo, and not from another system.
    pub(crate) fn is_backup(&self) -> bool {
        let has_format = self.end.as_ref().is_some_and(|end| end.format.is_some());
        has_format || self.with_ids > 0 || self.indexed > self.records / 2
    }

    /// Whether it has all that the present format holds.
    pub(crate) fn has_ids(&self) -> bool {
        self.with_ids == self.records && self.end.is_some()
    }

    /// Whether it has a last line, without which missing records go unnoticed.
    pub(crate) const fn has_end(&self) -> bool {
        self.end.is_some()
    }

    /// Whether files follow its records.
    pub(crate) fn has_files(&self) -> bool {
        self.file_bytes().is_some()
    }

    fn file_bytes(&self) -> Option<u64> {
        self.end.as_ref()?.file_bytes
    }

    fn checksum(&self) -> &str {
        self.end.as_ref().and_then(|end| end.checksum.as_deref()).unwrap_or_default()
    }

    /// Its files. Damage may hide that it has any.
    pub(crate) fn pieces(&self, source: &Source) -> Result<Option<Pieces>, Failure> {
        (self.has_files() || !self.damage.is_empty()).then(|| Pieces::of(source, self.checksum())).transpose()
    }

    /// Reads its files, if they take no more than `room`.
    pub(crate) fn check_files(&mut self, source: &Source, room: u64) -> Result<(), Failure> {
        if !self.has_files() {
            return Ok(());
        }
        if matches!(source, Source::Directory(dir) if !dir.join(FILES).exists()) {
            self.damage.push(format!("the backup is incomplete: {FILES} is missing"));
            return Ok(());
        }
        self.check_pieces(Pieces::of(source, self.checksum())?, source, room)
    }

    fn check_pieces(&mut self, pieces: Pieces, source: &Source, room: u64) -> Result<(), Failure> {
        let announced = self.file_bytes().unwrap_or_default();
        let (mut before, mut stage) = (self.files, Stage::new("checking files", "MiB"));
        let mut file = None;
        for piece in pieces {
            match piece {
                Ok(Piece::File(header)) => {
                    before = self.files;
                    self.files.add(header.size);
                    file = Some(header);
                }
                Ok(Piece::Lost(_)) => {
                    self.files = FileCount { lost: before.lost + 1, ..before };
                    self.lost_files.extend(file.take());
                }
                Ok(Piece::Deleted(_)) => self.files = before,
                Err(why) if self.damage.len() < MAX_NAMED => self.damage.push(why),
                _ => {}
            }
            stage.reached(self.files.bytes >> 20, Some(announced >> 20));
            // Files without bytes take room too.
            if announced.max(self.files.bytes).saturating_add(self.files.files << 8) > room {
                self.has_unchecked_files = true;
                source.keep_no_more();
                break;
            }
        }
        source.require_read()
    }

    /// Fails if it is cut or damaged.
    pub fn require_whole(&self) -> Result<(), Failure> {
        if self.damage.is_empty() { Ok(()) } else { Err(Failure::failed(self.damage.join("\n"))) }
    }

    fn count(&mut self, place: SourceLocation, value: &Value) -> Result<(), String> {
        let saved = saved(place, value)?;
        self.records += 1;
        self.newest = self.newest.max(Some(saved.old.time));
        self.indexed += u64::from(saved.index > 0);
        self.with_ids += u64::from(saved.provenance.is_some());
        Ok(())
    }
}

/// Checks all of a source that is not read again.
pub fn verify(source: &Source) -> Result<Inspection, Failure> {
    let mut lines = values(source)?;
    let mut found = inspect_values(source, &mut lines)?;
    source.keep_no_more();
    if found.has_files() && found.damage.is_empty() && matches!(source, Source::Stream(..)) {
        // Beginning again would fetch the records from a bucket twice.
        found.check_pieces(Pieces::in_lines(Box::new(lines), found.checksum()), source, u64::MAX)?;
    } else {
        found.check_files(source, u64::MAX)?;
    }
    Ok(found)
}

/// Checks the records of a source. Fails only if it cannot be read, or is too new.
pub(crate) fn inspect(source: &Source) -> Result<Inspection, Failure> {
    inspect_values(source, values(source)?)
}

fn inspect_values(source: &Source, values: impl Iterator<Item = Item<Value>>) -> Result<Inspection, Failure> {
    let (mut found, mut checksum) = (Inspection::default(), Checksum::default());
    let mut stage = Stage::new("checking", "records");
    let mut unnamed = 0;
    for Item { place, record } in values {
        if found.end.is_some() {
            found
                .damage
                .push(format!("{place}: this follows the end of the backup. Import each backup by itself"));
            break;
        }
        let read = record.and_then(|value| {
            if is_end(&value) {
                found.end = Some(End::deserialize(&value).map_err(|error| error.to_string())?);
            } else {
                found.count(place, &value)?;
                checksum.add(value);
                stage.advance();
            }
            Ok(())
        });
        match read {
            Ok(()) => {}
            Err(why) if found.damage.len() < MAX_NAMED => {
                found.damage.push(format!("{place} is damaged: {why}"));
            }
            Err(_) => unnamed += 1,
        }
        if found.has_files() && matches!(source, Source::Stream(..)) {
            break;
        }
    }
    source.require_read()?;
    found.damage.extend((unnamed > 0).then(|| format!("further damaged records: {unnamed}")));
    let has = checksum.records;
    let damage = match &found.end {
        Some(End { format: Some(format), .. }) if *format > FORMAT => {
            return Err(Failure::failed(format!(
                "the backup is from a newer release (format {format}; this one reads up to {FORMAT}): upgrade Papo first"
            )));
        }
        Some(End { records: Some(had), .. }) if *had != has => Some(format!(
            "the backup is damaged or incomplete: it has {has} records, and was written with {had}"
        )),
        Some(End { checksum: Some(written), .. }) if *written != checksum.to_hex(found.file_bytes()) => {
            Some("the backup is damaged or was edited: its checksum does not match".to_owned())
        }
        Some(_) => None,
        None if matches!(source, Source::Directory(dir) if !dir.join(REST).exists()) => {
            (found.with_ids > 0).then(|| format!("the backup is incomplete: {REST} is missing"))
        }
        None if matches!(source, Source::Stream(_, stored) if has == 0 && stored.is_blank()?) => {
            Some("the backup is empty".to_owned())
        }
        None => Some(format!("the backup is incomplete: it is cut off after {has} records")),
    };
    found.damage.extend(damage);
    if let (Source::Directory(dir), true) = (source, found.is_backup()) {
        let missing = [USERS, CHANNELS, MESSAGES].into_iter().filter(|file| !dir.join(file).exists());
        found.damage.extend(missing.map(|file| format!("the backup is damaged: {file} is missing")));
    }
    Ok(found)
}

/// The readable records of a backup. [`inspect`] names the others.
pub(crate) fn records(source: &Source) -> Result<impl Iterator<Item = Saved>, Failure> {
    let values = values(source)?.filter_map(|Item { place, record }| Some((place, record.ok()?)));
    Ok(values.take_while(|(_, value)| !is_end(value)).filter_map(|(place, value)| saved(place, &value).ok()))
}

/// Whether files follow the records of a backup, by what the line that ends them says.
pub(crate) fn announces_files(source: &Source) -> Result<bool, Failure> {
    let end = values(source)?.filter_map(|item| item.record.ok()).find(is_end);
    Ok(end.is_some_and(|end| end["file_bytes"].is_u64()))
}

pub(crate) fn is_end(value: &Value) -> bool {
    value.get("end").is_some() && value.get("service").is_none()
}

fn saved(place: SourceLocation, value: &Value) -> Result<Saved, String> {
    let service = match (place.file, value["service"].as_str()) {
        (USERS, _) => Some("login"),
        (CHANNELS, _) | (_, Some("channel")) if value.get("provenance").and(value.get("users")).is_some() => {
            Some("group")
        }
        (CHANNELS, _) => Some("channel"),
        (_, Some("password")) if value.get("grant").is_some() => Some("login"),
        (_, service) => service,
    };
    let index = value["index"].as_u64().unwrap_or(0);
    let old = match (place.file, index) {
        (USERS, 0) => shape::user(value),
        (CHANNELS, 0) => shape::channel(value),
        _ if service.is_some_and(|service| !Operation::WIRE_NAMES.contains(&service)) => {
            Err(format!("this release does not know {}; a newer one may", value["service"]))
        }
        _ => shape::any_operation(service, value),
    }?;
    let provenance = Option::deserialize(&value["provenance"]).map_err(|error| error.to_string())?;
    if let Some(id) = Id::of_supplement(&old.operation, old.time, old.clock) {
        let position = if let Operation::PastCalls(calls) = &old.operation {
            2 + calls.number % MAX_SUPPLEMENTS
        } else {
            1
        };
        let index = entry_of(index) + position * SUPPLEMENT_STEP;
        return Ok(Saved { place, old, index, id: Some(id), mistaken_id: None, provenance });
    }
    let request_id = value["request_id"].as_str();
    let id = Id::imported(request_id, provenance.as_ref());
    let mistaken_id = request_id.filter(|_| id.is_none()).and_then(Id::read);
    Ok(Saved { place, old, index, id, mistaken_id, provenance })
}

/// All records and the last line. The files of a directory are merged by index.
fn values(source: &Source) -> Result<impl Iterator<Item = Item<Value>> + use<>, Failure> {
    let mut parts: Vec<Items<Value>> = Vec::new();
    match source {
        Source::Stream(name, stored) => parts.push(files::lines(name, stored.read()?)),
        Source::Directory(dir) => {
            for file in RECORD_FILES {
                parts.extend(files::values(dir, file)?);
            }
            if parts.is_empty() {
                return Err(Failure::failed(format!("no files to import in {}", dir.display())));
            }
        }
    }
    let position = |item: &Item<Value>| match &item.record {
        Ok(value) if is_end(value) => Index::MAX,
        Ok(value) => value["index"].as_u64().unwrap_or(0),
        Err(_) => 0,
    };
    let positioned = |part: Items<Value>| part.flat_map(unpacked).map(move |item| (position(&item), item));
    let mut parts: Vec<Peekable<_>> = parts.into_iter().map(|part| positioned(part).peekable()).collect();
    Ok(std::iter::from_fn(move || {
        let heads = parts.iter_mut().filter_map(|part| Some((part.peek()?.0, part)));
        heads.min_by_key(|(position, _)| *position)?.1.next().map(|(_, item)| item)
    }))
}

/// The records that a line carries, and then its own.
fn unpacked(mut item: Item<Value>) -> Vec<Item<Value>> {
    let Ok(Value::Object(line)) = &mut item.record else { return vec![item] };
    let Some(Value::Array(carried)) = line.remove(ALSO) else { return vec![item] };
    let (place, has_own) = (item.place, !line.is_empty());
    carried
        .into_iter()
        .map(|value| Item { place, record: Ok(value) })
        .chain(has_own.then_some(item))
        .collect()
}
