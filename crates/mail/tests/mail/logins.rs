//! How often the sender logs in, and with what.

use std::fs;
use std::time::{Duration, Instant};

use papo_chat::{Mail, MailContent};
use papo_mail::Sender;
use proptest::test_runner::TestRunner;
use tempfile::NamedTempFile;

use crate::provider::Provider;
use crate::{send_at, sender};

struct Scene {
    provider: Provider,
    secret: NamedTempFile,
    sender: Sender,
    now: Instant,
}

impl Scene {
    fn with_password() -> Self {
        Self::start(Provider::start(), &["--smtp-password-file"])
    }

    fn with_oauth() -> Self {
        let provider = Provider::start();
        let url = format!("--smtp-oauth-token-url={}", provider.token_url);
        Self::start(
            provider,
            &[
                &url,
                "--smtp-oauth-client-id=app",
                "--smtp-oauth-scope=mail",
                "--smtp-oauth-client-secret-file",
            ],
        )
    }

    /// The last flag gets the file with the secret.
    fn start(provider: Provider, flags: &[&str]) -> Self {
        let secret = NamedTempFile::new().unwrap();
        fs::write(&secret, "segredo&1\n").unwrap();
        let sender = sender(&provider.smtp_url, &[flags, &[secret.path().to_str().unwrap()]].concat());
        Self { provider, secret, sender, now: Instant::now() }
    }

    fn send(&mut self, content: MailContent) -> Result<(), String> {
        let result = send_at(&mut self.sender, self.now, Mail::new("bia@example.org", content));
        result.map_err(|failure| failure.text().to_owned())
    }

    fn send_after(&mut self, minutes: u64) -> Result<(), String> {
        self.now += Duration::from_mins(minutes);
        self.send(MailContent::Reset { code: "code".to_owned() })
    }
}

#[test]
fn mails_share_a_login_until_the_server_has_had_enough_of_the_connection() {
    let mut scene = Scene::with_password();
    scene.provider.answer_once("RCPT", "550 5.1.1 User unknown");
    assert_eq!((0..30).filter(|_| scene.send_after(0).is_ok()).count(), 29);
    assert_eq!(scene.provider.logins(), 1);
    for (command, answer) in
        [("RSET", ""), ("MAIL", "451 4.7.0 Token expired"), ("RCPT", "421 Too many errors")]
    {
        scene.provider.answer_once(command, answer);
        scene.send_after(0).unwrap();
    }
    assert_eq!(scene.provider.logins(), 4);
    assert_eq!(scene.provider.state.lock().mails, 32);
}

#[test]
fn a_refused_login_waits_for_half_an_hour_a_test_or_a_new_password() {
    let mut scene = Scene::with_password();
    for _ in 0..3 {
        scene.provider.answer_once("AUTH", "535 5.7.8 Wrong");
    }
    for (minutes, logins) in [(0, 1), (0, 1), (29, 1), (1, 2), (1, 2)] {
        assert!(scene.send_after(minutes).unwrap_err().contains("535 5.7.8"));
        assert_eq!(scene.provider.logins(), logins);
    }
    scene.send(MailContent::Test).unwrap_err();
    assert_eq!(scene.provider.logins(), 3);
    fs::write(&scene.secret, "nova").unwrap();
    scene.send_after(0).unwrap();
}

#[test]
fn a_login_that_is_put_off_is_tried_four_times_in_ten_minutes() {
    let mut scene = Scene::with_password();
    for _ in 0..10 {
        scene.provider.answer_once("AUTH", "454 4.7.0 Too many login attempts");
        scene.send_after(1).unwrap_err();
    }
    assert_eq!(scene.provider.logins(), 4);
}

