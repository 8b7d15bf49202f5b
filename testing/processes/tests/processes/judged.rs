//! Examines a real cluster, both when all is well and when it is not.

use papo_kit::audit::Fate;
use papo_kit::cluster::{Cluster, PATIENCE};
use papo_kit::evidence::MomentKind;
use papo_kit::{CausedFault, Examination, Expectations, LoadSettings, Proof, Verdict, check_health};

fn examine(cluster: &Cluster) -> Examination {
    let load = LoadSettings { clients: 4, rate: 60.0, ..LoadSettings::default() };
    Examination::begin(cluster.reach(), &load, PATIENCE).expect("messages flow")
}

#[test]
fn a_killed_coordinator_loses_nothing_and_a_forgotten_message_is_detected() {
    let mut cluster = Cluster::start();
    let examination = examine(&cluster);
    let coordinator = cluster.coordinator();
    let at = examination.timeline.mark(MomentKind::Fault, format!("kill -9 {coordinator}"));
    cluster.process(&coordinator).kill9();
    examination.load.wait_for_more(100, PATIENCE).expect("messages flow again");
    cluster.process(&coordinator).start();
    let watched = papo_kit::until("the cluster is whole", PATIENCE, || {
        Some(examination.watch.seen()).filter(|watched| watched.is_whole)
    });
    let mut seen = examination.finish(PATIENCE).expect("everything is read");
    // While a busy machine reads the histories, a servidor may look lost for a moment.
    seen.watched = watched;

    let fault = CausedFault { at, until: None, proof: Proof::Seen { at, how: "it was killed".to_owned() } };
    let most = Some(PATIENCE);
    let expectations =
        Expectations { pause: most, coordinator: most, recovered: most, ..Expectations::default() };
    let evidence = seen.judge("a-test", Some(&fault), &expectations).evidence;
    assert_eq!(evidence.verdict, Verdict::Pass, "{:#?}", evidence.because);
    for kind in [MomentKind::CoordinatorLost, MomentKind::NewCoordinator, MomentKind::Recovered] {
        assert!(evidence.timeline.iter().any(|moment| moment.what == kind), "{:#?}", evidence.timeline);
    }
    let messages = evidence.messages;
    assert!(messages.acknowledged_during_fault >= 100, "{messages:?}");
    assert_eq!(messages.kept, messages.acknowledged);

    let records = &mut seen.read.histories[1].records;
    let said = records.iter().rposition(|record| record.act.is_said()).expect("something was said");
    let forgotten = records.remove(said);
    let judgement = seen.judge("a-test", Some(&fault), &expectations);
    assert_eq!(judgement.evidence.verdict, Verdict::Fail);
    assert_eq!(judgement.evidence.messages.lost, 1);
    assert_eq!(judgement.fates[&forgotten.request_id.expect("the load gives ids")], Fate::Lost);
}

/// The negative control. If the checks passed here, they would prove nothing anywhere.
#[test]
fn servidores_that_forget_what_they_acknowledged_fail() {
    let mut cluster = Cluster::start();
    let examination = examine(&cluster);
    examination.load.wait_for_more(200, PATIENCE).expect("messages flow");
    for servidor in cluster.servidores() {
        cluster.process(&servidor).kill9();
    }
    cluster.sabotage();
    cluster.start_all();
    cluster.wait_until_whole();
    // The clients would wait for the lost messages forever.
    let mut seen = examination.finish(std::time::Duration::from_secs(4)).expect("the load ends");
    // A slow machine needs longer than that for the histories.
    seen.read = cluster.read_back();
    let evidence = seen.judge("a-test", None, &Expectations::default()).evidence;
    assert_eq!(evidence.verdict, Verdict::Fail, "{:#?}", evidence.because);
    assert!(evidence.messages.lost > 0, "{:?}", evidence.messages);
    assert!(evidence.broken.iter().any(|broken| broken.promise == "P1"), "{:#?}", evidence.broken);
}

#[test]
fn an_unreadable_history_leaves_the_verdict_unknown() {
    let mut cluster = Cluster::start();
    let examination = examine(&cluster);
    let follower = cluster.follower();
    cluster.process(&follower).kill9();
    examination.load.wait_for_more(50, PATIENCE).expect("messages flow");
    let seen = examination.finish(std::time::Duration::from_secs(3)).expect("the others are read");
    let evidence = seen.judge("a-test", None, &Expectations::default()).evidence;
    assert_eq!(evidence.verdict, Verdict::Unknown, "{:#?}", evidence.because);
    assert!(evidence.because.iter().any(|why| why.contains(&follower)), "{:#?}", evidence.because);
    assert!(check_health(cluster.reach(), std::time::Duration::ZERO).is_err());
}
