//! Jumps of a clock that all servidores share, and the waits after them.
//!
//! The cluster itself fails if anything is sent, erased or stamped before its true time.

use papo_chat::replica::Message;
use papo_fuzz::samples::name;
use papo_protocol::clock::WallTime;
use papo_protocol::operation::{ScheduleMessage, SetRetention};
use papo_simulator::cluster::Cluster;
use papo_simulator::cluster::time::{HOUR, S, Time};

use crate::retention::{DAY, chat, restart_all, say, write};

const MINUTE: Time = 60 * S;
const YEAR: i64 = 365 * DAY;

/// A chat with a message that expires in a day, and one that is to be sent in two hours.
fn chat_with_timed_work(seed: u64) -> Cluster {
    let mut cluster = chat(seed);
    write(&mut cluster, "", SetRetention::new(None, 1));
    say(&mut cluster, 1);
    let at = cluster.reference_log.true_time.now().shifted(2 * HOUR);
    let mut later = ScheduleMessage::new("depois".into(), at);
    later.0.channel = Some(name("geral").into());
    write(&mut cluster, "ana", later);
    cluster.pass(S);
    cluster
}

fn is_sent(cluster: &Cluster) -> bool {
    cluster.reference_log.messages().any(|said| said.record.text() == Some("depois"))
}

fn is_erased(cluster: &Cluster) -> bool {
    let first = cluster.reference_log.messages().next().expect("there is one").record.index;
    let stored = cluster.nodes[0].disk.content.log[first as usize - 1].payload.operation();
    stored.and_then(|operation| operation.text()?.as_str()).is_none()
}

/// Lets this many minutes pass, and simulates a few seconds of each.
fn wait(cluster: &mut Cluster, minutes: u64) {
    for _ in 0..minutes {
        cluster.pass(2 * S);
        cluster.skip(MINUTE - 4 * S);
        cluster.pass(2 * S);
    }
}

fn step(cluster: &mut Cluster, nanos: i64) {
    cluster.step_all_clocks(nanos);
    cluster.pass(2 * S);
}

fn fail_over(cluster: &mut Cluster) {
    let coordinator = cluster.coordinator().expect("there is one");
    cluster.crash(coordinator);
    cluster.settle();
    cluster.start(coordinator);
    cluster.settle();
}

/// Returns by how many seconds the timestamp of a new message differs from the true time.
fn error_of_timestamp(cluster: &mut Cluster) -> i64 {
    cluster.settle();
    say(cluster, 1);
    let log = &cluster.reference_log;
    log.stamps().0.nanos_after(log.true_time.now()).abs() / S as i64
}

#[track_caller]
fn assert_all_waits(cluster: &Cluster) {
    assert!(cluster.reference_log.scheduled.is_overdue(WallTime::NEVER), "the scheduled message is gone");
    assert!(!is_erased(cluster), "the message is erased");
}

#[test]
fn brief_jumps_with_a_failover_leave_no_trace() {
    let mut cluster = chat_with_timed_work(50);
    for error in [3 * HOUR, YEAR, -3 * HOUR, -YEAR] {
        cluster.set_clock_error(error);
        cluster.pass(2 * S);
        say(&mut cluster, 1);
        fail_over(&mut cluster);
        wait(&mut cluster, 9);
        cluster.set_clock_error(0);
        cluster.pass(3 * S);
        assert_all_waits(&cluster);
        assert!(error_of_timestamp(&mut cluster) < 2, "after {} h", error / HOUR);
    }
    cluster.skip(84 * MINUTE);
    wait(&mut cluster, 1);
    assert!(is_sent(&cluster) && !is_erased(&cluster));
}

#[test]
fn a_coordinator_that_restarts_during_a_brief_jump_learns_the_time_from_its_voters() {
    let mut cluster = chat_with_timed_work(57);
    let coordinator = cluster.coordinator().expect("there is one");
    cluster.crash(coordinator);
    cluster.set_clock_error(YEAR);
    cluster.start(coordinator);
    cluster.settle();
    assert_eq!(cluster.coordinator(), Some(coordinator));
    cluster.set_clock_error(0);
    cluster.pass(3 * S);
    assert_all_waits(&cluster);
    assert!(error_of_timestamp(&mut cluster) < 2);
}

#[test]
fn a_clock_that_wanders_back_to_the_right_time_delays_by_ten_minutes_at_most() {
    let mut cluster = chat_with_timed_work(58);
    cluster.skip(119 * MINUTE);
    for error in [-3 * HOUR, YEAR, 0] {
        cluster.set_clock_error(error);
        cluster.pass(2 * S);
    }
    assert_all_waits(&cluster);
    wait(&mut cluster, 11);
    assert!(is_sent(&cluster) && !is_erased(&cluster));
}

/// The sweeper may look at any moment, also while the timestamps' jump is in the log and not yet applied.
#[test]
fn what_was_written_during_a_wait_never_counts_as_old_when_the_wait_ends() {
    let mut cluster = chat_with_timed_work(59);
    step(&mut cluster, 3 * DAY);
    say(&mut cluster, 1);
    let written = cluster.reference_log.stamps().0;
    cluster.accept_clock();
    cluster.until("the older message is erased", 5 * S, |cluster| {
        let node = &cluster.nodes[cluster.coordinator().expect("there is one")];
        let replica = node.replica.as_ref().expect("it runs");
        let a_day_ago = replica.erasing_time(node.read_clocks(cluster.now)).shifted(-DAY);
        assert!(
            replica.chat().timekeeping.timestamp_before(a_day_ago) <= written,
            "the new message counts as old"
        );
        is_erased(cluster)
    });
}

