//! People are told when a way into their account changes.

use papo_chat::AccountChange::{self, Address, Login, Password, SecondFactor};
use papo_chat::{ReportedChange, choice_to_stop_mail};

use super::{DELAY, Duration, MailContent, MailFailure, Mailer, Office, StopMail, is_stored, json, list};

/// An office whose coordinator has noted that it sends mail.
fn office() -> Office {
    let mut office = Office::new();
    office.after(Duration::ZERO);
    office
}

/// The changes of the alerts that are sent next, each with its address.
fn told(office: &mut Office) -> Vec<(String, AccountChange)> {
    let mut told = Vec::new();
    for mail in office.after(DELAY) {
        let MailContent::Alert { changes, .. } = mail.content else { panic!("another mail") };
        told.extend(changes.into_iter().map(|change| (mail.to.clone(), change.kind)));
    }
    told
}

#[test]
fn each_change_is_audited_and_told_to_the_earlier_address() {
    let secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    for (author, service, keys, change, action) in [
        ("bia", "confirm_email", json!({"email": "new@example.org"}), Address, "change_address"),
        ("bia", "email", json!({}), Address, "change_address"),
        ("ana", "email", json!({"user": "bia", "email": "new@example.org"}), Address, "change_address"),
        ("bia", "password", json!({"hash": "$argon2id$new"}), Password, "change_password"),
        ("bia", "enable_second_factor", json!({"secret": secret}), SecondFactor, "enable_second_factor"),
        ("bia", "sso_login", json!({"identity": "new"}), Login, "connect_login"),
    ] {
        let mut office = office();
        let index = office.chat.must(author, service, keys);
        assert_eq!(told(&mut office), [("bia@example.org".to_owned(), change)], "{service}");
        assert_eq!(is_stored(&office.chat, "bia@example.org"), change != Address, "{service}");
        let trail = office.chat.ask("ana", "audit", json!({"person": "bia", "action": action})).unwrap();
        assert_eq!(list(&trail["events"])[0]["index"], index);
    }
}

#[test]
fn an_alert_says_whether_a_way_in_was_set_or_removed() {
    let mut office = office();
    let secret = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
    for (service, keys, kind, is_removal) in [
        ("enable_second_factor", json!({"secret": secret}), SecondFactor, false),
        ("disable_second_factor", json!({}), SecondFactor, true),
        ("password", json!({"hash": "$argon2id$new"}), Password, false),
        ("confirm_email", json!({"email": "new@example.org"}), Address, false),
        ("email", json!({}), Address, true),
    ] {
        office.chat.must("bia", service, keys);
        let MailContent::Alert { changes, .. } = office.only_mail(DELAY) else { panic!("another mail") };
        assert_eq!(changes, [ReportedChange { kind, is_removal }], "{service}");
    }
}

#[test]
fn an_alert_outlasts_an_outage_further_changes_and_a_recovery() {
    let mut office = office();
    office.answer = Err(MailFailure::Server("down".into()));
    for _ in 0..20 {
        office.chat.must("bia", "password", json!({"hash": "$argon2id$new"}));
    }
    for number in 0..20 {
        office.chat.must("bia", "confirm_email", json!({"email": format!("{number}@example.net")}));
    }
    office.chat.must("ana", "end_sessions", json!({"user": "bia"}));
    office.after(DELAY);
    office.answer = Ok(());
    office.mailer = Mailer::new(DELAY);
    let told = told(&mut office);
    for change in [Password, Address] {
        assert!(told.contains(&("bia@example.org".to_owned(), change)), "{told:?}");
    }
    assert!(!is_stored(&office.chat, "bia@example.org") && !is_stored(&office.chat, "3@example.net"));
}

#[test]
fn a_repeated_address_is_no_news_and_a_suspended_one_gets_nothing() {
    let mut office = office();
    office.chat.must("ana", "email", json!({"user": "bia", "email": "Bia@example.org"}));
    office.mention_bia();
    let MailContent::Unread { stop, .. } = office.only_mail(DELAY) else { panic!("another mail") };
    office.chat.must("ana", "end_sessions", json!({"user": "ana"}));
    office.mention_bia();
    office.chat.invite("bia", false);
    assert!(office.after(DELAY).is_empty());
    office.chat.must("bia", "confirm_email", json!({"email": "new@example.org"}));
    assert!(office.after(DELAY).iter().all(|mail| mail.to == "new@example.org"));
    assert!(choice_to_stop_mail(&StopMail::new(&stop), &office.chat.state).is_none());
}

#[test]
fn an_alert_keeps_no_address_once_mail_is_off_or_its_account_has_gone() {
    for service in [None, Some("forget"), Some("deactivate")] {
        let mut office = office();
        office.chat.must("bia", "email", json!({}));
        assert!(is_stored(&office.chat, "bia@example.org"));
        match service {
            Some(service) => _ = office.chat.must("ana", service, json!({"user": "bia"})),
            None => office.chat.live = papo_chat::Live::default(),
        }
        assert!(office.after(DELAY).is_empty());
        assert!(!is_stored(&office.chat, "bia@example.org"));
    }
}
