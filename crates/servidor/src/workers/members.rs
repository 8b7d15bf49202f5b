//! Operators' requests about the members, on the port for servidores.

use std::collections::{BTreeSet, HashMap};
use std::time::Duration;

use papo_chat::replica::{Answer as Verdict, Input, PeerStatus, RequestToken, Status};
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::log::RequestId;
use papo_protocol::wire::admin::{AdminReply, AdminRequest, MemberStatus, Membership};
use papo_transport::Frames;

use crate::about::About;
use crate::submitter::Context;

/// How long a change may take to be committed, before the operator is answered with an error.
const PATIENCE: Duration = Duration::from_secs(4);

/// The operators who wait until their change of the members is committed.
#[derive(Debug, Default)]
pub(crate) struct Members {
    changes: HashMap<RequestToken, Asker>,
}

#[derive(Debug)]
struct Asker {
    envelope: Frames,
    service: &'static str,
}

/// A reply, with the routing frames of its request.
pub(crate) struct OperatorReply {
    pub(crate) envelope: Frames,
    pub(crate) payload: Vec<u8>,
}

impl Members {
    /// Handles a request from an operator. A change is answered once it is [decided](Members::decided).
    pub(crate) fn ask(
        &mut self,
        cx: &mut Context<'_>,
        about: &About,
        envelope: Frames,
        request: AdminRequest,
    ) -> Option<OperatorReply> {
        let asker = Asker { envelope, service: request.service() };
        match request {
            AdminRequest::Change { request_id, change } => {
                tracing::info!(?change, request_id, "an operator asks for a change of the members");
                let deadline = cx.now.instant + PATIENCE;
                let token = cx.write_under(RequestId::Operator(request_id), deadline, None, change.into());
                self.changes.insert(token, asker);
                return None;
            }
            AdminRequest::FinishUpgrade => {
                tracing::info!("an operator asks to finish the upgrade");
                cx.replica.handle(cx.now, Input::FinishUpgrade);
            }
            AdminRequest::Members => {}
        }
        let membership = membership(&cx.replica.status(cx.now), about);
        Some(asker.reply(cx, &AdminReply::Members(Box::new(membership))))
    }

    /// Returns the reply that has waited for this write, if there is one.
    pub(crate) fn decided(
        &mut self,
        cx: &mut Context<'_>,
        token: RequestToken,
        verdict: Verdict,
    ) -> Option<OperatorReply> {
        Some(self.changes.remove(&token)?.reply(cx, &verdict.into()))
    }
}

impl Asker {
    fn reply(self, cx: &mut Context<'_>, reply: &AdminReply) -> OperatorReply {
        let (time, clock) = cx.stamps();
        OperatorReply { envelope: self.envelope, payload: reply.encode(self.service, time, clock) }
    }
}

/// Returns the members as this servidor sees them.
fn membership(status: &Status, about: &About) -> Membership {
    let known = status.committed_voters.iter().map(|voter| voter.id.name.as_str());
    let there = status.peers.iter().filter(|peer| peer.alive).map(|peer| peer.id.name.as_str());
    let desired = status.desired.iter().map(String::as_str);
    let names: BTreeSet<&str> = known.chain(desired).chain(there).chain([status.me.name.as_str()]).collect();
    Membership {
        name: status.me.name.clone(),
        role: status.role,
        cluster: status.cluster.map(|cluster| cluster.to_string()).unwrap_or_default(),
        coordinator: status.coordinator.clone().unwrap_or_default(),
        epoch: status.epoch,
        cluster_version: status.cluster_version.into(),
        commit: status.commit,
        applied: status.applied,
        servidores: names.into_iter().map(|name| servidor(name, status, about)).collect(),
    }
}

