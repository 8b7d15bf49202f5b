//! Single sign-on and SCIM on the disks of 0.3.0, before and after the upgrade is finished.

use super::company::Company;
use super::person::Person;
use crate::releases::{Release, assert_oldest_served_version, finish_upgrade};

#[test]
fn both_work_before_and_after_the_finish() {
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
    assert_oldest_served_version(&company.cluster);

    finish_upgrade(&company.cluster);
    company.enters(&rui, "rui");
    company.scim("PUT", &entry, &ivo.resource(true)).ok();
    company.refuses(&ivo, "removed");
    company.set_active(&doubled, false).ok();
    company.refuses(&eva, "removed");
}
