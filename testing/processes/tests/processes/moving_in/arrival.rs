//! The first import into an empty chat.

use std::fs::{self, File};

use papo_kit::PlainClient;
use papo_protocol::operation::SingleSignOn;
use papo_service::keys;
use papo_transport::ZmqContext;
use serde_json::{Value, json};

use super::chat::{Chat, Report, User, each, find};
use super::export::{Workspace, reaction, zip};

fn workspace() -> Workspace {
    let mut slack = Workspace::of(&["ana", "bia", "caio", "dora"]);
    slack.person("ana")["profile"]["real_name"] = "Ana Lima".into();
    for (name, flag) in
        [("ana", "is_admin"), ("dora", "deleted"), ("gil", "is_restricted"), ("robo", "is_bot")]
    {
        slack.person(name)[flag] = true.into();
    }
    slack.person("ze:ca")["deleted"] = true.into();
    slack.open("channels", "reunião", &["ana", "gil"])["topic"] = json!({"value": "Às dez"});
    slack.open("channels", "velho", &["dora"])["is_archived"] = true.into();
    slack.open("channels", "fechado", &["ana"])["is_private"] = true.into();
    slack.open("groups", "cofre", &["ana", "bia"])["creator"] = "UCAIO".into();
    slack.open("groups", "vazio", &[])["creator"] = "UCAIO".into();
    slack.open("dms", "D1", &["ana", "bia"]);
    slack.open("dms", "D2", &["ana"]);
    slack.open("mpims", "mpdm-1", &["ana", "bia", "dora"]);

    let root = slack.say("geral", "ana", "raiz");
    root["reactions"] =
        json!([reaction("thinking_face", &["bia", "dora"]), reaction("clap::skin-tone-2", &["ana"])]);
    root["pinned_to"] = json!(["CGERAL"]);
    slack.reply("geral", "dora", "resposta", "raiz");
    slack.reply("geral", "bia", "para todos", "raiz")["subtype"] = "thread_broadcast".into();
    slack.say("geral", "bia", "sem raiz")["thread_ts"] = "1500000000.000000".into();
    slack.say("geral", "bia", "<@UANA> *veja* <#CVELHO> e <https://example.org/?a&amp;b|isto>");
    slack.say("geral", "robo", "")["attachments"] = json!([{"text": "falhou", "color": "ff0000"}]);
    slack.say("geral", "fora", "de fora\u{7}");
    slack.say("geral", "caio", "<@UCAIO> has joined the channel")["subtype"] = "channel_join".into();
    slack.say("geral", "caio", "sem hora")["ts"].take();
    slack.say("velho", "dora", &"palavra ".repeat(2500));
    let files = (0..21).map(|number| slack.packed(&format!("{number}.txt"))).collect();
    slack.say("reunião", "gil", "anexos")["files"] = files;
    for (place, author) in [
        ("cofre", "caio"),
        ("vazio", "caio"),
        ("fechado", "ana"),
        ("D1", "bia"),
        ("D2", "ana"),
        ("mpdm-1", "dora"),
    ] {
        slack.say(place, author, &format!("segredo {place}"));
    }
    slack
}

#[test]
fn a_workspace_arrives_and_its_people_read_what_they_could_read_there() {
    let (mut chat, slack) = (Chat::start(), workspace());
    let export = slack.zip();
    bad_archives_are_refused(&chat, &slack);
    let check = chat.unchanged_by(|| chat.import(&export, &["--check"]));
    let report = chat.import(&export, &[]);
    report
        .adds(&[("people", 7), ("unlisted authors", 1), ("channels", 6), ("private conversations", 3)])
        .adds(&[("messages", 15), ("replies", 3), ("reactions", 3), ("pins", 1), ("files", 21)])
        .notes("Changed", "administrators", "ana")
        .notes("Changed", "another name", "ze:ca")
        .notes("Changed", "split", "#velho")
        .notes("Changed", "start of their thread", "#geral")
        .notes("Left out", "notices", "")
        .notes("Left out", "time", "geral");
    assert_eq!(check.findings(), report.findings());
    other_packings_add_nothing(&chat, &slack);

    let [ana, bia, caio, gil] = people_get_their_accounts(&chat);
    assert!(ana.who_is("admin").is_empty());
    assert_eq!(find(&ana.people(), "user", "ana")["display_name"], "Ana Lima");
    messages_read_as_they_did(&ana);
    ana.finds("segredo", &["segredo mpdm-1", "segredo D2", "segredo D1", "segredo fechado", "segredo cofre"]);
    bia.finds("segredo", &["segredo mpdm-1", "segredo D1", "segredo cofre"]);
    bia.sees("@ana", &["segredo D1"]);
    assert_eq!(find(&bia.get("directory", "channels"), "channel", "grupo-")["group"], true);
    for stranger in [&caio, &gil, &chat.user("nova")] {
        stranger.finds("segredo", &[]);
        assert!(["cofre", "vazio", "fechado"].iter().all(|channel| !stranger.can_read(channel)));
    }
    assert!(gil.can_read("reunião") && !gil.can_read("geral"));
    assert!([ana, bia, caio, gil].iter().all(|user| user.unread().is_empty()));

    chat.cluster.process("servidor-1").kill9();
    let alone = chat.import(&export, &["--check", "--timeout=1s"]).0;
    assert!(alone.starts_with(report.findings()) && alone.contains("No chat could be read"), "{alone}");
}

