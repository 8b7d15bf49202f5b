//! How alerts and colleagues reach somebody on call.

use papo_chat::credentials;
use papo_protocol::operation::OperationHandler;
use papo_protocol::{Refusal, SessionKind, Severity};

use super::super::reports::{add_hook, deliver, group, keyed};
use super::*;

const DAY: Duration = Duration::from_hours(24);

#[test]
fn only_a_new_alert_or_a_worse_state_is_pushed() {
    let mut scene = Scene::new();
    let hook = add_hook(&mut scene.chat);
    scene.chat.must("ana", "hook_settings", json!({"id": hook, "notify": ["bia"]}));
    scene.chat.must("caio", "notify", json!({"channel": "geral", "level": "all"}));
    scene.chat.must("ana", "keywords", json!({"keywords": ["resolved"]}));
    let (both, nobody) = (&["bia", "caio"][..], &[][..]);
    for (report, expected) in [
        (group(hook, &[(1, 10)], &[]), both),
        (group(hook, &[(1, 10)], &[]), nobody),
        (group(hook, &[(1, 10), (2, 20)], &[]), both),
        (group(hook, &[(2, 20)], &[(1, 30)]), nobody),
        (group(hook, &[], &[(2, 40)]), nobody),
        (group(hook, &[(3, 50)], &[]), both),
        (keyed(hook, 2, Severity::Info, "deploy"), &["caio"]),
        (keyed(hook, 2, Severity::Critical, "failed"), both),
        (keyed(hook, 2, Severity::Warning, "slow"), nobody),
    ] {
        let text = format!("{:?}", report.state);
        deliver(&mut scene.chat, report);
        assert_eq!(
            Vec::from_iter(scene.run(DELAY).iter().map(|it| it.receiver.as_str())),
            expected,
            "{text}"
        );
        let unread = scene.chat.ask("bia", "activity", json!({"unread": true})).expect("she may ask");
        assert_eq!(list(&unread["messages"]).len(), usize::from(expected == both), "{text}");
        scene.chat.must("bia", "mark_all_read", json!({}));
    }
}

#[test]
fn an_alert_that_gets_better_at_once_is_still_pushed() {
    let mut scene = Scene::new();
    let hook = add_hook(&mut scene.chat);
    scene.chat.must("ana", "hook_settings", json!({"id": hook, "notify": ["bia"]}));
    deliver(&mut scene.chat, keyed(hook, 1, Severity::Critical, "down"));
    deliver(&mut scene.chat, keyed(hook, 1, Severity::Warning, "slow"));
    assert_eq!(scene.pushes(), ["bia: slow\n\n@bia"]);
}

/// Both ways in which Bia can be silenced.
fn silenced_scenes() -> [Scene; 2] {
    let hours = json!({"time_zone": "UTC", "days": [7], "start": "03:00", "end": "03:01"});
    [("pause", json!({})), ("working_hours", hours)].map(|(service, keys)| {
        let mut scene = Scene::new();
        scene.chat.must("bia", service, keys);
        scene
    })
}

/// Whom the reply to a message lists as silenced.
fn silenced(chat: &MemoryChat, author: &str, service: &str, keys: Value) -> Value {
    let message = Operation::read(service, keys).expect("its keys").expect("an operation");
    let payload = chat.authorize(author, message).expect("it may be sent");
    let author = chat.user(author).expect("an account");
    json!(attention::silenced(&chat.state, author, payload.operation().expect("a message"), chat.time))
}

