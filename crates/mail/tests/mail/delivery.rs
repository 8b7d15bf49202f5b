use std::io::Write;
use std::net::TcpListener;
use std::time::Instant;

use papo_chat::{Mail, MailContent, MailFailure};
use papo_kit::mail::MailServer;
use papo_mail::ATTEMPT_LIMIT;

use crate::{send, sender};

fn test_mail() -> Mail {
    Mail::new("bia@example.org", MailContent::Test)
}

#[track_caller]
fn assert_server_fails(url: &str, flags: &[&str], words: &str) {
    let result = send(&mut sender(url, flags), test_mail());
    assert!(matches!(&result, Err(MailFailure::Server(text)) if text.contains(words)), "{result:?}");
}

#[test]
fn a_password_goes_only_to_a_trusted_server() {
    for (encryption, scheme) in [("starttls", "smtp"), ("tls", "smtps")] {
        let server = MailServer::start(encryption, &["papo@example.org", "a/b#ç %"]);
        let url = |login: &str| format!("{scheme}://{login}{}", server.address());
        let right = url("papo@example.org:a%2Fb%23ç%20%25@");
        let trust = ["--smtp-ca-file", &server.file("certificate.pem")];
        assert_server_fails(&right, &[], "invalid peer certificate");
        assert_server_fails(&url("papo:segredo@"), &trust, "535 5.7.8 *** is wrong");
        assert_server_fails(&url(""), &trust, "Authentication required");
        assert_eq!(send(&mut sender(&right, &trust), test_mail()), Ok(()));
        assert!(server.receive().is_encrypted);
    }
}

#[test]
fn a_local_relay_without_a_password_needs_no_trusted_certificate() {
    for (encryption, words) in [("plain", "offers no STARTTLS"), ("starttls", "invalid peer certificate")] {
        let server = MailServer::start(encryption, &[]);
        let url = format!("smtp://{}", server.address());
        assert_server_fails(&format!("{url}?tls=required"), &[], words);
        assert_server_fails(&url.replace("smtp", "smtps"), &[], "needs smtp://");
        assert_eq!(send(&mut sender(&url, &[]), Mail::new("joão@ação.example", MailContent::Test)), Ok(()));
        assert_eq!(server.receive().to, "joão@xn--ao-siap.example");
    }
}

#[test]
fn only_a_mail_without_a_recipient_is_given_up_and_no_failure_names_one() {
    let server = MailServer::start("plain", &[]);
    let mut sender = sender(&format!("smtp://{}", server.address()), &[]);
    for (command, answer, kind) in [
        ("MAIL", "550 5.1.1 User unknown", "Server"),
        ("RCPT", "550 5.1.0 <papo@example.org>: Sender address rejected: User unknown", "Server"),
        ("RCPT", "550 5.1.1 The sender is unknown", "Deferred"),
        ("RCPT", "530 5.7.0 Authentication required", "Server"),
        ("RCPT", "554 5.7.1 <bia@example.org>: Relay access denied", "Deferred"),
        ("RCPT", "550 relay not permitted", "Deferred"),
        ("RCPT", "450 4.1.1 <bia@example.org>: User unknown", "DeferredRecipient"),
        ("RCPT", "552 5.2.2 Mailbox of \"bia\" is full", "DeferredRecipient"),
        ("RCPT", "550 5.1.1 <BIA@example.org> is not here", "Rejected"),
        ("RCPT", "550 No such user", "Rejected"),
        ("DATA", "554 5.7.1 Spam: https://chat.example.org/#convite=1.bia.2", "Deferred"),
        ("RCPT", "550 5.4.1 Recipient address rejected: Access denied. AS(201806281)", "Rejected"),
        ("RCPT", "550 5.4.1 Relay Access Denied", "Deferred"),
        ("RCPT", "554 5.7.1 Recipient address rejected: Access denied", "Deferred"),
        ("RCPT", "550 5.2.1 The email account that you tried to reach is inactive", "Rejected"),
        ("RCPT", "550 Requested action not taken: mailbox unavailable", "Rejected"),
        ("RCPT", "450 4.7.1 Recipient address rejected: Greylisted", "DeferredRecipient"),
        ("DATA", "550 5.1.1 User unknown", "Rejected"),
        ("DATA", "554 5.2.252 SendAsDenied; a@example.org not allowed to send as papo@example.org", "Server"),
        ("DATA", "554 Message rejected: Email address is not verified: papo@example.org", "Server"),
        ("DATA", "554 Message rejected: Email address is not verified: bia@example.org", "Deferred"),
        ("DATA", "550 5.4.5 Daily user sending limit exceeded", "Server"),
        ("DATA", "421 4.3.2 Shutting down", "Server"),
    ] {
        server.refuse(command, answer);
        let failure = format!("{:?}", send(&mut sender, test_mail()).expect_err(answer));
        assert!(failure.starts_with(&format!("{kind}(")) && failure.contains(&answer[..9]), "{failure}");
        assert!(!failure.to_lowercase().contains("bia"), "{failure}");
        server.refuse(command, "");
    }
    for address in ["a@example.org,b@example.org", "a@example.org\r\nDATA", "a@.."] {
        let result = send(&mut sender, Mail::new(address, MailContent::Test));
        assert!(matches!(result, Err(MailFailure::Rejected(_))), "{result:?}");
    }
}

#[test]
fn an_answer_that_never_ends_fails_at_the_deadline_and_holds_few_threads() {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let mut sender = sender(&format!("smtp://{}", listener.local_addr().expect("it is bound")), &[]);
    let _held: [_; 16] = std::array::from_fn(|_| {
        sender.send(test_mail(), || {});
        let (mut stream, _) = listener.accept().expect("it connects");
        stream.write_all(b"220-wait\r\n2").expect("it reads");
        assert_eq!(sender.poll(Instant::now()), None);
        assert!(matches!(sender.poll(Instant::now() + ATTEMPT_LIMIT), Some(Err(MailFailure::Server(_)))));
        stream
    });
    assert!(format!("{:?}", send(&mut sender, test_mail())).contains("16 earlier connections"));
}
