//! The methods with which bots look around.

use serde_json::{Value, json};

use super::{Chat, call};

impl Chat {
    #[track_caller]
    fn assert_refused(&self, method: &str, arguments: &Value, word: &str) {
        assert_eq!(call(&self.gateway, &self.bot, method, arguments)["error"], word);
    }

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
    for person in ["ana", "bia"] {
        chat.slack("chat.postMessage", &json!({ "channel": format!("@{person}"), "text": "oi" }));
    }
    let kinds =
        |types| json!(chat.list("conversations.list", json!({ "types": types }), "channels", "is_im"));
    assert_eq!(kinds("public_channel,im"), json!([false, false, false, true, true]));
    assert_eq!(kinds("public_channel,mpim,im"), json!([false, false, false, false, true, true]));
    assert_eq!(kinds("im"), json!([true, true]));

    let indices = ["a", "b", "c", "d", "e"].map(|text| chat.say(text));
    for text in ["x", "y", "z"] {
        chat.ask("publish", &json!({ "channel": "ops", "message": text, "reply_to": indices[4] }));
    }
    let times = chat.list("conversations.history", json!({ "channel": "ops" }), "messages", "ts");
    let between = |inclusive| json!({ "channel": "ops", "oldest": times[4], "latest": times[1], "inclusive": inclusive });
    assert_eq!(chat.list("conversations.history", between(false), "messages", "text"), ["c", "b"]);
    assert_eq!(chat.list("conversations.history", between(true), "messages", "text"), ["d", "c", "b", "a"]);
    let since = json!({ "channel": "ops", "oldest": times[4] });
    assert_eq!(chat.list("conversations.history", since, "messages", "text"), ["c", "b", "e", "d"]);
    let thread = json!({ "channel": "ops", "ts": times[0] });
    assert_eq!(chat.list("conversations.replies", thread.clone(), "messages", "text"), ["e", "x", "y", "z"]);
    let replies = chat.list("conversations.replies", thread.clone(), "messages", "ts");
    let reply = json!({ "channel": "ops", "ts": replies[2] });
    assert_eq!(chat.list("conversations.replies", reply, "messages", "text"), ["y"]);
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

#[test]
fn a_bot_manages_its_channel_whose_private_name_stays_inside() {
    let chat = Chat::start();
    chat.gateway.session("bia");
    let create = json!({ "name": "fogo", "is_private": true });
    let made = chat.slack("conversations.create", &create)["channel"].take();
    chat.assert_refused("conversations.create", &create, "name_taken");
    assert_eq!(made["creator"], chat.slack("auth.test", &json!({}))["user_id"]);
    assert!(made["created"].as_u64() > Some(0));
    let id = made["id"].as_str().unwrap();
    let keys =
        json!({ "channel": id, "users": "ana,bia", "user": "bia", "name": "brasa", "topic": "a &amp; b" });
    for (method, again) in [
        ("conversations.invite", "already_in_channel"),
        ("conversations.kick", "not_in_channel"),
        ("conversations.archive", "already_archived"),
        ("conversations.unarchive", "not_archived"),
    ] {
        chat.slack(method, &keys);
        chat.assert_refused(method, &keys, again);
    }
    let direct = json!({ "channel": "@bia", "user": "bia" });
    chat.assert_refused("conversations.kick", &direct, "method_not_supported_for_channel_type");
    chat.slack("conversations.rename", &keys);
    assert_eq!(chat.slack("conversations.setTopic", &keys)["channel"]["topic"]["value"], "a & b");
    for (channel, shown) in [(id, "#brasa"), ("@ana", "#brasa"), ("ops", "#🔒"), ("@bia", "#🔒")] {
        chat.slack("chat.postMessage", &json!({ "channel": channel, "text": format!("<#{id}|brasa>") }));
        let conversation = match channel.strip_prefix('@') {
            Some(name) => json!({ "with": name }),
            None => json!({ "channel": channel.replace(id, "brasa") }),
        };
        assert_eq!(
            chat.gateway.call(&chat.bot, "messages", &conversation).ok()["messages"][0]["message"],
            shown
        );
    }
    let joined = |user| {
        chat.list(
            "users.conversations",
            json!({ "user": user, "types": "private_channel" }),
            "channels",
            "name",
        )
    };
    assert_eq!(json!(["ana", "bia", "robo"].map(joined)), json!([["brasa"], [], ["brasa"]]));
    chat.slack("conversations.leave", &keys);
    chat.assert_refused("conversations.info", &keys, "channel_not_found");
    assert_eq!(
        chat.gateway.call(&chat.bot, "describe", &json!({ "channels": ["brasa"] })).ok()["channels"],
        json!([])
    );
}

#[test]
fn people_handles_pins_and_hits_have_slacks_forms() {
    let chat = Chat::start();
    chat.ask("time_zone", &json!({ "time_zone": "Asia/Tokyo" }));
    let ana = chat.slack("users.info", &json!({ "user": "ana" }))["user"].take();
    assert_eq!(json!([ana["tz"], ana["tz_offset"]]), json!(["Asia/Tokyo", 9 * 3600]));
    chat.assert_refused("users.lookupByEmail", &json!({ "email": "ana@example.org" }), "missing_scope");

    chat.ask("channel", &json!({ "channel": "cofre", "private": true }));
    chat.ask("handle", &json!({ "channel": "cofre", "handle": "guardas" }));
    let id = chat.slack("usergroups.list", &json!({}))["usergroups"][0]["id"].take();
    let group = json!({ "usergroup": id });
    chat.assert_refused("usergroups.users.list", &group, "no_permission");
    chat.ask("invite", &json!({ "channel": "cofre", "user": "robo" }));
    chat.ask("handle", &json!({ "channel": "cofre", "handle": "vigias" }));
    assert_eq!(chat.slack("usergroups.users.list", &group)["users"], json!([ana["id"]]));
    let id = id.as_str().unwrap();
    chat.slack("chat.postMessage", &json!({ "channel": "ops", "text": format!("<!subteam^{id}> almoço") }));
    assert_eq!(
        chat.ask("messages", &json!({ "channel": "ops" }))["messages"][0]["mentions"],
        json!(["vigias"])
    );

    chat.say("@vigias almoço 🌮");
    let query = format!("almoço from:<@{}>", ana["id"].as_str().unwrap());
    let found = chat.slack("search.messages", &json!({ "query": query }))["messages"].take();
    let hit = &found["matches"][0];
    assert_eq!(found["total"], 1);
    let too_long = json!({ "query": format!("{query} ").repeat(41) });
    chat.assert_refused("search.messages", &too_long, "query_too_long");
    assert_eq!(hit["text"], format!("<!subteam^{id}|@vigias> almoço :taco:"));
    let item = json!({ "channel": hit["channel"]["id"], "timestamp": hit["ts"] });
    chat.assert_refused("pins.remove", &item, "no_pin");
    chat.slack("pins.add", &item);
    chat.assert_refused("pins.add", &item, "already_pinned");
    assert_eq!(chat.slack("pins.list", &item)["items"][0]["message"]["ts"], hit["ts"]);
}
