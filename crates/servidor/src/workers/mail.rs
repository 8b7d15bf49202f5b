//! Carries out the reads and writes of the core's [`Mailer`]. Its mails are left to the driver, which has the network.

use std::time::Duration;

use papo_chat::{Live, Mail, MailFailure, MailReadDone, MailStep, Mailer};

use crate::lookup::OwnRead;
use crate::submitter::Context;

/// The mails that this servidor works off while it coordinates.
#[derive(Debug, Default)]
pub struct Mailing {
    mailer: Mailer,
    outgoing: Option<Box<Mail>>,
}

impl Mailing {
    pub(crate) fn turn_on(&mut self, live: &mut Live, delay: Duration) {
        self.mailer = Mailer::new(delay);
        live.mail.turn_on_mail();
    }

    /// Sets the [pace](Mailer::set_pace), after mail was turned on.
    pub(crate) fn set_pace(&mut self, per_minute: u32) {
        self.mailer.set_pace(per_minute);
    }

    /// The mail to send. The next one comes only after the result of this one.
    pub fn take_outgoing(&mut self) -> Option<Mail> {
        self.outgoing.take().map(|mail| *mail)
    }

    /// Takes the result of the attempt to send that mail.
    pub(crate) fn finish(&mut self, cx: &mut Context<'_>, live: &mut Live, result: Result<(), MailFailure>) {
        let step = self.mailer.finish(result, live, cx.now.instant, cx.replica.wall_time(cx.now));
        self.take_steps(cx, step);
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>, live: &mut Live, is_serving: bool) {
        // A new coordinator does not serve until it has applied all that its predecessor has struck off.
        if !cx.replica.coordinates() || !is_serving {
            return self.mailer.rest(live, cx.now.instant);
        }
        let steps = self.mailer.poll(cx.replica.chat(), live, cx.now.instant, cx.replica.due_time(cx.now));
        self.take_steps(cx, steps);
    }

    pub(super) fn found(&mut self, cx: &mut Context<'_>, live: &Live, done: MailReadDone) {
        let step = self.mailer.resume(done, cx.replica.chat(), live, cx.now.instant);
        self.take_steps(cx, step);
    }

    fn take_steps(&mut self, cx: &mut Context<'_>, steps: impl IntoIterator<Item = MailStep>) {
        for step in steps {
            match step {
                MailStep::Read(read) => {
                    cx.read(OwnRead::Mail(read));
                }
                MailStep::Write(author, operation) => {
                    cx.write(author, operation);
                }
                MailStep::Send(mail) => self.outgoing = Some(mail),
            }
        }
    }
}
