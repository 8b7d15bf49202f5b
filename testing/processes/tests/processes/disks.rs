use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::until;
use papo_processes::Load;

fn disk(cluster: &Cluster, servidor: &str) -> String {
    until("it answers", PATIENCE, || cluster.status(servidor)).disk
}

#[test]
fn a_follower_with_a_lost_disk_recovers_and_becomes_a_member() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    load.wait_for_more(150);
    let follower = cluster.follower();
    let old_disk = disk(&cluster, &follower);

    cluster.process(&follower).kill9();
    cluster.wipe_data(&follower);
    load.wait_for_more(60);
    cluster.process(&follower).start();
    cluster.wait_until_whole();

    assert_ne!(
        old_disk,
        disk(&cluster, &follower),
        "an empty disk has promised nothing, and must not pass for the old one"
    );
    load.wait_for_more(60);
    let ledger = load.finish();
    cluster.assert_kept(&[ledger]);
}
