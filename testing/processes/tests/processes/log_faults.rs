//! The log while it is damaged on several servidores, which run or are stopped.

use std::fs;

use papo_kit::RowDamage::{Bit, BitInText, CutEnd, ZeroedPage};
use papo_kit::cluster::{Cluster, PATIENCE, ProcessExit};
use papo_kit::{
    FixedPage, LogFile, LongMessages, PlainClient, RowDamage, User, files_containing, metric, until,
};
use papo_processes::ask;
use serde_json::json;

use crate::operators::{at, operate, papo};

const SERVIDORES: [&str; 3] = ["servidor-1", "servidor-2", "servidor-3"];
/// Bits of a row: in its size, in its index, and in the entry's body.
const IN_SIZE: RowDamage = Bit(8);
const IN_INDEX: RowDamage = Bit(2 * 8 + 3);
const IN_BODY: RowDamage = Bit(60 * 8);

/// A chat with twenty messages.
struct Chat {
    cluster: Cluster,
    messages: LongMessages,
    indices: Vec<u64>,
}

/// Returns the words of the message with this number.
fn words(number: usize) -> String {
    format!("o recado número {number:02}")
}

impl Chat {
    /// Returns it with stopped servidores. All messages are then in `log.db` itself, and in no memory.
    fn stopped() -> Self {
        let cluster = Cluster::start();
        let mut ana = User::log_in(&cluster, "ana");
        ana.ask("channel", json!({"channel": "geral"})).expect("it is allowed");
        let mut messages = LongMessages::new(ana, "geral");
        let indices = (0..20).map(|number| messages.send(&words(number)).expect("it is allowed")).collect();
        let mut chat = Self { cluster, messages, indices };
        chat.stop();
        chat
    }

    fn running() -> Self {
        let mut chat = Self::stopped();
        chat.start();
        chat
    }

    fn start(&mut self) {
        self.cluster.start_all();
        self.cluster.wait_until_whole();
    }

    fn stop(&mut self) {
        self.wait_until_stored();
        // The coordinator goes last, so that no successor begins an epoch whose first entry only one disk has.
        let (coordinator, mut servidores) = (self.cluster.coordinator(), SERVIDORES);
        servidores.sort_by_key(|servidor| *servidor == coordinator);
        for servidor in servidores {
            assert_eq!(self.cluster.process(servidor).terminate(), ProcessExit::Exited(0));
        }
    }

    fn log(&self, servidor: &str) -> LogFile {
        LogFile::open(&self.cluster.data(servidor)).expect("it has a log")
    }

    /// After an election, a servidor may drop an entry, which takes the pages before it into the WAL for some seconds.
    fn wait_for_rows(&self, servidor: &str, numbers: &[usize]) {
        until("the messages are in log.db", PATIENCE, || {
            let log = self.log(servidor);
            numbers.iter().all(|number| log.has_row(self.indices[*number])).then_some(())
        });
    }

    /// Damages the messages with these numbers.
    #[track_caller]
    fn damage(&mut self, servidor: &str, rows: &[(usize, RowDamage)]) {
        let is_running = self.cluster.process(servidor).is_running();
        if is_running {
            self.wait_for_rows(servidor, &rows.iter().map(|(number, _)| *number).collect::<Vec<_>>());
            self.cluster.process(servidor).stop();
        }
        let log = self.log(servidor);
        for &(number, damage) in rows {
            log.damage(self.indices[number], damage).expect("the row can be damaged");
        }
        if is_running {
            self.cluster.process(servidor).cont();
        }
    }

    #[track_caller]
    fn assert_served_by(&self, servidor: &str) {
        let wrong = until(&format!("{servidor} serves the messages"), PATIENCE, || {
            self.messages.wrong_at(&self.cluster, servidor)
        });
        assert!(wrong.is_empty(), "{servidor} serves the messages {wrong:?} wrongly");
    }

    #[track_caller]
    fn wait_until_stored(&self) {
        for servidor in SERVIDORES {
            until(&format!("{servidor} has good copies"), PATIENCE, || {
                self.messages.are_stored_by(&self.cluster, servidor).then_some(())
            });
        }
    }

    #[track_caller]
    fn wait_until_erased(&self, servidor: &str, number: usize) {
        until(&format!("{servidor} has erased message {number}"), PATIENCE, || {
            files_containing(&self.cluster.data(servidor), &[&words(number)]).is_empty().then_some(())
        });
    }

