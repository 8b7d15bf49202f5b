//! A team's first day, with a real servidor.

use std::process::Command;

use papo_kit::Terminal;
use papo_kit::cluster::{Cluster, PATIENCE, beside};
use serde_json::json;

use crate::cluster::{ask, bare_command, cluster, script, store};
use crate::harness::{Client, until};

/// `ana`, whom an operator has made an administrator, in `geral`.
fn administrator(cluster: &Cluster) -> Client {
    let mut papo = Command::new(beside("papo"));
    papo.args(["invite", "--admin", &format!("--from=127.0.0.1:{}", cluster.port("servidor-1"))]);
    let output = papo.env("PAPO_KEYS", &cluster.reach().keys).output().expect("it runs");
    assert!(output.status.success(), "{output:?}");
    let mut command = bare_command(cluster, "ana");
    command.args(["--password-file", "password", "--json"]);
    let mut ana = Client::start(command);
    ana.write(&format!("login {}login ana\n/channel geral\n", String::from_utf8_lossy(&output.stdout)));
    ana.event("entered");
    ana
}

#[test]
fn a_newcomer_follows_a_link_and_lands_among_colleagues() {
    let cluster = cluster();
    let mut ana = administrator(&cluster);
    store(&mut ana, "/default-channel #geral");
    let link = store(&mut ana, "/invitation-link 5 2d")["invitation"].clone();

    let mut tom = Terminal::start(bare_command(&cluster, "tom"), PATIENCE);
    tom.see("login> ");
    let address = format!("https://papo.example/team/#convite={}", link.as_str().expect("a text"));
    for (line, answer) in [
        (address.as_str(), "choose your name"),
        ("tom", "New password for tom: "),
        ("a good password", "Type it again: "),
        ("a good password", "your channels: #geral"),
        ("/join #geral", "you are in #geral"),
        ("/nick Tom Baker", "your display name is now Tom Baker"),
        ("/people", "administrator, appointed by an operator"),
        ("hello @nobody", "@nobody mentioned nobody"),
    ] {
        tom.type_in(&format!("{line}\r"));
        tom.see(answer);
    }
    let open = &ask(&mut ana, "/invitations", "invitations")["invitations"][0];
    assert_eq!([&open["invitation"], &open["uses"], &open["used"]], [&link, &json!(5), &json!(1)]);
    store(&mut ana, &format!("/revoke {}", open["id"]));
    assert_eq!(ask(&mut ana, "/invitations", "invitations")["invitations"], json!([]));

    // Only a message that is delivered at once rings.
    until("the bell", || {
        store(&mut ana, "lunch, @all?");
        tom.see("\x1b[1;7m@all");
        tom.see("\n").contains('\x07')
    });
}

#[test]
fn a_handle_rings_for_a_member_of_its_channel() {
    let cluster = cluster();
    let mut ana = script(&cluster, "ana", "ana");
    let mut program = papo_kit::PlainClient::new(cluster.port("broker-1"));
    let login = program.settle("login", &json!({ "user": "ana", "password": "a good password" })).data;
    let keys = json!({ "session": login["session"], "channel": "geral", "handle": "crew" });
    assert!(program.settle("handle", &keys).is_ok());
    let mut command = bare_command(&cluster, "tom");
    command.args(["--user", "tom", "--password-file", "password", "--channel", "geral"]);
    let mut tom = Terminal::start(command, PATIENCE);
    tom.see("you are in #geral");
    // Only a message that is delivered at once rings, and the bell follows it.
    until("the bell", || {
        store(&mut ana, "@crew, lunch?");
        tom.see("lunch?").contains("mentions a team of yours")
    });
}

#[test]
fn a_program_manages_names_roles_and_notifications() {
    let cluster = cluster();
    let mut ana = administrator(&cluster);
    let mut bia = script(&cluster, "bia", "bia");
    store(&mut bia, "/nick Bia Lima");
    store(&mut ana, "/promote @bia");
    let person = |ana: &mut Client| ask(ana, "/people", "people")["people"][1].clone();
    assert_eq!(person(&mut ana), json!({ "user": "bia", "display_name": "Bia Lima", "admin": true }));
    store(&mut bia, "/nick -");
    store(&mut ana, "/demote bia");
    assert_eq!(person(&mut ana), json!({ "user": "bia" }));
    assert_eq!(ask(&mut bia, "/invitation-link", "answer")["reason"], "denied");

    for (line, default) in [("/default-channel", json!(true)), ("/optional-channel", json!(null))] {
        store(&mut ana, line);
        assert_eq!(ask(&mut ana, "/directory", "directory")["channels"][0]["default"], default);
    }

    for line in ["/notify all", "/notify @ana none", "/notify #geral default", "/pause 2h"] {
        store(&mut bia, line);
    }
    let preferences = ask(&mut bia, "/notify", "preferences");
    assert_eq!(preferences["conversations"], json!([{ "with": "ana", "level": "none" }]));
    assert!(preferences["paused"] == true && preferences["paused_until"].is_string(), "{preferences}");
    store(&mut bia, "/resume");
    assert_eq!(ask(&mut bia, "/notify", "preferences")["paused"], false);
}
