//! Single sign-on and SCIM before and after the upgrade from 0.3.0 is finished.

use super::company::Company;
use super::person::Person;
use crate::releases::{Release, cluster_versions, finish_upgrade};

#[test]
fn both_work_during_the_upgrade_and_its_finish_catches_up_with_doubled_accounts() {
    let company = Company::at(Release("2a59ace").start().cluster);
    let [eva, ivo, lia, rui] = ["eva", "ivo", "lia", "rui"].map(Person::named);
    company.enters(&rui, "rui");
    let entry = company.provision(&ivo);
    company.enters(&ivo, "ivo");
    company.set_active(&entry, false).ok();
    company.refuses(&ivo, "removed");
    company.set_active(&entry, true).ok();
    company.enters(&ivo, "ivo");
    company.operate(&["deactivate", "ivo"]);
    assert_eq!(company.delete(&company.provision(&lia)), 204);

    company.invite("evinha");
    company.enters(&eva, "eva");
    company.give_address("evinha", &eva);
    let doubled = company.provision(&eva);
    assert_eq!(cluster_versions(&company.cluster), [3; 3]);

    finish_upgrade(&company.cluster);
    company.enters(&rui, "rui");
    company.scim("PUT", &entry, &ivo.resource(true)).ok();
    company.refuses(&ivo, "removed");
    company.set_active(&doubled, false).ok();
    company.refuses(&eva, "removed");
}
