//! `papo apply`.

use std::fs;

use papo_kit::cluster::{Cluster, Gateway};
use serde_json::{Value, json};
use tempfile::TempDir;

use crate::api::small_cluster;
use crate::deleting::telling;
use crate::operators::{at, operate, papo};

const BOT: &str = "papo_8c1f0e6b7a35d94210fe7c58b3a6d2947e01b5c3";
const HOOKS: [&str; 2] =
    ["hook_47d0b92e6f13a8c5507e9b2d41c86af3e0d7915b", "hook_e5a90c37d1b84f26a3c70e958d14b6f2079ac3e1"];
const FILE: &str = "name: Acme
registration: open
groups:
  sre: [ana, bia, nova@example.org]
channels:
  general: {default: true}
  incidents:
    subject: What is broken now
    private: true
    handle: oncall
    groups: [sre]
    retention_days: 90
bots:
  deploy: {channels: [general], token: {file: bot}}
webhooks:
  alerts: {channel: incidents, token: {secret: alerts}, notify: [oncall, bia]}
";

/// A chat with Ana, Bia and Caio, and a folder for the file and its tokens.
struct Company {
    gateway: Gateway,
    cluster: Cluster,
    folder: TempDir,
    sessions: [String; 3],
}

impl Company {
    fn start() -> Self {
        let cluster = small_cluster();
        let gateway = Gateway::start(&cluster, "gateway", &[]);
        let sessions = ["ana", "bia", "caio"].map(|user| gateway.session(user));
        Self::with(gateway, cluster, sessions)
    }

    fn with(gateway: Gateway, cluster: Cluster, sessions: [String; 3]) -> Self {
        let company = Self { gateway, cluster, folder: tempfile::tempdir().expect("a folder"), sessions };
        fs::create_dir(company.folder.path().join("alerts")).expect("it is new");
        company.save("bot", BOT);
        company.save("alerts/token", HOOKS[0]);
        company
    }

    fn save(&self, name: &str, text: &str) -> String {
        let path = self.folder.path().join(name);
        fs::write(&path, format!("{text}\n")).expect("there is room");
        path.display().to_string()
    }

    fn apply(&self, file: &str, flags: &[&str]) -> Result<String, String> {
        let secrets = format!("--secrets={}", self.folder.path().display());
        operate(&self.cluster, &[&["apply", &self.save("team.yaml", file), &secrets], flags].concat())
    }

    /// Returns what a run prints that must write nothing.
    #[track_caller]
    fn idly(&self, file: &str, flags: &[&str]) -> Result<String, String> {
        let records = || operate(&self.cluster, &["audit", "--limit=1000"]).expect("there is a trail");
        let before = records();
        let said = self.apply(file, flags);
        assert_eq!(records(), before, "{said:?}");
        said
    }

    #[track_caller]
    fn refuses(&self, file: &str, flags: &[&str], cause: &str) {
        let said = self.idly(file, flags).expect_err(cause);
        assert!(said.contains(cause) && said.contains("nothing has changed"), "{said}");
    }

    #[track_caller]
    fn ask(&self, person: usize, service: &str, keys: &Value) -> Value {
        self.gateway.call(&self.sessions[person], service, keys).ok()
    }

    fn readers(&self) -> [bool; 3] {
        self.sessions
            .each_ref()
            .map(|it| self.gateway.call(it, "about", &json!({"channel": "incidents"})).status == 200)
    }

    fn alert(&self, token: &str) -> u16 {
        let body = json!({"key": token, "state": "firing", "text": "Disk full"}).to_string();
        self.gateway
            .send(&format!("POST /hooks/{token}"), &["content-type: application/json"], body.as_bytes())
            .status
    }
}

#[test]
fn a_chat_follows_its_file_and_keeps_what_people_did_by_hand() {
    let company = Company::start();
    let checked = company.idly(FILE, &["--check"]).expect("the file is right");
    assert!(
        checked.contains("create the private channel #incidents\n")
            && checked.contains("add bia to the group sre\n")
    );
    company.apply(FILE, &[]).expect("it is applied");
    assert_eq!(company.idly(FILE, &[]).as_deref(), Ok(""));
    assert_eq!((company.readers(), company.alert(HOOKS[0])), ([true, true, false], 200));
    let message = company.ask(1, "messages", &json!({"channel": "incidents"}))["messages"][0].take();
    assert_eq!(message["mentions"], json!(["oncall", "bia"]));
    company.gateway.call(BOT, "publish", &json!({"channel": "general", "message": "Deployed"})).ok();
    let about = company.ask(0, "about", &json!({"channel": "incidents"}));
    assert_eq!(
        json!([about["declared"], about["retention_days"]]),
        json!([["retention", "subject", "handle", "members"], 90])
    );
    assert_eq!(company.ask(2, "team", &json!({}))["declared"], json!(["name", "registration"]));
    assert_eq!(telling(company.cluster.folder(), &[BOT, HOOKS[0]]), [""; 0]);

    company.ask(0, "invite", &json!({"channel": "incidents", "user": "caio"}));
    company.ask(1, "subject", &json!({"channel": "incidents", "subject": "By hand"}));
    let smaller = FILE
        .replace("ana, bia,", "ana,")
        .replace(", bia]", "]")
        .replace("  general: {default: true}", "  general: {handle: oncall}");
    let smaller = smaller.replace("handle: oncall\n", "handle: sre\n");
    company.save("alerts/token", HOOKS[1]);
    company.apply(&smaller, &[]).expect("it is applied");
    assert_eq!(
        (company.readers(), HOOKS.map(|token| company.alert(token))),
        ([true, false, true], [404, 200])
    );
    assert_eq!(company.ask(0, "about", &json!({"channel": "incidents"}))["subject"], "What is broken now");
    assert_eq!(
        company.ask(0, "about", &json!({"channel": "general"}))["default"],
        true,
        "the file no longer says"
    );

    company.apply("name: Acme", &[]).expect("it is applied");
    assert_eq!((company.readers(), company.alert(HOOKS[1])), ([true, false, true], 200));
    assert_eq!(company.ask(0, "about", &json!({"channel": "incidents"}))["declared"], Value::Null);
    company.apply(&smaller, &[]).expect("what was the file's needs no adopting");
}

