//! Guests, departures, the directory, second factors and the audit trail: in backups, in the archive, and in operators' commands.

use std::time::Duration;

use papo_kit::cluster::PATIENCE;
use papo_kit::until;
use papo_protocol::wire::timestamp;
use serde_json::{Value, json};

use crate::archives::Archive;
use crate::deleting::telling;
use crate::second_factor::{Factor, enable};
use crate::small_chat::Chat;

/// The tokens of Ana, who administers, and of Gil, who is a guest in `obra`; and Caio's factor.
struct Company {
    ana: String,
    gil: String,
    factor: Factor,
}

impl Company {
    fn found(chat: &Chat) -> Self {
        let [ana, bia, caio] = ["ana", "bia", "caio"].map(|user| chat.gateway.session(user));
        chat.gateway.token(&bia, Some("robo"));
        chat.operate("role ana admin");
        for channel in ["geral", "obra", "velho"] {
            chat.call(&ana, "channel", &json!({"channel": channel}));
        }
        chat.call(&ana, "default_channel", &json!({"channel": "geral"}));
        for (guest, channels) in [("gil", &["velho", "obra"][..]), ("hugo", &["velho"])] {
            let link = chat.call(
                &ana,
                "invitation_link",
                &json!({"guest_of": channels, "guest_until": "2200-01-01T00:00:00Z"}),
            );
            chat.log_in(guest, "invitation", link["invitation"].as_str().expect("a link")).ok();
        }
        for name in ["nova", "otto", "paula"] {
            chat.call(&ana, "provision", &json!({"name": name, "external_id": format!("{name}-replaced")}));
            chat.call(&ana, "email", &json!({"user": name, "email": format!("{name}-replaced@example.org")}));
        }
        chat.call(&bia, "channel", &json!({"channel": "cofre", "private": true}));
        chat.call(&bia, "invite", &json!({"channel": "cofre", "user": "caio"}));
        chat.call(&bia, "publish", &json!({"channel": "geral", "message": "spam-replaced"}));
        let [ana, gil] = [ana, chat.gateway.session("gil")].map(|session| chat.gateway.token(&session, None));
        Self { ana, gil, factor: enable(&chat.gateway, &caio) }
    }

    /// Returns a secret that it has erased.
    fn carry_on(&self, chat: &Chat) -> String {
        let ana = chat.gateway.session("ana");
        until("Hugo has an end date", PATIENCE, || {
            let soon = timestamp::format(papo_service::wall_time().plus(Duration::from_secs(1)));
            (chat.gateway.call(&ana, "guest", &json!({"user": "hugo", "until": soon})).status == 200)
                .then_some(())
        });
        let erased = enable(&chat.gateway, &chat.gateway.session("bia")).secret;
        chat.log_in("caio", "code", &self.factor.recovery[0]).ok();
        chat.invite("otto");
        for (service, keys) in [
            ("delete_channel", json!({"channel": "velho"})),
            ("announcements", json!({"channel": "obra", "users": ["otto", "paula"]})),
            ("email", json!({"user": "nova", "email": "nova@example.org"})),
            ("directory_entry", json!({"user": "nova", "user_name": "N", "attributes": "{}"})),
            ("display_name", json!({"user": "nova", "display_name": "Nova Lima"})),
            ("email", json!({"user": "otto"})),
            ("directory_entry", json!({"user": "otto"})),
            ("remove", json!({"user": "otto"})),
            ("reactivate", json!({"user": "otto"})),
            ("guest", json!({"user": "otto"})),
            ("forget", json!({"user": "paula"})),
            ("delete_messages", json!({"user": "bia"})),
        ] {
            chat.call(&ana, service, &keys);
        }
        chat.operate("deactivate bia");
        chat.invite("bia");
        until("the coordinator has done its part", PATIENCE, || {
            let has_spam =
                chat.call(&ana, "messages", &json!({"channel": "geral"})).to_string().contains("spam");
            chat.audit("--user hugo --action deactivate").pop().filter(|_| !has_spam)
        });
        chat.operate("second-factor require");
        erased
    }

    fn shown(&self, chat: &Chat) -> Value {
        let Self { ana, gil, .. } = self;
        let read = |(token, service, key): (&String, _, _)| {
            let keys = if service == "about" { json!({"channel": "obra"}) } else { json!({}) };
            chat.call(token, service, &keys).get(key).cloned().expect(key)
        };
        let reads = [
            (ana, "accounts", "accounts"),
            (ana, "people", "people"),
            (ana, "about", "posters"),
            (gil, "people", "people"),
            (gil, "directory", "channels"),
        ];
        json!([reads.map(read), chat.operate("tokens")])
    }

    #[track_caller]
    fn assert_logins(&self, chat: &Chat) {
        assert_eq!(chat.log_in("caio", "code", &self.factor.recovery[0]).refusal(), (401, "code_used"));
        chat.log_in("caio", "code", &self.factor.recovery[1]).ok();
        let log_in = |user| chat.log_in(user, "request_id", user);
        assert_eq!(log_in("bia").ok()["second_factor_required"], true);
        for user in ["caio", "hugo", "nova", "otto"] {
            assert!((400..500).contains(&log_in(user).status), "{user}");
        }
        assert_eq!(chat.gateway.call(&self.gil, "messages", &json!({"channel": "geral"})).status, 404);
    }
}

