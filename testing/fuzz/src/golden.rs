use std::fmt::Write as _;
use std::fs;
use std::path::{Path, PathBuf};

use papo_protocol::CLUSTER_VERSION;

/// If this variable is `write`, the samples of the newest cluster version are written again.
const VARIABLE: &str = "PAPO_GOLDEN";

/// Compares today's encodings with the samples in files. Each line of a file is `name hexadecimal`.
///
/// `path` holds the samples of cluster version 1. What version N added is in a file of the same name in the folder `vN` beside it.
/// `PAPO_GOLDEN=write` writes only the newest version's file: the others show what releases wrote.
///
/// # Panics
/// If an encoding differs from its sample, or if one exists without the other.
#[track_caller]
pub fn golden(path: &Path, encoded: &[(String, Vec<u8>)]) {
    compare(path, encoded, std::env::var(VARIABLE).as_deref() == Ok("write"));
}

#[track_caller]
fn compare(path: &Path, encoded: &[(String, Vec<u8>)], may_write: bool) {
    let mut today: Vec<_> = encoded.iter().collect();
    let mut differences = Vec::new();
    for version in 1..=CLUSTER_VERSION {
        let file = file_of(path, version);
        if may_write && version == CLUSTER_VERSION && (file.exists() || !today.is_empty()) {
            let lines: String = today.iter().map(|(name, bytes)| line(name, bytes) + "\n").collect();
            fs::create_dir_all(file.parent().expect("a file in a directory")).expect("it can be made");
            fs::write(&file, lines).expect("it can be written");
        }
        for sample in fs::read_to_string(&file).unwrap_or_default().lines() {
            let position = today.iter().position(|(name, _)| sample.split(' ').next() == Some(name));
            let found =
                position.map(|position| today.remove(position)).map(|(name, bytes)| line(name, bytes));
            if found.as_deref() != Some(sample) {
                differences.push(format!("{}\n left: {found:?}\nright: {:?}", file.display(), Some(sample)));
            }
        }
    }
    assert!(differences.is_empty(), "see docs/contributing.md#stored-formats:\n{}", differences.join("\n"));
    let names: Vec<_> = today.iter().map(|(name, _)| name).collect();
    assert!(
        names.is_empty(),
        "{} lacks {names:?}: see docs/contributing.md#stored-formats",
        file_of(path, CLUSTER_VERSION).display()
    );
}

fn file_of(path: &Path, version: u32) -> PathBuf {
    match version {
        1 => path.to_owned(),
        _ => path.with_file_name(format!("v{version}")).join(path.file_name().expect("a file")),
    }
}

fn line(name: &str, bytes: &[u8]) -> String {
    let mut line = format!("{name} ");
    bytes.iter().for_each(|byte| write!(line, "{byte:02x}").expect("memory takes it"));
    line
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn writing_adds_to_the_newest_version_and_never_changes_an_earlier_one() {
        let dir = std::env::temp_dir().join(format!("papo-golden-{}", std::process::id()));
        let file = dir.join("samples.txt");
        fs::create_dir_all(&dir).expect("it can be made");
        fs::write(&file, "old 01\n").expect("it can be written");
        let write = |old| compare(&file, &[("new".to_owned(), vec![2]), ("old".to_owned(), vec![old])], true);
        write(1);
        assert!(std::panic::catch_unwind(|| write(9)).is_err());
        let read = |version| fs::read_to_string(file_of(&file, version)).expect("it is there");
        assert_eq!([read(1), read(CLUSTER_VERSION)], ["old 01\n", "new 02\n"]);
        fs::remove_dir_all(dir).expect("it is there");
    }

    #[test]
    fn changed_missing_and_additional_samples_are_detected() {
        let file = std::env::temp_dir().join(format!("papo-golden-{}.txt", std::process::id()));
        fs::write(&file, "one 00ff\ntwo \n").expect("it can be written");
        let differs = |pairs: &[(&str, &[u8])]| {
            let encoded: Vec<_> =
                pairs.iter().map(|(name, bytes)| ((*name).to_owned(), bytes.to_vec())).collect();
            std::panic::catch_unwind(|| compare(&file, &encoded, false)).is_err()
        };
        assert!(!differs(&[("one", b"\x00\xff"), ("two", b"")]));
        assert!(differs(&[("one", b"\x00\xfe"), ("two", b"")]));
        assert!(differs(&[("one", b"\x00\xff")]));
        assert!(differs(&[("one", b"\x00\xff"), ("two", b""), ("three", b"")]));
        fs::remove_file(file).expect("it is there");
    }
}
