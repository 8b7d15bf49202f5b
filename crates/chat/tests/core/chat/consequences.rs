//! Holds what operations declare against what applying them does.

use std::collections::BTreeSet;

use papo_chat::ChatState;
use papo_fuzz::MemoryChat;
use papo_fuzz::chat::USERS;
use papo_fuzz::samples::TIME;
use papo_protocol::Outcome;

#[test]
fn every_operation_that_erases_something_says_so() {
    let mut named = BTreeSet::new();
    let mut silent = BTreeSet::new();
    for seed in 0..papo_fuzz::seed_count(30) {
        let mut random = fastrand::Rng::with_seed(seed);
        let mut chat = MemoryChat::new(TIME);
        USERS.into_iter().for_each(|user| chat.invite(user, user == "ana"));
        for _ in 0..600 {
            // Later steps erase texts from the log, so each is repeated at once.
            let mut state: ChatState = chat.state.clone();
            chat.act(&mut random);
            for entry in &chat.tables.log[state.last_applied() as usize..] {
                let withdrawal = state.withdrawal(entry);
                let result = state.apply(entry);
                let has_erased = result.outcome == Outcome::Done && result.erasures().next().is_some();
                let service = entry.payload.operation().filter(|_| has_erased).map(|it| it.wire_name());
                if withdrawal.is_some() { named.extend(service) } else { silent.extend(service) }
            }
        }
    }
    // Only its uploader could read an unsent file, and a renewed subscription leads to the same browser.
    let harmless = ["cancel_upload", "subscribe"];
    // These replace hashes and refused logins, which nobody has asked to erase, and the next login replaces them again.
    let upkeep = ["keep_traces", "login_refused", "sso_claims", "sso_groups", "sso_login"];
    // A renamed group loses its former name, and its source says the name again.
    silent.remove("user_group");
    // These end interactions and modals, and a restore ends all of those itself.
    for service in ["acknowledge", "answer", "interact", "show_view", "expire_interactions", "skip_backlog"] {
        silent.remove(service);
    }
    // These erase what has ended by itself, or is noted again at the next use.
    for service in ["status_ended", "device_listed", "device_used"] {
        silent.remove(service);
    }
    // These erase the waiting copy of what they have sent: a scheduled message, or the address of a letter.
    for service in ["publish", "message", "mail_note"] {
        silent.remove(service);
    }
    let excused = harmless.into_iter().chain(upkeep).collect();
    assert!(silent.is_subset(&excused), "{silent:?}");
    if !papo_fuzz::has_few_seeds() {
        assert_eq!(silent, excused);
        assert!(named.len() >= 15, "{named:?}");
    }
}
