//! Writes the chat's records to the files of a directory, or to one stream.

use std::fs::{self, File};
use std::io::{self, BufWriter, Write};
use std::os::unix::fs::OpenOptionsExt;
use std::path::{Path, PathBuf};

use papo_protocol::query::SaveMarkersNow;
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{Provenance, Record};
use papo_service::Failure;
use serde::Serialize;

use super::downloads::{files_in, write_files};
use super::earlier::EarlierBackups;
use super::file_lines::FileCount;
use super::format::{End, Sink, Writer};
use super::{CHANNELS, FILES, MESSAGES, OTHERS, REST, USERS};
use crate::chat::{Chat, Pages, each_record};

/// The line that ends the records of an export, and how many files follow it.
type Written = (End, FileCount);

/// Exports to files. Returns the numbers of users, channels and messages too.
pub fn directory(
    chat: &mut dyn Chat,
    dir: &Path,
    with_files: bool,
) -> Result<((u64, u64, u64), Written), Failure> {
    let failed = |error| on_disk(dir, &error);
    let mut files = Files::create(dir).map_err(failed)?;
    match write_all(chat, &mut files, with_files, &failed) {
        Ok(written) => {
            let counts = files.counts();
            files.finish().map_err(failed)?;
            Ok((counts, written))
        }
        Err(failure) => {
            files.discard();
            Err(failure)
        }
    }
}

/// Exports to one stream.
pub fn stream(
    chat: &mut dyn Chat,
    out: impl Write,
    with_files: bool,
    failed: impl Fn(io::Error) -> Failure,
) -> Result<Written, Failure> {
    let mut stream = Stream(out);
    let written = write_all(chat, &mut stream, with_files, &failed)?;
    stream.0.flush().map_err(failed)?;
    Ok(written)
}

fn write_all(
    chat: &mut dyn Chat,
    sink: &mut impl Sink,
    with_files: bool,
    failed: &impl Fn(io::Error) -> Failure,
) -> Result<Written, Failure> {
    let end = write_records(chat, sink, with_files, failed, |_, _| {})?;
    write_files(chat, sink, &end, EarlierBackups::none(), failed).map(|files| (end, files))
}

/// Writes all records, shows each to `observe`, and returns the line that ends them. [`write_files`] must follow.
pub fn write_records(
    chat: &mut dyn Chat,
    sink: &mut impl Sink,
    with_files: bool,
    failed: &impl Fn(io::Error) -> Failure,
    mut observe: impl FnMut(&Record, Option<&Provenance>),
) -> Result<End, Failure> {
    // Read markers wait minutes for the log. A chat that cannot write them now is backed up without the last ones.
    let seen = chat.reply(Request::new(Body::read(SaveMarkersNow {}))).map_or(0, |saved| saved.index);
    // Its id puts the export into the audit trail. Imports and checks read the log without one.
    let request_id = Some(uuid::Uuid::new_v4().to_string());
    let (mut writer, mut file_bytes) = (Writer::new(sink), None);
    let upto = each_record(
        chat,
        Pages::new(0, seen).with_request_id(request_id),
        "exporting",
        |record, provenance| {
            if with_files && !files_in(&record.operation).is_empty() {
                *file_bytes.get_or_insert(0) += record.files().map(|file| file.size).sum::<u64>();
            }
            observe(record, provenance);
            writer.write(record, provenance).map_err(failed)
        },
    )?;
    writer.finish(upto, file_bytes).map_err(failed)
}

/// Takes all lines of a backup.
pub struct Stream<W>(pub W);

impl<W> Stream<W> {
    /// A stream that writes to `out`.
    pub const fn new(out: W) -> Self {
        Self(out)
    }
}

impl<W: Write> Sink for Stream<W> {
    const IS_STREAM: bool = true;

    fn line(&mut self, _: &'static str, line: &impl Serialize) -> io::Result<()> {
        serde_json::to_writer(&mut self.0, line)?;
        self.0.write_all(b"\n")
    }
}

fn on_disk(dir: &Path, error: &io::Error) -> Failure {
    Failure::disk(format!("{}: {error}", dir.display()))
}

/// The files, which get their final names when they are complete.
struct Files {
    users: Output,
    channels: Output,
    messages: Output,
    others: Output,
    rest: Output,
    /// Only if the chat has files.
    files: Option<Output>,
    dir: PathBuf,
}

impl Files {
    fn create(dir: &Path) -> io::Result<Self> {
        fs::create_dir_all(dir)?;
        Ok(Self {
            users: Output::create(dir, USERS, Shape::Array)?,
            channels: Output::create(dir, CHANNELS, Shape::Array)?,
            messages: Output::create(dir, MESSAGES, Shape::Lines)?,
            others: Output::create(dir, OTHERS, Shape::Lines)?,
            rest: Output::create(dir, REST, Shape::Lines)?,
            files: None,
            dir: dir.to_owned(),
        })
    }

    fn counts(&self) -> (u64, u64, u64) {
        (self.users.count, self.channels.count, self.messages.count)
    }

    fn finish(self) -> io::Result<()> {
        match self.files {
            Some(files) => files.finish()?,
            // An earlier export may have left files that are deleted by now.
            None => match fs::remove_file(self.dir.join(FILES)) {
                Err(error) if error.kind() == io::ErrorKind::NotFound => {}
                removed => removed?,
            },
        }
        // The messages come last: if that file is new, all are.
        [self.rest, self.users, self.channels, self.others, self.messages]
            .into_iter()
            .try_for_each(Output::finish)
    }

