//! A founder with an empty disk founds a cluster only if there is none.
//!
//! With healthy servidores it hardly could found a second one: the coordinator sends it the log before it has
//! listened long enough. So here the others have a log, but no coordinator.

use std::time::Duration;

use papo_chat::replica::{
    HardState, Hello, Input, Message, Output, Recovery, Replica, RequestLimits, Settings, Timing,
};
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::clock::{Instant, Now, WallTime};
use papo_protocol::log::{Position, Vote};
use papo_protocol::voters::{DiskId, ServerId};

#[test]
fn a_founder_with_a_lost_disk_never_founds_a_second_cluster() {
    assert!(!founds(Position { epoch: 3, index: 40 }, 0), "the others have a log");
    assert!(founds(Position::default(), 0), "all disks are empty");
    assert!(!founds(Position::default(), 1), "the logs of the others were set aside");
}

#[test]
fn before_the_founding_status_lists_all_founders_as_desired() {
    let now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
    assert_eq!(founder().status(now).desired, ["a", "b", "c"]);
}

/// Whether `a`, with an empty disk, founds a cluster while the others greet it for a minute with logs up to
/// this position, in this epoch.
fn founds(others: Position, epoch: u64) -> bool {
    let mut founder = founder();
    let mut now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
    let mut founds = false;
    for _ in 0..600 {
        now.instant = now.instant + Duration::from_millis(100);
        for (rank, name) in [(2, "b"), (3, "c")] {
            let from = ServerId { name: name.to_owned(), disk: DiskId(rank) };
            let wall = now.wall;
            let hello = Hello {
                rank,
                last: others,
                epoch,
                cluster_version: CLUSTER_VERSION,
                incarnation: rank,
                wall,
            };
            founder.handle(now, Input::Received { from, cluster: None, message: Message::Hello(hello) });
        }
        founder.handle(now, Input::Tick);
        while let Some(output) = founder.poll_output(now) {
            founds |= matches!(output, Output::Persist { .. });
        }
    }
    founds
}

fn founder() -> Replica {
    let settings = Settings {
        name: "a".to_owned(),
        founders: ["a", "b", "c"].map(str::to_owned).to_vec(),
        session_key: [7; 32],
        seed: 1,
        timing: Timing::default(),
        limits: RequestLimits::default(),
    };
    let hard_state = HardState { disk: DiskId(1), vote: Vote::default(), committed: 0 };
    let now = Now { instant: Instant::ZERO, wall: WallTime::UNIX_EPOCH };
    Recovery::new(settings, hard_state).finish(now)
}
