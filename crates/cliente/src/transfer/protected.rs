//! The places that transfers neither read nor write.
//!
//! People who attach to a client in a pod have no other access to its disk, which holds its keys and the sessions of others.

use std::fs::{self, File};
use std::os::unix::fs::{FileExt, MetadataExt};
use std::path::{Path, PathBuf};

use super::problem::Problem;

/// The memory and settings of processes, and the secrets that Kubernetes and Docker mount.
const SYSTEM: [&str; 4] = ["/proc", "/sys", "/run/secrets", "/var/run/secrets"];
/// Key files are much shorter.
const KEY_FILE_BYTES: usize = 16 * 1024;

/// Files, and folders with all that they contain.
#[derive(Debug)]
pub(crate) struct Protected(Vec<PathBuf>);

impl Protected {
    /// Protects the client's own files and folders, and those of the system.
    pub(crate) fn new(own: impl IntoIterator<Item = PathBuf>) -> Self {
        Self(own.into_iter().chain(SYSTEM.map(PathBuf::from)).collect())
    }

    /// Checks a canonical path. Inodes are compared, since a place can have many names.
    pub(super) fn check(&self, real: &Path) -> Result<(), Problem> {
        let inode = |path: &Path| fs::metadata(path).ok().map(|it| (it.dev(), it.ino()));
        let protected: Vec<_> = self.0.iter().filter_map(|path| inode(path)).collect();
        if real.ancestors().filter_map(inode).any(|it| protected.contains(&it)) {
            return Err(Problem::protected());
        }
        Ok(())
    }
}

/// Key files are recognised by their content, because those of services and operators may lie beside the client's.
pub(super) fn is_key_file(file: &File) -> bool {
    let mut start = vec![0; KEY_FILE_BYTES];
    let count = file.read_at(&mut start, 0).unwrap_or(0);
    count < KEY_FILE_BYTES
        && str::from_utf8(&start[..count]).is_ok_and(|text| papo_service::keys::parse(text).is_ok())
}
