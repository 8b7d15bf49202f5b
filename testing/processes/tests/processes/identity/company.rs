//! A chat with single sign-on, as its people, its administrator and its directory use it.

use std::fs;
use std::path::Path;
use std::time::Duration;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE};
use papo_kit::until;
use papo_protocol::wire::timestamp;
use serde_json::{Value, json};
use tempfile::{NamedTempFile, TempPath};

use super::person::Person;
use super::provider::{self, CLIENT, ISSUER, SECRET};
use crate::api::small_cluster;
use crate::moving_in::export::Workspace;
use crate::operators::{at, operate, papo};
use crate::releases::text;

/// The administrator's name.
pub(super) const CHIEF: &str = "chefe";
pub(super) const PASSWORD: &str = "um bom segredo";
const PAGE: &str = "http://localhost/";

pub(super) struct Company {
    pub(super) gateway: Gateway,
    pub(super) cluster: Cluster,
    /// The administrator's, which the directory uses too.
    pub(super) token: String,
}

#[derive(Debug)]
pub(super) struct Login {
    pub(super) user: String,
    pub(super) session: String,
}

#[track_caller]
pub(super) fn items(list: &Value) -> &[Value] {
    list.as_array().expect("a list")
}

fn start_gateway(cluster: &Cluster, flags: &[&str]) -> Gateway {
    let secret = cluster.folder().join("client-secret");
    fs::write(&secret, SECRET).expect("there is room");
    let usual = [
        &format!("--oidc-issuer={}", *ISSUER),
        &format!("--oidc-client-id={CLIENT}"),
        &format!("--oidc-client-secret-file={}", secret.display()),
        "--oidc-group=*",
        "--logins-per-address=0",
        "--requests-per-address=0",
        "--requests-per-token=0",
    ];
    Gateway::start(cluster, "gateway", &[&usual, flags].concat())
}

/// The cookies that an answer sets, as a browser sends them back.
fn cookies(answer: &ApiAnswer) -> String {
    let set = answer.head.lines().filter_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
    set.collect::<Vec<_>>().join("; ")
}

/// The operator and the administrator.
impl Company {
    pub(super) fn start() -> Self {
        Self::at(small_cluster())
    }

    pub(super) fn at(cluster: Cluster) -> Self {
        let gateway = start_gateway(&cluster, &[]);
        let token = gateway.token(&gateway.session(CHIEF), None);
        let company = Self { gateway, cluster, token };
        company.operate(&["role", CHIEF, "admin"]);
        company
    }

    pub(super) fn restart_gateway(&mut self, flags: &[&str]) {
        self.gateway = start_gateway(&self.cluster, flags);
    }

    #[track_caller]
    pub(super) fn operate(&self, arguments: &[&str]) -> String {
        operate(&self.cluster, arguments).expect("an operator may").trim().to_owned()
    }

    /// Runs `papo import` or `papo export`.
    pub(super) fn transfer(&self, command: &[&str], file: &Path) -> Result<String, String> {
        let broker = at(&self.cluster, "broker", "broker-1");
        papo(&self.cluster.reach().keys, &[command, &[&file.to_string_lossy(), &broker]].concat())
    }

    /// Returns the report.
    #[track_caller]
    pub(super) fn import(&self, slack: &Workspace) -> String {
        let table = self.cluster.folder().join("people.csv");
        fs::write(&table, format!("{CHIEF},{CHIEF}")).expect("there is room");
        self.transfer(&["import", "--people", &table.to_string_lossy()], slack.zip().path())
            .expect("it is imported")
    }

    pub(super) fn backup(&self) -> TempPath {
        let path = NamedTempFile::new().expect("a file").into_temp_path();
        let backup = self.transfer(&["export"], Path::new("-")).expect("it is exported");
        fs::write(&path, backup).expect("there is room");
        path
    }

    /// Replaces the chat by a new one that has its backup.
    pub(super) fn restored(self) -> Self {
        self.restored_into(small_cluster)
    }

    pub(super) fn restored_into(self, start: impl FnOnce() -> Cluster) -> Self {
        let backup = self.backup();
        let token = self.token.clone();
        drop(self);
        let cluster = start();
        let company = Self { gateway: start_gateway(&cluster, &[]), cluster, token };
        company.transfer(&["import"], &backup).expect("it is restored");
        company
    }

