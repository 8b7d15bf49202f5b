//! The guide to the Rust library shows the code of a bot that works.

use std::path::Path;
use std::{fs, thread};

use papo_client::Saved;
use papo_kit::cluster::{PATIENCE, local};
use papo_kit::until;
use papo_service::keys;
use serde_json::{Value, json};

use crate::small_chat::Chat;

#[allow(dead_code, reason = "the test takes the place of its `main`")]
#[path = "../../../../crates/client/examples/ping.rs"]
mod ping;

#[rustfmt::skip]
#[allow(warnings, clippy::all, reason = "no new lint may force a change to it")]
#[path = "../../../releases/2339d91/ping.rs"]
mod released_ping;

const CHANNEL: &str = "lobby";

/// Reads a file of the repository, without its indentation.
fn unindented(path: &str) -> String {
    let text = fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path));
    text.expect(path).lines().map(str::trim_start).collect::<Vec<_>>().join("\n")
}

type Bot = fn(ping::Settings) -> Result<(), String>;

const TODAYS: Bot = |settings| ping::run(&settings).map_err(|error| error.to_string());

const RELEASED: Bot = |ping::Settings { broker, proxy, keys, token, channel, state }| {
    let settings = released_ping::Settings { broker, proxy, keys, token, channel, state };
    released_ping::run(&settings).map_err(|error| error.to_string())
};

/// Runs the bot with a new token until it has dealt with the message at this index. Revoking the token ends it.
fn run_bot(run: Bot, chat: &Chat, state: &Path, index: u64) {
    let token = chat.operate("token ping").trim().to_owned();
    let settings = ping::Settings {
        broker: local(chat.cluster.port("broker-1")).to_string(),
        proxy: local(chat.cluster.port("proxy-1")).to_string(),
        keys: Some(chat.cluster.reach().keys.with_file_name(keys::CLIENTS)),
        token: token.clone(),
        channel: CHANNEL.to_owned(),
        state: state.to_owned(),
    };
    let bot = thread::spawn(move || run(settings));
    let has_saved = || {
        let saved: Saved = serde_json::from_slice(&fs::read(state).ok()?).expect("a whole file");
        assert_eq!(saved.token, "");
        (*saved.channels.get(CHANNEL)? >= index).then_some(())
    };
    until("the bot saves its progress", PATIENCE, || has_saved().or(bot.is_finished().then_some(())));
    assert!(!bot.is_finished(), "the bot has ended: {:?}", bot.join());
    chat.operate(&format!("revoke {token}"));
    until("the bot ends", PATIENCE, || bot.is_finished().then_some(()));
    bot.join().expect("no panic").expect_err("its token is revoked");
}

#[test]
fn all_code_of_the_guide_is_in_the_example() {
    let source = unindented("crates/client/src/lib.rs");
    let lines = source.lines().filter_map(|line| line.strip_prefix("//!")).map(str::trim_start);
    // Rustdoc hides the lines with `#`, which only make an example compile.
    let guide = lines.filter(|line| !line.starts_with("# ")).collect::<Vec<_>>().join("\n");
    let example = unindented("crates/client/examples/ping.rs");
    assert!(guide.contains("```no_run\n"));
    for block in guide.split("```no_run\n").skip(1) {
        let (code, _) = block.split_once("```").expect("the block ends");
        assert!(example.contains(code), "the example lacks this code of the guide:\n{code}");
    }
}

#[test]
fn the_bot_answers_what_it_missed_once_even_if_its_progress_is_lost() {
    assert_answers_once(TODAYS);
}

#[test]
fn the_bot_of_release_2339d91_answers_too() {
    assert_answers_once(RELEASED);
}

fn assert_answers_once(bot: Bot) {
    let chat = Chat::start();
    let ana = chat.gateway.session("ana");
    chat.call(&ana, "channel", &json!({ "channel": CHANNEL }));
    chat.operate("bot ping");
    let say = |text: &str| {
        let answer = chat.call(&ana, "publish", &json!({ "channel": CHANNEL, "message": text }));
        answer["index"].as_u64().expect("an index")
    };
    let replies = |index: u64| -> Vec<Value> {
        let page = chat.call(&ana, "messages", &json!({ "channel": CHANNEL, "thread": index }));
        page["messages"].as_array().expect("a list").iter().map(|it| it["message"].clone()).collect()
    };
    let state = chat.cluster.folder().join("ping.state");

    let too_early = say("!ping");
    run_bot(bot, &chat, &state, too_early);
    let first_state = fs::read(&state).expect("the bot has saved it");
    let chatter = say("hello");
    let missed = say("!ping");
    run_bot(bot, &chat, &state, missed);
    assert_eq!(replies(missed), ["pong"]);

    fs::write(&state, first_state).expect("there is room");
    run_bot(bot, &chat, &state, missed);
    assert_eq!(replies(missed), ["pong"]);
    assert!(replies(too_early).is_empty() && replies(chatter).is_empty());
}
