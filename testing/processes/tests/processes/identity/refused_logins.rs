//! What administrators see of refused logins, and who may settle them.

use serde_json::{Value, json};

use super::company::{CHIEF, Company, items};
use super::person::Person;
use crate::conversations::wait_until_erased;
use crate::deleting::telling;
use crate::releases::text;

/// The kind and the author of each notice.
fn notices(company: &Company, session: &str) -> Vec<Value> {
    let answer = company.gateway.call(session, "notices", &json!({})).ok();
    items(&answer["notices"]).iter().map(|it| json!([it["kind"], it["by"]])).collect()
}

#[test]
fn connecting_and_changing_an_address_are_audited_and_told_to_the_owner() {
    let company = Company::start();
    let ana = Person::named("ana");
    let session = company.register(&ana);
    assert_eq!(notices(&company, &session), [json!(["address_changed", CHIEF])]);
    company.gateway.call(&session, "dismiss_notices", &json!({})).ok();

    company.refuses(&ana, "connect_first");
    company.refuses(&ana, "connect_first");
    assert_eq!(company.list("refused_logins", "logins").len(), 1);
    let login = company.refused_login(&ana);
    let shown = ["reason", "account", "email", "verified"].map(|key| &login[key]);
    assert_eq!(json!(shown), json!(["in_use", "ana", ana.address, true]));

    company.connect(&ana, "ana");
    assert_eq!(notices(&company, &company.enters(&ana, "ana")), [json!(["login_connected", CHIEF])]);
    assert_eq!(company.audited("connect_login"), json!([[CHIEF, "ana"]]));
    let again = company.ask("connect_login", &json!({"identity": login["identity"], "user": "ana"}));
    assert_eq!(again.refusal().1, "no_such_login");
}

#[test]
fn whatever_opens_an_account_needs_the_right_to_invite_its_name() {
    let mut company = Company::start();
    let ana = Person::named("ana");
    company.register(&ana);
    let member = company.invite("bia");
    company.invite("dora");
    company.operate(&["role", "dora", "admin"]);
    company.enters(&Person::named("rui"), "rui");
    company.refuses(&ana, "connect_first");
    let identity = company.refused_login(&ana)["identity"].take();
    let assert_denied = |company: &Company, bearer: &str, user: &str| {
        for (service, keys) in [
            ("invitation", json!({"for": user})),
            ("connect_login", json!({"user": user, "identity": identity})),
            ("email", json!({"user": user, "email": "outro@example.org"})),
            ("keep_account", json!({"user": user, "other": "rui"})),
        ] {
            assert_eq!(company.gateway.call(bearer, service, &keys).status, 403, "{service} {keys}");
        }
    };
    assert_denied(&company, &member, "ana");
    assert_denied(&company, &company.token, "dora");
    for (service, keys) in [
        ("refused_logins", json!({})),
        ("doubles", json!({})),
        ("dismiss_login", json!({"identity": identity, "admit": true})),
        ("twin", json!({"user": "bia", "other": "ana", "same": true})),
    ] {
        assert_eq!(company.gateway.call(&member, service, &keys).status, 403, "{service}");
    }
    company.must("deactivate", &json!({"user": "bia"}));
    let to_leaver = company.ask("connect_login", &json!({"user": "bia", "identity": identity}));
    assert_eq!(to_leaver.refusal().1, "account_deactivated");

    let servidor = company.cluster.process("servidor-1");
    servidor.kill9();
    servidor.add_arguments(&["--registration=closed".to_owned()]);
    servidor.start();
    company.cluster.wait_until_whole();
    assert_denied(&company, &company.token, "ana");
    company.operate(&["logins", "connect", text(&identity), "ana"]);
    company.enters(&ana, "ana");
}

#[test]
fn a_dismissed_login_is_erased_and_only_an_admitted_one_gets_an_account() {
    let company = Company::start();
    company.invite("ana");
    let other = Person { login: "ana".to_owned(), ..Person::named("desconhecida") };
    company.refuses(&other, "connect_first");
    let words = [other.address.as_str(), &other.full_name];
    assert!(!telling(&company.cluster.data("servidor-1"), &words).is_empty());
    company.must(
        "dismiss_login",
        &json!({"identity": company.refused_login(&other)["identity"], "admit": false}),
    );
    assert!(company.list("refused_logins", "logins").is_empty());
    wait_until_erased(&company.cluster, &words);

    company.refuses(&other, "connect_first");
    company.admit(&other);
    company.enters(&other, "ana2");
    assert_eq!(company.audited("admit_login")[0][0], CHIEF);
}

#[test]
fn deleting_an_account_erases_its_refused_logins() {
    let company = Company::start();
    let person = Person::named("esquecida");
    let session = company.register(&person);
    company.refuses(&person, "connect_first");
    company.gateway.call(&session, "forget", &json!({})).ok();
    assert!(company.list("refused_logins", "logins").is_empty());
    wait_until_erased(&company.cluster, &["esquecida"]);
}
