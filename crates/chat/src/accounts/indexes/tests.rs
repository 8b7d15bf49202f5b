//! The indexes find what a look at all accounts finds, and keep nothing that was erased.

use std::collections::BTreeSet;

use fastrand::Rng;
use papo_protocol::log::NameRef;
use papo_protocol::operation::Field;
use papo_protocol::query::Accounts;
use papo_protocol::{Operation, Trace};
use serde_json::json;

use crate::accounts::directory::is_same_address;
use crate::descriptions::reads::accounts::{account_fits, fitting_accounts};
use crate::invitations::people_with_accounts as people;
use crate::matching::identify::Source;
use crate::matching::{
    are_duplicates, candidate, direct_duplicates, duplicates_among, identify_account, possible_duplicates,
};
use crate::tests::support::{Chat, name};
use crate::{ChatState, Claims, Identification, identify};

const USERS: [&str; 5] = ["ana", "bia", "caio", "ana-2", "bia7"];
/// They serve as addresses, user names and ids, and some differ only in case.
const TEXTS: [&str; 7] = ["a@x.org", "A@X.org", "b@x.org", "straße@x.org", "STRASSE@x.org", "bia", "ANA"];

fn any_text(random: &mut Rng) -> Option<&'static str> {
    TEXTS.get(random.usize(..TEXTS.len() + 3)).copied()
}

fn act(chat: &mut Chat, random: &mut Rng) {
    let [user, other] = [(); 2].map(|()| USERS[random.usize(..USERS.len())]);
    let kinds = [Trace::Address, Trace::UserName, Trace::ExternalId];
    let traces = Trace::join(&kinds.map(|kind| (kind, any_text(random))));
    let state = random.choice(["active", "inactive", "deleted"]);
    let keys = json!({
        "user": user, "name": user, "other": other, "identity": user, "traces": traces, "state": state,
        "email": any_text(random), "user_name": any_text(random), "external_id": any_text(random),
        "same": random.bool(), "admin": random.u8(..4) == 0, "unlisted": random.bool(),
    });
    let by_user = ["login", "sso_login", "sso_email", "sso_claims", "keep_traces", "forget"];
    let by_operator = [
        "provision",
        "directory_entry",
        "directory_status",
        "email",
        "twin",
        "role",
        "deactivate",
        "reactivate",
    ];
    let (author, services) = if random.bool() { (user, &by_user[..]) } else { ("", &by_operator[..]) };
    let service = services[random.usize(..services.len())];
    let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
    for (_, named) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
        *named = NameRef::from(name(named.display()));
    }
    chat.is_authenticated = chat.state.accounts.has_account(&name(author));
    chat.apply(author, None, operation);
}

fn check_against_a_rebuild(chat: &ChatState) {
    let mut rebuilt = chat.accounts.clone();
    rebuilt.build_indexes();
    assert_eq!(chat.accounts.indexes, rebuilt.indexes);
    assert!(chat.accounts.indexes.shortlist.has_same_hashes(&rebuilt.indexes.shortlist));
    assert!(chat.accounts.indexes.spellings.has_same_names(&rebuilt.indexes.spellings));
}

fn check_filters(chat: &ChatState, text: &str) {
    let all = || chat.accounts.directory.people.iter().map(|(id, user)| (*id, *user));
    let by_id = all().map(|(id, _)| json!({ "id": id.to_string() }));
    let by_text = ["id", "account", "user_name", "external_id", "email"].map(|key| json!({ key: text }));
    for keys in by_id.chain(by_text).chain([json!({})]) {
        let query: Accounts = serde_json::from_value(keys).expect("a query");
        let scanned = all().filter(|(id, user)| {
            chat.accounts.is_in_directory(*user) && account_fits(&query, chat, *id, *user)
        });
        assert_eq!(fitting_accounts(&query, chat).into_owned(), scanned.collect::<Vec<_>>(), "{query:?}");
    }
    let scanned =
        chat.accounts.addressees_after(0).filter(|user| is_same_address(text, chat.accounts.email(*user)));
    assert!(chat.accounts.accounts_with_address(text).eq(scanned));
}

fn check_duplicates(chat: &ChatState) {
    assert_eq!(possible_duplicates(chat), duplicates_among(chat, people(chat)));
    for user in people(chat) {
        let scanned: BTreeSet<_> = people(chat).filter(|other| are_duplicates(chat, user, *other)).collect();
        assert_eq!(direct_duplicates(chat, user).collect::<BTreeSet<_>>(), scanned);
    }
}

/// Returns whether the claims have led to an account.
fn check_identification(chat: &ChatState, random: &mut Rng) -> bool {
    let all: Vec<_> = people(chat).chain(chat.accounts.departed.keys().copied()).collect();
    let sign_on = Source::SignOn { is_verified: random.bool(), may_administrators_invite: random.bool() };
    let claims = Claims {
        external_id: any_text(random),
        user_name: any_text(random),
        address: any_text(random),
        namesake: all.get(random.usize(..20)).copied(),
        disconnected: all.get(random.usize(..50)).copied(),
        ..Claims::from(if random.bool() { sign_on } else { Source::Directory })
    };
    let scanned = identify(&claims, all.iter().map(|user| candidate(chat, *user)));
    assert_eq!(identify_account(chat, &claims), scanned, "{claims:?}");
    scanned != Identification::Stranger
}

#[test]
fn the_indexes_agree_with_a_scan_after_any_change_of_accounts() {
    let mut identified = 0;
    for seed in 0..20 {
        let mut chat = Chat::founded();
        let mut random = Rng::with_seed(seed);
        for _ in 0..100 {
            act(&mut chat, &mut random);
            check_against_a_rebuild(&chat.state);
            check_filters(&chat.state, any_text(&mut random).unwrap_or_default());
            check_duplicates(&chat.state);
            identified += usize::from(check_identification(&chat.state, &mut random));
        }
    }
    assert!(identified > 300, "only {identified} claims have led to an account");
}
