//! A folder and a bucket in which a test runs commands.

use papo_kit::faulty_bucket::FaultyBucket;

use super::original::ORIGINAL;
use crate::*;

/// The bucket has the original's archive, and the folder has its `key`. In a command, `~` stands for the folder.
pub(super) struct Scene {
    pub(super) home: TempDir,
    pub(super) bucket: FaultyBucket,
}

impl Scene {
    pub(super) fn new() -> Self {
        let home = tempfile::tempdir().expect("a directory");
        let scene = Self { home, bucket: FaultyBucket::start(ORIGINAL.objects.clone()) };
        scene.write("key", &ORIGINAL.key);
        scene
    }

    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.home.path().join(name)
    }

    pub(super) fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        fs::create_dir_all(self.path(name).parent().expect("a folder")).expect("there is room");
        fs::write(self.path(name), content).expect("there is room");
    }

    /// Copies the files of release 0.3.0 to `~/old`, with its archive unpacked.
    pub(super) fn add_old_release(&self) {
        let release = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/2a59ace");
        fs::create_dir(self.path("old")).expect("there is room");
        papo_kit::copy(&release, &self.path("old")).expect("there is room");
        let unpacked =
            Command::new("tar").current_dir(self.path("old")).args(["-xzf", "archive.tar.gz"]).status();
        assert!(unpacked.expect("tar runs").success());
    }

    pub(super) fn start(&self, command: &str) -> Process {
        let mut process = self.prepare(command);
        process.start();
        process
    }

    pub(super) fn prepare(&self, command: &str) -> Process {
        let arguments =
            command.split_whitespace().map(|it| it.replace('~', text(self.home.path()))).collect();
        self.write("output", "");
        let mut process = Process::new("papo", "papo", arguments, self.path("output"));
        self.bucket.variables().iter().for_each(|(name, value)| process.set_variable(name, value));
        process
    }

    /// Requires an exit code, and returns all output.
    #[track_caller]
    pub(super) fn finish(&self, mut process: Process, code: i32) -> String {
        let end = until("the command ends", PATIENCE, || process.ended());
        let said = process.log_tail(1000).replace(text(self.home.path()), "~");
        assert_eq!(end, ProcessExit::Exited(code), "{:?}: {said}", process.arguments());
        said
    }

    #[track_caller]
    pub(super) fn assert_says(&self, command: &str, code: i32, words: &str) -> String {
        let said = self.finish(self.start(command), code);
        assert!(said.contains(words), "{command}: {said}");
        said
    }
}

#[track_caller]
pub(super) fn wait_for_output(process: &mut Process, words: &str) {
    until(words, PATIENCE, || {
        assert!(process.is_running(), "{}", process.log_tail(20));
        process.log_tail(1000).contains(words).then_some(())
    });
}

/// The files in a folder and its subfolders.
pub(super) fn files_in(folder: &Path) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|it| it.path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}