    /// Asserts that every servidor serves all messages, repairs its copies, and goes on.
    #[track_caller]
    fn assert_heals(&mut self) {
        for servidor in SERVIDORES {
            self.assert_served_by(servidor);
        }
        self.wait_until_stored();
        for servidor in SERVIDORES {
            until(&format!("{servidor} reports no damage"), PATIENCE, || {
                self.cluster.has_whole_log(servidor).then_some(())
            });
        }
        operate(&self.cluster, &["files", "check"]).expect("all is repaired");
        self.messages.send("ainda funciona").expect("it is allowed");
        self.cluster.assert_alike();
    }

    #[track_caller]
    fn assert_confirms_no_write(&self) {
        let mut client = PlainClient::new(self.cluster.port("broker-1"));
        let reply = ask(&mut client, "login", &json!({"user": "bia"}));
        assert!(!reply.is_ok(), "{reply:?}");
    }

    #[track_caller]
    fn wait_for_metric(&self, servidor: &str, name: &str, value: f64) {
        until(&format!("{name} of {servidor} is {value}"), PATIENCE, || {
            metric(self.cluster.http_port(servidor), &format!("papo_servidor_{name}"))
                .filter(|it| *it == value)
        });
    }

    fn disk(&self, servidor: &str) -> String {
        until("it answers", PATIENCE, || self.cluster.status(servidor)).disk
    }
}

#[test]
fn stopped_servidores_repair_each_other_from_flipped_bits() {
    let mut chat = Chat::stopped();
    chat.damage("servidor-1", &[(1, BitInText), (7, IN_BODY), (9, IN_INDEX), (19, IN_BODY)]);
    chat.damage("servidor-2", &[(3, BitInText), (7, BitInText), (11, IN_SIZE), (19, BitInText)]);
    chat.damage("servidor-3", &[(5, BitInText), (9, IN_BODY), (11, IN_BODY)]);
    // Without a snapshot, the start itself meets the damage.
    fs::remove_dir_all(chat.cluster.data("servidor-2").join("snapshot")).ok();
    chat.start();
    chat.assert_heals();
}

#[test]
fn running_servidores_repair_what_the_slow_check_or_a_reader_meets() {
    let mut chat = Chat::running();
    // The pages are then in every cache, which must not hide the disk from a check.
    operate(&chat.cluster, &["files", "check"]).expect("nothing is damaged");
    for (number, servidor) in SERVIDORES.into_iter().enumerate() {
        chat.damage(servidor, &[(number, BitInText), (number + 5, IN_BODY)]);
    }
    chat.wait_until_stored();
    for servidor in SERVIDORES {
        chat.wait_for_metric(servidor, "mended_entries_total", 2.0);
        chat.wait_for_metric(servidor, "damaged_entries", 0.0);
        chat.wait_for_metric(servidor, "log_damage_occasions", 1.0);
        let log = until("it answers", PATIENCE, || chat.cluster.log_health(servidor));
        assert_eq!((log.mended, log.occasions), (2, 1), "{servidor}");
    }

    for servidor in SERVIDORES {
        chat.cluster.process(servidor).add_arguments(&["--no-log-check".to_owned()]);
    }
    chat.stop();
    chat.start();
    for (number, servidor) in SERVIDORES.into_iter().enumerate() {
        chat.damage(servidor, &[(10 + number, BitInText), (10 + (number + 1) % 3, IN_BODY)]);
    }
    chat.assert_heals();
}

#[test]
fn zeroed_pages_are_repaired_on_running_and_on_stopped_servidores() {
    let mut chat = Chat::running();
    let zero_pages = |chat: &mut Chat| {
        for (servidor, numbers) in SERVIDORES.into_iter().zip([[2, 6], [6, 10], [10, 2]]) {
            chat.damage(servidor, &numbers.map(|number| (number, ZeroedPage)));
        }
    };
    zero_pages(&mut chat);
    chat.assert_heals();
    chat.stop();
    zero_pages(&mut chat);
    chat.start();
    chat.assert_heals();
}

