//! The requests for groups, as the guides of Okta and Entra have them.

use serde_json::{Value, json};

use super::{Company, assert_error, replace, text};

const GROUP: &str = "urn:ietf:params:scim:schemas:core:2.0:Group";

impl Company {
    /// Creates the group, and ties it to Ana's private channel. Returns its path.
    fn create_tied(&self, group: &Value) -> String {
        let created = self.send("POST /Groups", group);
        assert_eq!((created.status, &created.body["members"]), (201, &json!([])), "{}", created.body);
        self.call("channel", &json!({ "channel": "cofre", "private": true }));
        self.call("tie", &json!({ "channel": "cofre", "source": "scim", "group": group["displayName"] }));
        format!("/Groups/{}", text(&created.body["id"]))
    }

    /// Returns who is in the channel afterwards, besides Ana.
    #[track_caller]
    fn patch_group(&self, path: &str, operations: &Value) -> Value {
        let body =
            json!({ "schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": operations });
        let answer = self.send(&format!("PATCH {path}"), &body);
        assert_eq!(answer.status, 204, "{}", answer.body);
        self.readers()
    }

    fn readers(&self) -> Value {
        self.call("about", &json!({ "channel": "cofre" }))["users"].as_array().expect("a list")[1..].into()
    }
}

#[test]
fn okta_pushes_a_group_renames_it_and_replaces_its_members() {
    let company = Company::start();
    let [bia, caio] = ["bia", "caio"].map(|user| company.create(&json!({ "userName": user }))["id"].take());
    let sent = json!({ "schemas": [GROUP], "displayName": "Test SCIMv2", "members": [] });
    let path = company.create_tied(&sent);
    assert_error(
        &company.send("POST /Groups", &json!({ "displayName": "test scimv2" })),
        409,
        Some("uniqueness"),
    );
    let found = company.get("/Groups?filter=displayName eq \"Test SCIMv2\"&startIndex=1&count=100").ok();
    let id = &found["Resources"][0]["id"];
    assert_eq!((&found["totalResults"], format!("/Groups/{}", text(id))), (&json!(1), path.clone()));

    let member = |id: &Value| json!({ "value": id, "display": "test.user@okta.local" });
    let added = json!([{ "op": "add", "path": "members", "value": [member(&bia)] }]);
    assert_eq!(company.patch_group(&path, &added), json!(["bia"]));
    let renamed = json!([{ "op": "replace", "value": { "id": id, "displayName": "Test SCIMv20" } }]);
    assert_eq!(company.patch_group(&path, &renamed), json!(["bia"]));
    assert_eq!(company.call("ties", &json!({ "channel": "cofre" }))["ties"][0]["group"], "Test SCIMv20");
    let swapped = json!([
        { "op": "remove", "path": format!("members[value eq {bia}]") }, { "op": "add", "path": "members", "value": [member(&caio)] },
    ]);
    assert_eq!(company.patch_group(&path, &swapped), json!(["caio"]));
    let replaced =
        json!([{ "op": "replace", "path": "members", "value": [member(&bia), member(&json!("0-0-0"))] }]);
    assert_eq!(company.patch_group(&path, &replaced), json!(["bia"]));

    // A long list, most of whose ids are nobody's.
    let members: Vec<_> =
        (0..1500).map(|number| member(&json!(format!("1-{number}-0")))).chain([member(&caio)]).collect();
    let put = company.send(
        &format!("PUT {path}"),
        &json!({ "schemas": [GROUP], "id": id, "displayName": "SRE", "members": members }),
    );
    assert_eq!((&put.ok()["members"][0]["value"], company.readers()), (&caio, json!(["caio"])));
    assert_eq!(company.send(&format!("DELETE {path}"), &Value::Null).status, 204);
    assert_eq!(company.readers(), json!([]));
    assert_error(&company.get(&path), 404, None);
}

#[test]
fn entra_patches_members_by_value_and_deletes_people_without_telling_their_groups() {
    let company = Company::start();
    let users = ["bia", "caio"].map(|user| company.create(&json!({ "userName": user })));
    let [bia, caio] = users.each_ref().map(|user| json!({ "$ref": null, "value": user["id"] }));
    let path = company.create_tied(&json!({
        "schemas": [GROUP, "http://schemas.microsoft.com/2006/11/ResourceManagement/ADSCIM/2.0/Group"],
        "externalId": "8aa1a0c0-c4c3-4bc0-b4a5-2ef676900159", "displayName": "displayName", "meta": { "resourceType": "Group" },
    }));
    let change = |op, members| json!([{ "op": op, "path": "members", "value": members }]);
    assert_eq!(company.patch_group(&path, &change("Add", json!([bia, caio]))), json!(["bia", "caio"]));
    assert_eq!(company.patch_group(&path, &json!([replace("displayName", "SRE")])), json!(["bia", "caio"]));
    let group = company.get(&format!("{path}?excludedAttributes=members")).ok();
    assert_eq!(
        (&group["members"], &group["externalId"]),
        (&Value::Null, &json!("8aa1a0c0-c4c3-4bc0-b4a5-2ef676900159"))
    );
    let found = |filter: &str| {
        company.get(&format!("/Groups?excludedAttributes=members&filter={filter}")).ok()["Resources"].take()
    };
    assert_eq!(
        [found("displayName eq \"sre\""), found("displayName eq \"displayName\"")],
        [json!([group]), json!([])]
    );
    assert_eq!(company.patch_group(&path, &change("Remove", json!([bia]))), json!(["caio"]));
    let has = |member: &Value| {
        found(&format!("id eq {} and members eq {}", group["id"], member["value"])) != json!([])
    };
    assert_eq!([has(&bia), has(&caio)], [false, true]);
    let all = company.send("POST /.search", &json!({ "startIndex": 3, "count": 2 })).ok();
    let last = json!([all["totalResults"], all["Resources"][0]["userName"], all["Resources"][1]["id"]]);
    assert_eq!(last, json!([4, "caio", group["id"]]), "the groups follow the users");

    company.call("message", &json!({ "dst": "caio", "message": "This keeps the account." }));
    assert_eq!(company.delete(&users[1]).status, 204);
    assert_eq!((company.readers(), company.get(&path).ok()["members"].take()), (json!([]), json!([])));
}
