//! Uploads files, profile pictures and custom emoji. One that cannot be had now is reported, and a later run tries it again.

use std::io::Read;

use papo_import_formats::records::{file_name, with_missing};
use papo_import_formats::{CustomEmoji, File, Location};
use papo_protocol::clock::Lamport;
use papo_protocol::consequences::ConflictKey;
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{
    AddEmoji, AttachFile, CancelUpload, Field, SetAvatar, StartUpload, UploadChunk,
};
use papo_protocol::{AVATAR_BYTES, CHUNK_BYTES, FileId, Operation};
use papo_service::Failure;
use papo_service::stage::Stage;

use super::Run;
use super::conversations::Place;
use super::people::People;
use super::report::Kind;
use super::writer::{act, mark, waiting};
use crate::backup::downloads::describe;
use crate::id::Id;
use crate::send::{Import, send_upload};
use crate::stopped;

/// The largest file that is fetched. Slack takes none above 1 GB.
const FETCHED_BYTES: u64 = 2 << 30;

enum Problem {
    /// Why this file is left out.
    File(String),
    Chat(Failure),
}

impl From<Failure> for Problem {
    fn from(failure: Failure) -> Self {
        Self::Chat(stopped("files", &failure))
    }
}

fn left_out(why: impl std::fmt::Display) -> Problem {
    Problem::File(why.to_string())
}

/// A file on its way.
#[derive(Clone, Copy)]
struct Upload<'a> {
    id: FileId,
    file: &'a File,
    owner: Option<&'a Name>,
    kind: Kind,
}

