//! SCIM as providers speak it. `testing/scim` checks the standard, and the page's story of single sign-on claims accounts.

mod groups;
mod profiles;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, PATIENCE};
use papo_kit::until;
use serde_json::{Value, json};

use crate::api::small_cluster;
use crate::conversations::wait_until_erased;
use crate::deleting::telling;
use crate::operators::operate;

const ENTERPRISE: &str = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

/// A chat, and the token of its administrator Ana.
struct Company {
    gateway: Gateway,
    cluster: Cluster,
    token: String,
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

#[track_caller]
fn assert_error(answer: &ApiAnswer, status: u16, kind: Option<&str>) {
    assert_eq!((answer.status, answer.body["scimType"].as_str()), (status, kind), "{}", answer.body);
    assert_eq!(answer.body["schemas"], json!(["urn:ietf:params:scim:api:messages:2.0:Error"]));
    assert_eq!(answer.body["status"], status.to_string());
}

fn replace(path: &str, value: impl Into<Value>) -> Value {
    json!({ "op": "Replace", "path": path, "value": value.into() })
}

impl Company {
    fn start() -> Self {
        let cluster = small_cluster();
        let gateway = Gateway::start(&cluster, "gateway", &["--log-level=trace"]);
        let mut company = Self { gateway, cluster, token: String::new() };
        company.token = company.administrator("ana");
        company
    }

    fn administrator(&self, user: &str) -> String {
        let invitation = operate(&self.cluster, &["invite", "--admin"]).expect("an operator may");
        self.gateway.token(&text(&self.log_in(user, Some(invitation.trim())).ok()["session"]), None)
    }

    fn log_in(&self, user: &str, invitation: Option<&str>) -> ApiAnswer {
        let login = json!({ "user": user, "password": "um bom segredo", "invitation": invitation });
        self.gateway.call("none", "login", &login)
    }

    fn works(&self, bearer: &str) -> bool {
        self.gateway.call(bearer, "users", &json!({})).status != 401
    }

    #[track_caller]
    fn call(&self, service: &str, data: &Value) -> Value {
        self.gateway.call(&self.token, service, data).ok()
    }

    /// The chat's own view of a resource.
    fn account(&self, user: &Value) -> Value {
        self.call("accounts", &json!({ "id": user["id"] }))["accounts"][0].take()
    }

    fn send_as(&self, bearer: &str, request: &str, body: &str) -> ApiAnswer {
        let bearer = format!("authorization: Bearer {bearer}");
        let headers = [&bearer, "content-type: application/scim+json; charset=utf-8", "host: chat.example"];
        let mut answer = self.gateway.send(&request.replacen(' ', " /scim/v2", 1), &headers, body.as_bytes());
        if answer.status != 204 {
            assert_eq!(answer.header("content-type"), Some("application/scim+json"));
            answer.body = serde_json::from_slice(&answer.bytes).expect("it is JSON");
        }
        answer
    }

    fn send(&self, request: &str, body: &Value) -> ApiAnswer {
        self.send_as(&self.token, request, &body.to_string())
    }

    fn get(&self, path: &str) -> ApiAnswer {
        self.send_as(&self.token, &format!("GET {}", path.replace(' ', "+").replace('"', "%22")), "")
    }

    #[track_caller]
    fn named(&self, name: &str) -> Value {
        self.get(&format!("/Users?filter=userName eq \"{name}\"")).ok()["Resources"][0].clone()
    }

    #[track_caller]
    fn create(&self, user: &Value) -> Value {
        let answer = self.send("POST /Users", user);
        assert_eq!(answer.status, 201, "{}", answer.body);
        let location = format!("http://chat.example/scim/v2/Users/{}", text(&answer.body["id"]));
        assert_eq!(answer.header("location"), Some(&*location));
        answer.body
    }

    fn on(&self, method: &str, user: &Value, body: &Value) -> ApiAnswer {
        self.send(&format!("{method} /Users/{}", text(&user["id"])), body)
    }

