//! `papo restore` when the storage fails, the process dies, or the operator makes a mistake.

mod original;
mod scene;
mod wrong_input;

use papo_kit::faulty_bucket::Fault;
use papo_protocol::CHUNK_BYTES;

use self::original::{CHUNKS, ERASED, ORIGINAL};
use self::scene::{Scene, files_in, wait_for_output};
use super::*;

const RESTORE: &str = "restore s3://papo/archive --key ~/key --data ~/data --servidores=1";
const TO_BUCKET: &str = "--files-bucket s3://papo/files";
const RESTORED: &str = "Restored the chat";
const DOWNLOAD: &str = "GET archive/files";
const DENIED: Fault = Fault::Status(403, "AccessDenied");

/// Lets `count` requests that begin with `start` pass, and no more.
fn after(count: usize, start: &'static str, fault: Fault) -> impl FnMut(&str) -> Option<Fault> {
    let mut numbers = 0..;
    move |request| (request.starts_with(start) && numbers.next() >= Some(count)).then_some(fault)
}

fn chunks_in(folder: &Path) -> usize {
    let sizes = files_in(folder).into_iter().filter(|it| it.extension().is_none()).flat_map(fs::metadata);
    sizes.filter(|it| it.len() == CHUNK_BYTES as u64).count()
}

#[track_caller]
fn assert_erased(folder: &Path) {
    let search = Command::new("grep").args(["-rlF", ERASED]).arg(folder).output().expect("grep runs");
    assert_eq!(search.status.code(), Some(1), "{}", String::from_utf8_lossy(&search.stdout));
}

#[test]
fn each_kind_of_outage_is_waited_out_and_reported() {
    let scene = Scene::new();
    let mut faults = vec![
        ("GET archive/head", Fault::Closed),
        ("GET archive/head", Fault::Status(503, "SlowDown")),
        ("GET archive/log", Fault::Cut),
        (DOWNLOAD, Fault::Status(429, "TooManyRequests")),
        (DOWNLOAD, Fault::Cut),
        ("LIST files", Fault::Cut),
        ("PUT files", Fault::Status(500, "InternalError")),
        ("PUT files", Fault::Status(400, "RequestTimeout")),
        ("PUT files", Fault::Closed),
    ];
    scene.bucket.set_faults(move |request| {
        let position = faults.iter().position(|(start, _)| request.starts_with(start))?;
        Some(faults.remove(position).1)
    });
    let said = scene.assert_says(&format!("{RESTORE} {TO_BUCKET}"), 0, RESTORED);
    for place in ["s3://papo/archive", "s3://papo/files"] {
        assert!(said.contains(&format!("waiting for {place}")), "{said}");
        assert!(said.contains(&format!("{place} answers again")), "{said}");
    }
    assert!(!said.contains("for up to 3"), "an outage was taken for a wrong address: {said}");
    assert_eq!(scene.bucket.answered("PUT files"), CHUNKS);
}

#[test]
fn waiting_ends_at_its_limit_and_soon_if_no_server_is_at_the_address() {
    let scene = Scene::new();
    let check = "restore s3://papo/archive --key ~/key --check";
    scene.bucket.set_faults(after(0, DOWNLOAD, Fault::Status(503, "SlowDown")));
    scene.assert_says(&format!("{check} --partial --max-outage 300ms"), 1, "status 503");
    scene.assert_says(&format!("{check} --s3-endpoint http://127.0.0.1:{}", free_ports(1)), 1, "unreachable");
}

#[test]
fn a_folder_that_vanishes_costs_a_partial_restore_nothing() {
    let scene = Scene::new();
    ORIGINAL.objects.iter().for_each(|(name, bytes)| scene.write(name, bytes));
    let mut unmount = Some([scene.path("archive"), scene.path("unmounted")]);
    scene.bucket.set_faults(move |request| {
        let [folder, away] = unmount.take_if(|_| request.starts_with("PUT"))?;
        fs::rename(&folder, away).and_then(|()| fs::create_dir(folder)).expect("it can be moved");
        None
    });
    let mut restore =
        scene.start(&format!("restore ~/archive --key ~/key --data ~/data --partial {TO_BUCKET}"));
    wait_for_output(&mut restore, "waiting for");
    fs::rename(scene.path("unmounted"), scene.path("archive")).expect("it can be moved");
    let said = scene.finish(restore, 0);
    assert!(!said.contains("Warning"), "{said}");
    assert_eq!(scene.bucket.answered("PUT files"), CHUNKS);
}

