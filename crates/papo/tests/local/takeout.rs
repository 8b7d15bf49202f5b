//! `papo export --format`.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};
use std::os::unix::fs::PermissionsExt;

use super::*;

const CHANNEL: &str = "Ação 語.json";
const TEXTS: [&str; 6] = [
    "# Título\n\n**forte** *leve* ~~não~~ [rótulo](https://example.org/?a=1&b=2)\n> citação\n\n- um\n  - dois",
    "```rust\nlet a = b < c && d > e;\n```\n| a | b |\n|---|--:|\n| 1 | 2 |",
    "<@U1> &amp; <b> _a_ :smile: :festinha:",
    "@Zé Lima, veja #geral. @todos",
    "📊 Quando?\n1️⃣ hoje\n2️⃣ amanhã",
    "simples",
];
const PICTURE: &[u8] = b"GIF89a\x01\x00\x01\x00\x00\x00\x00;";

type Files = BTreeMap<String, Vec<u8>>;

fn unzip(zip: &[u8]) -> Files {
    let mut zip = zip::ZipArchive::new(Cursor::new(zip)).expect("a zip");
    let count = zip.len();
    let read = |number| {
        let mut file = zip.by_index(number).expect("an entry");
        let mut bytes = Vec::new();
        file.read_to_end(&mut bytes).expect("it is whole");
        (String::from_utf8_lossy(file.name_raw()).into_owned(), bytes)
    };
    (0..count).map(read).collect()
}

fn exported(chat: &Local, flags: &[&str]) -> Files {
    let output = papo(&[&["export", "--format=slack", "-", &chat.broker(), &chat.keys()], flags].concat());
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    unzip(&output.stdout)
}

/// What an export says, without the ids that each chat gives.
fn facts(files: &Files) -> Vec<String> {
    let mut facts = Vec::new();
    for (path, bytes) in files.iter().filter(|(path, _)| !path.ends_with('/')) {
        if path.starts_with("__uploads/") {
            facts.push(format!("{:?} {bytes:?}", path.rsplit('/').next()));
            continue;
        }
        for record in serde_json::from_slice::<Vec<Value>>(bytes).expect("a list") {
            let text = record["papo"].get("text").unwrap_or(&record["text"]);
            let values =
                ["ts", "thread_ts", "deleted", "is_bot", "is_archived", "topic"].map(|key| &record[key]);
            let counts = ["reactions", "files", "pinned_to", "members"]
                .map(|key| record[key].as_array().map(Vec::len));
            facts.push(json!([text, record["papo"]["color"], values, counts]).to_string());
        }
    }
    facts.sort();
    facts
}

fn log_in<'a>(chat: &'a Local, user: &str) -> impl Fn(&str, Value) -> Value + use<'a> {
    let session =
        chat.settle("login", &json!({"user": user, "password": "um bom segredo"})).data["session"].clone();
    move |service, mut keys| {
        keys["session"] = session.clone();
        let reply = chat.settle(service, &keys);
        assert!(reply.is_ok(), "{service}: {reply:?}");
        reply.data
    }
}

fn write_channel(chat: &Local) {
    let ask = log_in(chat, "Zé Lima");
    let upload = |name: &str| {
        let file = ask("upload", json!({"name": name, "size": PICTURE.len()}))["file"].take();
        ask("chunk", json!({"file": file, "offset": 0, "data": PICTURE}));
        file
    };
    ask("channel", json!({"channel": CHANNEL}));
    ask("add_emoji", json!({"name": "festinha", "file": upload("festa.gif")}));
    let sent = TEXTS.map(|text| ask("publish", json!({"channel": CHANNEL, "message": text}))["index"].take());
    ask("publish", json!({"channel": CHANNEL, "message": "", "files": [upload("../fora.gif")]}));
    for emoji in ["👍🏽", "👍", ":festinha:", "1️⃣"] {
        ask("react", json!({"target": sent[4], "emoji": emoji}));
    }
    ask("pin", json!({"target": sent[0]}));
    ask("edit", json!({"target": sent[5], "message": "editada"}));
    let root = ask("publish", json!({"channel": CHANNEL, "message": "raiz que some"}))["index"].take();
    ask("publish", json!({"channel": CHANNEL, "message": "fica", "reply_to": root, "also_to_channel": true}));
    ask("delete", json!({"target": root}));
    ask("message", json!({"dst": "Zé Lima", "message": "só minha", "files": [upload("sigilo.gif")]}));
}

/// The channel as a newcomer sees it.
fn shown(chat: &Local) -> Vec<[Value; 6]> {
    let page = log_in(chat, "leitora")("messages", json!({"channel": CHANNEL}));
    let keys = ["user", "message", "reactions", "replies", "pinned", "also_to_channel"];
    page["messages"]
        .as_array()
        .expect("a list")
        .iter()
        .map(|message| keys.map(|key| message[key].clone()))
        .collect()
}