#[test]
fn a_marked_conversation_notifies_at_any_hour() {
    for mut scene in silenced_scenes() {
        scene.chat.must("bia", "any_hour", json!({"channel": "geral"}));
        scene.chat.must("bia", "any_hour", json!({"with": "caio"}));
        scene.call("geral", "fogo", &["bia"]);
        scene.call("geral", "sem menção", &[]);
        scene.call("cofre", "amanhã", &["bia"]);
        scene.tell("caio", "bia", "socorro");
        scene.tell("ana", "bia", "depois");
        assert_eq!(scene.pushes(), ["bia: fogo", "bia: socorro"]);
        assert_eq!(
            silenced(&scene.chat, "caio", "message", json!({"dst": "bia", "message": "oi"})),
            json!([])
        );
        scene.chat.must("bia", "any_hour", json!({"with": "caio", "remove": true}));
        scene.tell("caio", "bia", "de novo");
        assert_eq!(scene.pushes(), NONE);
        assert_eq!(own(&mut scene.chat, "preferences", json!({}))["any_hour"], json!([{"channel": "geral"}]));
        assert_eq!(
            scene.chat.tries("caio", "any_hour", json!({"channel": "cofre"})),
            Err(Refusal::NoSuchChannel)
        );
    }
}

#[test]
fn a_sender_sees_who_is_silenced_but_no_member_of_a_private_channel() {
    let [paused, Scene { mut chat, .. }] = silenced_scenes();
    let private = json!({"dst": "bia", "message": "oi"});
    assert_eq!(
        silenced(&paused.chat, "ana", "message", private),
        json!([{"user": "bia", "may_notify": true}])
    );
    chat.must("ana", "handle", json!({"channel": "cofre", "handle": "plantao"}));
    let mention = |names: Value| json!({"channel": "geral", "message": "oi", "mentions": names});
    let bia = json!([{"user": "bia", "until": "2025-11-09T03:00:00.000000Z", "may_notify": true}]);
    assert_eq!(silenced(&chat, "ana", "publish", mention(json!(["caio", "bia", "plantao"]))), bia);
    assert_eq!(silenced(&chat, "ana", "publish", mention(json!(["plantao"]))), bia);
    assert_eq!(silenced(&chat, "caio", "publish", mention(json!(["plantao"]))), json!([]));
    let target = chat.must("caio", "publish", mention(json!(["plantao"])));
    assert_eq!(
        chat.tries("caio", "notify_anyway", json!({"target": target, "user": "bia"})),
        Err(Refusal::Denied)
    );
}

#[test]
fn a_handle_of_a_crowd_is_meant_for_nobody_in_particular() {
    let [Scene { mut chat, .. }, _] = silenced_scenes();
    chat.must("ana", "handle", json!({"channel": "geral", "handle": "equipe"}));
    let keys = json!({"channel": "geral", "message": "oi", "mentions": ["equipe"]});
    assert_eq!(silenced(&chat, "ana", "publish", keys.clone())[0]["user"], "bia");
    bystanders(&mut chat, 47);
    assert_eq!(silenced(&chat, "ana", "publish", keys), json!([]));
}

#[test]
fn a_sender_notifies_anyway_once_a_day_unless_that_is_forbidden() {
    for mut scene in silenced_scenes() {
        let (target, unnamed) = (scene.call("geral", "fogo", &["bia"]), scene.call("geral", "oi", &[]));
        let urge = |scene: &mut Scene, author, target: Index| {
            scene.chat.tries(author, "notify_anyway", json!({"target": target, "user": "bia"}))
        };
        assert_eq!(scene.pushes(), NONE);
        assert_eq!(urge(&mut scene, "caio", target), Err(Refusal::Denied));
        assert_eq!(urge(&mut scene, "ana", unnamed), Err(Refusal::Denied));
        urge(&mut scene, "ana", target).expect("it is the first");
        assert_eq!(urge(&mut scene, "ana", target), Err(Refusal::NotifiedAnywayToday));
        let [push] = &scene.run(DELAY)[..] else { panic!("one push is due") };
        assert_eq!((&*push.receiver, &*push.title, &*push.text), ("bia", "❗ ana · #geral", "fogo"));

        let private = scene.tell("caio", "bia", "socorro");
        urge(&mut scene, "caio", private).expect("each sender counts alone");
        assert_eq!(scene.pushes(), ["bia: socorro"]);

        scene.pass(DAY);
        scene.chat.must("bia", "allow_notify_anyway", json!({"allowed": false}));
        assert_eq!(urge(&mut scene, "ana", target), Err(Refusal::NotifyAnywayForbidden));
        assert_eq!(
            silenced(&scene.chat, "ana", "message", json!({"dst": "bia", "message": "oi"}))[0]["may_notify"],
            false
        );
        scene.chat.must("bia", "allow_notify_anyway", json!({"allowed": true}));
        scene.chat.must("bia", "notify", json!({"with": "caio", "level": "none"}));
        urge(&mut scene, "ana", target).expect("a day has passed");
        urge(&mut scene, "caio", private).expect("muting stays private");
        assert_eq!(scene.pushes(), ["bia: fogo"]);
    }
}