    fn discard(self) {
        [self.rest, self.users, self.channels, self.others, self.messages]
            .into_iter()
            .chain(self.files)
            .for_each(Output::discard);
    }
}

impl Sink for Files {
    const IS_STREAM: bool = false;

    fn line(&mut self, file: &'static str, line: &impl Serialize) -> io::Result<()> {
        match file {
            USERS => self.users.line(line),
            CHANNELS => self.channels.line(line),
            MESSAGES => self.messages.line(line),
            OTHERS => self.others.line(line),
            FILES => match &mut self.files {
                Some(files) => files.line(line),
                None => self.files.insert(Output::create(&self.dir, FILES, Shape::Lines)?).line(line),
            },
            _ => self.rest.line(line),
        }
    }
}

#[derive(Clone, Copy, PartialEq)]
enum Shape {
    Array,
    Lines,
}

struct Output {
    file: BufWriter<File>,
    shape: Shape,
    unfinished: PathBuf,
    path: PathBuf,
    count: u64,
}

impl Output {
    fn create(dir: &Path, name: &str, shape: Shape) -> io::Result<Self> {
        let unfinished = dir.join(format!("{name}.unfinished"));
        // It has private messages and password hashes.
        let options = File::options().write(true).create(true).truncate(true).mode(0o600).open(&unfinished);
        let file = BufWriter::new(options?);
        Ok(Self { file, shape, unfinished, path: dir.join(name), count: 0 })
    }

    fn line(&mut self, line: &impl Serialize) -> io::Result<()> {
        let before = match (self.shape, self.count) {
            (Shape::Array, 0) => "[\n",
            (Shape::Array, _) => ",\n",
            (Shape::Lines, _) => "",
        };
        self.file.write_all(before.as_bytes())?;
        serde_json::to_writer(&mut self.file, line)?;
        if self.shape == Shape::Lines {
            self.file.write_all(b"\n")?;
        }
        self.count += 1;
        Ok(())
    }

    fn finish(mut self) -> io::Result<()> {
        if self.shape == Shape::Array {
            self.file.write_all(if self.count == 0 { b"[]\n" } else { b"\n]\n" })?;
        }
        let file = self.file.into_inner().map_err(io::IntoInnerError::into_error)?;
        file.sync_all()?;
        fs::rename(&self.unfinished, &self.path)
    }

    fn discard(self) {
        if let Err(error) = fs::remove_file(&self.unfinished) {
            tracing::warn!("cannot remove {}: {error}", self.unfinished.display());
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_protocol::Operation;
    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::operation::{CreateChannel, Join, Login, SendMessage, SendToChannel};

    use super::*;

    fn record(index: u64, from: &str, operation: Operation) -> Record {
        let time = WallTime::from_nanos(1_762_204_447_000_000_000);
        let request_id = (index == 4).then(|| "x".to_owned());
        Record { index, time, clock: Lamport::new(index), from: from.to_owned(), operation, request_id }
    }

    #[test]
    fn each_record_is_a_line_of_its_file() {
        let dir = tempfile::tempdir().expect("a directory");
        let mut files = Files::create(dir.path()).expect("files");
        let records: [(&str, Operation); 7] = [
            ("ana", Login::default().into()),
            ("bruno", Login::default().into()),
            ("", CreateChannel { private: false, channel: "geral".into() }.into()),
            ("ana", SendToChannel::new("geral".into(), "oi\n\"você\"".into()).into()),
            ("ana", Join { channel: "geral".into() }.into()),
            ("ana", SendMessage::new("bruno".into(), "olá".into()).into()),
            ("ana", Login::default().into()),
        ];
        let mut writer = Writer::new(&mut files);
        for (index, (from, operation)) in (1..).zip(records) {
            writer.write(&record(index, from, operation), None).expect("written");
        }
        assert_eq!(files.counts(), (2, 1, 2));
        files.finish().expect("finished");
        let read = |name| fs::read_to_string(dir.path().join(name)).expect("a file");
        let t = "2025-11-03T21:14:07.000000Z";
        assert_eq!(
            read("users.json"),
            format!(
                "[\n{{\"user\":\"ana\",\"timestamp\":\"{t}\",\"clock\":1,\"index\":1}},\n\
                 {{\"user\":\"bruno\",\"timestamp\":\"{t}\",\"clock\":2,\"index\":2}}\n]\n"
            )
        );
        assert_eq!(
            read("messages.jsonl"),
            format!(
                "{{\"user\":\"ana\",\"channel\":\"geral\",\"message\":\"oi\\n\\\"você\\\"\",\"timestamp\":\"{t}\",\
                 \"clock\":4,\"index\":4,\"request_id\":\"x\"}}\n\
                 {{\"src\":\"ana\",\"dst\":\"bruno\",\"message\":\"olá\",\"timestamp\":\"{t}\",\"clock\":6,\"index\":6}}\n"
            )
        );
        assert_eq!(
            read("others.jsonl"),
            format!(
                "{{\"service\":\"join\",\"user\":\"ana\",\"channel\":\"geral\",\"timestamp\":\"{t}\",\"clock\":5,\"index\":5}}\n"
            )
        );
        assert_eq!(fs::read_dir(dir.path()).expect("a directory").count(), 5);
    }

    #[test]
    fn an_empty_log_exports_empty_files() {
        let dir = tempfile::tempdir().expect("a directory");
        Files::create(dir.path()).expect("files").finish().expect("finished");
        assert_eq!(fs::read_to_string(dir.path().join("users.json")).expect("a file"), "[]\n");
        assert_eq!(fs::read_to_string(dir.path().join("messages.jsonl")).expect("a file"), "");
    }
}
