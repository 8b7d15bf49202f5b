//! Damaged logs, and folders that cannot be used.

use papo_service::Exit;

use super::*;

const PAGE: usize = 4096;

#[test]
fn everything_before_the_damage_is_saved() {
    let mut story = Story::new();
    for index in 4..=400 {
        story.say(&format!("<{index}>"));
    }
    let disk = story.disk();
    let path = disk.path().join("log.db");
    let whole = fs::read(&path).expect("a log");
    let middle = whole.len() / PAGE / 2 * PAGE;
    let saved = || {
        let (backup, report) = rescue(disk.path());
        assert_eq!(backup.matches('<').count() as Index, report.last - 3);
        assert_eq!(report.is_complete(), report.last == 400, "{report}");
        (report.last, report.last_on_disk)
    };
    assert_eq!(saved(), (400, 0));

    spoil_checksum(disk.path(), 100);
    assert_eq!(saved(), (99, 400));

    fs::write(&path, &whole[..middle + 100]).expect("written");
    let (last, _) = saved();
    assert!((120..240).contains(&last), "{last}");

    let mut overwritten = whole;
    overwritten[middle..middle + PAGE].fill(0xa5);
    fs::write(&path, overwritten).expect("written");
    assert_eq!(saved(), (last, 400));
}

#[test]
fn a_log_without_a_readable_entry_gives_no_backup() {
    let disk = Story::new().disk();
    fs::write(disk.path().join("log.db-wal"), [1; PAGE]).expect("written");
    for bytes in [&[][..], &[7], &[7; PAGE]] {
        fs::write(disk.path().join("log.db"), bytes).expect("written");
        let failure = try_rescue(plan(disk.path()), PATIENCE).expect_err("nothing is left");
        assert!(
            failure.exit() == Exit::Disk && failure.to_string().contains("another servidor"),
            "{failure}"
        );
    }
}

#[test]
fn a_rescue_and_a_servidor_keep_each_other_out() {
    let disk = Story::new().disk();
    let options = Options { stop_before: None, skips_lost: false, patience: PATIENCE };
    let chat = RescuedChat::open(vec![disk.path().to_owned()], options, None).expect("it is free");
    Store::open(disk.path()).expect_err("it is being read");
    drop(chat);

    let disk = tempfile::tempdir().expect("a directory");
    let _running = Store::open(disk.path()).expect("it is free");
    let failure = try_rescue(plan(disk.path()), PATIENCE).expect_err("it is in use");
    assert!(failure.to_string().contains("Stop it first"), "{failure}");
}

#[test]
fn data_that_was_set_aside_is_pointed_to() {
    let disk = Story::new().disk();
    let aside = papo_store::set_aside(disk.path()).expect("it is moved");
    for exit in [Exit::Usage, Exit::Disk] {
        let failure = try_rescue(plan(disk.path()), PATIENCE).expect_err("there are no entries");
        assert!(failure.exit() == exit && failure.to_string().contains("/aside-"), "{failure}");
        Store::open(disk.path()).expect("it gets an empty log");
    }
    assert!(rescue(&aside).0.contains("geral"));
}