#[test]
fn an_owner_is_in_a_private_channel_only_as_long_as_the_file_says() {
    let company = Company::start();
    for (owner, position) in [("bia", 1), ("caio", 2)] {
        let file = format!("channels: {{incidents: {{private: true, members: [ana], owner: {owner}}}}}");
        company.apply(&file, &[]).expect("it is applied");
        assert_eq!(company.readers(), [true, position == 1, position == 2]);
        assert_eq!(company.ask(0, "about", &json!({"channel": "incidents"}))["owner"], owner);
        assert_eq!(company.idly(&file, &[]).as_deref(), Ok(""));
    }
}

#[test]
fn taking_over_opening_and_erasing_need_flags_and_a_wrong_file_changes_nothing() {
    let company = Company::start();
    company.ask(2, "channel", &json!({"channel": "incidents", "private": true}));
    company.ask(2, "publish", &json!({"channel": "incidents", "message": "An old secret"}));
    company.gateway.token(&company.sessions[2], Some("deploy"));
    company.refuses(FILE, &[], "team.yaml:7: #incidents was not made by this file, and caio owns it");
    company.refuses(FILE, &["--shorten-retention"], "team.yaml:14: the bot deploy was not made by this file");
    company.refuses(FILE, &["--adopt"], "team.yaml:12: this erases the messages of #incidents");
    let flags = ["--adopt", "--shorten-retention"];
    company.refuses(
        &FILE.replace("oncall", "caio"),
        &flags,
        "team.yaml:10: the name caio is taken by a person",
    );
    company.refuses(
        &FILE.replace("deploy:", "bia:"),
        &flags,
        "team.yaml:14: the name bia is taken by a person",
    );
    company.refuses(&format!("{FILE}colour: blue"), &flags, "team.yaml:17: ");
    assert_eq!(company.readers(), [false, false, true]);
    company.apply(FILE, &flags).expect("all is allowed");
    assert_eq!(company.readers(), [true; 3]);

    company.apply(&FILE.replace("90", "365"), &[]).expect("a longer age erases nothing");
    company.refuses(FILE, &[], "--shorten-retention");
    company.refuses("retention_days: 3650", &[], "the whole chat");
    company.refuses("channels: {incidents: {private: false}}", &["--adopt"], "--make-public");
    company.refuses("channels: {general: {private: true}}", &[], "cannot become private");
    company
        .apply("channels: {incidents: {private: false, default: true}}", &["--make-public"])
        .expect("it is allowed");
    assert_eq!(company.ask(0, "about", &json!({"channel": "incidents"}))["private"], false);
}

#[test]
fn a_revoked_token_stays_revoked_even_after_a_restore_and_the_rest_is_applied() {
    let company = Company::start();
    company.apply(FILE, &[]).expect("it is applied");
    for token in [BOT, HOOKS[0]] {
        operate(&company.cluster, &["revoke", token]).expect("it is valid");
    }
    let backup = company.folder.path().join("backup").display().to_string();
    let transfer = |cluster: &Cluster, command| {
        papo(&cluster.reach().keys, &[command, &backup, &at(cluster, "broker", "broker-1")]).expect(command)
    };
    transfer(&company.cluster, "export");
    let cluster = small_cluster();
    transfer(&cluster, "import");
    let restored = Company::with(Gateway::start(&cluster, "gateway", &[]), cluster, Default::default());
    for company in [&company, &restored] {
        let said = company.apply(&FILE.replace("Acme", "Apex"), &[]).expect_err("two tokens are revoked");
        assert!(
            said.starts_with("name the team “Apex”\n") && said.matches("was revoked").count() == 2,
            "{said}"
        );
        assert_eq!(
            (company.alert(HOOKS[0]), company.gateway.call(BOT, "team", &json!({})).status),
            (404, 401)
        );
    }
}
