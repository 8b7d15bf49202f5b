//! A directory undoes no decision, erases no history, and hands none to somebody else.

use serde_json::json;

use super::company::{Company, entry_of};
use super::person::Person;
use crate::moving_in::export::Workspace;

fn workspace() -> Workspace {
    let mut slack = Workspace::of(&["ana", "bia"]);
    slack.say("geral", "ana", "bom dia");
    slack.open("dms", "D1", &["ana", "bia"]);
    slack.say("D1", "ana", "particular");
    slack
}

#[test]
fn deleting_spares_unmanaged_accounts_and_the_history_of_adopted_ones() {
    let company = Company::start();
    company.import(&workspace());
    company.invite("rui");
    for account in company.list("accounts", "accounts") {
        assert_eq!(company.delete(&entry_of(&account)), 403, "{account}");
    }
    assert_eq!(company.active(), ["ana", "bia", "rui"]);

    let [ana, bia] = ["ana", "bia"].map(Person::named);
    for person in [&ana, &bia] {
        assert_eq!(company.delete(&company.provision(person)), 204);
    }
    assert_eq!(company.active(), ["rui"]);
    assert_eq!(company.must("messages", &json!({"channel": "geral"}))["messages"][0]["user"], "ana");
    company.provision(&ana);
    assert_eq!(company.conversation(&company.enters(&ana, "ana"), "bia"), ["particular"]);
}

#[test]
fn somebody_who_is_deleted_and_created_again_has_the_same_account() {
    let company = Company::start();
    let ana = Person::named("ana");
    let entry = company.provision(&ana);
    let mut session = company.enters(&ana, "ana");
    for is_reactivated_first in [false, true] {
        assert_eq!(company.delete(&entry), 204);
        if is_reactivated_first {
            company.must("reactivate", &json!({"user": "ana"}));
        }
        assert_eq!(company.provision(&ana), entry);
        assert!(!company.works(&session));
        session = company.enters(&ana, "ana");
    }
    company.set_active(&entry, false).ok();
    assert!(!company.works(&session));
}

#[test]
fn a_newcomer_with_a_leavers_address_gets_nothing_of_theirs() {
    let company = Company::start();
    let mut slack = workspace();
    slack.person("ana")["deleted"] = true.into();
    company.import(&slack);
    let newcomer = Person::named("ana").namesake();
    assert_eq!(company.post(&newcomer).status, 409);
    assert!(company.sign_on(&newcomer).is_err());
    company.must("email", &json!({"user": "ana"}));
    company.provision(&newcomer);
    assert!(company.conversation(&company.enters(&newcomer, "ana2"), "bia").is_empty());

    // A directory that finds the leaver by their `userName` replaces the entry.
    let bia = Person::named("bia");
    let entry = company.provision(&bia);
    company.set_active(&entry, false).ok();
    assert_eq!(company.scim("PUT", &entry, &bia.namesake().resource(true)).status, 409);
    assert_eq!(company.active(), ["ana2"]);
}

#[test]
fn an_account_with_an_unverified_address_is_adopted_once_an_administrator_confirms_it() {
    let company = Company::start();
    let eva = Person::named("eva").unverified();
    let token = company.gateway.token(&company.enters(&eva, "eva"), None);
    assert_eq!(company.post(&eva).status, 409);
    company.give_address("eva", &eva);
    company.set_active(&company.provision(&eva), false).ok();
    assert!(!company.works(&token));
}

#[test]
fn a_repeated_value_undoes_neither_a_deactivation_nor_an_end_date() {
    let company = Company::start();
    let people = ["ana", "gil"].map(Person::named);
    let entries = people.each_ref().map(|person| company.provision(person));
    for person in &people {
        company.enters(person, &person.login);
    }
    company.must("deactivate", &json!({"user": "ana"}));
    company.expire("gil");
    for (person, entry) in people.iter().zip(&entries) {
        let mut resource = person.resource(true);
        resource["displayName"] = "Outro Nome".into();
        company.scim("PUT", entry, &resource).ok();
        company.set_active(entry, true).ok();
        company.refuses(person, "removed");

        company.set_active(entry, false).ok();
        company.set_active(entry, true).ok();
    }
    assert_eq!(company.active(), ["ana"], "a changed value acts, but not against an end date");
}

#[test]
fn an_update_points_a_waiting_or_deactivated_history_at_nobody_else() {
    let company = Company::start();
    company.import(&workspace());
    company.must("deactivate", &json!({"user": "bia"}));
    let [ana, bia] = ["ana", "bia"].map(|user| entry_of(&company.account(user)));
    for (entry, path) in [(&ana, "emails.value"), (&bia, "emails.value"), (&bia, "externalId")] {
        let change = json!({"Operations": [{"op": "replace", "path": path, "value": "outra@example.org"}]});
        assert_eq!(company.scim("PATCH", entry, &change).status, 409, "{path} of {entry}");
    }

    let mut person = Person::named("ana");
    company.provision(&person);
    person.address = "reis@example.org".to_owned();
    company.scim("PUT", &ana, &person.resource(true)).ok();
    company.enters(&person, "ana");
}

#[test]
fn somebody_who_leaves_before_their_first_login_stays_out() {
    let company = Company::start();
    let [ana, bia] = ["ana", "bia"].map(Person::named);
    assert_eq!(company.delete(&company.provision(&ana)), 204);
    company.refuses(&ana, "ask_administrator");
    company.import(&Workspace::of(&["ana"]));
    company.refuses(&ana, "ask_administrator");

    let entry = company.provision(&bia);
    company.set_active(&entry, false).ok();
    assert_eq!(company.scim("PUT", &entry, &bia.namesake().resource(true)).status, 409);
    assert!(company.sign_on(&bia).is_err());
}
