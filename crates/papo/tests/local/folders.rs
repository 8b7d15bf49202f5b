//! Folders that are moved, deleted or set aside.

use super::*;

fn chat_with_ana(home: &TempDir) -> Local {
    let mut chat = Local::new(home, lowest_port(), &[]);
    chat.start();
    assert!(chat.settle("login", &json!({"user": "ana", "password": "um bom segredo"})).is_ok());
    (1..=3).for_each(|number| wait_for(&chat, &chat.context(), number, "serving"));
    chat
}

/// Waits until a key in the details of a servidor's status is true.
fn wait_for(chat: &Local, context: &ZmqContext, number: u16, detail: &str) {
    until(&format!("servidor-{number} says {detail}"), PATIENCE, || {
        let mut asker = PlainClient::with(context, chat.lowest + 15 + 10 * number);
        let status = asker.ask("status", &json!({}), PATIENCE / 10)?;
        (status.data["details"][detail] == true).then_some(())
    });
}

#[test]
fn a_chat_whose_folder_is_gone_confirms_nothing_and_can_be_exported() {
    let home = tempfile::tempdir().expect("a directory");
    let mut chat = chat_with_ana(&home);
    let context = chat.context();
    let gateway = chat.pid("gateway").and_then(|pid| Pid::from_raw(pid.cast_signed())).expect("it runs");
    let moved = home.path().join("moved");

    fs::rename(chat.data.join("servidor-1"), &moved).expect("moved");
    wait_for(&chat, &context, 1, "folder_gone");
    assert!(chat.settle("login", &json!({"user": "bia"})).is_ok(), "two servidores are a majority");
    fs::rename(&moved, chat.data.join("servidor-1")).expect("moved back");
    (1..=3).for_each(|number| wait_for(&chat, &context, number, "serving"));

    fs::rename(&chat.data, &moved).expect("moved");
    fs::remove_dir_all(&moved).expect("deleted");
    kill_process(gateway, Signal::KILL).expect("it is there");
    assert!(!chat.ask("login", &json!({"user": "caio"})).is_ok());
    until("the gateway waits", PATIENCE, || chat.log().contains("once its folder is back").then_some(()));
    let command = until("it says how to export", PATIENCE, || {
        Some(chat.log().split_once(" > chat.jsonl")?.0.rsplit_once("papo ")?.1.to_owned())
    });
    let backup = papo_says(&command.split(' ').collect::<Vec<_>>());
    assert!(backup.contains("\"bia\"") && !backup.contains("\"caio\""), "{backup}");
    chat.signal(Signal::KILL);
    until("it has ended", PATIENCE, || chat.papo.ended());
    assert!(!chat.data.exists());
}

#[test]
fn data_that_was_set_aside_starts_no_empty_chat_and_a_deleted_folder_is_refilled() {
    let home = tempfile::tempdir().expect("a directory");
    let mut chat = chat_with_ana(&home);
    chat.stop();
    let [first, second, third] = [1, 2, 3].map(|number| chat.data.join(format!("servidor-{number}")));
    fs::remove_dir_all(third).expect("deleted");
    let on_both = |action: &[&str]| {
        [&first, &second].map(|disk| papo_says(&[&["disk"], action, &["--data", text(disk)]].concat()))
    };

    on_both(&["set-aside", "--force"]);
    chat.papo.start();
    assert_eq!(until("it refuses", PATIENCE, || chat.papo.ended()), ProcessExit::Exited(78));
    assert!(chat.log().contains("papo disk put-back"), "{}", chat.log());
    chat.papo.kill9();

    on_both(&["put-back"]);
    chat.start();
    wait_for(&chat, &chat.context(), 3, "serving");
    assert_eq!(chat.settle("users", &json!({})).data["users"], json!(["ana"]));
    chat.stop();
}

#[test]
fn a_servidor_keeps_a_damaged_slot_so_that_others_reach_the_good_ones() {
    let home = tempfile::tempdir().expect("a directory");
    fs::create_dir(home.path().join("1")).expect("made");
    fs::write(home.path().join("1/log.db"), [7; 8192]).expect("written");
    let arguments = ["servidor", "--listen=127.0.0.1", "--slots", text(home.path())].map(str::to_owned);
    let mut servidor = Process::new("servidor", "papo", arguments.into(), home.path().join("servidor.log"));
    servidor.start();
    until("it finds the damage", PATIENCE, || servidor.log_tail(10).contains("is damaged").then_some(()));
    assert!(fs::File::open(home.path().join("1.lock")).expect("it is there").try_lock().is_err());
    assert_eq!(servidor.terminate(), ProcessExit::Exited(74));
}