fn has(files: &Files, words: &str) -> bool {
    files.iter().any(|(path, bytes)| path.contains(words) || String::from_utf8_lossy(bytes).contains(words))
}

#[test]
fn an_export_imports_into_an_empty_chat_with_the_same_counts_and_texts() {
    let [home, other] = [(); 2].map(|()| tempfile::tempdir().expect("a directory"));
    let [mut chat, mut copy] = [&home, &other].map(|home| {
        Local::new(home, lowest_port(), &["--servidores=1", "--mode=open", "--registration=open"])
    });
    chat.start();
    copy.start();
    // The sample has bots, hooks, files, groups and deleted accounts.
    rescue::fill(&chat);
    write_channel(&chat);
    let zip = home.path().join("chat.zip");
    papo_says(&["export", "--format=slack", "--private", text(&zip), &chat.broker(), &chat.keys()]);
    assert_eq!(fs::metadata(&zip).expect("it is there").permissions().mode() & 0o777, 0o600);
    let whole = unzip(&fs::read(&zip).expect("it is there"));
    let public = exported(&chat, &[]);
    assert!(["só minha", "sigilo"].iter().all(|words| has(&whole, words) && !has(&public, words)));
    assert!(
        has(&whole, r"```\nlet a = b &lt; c &amp;&amp; d &gt; e;\n```") && has(&whole, "+1::skin-tone-4")
    );
    assert!(!has(&whole, "argon2") && !has(&whole, "raiz que some"));

    // The second import must add nothing.
    for _ in 0..2 {
        papo_says(&["import", text(&zip), &copy.broker(), &copy.keys()]);
    }
    let (before, after) = (facts(&whole), facts(&exported(&copy, &["--private"])));
    assert_eq!(before.iter().zip(&after).find(|(before, after)| before != after), None);
    assert_eq!(before.len(), after.len());
    assert_eq!(shown(&copy), shown(&chat));
    let trail = papo_says(&["audit", "--action=export", &format!("--ports={}", chat.lowest), &chat.keys()]);
    assert!(trail.contains("format slack, with private conversations"), "{trail}");
    copy.stop();
    chat.stop();

    let disk = chat.data.join("servidor-1");
    fs::remove_dir_all(disk.join("files")).expect("it has files");
    let rescued = papo(&["export", "--format=html", "--user=@zé lima", "--from-disk", text(&disk)]);
    assert_eq!(rescued.status.code(), Some(65), "{}", String::from_utf8_lossy(&rescued.stderr));
    let pages = unzip(&rescued.stdout);
    assert!(has(&pages, "editada") && has(&pages, "fora.gif") && !has(&pages, "GIF89a"));
}

#[test]
fn an_export_that_fails_or_is_interrupted_leaves_nothing() {
    let home = tempfile::tempdir().expect("a directory");
    let silent = TcpListener::bind("127.0.0.1:0").expect("a port");
    let broker = format!("--broker={}", silent.local_addr().expect("an address"));
    let export = |flags: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_papo"));
        command.args(["export", &broker]).args(flags).current_dir(&home).env("PAPO_USER", "ana");
        command
    };
    let is_empty = || fs::read_dir(&home).expect("a directory").next().is_none();
    for (flags, code, words) in [
        (&["a", "--private"][..], 64, "--format"),
        (&["a", "--format=html", "--since=ontem"], 64, "--since"),
        (
            &["a", "--format=html", "--since=2026-02-01", "--until=2026-01-31", "--time-zone=UTC"],
            64,
            "is after",
        ),
        (&["..", "--format=html"], 64, "exists"),
        (&["a.zip", "--format=slack", "--timeout=10ms"], 1, "no answer"),
        // The terminal client's variable is no limit, so a backup does not refuse it.
        (&["-", "--timeout=10ms"], 1, "no answer"),
    ] {
        let output = export(flags).output().expect("it runs");
        let said = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(code) && said.contains(words) && is_empty(),
            "{flags:?}: {said}"
        );
    }
    let mut running = export(&["a.zip", "--format=slack", "--timeout=60s"]).spawn().expect("it runs");
    until("the export has begun", PATIENCE, || (!is_empty()).then_some(()));
    kill_process(Pid::from_child(&running), Signal::INT).expect("it runs");
    assert_eq!(running.wait().expect("it ends").code(), Some(130));
    assert!(is_empty());
}