fn bad_archives_are_refused(chat: &Chat, slack: &Workspace) {
    let cut = slack.zip();
    cut.as_file().set_len(fs::metadata(&cut).expect("it is there").len() / 2).expect("it is ours");
    chat.refuses(cut, &[], "damaged");
    chat.refuses(zip([("photo.txt", "no chat")]), &[], "Slack");
    chat.refuses(
        zip(slack.entries().chain([("../outside.json".into(), "[]".into())])),
        &[],
        "../outside.json",
    );
    chat.refuses(slack.zip(), &["--max-size=10KiB"], "--max-size");
    let (export, keys) = (slack.zip(), chat.cluster.reach().keys.with_file_name(keys::CLIENTS));
    let as_client = chat.unchanged_by(|| chat.importer(&export, &[]).env("PAPO_KEYS", keys).output());
    assert!(!as_client.expect("it runs").status.success());
}

fn other_packings_add_nothing(chat: &Chat, slack: &Workspace) {
    let folder = chat.cluster.folder().join("unpacked");
    slack.unpack(&folder);
    let wrapped = zip(slack.entries().map(|(name, bytes)| (format!("Our export/{name}"), bytes)));
    let piped =
        || Report::of(chat.importer("-", &[]).stdin(File::open(&wrapped).expect("it is there")).output());
    for Report(report) in chat.unchanged_by(|| [chat.import(folder, &[]), piped()]) {
        assert!(report.contains("messages: 0 new, 15 there already"), "{report}");
    }
}

fn people_get_their_accounts(chat: &Chat) -> [User<'_>; 4] {
    let mut old_client = PlainClient::new(chat.cluster.port("broker-1"));
    let listed: Value = serde_json::from_str(&chat.operate("people --json")).expect("JSON");
    let names = each(&listed["people"], "name");
    assert_eq!(names.len(), 8);
    for name in names {
        assert!((400..500).contains(&chat.log_in(name, None).status), "{name}");
        assert!(!old_client.settle("login", &json!({"user": name})).is_ok(), "{name}");
    }

    let keys = keys::read(&chat.cluster.reach().keys.with_file_name(keys::GATEWAYS)).expect("keys");
    let context = ZmqContext::with_keys(keys).expect("libzmq has CURVE");
    let mut gateway = PlainClient::with(&context, chat.cluster.port("broker-1"));
    let [bia, second, dora] = [("s1", "bia"), ("s2", "bia"), ("s3", "dora")].map(|(subject, name)| {
        let (issuer, email) = ("https://login.example.org", format!("{name}@example.org"));
        let identity = SingleSignOn::identity_of(issuer, subject);
        gateway.settle("sso_email", &json!({"user": subject, "identity": identity, "email": email}));
        let login = json!({"user": subject, "issuer": issuer, "subject": subject, "session_seconds": 600});
        gateway.settle("sso_login", &login).data
    });
    assert!(
        bia["user"] == "bia" && second["user"] != "bia" && dora["user"] != "dora",
        "{bia} {second} {dora}"
    );

    let printed = chat.operate("invite --all");
    let mut rows: Vec<Vec<_>> = printed.lines().skip(1).map(|row| row.split(',').collect()).collect();
    rows.sort();
    assert_eq!(rows.iter().map(|row| row[0]).collect::<Vec<_>>(), ["ana", "caio", "gil"], "{printed}");
    assert_ne!(chat.log_in("ana", rows[1].last().copied()).status, 200);
    let [ana, caio, gil] = [0, 1, 2].map(|at| chat.log_in(rows[at][0], rows[at].last().copied()).ok());
    [ana, bia, caio, gil].map(|login| chat.session(&login))
}

fn messages_read_as_they_did(ana: &User<'_>) {
    let geral = ana.messages("geral");
    let formatted = "@ana **veja** #velho e [isto](https://example.org/?a&b)";
    ana.sees("geral", &["raiz", "para todos", "sem raiz", formatted, "falhou", "de fora"]);
    let root = &geral[0];
    assert!(root["pinned_by"].is_null(), "the author may not have pinned it: {root}");
    assert!(
        each(&geral, "timestamp")[0].starts_with("2020-01-01T00:00:01") && root["pinned"] == true,
        "{root}"
    );
    assert_eq!(root["reactions"], json!({"🤔": ["bia", "dora"], "👏🏻": ["ana"]}));
    let thread = ana.must("messages", &json!({"channel": "geral", "thread": root["index"]}));
    assert!(each(&thread["messages"], "message").ends_with(&["resposta", "para todos"]), "{thread}");
    assert_eq!(
        json!([geral[3]["mentions"], geral[4]["color"], geral[4]["bot"]]),
        json!([["ana"], "#ff0000", true])
    );
    let authors = each(&geral, "user");
    assert_eq!(authors[..5], ["ana", "bia", "bia", "bia", "robo"]);
    assert!(["guest", "removed"].iter().all(|what| ana.who_is(what).iter().any(|it| it == authors[5])));

    assert_eq!(each(&ana.messages("velho"), "message").join(" ").matches("palavra").count(), 2500);
    assert_eq!(ana.at("velho", "about")["archived"], true);
    assert_eq!(ana.at("reunião", "about")["subject"], "Às dez");
    let parts = ana.messages("reunião");
    assert_eq!(each(&parts[0]["files"], "name").len(), 20);
    assert_eq!(ana.download(&parts[1]["files"][0]["id"]), Some("20.txt".into()));
}
