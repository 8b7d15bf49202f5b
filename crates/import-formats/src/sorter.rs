//! Sorts more records than fit in memory: sorted runs go to a file without a name, and are merged whenever they are read.

use std::cmp::Reverse;
use std::collections::BinaryHeap;
use std::fs::File;
use std::io::{self, BufRead, BufReader, BufWriter, Read, Seek, Write};
use std::ops::{ControlFlow, Range};
use std::path::PathBuf;

use rawzip::{FileReader, RangeReader};
use serde::Serialize;

/// The memory for one run, and later for the buffers of all.
const RUN_BYTES: usize = 4 << 20;

/// Records with equal keys come in any order.
pub type Key = [u64; 4];

/// Takes the records.
#[derive(Default)]
pub struct Sorter {
    folders: Vec<PathBuf>,
    /// `None` as long as one run holds everything.
    file: Option<File>,
    runs: Vec<Range<u64>>,
    keys: Vec<(Key, Range<usize>)>,
    bytes: Vec<u8>,
}

/// Gives them back.
pub struct Sorted {
    file: Option<FileReader>,
    runs: Vec<Range<u64>>,
    last_run: Vec<u8>,
}

impl Sorter {
    /// Its file goes into the first of these folders that is writable.
    pub fn new(folders: Vec<PathBuf>) -> Self {
        Self { folders, ..Self::default() }
    }

    /// Adds a record.
    pub fn push(&mut self, key: Key, record: &impl Serialize) -> io::Result<()> {
        let start = self.bytes.len();
        rmp_serde::encode::write(&mut self.bytes, record).map_err(io::Error::other)?;
        self.keys.push((key, start..self.bytes.len()));
        if self.bytes.len() + size_of_val(&self.keys[..]) >= RUN_BYTES {
            let mut file = self.file.take().map_or_else(|| temporary_file(&self.folders), Ok)?;
            let start = file.stream_position()?;
            self.write_run(BufWriter::with_capacity(64 << 10, &file))?;
            self.runs.push(start..file.stream_position()?);
            self.file = Some(file);
        }
        Ok(())
    }

    fn write_run(&mut self, mut to: impl Write) -> io::Result<()> {
        self.keys.sort_unstable_by_key(|(key, _)| *key);
        for (key, range) in self.keys.drain(..) {
            to.write_all(key.map(u64::to_le_bytes).as_flattened())?;
            to.write_all(&(range.len() as u64).to_le_bytes())?;
            to.write_all(&self.bytes[range])?;
        }
        self.bytes.clear();
        to.flush()
    }

    /// Ends the adding.
    pub fn finish(mut self) -> io::Result<Sorted> {
        let mut last_run = Vec::new();
        self.write_run(&mut last_run)?;
        Ok(Sorted { file: self.file.map(FileReader::from), runs: self.runs, last_run })
    }
}

impl Sorted {
    /// Visits the records, which are in MessagePack, in the order of their keys.
    pub fn each(&self, mut visit: impl FnMut(Key, &[u8]) -> io::Result<ControlFlow<()>>) -> io::Result<()> {
        let mut runs: Vec<Box<dyn BufRead>> = vec![Box::new(&self.last_run[..])];
        let capacity = (RUN_BYTES / (self.runs.len() + 1)).clamp(1 << 10, 64 << 10);
        for (file, range) in self.file.iter().cycle().zip(&self.runs) {
            runs.push(Box::new(BufReader::with_capacity(capacity, RangeReader::new(file, range.clone()))));
        }
        let (mut heads, mut record) = (BinaryHeap::new(), Vec::new());
        for (number, run) in runs.iter_mut().enumerate() {
            heads.extend(head(run)?.map(|head| Reverse((head, number))));
        }
        while let Some(Reverse(([key @ .., length], number))) = heads.pop() {
            record.resize(length as usize, 0);
            runs[number].read_exact(&mut record)?;
            if visit(key, &record)?.is_break() {
                break;
            }
            heads.extend(head(&mut runs[number])?.map(|head| Reverse((head, number))));
        }
        Ok(())
    }
}

/// A file without a name, in the first of these folders that is writable.
pub fn temporary_file(folders: &[PathBuf]) -> io::Result<File> {
    let file = folders.iter().find_map(|it| tempfile::tempfile_in(it).ok());
    file.ok_or_else(|| io::Error::other("no folder for it is writable"))
}

/// The key and the length of a run's next record.
fn head(run: &mut impl BufRead) -> io::Result<Option<[u64; 5]>> {
    if run.fill_buf()?.is_empty() {
        return Ok(None);
    }
    let mut words = [[0; 8]; 5];
    run.read_exact(words.as_flattened_mut())?;
    Ok(Some(words.map(u64::from_le_bytes)))
}
