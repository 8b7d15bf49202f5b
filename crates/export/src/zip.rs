//! Writes an export as a zip, to a stream.

use std::io::{self, Write};
use std::mem::ManuallyDrop;

use jiff::civil::DateTime;
use zip::write::{SimpleFileOptions, StreamWriter};
use zip::{CompressionMethod, ZIP64_BYTES_THR, ZipWriter};

use crate::model::Output;

pub(crate) struct Zip<W: Write> {
    /// Dropping it would write the directory, and a failed export on standard output would look whole.
    writer: ManuallyDrop<ZipWriter<StreamWriter<W>>>,
    options: SimpleFileOptions,
}

impl<W: Write> Zip<W> {
    pub(crate) fn new(out: W, now: DateTime) -> Self {
        Self {
            writer: ManuallyDrop::new(ZipWriter::new_stream(out)),
            options: SimpleFileOptions::default().last_modified_time(now.try_into().unwrap_or_default()),
        }
    }

    /// Writes the directory, without which no program opens the zip.
    pub(crate) fn finish(self) -> io::Result<()> {
        ManuallyDrop::into_inner(self.writer).finish()?.into_inner().flush()
    }
}

impl<W: Write> Output for Zip<W> {
    fn begin_sized(&mut self, path: &str, size: u64) -> io::Result<()> {
        if path.ends_with('/') {
            return Ok(self.writer.add_directory(path, self.options.unix_permissions(0o700))?);
        }
        let options = self
            .options
            .unix_permissions(0o600)
            .compression_method(CompressionMethod::Deflated)
            .compression_level(Some(1))
            // Compression can make a file larger.
            .large_file(size >= ZIP64_BYTES_THR / 2);
        Ok(self.writer.start_file(path, options)?)
    }
}

impl<W: Write> Write for Zip<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.writer.write(bytes)
    }

    /// Nothing is readable before the end.
    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use std::io::Cursor;

    use zip::ZipArchive;

    use super::*;

    const NAMES: [&str; 2] = ["ação/1.json", "2.json"];

    fn unfinished(bytes: &mut Vec<u8>) -> Zip<&mut Vec<u8>> {
        let mut zip = Zip::new(bytes, DateTime::default());
        zip.begin("vazio/").expect("written");
        for (name, size) in NAMES.into_iter().zip([0, 5 << 30]) {
            zip.begin_sized(name, size).expect("written");
            zip.write_all(name.as_bytes()).expect("written");
        }
        zip
    }

    #[test]
    fn a_finished_zip_has_its_folders_and_private_files() {
        let mut bytes = Vec::new();
        unfinished(&mut bytes).finish().expect("written");
        let mut archive = ZipArchive::new(Cursor::new(bytes)).expect("it opens");
        assert!(archive.by_name("vazio/").expect("it is listed").is_dir());
        for name in NAMES {
            let file = archive.by_name(name).expect("it is listed");
            assert_eq!(file.unix_mode(), Some(0o100_600));
            assert_eq!(io::read_to_string(file).expect("it is whole"), name);
        }
    }

    #[test]
    fn an_unfinished_zip_does_not_open() {
        let mut bytes = Vec::new();
        unfinished(&mut bytes);
        assert!(ZipArchive::new(Cursor::new(bytes)).is_err());
    }
}