#[test]
fn a_restore_shows_its_progress_and_downloads_nothing_again_after_it_was_killed() {
    let scene = Scene::new();
    for (stored, progress) in [(CHUNKS / 2, "restoring: "), (CHUNKS * 3 / 2, "restoring files: ")] {
        scene.bucket.set_faults(after(stored - scene.bucket.answered(DOWNLOAD), DOWNLOAD, Fault::Silence));
        let mut restore = scene.start(RESTORE);
        wait_for_output(&mut restore, progress);
        until("the chunks are stored", PATIENCE, || {
            (chunks_in(&scene.path("data/restoring/unfinished")) == stored).then_some(())
        });
        restore.kill9();
        assert_eq!(chunks_in(&scene.path("data")), stored, "each chunk takes its room once");
    }
    scene.write("other-key", papo_says(&["archive-key", "-"]));
    scene.assert_says(&RESTORE.replace("~/key", "~/other-key"), 1, "wrong key");
    scene.bucket.set_faults(after(0, "GET archive/log", DENIED));
    scene.assert_says(RESTORE, 0, "continuing");
    assert_eq!(scene.bucket.answered(DOWNLOAD), 2 * CHUNKS);
    assert!(!scene.path("data/restoring").exists());
    assert_erased(&scene.path("data"));
    ORIGINAL.assert_served_from(&scene.path("data"), &scene.bucket);
}

#[test]
fn a_failed_restore_uploads_nothing_again_and_trusts_no_damaged_download() {
    let scene = Scene::new();
    let restore = format!("{RESTORE} {TO_BUCKET}");
    scene.bucket.set_faults(after(CHUNKS / 2, "PUT", DENIED));
    scene.assert_says(&restore, 74, "AccessDenied");
    let kept = ["log", "unsorted"].map(|it| files_in(&scene.path("data/restoring/downloads").join(it)));
    for files in kept {
        fs::write(&files[0], vec![99; CHUNK_BYTES]).expect("there is room");
    }
    scene.write("data/restoring/downloads/digests", b"7 \xff\n8 9 ab");
    let before = scene.bucket.answered(DOWNLOAD);
    scene.bucket.set_faults(|_| None);
    scene.assert_says(&restore, 0, RESTORED);
    assert_eq!(scene.bucket.answered(DOWNLOAD) - before, CHUNKS / 2 + 1);
    assert_eq!(scene.bucket.answered("PUT"), CHUNKS);
    ORIGINAL.assert_served_from(&scene.path("data"), &scene.bucket);
}

#[test]
fn nothing_of_an_attempt_with_another_time_or_archive_remains() {
    let earlier = format!("s3://papo/archive --key ~/key --until {}", ORIGINAL.between_files);
    for source in [&earlier, "~/old/archive --key ~/old/archive.key"] {
        let scene = Scene::new();
        scene.add_old_release();
        scene.bucket.set_faults(after(3, "PUT", DENIED));
        scene.assert_says(&format!("{RESTORE} {TO_BUCKET}"), 74, "AccessDenied");
        let [continued, fresh] = ["data", "fresh"].map(|dir| {
            let command = format!("restore {source} --data ~/{dir} --servidores=1 {TO_BUCKET}");
            let said = scene.assert_says(&command, 0, RESTORED);
            (
                said.lines().find(|line| line.contains("digest")).map(str::to_owned),
                chunks_in(&scene.path(dir)),
            )
        });
        assert_eq!(continued, fresh);
        assert!(scene.bucket.objects().keys().eq(ORIGINAL.objects.keys()), "uploads are left");
    }
}

