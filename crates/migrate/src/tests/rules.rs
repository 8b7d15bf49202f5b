//! Where the old rules and today's differ.

use papo_chat::{ChatState, records};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Name, RequestId};
use proptest::prelude::*;

use crate::disk::read::{OldEntry, OldOperation};
use crate::disk::translate::Translator;
use crate::sessions::old_key;

struct Log {
    translator: Translator,
    chat: ChatState,
    hour: i64,
}

fn name(display: &str) -> Name {
    Name { display: display.to_owned(), key: old_key(display) }
}

fn publish(user: &str, channel: &str) -> OldOperation {
    OldOperation::Publish { channel: channel.to_owned(), user: user.to_owned(), message: "oi".to_owned() }
}

impl Log {
    fn new() -> Self {
        let mut log = Self { translator: Translator::new(""), chat: ChatState::new(), hour: 0 };
        log.add("", "first", OldOperation::Channel { channel: name("geral") });
        log
    }

    /// Returns the author that people see, if it takes effect.
    fn add(&mut self, author: &str, id: &str, operation: OldOperation) -> Option<String> {
        let index = self.chat.last_applied() + 1;
        let (lamport, time) = (Lamport::new(index), WallTime::from_nanos(self.hour * 3_600_000_000_000));
        let (author, request_id) = (author.to_owned(), Some(RequestId::Client(id.to_owned())));
        let old = OldEntry { index, epoch: 1, lamport, time, author, request_id, operation };
        let entry = self.translator.translate(old).unwrap();
        self.chat.apply(&entry).view_update?;
        Some(records::record(&self.chat, &entry)?.from)
    }
}

#[test]
fn a_request_id_counts_for_a_day_and_for_one_spelling_of_its_author() {
    let mut log = Log::new();
    for (hour, author, is_shown) in
        [(0, "ana", true), (0, "ANA", true), (24, "ana", false), (25, "ana", true)]
    {
        log.hour = hour;
        assert_eq!(log.add(author, "1", publish(author, "geral")).is_some(), is_shown, "{author}, {hour}");
    }
}

#[test]
fn the_retry_of_a_refused_request_stays_refused() {
    let mut log = Log::new();
    assert_eq!(log.add("ana", "1", publish("ana", "obras")), None);
    log.add("", "2", OldOperation::Channel { channel: name("obras") }).unwrap();
    assert_eq!(log.add("ana", "1", publish("ana", "obras")), None);
}

#[test]
fn two_accounts_whose_names_are_now_alike_stay_two() {
    let mut log = Log::new();
    for user in ["ali", "alı"] {
        log.add(user, "1", OldOperation::Login { user: name(user) });
    }
    assert_eq!(log.chat.accounts.users().collect::<Vec<_>>(), ["ali", "alı (2)"]);
    assert_eq!(log.add("alı", "2", publish("alı", "geral")).unwrap(), "alı (2)");
    assert_eq!(log.add("ali\nx", "2", publish("ali\nx", "geral")).unwrap(), "ali x");
}

proptest! {
    #![proptest_config(papo_fuzz::cases(128))]

    /// The translator fails if an entry that had an effect has none today.
    #[test]
    fn every_log_can_be_translated(
        steps in prop::collection::vec((0..6, "[iIıİ]( \\(2\\))?", "[iIıİ]", "[a-h]", any::<bool>(), 0..4i64), 0..80),
    ) {
        let mut log = Log::new();
        for (kind, user, channel, id, is_imported, hours) in steps {
            let author = user.clone();
            let operation = match kind {
                0 => OldOperation::Login { user: name(&user) },
                1 => OldOperation::Channel { channel: name(&channel) },
                2 => publish(&user, &channel),
                3 => OldOperation::Message { src: user, dst: channel, message: "oi".to_owned() },
                4 => OldOperation::Join { user, channel },
                _ => OldOperation::Leave { user, channel },
            };
            log.hour += hours;
            if is_imported && kind < 4 {
                let (time, clock) = (WallTime::UNIX_EPOCH, Lamport::new(1));
                log.add("import", &id, OldOperation::Imported { operation: operation.into(), time, clock });
            } else {
                log.add(&author, &id, operation);
            }
        }
        for user in log.chat.accounts.users() {
            prop_assert_eq!(log.chat.accounts.user(&papo_protocol::wire::names::refer(user).unwrap()), Some(user));
        }
    }
}