#[test]
fn a_jump_that_a_successor_knows_only_from_a_time_reply_makes_no_message_old() {
    let mut cluster = chat_with_timed_work(60);
    step(&mut cluster, 3 * DAY);
    say(&mut cluster, 1);
    let written = cluster.reference_log.stamps().0;
    let coordinator = cluster.coordinator().expect("there is one");
    let from = cluster.nodes[coordinator].replica.as_ref().expect("it runs").me().clone();
    for follower in (0..3).filter(|node| *node != coordinator) {
        let now = cluster.nodes[follower].read_clocks(cluster.now);
        let reply = Message::TimeReply { sent: now.instant.as_nanos(), time: now.wall, replied_at: 0 };
        cluster.inject(follower, &from, reply);
    }
    fail_over(&mut cluster);
    assert!(error_of_timestamp(&mut cluster) < 2, "the successor has not taken the jump");
    let a_day_ago = cluster.reference_log.true_time.now().shifted(-DAY);
    assert!(cluster.reference_log.chat.timekeeping.timestamp_before(a_day_ago) <= written);
}

#[test]
fn after_starts_with_a_wrong_clock_everything_happens_at_its_true_time() {
    let mut cluster = chat_with_timed_work(51);
    for error in [-YEAR, 3 * HOUR, YEAR, YEAR] {
        cluster.set_clock_error(error);
        restart_all(&mut cluster);
        wait(&mut cluster, 9);
        cluster.set_clock_error(0);
        restart_all(&mut cluster);
        wait(&mut cluster, 2);
        assert_all_waits(&cluster);
    }
    cluster.skip(60 * MINUTE);
    wait(&mut cluster, 15);
    assert_all_waits(&cluster);
    wait(&mut cluster, 2);
    assert!(is_sent(&cluster) && !is_erased(&cluster));
    cluster.skip(21 * 60 * MINUTE + 45 * MINUTE);
    wait(&mut cluster, 15);
    assert!(is_erased(&cluster));
}

#[test]
fn a_step_of_three_days_sends_and_erases_after_ten_minutes() {
    let mut cluster = chat_with_timed_work(52);
    step(&mut cluster, 3 * DAY);
    wait(&mut cluster, 9);
    cluster.pass(55 * S);
    assert_all_waits(&cluster);
    cluster.until("both are done", 10 * S, |cluster| is_sent(cluster) && is_erased(cluster));
    assert!(error_of_timestamp(&mut cluster) < 2);
}

#[test]
fn a_step_of_five_days_sends_after_ten_minutes_and_erases_after_a_day() {
    let mut cluster = chat_with_timed_work(53);
    // Without the step, the message would outlast the wait.
    write(&mut cluster, "", SetRetention::new(None, 2));
    step(&mut cluster, 5 * DAY);
    wait(&mut cluster, 9);
    assert_all_waits(&cluster);
    wait(&mut cluster, 2);
    assert!(is_sent(&cluster));
    restart_all(&mut cluster);
    cluster.skip((24 * 60 - 13) * MINUTE);
    wait(&mut cluster, 1);
    assert!(!is_erased(&cluster));
    wait(&mut cluster, 2);
    assert!(is_erased(&cluster));
}

#[test]
fn an_operator_ends_the_wait_but_not_a_later_one() {
    let mut cluster = chat_with_timed_work(54);
    cluster.accept_clock();
    cluster.until("the operator has an answer", 5 * S, Cluster::clients_are_done);
    step(&mut cluster, YEAR);
    assert_all_waits(&cluster);
    cluster.accept_clock();
    cluster.until("both are done", 5 * S, |cluster| is_sent(cluster) && is_erased(cluster));
    assert!(error_of_timestamp(&mut cluster) < 2);
}

#[test]
fn restarts_and_failovers_neither_shorten_a_wait_nor_begin_it_anew() {
    for interrupt in [restart_all, fail_over] {
        let mut cluster = chat_with_timed_work(55);
        cluster.step_all_clocks(3 * DAY);
        for _ in 0..3 {
            interrupt(&mut cluster);
            wait(&mut cluster, 3);
            assert_all_waits(&cluster);
        }
        interrupt(&mut cluster);
        wait(&mut cluster, 2);
        assert!(is_sent(&cluster) && is_erased(&cluster));
    }
}

/// A start takes the time since the last entry for a step, and an idle chat has few entries.
#[test]
fn an_idle_chat_that_restarts_every_seven_minutes_comes_to_the_end_of_its_wait() {
    let mut cluster = chat(56);
    write(&mut cluster, "", SetRetention::new(None, 1));
    say(&mut cluster, 1);
    step(&mut cluster, 3 * DAY);
    for _ in 0..2 {
        cluster.pass(7 * MINUTE);
        restart_all(&mut cluster);
    }
    assert!(is_erased(&cluster));
}
