//! Every service, asked by every kind of account. The table is `permissions.txt`.

use papo_fuzz::MemoryChat;
use papo_protocol::clock::WallTime;
use papo_protocol::wire::Service;
use serde_json::{Value, json};

use crate::servidor::{CLIENT, OPEN, OPERATOR, PASSWORD, ask, send, session};

/// The secret of the examples in RFC 6238, one of their times, and its code.
pub(crate) const SECRET: &str = "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ";
pub(crate) const NOW: WallTime = WallTime::from_nanos(1_111_111_109_000_000_000);
pub(crate) const CODE: &str = "081804";

/// Who may, the service, and its keys with placeholders.
pub(crate) fn rows() -> impl Iterator<Item = [&'static str; 3]> {
    let lines = include_str!("permissions.txt").lines().filter(|line| line.ends_with('}'));
    lines.map(|line| line.splitn(3, ' ').collect::<Vec<_>>().try_into().unwrap())
}

pub(crate) fn fill(keys: &str, values: &Value) -> Value {
    let fill = |keys: String, (name, value): (&String, &Value)| {
        keys.replace(&format!("${name}"), &value.to_string())
    };
    serde_json::from_str(&values.as_object().unwrap().iter().fold(keys.to_owned(), fill)).expect(keys)
}

/// Ana administers the chat, and Olga owns its channels. The guest Gil, Mara, Eva and a bot are in `geral` and `avisos`.
/// Returns the values of the placeholders too.
pub(crate) fn team() -> (MemoryChat, Value) {
    let chat = &mut MemoryChat::new(NOW);
    for user in ["ana", "olga", "mara", "eva"] {
        chat.invite(user, user == "ana");
    }
    chat.must("ana", "bot", json!({"name": "robo"}));
    for channel in ["geral", "avisos"] {
        chat.must("olga", "channel", json!({"channel": channel}));
        for user in ["ana", "olga", "mara", "eva", "robo"] {
            chat.must(user, "join", json!({"channel": channel}));
        }
    }
    chat.must("olga", "announcements", json!({"channel": "avisos"}));
    let link = ask(chat, "ana", "invitation_link", json!({"guest_of": ["geral", "avisos"]})).unwrap();
    send(
        chat,
        CLIENT,
        "login",
        json!({"user": "gil", "password": PASSWORD, "invitation": link["invitation"]}),
    )
    .unwrap();
    let file = chat.upload("mara", "a.gif", b"GIF", true).unwrap();
    let target = chat.must("mara", "publish", json!({"channel": "geral", "message": "oi", "files": [file]}));
    let hook = ask(chat, "olga", "hook", json!({"channel": "avisos", "name": "alertas"})).unwrap();
    let [emoji, picture, guests_picture] =
        ["mara", "mara", "gil"].map(|user| chat.upload(user, "c.gif", b"GIF", true).unwrap());
    chat.must("mara", "add_emoji", json!({"name": "papagaio", "file": emoji}));
    chat.must("ana", "command", json!({"bot": "robo", "name": "deploy"}));
    let interaction = chat.must("mara", "run_command", json!({"channel": "geral", "name": "deploy"}));
    let offer = chat.must("robo", "publish", json!({"channel": "geral", "message": "Aprova?"}));
    chat.must(
        "robo",
        "controls",
        json!({"target": offer, "controls": r#"[{"action_id": "ok", "label": "Sim"}]"#}),
    );
    chat.live.calls.offer_calls();
    let values = json!({
        "interaction": interaction, "offer": offer, "call": chat.start_call("olga", json!({"channel": "avisos"})).unwrap(),
        "question": chat.must("mara", "message", json!({"dst": "robo", "message": "ajuda"})),
        "scheduled": chat.must("mara", "schedule", json!({"channel": "geral", "message": "logo", "now": true})),
        "emoji": emoji, "picture": picture, "guests_picture": guests_picture,
        "channel": "geral", "user": "eva", "bot": "robo", "new": "nova", "text": "oi", "query": "oi", "target": target, "file": file,
        "link": chat.record(target).unwrap().link(), "hook": hook["id"], "token_of_hook": hook["token"],
        "mention": chat.must("mara", "publish", json!({"channel": "geral", "message": "@eva"})),
        "private": chat.must("mara", "message", json!({"dst": "ana", "message": "socorro"})),
        "notice": chat.must("olga", "publish", json!({"channel": "avisos", "message": "feriado"})),
        "upload": ask(chat, "mara", "upload", json!({"name": "b.gif", "size": 3})).unwrap()["file"],
        "invitation": chat.ask("ana", "invitations", json!({})).unwrap()["invitations"][0]["id"],
        "secret": SECRET, "code": CODE, "password": PASSWORD, "guests_link": link["invitation"],
    });
    (chat.clone(), values)
}

/// Adds what the guest cannot see: Zeca, Dora, the public `praca` and the private `cofre`.
pub(crate) fn add_the_rest(chat: &mut MemoryChat) {
    chat.invite("zeca", false);
    chat.invite("dora", false);
    chat.must("olga", "channel", json!({"channel": "praca"}));
    chat.must("mara", "join", json!({"channel": "praca"}));
    chat.must("olga", "channel", json!({"channel": "cofre", "private": true}));
}

#[test]
fn each_kind_of_account_may_request_what_the_table_says() {
    let missing: Vec<_> =
        Service::all().filter(|it| rows().all(|[_, service, _]| service != it.as_str())).collect();
    assert_eq!(missing, [], "each service needs a row in permissions.txt");

    let (mut chat, values) = team();
    add_the_rest(&mut chat);
    chat.must("olga", "handle", json!({"channel": "cofre", "handle": "tesouraria"}));
    chat.invite("dora", true);
    let [dora, gil, mara, olga, ana] =
        ["dora", "gil", "mara", "olga", "ana"].map(|user| session(&chat, user));
    chat.must("ana", "deactivate", json!({"user": "dora"}));
    let [bot, token] = [Some("robo"), None]
        .map(|bot| ask(&mut chat, "ana", "token", json!({"name": "x", "bot": bot})).unwrap()["token"].take());
    chat.must("mara", "sso_login", json!({"identity": "of mara"}));
    send(&mut chat, OPERATOR, "sso_claims", json!({"user": "eva", "identity": "refused"})).unwrap_err();
    let mut demanding = chat.clone();
    send(&mut demanding, OPERATOR, "require_second_factor", json!({})).unwrap();
    let none = Value::Null;
    let sessions =
        [&none, &none, &values["token_of_hook"], &dora, &mara, &gil, &mara, &bot, &olga, &ana, &token, &none];

    let mut wrong = String::new();
    for [expected, service, template] in rows() {
        let answers = "schdngmboatp".chars().zip(sessions).map(|(kind, session)| {
            let mut keys = fill(template, &values);
            keys["session"] = session.clone();
            let (chat, access) = match kind {
                'c' => (&chat, OPEN),
                'p' => (&chat, OPERATOR),
                'n' => (&demanding, CLIENT),
                _ => (&chat, CLIENT),
            };
            send(&mut chat.clone(), access, service, keys).map_or('.', |_| kind)
        });
        let found: String = answers.collect();
        if found != expected {
            wrong += &format!("{found} instead of {expected} {service} {template}\n");
        }
    }
    assert!(wrong.is_empty(), "\n{wrong}");
}
