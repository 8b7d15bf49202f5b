//! No test here connects to anything.

use proptest::prelude::*;

use crate::{PAGE, sender, settings};

#[test]
fn only_loopback_goes_without_tls_by_default() {
    for (url, server) in [
        ("smtp://127.0.0.1:1025", "127.0.0.1 port 1025"),
        ("smtp://ana:x@[::1]:25/", "::1 port 25"),
        ("smtp://LOCALHOST:25", "localhost port 25"),
        ("smtp://localhost.example.org", "localhost.example.org port 587 with STARTTLS"),
        ("smtp://ana@example.org:x@192.0.2.1:25", "192.0.2.1 port 25 with STARTTLS"),
        ("smtps://example.org", "example.org port 465 with TLS"),
        ("smtp://mailpit:1025?tls=off", "mailpit port 1025"),
    ] {
        assert_eq!(sender(url, &[]).to_string(), server);
    }
    assert!(matches!(settings("", &["--mail-from=x"]).sender(None), Ok(None)));
}

#[test]
fn a_wrong_setting_is_named_without_the_password() {
    for (url, flags, words) in [
        ("example.org:25", "", "smtp-url: is not a URL"),
        ("https://ana:segredo@example.org", "", "is not a URL"),
        ("smtp://ana:12/segredo@example.org", "", "special characters"),
        ("smtp://ana:12#segredo@example.org", "", "special characters"),
        ("smtp://ana:12?segredo@example.org", "", "special characters"),
        ("smtp://example.org?tls=maybe", "", "unknown option"),
        ("smtp://ana:segredo@example.org?tls=off", "", "unencrypted"),
        ("smtp://ana@example.org?tls=off", "--smtp-password=segredo", "unencrypted"),
        ("smtp://ana@example.org", "", "without a password"),
        ("smtp://example.org", "--smtp-password=segredo", "no user"),
        ("smtp://ana:segredo@example.org", "--smtp-password=segredo", "several passwords"),
        ("smtp://ana@example.org", "--smtp-password-file=missing", "cannot read missing"),
        ("smtp://example.org", "--smtp-ca-file=Cargo.toml", "no certificate"),
        ("smtp://example.org", "--mail-from=", "mail-from: is missing"),
        ("smtp://example.org", "--mail-from=papo", "mail-from: is not an address"),
    ] {
        let settings = settings(url, &flags.split_whitespace().collect::<Vec<_>>());
        let said = format!("{} {settings:?}", settings.sender(Some(PAGE)).err().expect(url));
        assert!(said.contains(words) && !said.contains("segredo"), "{url}: {said}");
    }
    let mistake = settings("smtp://example.org", &[]).sender(Some("")).err().expect("it needs the page");
    assert!(mistake.to_string().contains("PAPO_PAGE_URL"));
}

#[test]
fn a_wrong_setting_of_oauth_is_named_without_the_secret() {
    let right = [
        "--smtp-oauth-token-url=https://login.example.org",
        "--smtp-oauth-client-id=app",
        "--smtp-oauth-client-secret=segredo",
    ];
    for (flag, words) in [
        ("--smtp-oauth-token-url=", "token-url: is missing"),
        ("--smtp-oauth-token-url=segredo", "is not a URL"),
        ("--smtp-oauth-token-url=http://login.example.org", "unencrypted"),
        ("--smtp-oauth-token-url=https://app:segredo@login.example.org", "has a user"),
        ("--smtp-oauth-client-id=", "client-id: is missing"),
        ("--smtp-oauth-client-secret=", "exactly one"),
        ("--smtp-oauth-client-secret-file=secret", "exactly one"),
        ("--smtp-password=segredo", "both a password and OAuth"),
        ("--smtp-url=smtp://example.org", "no mailbox"),
        ("--smtp-url=smtp://ana@example.org?tls=off", "unencrypted"),
    ] {
        let settings = settings("smtp://ana@example.org", &[&right[..], &[flag]].concat());
        let said = format!("{} {settings:?}", settings.sender(Some(PAGE)).err().expect(flag));
        assert!(said.contains(words) && !said.contains("segredo"), "{flag}: {said}");
    }
}

proptest! {
    #![proptest_config(papo_fuzz::cases(256))]

    #[test]
    fn no_password_in_a_url_is_shown(before in r"[0-9a:/?#@%\[\]\\ é]{0,4}", after in r"[0-9a:/?#@%\[\]\\ é]{0,4}") {
        let said = match settings(&format!("smtp://ana:{before}segredo{after}@example.org"), &[]).sender(Some(PAGE)) {
            Ok(sender) => sender.expect("mail is on").to_string(),
            Err(mistake) => mistake.to_string(),
        };
        prop_assert!(!said.contains("segredo"), "{}", said);
        prop_assert!(said.starts_with("smtp-url:") || said.starts_with("example.org"), "{}", said);
    }
}
