//! Renamed, handed over and deleted channels, groups, and what `may` promises.

use papo_chat::ContentHash;
use papo_chat::query::{Asker, Plan, QueryRule};
use papo_fuzz::samples::{name, operation};
use papo_protocol::log::{Payload, RequestId};
use papo_protocol::query::Sync;
use papo_protocol::{Operation, Refusal};

use super::*;

#[test]
fn only_moderators_manage_a_channel_and_strangers_learn_nothing_of_a_private_one() {
    let mut chat = team();
    let keys = |channel| json!({"channel": channel, "title": "sala", "user": "caio", "upto": 1});
    for service in ["rename", "archive", "unarchive", "transfer", "delete_channel"] {
        assert_eq!(chat.tries("bia", service, keys("cofre")), Err(Refusal::Denied), "{service}");
        for channel in ["cofre", "nenhum"] {
            assert_eq!(chat.tries("caio", service, keys(channel)), Err(Refusal::NoSuchChannel), "{service}");
        }
    }
    for service in ["messages", "about", "read", "typing"] {
        for channel in ["cofre", "nenhum"] {
            assert_eq!(chat.ask("caio", service, keys(channel)), Err(Refusal::NoSuchChannel), "{service}");
        }
    }
    assert!(!chat.ask("caio", "directory", json!({})).expect("a list").to_string().contains("cofre"));
    chat.must("ana", "transfer", keys("cofre"));
    assert_eq!(chat.tries("ana", "archive", keys("cofre")), Err(Refusal::Denied));
    chat.must("caio", "archive", keys("cofre"));
}

#[test]
fn every_name_leads_to_a_renamed_channel_until_it_is_deleted() {
    let mut chat = team();
    chat.must("ana", "channel", json!({"channel": "obras"}));
    let rename = |title| json!({"channel": "obras", "title": title});
    for title in ["Sala", "copa", "Sala"] {
        chat.must("ana", "rename", rename(title));
    }
    assert_eq!(chat.tries("ana", "rename", rename("geral")), Err(Refusal::ChannelExists));
    assert_eq!(chat.tries("bia", "channel", json!({"channel": "copa"})), Err(Refusal::ChannelExists));
    let taken = json!({"channel": "geral", "title": "copa"});
    assert_eq!(chat.tries("ana", "rename", taken), Err(Refusal::ChannelExists));
    let said = ["obras", "sala", "copa"].map(|channel| say(&mut chat, "bia", channel, "rascunho"));
    let page = chat.ask("bia", "messages", json!({"channel": "copa"})).expect("it is public");
    assert_eq!((&page["channel"], &page["title"]), (&json!("obras"), &json!("Sala")));
    assert_eq!(indices(&page["messages"]), said);
    assert_eq!(chat.ask("caio", "channels", json!({})), Ok(json!({"channels": ["geral", "Sala"]})));

    chat.must("bia", "edit", json!({"target": said[0], "message": "rascunho novo"}));
    chat.must("bia", "subject", json!({"channel": "sala", "subject": "rascunho de assunto"}));
    chat.must("ana", "delete_channel", json!({"channel": "copa"}));
    chat.purge();
    for text in ["obras", "Sala", "copa", "rascunho"] {
        assert!(!is_stored(&chat, text), "{text}");
    }
    for channel in ["obras", "sala"] {
        chat.must("bia", "channel", json!({"channel": channel}));
        let page = chat.ask("bia", "messages", json!({"channel": channel})).expect("it is hers");
        assert_eq!(page["messages"], json!([]));
    }
}

/// A client that missed the deletion would look for the old channel's messages in the new one, and conclude that the disks were
/// restored.
#[test]
fn sync_shows_that_a_channel_is_gone_before_it_lists_a_new_one_of_that_name() {
    sync_after_a_deletion(team());
    let mut chat = team();
    chat.must("ana", "remove", json!({"channel": "geral", "user": "bia"}));
    sync_after_a_deletion(chat);
}

fn sync_after_a_deletion(mut chat: MemoryChat) {
    let deletion = chat.must("ana", "delete_channel", json!({"channel": "geral"}));
    let sync = |chat: &mut MemoryChat, since| {
        let asker = Asker {
            user: chat.user("bia"),
            chat: &chat.state,
            live: &mut chat.live,
            now: chat.now,
            time: chat.time,
        };
        let Ok(Plan::Since { topics, .. }) = Sync { since, ..Sync::default() }.plan(asker) else {
            panic!("no page")
        };
        json!([topics.channels.iter().map(|topic| topic.of.name()).collect::<Vec<_>>(), topics.until])
    };
    assert_eq!(sync(&mut chat, deletion - 1), json!([["cofre"], null]));
    for service in ["channel", "join"] {
        chat.must("bia", service, json!({"channel": "geral"}));
    }
    assert_eq!(sync(&mut chat, deletion - 1), json!([["cofre"], deletion]));
    assert_eq!(sync(&mut chat, deletion), json!([["cofre", "geral"], null]));
}

/// A servidor hashes a request when it arrives. By the time it is applied, its name may be the later name of a channel.
#[test]
fn a_request_that_arrived_before_a_rename_is_recognised_and_a_reused_id_is_not() {
    let mut chat = team();
    let request = |text| Payload::Chat(operation("publish", "sala", "", text));
    chat.must("ana", "rename", json!({"channel": "geral", "title": "sala"}));
    let entry = chat.entry(Some(&name("bia")), true, Some(RequestId::Client("1".to_owned())), request("oi"));
    chat.state.apply(&entry);
    let applied = chat.state.content_hash_of(&entry);
    assert!(applied.may_match(ContentHash::of(&request("oi"))));
    assert!(!applied.may_match(ContentHash::of(&request("tchau"))));
}

