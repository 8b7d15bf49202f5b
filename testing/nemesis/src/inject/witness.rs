//! A user who leaves something for a fault to harm, and looks at it afterwards.

use std::thread;
use std::time::{Duration, Instant};

use papo_kit::User;
use papo_kit::cluster::PATIENCE;
use serde_json::json;

use crate::cluster::Cluster;

const BETWEEN_LOOKS: Duration = Duration::from_millis(100);

/// A new user with a channel that the load does not know.
pub(super) struct Witness {
    pub(super) user: User,
    pub(super) channel: String,
}

impl Witness {
    pub(super) fn enter(cluster: &mut Cluster) -> Result<Self, String> {
        let name = cluster.new_name();
        let mut user = User::log_in(cluster.chat(), &name);
        let channel = format!("sala-{name}");
        user.ask("channel", json!({ "channel": channel }))?;
        Ok(Self { user, channel })
    }
}

/// Waits until `condition` holds, or returns `complaint`. A panic would cost the run its report.
pub(super) fn eventually(
    complaint: &str,
    mut condition: impl FnMut() -> Result<bool, String>,
) -> Result<(), String> {
    let began = Instant::now();
    while !condition()? {
        if began.elapsed() > PATIENCE {
            return Err(complaint.to_owned());
        }
        thread::sleep(BETWEEN_LOOKS);
    }
    Ok(())
}
