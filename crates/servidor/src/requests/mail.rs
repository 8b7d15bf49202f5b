//! Carries out the reads and writes of the core's [`Mailer`]. Its mails are left to the driver, which has the network.

use std::time::Duration;

use papo_access::Received;
use papo_core::chat::{ChatState, Mail, MailFailure, MailReadDone, MailStep, Mailer, Refusal};
use papo_core::clock::Now;
use papo_core::replica::Replica;
use papo_wire::reply::Reason;

use super::ClientRequests;
use super::direct::PATIENCE;
use super::lookup::{Lookup, Read};

#[derive(Debug, Default)]
pub(super) struct Mailing {
    mailer: Mailer,
    outgoing: Option<Box<Mail>>,
}

impl<B> ClientRequests<B> {
    /// Turns mail on. People get one about what is unread after `delay`.
    pub fn turn_on_mail(&mut self, delay: Duration) {
        self.mailing.mailer = Mailer::new(delay);
        self.live.turn_on_mail();
    }

    /// Sets the [pace](Mailer::set_pace), after mail was turned on.
    pub fn pace_mail(&mut self, per_minute: u32) {
        self.mailing.mailer.set_pace(per_minute);
    }

    /// The mail to send. The next one comes only after [`ClientRequests::mail_finished`].
    pub fn take_mail(&mut self) -> Option<Mail> {
        self.mailing.outgoing.take().map(|mail| *mail)
    }

    /// Takes the result of the attempt to send that mail.
    pub fn mail_finished(&mut self, now: Now, replica: &mut Replica, result: Result<(), MailFailure>) {
        let step = self.mailing.mailer.finish(result, &mut self.live, now.instant, replica.wall_time(now));
        self.take_mail_steps(now, replica, step);
    }

    /// Refuses to accept a mail that nobody would send.
    pub(super) fn check_mail(&self, chat: &ChatState, request: &Received) -> Result<(), Reason> {
        if !request.asks_for_mail() || self.live.sends_mail(chat) {
            Ok(())
        } else {
            Err(Refusal::MailOff.into())
        }
    }

    pub(super) fn keep_up_mail(&mut self, now: Now, replica: &mut Replica) {
        // A new coordinator does not serve until it has applied all that its predecessor has struck off.
        if !replica.coordinates() || !self.about.is_serving {
            return self.mailing.mailer.rest(&mut self.live, now.instant);
        }
        let steps = self.mailing.mailer.poll(replica.chat(), &self.live, now.instant, replica.due_time(now));
        self.take_mail_steps(now, replica, steps);
    }

    pub(super) fn mail_is_read(&mut self, now: Now, replica: &mut Replica, done: MailReadDone) {
        let step = self.mailing.mailer.resume(done, replica.chat(), &self.live, now.instant);
        self.take_mail_steps(now, replica, step);
    }

    fn take_mail_steps(
        &mut self,
        now: Now,
        replica: &mut Replica,
        steps: impl IntoIterator<Item = MailStep>,
    ) {
        for step in steps {
            match step {
                MailStep::Read(read) => {
                    let token = self.token();
                    self.reads.add(now.instant + PATIENCE, Lookup { token, read: Read::Mail(read) });
                }
                MailStep::Write(author, operation) => {
                    self.submit(now, replica, author, operation.into());
                }
                MailStep::Send(mail) => self.mailing.outgoing = Some(mail),
            }
        }
    }
}
