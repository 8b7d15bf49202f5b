//! Accounts that have both a password and single sign-on.

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use serde_json::json;

use super::company::{CHIEF, Company, PASSWORD};
use super::person::Person;
use crate::releases::text;
use crate::second_factor::enable;

fn connected(company: &Company, name: &str) -> Person {
    let person = Person::named(name);
    company.gateway.session(name);
    company.connect_in_settings(&person, name);
    person
}

#[test]
fn a_session_from_the_provider_ends_at_its_age_even_if_it_is_renewed() {
    let mut company = Company::start();
    company.restart_gateway(&["--oidc-session-age=2s"]);
    let ana = connected(&company, "ana");
    let by_password = company.gateway.session("ana");
    let mut session = company.enters(&ana, "ana");
    until("the session ends", PATIENCE, || {
        let renewed = company.gateway.call(&session, "login", &json!({"user": "ana"}));
        if let Some(renewed) = renewed.body["session"].as_str() {
            renewed.clone_into(&mut session);
        }
        (!company.works(&session)).then_some(())
    });
    assert!(company.works(&by_password));
}

#[test]
fn a_required_second_factor_concerns_only_sessions_from_a_password() {
    let company = Company::start();
    let ana = connected(&company, "ana");
    company.operate(&["second-factor", "require"]);
    assert!(company.works(&company.enters(&ana, "ana")));
    let by_password = company.gateway.call(&company.gateway.session("ana"), "channels", &json!({}));
    assert_eq!(by_password.refusal(), (403, "second_factor_required"));
}

#[test]
fn a_password_is_dropped_or_replaced_only_by_somebody_who_knows_it() {
    let company = Company::start();
    let gateway = &company.gateway;
    let alone = gateway.call(&company.invite("rui"), "drop_password", &json!({"password": PASSWORD}));
    assert_eq!(alone.refusal().1, "no_sign_on");

    let ana = connected(&company, "ana");
    let by_password = gateway.session("ana");
    let session = company.enters(&ana, "ana");
    let replaced = gateway.call(&session, "password", &json!({"new": "outro bom segredo"}));
    assert_eq!(replaced.refusal().1, "password_required");
    for bearer in [&by_password, &session] {
        assert_eq!(gateway.call(bearer, "drop_password", &json!({})).refusal().1, "password_required");
    }
    gateway.call(&session, "drop_password", &json!({"password": PASSWORD})).ok();
    assert!(company.works(&session));
    assert!(!company.works(&by_password));
    assert_ne!(company.log_in("ana", None).status, 200);

    let company = company.restored();
    assert_ne!(company.log_in("ana", None).status, 200);
    company.enters(&ana, "ana");
}

#[test]
fn dropping_a_password_needs_the_code_of_its_second_factor() {
    let company = Company::start();
    let gateway = &company.gateway;
    let ana = connected(&company, "ana");
    let factor = enable(gateway, &gateway.session("ana"));
    let session = company.enters(&ana, "ana");
    let without_code = gateway.call(&session, "drop_password", &json!({"password": PASSWORD}));
    assert_eq!(without_code.refusal().1, "code_required");
    gateway.call(&session, "drop_password", &json!({"password": PASSWORD, "code": factor.recovery[0]})).ok();
    assert!(company.works(&gateway.token(&session, None)), "a new token needs no code any more");
}

#[test]
fn without_passwords_people_sign_on_and_an_operator_still_lets_somebody_in() {
    let company = Company::start();
    let ana = connected(&company, "ana");
    let rui = Person::named("rui");
    let by_password = company.register(&rui);
    let by_provider = company.enters(&ana, "ana");
    let off = json!({"off": true});
    assert_eq!(company.ask("password_rules", &off).refusal().1, "no_sign_on");
    connected(&company, CHIEF);
    assert_eq!(company.must("login_rules", &json!({}))["without_sign_on"], 1);
    company.must("password_rules", &off);

    for user in ["ana", "rui", "nova"] {
        assert_eq!(company.log_in(user, None).refusal().1, "passwords_off", "{user}");
    }
    assert!(!company.works(&by_password));
    assert!(company.works(&by_provider));
    company.gateway.call(&by_provider, "drop_password", &json!({})).ok();
    company.enters(&Person::named("nova"), "nova");
    company.refuses(&rui, "ask_administrator");
    company.connect(&rui, "rui");
    company.enters(&rui, "rui");

    company.log_in("ana", Some(&company.operate(&["invite", "ana"]))).ok();
    assert!(company.works(text(&company.log_in("ana", None).ok()["session"])));
    company.must("password_rules", &json!({"off": false}));
    company.log_in("rui", None).ok();
}
