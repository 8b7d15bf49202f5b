//! Other users of the machine can read nothing that Papo has written.

use std::os::unix::fs::PermissionsExt;
use std::os::unix::process::CommandExt;

use rustix::fs::Mode;

use super::*;

const NOBODY: u32 = 65534;
const SECRET: &str = "só para você";

/// A folder that everybody may enter, and the usual umask.
fn shared_home() -> TempDir {
    rustix::process::umask(Mode::from_raw_mode(0o022));
    let home = tempfile::tempdir().expect("a directory");
    fs::set_permissions(&home, fs::Permissions::from_mode(0o755)).expect("it is ours");
    fs::write(home.path().join("public"), "").expect("written");
    home
}

fn mode(path: &Path) -> u32 {
    path.metadata().expect("it is there").permissions().mode() & 0o777
}

fn with_contents(path: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(path).into_iter().flatten().flatten();
    entries.flat_map(|entry| with_contents(&entry.path())).chain([path.to_owned()]).collect()
}

/// Returns `None` unless this process may become another user, as root may.
fn read_by_nobody(paths: &[PathBuf]) -> Option<String> {
    let script =
        r#"for path; do if cat "$path" || ls "$path/"; then echo "$path" >&3; fi; done 3>&1 >/dev/null 2>&1"#;
    let output = Command::new("sh").args(["-c", script, "sh"]).args(paths).uid(NOBODY).gid(NOBODY).output();
    output.ok().map(|output| String::from_utf8_lossy(&output.stdout).into_owned())
}

#[track_caller]
fn assert_private(home: &TempDir, name: &str) {
    let paths = with_contents(&home.path().join(name));
    let is_open = |path: &&PathBuf| path.metadata().is_ok_and(|it| it.permissions().mode() & 0o077 != 0);
    assert!(home.path().join(name).exists(), "{name} is missing");
    assert_eq!(paths.iter().filter(is_open).collect::<Vec<_>>(), Vec::<&PathBuf>::new());
    // The public file shows that the attempt could succeed.
    if read_by_nobody(&[home.path().join("public")]).is_some_and(|read| !read.is_empty()) {
        assert_eq!(read_by_nobody(&paths).as_deref(), Some(""));
    }
}

/// Gives a folder the modes with which releases up to 0.5.0 made it.
fn open_up(path: &Path) {
    assert!(Command::new("chmod").args(["-R", "go+rX"]).arg(path).status().expect("it runs").success());
}

/// Runs a command in the folder, with its output redirected to a new file there.
#[track_caller]
fn redirect(home: &TempDir, chat: &Local, command: &str, file: &str) {
    let output = Command::new(env!("CARGO_BIN_EXE_papo"))
        .args(command.split(' '))
        .current_dir(home)
        .env("PAPO_PORTS", chat.lowest.to_string())
        .env("PAPO_DATA", &chat.data)
        .stdout(fs::File::create(home.path().join(file)).expect("there is room"))
        .output()
        .expect("it runs");
    assert!(output.status.success(), "papo {command}: {output:?}");
}