#[test]
fn a_test_is_pushed_during_a_pause_and_needs_a_browser() {
    let [mut scene, _] = silenced_scenes();
    scene.chat.must("bia", "test_push", json!({}));
    let [push] = &scene.run(DELAY)[..] else { panic!("one push is due") };
    assert_eq!((&*push.receiver, &push.route), ("bia", &Route::Test));
    assert_eq!(team().tries("bia", "test_push", json!({})), Err(Refusal::NoSubscription));
}

const SESSION: u64 = 7;

/// Nina signs on for a day, and subscribes her phone. Returns the id of her session too.
fn signed_on(version: u32) -> (Scene, u64) {
    let (mut chat, id) = (team_of_version(version), SessionKind::SignOn.id(SESSION));
    chat.write("nina", false, papo_fuzz::samples::operation("sso_login", "", "nina", ""))
        .expect("she is new");
    let session =
        credentials::sign_session_until(&chat.state, &name("nina"), chat.time, id, chat.time.plus(DAY));
    let session = session.expect("she has an account");
    chat.log_all(Vec::from_iter(credentials::note_before_giving(&chat.state, &session, Default::default())));
    let mut subscribe = papo_fuzz::samples::operation("subscribe", "", "", "");
    if let Operation::Subscribe(subscribe) = &mut subscribe {
        subscribe
            .use_session(&credentials::verify_session(&chat.state, &session, chat.time).expect("it is new"));
    }
    chat.write("nina", true, subscribe).expect("it is stored");
    (Scene { notifier: notifier(&chat), chat }, id)
}

/// The pushes of a private message to Nina that is sent after so long.
fn pushed_after(scene: &mut Scene, span: Duration) -> Vec<(Route, String)> {
    scene.pass(span);
    scene.tell("ana", "nina", "segredo");
    scene.run(DELAY).into_iter().map(|it| (it.route, format!("{}{}", it.title, it.text))).collect()
}

#[test]
fn after_a_sign_on_has_expired_pushes_tell_nothing_until_30_days_after_it() {
    let (mut scene, _) = signed_on(6);
    assert_eq!(
        pushed_after(&mut scene, DAY / 2),
        [(Route::Private("ana".to_owned()), "anasegredo".to_owned())]
    );
    for span in [DAY / 2, 28 * DAY] {
        assert_eq!(pushed_after(&mut scene, span), [(Route::SignIn, String::new())]);
        assert_eq!(
            list(&scene.chat.ask("nina", "devices", json!({})).expect("she may ask")["devices"]).len(),
            1
        );
    }
    assert_eq!(pushed_after(&mut scene, DAY), []);
    assert_eq!(pushed_after(&mut signed_on(5).0, DAY), [], "an earlier release would push the content");
}

#[test]
fn whatever_ends_her_sessions_ends_those_pushes_too() {
    let ends: [fn(&mut MemoryChat, u64) -> Index; 4] = [
        |chat, _| chat.must("nina", "logout", json!({"all": true})),
        |chat, id| chat.must("nina", "end_device", json!({"id": papo_protocol::DeviceId::Session(id)})),
        |chat, _| chat.must("eva", "end_sessions", json!({"user": "nina"})),
        |chat, _| chat.must("eva", "deactivate", json!({"user": "nina"})),
    ];
    for (number, end) in ends.into_iter().enumerate() {
        let (mut scene, id) = signed_on(6);
        scene.chat.invite("eva", true);
        scene.pass(10 * DAY);
        end(&mut scene.chat, id);
        assert_eq!(scene.chat.state.credentials.subscribers().count(), 0, "case {number}");
    }
}
