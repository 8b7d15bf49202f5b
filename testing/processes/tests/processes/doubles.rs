//! An operator decides about refused logins and doubled accounts. `identity` tests the rules, with a provider.

use papo_kit::PlainClient;
use papo_kit::cluster::Cluster;
use papo_protocol::operation::SingleSignOn;
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::json;

use crate::small_chat::{Chat, text};

const ISSUER: &str = "https://login.example.org";

/// A client with the key of the gateways.
pub(crate) fn as_gateway(cluster: &Cluster) -> PlainClient {
    let keys = keys::read(&cluster.reach().keys.with_file_name(keys::GATEWAYS)).expect("keys");
    let context = ZmqContext::with_keys(keys).expect("libzmq has CURVE");
    PlainClient::with(&context, cluster.port("broker-1"))
}

/// Signs on as a gateway does. Returns the account, or else the refused identity.
pub(crate) fn sign_on(cluster: &Cluster, subject: &str, user: &str) -> Result<String, String> {
    let mut gateway = as_gateway(cluster);
    let identity = SingleSignOn::identity_of(ISSUER, subject);
    let claims = json!({"user": user, "identity": identity, "user_name": subject});
    if !gateway.settle("sso_claims", &claims).is_ok() {
        return Err(identity);
    }
    let login =
        json!({"user": format!("{user}2"), "issuer": ISSUER, "subject": subject, "session_seconds": 600});
    Ok(text(&gateway.settle("sso_login", &login).data["user"]))
}

#[test]
fn an_operator_connects_admits_and_dismisses_logins_and_keeps_one_of_two_accounts() {
    let chat = Chat::start();
    let people = [("one", "ana"), ("two", "bia"), ("three", "caio")];
    let sign_on_all = || people.map(|(subject, user)| sign_on(&chat.cluster, subject, user));
    for (_, user) in people {
        chat.gateway.session(user);
    }
    let [ana, bia, caio] = sign_on_all().map(|it| it.expect_err("the name has an account"));
    chat.assert_prints("logins", "same_name caio no - three");
    chat.assert_prints("logins", &format!(" {} ", &ana[..12]));
    chat.assert_fails(&format!("logins admit {}", &ana[..2]), "there is no such refused login");
    chat.assert_fails(&format!("logins connect {ana} nobody"), "there is no account nobody");
    chat.operate(&format!("logins connect {} ana", &ana[..12]));
    chat.operate(&format!("logins admit {bia}"));
    chat.operate(&format!("logins dismiss {caio}"));
    assert!(chat.list("logins", "logins").is_empty());
    assert_eq!(sign_on_all(), [Ok("ana".to_owned()), Ok("bia2".to_owned()), Err(caio)]);

    chat.operate("doubles keep bia bia2");
    assert_eq!(sign_on(&chat.cluster, "two", "bia").as_deref(), Ok("bia"));
    chat.assert_prints("people", "bia2 member person deactivated");
    chat.assert_prints("audit --action keep_account", ":operator keep_account bia and bia2");
    assert!(!chat.operate("deactivate bia").contains("bia2"));
}

#[test]
fn a_deactivation_names_the_twins_that_it_reaches_and_those_that_it_may_miss() {
    let chat = Chat::start();
    let sessions = ["eva", "eva2", "eva3", "eva4"].map(|user| chat.gateway.session(user));
    chat.operate("doubles same eva eva2");
    chat.operate("doubles different eva3 eva");
    chat.assert_fails("doubles same eva nobody", "there is no account eva or nobody");
    chat.assert_fails("doubles keep eva eva", "two different accounts");
    chat.assert_prints("doubles", "CONFIRMED eva eva4 name no eva eva2 administrator yes");
    assert_eq!(chat.list("doubles", "doubles").len(), 2);
    for (line, statuses) in [("deactivate EVA --dry-run", [200; 4]), ("deactivate eva", [401, 401, 200, 200])]
    {
        chat.assert_prints(line, "end its duplicate eva2 is deactivated too eva4 stays active");
        assert_eq!(
            sessions.each_ref().map(|it| chat.gateway.call(it, "people", &json!({})).status),
            statuses
        );
    }
}