impl Run<'_> {
    /// Gives a new message its files, and names the others in its text. Returns whether it has any.
    pub(super) fn add_files(
        &mut self,
        message: Id,
        files: &[File],
        import: &mut Import,
        is_doomed: bool,
    ) -> Result<bool, Failure> {
        let mut missing = Vec::new();
        for file in files {
            let (id, owner) = (message.child(("file", &file.key)).file(), import.author.as_ref());
            let uploaded = if is_doomed {
                Err(left_out("retention would erase them"))
            } else {
                self.upload(Upload { id, file, owner, kind: Kind::Files })
            };
            if self.count_file(Kind::Files, &file.name, uploaded)? {
                import.operation.extensions_mut().expect("it is a message").files.push(id.into());
            } else {
                missing.push(file);
            }
        }
        if !missing.is_empty() {
            for field in import.operation.fields_mut() {
                if let Field::Text(_, text) = field {
                    *text = with_missing(text.as_str().unwrap_or_default(), missing.iter().copied()).into();
                }
            }
        }
        Ok(missing.len() < files.len())
    }

    /// Gives a message of an earlier run the files that it lacks.
    pub(super) fn attach_missing(
        &mut self,
        message: Id,
        files: &[File],
        author: &Name,
        target: Index,
        place: &Place,
    ) -> Result<(), Failure> {
        for file in files {
            let id = message.child(("file", &file.key)).file();
            if let Some(index) = self.here.moved.files.get(&id) {
                self.report.count(Kind::Files, *index);
                continue;
            }
            let upload = Upload { id, file, owner: Some(author), kind: Kind::Files };
            let attached = match place.destination.keys(author).filter(|_| target >= place.since) {
                _ if self.here.decisions.has_ended(&ConflictKey::File.of_key(&id))? => {
                    Err(left_out("removed here"))
                }
                Some((channel, dst)) => {
                    self.upload_for(upload, AttachFile { target, file: id, channel, dst })
                }
                None => Err(left_out("their message is in another conversation here")),
            };
            self.count_file(Kind::Files, &file.name, attached)?;
        }
        Ok(())
    }

    pub(super) fn import_pictures(&mut self, people: &People) -> Result<(), Failure> {
        let (job, kind) = (self.job, Kind::Pictures);
        let mut stage = Stage::new("profile pictures", "people").with_total(people.len() as u64);
        for (person, resident) in job.export.contents.people.iter().zip(people) {
            stage.advance();
            let (Some(file), Some(resident)) = (&person.picture, resident) else { continue };
            let (name, id) = (&resident.account.name, job.id("picture", &person.key).file());
            let set = match self.here.users[&name.key].picture_set_at {
                Some(index) => {
                    self.report.count(kind, index);
                    continue;
                }
                None if !resident.is_made => Err(left_out("an existing account is not changed")),
                None => self
                    .upload_for(Upload { id, file, owner: Some(name), kind }, SetAvatar { file: Some(id) }),
            };
            self.count_file(kind, &name.display, set)?;
        }
        Ok(())
    }

    pub(super) fn import_emoji(&mut self) -> Result<(), Failure> {
        let (job, kind, mut listed) = (self.job, Kind::Emoji, Vec::new());
        if !job.export.contents.lists_emoji {
            let what = "list of custom emoji, which Slack does not export";
            match job.slack.as_ref().filter(|_| !job.no_files).map(|slack| slack.emoji()) {
                Some(Ok(emoji)) => listed = emoji,
                Some(Err(why)) => self.report.notes.left_out.add(what, &why.to_string()),
                None => self.report.notes.left_out.add(what, "a run with a token and with files fetches it"),
            }
        }
        listed.extend_from_slice(&job.export.contents.emoji);
        let mut stage = Stage::new("custom emoji", "emoji").with_total(listed.len() as u64);
        for CustomEmoji { name, picture } in &listed {
            stage.advance();
            let source = job.id("emoji", name);
            let added = match (self.here.moved.marks.get(&source), self.here.emoji.contains(name)) {
                (Some(index), true) => {
                    self.report.count(kind, *index);
                    continue;
                }
                (Some(_), false) => Err(left_out("removed here")),
                (None, true) => Err(left_out("the name is taken here")),
                _ if !papo_markup::is_emoji_name(name) => {
                    Err(left_out("the name is invalid, or a standard one"))
                }
                _ => {
                    let upload = Upload { id: source.file(), file: picture, owner: None, kind };
                    self.upload_for(upload, AddEmoji { name: name.as_str().into(), file: upload.id })
                }
            };
            if self.count_file(kind, name, added)? {
                self.here.emoji.insert(name.clone());
            }
            if self.here.emoji.contains(name) {
                self.writer.step(act(None, mark(source)))?;
                self.writer.flush()?;
            }
        }
        Ok(())
    }

    /// Returns whether it has arrived.
    fn count_file(&mut self, kind: Kind, name: &str, result: Result<(), Problem>) -> Result<bool, Failure> {
        let has_arrived = result.is_ok();
        match result {
            Ok(()) => self.report.count(kind, Index::MAX),
            Err(Problem::File(why)) => self.report.notes.left_out.add(&format!("{kind} ({why})"), name),
            Err(Problem::Chat(failure)) => return Err(failure),
        }
        Ok(has_arrived)
    }

    /// Uploads a file, and sends the operation that takes it.
    fn upload_for(&mut self, upload: Upload<'_>, operation: impl Into<Operation>) -> Result<(), Problem> {
        self.upload(upload)?;
        let taken = self.writer.send(&[waiting(Id::random(), act(upload.owner, operation))]);
        match taken.map_err(Problem::Chat)?.remove(0) {
            Ok(_) => Ok(()),
            Err(refused) => self.cancel(upload).and(Err(left_out(refused))),
        }
    }

    fn upload(&mut self, upload: Upload<'_>) -> Result<(), Problem> {
        let (job, file) = (self.job, upload.file);
        let most = match upload.kind {
            Kind::Pictures => AVATAR_BYTES,
            Kind::Emoji => AddEmoji::MAX_BYTES,
            _ => u64::MAX,
        };
        let (bytes, size): (Box<dyn Read>, u64) = match (&file.location, &job.slack) {
            (Location::Missing(why), _) => return Err(left_out(why)),
            _ if job.no_files => return Err(left_out("--no-files")),
            _ if file.size > Some(most) => return Err(left_out(format_args!("over {} KiB", most >> 10))),
            (Location::Linked(_), None) => {
                return Err(left_out("only linked; a run with a token fetches them"));
            }
            _ if job.is_check => return Ok(()),
            (Location::Linked(_), Some(slack)) => {
                let (copy, size) = slack.fetch(file, most.min(FETCHED_BYTES)).map_err(left_out)?;
                if file.size.is_some_and(|listed| listed != size) {
                    self.report
                        .notes
                        .changed
                        .add("files that Slack has sent with another size than the export names", &file.name);
                }
                (Box::new(copy), size)
            }
            (Location::Packed(path), _) => {
                (job.export.read(path).map_err(|_| left_out("unreadable"))?, file.size.unwrap_or(0))
            }
        };
        match self.transfer(upload, bytes, size) {
            Err(Problem::File(why)) => self.cancel(upload).and(Err(Problem::File(why))),
            result => result,
        }
    }

    fn transfer(&mut self, upload: Upload<'_>, mut bytes: impl Read, size: u64) -> Result<(), Problem> {
        let (id, name) = (upload.id, file_name(upload.file));
        let start = StartUpload { id: Some(id), ..StartUpload::new(&name, Some(size)) };
        match self.require(upload, start.clone()) {
            // A run that has stopped may have left a part of it.
            Err(Problem::File(_)) => self.cancel(upload).and_then(|()| self.require(upload, start))?,
            result => result?,
        }
        for offset in (0..size).step_by(CHUNK_BYTES) {
            let mut chunk = vec![0; CHUNK_BYTES.min((size - offset) as usize)];
            let is_last = offset + chunk.len() as u64 == size;
            // A zip's checksum is compared only at the end.
            if bytes.read_exact(&mut chunk).is_err() || is_last && !matches!(bytes.read(&mut [0]), Ok(0)) {
                return Err(left_out("damaged"));
            }
            self.require(upload, UploadChunk::new(id, offset, chunk, is_last))?;
        }
        // A restore takes anything for a picture, and then shows nothing.
        if let Some(chat) = self.writer.chat.as_deref_mut().filter(|_| upload.kind != Kind::Files) {
            let state = describe(chat, id, self.writer.last)?;
            state.and_then(|it| it.info.width).ok_or_else(|| left_out("not a PNG, JPEG, GIF or WebP"))?;
        }
        Ok(())
    }

    fn require(&mut self, upload: Upload<'_>, operation: impl Into<Operation>) -> Result<(), Problem> {
        let Some(chat) = self.writer.chat.as_deref_mut() else { return Ok(()) };
        match send_upload(chat, operation.into(), upload.owner, Lamport::default())? {
            Ok(index) => self.writer.last = self.writer.last.max(index),
            Err(refused) if refused.reason.is_worth_a_retry() => {
                return Err(Problem::Chat(stopped("files", &refused)));
            }
            Err(refused) => return Err(left_out(refused)),
        }
        Ok(())
    }

    /// A refusal is fine: there is no such upload.
    fn cancel(&mut self, upload: Upload<'_>) -> Result<(), Problem> {
        match self.require(upload, CancelUpload { file: upload.id }) {
            Err(Problem::File(_)) => Ok(()),
            result => result,
        }
    }
}
