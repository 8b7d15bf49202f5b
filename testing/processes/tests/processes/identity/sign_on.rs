//! Which account a single sign-on leads into.

use serde_json::json;

use super::company::{Company, entry_of};
use super::person::Person;
use crate::moving_in::export::Workspace;

#[test]
fn somebody_with_a_password_connects_their_account_and_the_directory_ends_it() {
    let company = Company::start();
    let ana = Person::named("ana");
    company.register(&ana);
    let entry = company.provision(&ana);
    company.refuses(&ana, "connect_first");

    company.connect_in_settings(&ana, "ana");
    assert!(company.list("refused_logins", "logins").is_empty());
    let session = company.enters(&ana, "ana");
    let token = company.gateway.token(&session, None);
    company.set_active(&entry, false).ok();
    assert!(!company.works(&session));
    assert!(!company.works(&token));
    company.refuses(&ana, "removed");

    // The name is all that Papo knows of an account without an address.
    company.invite("bia");
    company.refuses(&Person::named("bia"), "connect_first");
}

#[test]
fn a_link_for_a_new_password_does_not_split_an_account() {
    let company = Company::start();
    let ana = Person::named("ana").unverified();
    company.enters(&ana, "ana");
    company.invite("ana");
    let renamed = Person { subject: ana.subject, ..Person::named("reis") };
    company.refuses(&renamed, "connect_first");
    assert_eq!(company.refused_login(&renamed)["reason"], "disconnected");
    company.connect_in_settings(&renamed, "ana");
    company.enters(&renamed, "ana");
}

#[test]
fn a_waiting_account_is_claimed_by_a_verified_address_or_the_directorys_id() {
    let company = Company::start();
    let [ana, bia, mut eva] = ["ana", "bia", "eva"].map(Person::named);
    company.import(&Workspace::of(&["ana"]));
    company.provision(&bia);
    for person in [ana, bia] {
        company.refuses(&person.unverified(), "address_unverified");
        company.enters(&person, &person.login);
        company.refuses(&person.namesake(), "ask_administrator");
    }
    eva.external_id.clone_from(&eva.subject);
    company.provision(&eva);
    company.enters(&eva.unverified(), "eva");
}

#[test]
fn a_login_brings_a_changed_name_and_address_and_a_later_directory_finds_them() {
    let company = Company::start();
    let ana = Person::named("ana");
    let session = company.enters(&ana, "ana");
    company.gateway.call(&session, "profile", &json!({"display_name": "Aninha"})).ok();
    company.enters(&ana, "ana");
    assert_eq!(company.account("ana")["display_name"], "Aninha");

    let married = Person { subject: ana.subject, ..Person::named("reis") };
    company.enters(&married.unverified(), "ana");
    assert_eq!(company.account("ana")["email"], ana.address);
    company.enters(&married, "ana");
    let account = company.account("ana");
    assert_eq!(account["display_name"], married.full_name);
    assert_eq!(account["email"], married.address);
    assert_eq!(company.provision(&married), entry_of(&account));
}

#[test]
fn a_guest_does_not_become_a_member_by_erasing_their_address_or_their_account() {
    let company = Company::start();
    let [gil, hugo] = ["gil", "hugo"].map(Person::named);
    let erasing = company.invite("visita");
    company.give_address("visita", &gil);
    let deleting = company.enters(&hugo, "hugo");
    for (user, session, service) in [("visita", erasing, "email"), ("hugo", deleting, "forget")] {
        company.must("guest", &json!({"user": user}));
        company.gateway.call(&session, service, &json!({})).ok();
    }
    let assert_refused = |company: &Company| {
        company.refuses(&gil, "connect_first");
        company.refuses(&hugo, "ask_administrator");
    };
    assert_refused(&company);
    assert_refused(&company.restored());
}

#[test]
fn an_import_finds_those_who_are_here_and_lets_no_leaver_back_in() {
    let company = Company::start();
    let [ana, bia] = ["ana", "bia"].map(Person::named);
    let session = company.enters(&ana, "ana");
    company.register(&bia);
    company.must("deactivate", &json!({"user": "bia"}));
    let mut slack = Workspace::of(&["ana", "bia", "rui"]);
    slack.open("dms", "D1", &["ana", "rui"]);
    slack.say("D1", "rui", "particular");
    let report = company.import(&slack);
    assert!(report.lines().any(|it| it.contains("deactivated") && it.contains("bia")), "{report}");
    assert_eq!(company.active(), ["ana", "rui"]);
    assert_eq!(company.conversation(&session, "rui"), ["particular"]);
    assert!(company.sign_on(&bia).is_err());
}

#[test]
fn the_directorys_id_opens_no_history_that_has_another_address() {
    let company = Company::start();
    company.import(&Workspace::of(&["eva"]));
    let mut eva = Person::named("eva").unverified();
    eva.external_id.clone_from(&eva.subject);
    company.provision(&eva);
    let other = Person { address: "outra@example.org".to_owned(), ..eva.clone() };
    company.refuses(&other, "address_unverified");
    company.enters(&eva, "eva");
}

#[test]
fn a_user_name_that_is_an_address_lets_its_owner_claim_a_blank_account() {
    let company = Company::start();
    let ana = Person::named("ana");
    assert_eq!(company.scim("POST", "", &json!({"userName": ana.address})).status, 201);
    assert!(company.sign_on(&ana.unverified()).is_err());
    company.enters(&ana, "ana");
}

#[test]
fn a_waiting_account_is_not_claimed_while_an_older_one_may_be_theirs() {
    let company = Company::start();
    let max = Person::named("max");
    company.invite("max");
    company.provision(&max);
    company.refuses(&max, "connect_first");
    assert_eq!(company.refused_login(&max)["reason"], "same_name");
    company.admit(&max);
    company.refuses(&max.unverified(), "address_unverified");
    company.enters(&max, "max2");
}

#[test]
fn an_import_gives_no_history_to_the_second_owner_of_an_address() {
    let company = Company::start();
    let ana = Person::named("ana");
    company.register(&ana);
    company.must("deactivate", &json!({"user": "ana"}));
    let newcomer = company.invite("nova");
    company.give_address("nova", &ana);
    let mut slack = Workspace::of(&["ana", "rui"]);
    slack.open("dms", "D1", &["ana", "rui"]);
    slack.say("D1", "rui", "particular");
    company.import(&slack);
    assert!(company.conversation(&newcomer, "rui").is_empty());
    assert_eq!(company.active(), ["nova", "rui"]);
}

#[test]
fn a_guest_of_the_old_chat_stays_one_in_the_directorys_account() {
    let company = Company::start();
    let gil = Person::named("gil");
    company.provision(&gil);
    let mut slack = Workspace::of(&["ana", "gil"]);
    slack.person("gil")["is_restricted"] = true.into();
    company.import(&slack);
    company.enters(&gil, "gil");
    assert_eq!(company.guests(), ["gil"]);
}
