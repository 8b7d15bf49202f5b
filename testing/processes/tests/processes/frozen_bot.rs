//! A program that was written against the client library of an earlier release still compiles, and works.

use std::thread::{self, JoinHandle};

use papo_kit::cluster::{Cluster, Gateway, PATIENCE, local};
use papo_kit::until;
use serde_json::{Value, json};

use crate::release_6275897::RELEASE;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "no new lint may force a change to it")]
#[path = "../../../releases/6275897/bot.rs"]
mod bot;

use bot::{CHANNEL, NAME};

/// Somebody who gives the bot commands.
struct Person {
    gateway: Gateway,
    session: String,
}

impl Person {
    #[track_caller]
    fn call(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.session, service, data).ok()
    }

    #[track_caller]
    fn say(&self, text: &str) -> Value {
        self.call("publish", &json!({ "channel": CHANNEL, "message": text }))["index"].take()
    }

    /// Waits for the first reply in a thread. `query` is the request for its messages.
    #[track_caller]
    fn reply(&self, bot: &JoinHandle<String>, query: &Value) -> Value {
        until("the bot replies", PATIENCE, || {
            assert!(!bot.is_finished(), "the bot has ended");
            self.call("messages", query)["messages"].get(0).cloned()
        })
    }

    #[track_caller]
    fn command(&self, bot: &JoinHandle<String>, text: &str) -> Value {
        self.reply(bot, &thread_of(&self.say(text)))["message"].take()
    }

    /// Returns the bot's saved state.
    #[track_caller]
    fn dismiss(&self, bot: JoinHandle<String>) -> String {
        self.say("!quit");
        until("the bot ends", PATIENCE, || bot.is_finished().then_some(()));
        bot.join().expect("the bot has no error")
    }
}

fn thread_of(index: &Value) -> Value {
    json!({ "channel": CHANNEL, "thread": index, "seen": index })
}

fn start(cluster: &Cluster, state: Option<String>) -> JoinHandle<String> {
    let [broker, proxy] = ["broker-1", "proxy-1"].map(|name| local(cluster.port(name)).to_string());
    thread::spawn(move || bot::run(&broker, &proxy, state.as_deref()).expect("the bot works"))
}

#[test]
fn the_source_is_unchanged() {
    RELEASE.assert_checksum("bot.rs", "ca794ccccdf169fb0d8ad6a30b4ff42ab8deff5a71bb9779e36a3d3f18ba7342");
}

#[test]
fn it_answers_every_command_and_resumes_where_it_stopped() {
    let cluster = Cluster::start();
    let gateway = Gateway::start(&cluster, "gateway", &[]);
    let ana = Person { session: gateway.session("Ana Maria"), gateway };
    let bot = start(&cluster, None);
    until("the bot has set up its channel", PATIENCE, || {
        assert!(!bot.is_finished(), "the bot has ended");
        let about = ana.gateway.call(&ana.session, "about", &json!({ "channel": CHANNEL }));
        about.body["subject"].is_string().then_some(())
    });
    ana.call("join", &json!({ "channel": CHANNEL }));

    for (command, reply) in [
        ("!json", r#""!json""#),
        ("!mark", "marked"),
        ("!unread", "1"),
        ("!who ana", "Ana Maria"),
        ("!channels", CHANNEL),
        ("!about oficina", "Commands begin with ! (ajudante): Ana Maria ajudante"),
        ("!about nenhum", "no such channel"),
        ("!features edit", "true"),
        ("!history", "!json"),
        ("!pins", "!mark; may pin: true"),
        ("!search final", NAME),
        ("!level", "all"),
        ("!storage", "storage"),
    ] {
        assert_eq!(ana.command(&bot, command), reply, "{command}");
    }
    let page = ana.call("messages", &json!({ "channel": CHANNEL }))["messages"].take();
    assert_eq!(page[1]["reactions"], json!({ "🎉": [NAME] }));
    assert_eq!([&page[2]["message"], &page[3]["message"]], ["final", "!unread"]);

    let thread = thread_of(&ana.say("!link"));
    assert_eq!(ana.reply(&bot, &thread)["message"], ana.call("messages", &thread)["root"]["link"]);

    let file = ana.gateway.upload(&ana.session, "recado.txt", b"bom dia").ok()["file"].take();
    let sent = ana.call("publish", &json!({ "channel": CHANNEL, "message": "!shout", "files": [file] }));
    let reply = ana.reply(&bot, &thread_of(&sent["index"]));
    assert_eq!([&reply["message"], &reply["files"][0]["name"]], ["7 bytes", "RECADO.TXT"]);
    let copy = reply["files"][0]["id"].as_str().expect("an id");
    assert_eq!(ana.gateway.download(&ana.session, copy, &[]).bytes, b"BOM DIA");

    let index = ana.call("message", &json!({ "dst": NAME, "message": "!who AJUDANTE" }))["index"].take();
    let reply = ana.reply(&bot, &json!({ "with": NAME, "thread": index, "seen": index }));
    assert_eq!(reply["message"], NAME);

    let state = ana.dismiss(bot);
    let missed = thread_of(&ana.say("!ping"));
    let bot = start(&cluster, Some(state));
    assert_eq!(ana.reply(&bot, &missed)["message"], "late pong");
    ana.dismiss(bot);
}
