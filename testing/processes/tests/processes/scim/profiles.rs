//! The title, the department and the telephone numbers of a user.

use serde_json::json;

use super::{Company, ENTERPRISE, replace};
use crate::conversations::wait_until_erased;

#[test]
fn a_directory_fills_a_profile_reads_it_back_and_erases_it() {
    let company = Company::start();
    let mut sent = json!({
        "userName": "bia", "title": "Engenheira", ENTERPRISE: { "department": "Redes", "costCenter": "7" },
        "phoneNumbers": [{ "type": "home", "value": "5555-0001" }, { "type": "mobile", "value": "\u{202a}5555-0002\u{202c}" }],
    });
    let user = company.create(&sent);
    let profile = || company.account(&user)["profile"].take();
    assert_eq!(profile(), json!({ "title": "Engenheira", "department": "Redes", "phone": "5555-0002" }));
    assert_eq!(
        json!([user["phoneNumbers"], user[ENTERPRISE]]),
        json!([sent["phoneNumbers"], { "department": "Redes" }])
    );

    company.call("profile_field", &json!({ "user": "bia", "field": "title", "value": "SRE" }));
    sent[ENTERPRISE].take();
    company.on("PUT", &user, &sent).ok();
    assert_eq!(profile(), json!({ "title": "SRE", "phone": "5555-0002" }), "it has only repeated the title");
    let operations = [
        json!({ "op": "Add", "path": "phoneNumbers[type eq \"work\"].value", "value": "5555-0003" }),
        replace(&format!("{ENTERPRISE}:department"), "Compras"),
        json!({ "op": "Remove", "path": "title" }),
    ];
    assert_eq!(company.patch(&user, &operations).ok()["phoneNumbers"][2]["value"], "5555-0003");
    assert_eq!(profile(), json!({ "department": "Compras", "phone": "5555-0003" }));
    assert_eq!(company.delete(&user).status, 204);
    wait_until_erased(&company.cluster, &["Compras", "5555-000"]);
}