#[test]
fn an_export_goes_by_ids_and_keeps_or_names_what_the_chat_restricts() {
    let home = tempfile::tempdir().expect("a directory");
    let mut chat = Local::new(&home, lowest_port(), &["--servidores=1"]);
    chat.start();
    let (ports, keys) = (format!("--ports={}", chat.lowest), chat.keys());
    let tool = |words: &[&str]| papo_says(&[words, &[&ports, &keys]].concat());
    let invite = |words: &[&str]| {
        let invitation = tool(&[&["invite"], words].concat());
        let login = json!({"user": words[0], "password": "um bom segredo", "invitation": invitation.trim()});
        assert!(chat.settle("login", &login).is_ok());
        log_in(&chat, words[0])
    };
    let (chefe, ana) = (invite(&["chefe", "--admin"]), invite(&["ana"]));
    drop((invite(&["rui"]), invite(&["gil"])));
    chefe("channel", json!({"channel": "geral"}));
    ana("join", json!({"channel": "geral"}));
    ana("profile", json!({"display_name": "Marta Lima"}));
    chefe("publish", json!({"channel": "geral", "message": "@Marta, veja"}));
    let hook = chefe("hook", json!({"channel": "geral", "name": "marta"}));
    let posted = json!({"session": hook["token"], "channel": "geral", "message": "do gancho"});
    assert!(chat.settle("publish", &posted).is_ok());
    chefe("revoke_token", json!({"id": hook["id"]}));
    invite(&["marta"])("publish", json!({"channel": "geral", "message": "da pessoa"}));
    let page = chefe("messages", json!({"channel": "geral"}));
    let forward =
        format!("↪ https://chat.example/#/m/{}", page["messages"][0]["link"].as_str().expect("a link"));
    let forward = chefe("publish", json!({"channel": "geral", "message": forward}))["index"].take();
    ana("pin", json!({"target": forward}));
    invite(&["chefe2"])("publish", json!({"channel": "geral", "message": "da outra conta"}));
    chefe("guest", json!({"user": "gil", "until": "2099-01-01T00:00:00Z"}));
    chefe("remove", json!({"user": "rui", "channel": "geral"}));
    chefe("announcements", json!({"channel": "geral"}));
    chefe("retention", json!({"channel": "geral", "days": 90}));
    chefe("email", json!({"user": "rui", "email": "ladrao@example.net"}));
    tool(&["logout", "chefe"]);
    log_in(&chat, "chefe")("email", json!({"user": "ana", "email": "ana@example.org"}));

    let export = |flags: &[&str]| {
        let output = papo(&[&["export", "-", &chat.broker(), &keys], flags].concat());
        (unzip(&output.stdout), String::from_utf8_lossy(&output.stderr).into_owned())
    };
    let (files, said) = export(&["--format=slack"]);
    assert!(has(&files, "ana@example.org") && !has(&files, "ladrao"));
    for words in [
        "suspended theirs: rui",
        "gil at 2099",
        "no exported channel: gil",
        "rui in #geral",
        "post: #geral",
        "#geral after 90 days",
    ] {
        assert!(said.contains(words), "{said}");
    }
    let lists = files.iter().filter(|(path, _)| path.ends_with(".json"));
    let records: Vec<Value> =
        lists.flat_map(|(_, bytes)| serde_json::from_slice::<Vec<Value>>(bytes).expect("a list")).collect();
    let find = |key: &str, value: &Value| records.iter().find(|it| it[key] == *value).expect("it is there");
    let author = |text: &str| find("id", &find("text", &json!(text))["user"]);
    assert!(author("do gancho")["is_bot"] == true && author("da pessoa")["is_bot"] == false);
    let mention = format!("<@{}>, veja", find("name", &json!("ana"))["id"].as_str().expect("an id"));
    assert_eq!(author(&mention)["name"], "chefe");
    assert!(records.iter().any(|record| record["attachments"][0]["text"] == mention));

    log_in(&chat, "chefe")("twin", json!({"user": "chefe", "other": "chefe2", "same": true}));
    let (pages, said) = export(&["--format=html", "--user=chefe"]);
    assert!(
        has(&pages, "da outra conta") && !has(&pages, "da pessoa") && said.contains("other accounts: chefe2"),
        "{said}"
    );
    let mention = r#"title="@ana">@Marta Lima</bdi>, veja"#;
    let mentions = pages.values().map(|page| String::from_utf8_lossy(page).matches(mention).count());
    assert_eq!(mentions.sum::<usize>(), 2, "the forward shows it again");
    assert!(has(&pages, "Pinned by Marta Lima") || has(&pages, "Fixada por Marta Lima"));

    for (flags, has_address) in
        [(&[][..], false), (&["--channel=geral"], false), (&["--addresses"], true), (&["--user=ana"], true)]
    {
        let (pages, _) = export(&[&["--format=html"], flags].concat());
        assert_eq!(
            (has(&pages, "ana@example.org"), has(&pages, "ladrao")),
            (has_address, false),
            "{flags:?}"
        );
    }
    drop((chefe, ana));
    chat.stop();
}
