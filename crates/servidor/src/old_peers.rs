//! Refuses a rolling upgrade from a release that is too old, by ignoring its servidores.
//!
//! The first new servidor of such an upgrade hears nobody, so it never gets ready, and the rollout stops while the others serve. It does
//! not exit: the others may be about to be replaced too, and one forgotten old process must not stop a new cluster.

use std::collections::BTreeMap;

use papo_chat::replica::Message;
use papo_protocol::voters::ServerId;
use papo_status::OLDEST_PEER_VERSION;

/// What to do with a message of another servidor.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Take,
    /// Drop it, because the sender's release is not known yet.
    AwaitGreeting,
    /// Drop it, and tell the operator.
    TooOld,
}

/// The cluster version that each servidor supports, by its last greeting.
#[derive(Debug, Default)]
pub(crate) struct PeerVersions(BTreeMap<ServerId, u32>);

impl PeerVersions {
    /// `in_force` is the cluster version by this servidor's own log.
    pub(crate) fn judge(&mut self, from: &ServerId, message: &Message, in_force: u32) -> Verdict {
        if let Message::Hello(hello) = message {
            self.0.insert(from.clone(), hello.cluster_version);
        }
        match self.0.get(from) {
            Some(supported) if *supported < OLDEST_PEER_VERSION => Verdict::TooOld,
            // The heartbeat of an old coordinator may come before its greeting, and would make this servidor ready.
            None if in_force < OLDEST_PEER_VERSION => Verdict::AwaitGreeting,
            _ => Verdict::Take,
        }
    }
}

#[cfg(test)]
mod tests {
    use papo_chat::replica::Hello;
    use papo_protocol::clock::WallTime;
    use papo_protocol::log::Position;
    use papo_protocol::voters::DiskId;

    use super::*;

    const OLD: u32 = OLDEST_PEER_VERSION - 1;
    const OTHER: Message = Message::PreVote { round: 1 };

    fn on_disk(disk: u8) -> ServerId {
        ServerId { name: "a".to_owned(), disk: DiskId(disk.into()) }
    }

    fn hello(cluster_version: u32) -> Message {
        let last = Position::default();
        let wall = WallTime::UNIX_EPOCH;
        Message::Hello(Hello { rank: 1, last, epoch: 0, cluster_version, incarnation: 1, wall })
    }

    #[test]
    fn an_old_servidor_is_ignored_until_it_is_replaced() {
        for in_force in 0..OLDEST_PEER_VERSION {
            let mut peers = PeerVersions::default();
            for (message, verdict) in [
                (OTHER, Verdict::AwaitGreeting),
                (hello(OLD), Verdict::TooOld),
                (OTHER, Verdict::TooOld),
                (hello(OLDEST_PEER_VERSION), Verdict::Take),
                (OTHER, Verdict::Take),
            ] {
                assert_eq!(
                    peers.judge(&on_disk(1), &message, in_force),
                    verdict,
                    "{message:?} at {in_force}"
                );
            }
        }
    }

    #[test]
    fn a_stray_old_servidor_does_not_silence_the_member_of_its_name() {
        let mut peers = PeerVersions::default();
        assert_eq!(peers.judge(&on_disk(2), &hello(OLD), OLDEST_PEER_VERSION), Verdict::TooOld);
        assert_eq!(peers.judge(&on_disk(1), &OTHER, OLDEST_PEER_VERSION), Verdict::Take);
    }
}
