//! Links between imported messages.

use serde_json::{Value, json};

use super::chat::{Chat, each};
use super::export::Workspace;

const PAGE: &str = "https://a-long-name-for-the-page.chat.example/papo";
const ARCHIVES: &str = "https://casa.slack.com/archives";

fn permalink(conversation: &str, message: &Value) -> String {
    format!("{ARCHIVES}/{conversation}/p{}", message["ts"].as_str().expect("a time").replace('.', ""))
}

#[test]
fn links_lead_to_the_imported_messages_or_are_reported() {
    let mut slack = Workspace::of(&["ana", "bia"]);
    slack.open("groups", "cofre", &["ana"]);
    let mut later = slack.clone();
    slack.say("geral", "ana", "índice");
    let root = permalink("CCOFRE", slack.say("cofre", "ana", "raiz"));
    let reply = permalink("CCOFRE", slack.reply("cofre", "ana", "resposta", "raiz"));
    let by_name = root.replace("CCOFRE", "cofre");
    slack.message("índice")["text"] =
        format!("índice <{root}>. <{reply}?thread_ts=1.2&amp;cid=CCOFRE|aqui> *<{by_name}>*").into();
    slack.say("geral", "ana", &format!("canal <{ARCHIVES}/CGERAL>"));
    let staying = format!("ficam `{root}` {ARCHIVES}/CCOFRE {}", root.replace("CCOFRE", "CGERAL"));
    slack.say("geral", "ana", &staying);
    let full = format!("{:a<8192}", format!("cheia {root} "));
    slack.say("geral", "ana", &full);

    let chat = Chat::start();
    chat.import(slack.zip(), &["--check"]).notes("Changed", "now lead to", "http://127.0.0.1:");
    chat.import(slack.zip(), &["--page-url", PAGE])
        .notes("Changed", "4  links", PAGE)
        .notes("Warnings", "still lead to Slack", "private")
        .notes("Warnings", "still lead to Slack", "neither in the export nor here")
        .notes("Warnings", "still lead to Slack", "no room");
    chat.unchanged_by(|| chat.import(slack.zip(), &[]));
    let newer = later.say("geral", "bia", &format!("depois <{reply}>"));
    newer["ts"] = "1600000000.000000".into();
    let report = chat.import(later.zip(), &["--page-url", PAGE]);
    assert!(!report.0.contains("Warnings"), "{}", report.0);

    let ana = chat.claim("ana");
    let [root, reply] = ["raiz", "resposta"].map(|text| {
        let found = ana.must("search", &json!({"query": text}));
        let message = ana.must("lookup", &json!({"targets": [found["messages"][0]["index"]]}));
        format!("{PAGE}/#/m/{}", each(&message["messages"], "link")[0])
    });
    let index = format!("índice {root}. [aqui]({reply}) **{root}**");
    ana.sees(
        "geral",
        &[&index, &format!("canal {PAGE}/#/c/geral"), &staying, &full, &format!("depois {reply}")],
    );
}