#[test]
fn people_survive_export_and_import() {
    let chat = Chat::start();
    let company = Company::found(&chat);
    let older = chat.export("older");
    let erased = company.carry_on(&chat);
    let (newer, shown) = (chat.export("newer"), company.shown(&chat));
    assert!(!telling(older.as_ref(), &["-replaced"]).is_empty());
    assert!(telling(newer.as_ref(), &["-replaced", "paula", &erased]).is_empty());

    for backups in [[&newer, &newer], [&older, &newer]] {
        let restored = Chat::start();
        backups.iter().for_each(|backup| restored.transfer(&["import", backup]));
        // An import deletes no channel.
        if backups[0] == &older {
            restored.call(&company.ana, "delete_channel", &json!({"channel": "velho"}));
        }
        assert_eq!(company.shown(&restored), shown);
        company.assert_logins(&restored);
        assert_eq!(restored.audit("--user hugo --action deactivate")[0]["source"], "chat");
        for action in ["export", "invitation", "delete_channel", "import"] {
            assert!(!restored.audit(&format!("--action {action}")).is_empty(), "{action}");
        }
    }

    chat.transfer(&["import", &older, "--channel", "velho"]);
    chat.call(&company.gil, "messages", &json!({"channel": "velho"}));
    chat.transfer(&["import", &older]);
    chat.call(&company.ana, "delete_channel", &json!({"channel": "velho"}));
    assert_eq!(company.shown(&chat), shown);
    company.assert_logins(&chat);
    assert_eq!(chat.audit("--action export").len(), 2);
}

#[test]
fn people_and_the_whole_audit_trail_survive_in_the_archive() {
    let mut chat = Chat::start();
    let mut archive = Archive::start(&chat.cluster, None);
    let company = Company::found(&chat);
    chat.export("backup");
    company.carry_on(&chat);
    let (shown, trail) = (company.shown(&chat), chat.audit(""));
    for action in ["export", "invitation", "delete_channel", "delete_account"] {
        assert!(trail.iter().any(|event| event["action"] == action), "{action}");
    }
    archive.catch_up(&mut chat.cluster);
    archive.process.kill9();
    archive.burn_and_restore(&mut chat.cluster, &[]);

    assert_eq!(company.shown(&chat), shown);
    assert!(chat.audit("").ends_with(&trail) && chat.audit("--action restore").len() == 1);
    company.assert_logins(&chat);
}

#[test]
fn an_operator_manages_people_and_both_the_trail_and_the_log_say_whom() {
    let chat = Chat::start();
    let company = Company::found(&chat);
    assert!(chat.operate("tokens").lines().any(|line| line.contains("robo") && line.ends_with("bia")));
    for (line, printed) in [
        ("deactivate bia --dry-run", "#cofre passes to caio"),
        ("people", "bia member person active caio member person active second factor"),
        ("people", "gil guest person active until 2200"),
        ("deactivate bia", "the bot robo loses a token"),
        ("second-factor reset caio", "no second factor"),
        ("role gil member", "a member"),
        ("people", "bia member person deactivated caio member person active robo"),
        ("people", "gil member"),
        ("reactivate bia", "papo invite"),
        ("audit --limit 1", ":operator reactivate bia"),
        ("audit --channel #cofre --by bia --user caio", "bia add_member caio #cofre"),
        ("second-factor require", "required"),
        ("second-factor waive", "optional"),
    ] {
        chat.assert_prints(line, printed);
    }
    let last = chat.audit("--limit 1");
    let day = &last[0]["timestamp"].as_str().expect("a time")[..10];
    assert_eq!(
        chat.audit(&format!("--action waive_second_factor --since {day} --until {day} --time-zone UTC")),
        last
    );
    assert!(chat.audit("--until 2020-01-01T09:00-03:00").is_empty());
    for (line, cause) in [
        ("deactivate nobody", "there is no account nobody"),
        ("reactivate nobody", "there is no account nobody"),
        ("second-factor reset nobody", "there is no account nobody"),
        ("role hugo admin", "is a guest"),
        ("audit --by nobody", "there is no account nobody"),
        ("audit --channel nada", "there is no channel nada"),
        ("audit --action fire", "deactivate"),
        ("audit --since yesterday", "such as 2026-03-01"),
    ] {
        chat.assert_fails(line, cause);
    }

    let spam =
        chat.call(&company.ana, "messages", &json!({"channel": "geral"}))["messages"][0]["index"].take();
    chat.call(&company.ana, "delete", &json!({"target": spam}));
    chat.operate("logout");
    let log = until("the log has the last act", PATIENCE, || {
        let log = chat.cluster.log_tail("servidor-1", 10_000).replace("\":", "=").replace('"', "");
        log.contains("service=session-key").then_some(log)
    });
    for parts in [
        ["service=role", "whom=ana", "admin=true"],
        ["service=deactivate", "whom=bia", "sender=Operator"],
        ["service=email", "user=ana", "whom=nova"],
        ["service=delete", "channel=geral", &format!("id={spam}")],
    ] {
        assert!(
            log.lines().any(|line| parts.iter().all(|part| line.contains(part))),
            "{parts:?} is not in {log}"
        );
    }
    assert!(
        ["-replaced", "segredo", &company.factor.secret, &company.ana]
            .iter()
            .all(|secret| !log.contains(secret))
    );
}
