//! Calls that come later than their message: reminders, and mentions that an edit adds.

use std::time::Duration;

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use papo_protocol::clock::{WallTime, timestamp};
use papo_service::wall_time;
use serde_json::{Value, json};

use super::service::{PAGE, PushService};
use super::{start, tell};
use crate::conversations::{Device, team};

/// Sets a reminder, and returns its time.
fn remind(device: &mut Device, target: &Value) -> WallTime {
    let due = wall_time().plus(Duration::from_secs(4));
    device.must("save", json!({"target": target, "remind_at": timestamp::format(due)}));
    due
}

/// Waits for the push of a message. It must come once, and lead to the message, which `activity` must list once. Returns its `data`.
#[track_caller]
fn called_once(service: &mut PushService, [ana, bia]: &mut [Device; 2], text: &str, call: &str) -> Value {
    let mut push = service.wait_for("/bia", text, 1)["payload"]["notification"].take();
    let later = format!("depois de {text}");
    let seen = tell(ana, "bia", &later);
    service.wait_for("/bia", &later, 1);
    assert_eq!(service.texts("/bia").iter().filter(|pushed| **pushed == text).count(), 1);

    let page = bia.must("activity", json!({ "seen": seen }));
    let listed = page["messages"].as_array().expect("a list").iter().filter(|it| it["message"] == text);
    let [item] = listed.collect::<Vec<_>>()[..] else { panic!("it is not listed once: {page}") };
    assert_eq!(
        [&item["call"], &item["unread"], &item["at"]],
        [&json!(call), &json!(true), &push["data"]["index"]]
    );
    assert_eq!(push["navigate"], format!("{PAGE}#/m/{}", item["link"].as_str().expect("a link")));
    push["data"].take()
}

#[test]
fn a_reminder_comes_once_if_the_coordinator_is_killed_before_it_is_due() {
    let mut service = PushService::start();
    let mut cluster = start(&service, 3, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let (target, coordinator) = (ana.say("obras", "orçamento"), cluster.coordinator());
    remind(&mut bia, &target);
    cluster.process(&coordinator).kill9();
    assert_eq!(called_once(&mut service, &mut [ana, bia], "orçamento", "reminder")["reminder"], target);
}

#[test]
fn a_reminder_comes_once_if_all_servidores_are_stopped_over_its_time() {
    let mut service = PushService::start();
    let mut cluster = start(&service, 3, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let target = ana.say("obras", "orçamento");
    let due = remind(&mut bia, &target);
    for servidor in cluster.servidores() {
        cluster.process(&servidor).kill9();
    }
    until("its time has passed", PATIENCE, || (wall_time() > due).then_some(()));
    for servidor in cluster.servidores() {
        cluster.process(&servidor).start();
    }
    cluster.wait_until_whole();
    assert_eq!(called_once(&mut service, &mut [ana, bia], "orçamento", "reminder")["reminder"], target);
}

#[test]
fn a_new_coordinator_does_not_repeat_a_reminder_that_it_inherits() {
    let mut service = PushService::start();
    let mut cluster = start(&service, 1, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let target = ana.say("obras", "orçamento");
    bia.must("save", json!({"target": target, "remind_at": timestamp::format(wall_time())}));
    service.wait_for("/bia", "orçamento", 1);
    cluster.process("servidor-1").kill9();
    // Only the views know that the last entry is committed. Without them, the servidor applies it after its election.
    std::fs::remove_file(cluster.data("servidor-1").join("views.db")).expect("the views exist");
    cluster.process("servidor-1").start();
    cluster.wait_until_whole();
    assert_eq!(called_once(&mut service, &mut [ana, bia], "orçamento", "reminder")["reminder"], target);
}

#[test]
fn a_mention_that_an_edit_adds_to_a_read_message_is_pushed_once() {
    let mut service = PushService::start();
    let cluster = start(&service, 1, &["--push-delay=0s"]);
    let [mut ana, mut bia] = team(&cluster);
    bia.must("subscribe", service.subscription("/bia"));
    let target = ana.say("obras", "veja");
    bia.must("read", json!({"channel": "obras", "upto": target}));
    let edit = ana.must("edit", json!({"target": target, "message": "veja, @bia"}))["index"].take();
    let data = called_once(&mut service, &mut [ana, bia], "veja, @bia", "mention");
    assert_eq!([&data["index"], &data["late"]], [&edit, &target]);
}
