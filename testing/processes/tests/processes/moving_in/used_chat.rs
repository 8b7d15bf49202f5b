//! An import into a chat in which people talk already.

use papo_kit::PlainClient;
use serde_json::json;

use super::chat::{Chat, each, find};
use super::export::Workspace;
use crate::push;
use crate::push::service::PushService;

fn workspace() -> Workspace {
    let mut slack = Workspace::of(&["alima", "bia", "rsilva"]);
    slack.person("alima")["profile"]["real_name"] = "Outro Nome".into();
    slack.person("rsilva")["deleted"] = true.into();
    for (list, name) in
        [("groups", "aberto"), ("groups", "cofre"), ("channels", "velho"), ("channels", "obra")]
    {
        slack.open(list, name, &["bia", "alima"]);
        slack.say(name, "bia", &format!("{list} <@UALIMA>"));
    }
    slack.open("dms", "D1", &["alima", "bia"]);
    slack.open("dms", "D2", &["alima", "rsilva"]);
    slack.say("D1", "bia", "particular");
    slack.say("D2", "rsilva", "antiga");
    slack.say("geral", "alima", "pergunta");
    slack.reply("geral", "bia", "<@UALIMA> <!channel>", "pergunta");
    slack
}

#[test]
fn people_who_are_here_keep_their_accounts_and_counts_and_get_no_push() {
    let mut pushes = PushService::start();
    let chat = Chat::at(push::start(&pushes, 1, &["--push-delay=0s"]));
    let [ana, bia, rui, gil] = ["ana", "bia", "rui", "gil"].map(|name| chat.user(name));
    assert!(
        PlainClient::new(chat.cluster.port("broker-1")).settle("login", &json!({"user": "zeca"})).is_ok()
    );
    chat.operate("role ana admin");
    for channel in ["geral", "aberto", "cofre", "velho", "obra"] {
        bia.must("channel", &json!({"channel": channel, "private": channel == "cofre"}));
    }
    bia.at("velho", "archive");
    gil.at("obra", "join");
    ana.must("guest", &json!({"user": "gil"}));
    ana.at("geral", "join");
    ana.must("subscribe", &pushes.subscription("/ana"));
    bia.say("geral", "hoje");
    rui.must("message", &json!({"dst": "ana", "message": "antes"}));
    pushes.wait_for("/ana", "antes", 1);
    let state = || {
        let (people, calls) = (ana.people(), ana.get("activity", "messages"));
        let accounts = ["ana", "bia", "rui"].map(|name| find(&people, "user", name));
        json!([ana.unread(), bia.unread(), rui.unread(), calls, accounts])
    };
    let (before, mut slack) = (state(), workspace());
    assert_eq!(ana.unread().len(), 2);

    chat.refuses(slack.zip(), &[&chat.table("alima,ninguem")], "no account \"ninguem\"");
    chat.refuses(slack.zip(), &[&chat.table("alima,zeca")], "no password");
    let table = chat.table("alima@example.org,Ana\r\nURSILVA,rui\r\nsumiu,gil\r\n");
    chat.operate("retention 365 --yes");
    chat.unchanged_by(|| chat.import(slack.zip(), &["--check", &table]))
        .notes("Warnings", "8  messages that retention", "")
        .notes("Warnings", "2  history lands after newer messages in", "#geral, ana with rui")
        .notes("Warnings", "name nobody", "sumiu");
    chat.operate("retention off");
    chat.import(slack.zip(), &[&table])
        .adds(&[("people", 1), ("channels", 4), ("messages", 8)])
        .notes("Changed", "another name", "bia → bia-2")
        .notes("Warnings", "deactivated there", "rui");

    // The chat remembers the table, and lets no guest of the export into its own channel.
    slack.say("geral", "alima", "oi <@UBIA>");
    slack.person("hugo")["is_restricted"] = true.into();
    slack.open("channels", "geral", &["alima", "bia", "rsilva", "hugo"]);
    chat.import(slack.zip(), &[]).adds(&[("people", 1), ("messages", 1)]);
    assert!(!chat.claim("hugo").can_read("geral"));

    assert_eq!(state(), before);
    ana.sees("geral", &["hoje", "pergunta", "oi @bia-2"]);
    assert_eq!(each(&ana.messages("geral"), "user"), ["bia", "ana", "ana"]);
    ana.sees("@bia-2", &["particular"]);
    ana.sees("@rui", &["antes", "antiga"]);
    bia.sees("@ana", &[]);
    for (channel, is_public) in [("aberto", false), ("cofre", false), ("velho", true), ("obra", true)] {
        let second = format!("{channel}-2");
        bia.sees(channel, &[]);
        assert_eq!(
            [&ana, &bia, &gil].map(|user| user.can_read(&second)),
            [true, is_public, false],
            "{second}"
        );
    }
    rui.must("message", &json!({"dst": "ana", "message": "depois"}));
    pushes.wait_for("/ana", "depois", 1);
    assert_eq!(pushes.texts("/ana"), ["antes", "depois"]);
}
