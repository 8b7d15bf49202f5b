use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use papo_processes::{Load, patient_cluster};

#[test]
fn a_replaced_coordinator_does_no_harm_when_it_resumes() {
    let mut cluster = patient_cluster();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    for _ in 0..2 {
        let old = cluster.coordinator();
        cluster.process(&old).stop();
        // The others notice its silence, and elect another coordinator.
        let others: Vec<String> = cluster.servidores().into_iter().filter(|name| *name != old).collect();
        until("another servidor coordinates", PATIENCE, || {
            let status = cluster.status(&others[0])?;
            (others.contains(&status.coordinator)).then_some(())
        });
        load.wait_for_more(60);
        cluster.process(&old).cont();
        cluster.wait_until_whole();
        load.wait_for_more(60);
    }
    let ledger = load.finish_unharmed();
    cluster.assert_kept(&[ledger]);
}

#[test]
fn a_frozen_follower_and_a_frozen_broker_do_not_block_the_chat() {
    let mut cluster = patient_cluster();
    let load = Load::start(&cluster);
    load.wait_for_more(60);
    let follower = cluster.follower();
    for victim in [follower.as_str(), "broker-1"] {
        cluster.process(victim).stop();
        load.wait_for_more(60);
        cluster.process(victim).cont();
        cluster.wait_until_whole();
    }
    load.wait_for_more(60);
    let ledger = load.finish_unharmed();
    cluster.assert_kept(&[ledger]);
}
