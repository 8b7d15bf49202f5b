//! Has an export read, and gives its contents.

use std::fs::File;
use std::io::{self, Read};
use std::ops::ControlFlow;
use std::path::PathBuf;

use crate::builder::Builder;
use crate::container::Container;
use crate::packed::Packed;
use crate::recognition::{self, Found};
use crate::sorter::Sorted;
use crate::text::label;
use crate::timeline::{self, Linked};
use crate::{
    Contents, ConversationId, DEFAULT_MAX_BYTES, Error, Format, Message, MessageId, Naming, Notes,
    mattermost, slack,
};

/// What reading may use.
#[derive(Clone, Debug)]
pub struct Options {
    /// The most bytes of all files together, unpacked.
    pub max_bytes: u64,
    /// A large export is sorted in the first of these folders that is writable, in a file without a name.
    pub scratch: Vec<PathBuf>,
    /// The room there for a package that must be unpacked first, such as a zip in a zip.
    pub scratch_bytes: u64,
    /// The teams whose public channels stay public, although not everybody was in them.
    pub public_teams: Vec<String>,
}

impl Default for Options {
    fn default() -> Self {
        Self {
            max_bytes: DEFAULT_MAX_BYTES,
            scratch: vec![std::env::temp_dir()],
            scratch_bytes: u64::MAX,
            public_teams: Vec::new(),
        }
    }
}

/// What may be an export.
#[derive(Debug)]
pub enum Input {
    /// An unpacked one.
    Folder(PathBuf),
    /// A zip, a tar, or Mattermost's lines with the folder that has their attachments.
    File(File, Option<PathBuf>),
}

/// An export that has been read and checked.
pub struct Export {
    /// Everything but the messages.
    pub contents: Contents,
    /// What reading has changed or left out.
    pub notes: Notes,
    container: Container,
    packed: Packed,
    sorted: Sorted,
    linked: Linked,
}

impl Export {
    /// Reads all records, and tells `progress` the number of messages so far. Returns `None` for anything but an export.
    ///
    /// # Errors
    /// Fails if it is damaged, unsafe or beyond a limit.
    pub fn open(
        input: Input,
        options: &Options,
        progress: &mut dyn FnMut(u64),
    ) -> Result<Option<Self>, Error> {
        let Some(Found { container, format, path, entry }) = recognition::find(input, options)? else {
            return Ok(None);
        };
        let mut builder = Builder::new(&container, format, options, progress);
        match format {
            Format::Slack => slack::read(&mut builder, &path)?,
            Format::Mattermost => mattermost::read(&mut builder, &path, &entry)?,
        }
        let (contents, notes, packed, sorted, linked) = builder.finish()?;
        Ok(Some(Self { contents, notes, container, packed, sorted, linked }))
    }

    /// Visits the messages of all conversations: the oldest first, a root before its replies, and no id twice.
    ///
    /// # Errors
    /// Fails if the temporary file cannot be read.
    pub fn each_message(
        &self,
        naming: &Naming,
        notes: &mut Notes,
        visit: &mut dyn FnMut(Message) -> ControlFlow<()>,
    ) -> Result<(), Error> {
        timeline::each(&self.sorted, &self.contents, naming, notes, visit).map_err(Error::Scratch)
    }

    /// Whether the export has a message to which one of its [links](crate::links) leads.
    pub fn has_linked_message(&self, conversation: ConversationId, message: &MessageId) -> bool {
        self.linked.contains(&(conversation, message.time.as_micros()))
    }

    /// Reads a [`Location::Packed`](crate::Location::Packed).
    ///
    /// # Errors
    /// Fails if the file has gone since the export was opened.
    pub fn read(&self, path: &str) -> Result<Box<dyn Read + '_>, Error> {
        let missing = || Error::Unreadable(label(path), io::ErrorKind::NotFound.into());
        self.container.read(path, &self.packed.find(&self.container, path)?.ok_or_else(missing)?)
    }
}