#[test]
fn a_secret_is_read_as_editors_save_it() {
    let mut scene = Scene::with_password();
    let wide: Vec<_> = "\u{feff}a ç \r\n".encode_utf16().flat_map(u16::to_le_bytes).collect();
    for saved in ["a ç ".as_bytes(), "a ç \n\n".as_bytes(), "\u{feff}a ç \r\n".as_bytes(), &wide] {
        fs::write(&scene.secret, saved).unwrap();
        scene.send(MailContent::Test).unwrap();
        assert_eq!(scene.provider.state.lock().logins.pop().unwrap(), "\0papo@example.org\0a ç ");
    }
    for (saved, words) in
        [("\u{feff} \r\n".as_bytes(), "no password"), (b"a \xe7", "not text"), (b"a\0b\0", "not text")]
    {
        fs::write(&scene.secret, saved).unwrap();
        assert!(scene.send(MailContent::Test).unwrap_err().contains(words));
    }
}

#[test]
fn a_token_is_kept_until_it_is_old_or_refused_or_the_secret_changes() {
    let mut scene = Scene::with_oauth();
    for minutes in [0, 10, 9] {
        scene.send_after(minutes).unwrap();
    }
    scene.provider.answer_once("AUTH", "535 5.7.3 Authentication unsuccessful");
    scene.send_after(6).unwrap();
    fs::write(&scene.secret, "\u{feff}novo \r\n").unwrap();
    scene.send_after(6).unwrap();
    let state = scene.provider.state.lock();
    let login = |number| format!("user=papo@example.org\x01auth=Bearer token-{number}\x01\x01");
    assert_eq!(state.logins, [1, 1, 2, 2, 3, 4].map(login));
    let form =
        |secret| format!("grant_type=client_credentials&client_id=app&client_secret={secret}&scope=mail");
    assert_eq!(state.forms[2..], ["segredo%261", "novo"].map(form));
}

#[test]
fn the_refusal_of_a_new_token_is_quoted_without_it_and_not_repeated() {
    let mut scene = Scene::with_oauth();
    scene.provider.answer_once("AUTH", "334 eyJzdGF0dXMiOiI0MDEifQ==");
    scene.provider.answer_once("", "535 5.7.8 token-1 is wrong");
    for _ in 0..2 {
        assert!(scene.send_after(1).unwrap_err().contains("OAuth failed: 535 5.7.8 *** is wrong"));
    }
    scene.provider.answer_once("AUTH", "500 QUOTE is too long");
    assert!(scene.send(MailContent::Test).unwrap_err().contains("XOAUTH2 *** is too long"));
}

#[test]
fn a_failure_of_the_token_endpoint_is_named_and_only_its_refusal_pauses_logins() {
    let mut scene = Scene::with_oauth();
    let refusal = r#"{"error": "invalid_client", "error_description": "segredo&1 segredo%261 expired"}"#;
    for (status, body, words, is_paused) in [
        (401, refusal, "invalid_client *** *** expired", true),
        (503, "<html>", "503 Service Unavailable", false),
        (302, "", "check PAPO_SMTP_OAUTH_TOKEN_URL", false),
        (200, r#"{"access_token": ""}"#, "without a token", false),
        (200, &" ".repeat(70_000), "cannot read its answer", false),
    ] {
        scene.provider.state.lock().token_answer = Some((status, body.to_owned()));
        let failure = scene.send_after(60).unwrap_err();
        assert!(failure.contains(words), "{failure}");
        scene.provider.state.lock().token_answer = None;
        assert_eq!(scene.send_after(1).is_err(), is_paused, "{failure}");
    }
}

#[test]
fn any_answer_of_the_token_endpoint_gives_a_mail_or_a_failure_without_the_secret() {
    const ANSWER: &str = r#"\{("(access_token|expires_in|error|error_description)":(-1|0|1e99|18446744073709551615|null|\[\]|"(segredo&1|\\n|9|.){0,3}"),){0,6}"a":0\}"#;
    let scene = std::cell::RefCell::new(Scene::with_oauth());
    let result = TestRunner::new(papo_fuzz::cases(128)).run(&ANSWER, |answer| {
        let mut scene = scene.borrow_mut();
        scene.provider.state.lock().token_answer = Some((200, answer));
        if let Err(failure) = scene.send_after(24 * 60) {
            assert!(
                failure.starts_with("cannot get an OAuth token") && !failure.contains("segredo"),
                "{failure}"
            );
        }
        Ok(())
    });
    result.unwrap();
}