fn servidor(name: &str, status: &Status, about: &About) -> MemberStatus {
    let voter = status.committed_voters.iter().find(|voter| voter.id.name == name);
    let mut servidor = MemberStatus {
        name: name.to_owned(),
        is_voter: voter.is_some(),
        desired: status.desired.iter().any(|desired| desired == name),
        rank: voter.map_or(0, |voter| voter.rank),
        disk: voter.map(|voter| voter.id.disk.to_string()).unwrap_or_default(),
        ..MemberStatus::default()
    };
    if name == status.me.name {
        servidor.alive = voter.is_none_or(|voter| voter.id == status.me);
        servidor.index = status.last;
        servidor.supported_version = CLUSTER_VERSION;
        servidor.address.clone_from(&about.own);
        if voter.is_none() {
            servidor.disk = status.me.disk.to_string();
        }
        return servidor;
    }
    servidor.address = about.addresses.get(name).cloned().unwrap_or_default();
    // One name may have had several disks: a voter is shown with the disk that votes, others with the one that is alive.
    let disks = status.peers.iter().filter(|peer| peer.id.name == name);
    let best = |peer: &&PeerStatus| (voter.is_some_and(|voter| voter.id == peer.id), peer.alive);
    if let Some(peer) = disks.max_by_key(best)
        && voter.is_none_or(|voter| voter.id == peer.id)
    {
        servidor.alive = peer.alive;
        servidor.index = peer.index;
        servidor.supported_version = peer.supported_version;
        servidor.disk = peer.id.disk.to_string();
    }
    servidor
}

#[cfg(test)]
mod tests {
    use papo_protocol::HistoryDigest;
    use papo_protocol::voters::{DiskId, ServerId, Voter};

    use super::*;

    fn id(name: &str, disk: u64) -> ServerId {
        ServerId { name: name.to_owned(), disk: DiskId(disk) }
    }

    fn peer(name: &str, disk: u64, alive: bool, index: u64) -> PeerStatus {
        PeerStatus { id: id(name, disk), alive, index, supported_version: 1 }
    }

    fn servidores(voters: &[(&str, u64)], desired: &[&str], peers: Vec<PeerStatus>) -> Vec<MemberStatus> {
        let voters: Vec<Voter> =
            (1..).zip(voters).map(|(rank, (name, disk))| Voter { id: id(name, *disk), rank }).collect();
        let status = Status {
            me: id("s1", 1),
            rank: 1,
            cluster: None,
            role: papo_protocol::Role::Coordinator,
            epoch: 1,
            coordinator: Some("s1".to_owned()),
            coordinator_since: None,
            voters: Vec::new(),
            committed_voters: voters,
            desired: desired.iter().map(|name| (*name).to_owned()).collect(),
            cluster_version: 1,
            peers,
            last: 10,
            commit: 10,
            applied: 10,
            digest: HistoryDigest::default(),
            clock: None,
            waiting: 0,
        };
        let about = About { own: "h1:5570".to_owned(), ..About::default() };
        membership(&status, &about).servidores
    }

    fn said(servidores: &[MemberStatus]) -> Vec<(&str, bool, bool, bool, u64)> {
        servidores
            .iter()
            .map(|servidor| {
                (servidor.name.as_str(), servidor.is_voter, servidor.desired, servidor.alive, servidor.index)
            })
            .collect()
    }

    #[test]
    fn voters_desired_members_and_live_servidores_are_listed() {
        let peers = vec![peer("s2", 2, true, 9), peer("s4", 4, true, 3), peer("s5", 5, false, 1)];
        let servidores = servidores(&[("s1", 1), ("s2", 2)], &["s1", "s3"], peers);
        assert_eq!(
            said(&servidores),
            [
                ("s1", true, true, true, 10),
                ("s2", true, false, true, 9),
                ("s3", false, true, false, 0),
                ("s4", false, false, true, 3),
            ]
        );
    }

    #[test]
    fn a_learner_with_a_new_disk_does_not_make_the_old_disk_alive() {
        let peers = vec![peer("s2", 2, false, 9), peer("s2", 77, true, 5)];
        let servidores = servidores(&[("s1", 1), ("s2", 2)], &["s1", "s2"], peers);
        assert_eq!(said(&servidores)[1], ("s2", true, true, false, 9));
        assert_eq!(servidores[1].disk, DiskId(2).to_string());
    }
}
