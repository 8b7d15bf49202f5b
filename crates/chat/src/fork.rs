//! The steps by which a chat that was restored from an archive becomes independent of its original.

use papo_protocol::log::Index;
use papo_protocol::operation::Operation;
use papo_protocol::{ForkStep, Refusal};

use crate::{ChatState, Fork, apps, credentials, files, mail, schedule};

impl ChatState {
    pub(crate) fn apply_fork_step(&mut self, index: Index, step: &ForkStep) -> Result<(), Refusal> {
        match step {
            &ForkStep::Begin { history, until } => {
                let (index, digest) = (self.last_applied(), self.digest());
                self.cluster.forks.push(Fork { index, digest, until, history, is_rehearsal: true });
                self.accounts.fork_session_key(index, history);
                credentials::expect_unknown_sessions(self);
                self.files.forget_storage();
                self.calls.forget_calls();
                apps::skip_all_backlogs(self, index);
                mail::discard_mails(self, |_, _| true);
            }
            ForkStep::MoveToDisks(operation) => {
                let Operation::UploadChunk(chunk) = &**operation else { return Err(Refusal::Denied) };
                files::move_to_disks(self, index, chunk)?;
            }
            ForkStep::DropFile(id) => files::drop_file(self, *id),
            ForkStep::Promote => {
                if self.cluster.is_rehearsal() {
                    schedule::return_overdue_messages(self);
                    credentials::expect_unknown_sessions(self);
                }
                self.cluster.forks.iter_mut().for_each(|fork| fork.is_rehearsal = false);
            }
        }
        Ok(())
    }
}