#[test]
fn a_servidor_without_its_vote_or_its_root_page_keeps_its_identity_only_with_its_note() {
    let mut chat = Chat::running();
    let disks = SERVIDORES.map(|servidor| chat.disk(servidor));
    chat.stop();
    chat.log("servidor-1").zero(FixedPage::Vote).expect("it is ours");
    chat.log("servidor-2").zero(FixedPage::Vote).expect("it is ours");
    fs::remove_file(chat.cluster.data("servidor-2").join("log.note")).expect("it has a note");
    chat.start();
    chat.assert_heals();

    chat.stop();
    chat.log("servidor-3").zero(FixedPage::Root).expect("it is ours");
    chat.start();
    chat.assert_heals();
    let are_kept = [0, 1, 2].map(|number| chat.disk(SERVIDORES[number]) == disks[number]);
    assert_eq!(
        are_kept,
        [true, false, true],
        "a disk that has forgotten its vote must not pass for the old one"
    );
}

#[test]
fn two_servidores_get_back_a_cut_end_and_a_lost_wal() {
    let mut chat = Chat::running();
    chat.messages.send("só no WAL").expect("it is allowed");
    chat.wait_until_stored();
    chat.cluster.assert_alike();
    chat.wait_for_rows("servidor-3", &[12]);
    for servidor in SERVIDORES {
        chat.cluster.process(servidor).kill9();
    }
    assert!(chat.log("servidor-2").has_wal());
    chat.log("servidor-2").lose_wal().expect("it is ours");
    chat.damage("servidor-3", &[(12, CutEnd)]);
    chat.start();
    chat.assert_heals();
}

#[test]
fn a_servidor_that_has_lost_a_confirmed_write_makes_no_majority_with_one_that_never_had_it() {
    let mut chat = Chat::running();
    chat.cluster.process("servidor-1").kill9();
    chat.messages.send("só em dois").expect("two are a majority");
    for servidor in ["servidor-2", "servidor-3"] {
        chat.cluster.process(servidor).kill9();
    }
    chat.log("servidor-3").lose_wal().expect("it is ours");
    for servidor in ["servidor-1", "servidor-3"] {
        chat.cluster.process(servidor).start();
        until("it answers", PATIENCE, || chat.cluster.status(servidor));
    }
    chat.assert_confirms_no_write();
    chat.start();
    chat.assert_heals();
}

#[test]
fn a_chat_whose_logs_are_all_cut_names_the_entry_and_stays_unavailable() {
    let mut chat = Chat::stopped();
    for servidor in SERVIDORES {
        chat.damage(servidor, &[(12, CutEnd)]);
    }
    chat.cluster.start_all();
    let missing = chat.indices[12];
    for servidor in SERVIDORES {
        until(&format!("{servidor} names entry {missing}"), PATIENCE, || {
            chat.cluster.log_health(servidor).filter(|log| log.waits_for == Some(missing))
        });
    }
    let (broker, servidor) =
        (at(&chat.cluster, "broker", "broker-1"), at(&chat.cluster, "servidor", "servidor-1"));
    let said = papo(&chat.cluster.reach().keys, &["status", "--check", &broker, &servidor])
        .expect_err("entries are lost");
    assert!(said.contains(&missing.to_string()) && said.contains("lost"), "{said}");
    chat.assert_confirms_no_write();
    assert_eq!(chat.messages.wrong_at(&chat.cluster, "servidor-1"), None);
    assert!(SERVIDORES.iter().all(|servidor| chat.cluster.process(servidor).is_running()));
}

#[test]
fn a_new_disk_gets_entries_that_are_damaged_at_the_coordinator() {
    let mut chat = Chat::stopped();
    // No servidor finds the damage before the new disk asks for the entries.
    for servidor in SERVIDORES {
        chat.cluster.process(servidor).add_arguments(&["--no-log-check".to_owned()]);
    }
    chat.start();
    let emptied = chat.cluster.follower();
    chat.cluster.process(&emptied).kill9();
    chat.cluster.wipe_data(&emptied);
    let (coordinator, follower) = (chat.cluster.coordinator(), chat.cluster.follower());
    chat.damage(&coordinator, &[(3, BitInText), (6, IN_BODY), (9, ZeroedPage)]);
    chat.damage(&follower, &[(12, IN_BODY)]);
    chat.start();
    chat.assert_heals();
}

