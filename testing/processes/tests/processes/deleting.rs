//! Deleted texts are gone from every disk, even from one that was offline at the time.

use std::time::Duration;

use papo_kit::cluster::Cluster;
pub(crate) use papo_kit::files_containing as telling;
use papo_kit::{PlainClient, until};
use papo_processes::ask;
use serde_json::{Value, json};

const LIMIT: Duration = Duration::from_secs(30);
const SECRET: &str = "a senha do cofre e 4711";

#[test]
fn a_deleted_message_is_removed_from_all_disks_even_after_an_absence() {
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let session = |asker: &mut PlainClient, user: &str| {
        ask(asker, "login", &json!({ "user": user })).data["session"].as_str().expect("a session").to_owned()
    };
    let (ana, bia) = (session(&mut asker, "ana"), session(&mut asker, "bia"));
    assert!(ask(&mut asker, "channel", &json!({"channel": "geral"})).is_ok());
    let say = json!({"user": "ana", "channel": "geral", "message": SECRET});
    let said = ask(&mut asker, "publish", &say).index();
    let data: Vec<_> = cluster.servidores().iter().map(|servidor| cluster.data(servidor)).collect();
    for directory in &data {
        until("the message is on every disk", LIMIT, || {
            (!telling(directory, &[SECRET]).is_empty()).then_some(())
        });
    }

    let away = cluster.follower();
    cluster.process(&away).kill9();
    let others = ask(&mut asker, "delete", &json!({"user": "bia", "session": bia, "target": said}));
    assert_eq!(others.reason(), "denied");
    let delete = json!({"user": "ana", "session": ana, "target": said, "request_id": "once"});
    assert!(ask(&mut asker, "delete", &delete).is_ok());
    assert!(ask(&mut asker, "delete", &delete).is_ok(), "a retry gets the same answer");
    for directory in data.iter().filter(|directory| **directory != cluster.data(&away)) {
        until("the message is gone", LIMIT, || telling(directory, &[SECRET]).is_empty().then_some(()));
    }
    assert!(!telling(&cluster.data(&away), &[SECRET]).is_empty(), "a servidor that is offline still has it");

    cluster.process(&away).start();
    cluster.wait_until_whole();
    until("it is gone there, too", LIMIT, || {
        telling(&cluster.data(&away), &[SECRET]).is_empty().then_some(())
    });
    let history = ask(&mut asker, "history", &json!({"channel": "geral"}));
    assert_eq!(history.data["messages"][0]["message"], Value::Null, "{history:?}");
    cluster.assert_alike();
}

#[test]
fn deleted_accounts_and_replaced_subjects_are_removed_from_all_disks() {
    const NAME: &str = "Zulmira Quaresma";
    const SUBJECT: &str = "a mudança da Zulmira";
    let mut cluster = Cluster::start();
    let mut asker = PlainClient::new(cluster.port("broker-1"));
    let mut ask = |service: &str, data: Value| ask(&mut asker, service, &data);
    let login = |user: &str| json!({"user": user, "password": "um bom segredo"});
    let (gone, bia) = (
        ask("login", login(NAME)).data["session"].clone(),
        ask("login", login("bia")).data["session"].clone(),
    );
    assert!(ask("channel", json!({"channel": "geral"})).is_ok());
    assert!(ask("publish", json!({"session": gone, "channel": "geral", "message": "isso fica"})).is_ok());
    assert!(ask("message", json!({"session": bia, "dst": NAME, "message": "só para você"})).is_ok());
    assert!(ask("subject", json!({"session": bia, "channel": "geral", "subject": SUBJECT})).is_ok());
    let words = [NAME, "zulmira quaresma", SUBJECT];
    let data: Vec<_> = cluster.servidores().iter().map(|servidor| cluster.data(servidor)).collect();
    for directory in &data {
        until("all is on every disk", LIMIT, || (!telling(directory, &[SUBJECT]).is_empty()).then_some(()));
    }

    let away = cluster.follower();
    cluster.process(&away).kill9();
    assert!(ask("subject", json!({"session": bia, "channel": "geral", "subject": "nada"})).is_ok());
    let forget = json!({"session": gone, "request_id": "once"});
    assert!(ask("forget", forget.clone()).is_ok());
    assert!(ask("forget", forget).is_ok(), "a retry gets the same answer");
    for directory in data.iter().filter(|directory| **directory != cluster.data(&away)) {
        until("they are gone", LIMIT, || telling(directory, &words).is_empty().then_some(()));
    }
    assert!(!telling(&cluster.data(&away), &words).is_empty(), "a servidor that is offline still has them");
    cluster.process(&away).start();
    cluster.wait_until_whole();
    until("they are gone there, too", LIMIT, || {
        telling(&cluster.data(&away), &words).is_empty().then_some(())
    });

    // Another device of the deleted user cannot create the account again. Another person can take the name, and is a different
    // user.
    let device = json!({"user": NAME, "session": gone, "password": "um bom segredo"});
    assert_eq!(ask("login", device).reason(), "invalid_session");
    let new = ask("login", json!({"user": NAME, "password": "de outra pessoa"})).data["session"].clone();
    let missed = ask("sync", json!({"session": new, "since": 0}));
    assert_eq!(missed.data["messages"], json!([]), "{missed:?}");
    let history = ask("history", json!({"channel": "geral"}));
    let said = &history.data["messages"][0];
    assert_eq!((&said["user"], &said["message"]), (&json!("(conta apagada)"), &json!("isso fica")));
    assert_eq!(ask("login", login("(Conta apagada)")).reason(), "bad_request");
    cluster.assert_alike();
}
