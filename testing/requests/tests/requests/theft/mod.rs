//! A thief has Ana's password and a session, and draws from all services. After the manual's recovery, nothing of theirs may work.
//!
//! There is no gateway, and the thief never deletes the account or acts during the review.

mod team;
mod thief;

use papo_protocol::CLUSTER_VERSION;

pub(crate) use self::team::{Setting, Team, TeamStep};
use crate::coverage::Coverage;
use crate::fault::fault_of;
use crate::script::Player;
use crate::shrink::Failed;
use crate::{chosen_seeds, variable};

/// The stolen account.
pub(crate) const OWNER: &str = "ana";
/// The thief's own account, a guest's. It stays theirs, but must gain nothing that the review does not list.
pub(crate) const ACCOMPLICE: &str = "zé";
/// The password of the stolen account, and the one that `pool.yaml` sets.
const STOLEN_PASSWORD: &str = "um bom segredo";

const SEEDS: u64 = 8;
/// Any change of a service changes all that is drawn, so seeds are added until a test has seen what it needs.
const MOST_SEEDS: u64 = 200;

/// Each must have worked for some thief before the recovery.
const PATHS: [&str; 22] = [
    "confirm_email",
    "connect_login",
    "drop_password",
    "email",
    "enable_second_factor",
    "invite",
    "keep_account",
    "password",
    "role",
    "schedule",
    "stop_mail",
    "subscribe",
    "session from hook",
    "session from read_token",
    "session from sso_login",
    "session from token",
    "session from token for a bot",
    "invitation from forgot_password",
    "invitation from invitation",
    "invitation from invitation_link",
    "invitation from invitations",
    "invitation from mail_invitation",
];

#[test]
fn a_recovery_locks_the_thief_out_and_lets_the_owner_in() {
    let mut coverage = Coverage::default();
    let chosen = chosen_seeds();
    let must_cover = chosen.is_none() && !papo_fuzz::has_few_seeds();
    for seed in chosen.unwrap_or_else(|| Box::new(0..papo_fuzz::seed_count(SEEDS))) {
        coverage.add(&passing_run(seed));
    }
    let mut further_seeds = SEEDS..MOST_SEEDS;
    while must_cover && let Some(path) = PATHS.iter().find(|path| !coverage.has_reached(path)) {
        let seed = further_seeds.next().unwrap_or_else(|| panic!("no thief has reached `{path}`"));
        coverage.add(&passing_run(seed));
    }
    coverage.print();
}

fn passing_run(seed: u64) -> Player {
    println!("seed {seed}");
    let version = variable("PAPO_CLUSTER_VERSION").map_or(CLUSTER_VERSION, |version| version as u32);
    let mut player = Player::default();
    let Some(fault) = fault_of(|| thief::run(seed, version, &mut player)) else { return player };
    let mut failed = Failed::new(player, fault);
    failed.shrink();
    panic!("repeat this with PAPO_SEED={seed}: {}", failed.report());
}