    /// A request of the administrator.
    pub(super) fn ask(&self, service: &str, keys: &Value) -> ApiAnswer {
        self.gateway.call(&self.token, service, keys)
    }

    #[track_caller]
    pub(super) fn must(&self, service: &str, keys: &Value) -> Value {
        self.ask(service, keys).ok()
    }

    #[track_caller]
    pub(super) fn list(&self, service: &str, key: &str) -> Vec<Value> {
        items(&self.must(service, &json!({}))[key]).to_vec()
    }

    /// The sorted names of the active accounts, without the administrator's.
    pub(super) fn active(&self) -> Vec<String> {
        self.active_where(|it| it["user"] != CHIEF)
    }

    pub(super) fn guests(&self) -> Vec<String> {
        self.active_where(|it| it["guest"] == true)
    }

    fn active_where(&self, fits: impl Fn(&Value) -> bool) -> Vec<String> {
        let people = self.list("people", "people");
        let active = people.iter().filter(|it| it["removed"] != true && fits(it));
        let mut names: Vec<_> = active.map(|it| text(&it["user"]).to_owned()).collect();
        names.sort();
        names
    }

    pub(super) fn account(&self, user: &str) -> Value {
        self.must("accounts", &json!({"account": user}))["accounts"][0].clone()
    }

    #[track_caller]
    pub(super) fn give_address(&self, user: &str, person: &Person) {
        self.must("email", &json!({"user": user, "email": person.address}));
    }

    /// Makes somebody a guest, and waits until their end date has deactivated them.
    pub(super) fn expire(&self, user: &str) {
        until("the date arrives before it has passed", PATIENCE, || {
            let soon = timestamp::format(papo_service::wall_time().plus(Duration::from_millis(200)));
            (self.ask("guest", &json!({"user": user, "until": soon})).status == 200).then_some(())
        });
        until("the guest is deactivated", PATIENCE, || (self.account(user)["active"] == false).then_some(()));
    }

    #[track_caller]
    pub(super) fn refused_login(&self, person: &Person) -> Value {
        let logins = self.list("refused_logins", "logins");
        let found = logins.iter().find(|it| it["display_name"] == person.full_name);
        assert!(found.is_some(), "administrators do not see {person:?} in {logins:?}");
        json!(found)
    }

    #[track_caller]
    pub(super) fn connect(&self, person: &Person, user: &str) {
        self.must(
            "connect_login",
            &json!({"identity": self.refused_login(person)["identity"], "user": user}),
        );
    }

    #[track_caller]
    pub(super) fn admit(&self, person: &Person) {
        self.must(
            "dismiss_login",
            &json!({"identity": self.refused_login(person)["identity"], "admit": true}),
        );
    }

    /// Who has done this to whom, according to the audit trail.
    pub(super) fn audited(&self, action: &str) -> Value {
        let trail = self.must("audit", &json!({"action": action}));
        items(&trail["events"]).iter().map(|it| json!([it["by"], it["user"]])).collect()
    }
}

/// The people.
impl Company {
    fn browse(&self, request: &str, cookies: &str, body: Option<Value>) -> ApiAnswer {
        let headers = ["host: localhost", "content-type: application/json", &format!("cookie: {cookies}")];
        self.gateway.send(request, &headers, body.map(|it| it.to_string()).unwrap_or_default().as_bytes())
    }

    fn visit_provider(&self, person: &Person, address: &str, cookies: &str) -> ApiAnswer {
        self.browse(&format!("GET {}", provider::log_in(address, person.claims())), cookies, None)
    }

    /// Fails with the cause that the page is told.
    pub(super) fn sign_on(&self, person: &Person) -> Result<Login, String> {
        let begun = self.browse(&format!("GET /oidc/login?page={PAGE}"), "", None);
        let back =
            self.visit_provider(person, begun.header("location").expect("a redirect"), &cookies(&begun));
        let cookies = cookies(&back);
        let Some((session, user)) =
            cookies.split("; ").find_map(|it| it.split_once('=')?.1.split_once("%20"))
        else {
            let page = back.header("location").expect("a redirect");
            return Err(provider::parameter(page, "sso").expect("a cause").to_owned());
        };
        Ok(Login { user: user.to_owned(), session: session.to_owned() })
    }

