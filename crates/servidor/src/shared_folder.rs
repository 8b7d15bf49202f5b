//! Keeps new data off the folders that a virtual machine shares with its host, as under Docker Desktop and WSL.
//!
//! Two containers have held the same exclusive lock there, and SQLite's WAL has been damaged.

use std::path::Path;

use papo_service::Failure;

use crate::settings::Servidor;
use crate::slots;

const SHARING_FILE_SYSTEMS: [&str; 5] = ["virtiofs", "fakeowner", "9p", "fuse.grpcfuse", "fuse.osxfs"];

/// Fails for a new data directory on such a folder. One that is in use already gets a warning, so that an upgrade stops no chat.
pub(crate) fn check(settings: &Servidor) -> Result<(), Failure> {
    let (dir, is_new) = match (&settings.slots, &settings.data) {
        _ if settings.allow_shared_folder => return Ok(()),
        (Some(dir), _) => (dir, !slots::was_claimed(dir)),
        (None, Some(dir)) => (dir, !papo_store::StoppedLog::is_in(dir)),
        (None, None) => return Ok(()),
    };
    papo_service::file_system(dir).map_or(Ok(()), |file_system| judge(dir, &file_system, is_new))
}

fn judge(dir: &Path, file_system: &str, is_new: bool) -> Result<(), Failure> {
    if !SHARING_FILE_SYSTEMS.contains(&file_system) {
        return Ok(());
    }
    let problem = format!(
        "{} is shared with the host of a virtual machine ({file_system}), where locks and databases can fail and lose messages. \
         Use a Docker volume or a Linux disk. Under gVisor or Kata Containers, set PAPO_ALLOW_SHARED_FOLDER=true",
        dir.display()
    );
    if is_new {
        return Err(Failure::config(format!("data: {problem}")));
    }
    tracing::warn!("{problem}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_new_data_on_a_shared_folder_is_refused() {
        let dir = Path::new("/data");
        for file_system in ["virtiofs", "fakeowner", "9p"] {
            let refusal = judge(dir, file_system, true).unwrap_err().to_string();
            assert!(refusal.contains(file_system) && refusal.contains("Linux disk"), "{refusal}");
            assert!(judge(dir, file_system, false).is_ok());
        }
        assert!(["ext4", "overlay", "tmpfs"].iter().all(|file_system| judge(dir, file_system, true).is_ok()));
    }
}
