//! P16: what a bot hears, and what it does not.

use papo_kit::cluster::{Cluster, Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use super::{Chat, Socket};
use crate::archives::Archive;

#[test]
fn a_bot_hears_its_own_conversations_in_slacks_shapes() {
    let chat = Chat::start();
    let me = chat.slack("auth.test", &json!({}));
    let mut socket = chat.connect();
    chat.ask("channel", &json!({ "channel": "elsewhere" }));
    chat.ask("publish", &json!({ "channel": "elsewhere", "message": "@robo unheard" }));
    let root = chat.say("@robo **now** in #ops");
    let message = socket.event();
    let [user, channel] = [&me["user_id"], &message["channel"]].map(|id| id.as_str().unwrap());
    assert_eq!(message["text"], format!("<@{user}> *now* in <#{channel}|ops>"));
    assert_eq!([&message["type"], &socket.event()["type"]], ["message", "app_mention"]);

    let text = format!("<@{}> done", message["user"].as_str().unwrap());
    chat.slack("chat.postMessage", &json!({ "channel": channel, "thread_ts": message["ts"], "text": text }));
    let own = socket.event();
    assert_eq!(
        [&own["bot_id"], &own["thread_ts"], &own["text"]],
        [&me["bot_id"], &message["ts"], &json!(text)]
    );

    chat.ask("edit", &json!({ "target": root, "message": "later" }));
    assert_eq!(socket.event()["message"]["text"], "later");
    for (remove, kind) in [(false, "reaction_added"), (true, "reaction_removed")] {
        chat.ask("react", &json!({ "target": root, "emoji": "👍🏽", "remove": remove }));
        let reaction = socket.event();
        assert_eq!([&reaction["type"], &reaction["reaction"]], [kind, "+1::skin-tone-4"]);
    }
    chat.ask("delete", &json!({ "target": root }));
    assert_eq!(socket.event()["deleted_ts"], message["ts"]);
    chat.gateway.call(&chat.gateway.session("bia"), "join", &json!({ "channel": "ops" })).ok();
    let joined = socket.event();
    assert_eq!(joined["type"], "member_joined_channel");
    assert_eq!(chat.slack("users.info", &json!({ "user": joined["user"] }))["user"]["name"], "bia");
    chat.ask("message", &json!({ "dst": "robo", "message": "between us" }));
    assert_eq!(socket.event()["channel_type"], "im");

    let token = chat.ask("tokens", &json!({}))["tokens"][0]["id"].take();
    chat.ask("revoke_token", &json!({ "id": token }));
    chat.say("too late");
    assert_eq!(socket.read()["type"], "disconnect");
}

#[test]
fn a_backlog_lacks_only_what_is_erased_lost_or_skipped() {
    let chat = Chat::start();
    chat.ask("channel", &json!({ "channel": "cofre", "private": true }));
    chat.ask("invite", &json!({ "channel": "cofre", "user": "robo" }));
    chat.say("before its first connection");
    let mut socket = chat.connect();
    chat.say("unacknowledged");
    let first = socket.read();
    drop(socket);
    chat.wait_for_status(false, 1);

    let deleted = chat.say("deleted");
    chat.ask("delete", &json!({ "target": deleted }));
    chat.ask("publish", &json!({ "channel": "cofre", "message": "secret" }));
    chat.ask("remove", &json!({ "channel": "cofre", "user": "robo" }));
    (0..310).for_each(|number| drop(chat.say(&number.to_string())));
    chat.wait_for_status(false, 312);
    let mut socket = chat.connect();
    assert_eq!(socket.read()["payload"], first["payload"]);
    assert_eq!(socket.read()["payload"]["event"]["subtype"], "message_deleted");
    // More than may be in flight, and none is acknowledged: only pongs let the rest follow.
    for number in 0..310 {
        assert_eq!(socket.read()["payload"]["event"]["text"], number.to_string());
    }
    drop(socket);

    chat.say("skipped");
    chat.ask("skip_backlog", &json!({ "bot": "robo" }));
    chat.say("after the skip");
    let mut socket = chat.connect();
    assert_eq!(socket.event()["text"], "after the skip");
    chat.wait_for_status(true, 0);
}

#[test]
fn a_second_connection_waits_and_takes_over_from_a_gateway_that_stops() {
    let chat = Chat::start();
    let mut leaving = Gateway::start(&chat.cluster, "leaving", &[]);
    let mut first = Socket::open(&leaving, &chat.bot);
    chat.wait_for_status(true, 0);
    let mut second = chat.connect();
    chat.say("one");
    assert_eq!(first.event()["text"], "one");
    chat.wait_for_status(true, 0);
    leaving.process().terminate();
    assert_eq!(first.read()["type"], "disconnect");
    chat.say("two");
    assert_eq!(second.event()["text"], "two");
}

#[test]
fn a_bot_with_subscriptions_hears_only_those_and_only_changes() {
    let chat = Chat::start();
    let events = ["app_mention", "reaction_added", "message.im", "team_join", "channel_created"];
    chat.ask("bot_settings", &json!({ "bot": "robo", "events": events }));
    let mut socket = chat.connect();
    chat.ask("edit", &json!({ "target": chat.say("who?"), "message": "@robo who?" }));
    let mention = socket.event();
    assert_eq!((&mention["type"], mention["edited"].is_object()), (&json!("app_mention"), true));

    let reaction = json!({ "channel": "ops", "timestamp": mention["ts"], "name": "eyes" });
    let error = |method| super::call(&chat.gateway, &chat.bot, method, &reaction)["error"].take();
    let errors = ["reactions.remove", "reactions.add", "reactions.add"].map(error);
    assert_eq!(json!(errors), json!(["no_reaction", null, "already_reacted"]));
    assert_eq!(socket.event()["type"], "reaction_added");

    let sent = chat.ask("message", &json!({ "dst": "robo", "message": "same" }));
    assert_eq!(socket.event()["text"], "same");
    chat.ask("edit", &json!({ "target": sent["index"], "message": "same" }));
    chat.gateway.session("bia");
    assert_eq!(socket.event()["user"]["name"], "bia");
    chat.ask("channel", &json!({ "channel": "obras" }));
    assert_eq!(socket.event()["channel"]["name"], "obras");
}

#[test]
fn an_unacknowledged_event_outlasts_its_gateway_and_comes_with_its_present_text() {
    let chat = Chat::start();
    chat.ask("bot_settings", &json!({ "bot": "robo", "events": ["app_mention"] }));
    let mut dying = Gateway::start(&chat.cluster, "dying", &[]);
    let mut socket = Socket::open(&dying, &chat.bot);
    let target = chat.say("@robo secret");
    let [first, second] = [socket.read(), socket.read()];
    assert_eq!((&second["retry_attempt"], &second["payload"]), (&json!(1), &first["payload"]));
    chat.say("@robo later");
    assert_ne!(socket.payload()["event_id"], first["payload"]["event_id"]);
    chat.wait_for_status(true, 0);
    dying.process().kill9();

    chat.ask("edit", &json!({ "target": target, "message": "@robo harmless" }));
    let third = chat.connect().read();
    assert_eq!((&third["retry_attempt"], &third["retry_reason"]), (&json!(2), &json!("timeout")));
    assert_eq!(third["payload"]["event_id"], first["payload"]["event_id"]);
    assert!(third["payload"]["event"]["text"].as_str().unwrap().ends_with("harmless"));
}

#[test]
fn a_restored_chat_delivers_no_backlog_but_all_that_follows() {
    let mut chat = Chat::on(Cluster::start());
    let mut archive = Archive::start(&chat.cluster, None);
    let me = chat.slack("auth.test", &json!({}));
    drop(chat.connect());
    chat.say("the original delivers this");
    chat.ask("run_command", &json!({ "channel": "ops", "name": "deploy" }));
    archive.catch_up(&mut chat.cluster);
    archive.process.kill9();
    archive.burn_and_restore(&mut chat.cluster, &[]);
    chat.say("in the rehearsal");
    assert_eq!(chat.connect().event()["text"], "in the rehearsal");
    assert_eq!(chat.slack("auth.test", &json!({})), me);
}

#[test]
fn two_bots_that_echo_each_other_are_stopped() {
    let chat = Chat::start();
    let other = format!("xoxb-{}", chat.gateway.token(&chat.ana, Some("eco")));
    chat.ask("invite", &json!({ "channel": "ops", "user": "eco" }));
    let _sockets = [chat.connect(), Socket::open(&chat.gateway, &other)];
    let echo = json!({ "channel": "ops", "text": "again" });
    let mut turns = [&chat.bot, &other].into_iter().cycle().take(200);
    let (stopped, answer): (_, Value) = until("a bot is refused", PATIENCE, || {
        let bot = turns.next().expect("the loop has ended by now");
        Some((bot, super::call(&chat.gateway, bot, "chat.postMessage", &echo)))
            .filter(|(_, it)| it["ok"] == false)
    });
    assert_eq!(answer["error"], "bot_loop");
    chat.say("are you there?");
    assert_eq!(super::call(&chat.gateway, stopped, "chat.postMessage", &echo)["ok"], true);
}
