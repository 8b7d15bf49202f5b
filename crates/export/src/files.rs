//! Copies the bytes of files into the output.

use std::io::{self, Seek, Write};

use papo_import::backup::{Downloaded, download};
use papo_protocol::FileInfo;
use papo_service::stage::{Stage, note};

use crate::model::{File, Output};
use crate::source::Source;
use crate::spool::{no_room, temporary_file};

pub(crate) struct Copier<'a> {
    out: &'a mut dyn Output,
    path_of: fn(&File) -> String,
    no_files: bool,
    copied: u64,
    lost: u64,
    bytes: u64,
    expected_bytes: u64,
    stage: Stage,
}

impl From<FileInfo> for File {
    fn from(FileInfo { id, name, size, media_type, .. }: FileInfo) -> Self {
        Self { id, name, size, media_type, ..Self::default() }
    }
}

impl<'a> Copier<'a> {
    pub(crate) fn new(out: &'a mut dyn Output, path_of: fn(&File) -> String, no_files: bool) -> Self {
        Self {
            out,
            path_of,
            no_files,
            copied: 0,
            lost: 0,
            bytes: 0,
            expected_bytes: 0,
            stage: Stage::new("copying files", "MiB"),
        }
    }

    /// Adds to the total that the progress shows.
    pub(crate) const fn expect(&mut self, bytes: u64) {
        self.expected_bytes += bytes;
    }

    /// How many files were copied, and how many are lost.
    pub(crate) fn counts(self) -> (u64, u64) {
        (self.copied, self.lost)
    }

    /// Returns the path of a profile picture or an emoji, if it has one.
    pub(crate) fn copy_picture(
        &mut self,
        source: &mut Source<'_>,
        picture: FileInfo,
    ) -> io::Result<Option<String>> {
        let mut file = File::from(picture);
        self.expect(file.size);
        self.copy(source, &mut file)?;
        Ok(file.path)
    }

    /// Gives the file its path, unless it is lost or left out.
    pub(crate) fn copy(&mut self, source: &mut Source<'_>, file: &mut File) -> io::Result<()> {
        if self.no_files {
            return Ok(());
        }
        // Any chunk may turn out to be lost, and a stream cannot take the earlier ones back.
        let mut whole = temporary_file()?;
        let label = format!("file {}", file.id);
        let mut first_sign = None;
        let downloaded = download(source.chat, file.id, file.size, source.upto, &label, |chunk| {
            first_sign = first_sign.or(chunk.trim_ascii_start().first().copied());
            self.bytes += chunk.len() as u64;
            self.stage.reached(self.bytes >> 20, Some(self.expected_bytes >> 20));
            Ok(whole.write_all(&chunk).map_err(no_room)?)
        });
        let downloaded = downloaded.map_err(|failure| io::Error::other(failure.to_string()))?;
        if downloaded != Downloaded::Whole {
            let why = if downloaded == Downloaded::Lost {
                "is lost"
            } else {
                "was deleted meanwhile, or is out of reach"
            };
            note(format_args!("{label} {why}, so the export lacks its bytes"));
            self.lost += 1;
            return Ok(());
        }
        file.begins_with_tag = first_sign == Some(b'<');
        self.out.begin_sized(file.path.insert((self.path_of)(file)), file.size)?;
        whole.rewind()?;
        io::copy(&mut whole, self.out)?;
        self.copied += 1;
        Ok(())
    }
}
