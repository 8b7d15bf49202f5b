//! Recognises what `papo restore` or `papo import` was given instead of its own input, and names the right command.
//!
//! It guesses only after a command has failed, so a wrong guess never refuses good input.

mod listing;

use std::fs::File;
use std::io::Read;
use std::path::{Path, PathBuf};

use flate2::read::GzDecoder;
use papo_bucket::{BucketSettings, S3Settings};
use papo_import::backup::RECORD_FILES;
use papo_service::Failure;

use self::listing::Lister;

/// How much of a file shows what it is.
const HEAD_BYTES: u64 = 4096;
/// How many subfolders are searched.
const SUBFOLDERS: usize = 16;

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Archive,
    /// A zip or a tar of an archive's folder.
    PackedArchive,
    Backup,
    Export,
    /// The `--data` of `papo local`.
    ChatData,
    /// The `--data` of one servidor.
    Disk,
}

/// What is at a path, or near it.
pub(crate) struct Found {
    kind: Kind,
    path: PathBuf,
}

/// Returns what `place` holds, unless that is an archive or unknown.
pub(crate) fn instead_of_archive(place: &Path, server: &S3Settings) -> Option<Found> {
    let mut found = recognise(place, server);
    found.sort_by_key(|it| it.kind != Kind::Archive);
    found.into_iter().next().filter(|it| it.kind != Kind::Archive || it.path != place)
}

/// Runs an import. If it fails, and `input` is not for importing, adds the right command.
pub(crate) fn import_or_advise(
    input: &Path,
    server: &S3Settings,
    import: impl FnOnce() -> Result<(), Failure>,
) -> Result<(), Failure> {
    // The import would wait for a chat, and then complain about every line.
    let result = if is_encrypted(input) {
        Err(Failure::failed(format!("{} is encrypted with age, and cannot be imported", input.display())))
    } else {
        import()
    };
    result.map_err(|failure| explain_import(input, server, failure))
}

fn is_encrypted(path: &Path) -> bool {
    // Reading a pipe would take its bytes from the import.
    path.is_file()
        && File::open(path)
            .ok()
            .and_then(read_head)
            .is_some_and(|head| head.starts_with(b"age-encryption.org/"))
}

fn explain_import(input: &Path, server: &S3Settings, failure: Failure) -> Failure {
    match recognise(input, server).as_slice() {
        found @ [first, ..] if !found.iter().any(Found::is_for_import) => {
            Failure::new(failure.exit(), format!("{failure}\n{}", first.advice(server)))
        }
        _ => failure,
    }
}

impl Found {
    pub(crate) const fn is_for_import(&self) -> bool {
        matches!(self.kind, Kind::Backup | Kind::Export)
    }

    /// False for a backup in a subfolder of `place`, which may be a wrong path to an archive.
    pub(crate) fn is_at(&self, place: &Path) -> bool {
        place.starts_with(&self.path) || self.kind == Kind::Export && self.path.parent() == Some(place)
    }

    /// Says what it is, and which command takes it.
    pub(crate) fn advice(&self, server: &S3Settings) -> String {
        let path = self.path.display().to_string();
        let is_in_bucket = path.starts_with("s3://");
        let mut place = quoted(&path);
        if is_in_bucket {
            let flags = BucketSettings { files_bucket: None, server: server.clone() }.flags();
            let given = flags.iter().filter(|(_, value)| !value.is_empty());
            place.extend(given.map(|(flag, value)| format!(" --{flag} {}", quoted(value))));
        }
        let restore = |place: &str| format!("papo restore {place} --key KEY_FILE --data NEW_FOLDER");
        let (what, command) = match self.kind {
            Kind::Archive => ("an archive. Restore it with its key", restore(&place)),
            Kind::PackedArchive => ("a packed archive. Unpack it, and restore its folder", restore("FOLDER")),
            Kind::Backup => {
                ("a backup, not an archive. Start a chat, and import it", format!("papo import {place}"))
            }
            Kind::Export if is_in_bucket => (
                "an export, not an archive. Download it, start a chat, and import it",
                "papo import FILE".into(),
            ),
            Kind::Export => {
                ("an export, not an archive. Start a chat, and import it", format!("papo import {place}"))
            }
            Kind::ChatData => (
                "the data of a chat, which needs no restore and no import. Start it",
                format!("papo local --data {place}"),
            ),
            Kind::Disk => {
                return format!(
                    "{path} holds the disk of a servidor, which needs no restore and no import. Start its chat on it."
                );
            }
        };
        format!("{path} holds {what}:\n\n    {command}\n")
    }
}

