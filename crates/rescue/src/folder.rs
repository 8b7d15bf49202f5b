//! Opens the folders that an operator has named, or says which ones to name instead.

use std::fmt::Display;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use papo_protocol::log::Index;
use papo_service::Failure;
use papo_store::{DAMAGED, OpenError, StoppedLog};

use crate::history::History;
use crate::source::Source;

/// Opens every log that can be opened, and notes the other folders in `history`. `stop` and `done` are for [`Source::translate`].
///
/// # Errors
/// If none can be opened.
pub(crate) fn open_all(
    folders: &[PathBuf],
    stop: Index,
    done: impl Fn(Index),
    history: &mut History,
) -> Result<Vec<Source>, Failure> {
    let mut folders = folders.to_vec();
    folders.sort_by_cached_key(|folder| identity(folder));
    folders.dedup_by_key(|folder| identity(folder));
    let mut sources = Vec::new();
    let mut failures = Vec::new();
    for folder in folders {
        if let Ok(log) = open(&folder.join(DAMAGED)) {
            sources.push(Source::new(folder.clone(), log, true));
        }
        match open(&folder) {
            Ok(log) => sources.push(Source::new(folder, log, false)),
            Err(failure) => failures.push((folder, failure)),
        }
    }
    if let Some((_, first)) = failures.first().filter(|_| sources.is_empty()) {
        let reasons: Vec<_> = failures.iter().map(|(_, failure)| failure.to_string()).collect();
        return Err(Failure::new(first.exit(), reasons.join("\n")));
    }
    for (folder, failure) in failures {
        history.skip(folder, failure);
    }
    for source in &mut sources {
        source.translate(stop, &done).map_err(Failure::disk)?;
    }
    // A translation has other salts than a conversion, so the two cannot be compared.
    if !sources.iter().all(Source::is_of_first_release) {
        for old in sources.extract_if(.., |source| source.is_of_first_release()) {
            history.skip(old.folder, "it is a disk of the first release, unlike the others");
        }
    }
    Ok(sources)
}

fn identity(folder: &Path) -> PathBuf {
    folder.canonicalize().unwrap_or_else(|_| folder.to_owned())
}

fn open(folder: &Path) -> Result<StoppedLog, Failure> {
    if !StoppedLog::is_in(folder) {
        return Err(Failure::usage(without_log(folder)));
    }
    // The store's own advice is for a servidor whose cluster is healthy.
    StoppedLog::open(folder).map_err(|error| match error {
        OpenError::AlreadyInUse { dir } => Failure::failed(format!(
            "a servidor is running on {}. Stop it first. If the chat still answers, use `papo export -` instead",
            dir.display()
        )),
        OpenError::NotWritable { path, detail } => {
            Failure::disk(not_permitted(&path, detail))
        }
        OpenError::Corrupt { path, detail } | OpenError::Io { path, detail } => Failure::disk(format!(
            "{} cannot be read: {detail}. Try the folder of another servidor",
            path.display()
        )),
        OpenError::NewerSchema { .. } | OpenError::Full { .. } => Failure::disk(error),
    })
}

fn not_permitted(path: &Path, detail: impl Display) -> String {
    format!("{}: {detail}. Run this command as its owner", path.display())
}

fn without_log(folder: &Path) -> String {
    let problem = match fs::read_dir(folder) {
        Ok(_) => "it has no log.db".to_owned(),
        Err(error) if error.kind() == ErrorKind::PermissionDenied => return not_permitted(folder, error),
        Err(error) => error.to_string(),
    };
    let examples = logs_within(folder).unwrap_or_else(|| "papo-data/servidor-1".to_owned());
    format!("{}: {problem}. Give the folder of one servidor, such as {examples}", folder.display())
}

/// Names the subfolders that have a log: the servidores of a whole chat, or data that was set aside.
pub(crate) fn logs_within(folder: &Path) -> Option<String> {
    let children = fs::read_dir(folder).ok()?.flatten().map(|child| child.path());
    let children = children.filter(|child| !child.ends_with(DAMAGED));
    let mut names: Vec<_> =
        children.filter(|child| StoppedLog::is_in(child)).map(|child| child.display().to_string()).collect();
    names.sort();
    (!names.is_empty()).then(|| names.join(" or "))
}
