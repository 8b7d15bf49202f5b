//! The methods with which bots look around.

use serde_json::{Value, json};

use super::{Chat, call};

impl Chat {
    /// Follows the cursor in pages of two, and returns one key of each item.
    fn list(&self, method: &str, mut arguments: Value, list: &str, key: &str) -> Vec<Value> {
        let mut all = Vec::new();
        arguments["limit"] = 2.into();
        while arguments["cursor"] != "" {
            let mut page = self.slack(method, &arguments);
            all.extend(
                page[list].as_array().unwrap().iter().map(|item| item.get(key).unwrap_or(item).clone()),
            );
            arguments["cursor"] = page["response_metadata"]["next_cursor"].take();
        }
        all
    }
}

#[test]
fn lists_come_in_pages_and_hide_what_is_private() {
    let chat = Chat::start();
    chat.gateway.session("bia");
    for (channel, private) in [("cofre", true), ("dois", false), ("tres", false)] {
        chat.ask("channel", &json!({ "channel": channel, "private": private }));
    }
    let types = json!({ "types": "public_channel,private_channel" });
    assert_eq!(chat.list("conversations.list", types, "channels", "name"), ["ops", "dois", "tres"]);
    assert_eq!(chat.list("users.list", json!({}), "members", "name"), ["ana", "robo", "bia"]);
    assert_eq!(
        call(&chat.gateway, &chat.bot, "conversations.info", &json!({ "channel": "cofre" }))["error"],
        "channel_not_found"
    );
    assert_eq!(
        chat.slack("conversations.join", &json!({ "channel": "#dois" }))["channel"]["is_member"],
        true
    );
    let users = chat.list("users.list", json!({}), "members", "id");
    let group = chat.slack("conversations.open", &json!({ "users": users }))["channel"]["id"].take();
    assert_eq!(chat.list("conversations.members", json!({ "channel": group }), "members", "id"), users);

    let indices = ["a", "b", "c", "d", "e"].map(|text| chat.say(text));
    for text in ["x", "y", "z"] {
        chat.ask("publish", &json!({ "channel": "ops", "message": text, "reply_to": indices[4] }));
    }
    let times = chat.list("conversations.history", json!({ "channel": "ops" }), "messages", "ts");
    let between = |inclusive| json!({ "channel": "ops", "oldest": times[4], "latest": times[1], "inclusive": inclusive });
    assert_eq!(chat.list("conversations.history", between(false), "messages", "text"), ["c", "b"]);
    assert_eq!(chat.list("conversations.history", between(true), "messages", "text"), ["d", "c", "b", "a"]);
    let thread = json!({ "channel": "ops", "ts": times[0] });
    assert_eq!(chat.list("conversations.replies", thread.clone(), "messages", "text"), ["e", "x", "y", "z"]);
    assert_eq!(
        chat.list("conversations.replies", thread, "messages", "thread_ts"),
        vec![times[0].clone(); 4]
    );
}

#[test]
fn only_a_prefix_selects_ids_and_no_name_takes_over_an_id() {
    let chat = Chat::start();
    let plain = chat.bot.strip_prefix("xoxb-").unwrap();
    assert_eq!(call(&chat.gateway, plain, "conversations.list", &json!({}))["channels"][0]["id"], "ops");
    assert_eq!(call(&chat.gateway, plain, "auth.test", &json!({}))["user_id"], "robo");
    let id = chat.slack("conversations.info", &json!({ "channel": "ops" }))["channel"]["id"].take();
    chat.ask("channel", &json!({ "channel": id }));
    let post = json!({ "channel": id, "text": "here" });
    chat.slack("chat.postMessage", &post);
    assert_eq!(chat.ask("messages", &json!({ "channel": "ops" }))["messages"][0]["message"], "here");

    chat.ask("delete_channel", &json!({ "channel": "ops" }));
    chat.ask("channel", &json!({ "channel": "ops" }));
    assert_eq!(call(&chat.gateway, &chat.bot, "chat.postMessage", &post)["error"], "channel_not_found");
    assert_eq!(call(&chat.gateway, plain, "chat.postMessage", &post)["ok"], true);
    assert_eq!(
        call(&chat.gateway, &chat.ana, "apps.connections.open", &json!({}))["error"],
        "not_allowed_token_type"
    );
}
