//! People who have two accounts already.

use serde_json::json;

use super::company::{CHIEF, Company};
use super::person::Person;

#[test]
fn a_deactivation_reaches_a_twin_only_if_it_is_confirmed() {
    let company = Company::start();
    for name in ["ana", "bia", "eva", "rui"] {
        company.invite(name);
        let second = format!("{name}2");
        company.enters(&Person::named(&second), &second);
    }
    company.give_address("ana", &Person::named("ana2"));
    company.must("twin", &json!({"user": "bia", "other": "bia2", "same": true}));
    company.give_address("eva", &Person::named("eva2"));
    company.must("twin", &json!({"user": "eva", "other": "eva2", "same": false}));

    let company = company.restored();
    let doubles = company.list("doubles", "doubles");
    let mut pairs: Vec<_> =
        doubles.iter().map(|it| json!([it["user"], it["other"], it["confirmed"]])).collect();
    pairs.sort_by_key(ToString::to_string);
    assert_eq!(json!(pairs), json!([["ana", "ana2", true], ["bia", "bia2", true], ["rui", "rui2", false]]));
    for user in ["ana", "bia2", "eva", "rui"] {
        company.must("deactivate", &json!({"user": user}));
    }
    assert_eq!(company.active(), ["eva2", "rui2"]);
}

#[test]
fn the_account_that_is_kept_gets_the_sign_on_and_ends_when_the_directory_says_so() {
    let company = Company::start();
    let ana = Person::named("ana");
    company.invite("aninha");
    let entry = company.provision(&ana);
    let given_up = company.enters(&ana, "ana");
    company.gateway.call(&given_up, "message", &json!({"dst": CHIEF, "message": "fica"})).ok();

    company.must("keep_account", &json!({"user": "aninha", "other": "ana"}));
    assert!(!company.works(&given_up));
    let kept = company.enters(&ana, "aninha");
    assert_eq!(company.conversation(&company.token, "ana"), ["fica"]);
    assert_eq!(company.audited("keep_account"), json!([[CHIEF, "aninha"]]));

    assert_eq!(company.scim("PUT", &entry, &ana.resource(true)).ok()["active"], true);
    assert_eq!(company.active(), ["aninha"]);
    company.set_active(&entry, false).ok();
    assert!(!company.works(&kept));
    company.set_active(&entry, true).ok();
    assert_eq!(company.active(), ["aninha"]);
}

#[test]
fn what_was_decided_about_one_account_reaches_the_other() {
    let company = Company::start();
    company.invite("aninha");
    company.set_active(&company.provision(&Person::named("ana")), false).ok();
    company.must("twin", &json!({"user": "aninha", "other": "ana", "same": true}));
    assert!(company.active().is_empty());

    company.invite("visita");
    company.must("guest", &json!({"user": "visita"}));
    company.enters(&Person::named("gil"), "gil");
    company.must("keep_account", &json!({"user": "gil", "other": "visita"}));
    assert_eq!(company.guests(), ["gil"]);
}

#[test]
fn taking_over_a_colleagues_address_makes_no_twins() {
    let company = Company::start();
    let [ana, rui] = ["ana", "rui"].map(Person::named);
    company.register(&ana);
    company.enters(&rui, "rui");
    company.enters(&Person { address: ana.address, ..rui }, "rui");
    company.must("deactivate", &json!({"user": "ana"}));
    assert_eq!(company.active(), ["rui"]);
}
