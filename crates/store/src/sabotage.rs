//! A disk that loses acknowledged entries, as a negative control: a checker that has never failed proves nothing.
//!
//! Each start deletes the log, as if nothing in it had been stored before it was acknowledged. If a part remained, servidores whose logs
//! ended at different entries could notice the loss by themselves, and stop. Only builds with the feature `sabotage` contain this, and
//! no release has it.
//!
//! With the variable `SABOTAGE`, the log is kept, and the servidor has the bugs that the variable lists instead. Each is written as
//! `panic:STAGE:SUBJECT` or `spin:STAGE:SUBJECT`, and spaces separate them.

use std::sync::LazyLock;

use crate::directory::DataDir;
use crate::error::OpenError;
use crate::log::{OpenLog, open, values, words};
use crate::meta;

/// The entry that founded the cluster. It is kept.
const GENESIS: u64 = 1;

static BUGS: LazyLock<Option<String>> = LazyLock::new(|| std::env::var("SABOTAGE").ok());

/// Panics or spins, if `SABOTAGE` says so for this stage and this service or entry.
pub fn strike(stage: &str, subject: &str) {
    let Some(bugs) = BUGS.as_deref() else { return };
    let is_listed = |kind| bugs.split(' ').any(|bug| bug.split(':').eq([kind, stage, subject]));
    assert!(!is_listed("panic"), "sabotage quotes a private text");
    while is_listed("spin") {
        std::hint::spin_loop();
    }
}

/// Deletes everything in a log after its genesis.
pub(crate) fn forget(dir: &DataDir) -> Result<(), OpenError> {
    if BUGS.is_some() {
        return Ok(());
    }
    let OpenLog { mut connection, found, .. } = open(dir)?;
    if found.last.index <= GENESIS {
        return Ok(());
    }
    tracing::warn!(lost = found.last.index - GENESIS, "sabotage: the log is deleted");
    // It would reveal the loss too.
    drop(std::fs::remove_file(dir.note()));
    let forgotten = connection.transaction().map_err(Into::into).and_then(|transaction| {
        words::truncate(&transaction, GENESIS, words::NEIGHBOURS)?;
        // Keeps the latest stamp, or the mark would reveal the loss.
        meta::put(&transaction, &values::STAMP, &found.stamp)?;
        Ok(transaction.commit()?)
    });
    forgotten.map_err(|error| OpenError::new(&dir.log(), &error))
}
