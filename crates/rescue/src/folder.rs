//! Opens the folder that an operator has named, or says which one to name instead.

use std::fmt::Display;
use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use papo_service::Failure;
use papo_store::{OpenError, StoppedLog};

pub(crate) fn open(folder: &Path) -> Result<StoppedLog, Failure> {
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
    let mut names: Vec<_> =
        children.filter(|child| StoppedLog::is_in(child)).map(|child| child.display().to_string()).collect();
    names.sort();
    (!names.is_empty()).then(|| names.join(" or "))
}