#[test]
fn a_text_that_nobody_has_costs_only_itself_and_is_named_until_it_is_deleted() {
    let mut chat = Chat::stopped();
    let lost = chat.indices[4];
    chat.damage("servidor-1", &[(4, BitInText)]);
    chat.damage("servidor-2", &[(4, BitInText), (8, BitInText)]);
    chat.damage("servidor-3", &[(4, ZeroedPage)]);
    chat.messages.expect_no_text(lost);
    let assert_named = |chat: &Chat, servidores: &[&str]| {
        for servidor in SERVIDORES {
            chat.assert_served_by(servidor);
        }
        for servidor in servidores {
            until(&format!("{servidor} names the text"), PATIENCE, || {
                chat.cluster.log_health(servidor).filter(|log| log.lost_texts.first == [lost])
            });
            chat.wait_for_metric(servidor, "lost_texts", 1.0);
        }
        let said = operate(&chat.cluster, &["files", "check"]).expect_err("a text is lost");
        assert!(said.contains(&lost.to_string()), "{said}");
    };
    chat.start();
    assert_named(&chat, &SERVIDORES);

    chat.stop();
    chat.cluster.wipe_data("servidor-1");
    chat.start();
    // The new disk gets the entry as if its text had been erased.
    assert_named(&chat, &SERVIDORES[1..]);

    chat.messages.delete(lost).expect("it is hers");
    chat.assert_heals();
    for servidor in SERVIDORES {
        chat.wait_until_erased(servidor, 4);
    }
}

#[test]
fn a_repair_brings_back_no_deleted_text() {
    let mut chat = Chat::running();
    chat.cluster.process("servidor-1").terminate();
    chat.cluster.coordinator();
    // Only the stopped servidor has the text of message 2. Messages 6 and 10 have a good copy on a running one.
    chat.damage("servidor-2", &[(2, BitInText), (6, IN_BODY)]);
    chat.damage("servidor-3", &[(2, BitInText), (10, ZeroedPage)]);
    for number in [2, 6, 10] {
        chat.messages.delete(chat.indices[number]).expect("it is hers");
    }
    let wait_until_erased = |chat: &Chat, servidor| {
        for number in [2, 6, 10] {
            chat.wait_until_erased(servidor, number);
        }
    };
    wait_until_erased(&chat, "servidor-2");
    wait_until_erased(&chat, "servidor-3");

    // The servidor that returns has not erased them yet when it is asked for its copies.
    chat.damage("servidor-2", &[(2, IN_BODY), (10, IN_BODY)]);
    chat.start();
    chat.assert_heals();
    for servidor in SERVIDORES {
        wait_until_erased(&chat, servidor);
    }
}

#[test]
fn damaged_views_change_no_answer() {
    const PAGE: usize = 4096;
    let mut chat = Chat::stopped();
    let damages: [fn(&mut [u8]); 3] = [
        |page| page.fill(0),
        // The page's count of rows, so that SQLite misses the last one.
        |page| page[4] = page[4].saturating_sub(1),
        |page| page[PAGE - 20] ^= 0x10,
    ];
    for (servidor, damage) in SERVIDORES.into_iter().zip(damages) {
        let path = chat.cluster.data(servidor).join("views.db");
        let mut views = fs::read(&path).expect("it has views");
        // The first two pages hold the schema and what was indexed, whose damage any start notices.
        views.chunks_exact_mut(PAGE).skip(2).for_each(damage);
        fs::write(path, views).expect("it is ours");
    }
    chat.start();
    chat.assert_heals();
}

#[test]
fn lost_texts_are_given_up_for_good_and_no_others() {
    let mut chat = Chat::stopped();
    for servidor in SERVIDORES {
        chat.damage(servidor, &[(2, BitInText), (4, BitInText)]);
    }
    let [lost, whole, also_lost] = [2, 3, 4].map(|number| chat.indices[number]);
    chat.messages.expect_no_text(lost);
    chat.messages.expect_no_text(also_lost);
    chat.start();
    let forget = |chat: &Chat, which: &str| operate(&chat.cluster, &["files", "forget", which]);
    until("one is given up", PATIENCE, || forget(&chat, &lost.to_string()).ok());
    let said = forget(&chat, &whole.to_string()).expect_err("it is not lost");
    assert!(said.contains("does not list"), "{said}");
    let said = operate(&chat.cluster, &["files", "lost"]).expect_err("one is left");
    assert!(said.contains(&format!("the text of entry {also_lost} ")), "{said}");
    until("a lost text keeps no disk from being replaced", PATIENCE, || {
        operate(&chat.cluster, &["disk", "check-others", "servidor-1"]).ok()
    });
    forget(&chat, "--all").expect("it is lost");
    chat.stop();
    chat.start();
    until("all is well", PATIENCE, || operate(&chat.cluster, &["files", "check"]).ok());
}
