//! Tells the log of devices: of a session before it is handed out, and of uses in batches.

use std::collections::{BTreeMap, HashMap};
use std::time::Duration;

use papo_access::Received;
use papo_chat::credentials;
use papo_chat::replica::{Answer as Verdict, Replica, RequestToken};
use papo_protocol::clock::{Instant, Now};
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Answer, Failure, Reason};
use papo_protocol::{Outcome, SessionClaims};

use super::{ClientRequests, Origin, Outgoing, audit};
use crate::submitter::Context;

/// How long a use waits for others to be logged together.
const BATCH_TIME: Duration = Duration::from_secs(5);

/// The answer to a request, before it is sent.
pub(super) struct Finished<B> {
    pub(super) origin: Origin<B>,
    pub(super) answer: Result<Answer, Failure>,
    /// The entry that the reply names, if not the last applied one.
    pub(super) index: Option<Index>,
}

pub(super) struct Devices<B> {
    /// The answers that wait for the note of their session, by the token of that write.
    held: HashMap<RequestToken, Finished<B>>,
    /// The uses that the log lacks, by user and session. If their write fails, the next request brings them again.
    uses: BTreeMap<(Index, u64), SessionClaims>,
    batch_due: Option<Instant>,
}

impl<B> Devices<B> {
    pub(super) fn new() -> Self {
        Self { held: HashMap::new(), uses: BTreeMap::new(), batch_due: None }
    }

    /// Counts a request as a use of its session.
    pub(super) fn hear(&mut self, now: Now, replica: &Replica, request: &Received) {
        if let Some(session) = &request.session
            && let Some(session) = credentials::unnoted_use(replica.chat(), session, replica.wall_time(now))
        {
            self.uses.insert((session.user(), session.id()), session);
            self.batch_due.get_or_insert(now.instant + BATCH_TIME);
        }
    }

    pub(super) fn keep_up(&mut self, cx: &mut Context<'_>) {
        if self.batch_due.take_if(|due| *due <= cx.now.instant).is_none() {
            return;
        }
        let uses = std::mem::take(&mut self.uses).into_values().collect();
        for note in credentials::notes_of_uses(cx.replica.chat(), uses, cx.replica.wall_time(cx.now)) {
            cx.write(None, note);
        }
    }
}

impl<B> ClientRequests<B> {
    /// Sends an answer. One with a session waits until the list of devices has that.
    pub(super) fn reply_once_listed(
        &mut self,
        now: Now,
        replica: &mut Replica,
        request: &Received,
        finished: Finished<B>,
    ) -> Option<Outgoing<B>> {
        audit::tell(request, &finished.answer);
        if let Ok(Answer::Done(_, done)) = &finished.answer
            && let Some(session) = &done.session
            && let Some(note) =
                credentials::note_before_giving(replica.chat(), session, request.extras.device)
        {
            let token = self.submitter.at(now, replica).write(None, note);
            self.devices.held.insert(token, finished);
            return None;
        }
        Some(self.reply(now, replica, finished.origin, finished.answer, finished.index))
    }

    /// Returns the answer that has waited for this write, if there is one.
    pub(super) fn device_decided(
        &mut self,
        now: Now,
        replica: &Replica,
        token: RequestToken,
        verdict: Verdict,
    ) -> Option<Outgoing<B>> {
        let Finished { origin, answer, index } = self.devices.held.remove(&token)?;
        match (verdict, answer) {
            (Verdict::Written { outcome: Outcome::Done, .. }, answer) | (_, answer @ Err(_)) => {
                Some(self.reply(now, replica, origin, answer, index))
            }
            // The request may have set a password already. Its next attempt finds that, and gets a session.
            (Verdict::NotServing, Ok(answer)) => self.elsewhere(now, replica, origin, answer.service(), true),
            (_, Ok(answer)) => {
                let failure = Failure::new(answer.service(), Reason::Unknown);
                Some(self.reply(now, replica, origin, Err(failure), None))
            }
        }
    }
}
