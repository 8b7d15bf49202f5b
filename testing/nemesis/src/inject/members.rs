//! Shrinks and grows the cluster with the command that operators use.

use std::time::{Duration, Instant};

use super::{Injection, Undo, proof};
use crate::cluster::Cluster;
use crate::network::Node;
use crate::papo;
use papo_kit::metric;

/// How long the agreement on a change may take while other faults are active, and then the dismissed member to notice.
const PATIENCE: Duration = Duration::from_secs(2);

pub(super) fn dismiss(cluster: &mut Cluster, node: Node) -> Result<Undo, Injection> {
    cluster.dismissed = true;
    let agreed = members(cluster, &["dismiss", &node], PATIENCE);
    Ok(Box::new(move |cluster| {
        let counts = || metric(cluster.http_port(&node), "papo_servidor_member");
        let began = Instant::now();
        while agreed.is_ok() && counts() != Some(0.0) && began.elapsed() < PATIENCE {
            std::thread::sleep(Duration::from_millis(20));
        }
        let counts = counts();
        // If this is not agreed either, `want_everybody` repeats it after everything is healed.
        let admitted = members(cluster, &["admit", &node], PATIENCE);
        let told = |agreed: &Result<String, String>| match agreed {
            Ok(_) => "agreed".to_owned(),
            Err(why) => format!("not agreed, {}", why.lines().last().unwrap_or_default()),
        };
        proof(
            agreed.is_ok() && counts == Some(0.0),
            format!(
                "dismissing was {}; then its member was {counts:?}; admitting was {}",
                told(&agreed),
                told(&admitted)
            ),
        )
    }))
}

/// Admits all servidores again, if one was dismissed. Call this when everything is healed.
///
/// # Errors
/// If that is not agreed in time.
pub fn want_everybody(cluster: &mut Cluster, patience: Duration) -> Result<(), String> {
    if !cluster.dismissed {
        return Ok(());
    }
    let all = cluster.shape().servidores().join(",");
    members(cluster, &["set", &all], patience)
        .map_err(|why| format!("not all servidores could be admitted: {why}"))?;
    cluster.dismissed = false;
    Ok(())
}

fn members(cluster: &Cluster, words: &[&str], timeout: Duration) -> Result<String, String> {
    let timeout = format!("--timeout={}s", timeout.as_secs());
    papo::at_servidores(cluster, &[&["members"], words, &["--wait=none", &timeout]].concat())
}
