//! What the provider says about somebody's role counts even if they are not let in.

use papo_chat::accounts;
use papo_chat::views::Tables;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::{CLUSTER_VERSION, OLDEST_SERVED_VERSION};
use serde_json::json;

use crate::servidor::{OPERATOR, send};

#[test]
fn a_refusal_takes_the_role_that_a_login_would_and_writes_nothing_else() {
    for version in OLDEST_SERVED_VERSION..=CLUSTER_VERSION {
        let chat = &mut MemoryChat::of_version(version, TIME);
        for user in ["ana", "bia", "caio"] {
            chat.invite(user, user == "ana");
            chat.must(user, "sso_login", json!({"identity": user, "admin": user != "caio"}));
        }
        let before = chat.state.last_applied();
        for identity in ["stranger", "ana", "bia", "bia", "caio"] {
            let reply = send(chat, OPERATOR, "sso_dismiss", json!({"user": "nova", "identity": identity}));
            assert!(reply.unwrap()["session"].is_null());
        }
        assert_eq!(["ana", "bia"].map(|user| accounts::is_admin(&chat.state, &name(user))), [true, false]);
        assert_eq!(chat.state.last_applied(), before + 1);
        assert!(chat.tables.entry(before + 1).unwrap().payload.required_version() <= version);
        let event = chat.ask("ana", "audit", json!({})).unwrap()["events"][0].take();
        assert_eq!(["action", "source", "user"].map(|key| &event[key]), ["dismiss", "provider", "bia"]);
    }
}
