//! What administrators do stays findable, and is told to the people concerned.

use serde_json::{Value, json};

use crate::conversations::wait_until_erased;
use crate::small_chat::{Chat, text};

fn actions(events: &[Value]) -> Vec<String> {
    events.iter().map(|event| text(&event["action"])).collect()
}

#[test]
fn deleted_accounts_and_channels_are_found_by_their_numbers() {
    let chat = Chat::start();
    let token = chat.gateway.token(&chat.administrator("ana"), None);
    for (user, channel) in [("belmiro", "provas"), ("clotilde", "recibos")] {
        let session = chat.administrator(user);
        for service in ["channel", "delete_channel"] {
            chat.call(&session, service, &json!({"channel": channel}));
        }
        chat.call(&session, "forget", &json!({}));
        let other = chat.gateway.call(&session, "forget", &json!({"user": "ana"}));
        assert_eq!(other.refusal(), (401, "invalid_session"));
    }
    wait_until_erased(&chat.cluster, &["belmiro", "provas", "clotilde", "recibos"]);

    let deletions = chat.audit("--action delete_channel");
    assert_eq!(deletions.len(), 2);
    for deletion in deletions {
        let (account, channel) = (&deletion["by_number"], &deletion["channel_number"]);
        chat.assert_prints("audit", &format!("deleted:{account} delete_channel - #deleted:{channel}"));
        for (flag, key, number, expected) in [
            ("by", "actor_number", account, &["delete_account", "delete_channel", "create_channel"][..]),
            ("user", "person_number", account, &["delete_account", "appoint"]),
            ("channel", "channel_number", channel, &["delete_channel", "create_channel"]),
        ] {
            let events = chat.audit(&format!("--{flag} deleted:{number}"));
            assert_eq!(actions(&events), expected, "{flag}");
            let answer = chat.call(&token, "audit", &json!({key: number}));
            assert_eq!((&answer["events"], &answer["warnings"]), (&json!(events), &Value::Null));
        }
    }
    for chat in [&chat.restored(), &chat] {
        let notices = chat.notices(&token);
        assert_eq!(notices.len(), 2, "{notices:?}");
        for notice in notices {
            assert_eq!(notice["kind"], "admin_left");
            let events = chat.audit(&format!("--user deleted:{}", notice["number"]));
            assert_eq!(actions(&events), ["delete_account", "appoint"]);
        }
    }
}

#[test]
fn a_changed_address_needs_the_right_to_invite_and_is_told_to_its_owner() {
    let chat = Chat::start();
    let [ana, _] = ["ana", "caio"].map(|user| chat.administrator(user));
    let bia = chat.gateway.session("bia");
    let change = |user| chat.gateway.call(&ana, "email", &json!({"user": user, "email": "x@example.org"}));
    assert_eq!(change("caio").refusal(), (403, "denied"));
    change("bia").ok();
    assert_eq!(chat.notices(&bia), [json!({"kind": "address_changed", "by": "ana"})]);
    chat.operate("deactivate caio");
    assert_eq!(chat.notices(&ana), [json!({"kind": "admin_left", "user": "caio"})]);
}
