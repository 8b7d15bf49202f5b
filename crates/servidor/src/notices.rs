//! Turns the core's notices for operators into log lines and metrics.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};

use papo_chat::replica::Notice;
use papo_protocol::ClockState;
use papo_protocol::log::Payload;

use crate::metrics::Metrics;

/// The shortest time between two log lines about the same problem.
const REPEAT: Duration = Duration::from_secs(10);

/// Logs notices. Frequent notices are rate-limited.
#[derive(Debug, Default)]
pub(crate) struct Notices {
    last: BTreeMap<&'static str, Instant>,
    /// The step of the clocks that was last told.
    clock_step: Duration,
}

impl Notices {
    /// Tells when a wait after a step of the clocks begins.
    pub(crate) fn tell_clock(&mut self, clock: ClockState) {
        if std::mem::replace(&mut self.clock_step, clock.step) < clock.step {
            tracing::info!(
                seconds = clock.step.as_secs(),
                wait_seconds = clock.erasing_waits.as_secs(),
                "the clocks have jumped ahead, or the chat was stopped: what that has made due waits, see `papo clock --help`"
            );
        }
    }

    pub(crate) fn tell(&mut self, notice: &Notice, metrics: &Metrics) {
        match notice {
            Notice::Founded(entry) => {
                if let Payload::Bootstrap(bootstrap) = &entry.payload {
                    let members: Vec<String> = bootstrap
                        .voters
                        .iter()
                        .map(|voter| format!("{} (rank {})", voter.id.name, voter.rank))
                        .collect();
                    tracing::info!(cluster = %bootstrap.cluster, members = members.join(", "), "cluster founded");
                }
            }
            Notice::Suspected => {
                metrics.suspicions.inc();
                tracing::warn!("no coordinator is heard");
            }
            Notice::Campaigns(epoch) => {
                metrics.candidacies.inc();
                tracing::info!(epoch, "asking for votes");
            }
            Notice::Coordinates(epoch) => {
                metrics.elections_won.inc();
                tracing::info!(epoch, "coordinating");
            }
            Notice::Follows(id, epoch) => tracing::info!(coordinator = id.name, epoch, "following"),
            Notice::SteppedDown(reason) => {
                metrics.stepped_down(*reason);
                tracing::warn!(reason = <&str>::from(reason), "no longer coordinating");
            }
            Notice::TransfersLeadership(to) => {
                metrics.leadership_transfers.inc();
                tracing::info!(to, "transferring leadership");
            }
            Notice::OtherCluster(id) => {
                metrics.strangers.inc();
                if self.is_due("other cluster") {
                    tracing::error!(
                        servidor = id.name,
                        "belongs to another cluster and is not listened to: one of the two has the data of another \
                         installation. Find out which one, and give it its own disk back. Its data may be the last copy of that \
                         other chat, so keep it"
                    );
                }
            }
            Notice::NameTaken(id) => {
                metrics.strangers.inc();
                if self.is_due("name taken") {
                    tracing::error!(
                        name = id.name,
                        disk = %id.disk,
                        "another process uses this servidor's name with another disk: give every servidor its own name"
                    );
                }
            }
            Notice::DiskRolledBack => tracing::error!(
                "this disk held more than it does now (an old copy was put back?): it goes on as a new disk, and learns \
                 what it lacks before it counts"
            ),
            // The servidor ends, and says why.
            Notice::HistoryDiffers(..) => {}
            // The checks of the log tell these.
            Notice::Mended { .. } | Notice::EntryLost(_) | Notice::TextLost(_) => {}
            Notice::AlreadyFounded(id) => {
                if self.is_due("already founded") {
                    tracing::info!(
                        servidor = id.name,
                        "has a log: no new cluster is founded, its log is copied instead"
                    );
                }
            }
            Notice::ConfigurationChanged(entry) => {
                metrics.member_changes.inc();
                tracing::warn!(change = ?entry.payload, index = entry.index, "members change");
            }
            Notice::WrongTime(ahead) => {
                let seconds = Duration::from_nanos(ahead.unsigned_abs()).as_secs();
                if *ahead > 0 {
                    tracing::warn!(
                        seconds,
                        "messages have been dated ahead of the servidores' clocks: the chat's time runs slower until these have caught up"
                    );
                } else {
                    tracing::warn!(
                        seconds,
                        "messages have been dated behind the servidores' clocks: that is put right"
                    );
                }
            }
            Notice::RivalCoordinator(id, epoch) => {
                metrics.rivals.inc();
                if self.is_due("rival") {
                    tracing::error!(
                        servidor = id.name,
                        epoch,
                        "rival coordinator: claims an epoch in which another one has our vote"
                    );
                }
            }
        }
    }

    pub(crate) fn tell_unfinished(&mut self, in_force: u32) {
        if self.is_due("unfinished") {
            tracing::error!("{}", papo_status::unfinished(in_force));
        }
    }

    pub(crate) fn tell_too_old(&mut self, servidor: &str) {
        if self.is_due("too old") {
            tracing::error!("{}", papo_status::too_old(servidor));
        }
    }

    fn is_due(&mut self, what: &'static str) -> bool {
        let now = Instant::now();
        let due = self.last.get(what).is_none_or(|last| now.duration_since(*last) >= REPEAT);
        if due {
            self.last.insert(what, now);
        }
        due
    }
}