#[test]
fn the_same_people_have_one_group_which_they_can_only_leave() {
    let mut chat = team();
    for (users, refusal) in [(["bia", "ana"], Refusal::BadGroup), (["bia", "zeca"], Refusal::NoSuchUser)] {
        assert_eq!(chat.tries("ana", "group", json!({"users": users})), Err(refusal));
    }
    let groups = |chat: &mut MemoryChat, user| {
        let directory = chat.ask(user, "directory", json!({})).expect("a list");
        list(&directory["channels"])
            .iter()
            .filter(|entry| entry["group"] == true)
            .cloned()
            .collect::<Vec<_>>()
    };
    chat.must("ana", "group", json!({"users": ["bia", "caio"]}));
    chat.must("caio", "group", json!({"users": ["bia", "ana", "bia"]}));
    let [group] = &groups(&mut chat, "bia")[..] else { panic!("they have one") };
    assert_eq!((&group["users"], &group["private"]), (&json!(["ana", "bia", "caio"]), &json!(true)));
    assert!(groups(&mut chat, "dora").is_empty());
    assert_eq!(chat.ask("caio", "channels", json!({})), Ok(json!({"channels": ["geral"]})));
    let keys = json!({"channel": group["channel"], "title": "sala", "user": "dora"});
    for service in ["rename", "archive", "transfer", "delete_channel", "invite", "remove"] {
        assert_eq!(chat.tries("ana", service, keys.clone()), Err(Refusal::Denied), "{service}");
    }
    chat.must("caio", "leave", keys);
    assert!(groups(&mut chat, "caio").is_empty());
    assert_eq!(groups(&mut chat, "ana")[0]["users"], json!(["ana", "bia"]));
}

fn has_deleted_root(chat: &MemoryChat, message: &Value) -> bool {
    let root = chat.record(message.as_u64().expect("an index")).expect("it is shown").thread();
    root.is_some_and(|root| {
        chat.records().any(
            |record| matches!(&record.operation, Operation::DeleteMessage(delete) if delete.target == root),
        )
    })
}

/// Returns how many rights it has compared.
fn compare_rights(chat: &mut MemoryChat, user: &str, place: &Value) -> usize {
    let Ok(page) = chat.ask(user, "messages", place.clone()) else { return 0 };
    let post = if place["with"].is_null() { "publish" } else { "message" };
    let is_archived = list(&page["may"]["here"]).contains(&json!("unarchive"));
    let here = [
        "post",
        "subject",
        "invite",
        "remove",
        "rename",
        "transfer",
        "delete_channel",
        "retention",
        "handle",
    ];
    // Archiving twice changes nothing, and is not offered.
    let here = here.into_iter().chain([if is_archived { "unarchive" } else { "archive" }]);
    let mut tried: Vec<_> = here.map(|right| ("here", right, Value::Null)).collect();
    for message in list(&page["messages"]).iter().filter(|message| !message["message"].is_null()) {
        let author = message["user"].as_str().expect("a name");
        let is_active = chat.user(author).is_some_and(|author| !chat.state.accounts.is_removed(author));
        let whose = [("own", author == user), ("others", is_active), ("departed", true)];
        let (whose, _) = whose.into_iter().find(|(_, applies)| *applies).expect("the last one does");
        tried.extend(
            ["edit", "delete", "react", "pin", "reply"].map(|it| (whose, it, message["index"].clone())),
        );
    }
    for (whose, right, target) in &tried {
        let keys = json!({
            "channel": place["channel"].as_str().unwrap_or("nenhum"), "dst": place["with"], "user": "zeca",
            "message": "oi", "title": "livre", "emoji": "👍", "target": target, "reply_to": target, "days": 0, "handle": "livre",
        });
        let service = if matches!(*right, "post" | "reply") { post } else { right };
        let outcome =
            chat.would(user, Operation::read(service, keys).expect("its keys").expect("an operation"));
        // A conversation may still show a reply to a deleted message, but no right reopens that thread.
        if *right == "reply" && has_deleted_root(chat, target) {
            assert_eq!(outcome, Err(Refusal::NoSuchMessage), "{user} replies to {target} in {place}");
            continue;
        }
        let lists = [*whose].into_iter().chain((*whose == "departed").then_some("others"));
        let may = lists.filter_map(|whose| page["may"][whose].as_array()).flatten().any(|it| it == right);
        assert_eq!(may, outcome.is_ok(), "{user} tries {right} ({whose}) in {place}: {outcome:?}");
    }
    tried.len()
}

#[test]
fn rights_are_what_trying_gives() {
    let mut compared = 0;
    for seed in 0..8 {
        let mut chat = busy_team(seed, 250);
        chat.must("zeca", "login", json!({}));
        let channels = chat.state.channels.channels().map(|channel| json!({"channel": channel, "limit": 3}));
        let places: Vec<_> = channels.chain([json!({"with": "bia", "limit": 3})]).collect();
        for user in USERS {
            compared += places.iter().map(|place| compare_rights(&mut chat, user, place)).sum::<usize>();
        }
    }
    assert!(compared > 1000, "only {compared}");
}
