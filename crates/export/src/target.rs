//! Where an export goes: a zip, a folder or standard output. Only its owner can read it, and it gets its name when it is whole.

use std::fs::{self, DirBuilder, File, Permissions};
use std::io::{self, BufWriter, IsTerminal, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt, PermissionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard};

use papo_import::backup::STREAM;
use papo_service::stage::note;
use papo_service::{Failure, Shutdown};
use tempfile::TempDir;

use crate::model::Output;
use crate::zip::Zip;

/// The exit code that shells give a program after Ctrl-C.
const INTERRUPTED: i32 = 130;
/// The name of the zip in the unfinished folder.
const DRAFT: &str = "export";

/// An export that is being written. Dropping it removes what is there so far.
pub struct Target {
    path: PathBuf,
    /// Its lock is held while a name is made in it, so that an interruption leaves nothing behind.
    unfinished: Arc<Mutex<Option<TempDir>>>,
    form: Form,
}

enum Form {
    Zip(Box<BufWriter<Zip<Box<dyn Write>>>>),
    /// With the file that was begun last.
    Folder(Option<BufWriter<File>>),
}

impl Target {
    /// `path` is `-`, a file whose name ends in `.zip`, or a folder that is new or empty. A `shutdown` removes the export, and
    /// ends the process.
    ///
    /// # Errors
    /// If it is none of these, or cannot be written.
    pub fn open(path: &Path, shutdown: &Shutdown) -> Result<Self, Failure> {
        let is_zip = path.extension().is_some_and(|extension| extension.eq_ignore_ascii_case("zip"));
        let is_free = if is_zip {
            path.is_file()
        } else {
            fs::read_dir(path).is_ok_and(|mut names| names.next().is_none())
        };
        let target = match path.as_os_str() == STREAM {
            true if io::stdout().is_terminal() => {
                return Err(Failure::usage("the zip would go to the terminal: add `> FILE.zip`"));
            }
            true => {
                Self { path: "standard output".into(), unfinished: Arc::default(), form: zip(io::stdout()) }
            }
            false if path.exists() && !is_free => {
                return Err(Failure::usage(format!(
                    "{} exists: give a new or empty folder, FILE.zip, or -",
                    path.display()
                )));
            }
            false => Self::on_disk(path, is_zip).map_err(|error| Failure::disk(at(path, &error)))?,
        };
        let unfinished = Arc::downgrade(&target.unfinished);
        shutdown.on_request(move || {
            let Some(unfinished) = unfinished.upgrade() else { return };
            let mut folder = lock(&unfinished);
            *folder = None;
            note("the export was interrupted");
            std::process::exit(INTERRUPTED);
        });
        Ok(target)
    }

    fn on_disk(path: &Path, is_zip: bool) -> io::Result<Self> {
        let around = if path.is_dir() { path } else { path.parent().unwrap_or(path) };
        fs::create_dir_all(around)?;
        let private = Permissions::from_mode(0o700);
        let folder =
            tempfile::Builder::new().prefix("unfinished-export-").permissions(private).tempdir_in(around)?;
        let form = if is_zip { zip(create(&folder.path().join(DRAFT))?) } else { Form::Folder(None) };
        Ok(Self { path: path.to_owned(), unfinished: Arc::new(Mutex::new(Some(folder))), form })
    }

    pub(crate) fn finish(mut self) -> io::Result<()> {
        self.flush()?;
        let path = self.path.clone();
        self.publish().map_err(|error| at(&path, &error))
    }

    fn publish(self) -> io::Result<()> {
        let is_zip = matches!(self.form, Form::Zip(_));
        if let Form::Zip(zip) = self.form {
            zip.into_inner()?.finish()?;
        }
        let unfinished = lock(&self.unfinished);
        let Some(folder) = unfinished.as_ref().map(TempDir::path) else { return Ok(()) };
        if is_zip {
            File::open(folder.join(DRAFT))?.sync_all()?;
            fs::rename(folder.join(DRAFT), &self.path)
        } else if self.path.exists() {
            // A mounted folder cannot be replaced.
            fs::read_dir(folder)?.try_for_each(|child| {
                let child = child?;
                fs::rename(child.path(), self.path.join(child.file_name()))
            })
        } else {
            fs::rename(folder, &self.path)
        }
    }

    fn begin_in_folder(&mut self, path: &str) -> io::Result<()> {
        let unfinished = lock(&self.unfinished);
        let root = unfinished.as_ref().expect("a folder is on a disk").path();
        let (folder, name) = path.rsplit_once('/').unwrap_or(("", path));
        DirBuilder::new().recursive(true).mode(0o700).create(root.join(folder))?;
        let file = (!name.is_empty()).then(|| create(&root.join(path))).transpose()?;
        self.form = Form::Folder(file.map(BufWriter::new));
        Ok(())
    }
}

impl Output for Target {
    fn begin_sized(&mut self, path: &str, size: u64) -> io::Result<()> {
        self.flush()?;
        let begun = match &mut self.form {
            Form::Zip(zip) => zip.get_mut().begin_sized(path, size),
            Form::Folder(_) => self.begin_in_folder(path),
        };
        begun.map_err(|error| at(&self.path, &error))
    }
}

impl Write for Target {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = match &mut self.form {
            Form::Zip(zip) => zip.write(bytes),
            Form::Folder(file) => file.as_mut().expect("a file was begun").write(bytes),
        };
        written.map_err(|error| at(&self.path, &error))
    }

    fn flush(&mut self) -> io::Result<()> {
        let flushed = match &mut self.form {
            Form::Zip(zip) => zip.flush(),
            Form::Folder(file) => file.as_mut().map_or(Ok(()), Write::flush),
        };
        flushed.map_err(|error| at(&self.path, &error))
    }
}

fn zip(out: impl Write + 'static) -> Form {
    let out: Box<dyn Write> = Box::new(BufWriter::new(out));
    Form::Zip(Box::new(BufWriter::new(Zip::new(out, jiff::Zoned::now().datetime()))))
}

fn create(path: &Path) -> io::Result<File> {
    File::options().write(true).create_new(true).mode(0o600).open(path)
}

fn lock(unfinished: &Mutex<Option<TempDir>>) -> MutexGuard<'_, Option<TempDir>> {
    unfinished.lock().expect("a panic ends the process")
}

fn at(path: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", path.display()))
}
