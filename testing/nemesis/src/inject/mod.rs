//! Causes and undoes faults, and looks for independent evidence that they happened.

mod clocks;
mod disks;
mod files;
mod flood;
mod garbage;
mod links;
mod logs;
mod members;
mod processes;
mod requests;
mod witness;

use crate::cluster::Cluster;
use crate::fault::Fault;

/// Undoes a fault, and returns whether it is known to have happened.
pub type Undo = Box<dyn FnOnce(&mut Cluster) -> Injection>;

/// Whether a fault happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Injection {
    /// It happened, with the evidence.
    Proven(String),
    /// It may not have happened, with the reason.
    Unproven(String),
    /// It was not caused, with the reason.
    Skipped(String),
}

/// Causes a fault. Returns `Err` if there is nothing to undo.
pub type Begin = Box<dyn FnOnce(&mut Cluster) -> Result<Undo, Injection>>;

/// Looks for lasting harm once everything is healed, and describes it in one sentence.
pub type Check = Box<dyn FnOnce(&mut Cluster) -> Result<(), String>>;

/// A fault that can be caused.
pub struct Prepared {
    /// Causes it.
    pub begin: Begin,
    /// Checks what the audit at the end of the run cannot see.
    pub check: Check,
}

/// Creates what a fault is to harm. Call this while all is well.
///
/// # Errors
/// If the chat refuses that.
pub fn prepare(cluster: &mut Cluster, fault: &Fault) -> Result<Prepared, String> {
    let begin: Begin = match fault.clone() {
        Fault::Files { harm, restarts, seed } => return files::prepare(cluster, harm, restarts, seed),
        Fault::Log { harm, moment, seed } => return logs::prepare(cluster, harm, moment, seed),
        Fault::Clock { jump, seconds, cut } => return clocks::prepare(cluster, jump, seconds, cut),
        Fault::Kill(nodes) => Box::new(|cluster| processes::kill(cluster, nodes)),
        Fault::Stop(node) => Box::new(|cluster| processes::stop(cluster, node)),
        Fault::Freeze(node) => Box::new(|cluster| processes::freeze(cluster, node)),
        Fault::Release { node, previous, kindly } => {
            Box::new(move |cluster| Err(processes::release(cluster, &node, previous, kindly)))
        }
        Fault::Cut { ways, how, .. } => Box::new(move |cluster| Ok(links::cut(cluster, &ways, how))),
        Fault::Slow { ways, latency, bytes_per_second } => {
            Box::new(move |cluster| Ok(links::slow(cluster, &ways, latency, bytes_per_second)))
        }
        Fault::Jam { to, from } => Box::new(move |cluster| Ok(links::jam(cluster, &to, from))),
        Fault::Wipe(node) => Box::new(|cluster| disks::wipe(cluster, node)),
        Fault::OldCopy { node, copy } => Box::new(move |cluster| disks::old_copy(cluster, node, copy)),
        Fault::FullDisk { node, room } => Box::new(move |cluster| disks::full(cluster, node, room)),
        Fault::ReadOnly(node) => Box::new(|cluster| disks::read_only(cluster, node)),
        Fault::Dismiss(node) => Box::new(|cluster| members::dismiss(cluster, node)),
        Fault::Garbage { seed } => Box::new(move |cluster| garbage::to_everybody(cluster, seed)),
        Fault::Flood { to, connections } => {
            Box::new(move |cluster| flood::connections(cluster, &to, connections))
        }
        Fault::Deluge { seed, connections } => {
            Box::new(move |cluster| garbage::deluge(cluster, seed, connections))
        }
        Fault::Requests { to, connections } => {
            Box::new(move |cluster| requests::flood(cluster, &to, connections))
        }
    };
    Ok(Prepared { begin, check: Box::new(|_| Ok(())) })
}

pub use disks::keep_copies;
pub(crate) use logs::check_logs;
pub use members::want_everybody;

/// Returns `Proven` or `Unproven` with this explanation.
fn proof(is_proven: bool, what: String) -> Injection {
    if is_proven { Injection::Proven(what) } else { Injection::Unproven(what) }
}