/// Returns a word as a shell needs it.
fn quoted(word: &str) -> String {
    if word.chars().all(|it| it.is_alphanumeric() || "/.:_-".contains(it)) {
        return word.to_owned();
    }
    format!("'{}'", word.replace('\'', r"'\''"))
}

/// Looks at the path itself, then for an archive that it is a part of, and then into its subfolders.
fn recognise(path: &Path, server: &S3Settings) -> Vec<Found> {
    let Some(lister) = Lister::new(path, server) else { return Vec::new() };
    let mut found = in_folder(&lister, path);
    if found.is_empty() && lister.is_file(path) {
        found.extend(as_file(path));
    }
    if found.is_empty() {
        found.extend(archive_around(&lister, path));
    }
    if !found.iter().any(|it| it.kind == Kind::Archive) {
        let subfolders = lister.list(path).folders.into_iter().take(SUBFOLDERS);
        found.extend(subfolders.flat_map(|name| in_folder(&lister, &path.join(name))));
    }
    found
}

fn in_folder(lister: &Lister, folder: &Path) -> Vec<Found> {
    let listing = lister.list(folder);
    let has = |name: &str| listing.files.contains(name);
    let is_dated_backup = |name: &String| name.starts_with("chat-") && name.ends_with("Z.jsonl");
    let has_pieces = || lister.list(&folder.join("log")).files.iter().any(|name| name.ends_with(".age"));
    let signs = [
        (Kind::Archive, has("head.age") || (listing.folders.contains("log") && has_pieces())),
        (Kind::Backup, has("messages.jsonl") || listing.files.iter().any(is_dated_backup)),
        (Kind::Export, RECORD_FILES.into_iter().any(has)),
        (Kind::ChatData, folder.join(crate::local::servidor_name(1)).join("log.db").exists()),
        (Kind::Disk, has("log.db")),
    ];
    let kinds = signs.into_iter().filter_map(|(kind, is_there)| is_there.then_some(kind));
    // If the names have dates, the last one is the newest.
    let mut files = listing.files.iter().rev().filter(|name| kind_by_name(name).is_some());
    let file = files.find_map(|name| as_file(&folder.join(name)));
    kinds.map(|kind| Found { kind, path: folder.to_owned() }).chain(file).collect()
}

fn archive_around(lister: &Lister, path: &Path) -> Option<Found> {
    let is_part = |it: &Path| {
        it.extension().is_some_and(|end| end == "age") || it.ends_with("log") || it.ends_with("files")
    };
    let parents = path.ancestors().take_while(|it| is_part(it)).filter_map(Path::parent);
    parents.flat_map(|parent| in_folder(lister, or_current(parent))).find(|it| it.kind == Kind::Archive)
}

fn or_current(folder: &Path) -> &Path {
    if folder.as_os_str().is_empty() { Path::new(".") } else { folder }
}

fn as_file(path: &Path) -> Option<Found> {
    let kind = if path.is_file() { kind_by_content(path) } else { kind_by_name(path.to_str()?) };
    Some(Found { kind: kind?, path: path.to_owned() })
}

fn kind_by_name(name: &str) -> Option<Kind> {
    let endings = [(".jsonl", Kind::Backup), (".jsonl.gz", Kind::Backup), (".zip", Kind::Export)];
    endings.into_iter().find_map(|(ending, kind)| name.to_lowercase().ends_with(ending).then_some(kind))
}

fn kind_by_content(path: &Path) -> Option<Kind> {
    let head =
        read_head(GzDecoder::new(File::open(path).ok()?)).or_else(|| read_head(File::open(path).ok()?))?;
    let text = String::from_utf8_lossy(&head);
    let is_packed = text.starts_with("PK") || text.contains("\0ustar");
    if is_packed && ["head.age", "log/0000", "files/0000"].iter().any(|name| text.contains(name)) {
        Some(Kind::PackedArchive)
    } else if papo_import_formats::may_be_export(&head) {
        Some(Kind::Export)
    } else {
        text.trim_start_matches('\u{feff}').trim_start().starts_with('{').then_some(Kind::Backup)
    }
}

fn read_head(file: impl Read) -> Option<Vec<u8>> {
    let mut head = Vec::new();
    file.take(HEAD_BYTES).read_to_end(&mut head).ok()?;
    Some(head)
}
