//! To read all mails, run these tests with `--nocapture`.

use papo_chat::{Mail, MailContent, Missed};
use papo_kit::mail::MailServer;
use papo_protocol::MailLanguage;
use papo_protocol::clock::WallTime;

use crate::{PAGE, send, sender};

/// Every kind of mail, with `name` wherever people choose a text, and the end of its main link.
fn mails(name: &str, language: Option<MailLanguage>) -> [(Mail, &'static str); 7] {
    let some = |text: &str| Some(text.to_owned());
    let missed = [(some(name), 1), (some(name), 3), (None, 1), (None, 2)].map(|(channel, count)| {
        let mut missed = Missed::default();
        (missed.channel, missed.count) = (channel, count);
        (missed.authors, missed.link) = (vec![name.to_owned()], "1-2".to_owned());
        missed
    });
    let until = Some(WallTime::from_nanos(1_800_000_000_000_000_000));
    let invitation = |by, code, confirmation| MailContent::Invitation { by, code, until, confirmation };
    [
        (invitation(some(name), some("a"), some("b")), None, "#convite=a&email=b"),
        (invitation(None, some("a"), None), some(name), "#convite=a"),
        (invitation(None, None, None), None, ""),
        (MailContent::Reset { code: "c".to_owned() }, some(name), "#convite=c"),
        (MailContent::Confirmation { code: "d".to_owned() }, some(name), "#email=d"),
        (MailContent::Unread { missed: missed.into(), more: 2, stop: "e".to_owned() }, some(name), "#/m/1-2"),
        (MailContent::Test, None, ""),
    ]
    .map(|(content, user, link)| {
        let mut mail = Mail::new("bia@example.org", content);
        (mail.user, mail.team, mail.language) = (user, some(name), language);
        (mail, link)
    })
}

#[test]
fn every_mail_has_its_link_in_each_language_and_names_stay_text() {
    const MARKUP: &str = "Zé\r\nBcc: x@example.org\r\n.\r\n<a href=\"x\">&lt;\u{202e} =?utf-8?q?=0A?=";
    let server = MailServer::start("plain", &[]);
    let mut sender = sender(&format!("smtp://{}", server.address()), &[]);
    let mut deliver = |mail| {
        assert_eq!(send(&mut sender, mail), Ok(()));
        server.receive()
    };
    for (language, tags) in [
        (Some(MailLanguage::Portuguese), &["pt-BR"][..]),
        (Some(MailLanguage::English), &["en"]),
        ("de".parse().ok(), &["de"]),
        ("es-MX".parse().ok(), &["es"]),
        ("fr".parse().ok(), &["fr"]),
        ("ja".parse().ok(), &["en"]),
        (None, &["pt-BR", "en"]),
    ] {
        for ((usual, link), (odd, _)) in mails("Aurora", language).into_iter().zip(mails(MARKUP, language)) {
            let (usual, odd) = (deliver(usual), deliver(odd));
            println!("{}\n{}\n{}", usual.headers["Subject"], usual.text, usual.html);
            assert!(usual.text.contains(&format!("\n{PAGE}/{link}\n")));
            assert!(usual.html.contains(&format!("href=\"{PAGE}/{}\"", link.replace('&', "&amp;"))));
            let found: Vec<_> =
                usual.html.split("lang=\"").skip(1).filter_map(|it| it.split('"').next()).collect();
            assert_eq!(found, tags);
            assert_eq!(usual.text.contains(" the "), tags.contains(&"en"));
            assert!(
                usual
                    .html
                    .split("<a ")
                    .skip(1)
                    .all(|link| link.starts_with("clicktracking=\"off\" ses:no-track "))
            );
            let options: serde_json::Value = usual.headers["X-SMTPAPI"].parse().expect("it is JSON");
            assert_eq!(options["filters"]["clicktrack"]["settings"]["enable"], 0);
            assert_eq!(usual.headers["Auto-Submitted"], "auto-generated");
            assert_eq!(usual.headers["From"], "Papo da Ação <papo@example.org>");
            assert_ne!(usual.headers["Message-ID"], odd.headers["Message-ID"]);

            let text = "Zé Bcc: x@example.org . <a href=\"x\">&lt; =?utf-8?q?=0A?=";
            let html = "Zé Bcc: x@example.org . &lt;a href=&quot;x&quot;&gt;&amp;lt; =?utf-8?q?=0A?=";
            assert!(odd.headers.keys().eq(usual.headers.keys()));
            assert_eq!(
                odd.headers["Subject"],
                usual.headers["Subject"].replace("Aurora", &text.replace("=?", "= ?"))
            );
            assert_eq!(odd.text, usual.text.replace("Aurora", text));
            assert_eq!(odd.html, usual.html.replace("Aurora", html));
        }
    }
}