fn chat_with_a_secret(home: &TempDir) -> Local {
    let mut chat = Local::new(home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let [ana, _] =
        ["ana", "bia"].map(|user| chat.settle("login", &json!({"user": user})).data["session"].take());
    assert!(chat.settle("message", &json!({"session": ana, "dst": "bia", "message": SECRET})).is_ok());
    chat
}

#[test]
fn a_chat_its_archive_and_its_restored_and_imported_copies_are_private() {
    let [home, restored_home, imported_home] = [(); 3].map(|()| shared_home());
    let mut chat = chat_with_a_secret(&home);
    assert_private(&home, "data");
    chat.stop();
    open_up(&chat.data);
    chat.start();
    assert_private(&home, "data");

    let [place, key] = ["archive", "key"].map(|name| home.path().join(name));
    redirect(&home, &chat, "archive-key -", "key");
    let ports = format!("--ports={}", chat.lowest);
    let arguments = ["archive", text(&place), "--key", text(&key), "--data", text(&chat.data), &ports];
    let mut archiver =
        Process::new("archive", "papo", arguments.map(str::to_owned).into(), home.path().join("log"));
    archiver.start();
    until("the archive has a head", PATIENCE, || place.join("head.age").exists().then_some(()));
    assert_eq!(archiver.terminate(), ProcessExit::Exited(0));
    assert_private(&home, "archive");
    open_up(&place);
    archiver.start();
    until("the archiver has restricted its folder", PATIENCE, || (mode(&place) == 0o700).then_some(()));
    assert_eq!(archiver.terminate(), ProcessExit::Exited(0));
    assert_private(&home, "archive");

    let mut restored = Local::new(&restored_home, lowest_port(), &[]);
    papo_says(&[
        "restore",
        text(&place),
        "--key",
        text(&key),
        "--data",
        text(&restored.data),
        "--servidores=1",
    ]);
    assert_private(&restored_home, "data");
    restored.start();
    assert_private(&restored_home, "data");
    restored.stop();

    redirect(&home, &chat, "export -", "chat.jsonl");
    chat.stop();
    let mut imported = Local::new(&imported_home, lowest_port(), &["--servidores=1"]);
    imported.start();
    redirect(&home, &imported, "import chat.jsonl", "report");
    assert_private(&imported_home, "data");
    imported.stop();
}

#[test]
fn commands_restrict_the_files_that_get_their_secrets() {
    let home = shared_home();
    let mut chat = chat_with_a_secret(&home);
    for (command, folder) in
        [("export export", "export"), ("export pages --format=html", "pages"), ("backup backups", "backups")]
    {
        redirect(&home, &chat, command, "summary");
        assert_private(&home, folder);
        assert_eq!(mode(&home.path().join("summary")), 0o644, "{command}");
    }
    let secret = [
        "export -",
        "export - --format=slack",
        "backup backups --latest",
        "archive-key -",
        "bot robo",
        "token robo",
    ];
    for (number, command) in secret.into_iter().chain(["setup", "invite", "people", "audit"]).enumerate() {
        let file = format!("output-{number}");
        redirect(&home, &chat, command, &file);
        assert_private(&home, &file);
    }
    redirect(&home, &chat, "completions bash", "completions");
    assert_eq!(mode(&home.path().join("completions")), 0o644);
    chat.stop();

    redirect(&home, &chat, "export --from-disk data/servidor-1", "rescued");
    assert!(fs::read_to_string(home.path().join("rescued")).expect("a file").contains(SECRET));
    assert_private(&home, "rescued");
}

#[test]
fn the_disks_of_a_release_are_restricted_and_other_files_beside_them_are_left_alone() {
    let home = shared_home();
    let mut chat = Local::new(&home, lowest_port(), &[]);
    let disks = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../testing/releases/2339d91/disks.tar.gz");
    fs::create_dir(&chat.data).expect("there is room");
    assert!(
        Command::new("tar")
            .arg("-xzof")
            .arg(disks)
            .current_dir(&chat.data)
            .status()
            .expect("it runs")
            .success()
    );
    fs::write(chat.data.join("notes"), "").expect("written");
    assert_eq!(mode(&chat.data.join("servidor-1/log.db")), 0o644);
    chat.start();
    for name in ["servidor-1", "servidor-2", "servidor-3", "keys", "logs"] {
        assert_private(&home, &format!("data/{name}"));
    }
    assert_eq!([mode(&chat.data), mode(&chat.data.join("notes"))], [0o755, 0o644]);
    chat.stop();
}

#[test]
fn a_servidor_restricts_its_slot() {
    let home = shared_home();
    let slots = home.path().join("slots");
    let port = format!("--port={}", lowest_port());
    let arguments = ["servidor", "--listen=127.0.0.1", &port, "--slots", text(&slots)].map(str::to_owned);
    let mut servidor = Process::new("servidor", "papo", arguments.into(), home.path().join("servidor.log"));
    servidor.start();
    until("it has a log", PATIENCE, || slots.join("1/log.mark").exists().then_some(()));
    servidor.kill9();
    assert_private(&home, "slots");
    open_up(&slots);
    servidor.start();
    until("it has restricted the folder", PATIENCE, || (mode(&slots) == 0o700).then_some(()));
    servidor.kill9();
    assert_private(&home, "slots");
}
