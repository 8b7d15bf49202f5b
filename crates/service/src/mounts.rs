//! What the system knows about the mount of a path.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

/// Whether something is mounted at `path`.
pub(crate) fn is_mount_point(path: &Path) -> bool {
    // The device shows only a mount of another file system.
    let device = |path: &Path| Some(path.metadata().ok()?.dev());
    let parent = path.parent().and_then(device);
    parent.is_some_and(|parent| Some(parent) != device(path)) && path.is_dir()
        || mount(path).is_some_and(|mount| mount.is_root)
}

/// Returns the type of the file system that has `path`, or would have it, such as `ext4`. Only Linux knows it.
pub fn file_system(path: &Path) -> Option<String> {
    let mount = std::path::absolute(path).ok()?.ancestors().find_map(mount)?;
    let table = fs::read("/proc/self/mountinfo").ok()?;
    type_of(mount.id, &String::from_utf8_lossy(&table)).map(str::to_owned)
}

/// Reads the table that `man proc_pid_mountinfo` describes. Its paths have no spaces, because they are escaped.
fn type_of(mount: u64, table: &str) -> Option<&str> {
    let start = format!("{mount} ");
    let line = table.lines().find(|line| line.starts_with(&start))?;
    line.split_once(" - ")?.1.split(' ').next()
}

struct Mount {
    id: u64,
    /// Whether the path is the top of the mount.
    is_root: bool,
}

#[cfg(target_os = "linux")]
fn mount(path: &Path) -> Option<Mount> {
    use rustix::fs::{AtFlags, CWD, StatxAttributes, StatxFlags, statx};

    let found = statx(CWD, path, AtFlags::empty(), StatxFlags::MNT_ID).ok()?;
    let is_root = found.stx_attributes.contains(StatxAttributes::MOUNT_ROOT);
    (found.stx_mask & StatxFlags::MNT_ID.bits() != 0).then_some(Mount { id: found.stx_mnt_id, is_root })
}

#[cfg(not(target_os = "linux"))]
fn mount(_: &Path) -> Option<Mount> {
    None
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn the_type_is_that_of_the_mount_with_the_id() {
        let table = "412 380 0:61 / / rw,relatime master:1 - overlay overlay rw\n\
                     41 412 0:43 /Users/a\\040-\\040b /data rw,nosuid - fakeowner /run/host_mark/Users rw\n";
        assert_eq!([412, 41, 4].map(|id| type_of(id, table)), [Some("overlay"), Some("fakeowner"), None]);
    }

    #[cfg(target_os = "linux")]
    #[test]
    fn a_missing_folder_has_the_file_system_of_its_parent() {
        assert_eq!(file_system(Path::new("/proc/missing/folder")).as_deref(), Some("proc"));
        assert!(is_mount_point(Path::new("/proc")) && !is_mount_point(Path::new("/proc/self/fd")));
    }

    proptest! {
        #[test]
        fn any_table_gives_one_word_or_none(table in "(1| |-| - |\n|é|9p){0,16}") {
            prop_assert!(type_of(1, &table).is_none_or(|word| !word.contains([' ', '\n'])));
        }
    }
}
