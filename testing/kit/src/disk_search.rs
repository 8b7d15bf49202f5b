use std::fs;
use std::path::Path;

/// Returns the files below `directory` that contain one of these texts.
///
/// # Panics
/// If there is no such directory.
#[track_caller]
pub fn files_containing(directory: &Path, texts: &[&str]) -> Vec<String> {
    assert!(directory.is_dir(), "{} is no directory", directory.display());
    search(directory, texts)
}

/// A servidor may delete files and folders in the meantime.
fn search(path: &Path, texts: &[&str]) -> Vec<String> {
    if let Ok(children) = fs::read_dir(path) {
        return children.flatten().flat_map(|child| search(&child.path(), texts)).collect();
    }
    let bytes = fs::read(path).unwrap_or_default();
    let is_found = texts.iter().any(|text| memchr::memmem::find(&bytes, text.as_bytes()).is_some());
    is_found.then(|| path.display().to_string()).into_iter().collect()
}