    fn patch(&self, user: &Value, operations: &[Value]) -> ApiAnswer {
        self.on("PATCH", user, &json!({ "Operations": operations }))
    }

    fn delete(&self, user: &Value) -> ApiAnswer {
        self.on("DELETE", user, &Value::Null)
    }
}

#[test]
fn entra_patches_with_filters_and_texts_and_reads_back_what_it_wrote() {
    let company = Company::start();
    let user = company.create(&json!({
        "userName": "Ana@acme.example", "externalId": "e-1", "active": "True", "displayName": "Lima,  Ana (TI: redes)",
        "name": { "givenName": "Ana", "familyName": "Lima" }, "roles": [], ENTERPRISE: { "department": "TI" },
    }));
    let account = company.account(&user);
    assert_eq!([&account["user"], &account["display_name"]], ["Ana2", "Lima, Ana (TI redes)"]);
    assert_eq!(user["displayName"], "Lima,  Ana (TI: redes)");
    let operations = [
        json!({ "op": "Add", "path": "emails[type eq \"work\"].value", "value": "lima@acme.example" }),
        json!({ "op": "Add", "path": "emails[type eq \"home\"].value", "value": "ana@home.example" }),
        json!({ "op": "Remove", "path": "emails[type eq \"other\"].value" }),
        json!({ "op": "Remove", "path": "displayName" }),
        json!({ "op": "replace", "value": { "name.familyName": "Reis", "userName": "reis@acme.example" } }),
        replace(&format!("{ENTERPRISE}:manager"), "7"),
        replace("addresses[type eq \"work\"].locality", "Recife"),
        replace("active", "False"),
    ];
    let user = company.patch(&user, &operations).ok();
    assert_eq!(user["emails"], json!([{ "value": "lima@acme.example", "type": "work", "primary": true }]));
    assert_eq!(user["active"], false);
    assert_eq!(company.account(&user)["display_name"], "Ana Reis");
    for (filter, expected) in [
        ("userName eq \"REIS@acme.example\"", json!([user])),
        ("emails[type eq \"work\"].value eq \"lima@acme.example\" and externalId eq \"e-1\"", json!([user])),
        ("userName eq \"ana\" and externalId eq \"e-1\"", json!([])),
        ("userName eq \"\"", json!([])),
    ] {
        assert_eq!(
            company.get(&format!("//Users?aadOptscim062020&filter={filter}")).ok()["Resources"],
            expected
        );
    }
}

#[test]
fn okta_and_authentik_replace_whole_users_and_only_changes_are_written() {
    let company = Company::start();
    assert_eq!(company.get("/Groups?count=100&startIndex=1").ok()["Resources"], json!([]));
    let mut sent = json!({
        "userName": "bia", "password": "um bom segredo", "active": true, "groups": vec![json!({ "value": "g" }); 1000],
        "name": { "formatted": "Bia", "givenName": "Bia", "familyName": "" },
        "emails": [{ "value": "b@home.example" }, { "value": "bia@acme.example", "type": "other", "primary": true }],
    });
    let user = company.create(&sent);
    assert_eq!(user["emails"], json!([sent["emails"][1]]));
    assert_error(&company.send("POST /Users", &json!({ "userName": "BIA" })), 409, Some("uniqueness"));
    assert_ne!(company.log_in("bia", None).status, 200, "the name is not free, and has no password");
    let invitation = text(&company.call("invitation", &json!({ "for": "bia" }))["invitation"]);
    let bia = text(&company.log_in("bia", Some(&invitation)).ok()["session"]);
    assert_eq!(company.account(&user)["unclaimed"], false);

    company.gateway.call(&bia, "profile", &json!({ "display_name": "Bibi" })).ok();
    let events = || company.call("audit", &json!({}))["events"].take();
    let before = events();
    for body in [&sent, &user] {
        assert_eq!(company.on("PUT", &user, body).ok(), user);
    }
    assert_eq!((events(), &company.account(&user)["display_name"]), (before, &json!("Bibi")));
    sent["displayName"] = "Bia Reis".into();
    company.on("PUT", &user, &sent).ok();
    assert_eq!(company.account(&user)["display_name"], "Bia Reis");

    company.gateway.token(&company.gateway.session("ana"), Some("robô"));
    company.patch(&user, &[json!({ "op": "replace", "value": { "active": false } })]).ok();
    assert_eq!(company.on("PUT", &user, &json!({ "userName": "bia" })).ok()["active"], false);
    for (query, expected) in [
        ("", &["ana", "bia"][..]),
        ("startIndex=-3&count=1", &["ana"]),
        ("startIndex=2&count=9999", &["bia"]),
        ("startIndex=3", &[]),
        ("count=0", &[]),
    ] {
        let page = company.get(&format!("/Users?{query}")).ok();
        let names: Vec<_> =
            page["Resources"].as_array().expect("a list").iter().map(|it| text(&it["userName"])).collect();
        assert_eq!(names, expected);
        assert_eq!([&page["totalResults"], &page["itemsPerPage"]], [2, expected.len()]);
    }
}

#[test]
fn a_mistake_changes_nothing_but_never_stops_a_deactivation() {
    let company = Company::start();
    let session = company.gateway.session("bia");
    let token = company.gateway.token(&session, None);
    let user = company.named("bia");
    for (odd, status, kind) in [
        (replace("emails.value", "no address"), 400, "invalidValue"),
        (replace("displayName", "x".repeat(5000)), 400, "invalidValue"),
        (replace("name", 7), 400, "invalidValue"),
        (replace("active", "perhaps"), 400, "invalidValue"),
        (replace("userName", ""), 400, "invalidValue"),
        (replace("userName", "ANA"), 409, "uniqueness"),
        (replace("emails[type", "a"), 400, "invalidPath"),
        (json!({ "op": "remove" }), 400, "noTarget"),
        (json!({ "op": "move" }), 400, "invalidSyntax"),
    ] {
        assert_error(&company.patch(&user, &[replace("externalId", "e"), odd.clone()]), status, Some(kind));
        assert_eq!(company.named("bia"), user);
        let answer = company.patch(&user, &[odd, replace("active", false)]).ok();
        assert_eq!((&answer["active"], &answer), (&json!(false), &company.named("bia")));
        assert!(!company.works(&session) && !company.works(&token));
        company.patch(&user, &[replace("active", "True")]).ok();
    }
    assert!(!company.works(&session) && !company.works(&token));
    assert_ne!(company.log_in("bia", None).status, 200);
    let odd = json!({ "userName": "caio", "emails": [{ "value": "no address" }] });
    assert_error(&company.send("POST /Users", &odd), 400, Some("invalidValue"));
    assert_eq!(company.named("caio"), Value::Null);
}

#[test]
fn every_administrator_but_the_last_can_go_even_by_their_own_token() {
    let mut company = Company::start();
    let ana = company.patch(&company.named("ana"), &[replace("externalId", "e-1")]).ok();
    let leave = [replace("externalId", "gone"), replace("active", false)];
    assert_error(&company.patch(&ana, &leave), 409, None);
    assert_error(&company.delete(&ana), 409, None);
    assert_eq!(company.named("ana"), ana);

    let [bia, caio, davi] = ["bia", "caio", "davi"].map(|name| company.administrator(name));
    company.patch(&company.named("bia"), &leave).ok();
    let ana = company.patch(&ana, &leave).ok();
    assert!(!company.works(&bia) && !company.works(&company.token));
    company.token = caio;
    assert_eq!((&ana["externalId"], &ana), (&json!("gone"), &company.named("ana")));
    assert_error(&company.delete(&company.named("caio")), 403, None);
    let managed = company.patch(&company.named("caio"), &[replace("externalId", "e-2")]).ok();
    assert_eq!(company.delete(&managed).status, 204);
    assert!(!company.works(&company.token));
    company.token = davi;
    assert_eq!(company.named("caio"), Value::Null);
}

#[test]
fn an_account_is_adopted_by_its_address_and_deleting_erases_what_the_directory_said() {
    let company = Company::start();
    let session = company.gateway.session("bia");
    company.call("email", &json!({ "user": "bia", "email": "endereco@acme.example" }));
    let person = |name: &str| {
        json!({ "userName": name, "externalId": format!("matricula-{name}"), "name": { "middleName": "sobrenome" },
                "password": "senha-do-okta", "emails": [{ "value": "endereco@ACME.example" }] })
    };
    let (bia, other) = (company.create(&person("beatriz")), company.create(&person("novato")));
    assert_eq!([&company.account(&bia)["user"], &company.account(&other)["user"]], ["bia", "novato"]);
    let words = ["beatriz", "novato", "endereco", "matricula", "sobrenome"];
    let disk = company.cluster.data(&company.cluster.servidores()[0]);
    assert!(words.iter().all(|word| !telling(&disk, &[word]).is_empty()));
    assert!(telling(&disk, &["senha-do-okta"]).is_empty());

    assert_eq!(company.delete(&other).status, 204);
    company.gateway.call(&session, "email", &json!({})).ok();
    wait_until_erased(&company.cluster, &["endereco", "novato"]);
    company.on("PUT", &bia, &person("beatriz")).ok();
    assert_eq!(company.delete(&bia).status, 204);
    assert!(!company.works(&session));
    for method in ["GET", "PUT", "DELETE"] {
        assert_error(&company.on(method, &bia, &person("beatriz")), 404, None);
    }
    wait_until_erased(&company.cluster, &words);
    let log = std::fs::read_to_string(company.cluster.folder().join("gateway.log")).expect("it has one");
    assert!(words.iter().chain(&["senha-do-okta", &company.token]).all(|word| !log.contains(word)));
    company.call("reactivate", &json!({ "user": "bia" }));
    assert_eq!(company.named("bia")["id"], bia["id"]);
    company.log_in("novato", None).ok();
}

#[test]
fn refusals_have_the_form_of_scim() {
    let mut company = Company::start();
    let member = company.gateway.token(&company.gateway.session("bia"), None);
    for (bearer, status) in [("", 401), ("papo_0", 401), (&member, 403)] {
        for request in ["GET /Users", "POST /Users", "DELETE /Users/1", "GET /Schemas"] {
            let answer = company.send_as(bearer, request, r#"{"userName": "caio"}"#);
            assert_error(&answer, status, None);
            assert_eq!(answer.header("www-authenticate").is_some(), status == 401);
        }
    }
    for (request, body, status, kind) in [
        ("POST /Users", "{", 400, Some("invalidSyntax")),
        ("POST /Users", &"[".repeat(10_000), 400, Some("invalidSyntax")),
        ("POST /Users", "{}", 400, Some("invalidValue")),
        ("POST /Users", &" ".repeat(70_000), 413, None),
        ("GET /Users?filter=title+pr", "", 400, Some("invalidFilter")),
        ("GET /Users?count=many", "", 400, Some("invalidValue")),
        ("GET /Users/%ff%00", "", 404, None),
        ("DELETE /Users", "", 405, None),
        ("POST /Bulk", "{}", 501, None),
        ("POST /Groups", "{}", 400, Some("invalidValue")),
        ("GET /Groups/7", "", 404, None),
    ] {
        assert_error(&company.send_as(&company.token, request, body), status, kind);
    }
    company.gateway = Gateway::start(&company.cluster, "strict", &["--requests-per-token=1"]);
    let limited =
        until("the limit is reached", PATIENCE, || Some(company.get("/Users")).filter(|it| it.status == 429));
    assert_error(&limited, 429, None);
    assert_eq!(limited.header("retry-after"), Some("1"));
}
