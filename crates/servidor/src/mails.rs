//! Connects the core's schedule of mails with the threads that send them.

use std::time::Instant;

use papo_chat::{Mail, MailFailure};
use papo_mail::Sender;
use papo_service::{Boot, Failure};
use papo_transport::Waker;
use prometheus_client::metrics::counter::Counter;
use prometheus_client::metrics::gauge::Gauge;

use crate::metrics::int;
use crate::requests::ClientRequests;
use crate::settings::Servidor;

pub(crate) struct Mails {
    /// `None` if mail is off.
    sender: Option<Sender>,
    waker: Waker,
    /// A failure that repeats is logged once.
    last_failure: Option<String>,
    sent: Counter,
    failed: Counter,
    rejected: Counter,
    waiting: Gauge,
}

impl Mails {
    /// Turns mail on in `requests`, if the operator has named a server.
    pub(crate) fn start<B>(
        boot: &Boot<Servidor>,
        requests: &mut ClientRequests<B>,
        waker: Waker,
    ) -> Result<Self, Failure> {
        let Boot { settings, metrics, .. } = boot;
        let sender = settings.mail.sender(settings.files.page_url());
        let sender = sender.map_err(|mistake| Failure::config(mistake.to_string()))?;
        if let Some(sender) = &sender {
            tracing::info!(server = %sender, "mail is on");
            requests.turn_on_mail(settings.mail.delay());
            requests.workers.mail.set_pace(settings.mail.per_minute());
        }
        Ok(Self {
            sender,
            waker,
            last_failure: None,
            sent: metrics.counter("mails_sent", "Mails that the mail server has taken"),
            failed: metrics.counter("mails_failed", "Attempts to send a mail that have failed"),
            rejected: metrics
                .counter("mails_rejected", "Mails given up because their address does not exist"),
            waiting: metrics
                .gauge("mails_waiting", "Mails that wait to be sent. Every servidor counts all of them"),
        })
    }

    pub(crate) fn send(&mut self, mail: Mail) {
        if let Some(sender) = &mut self.sender {
            let waker = self.waker.clone();
            sender.send(mail, move || waker.wake());
        }
    }

    /// Call it while no mail waits.
    pub(crate) fn rest(&mut self) {
        if let Some(sender) = &mut self.sender {
            sender.rest();
        }
    }

    /// Returns the result of the attempt, once it has ended.
    pub(crate) fn take_result(&mut self) -> Option<Result<(), MailFailure>> {
        let result = self.sender.as_mut()?.poll(Instant::now())?;
        if let Err(failure) = &result {
            self.note_failure(failure);
        } else {
            self.sent.inc();
            if self.last_failure.take().is_some() {
                tracing::info!("the mail server takes mails again");
            }
        }
        Some(result)
    }

    fn note_failure(&mut self, failure: &MailFailure) {
        self.failed.inc();
        let error = failure.text();
        if matches!(failure, MailFailure::Rejected(_)) {
            self.rejected.inc();
            tracing::warn!(error, "a mail is given up");
        } else if self.last_failure.as_deref() != Some(error) {
            tracing::warn!(error, "cannot send a mail");
            self.last_failure = Some(error.to_owned());
        }
    }

    pub(crate) fn show_waiting(&self, count: usize) {
        self.waiting.set(int(count));
    }
}
