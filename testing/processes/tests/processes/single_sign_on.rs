//! Who may say that somebody has logged in at the provider. `testing/web/stories/sso.mjs` logs in with a real one.

use papo_kit::PlainClient;
use papo_kit::cluster::{Cluster, Gateway};
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::{Value, json};

fn identity(subject: &str, request_id: &str) -> Value {
    json!({
        "user": "ana", "issuer": "https://login.example.org", "subject": subject, "admin": true, "session_seconds": 600,
        "request_id": request_id,
    })
}

#[test]
fn only_a_gateways_key_asserts_an_identity() {
    let cluster = Cluster::start();
    let folder = cluster.reach().keys.parent().expect("it is in a directory");
    let with = |name: &str| {
        ZmqContext::with_keys(keys::read(&folder.join(name)).expect("keys")).expect("libzmq has CURVE")
    };
    let client = |context: &ZmqContext| PlainClient::with(context, cluster.port("broker-1"));
    let assert_refused = |subject: &str| {
        for (name, context) in [("nobody", ZmqContext::new()), ("clients", with(keys::CLIENTS))] {
            // The same id as the gateway's request, whose answer must not be repeated to others.
            let answer = client(&context).settle("sso_login", &identity(subject, "first"));
            assert_eq!(
                (answer.reason(), &answer.data["session"]),
                ("denied", &Value::Null),
                "{name}: {answer:?}"
            );
        }
    };

    assert_refused("1");
    let entered = client(&with(keys::GATEWAYS)).settle("sso_login", &identity("1", "first"));
    assert_eq!(
        (&entered.data["user"], &entered.data["registered"]),
        (&json!("ana"), &json!(true)),
        "{entered:?}"
    );
    assert_refused("1");

    // Nor does a gateway lend its key to those who are logged in there.
    let gateway = Gateway::start(&cluster, "gateway-1", &[]);
    let mut browser = gateway.open(&gateway.register("rui"), &Value::Null);
    let mut request = identity("2", "second");
    request["service"] = "sso_login".into();
    browser.say(&request);
    assert_eq!(browser.event("error")["request_id"], "second");
    let bearer =
        format!("authorization: Bearer {}\r\n", entered.data["session"].as_str().expect("a session"));
    assert_eq!(gateway.ask("POST", "/api/v1/sso_login", &bearer, &identity("2", "third")).status, 404);
    let unknown = client(&with(keys::GATEWAYS)).settle("sso_login", &identity("2", "fourth"));
    assert_eq!(unknown.reason(), "user_exists", "the identity is still new, and its name is taken");
}
