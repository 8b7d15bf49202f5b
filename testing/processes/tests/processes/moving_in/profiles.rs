//! Titles, telephone numbers and time zones.

use serde_json::json;

use super::chat::{Chat, find};
use super::export::Workspace;

#[test]
fn profiles_and_time_zones_arrive_once() {
    let (chat, mut slack) = (Chat::start(), Workspace::of(&["ana", "bia"]));
    let person = slack.person("bia");
    (person["profile"]["title"], person["profile"]["phone"]) = ("SRE".into(), "+55 11 5555-0100".into());
    person["tz"] = "Asia/Tokyo".into();
    slack.person("ana")["tz"] = "Mars/Olympus".into();
    let export = slack.zip();
    chat.import(&export, &[]).notes("Left out", "time zones", "Mars/Olympus");
    let [ana, bia] = ["ana", "bia"].map(|name| chat.claim(name));
    assert_eq!(
        find(&ana.people(), "user", "bia")["profile"],
        json!({"title": "SRE", "phone": "+55 11 5555-0100"})
    );
    assert_eq!(ana.must("describe", &json!({"users": ["bia"]}))["people"][0]["time_zone"], "Asia/Tokyo");
    bia.must("profile_field", &json!({"field": "phone"}));
    bia.must("time_zone", &json!({}));
    chat.unchanged_by(|| chat.import(&export, &[]));
}
