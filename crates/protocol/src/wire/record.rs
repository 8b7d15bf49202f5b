//! A [`Record`] on the wire, wherever it appears: as a publication, in a page of history, and in an export.
//!
//! It is one flat map: `{"service", "user", "channel", "message", "timestamp", "clock", "index", ...}`. The author is
//! under `user`. In private messages the author is under `src`, as existing clients expect, and under `by` if `user` is
//! someone else.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};

use crate::codec::{FieldError, Map};
use crate::log::Index;
use crate::operation::Field;
use crate::wire::message::Stamps;
use crate::{Operation, Record};

/// The author of an operation, under the [key](crate::operation::OperationHandler::author_key) that the operation uses.
#[derive(Serialize)]
#[serde(rename_all = "lowercase")]
pub(crate) enum Author<'a> {
    User(&'a str),
    Src(&'a str),
    By(&'a str),
}

impl<'a> Author<'a> {
    pub(crate) fn of(operation: &Operation, name: &'a str) -> Self {
        match operation.facts().author_key {
            "src" => Self::Src(name),
            "by" => Self::By(name),
            _ => Self::User(name),
        }
    }
}

/// The fields that may name the author. The operation decides which of them does.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(default)]
pub(crate) struct Authors<'a> {
    user: Option<&'a str>,
    src: Option<&'a str>,
    by: Option<&'a str>,
}

impl<'a> Authors<'a> {
    /// Returns the author of `operation`, or of a request without one.
    pub(crate) fn of(self, operation: Option<&Operation>) -> Option<&'a str> {
        match operation.map(|operation| operation.facts().author_key) {
            // Here `user` is someone else.
            Some("by") => self.by,
            _ => self.src.or(self.user),
        }
    }
}

/// A record, as it is encoded.
#[derive(Serialize)]
pub(crate) struct Flat<'a> {
    service: &'static str,
    #[serde(flatten)]
    author: Option<Author<'a>>,
    #[serde(flatten, serialize_with = "fields")]
    operation: Cow<'a, Operation>,
    /// The text alone, if `message` also has links for the clients that know no files.
    #[serde(skip_serializing_if = "Option::is_none")]
    caption: Option<&'a str>,
    #[serde(flatten)]
    stamps: Stamps,
    index: Index,
    #[serde(skip_serializing_if = "Option::is_none")]
    previous: Option<Index>,
    #[serde(skip_serializing_if = "Option::is_none")]
    request_id: Option<&'a str>,
}

impl<'a> Flat<'a> {
    /// `previous` is the index of the record before it in the same conversation, if known.
    pub(crate) fn new(record: &'a Record, previous: Option<Index>) -> Self {
        let author = Some(record.from.as_str()).filter(|author| !author.is_empty());
        let caption = record.text().filter(|_| record.files().any(|file| file.url.is_some()));
        let mut operation = Cow::Borrowed(&record.operation);
        if let Some(with_links) = caption.and_then(|_| record.text_with_links()) {
            for field in operation.to_mut().fields_mut() {
                if let Field::Text(_, text) = field {
                    *text = with_links.as_str().into();
                }
            }
        }
        Self {
            service: record.operation.wire_name(),
            author: author.map(|author| Author::of(&record.operation, author)),
            operation,
            caption,
            stamps: Stamps::new(record.time, record.clock),
            index: record.index,
            previous,
            request_id: record.request_id.as_deref(),
        }
    }
}

fn fields<S: serde::Serializer>(operation: &Operation, serializer: S) -> Result<S::Ok, S::Error> {
    operation.fields().serialize(serializer)
}

/// The fields of a record besides its operation.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Frame<'a> {
    service: Option<&'a str>,
    index: Index,
    previous: Option<Index>,
    request_id: Option<String>,
}

/// Decodes a record, and the index of the one before it. Returns `None` if this release does not know the operation.
/// Publications of the old system name no service, so they are read as `otherwise`.
pub(crate) fn read(map: &Map<'_>, otherwise: &str) -> Result<Option<(Record, Option<Index>)>, FieldError> {
    let frame: Frame<'_> = map.read()?;
    let Some(operation) = Operation::decode(frame.service.unwrap_or(otherwise), map)? else {
        return Ok(None);
    };
    let (stamps, authors): (Stamps, Authors<'_>) = (map.read()?, map.read()?);
    let record = Record {
        index: frame.index,
        time: stamps.time(),
        clock: stamps.clock,
        from: authors.of(Some(&operation)).unwrap_or_default().to_owned(),
        operation,
        request_id: frame.request_id,
    };
    Ok(Some((record, frame.previous)))
}