#[test]
fn no_chat_starts_after_any_failure_until_a_restore_succeeds_as_a_rehearsal() {
    let scene = Scene::new();
    scene.add_old_release();
    scene.bucket.set_faults(after(CHUNKS / 2, DOWNLOAD, DENIED));
    let mut chat = Local::new(&scene.home, lowest_port(), &[]);
    for (source, code, cause) in [
        ("~/nothing --key ~/key", 1, "no archive"),
        ("~/old/archive --key ~/key", 1, "wrong key"),
        ("~/old/archive --key ~/nothing", 78, "key: "),
        ("~/old/archive", 64, "--key"),
        ("~/old/archive --key ~/key --until yesterday", 64, "a date and a time"),
        ("~/old/archive --kye ~/key", 64, "--kye"),
        ("s3://papo/archive --key ~/key --layout=slots --if-empty", 1, "AccessDenied"),
    ] {
        drop(fs::remove_dir_all(&chat.data));
        let said = scene.assert_says(&format!("restore {source} --data ~/data"), code, cause);
        assert!(said.contains("delete the folder ~/data/restoring") && !said.contains("waiting"), "{said}");
        let start = format!("local --no-client --data ~/data --ports {}", chat.lowest);
        scene.assert_says(&start, 78, "delete the folder ~/data/restoring");
    }
    assert_erased(&chat.data);
    let restore = "restore ~/old/archive --key ~/old/archive.key --data ~/data --servidores=1";
    scene.assert_says(&format!("{restore} --if-empty"), 0, RESTORED);
    // No mistake locks a chat out of its own folder.
    scene.assert_says(restore, 1, "never overwrites");
    scene.assert_says(&format!("{restore} --mistake"), 64, "--mistake");
    chat.start();
    wait_for_output(&mut chat.papo, "is a rehearsal");
    chat.stop();
}

#[test]
fn a_mistyped_flag_also_guards_the_folder_that_a_variable_names() {
    let scene = Scene::new();
    let mut process = scene.prepare("restore s3://papo/archive --kye ~/key");
    process.set_variable("PAPO_DATA", text(&scene.path("data")));
    process.start();
    assert!(scene.finish(process, 64).contains("No chat starts"));
    assert!(scene.path("data/restoring").exists());
}

#[test]
fn a_disk_that_learns_from_its_peers_is_released_after_a_failure() {
    let scene = Scene::new();
    let restore = format!(
        "{RESTORE} --if-empty --layout=disk --name=b --genesis=a,b --peers=127.0.0.1:{}",
        free_ports(1)
    );
    scene.assert_says(&format!("{restore} --until=soon"), 64, "No chat starts");
    scene.assert_says(&restore, 0, "only a restores");
    assert!(!scene.path("data/restoring").exists());
}

#[test]
fn a_time_that_is_probably_wrong_gets_a_warning() {
    let scene = Scene::new();
    let check = "restore s3://papo/archive --key ~/key --check --until";
    let said = scene.assert_says(&format!("{check} 2200-01-01T00:00Z"), 0, "lies in the future");
    assert!(said.contains("leaves nothing out"), "{said}");
    let said = scene.assert_says(&format!("{check} {}", ORIGINAL.between_files), 0, "are left out");
    assert!(!said.contains("Warning") && !said.contains("UTC"), "{said}");
}

#[test]
fn a_time_without_a_zone_is_refused_unless_the_machine_is_on_utc() {
    let scene = Scene::new();
    scene.add_old_release();
    let in_zone = |zone: &str, line: &str, code| {
        let mut process = scene.prepare(line);
        process.set_variable("TZ", zone);
        process.start();
        scene.finish(process, code)
    };
    let restore = "restore ~/old/archive --key ~/old/archive.key --data ~/data --servidores=1 --if-empty";
    let restore = format!("{restore} --until 2200-01-01T00:00");
    for line in [&restore, "audit --since 2026-03-01", "export ~/out --format html --until 2026-03-01T09:00"]
    {
        assert!(in_zone("Etc/GMT-1", line, 64).contains("has no zone"), "{line}");
    }
    assert!(in_zone("UTC", &restore, 0).contains(RESTORED));
    assert!(in_zone("Etc/GMT-1", &restore, 0).contains("Nothing is restored"));
}
