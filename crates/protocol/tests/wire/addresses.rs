//! E-mail addresses, by the examples against which the web app is tested too.

use std::collections::BTreeMap;

use papo_protocol::Operation;
use papo_protocol::accounts::address;
use papo_protocol::wire::check::{self, Origin};
use proptest::prelude::*;
use serde::Deserialize;
use serde_json::json;

#[derive(Deserialize)]
struct Examples {
    /// Each text with its address.
    accepted: BTreeMap<String, String>,
    /// Each text with the cause.
    refused: BTreeMap<String, String>,
}

fn examples() -> Examples {
    serde_json::from_str(include_str!("../examples/addresses.json")).expect("it is JSON")
}

fn checked(service: &str, email: &str, origin: Origin) -> Option<Operation> {
    let mut operation =
        Operation::read(service, json!({"email": email, "identity": "0".repeat(32)})).unwrap().unwrap();
    check::operation(&mut operation, origin).ok().map(|()| operation)
}

#[test]
fn an_address_is_cleaned_or_refused_with_the_cause() {
    let Examples { accepted, refused } = examples();
    for (text, address) in accepted {
        assert_eq!(address::parse(&text), Ok(address), "{text:?}");
    }
    for (text, cause) in refused {
        assert_eq!(address::parse(&text).map_err(<&str>::from), Err(&*cause), "{text:?}");
    }
}

#[test]
fn every_write_follows_the_rule() {
    for service in ["email", "mail_invitation", "request_email", "test_mail", "sso_email", "sso_claims"] {
        let here = |email| checked(service, email, Origin::Here);
        assert!(here("ana@example.org").is_some(), "{service}");
        assert_eq!(here("<ana\u{200b}@example.org>;"), here("ana@example.org"), "{service}");
        // An odd claim is left out, and keeps nobody from logging in.
        let expected = if service == "sso_claims" { here("") } else { None };
        assert_eq!(here("eva@example,org"), expected, "{service}");
    }
}

#[test]
fn a_backup_may_have_an_address_that_is_refused_today() {
    for service in ["email", "sso_email"] {
        assert!(checked(service, "eva@example,org", Origin::Backup).is_some(), "{service}");
    }
}

proptest! {
    #[test]
    fn a_cleaned_address_stays_as_it_is(text in "(mailto:|[ <>'\".,;*\u{200b}é]){0,4}[a.é'\u{200b}]{0,3}@[a.é\u{ad}-]{0,4}[ <>'\".,;*@]{0,3}") {
        if let Ok(address) = address::parse(&text) {
            prop_assert_eq!(address::parse(&address), Ok(address));
        }
    }
}
