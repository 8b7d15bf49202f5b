//! Which servidores should answer.

use papo_protocol::wire::reply::{PeerStatus, Status};

/// The servidores that this one knows. One that is neither a member nor alive has left: the others remember it for a while, but it
/// is not missing.
pub fn known_peers(status: &Status) -> impl Iterator<Item = &PeerStatus> {
    let is_member = |peer: &PeerStatus| status.members.iter().any(|member| member.name == peer.name);
    status.peers.iter().filter(move |peer| peer.alive || status.members.is_empty() || is_member(peer))
}

/// The names of all servidores that should answer, in their natural order. `founders` count only until the cluster has formed.
pub fn expected_names(answered: &[&Status], founders: &[String]) -> Vec<String> {
    let mut names = Vec::new();
    for status in answered {
        names.push(status.name.clone());
        names.extend(status.members.iter().map(|member| member.name.clone()));
        names.extend(known_peers(status).map(|peer| peer.name.clone()));
    }
    if let Some(furthest) = answered.iter().max_by_key(|status| (status.epoch, status.applied)) {
        names.extend_from_slice(&furthest.desired);
    }
    if answered.iter().all(|status| status.members.is_empty()) {
        names.extend_from_slice(founders);
    }
    names.sort_unstable_by(|a, b| (a.len(), a).cmp(&(b.len(), b)));
    names.dedup();
    names
}
