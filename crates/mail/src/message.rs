//! Puts the headers and both bodies of a mail together.

use lettre::address::Envelope;
use lettre::error::Error;
use lettre::message::header::{HeaderName, HeaderValue};
use lettre::message::{Mailbox, MultiPart};
use lettre::{Address, Message};
use papo_chat::{Mail, MailContent};
use url::{Host, Url};
use uuid::Uuid;

use crate::{layout, words};

const SENDGRID_OPTIONS: &str = r#"{"filters": {"clicktrack": {"settings": {"enable": 0}}}}"#;

pub(crate) struct Composer {
    pub(crate) from: Mailbox,
    /// The address of the page, without a slash at its end.
    pub(crate) page: String,
}

impl Composer {
    pub(crate) fn compose(&self, mail: &Mail, to: &Address) -> Result<Vec<u8>, Error> {
        let versions = words::versions(mail, &self.page);
        let subjects: Vec<_> = versions.iter().map(|version| version.subject.as_str()).collect();
        // Mail programs decode what follows `=?`, so a name could bring its line breaks back.
        let subject = layout::one_line(&format!("[{}] {}", words::team(mail), subjects.join(" / ")))
            .replace("=?", "= ?");
        let mut message = Message::builder()
            .envelope(Envelope::new(Some(self.from.email.clone()), vec![to.clone()])?)
            .from(self.from.clone())
            .to(to.clone().into())
            .subject(subject)
            .message_id(Some(format!("<{}@{}>", Uuid::new_v4().simple(), self.from.email.domain())))
            .raw_header(header("Auto-Submitted", "auto-generated"))
            // Exchange needs this one to hold back its out-of-office replies.
            .raw_header(header("X-Auto-Response-Suppress", "OOF, AutoReply"))
            // SendGrid and Mailgun would also rewrite the links of the plain text, to count clicks.
            .raw_header(header("X-SMTPAPI", SENDGRID_OPTIONS))
            .raw_header(header("X-Mailgun-Track-Clicks", "no"));
        if let MailContent::Unread { stop, .. } = &mail.content
            && let Ok(url) =
                Url::parse_with_params(&format!("{}/api/v1/stop_mail", self.page), [("link", stop)])
        {
            message = message
                .raw_header(header("List-Unsubscribe", &format!("<{url}>")))
                .raw_header(header("List-Unsubscribe-Post", "List-Unsubscribe=One-Click"));
        }
        let bodies = MultiPart::alternative_plain_html(layout::plain(&versions), layout::html(&versions));
        Ok(message.multipart(bodies)?.formatted())
    }
}

fn header(name: &'static str, value: &str) -> HeaderValue {
    HeaderValue::new(HeaderName::new_from_ascii_str(name), value.to_owned())
}

/// Writes the domain in ASCII, which every server takes.
pub(crate) fn parse_address(text: &str) -> Option<Address> {
    let address: Address = text.parse().ok()?;
    if address.domain().is_ascii() {
        return Some(address);
    }
    Address::new(address.user(), Host::parse(address.domain()).ok()?.to_string()).ok()
}
