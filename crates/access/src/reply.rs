//! Builds the reply to a write.

use papo_chat::replica::Answer as Verdict;
use papo_chat::{ChatState, attention, channels, files};
use papo_protocol::log::NameKind;
use papo_protocol::operation::OperationReply;
use papo_protocol::wire::reply::{Answer, Reason};
use papo_protocol::wire::request::Body;
use papo_protocol::{CHUNK_BYTES, Operation, Outcome, Refusal};

use crate::mentions::{uncalled, uncalled_if_sent};
use crate::{Moment, Received};

impl Received {
    /// Converts the core's answer into the one for the author.
    ///
    /// # Errors
    /// Returns why the request did not succeed.
    pub fn told(&self, chat: &ChatState, at: &Moment, verdict: Verdict) -> Result<Answer, Reason> {
        Err(match verdict {
            Verdict::Written { outcome: Outcome::Done, index } => {
                let mut done = self.reply(chat, at);
                if matches!(self.body, Body::Write(Operation::CreateInvitationLink(_))) {
                    done.invitation = chat.invitations.invitation_link_at(index);
                }
                if matches!(self.body, Body::Write(Operation::StartUpload(_))) {
                    (done.file, done.chunk_bytes) =
                        (Some(files::file_started_at(chat, index)), Some(CHUNK_BYTES as u32));
                }
                let is_sign_on = matches!(self.body, Body::Write(Operation::SingleSignOn(_)));
                done.registered =
                    is_sign_on && channels::id_of(chat, NameKind::User, &self.author()) == Some(index);
                self.show_token(chat, &mut done);
                return Ok(Answer::Done(self.service(), done));
            }
            Verdict::Written { outcome: Outcome::Refused(refusal), .. } => refusal.into(),
            Verdict::IdReused => Reason::IdReused,
            Verdict::Overloaded => Reason::RateLimited,
            Verdict::Unknown => Reason::Unknown,
            Verdict::UnsupportedByCluster => Reason::UpgradeUnfinished,
            Verdict::TimedOut if self.service().is_write() => Reason::NotOrdered,
            // The client has seen nothing that the log lacks, so only its target is beyond it.
            Verdict::BeyondLog { last } if self.seen <= last && self.target_entry() > Some(last) => {
                Refusal::NoSuchMessage.into()
            }
            Verdict::BeyondLog { .. } => Reason::Ahead,
            Verdict::TimedOut | Verdict::NotServing | Verdict::Readable => Reason::Unavailable,
        })
    }

    pub(crate) fn done(&self, chat: &ChatState, at: &Moment) -> Answer {
        Answer::Done(self.service(), self.reply(chat, at))
    }

    fn reply(&self, chat: &ChatState, at: &Moment) -> OperationReply {
        let author = self.author();
        let mut done = self.rule().map_or_else(OperationReply::default, |rule| rule.answer(chat, &author));
        self.list_ended_tokens(chat, &mut done);
        for topic in done.topic.iter_mut().chain(&mut done.inbox) {
            self.give_pass(chat, topic);
        }
        self.give_session(chat, at, &mut done);
        if let Body::Write(operation) = &self.body
            && operation.may_mention()
        {
            done.uncalled = uncalled(chat, &author, operation.clone());
        }
        if let Body::Write(Operation::ScheduleMessage(scheduled)) = &self.body {
            done.uncalled = uncalled_if_sent(chat, &author, &scheduled.0);
        }
        if let (Body::Write(operation), Some(user)) = (&self.body, self.authenticated_user) {
            done.silenced = attention::silenced(chat, user, operation, at.now);
        }
        done
    }
}
