//! Drives the [workers](crate::workers), and lends each what it shares with clients' requests.

use std::time::Duration;

use papo_chat::replica::{Answer as Verdict, Replica};
use papo_chat::{MailFailure, MarkerCopies};
use papo_livekit::Eviction;
use papo_protocol::clock::Now;
use papo_protocol::log::Epoch;
use papo_protocol::operation::Unsubscribe;
use papo_protocol::wire::archive::LogRequest;
use papo_protocol::wire::files::{FilesReport, FilesRequest};
use papo_protocol::{CallRoom, Operation};
use papo_push::Gone;
use papo_status::Place;

use super::{ClientRequests, Outgoing, answers};
use crate::workers::{Flags, calls};

impl<B> ClientRequests<B> {
    /// Starts the writes that are due, and answers the requests that waited for them. Call it at least once a second.
    pub fn keep_up(&mut self, now: Now, replica: &mut Replica) -> Vec<Outgoing<B>> {
        let mut answers = self.order_chunks(now, replica);
        for token in self.submitter.take_held() {
            answers.extend(self.decided(now, replica, token, Verdict::Overloaded));
        }
        let cx = &mut self.submitter.at(now, replica);
        self.workers.keep_up(cx, &mut self.live, &mut self.storage, self.about.is_serving);
        self.devices.keep_up(cx);
        self.live.streams.keep_up_streams(replica.has_taken_over(), now.instant);

        answers.extend(self.answer_after_markers(now, replica));
        answers.extend(self.give_up_on_repair(now, replica));
        answers.extend(self.release_reads(now, replica));
        answers.extend(self.give_up_on_bucket(now, replica));
        answers.extend(self.finish_survey(now, replica));

        if let Some(epoch) = applied_epoch(replica) {
            self.live.markers.adopt_markers(epoch);
        }
        let flags = Flags { registration: self.registration, has_strict_broker: self.has_strict_broker };
        self.workers.keep_up_unless_paused(&mut self.submitter.at(now, replica), &mut self.live, flags);
        // Markers that the log has already need no batch, and so no later turn.
        answers.extend(self.answer_after_markers(now, replica));
        answers
    }

    fn answer_after_markers(&mut self, now: Now, replica: &Replica) -> Vec<Outgoing<B>> {
        let answers = self.workers.markers.take_answers().into_iter();
        answers.filter_map(|(token, answer)| self.answer(now, replica, token, answer)).collect()
    }

    /// Submits all markers that the log may lack. A servidor that is about to stop calls this.
    pub fn save_markers(&mut self, now: Now, replica: &mut Replica) {
        self.workers.markers.save(&mut self.submitter.at(now, replica), &mut self.live);
    }

    /// Returns the read markers to send to all other servidores. Call it after each turn.
    pub fn take_marker_copies(&mut self, now: Now, replica: &Replica) -> Option<MarkerCopies> {
        let epoch = applied_epoch(replica).filter(|_| replica.has_taken_over());
        self.live.markers.take_marker_copies(replica.chat(), epoch, now.instant)
    }

    /// Holds the read markers that a coordinator has sent.
    pub fn hold_markers(&mut self, copies: MarkerCopies) {
        self.live.markers.hold_markers(copies);
    }

    /// Turns mail on. People get one about what is unread after `delay`.
    pub fn turn_on_mail(&mut self, delay: Duration) {
        self.workers.mail.turn_on(&mut self.live, delay);
    }

    /// Takes the result of the attempt to send the outgoing mail.
    pub fn mail_finished(&mut self, now: Now, replica: &mut Replica, result: Result<(), MailFailure>) {
        self.workers.mail.finish(&mut self.submitter.at(now, replica), &mut self.live, result);
    }

    /// Turns calls on.
    pub const fn offer_calls(&mut self) {
        self.live.calls.offer_calls();
    }

    /// See [`calls::supervise`].
    pub(crate) fn supervise_calls(
        &mut self,
        now: Now,
        replica: &mut Replica,
        rooms: Option<&[CallRoom]>,
    ) -> Vec<Eviction> {
        calls::supervise(&mut self.submitter.at(now, replica), &mut self.live, rooms)
    }

    /// Ends a subscription in its owner's name. If that fails, the next push finds it gone again.
    pub(crate) fn end_subscription(&mut self, now: Now, replica: &mut Replica, Gone { user, id }: Gone) {
        self.submitter.at(now, replica).write(Some(user), Operation::from(Unsubscribe::by_id(id)));
    }

    /// Does what `papo files` asks for.
    pub(crate) fn asked_about_files(
        &mut self,
        now: Now,
        replica: &mut Replica,
        request: FilesRequest,
    ) -> FilesReport {
        let cx = &mut self.submitter.at(now, replica);
        let report = self.workers.repair.ask(cx, request, self.about.files.unerased);
        self.about.files.clone_from(&report.health);
        report
    }

    /// See [`Archivers::hear`](crate::workers::Archivers::hear).
    pub(crate) fn hear_archiver(&mut self, now: Now, replica: &mut Replica, request: LogRequest) -> bool {
        self.about.archivers.hear(&mut self.submitter.at(now, replica), request)
    }

    /// Returns the archive's places as this servidor alone sees them, and forgets the reports that no longer count.
    pub(crate) fn review_places(&mut self, now: Now, replica: &Replica) -> Vec<Place> {
        let places = papo_status::places(&[&answers::full_status(now, replica, &self.live, &self.about)]);
        self.about.archivers.keep_only(&places);
        places
    }
}

/// The epoch of the last applied entry.
fn applied_epoch(replica: &Replica) -> Option<Epoch> {
    replica.recent_entry(replica.chat().last_applied()).map(|entry| entry.epoch)
}