    /// Requires that a sign-on leads into this account, and returns the session.
    #[track_caller]
    pub(super) fn enters(&self, person: &Person, user: &str) -> String {
        let login = self.sign_on(person).expect("the sign-on succeeds");
        assert_eq!(login.user, user);
        login.session
    }

    #[track_caller]
    pub(super) fn refuses(&self, person: &Person, cause: &str) {
        let before = self.active();
        assert_eq!(self.sign_on(person).expect_err("the sign-on is refused"), cause);
        assert_eq!(self.active(), before);
    }

    /// Logs in with the password, and connects the account as the page's settings do.
    #[track_caller]
    pub(super) fn connect_in_settings(&self, person: &Person, user: &str) {
        let login = json!({"user": user, "password": PASSWORD, "request_id": fastrand::u64(..).to_string()});
        let page = self.browse("POST /session", "", Some(login));
        let begun = self.browse("POST /oidc/connect", &cookies(&page), Some(json!({"page": PAGE})));
        let waiting = cookies(&self.visit_provider(person, text(&begun.body["address"]), &cookies(&begun)));
        let shown = self.browse("GET /oidc/confirm", &waiting, None).ok();
        let confirmed = self.browse("POST /oidc/confirm", &waiting, Some(json!({"id": shown["id"]})));
        assert_eq!(confirmed.status, 204, "{confirmed:?}");
    }

    pub(super) fn log_in(&self, user: &str, invitation: Option<&str>) -> ApiAnswer {
        self.gateway.call(
            "none",
            "login",
            &json!({"user": user, "password": PASSWORD, "invitation": invitation}),
        )
    }

    /// Chooses a password with the administrator's invitation for the name, and returns the session.
    #[track_caller]
    pub(super) fn invite(&self, user: &str) -> String {
        let invitation = self.must("invitation", &json!({"for": user}));
        text(&self.log_in(user, invitation["invitation"].as_str()).ok()["session"]).to_owned()
    }

    /// Makes an account with a password and the person's address, and returns its session.
    #[track_caller]
    pub(super) fn register(&self, person: &Person) -> String {
        let session = self.invite(&person.login);
        self.give_address(&person.login, person);
        session
    }

    #[track_caller]
    pub(super) fn works(&self, bearer: &str) -> bool {
        let answer = self.gateway.call(bearer, "channels", &json!({}));
        assert!([200, 401].contains(&answer.status), "{answer:?}");
        answer.status == 200
    }

    /// The texts of a private conversation.
    #[track_caller]
    pub(super) fn conversation(&self, bearer: &str, with: &str) -> Vec<String> {
        let page = self.gateway.call(bearer, "messages", &json!({"with": with, "limit": 200})).ok();
        items(&page["messages"]).iter().map(|it| text(&it["message"]).to_owned()).collect()
    }
}

/// The directory. An `entry` is the path of a resource under `/Users`.
impl Company {
    pub(super) fn scim(&self, method: &str, entry: &str, body: &Value) -> ApiAnswer {
        let headers = ["host: localhost", &format!("authorization: Bearer {}", self.token)];
        let body = if body.is_null() { String::new() } else { body.to_string() };
        let mut answer =
            self.gateway.send(&format!("{method} /scim/v2/Users{entry}"), &headers, body.as_bytes());
        answer.body = serde_json::from_slice(&answer.bytes).unwrap_or_default();
        assert!(answer.status < 500, "{}", answer.body);
        answer
    }

    pub(super) fn post(&self, person: &Person) -> ApiAnswer {
        self.scim("POST", "", &person.resource(true))
    }

    /// Returns the new entry.
    #[track_caller]
    pub(super) fn provision(&self, person: &Person) -> String {
        let answer = self.post(person);
        assert_eq!(answer.status, 201, "{}", answer.body);
        entry_of(&answer.body)
    }

    pub(super) fn set_active(&self, entry: &str, active: bool) -> ApiAnswer {
        self.scim(
            "PATCH",
            entry,
            &json!({"Operations": [{"op": "replace", "path": "active", "value": active}]}),
        )
    }

    /// Returns the status.
    pub(super) fn delete(&self, entry: &str) -> u16 {
        self.scim("DELETE", entry, &Value::Null).status
    }
}

/// The entry of a resource or an account.
#[track_caller]
pub(super) fn entry_of(resource: &Value) -> String {
    format!("/{}", text(&resource["id"]))
}
