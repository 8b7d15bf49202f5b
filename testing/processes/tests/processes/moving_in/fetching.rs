//! What an export only links to.

use serde_json::json;

use super::chat::{Chat, each, find};
use super::export::{LINK_SECRET, Workspace, linked, reaction};
use super::stand_in::{StandIn, TOKEN};
use crate::conversations::wait_until_erased;
use crate::deleting::telling;
use crate::files::PICTURE;

fn workspace(elsewhere: &StandIn) -> Workspace {
    let mut slack = Workspace::of(&["ana", "bia"]);
    for name in ["ana", "bia"] {
        let link = format!("https://avatars.slack-edge.com/{name}.gif");
        slack.person(name)["profile"] =
            json!({"is_custom_image": true, "image_original": link, "image_192": link});
    }
    slack.open("dms", "D1", &["ana"]);
    slack.open("channels", "velho", &["ana"])["is_archived"] = true.into();
    for (place, name) in
        [("D1", "planta.txt"), ("velho", "ata.txt"), ("geral", "cedo.txt"), ("geral", "tarde.txt")]
    {
        slack.say(place, "ana", name)["files"] = json!([linked(name)]);
    }
    let mut foreign = linked("fora.txt");
    foreign["url_private"] = format!("{}/fora.txt", elsewhere.url).into();
    slack.say("geral", "bia", "perdidos")["files"] =
        json!([linked("revoked.txt"), foreign, {"id": "F0", "mode": "tombstone"}]);
    let pasted = format!("veja <{}>", linked("colado.txt")["url_private"].as_str().expect("a link"));
    slack.say("geral", "bia", &pasted)["reactions"] = json!([reaction("papagaio", &["ana"])]);
    slack
}

#[test]
fn a_later_run_with_a_token_fetches_files_pictures_and_emoji_once() {
    let (chat, elsewhere) = (Chat::start(), StandIn::start());
    let mut slack = workspace(&elsewhere);
    slack.say("geral", "ana", "engano")["files"] = json!([linked("engano.txt")]);
    let export = slack.zip();
    chat.import(&export, &[]).adds(&[("messages", 7), ("files", 0)]).notes("Left out", "token", "planta.txt");
    chat.unchanged_by(|| chat.import_with_token(&export, &["--no-files"]));
    assert_eq!(chat.slack.take_requests(), ["usergroups.list"]);
    chat.unchanged_by(|| chat.import_with_token(&export, &["--check"]));
    assert_eq!(chat.slack.take_requests(), ["emoji.list", "usergroups.list"]);
    let [ana, bia] = ["ana", "bia"].map(|name| chat.claim(name));
    ana.sees("@ana", &["planta.txt\n\n📎 planta.txt"]);
    let delete = |text| ana.must("delete", &json!({"target": ana.message("geral", text)["index"]}));
    delete("cedo");

    chat.import_with_token(&export, &[])
        .adds(&[("messages", 0), ("files", 4), ("profile pictures", 2), ("custom emoji", 2)])
        .notes("Left out", "files", "revoked.txt")
        .notes("Left out", "files", "fora.txt");
    assert_eq!(elsewhere.take_requests(), [""; 0]);
    assert_eq!(telling(chat.cluster.folder(), &[TOKEN, LINK_SECRET, "Sign in"]), [""; 0]);
    assert_eq!(bia.download(&ana.message("@ana", "planta")["files"][0]["id"]), None);
    assert_eq!(bia.message("geral", "veja")["reactions"], json!({":papagaio:": ["ana"]}));

    chat.operate("role ana admin");
    delete("tarde");
    let mistake = ana.message("geral", "engano");
    let found = ana.must("search", &json!({"query": "engano has:file"}));
    assert_eq!(found["messages"][0]["index"], mistake["index"]);
    ana.must("detach", &json!({"target": mistake["index"], "file": mistake["files"][0]["id"]}));
    ana.must(
        "remove_emoji",
        &json!({"file": find(&ana.get("custom_emoji", "emoji"), "name", "louro")["file"]}),
    );
    ana.must("avatar", &json!({}));
    wait_until_erased(&chat.cluster, &["cedo.txt", "tarde.txt"]);
    let the_rest_stays = |chat: &Chat| {
        chat.slack.take_requests();
        chat.unchanged_by(|| chat.import_with_token(&export, &[]));
        assert_eq!(
            chat.slack.take_requests(),
            ["emoji.list", "revoked.txt", "revoked.txt", "usergroups.list"]
        );
        let ana = chat.user("ana");
        for (place, name) in [("@ana", "planta.txt"), ("velho", "ata.txt")] {
            assert_eq!(ana.download(&ana.message(place, name)["files"][0]["id"]), Some(name.into()));
        }
        let (emoji, people) = (ana.get("custom_emoji", "emoji"), ana.people());
        assert_eq!((each(&emoji, "name"), each(&people, "avatar").len()), (vec!["papagaio"], 1));
        for picture in [&emoji[0]["file"], &find(&people, "user", "bia")["avatar"]] {
            assert_eq!(ana.download(picture), Some(PICTURE.into()));
        }
    };
    the_rest_stays(&chat);
    the_rest_stays(&chat.restored());
}
