use papo_kit::cluster::{Bot, Cluster};
use papo_processes::{Load, patient_cluster};

/// The number of requests that must succeed before the test continues. This shows that the chat works again.
const MORE: u64 = 60;

#[test]
fn each_service_killed_in_turn_loses_nothing() {
    let mut cluster = patient_cluster();
    let load = Load::start(&cluster);
    let bot = Bot::start(&cluster, "bot", &["--users=4", "--rate=30"]);
    load.wait_for_more(MORE);
    let follower = cluster.follower();
    for victim in ["broker-1", "proxy-1", "referencia", follower.as_str()] {
        kill_and_bring_back(&mut cluster, &load, &[victim]);
    }
    for _ in 0..2 {
        let coordinator = cluster.coordinator();
        kill_and_bring_back(&mut cluster, &load, &[&coordinator]);
    }
    let ledger = load.finish_unharmed();
    let bot = bot.finish();
    bot.assert_content();
    cluster.assert_kept(&[ledger, bot.ledger]);
}

#[test]
fn two_services_killed_together_lose_nothing() {
    let mut cluster = Cluster::start();
    let load = Load::start(&cluster);
    let bot = Bot::start(&cluster, "bot", &["--users=4", "--rate=30"]);
    load.wait_for_more(MORE);
    for companion in ["broker-2", "proxy-2", "referencia"] {
        let coordinator = cluster.coordinator();
        kill_and_bring_back(&mut cluster, &load, &[&coordinator, companion]);
    }
    let follower = cluster.follower();
    kill_and_bring_back(&mut cluster, &load, &[&follower, "broker-1"]);
    let ledger = load.finish();
    let bot = bot.finish();
    bot.assert_content();
    cluster.assert_kept(&[ledger, bot.ledger]);
}

/// The chat must work without the victims, and then with them again.
fn kill_and_bring_back(cluster: &mut Cluster, load: &Load, victims: &[&str]) {
    for victim in victims {
        cluster.process(victim).kill9();
    }
    load.wait_for_more(MORE);
    for victim in victims {
        cluster.process(victim).start();
    }
    cluster.wait_until_whole();
    load.wait_for_more(MORE);
}
