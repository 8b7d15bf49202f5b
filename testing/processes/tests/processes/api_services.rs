//! Every service of the HTTP API can succeed there, and warns of just the key that it does not know.

use std::collections::BTreeSet;
use std::net::TcpListener;

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, Shape, local};
use papo_kit::mail::MailServer;
use serde_json::{Value, json};

use crate::calls::stand_in::StandIn;
use crate::doubles::sign_on;
use crate::operators::operate;

const PASSWORD: &str = "um bom segredo";
const PICTURE: &[u8] = b"GIF89a\x01\0\x01\0\0\0\0,\0\0\0\0\x01\0\x01\0\0\x02\x02D\x01\0;";
/// The browser's keys in the example of RFC 8291.
const P256DH: &str =
    "BCVxsr7N_eNgVRqvHtD0zTZsEc6-VV-JvLexhqUzORcxaOzi6-AYWXvTBHm4bjyPjs7Vd8pZGH6SRpkNtoIAiw4";
const AUTH: &str = "BTBZMqHH6r4Tts7J_aSIgg";

/// Starts a small chat that sends its mail to this server.
pub(crate) fn start_with_mail(mail: &MailServer, flags: &[String]) -> Cluster {
    let url = format!("--smtp-url=smtp://{}", mail.address());
    let own = [&url, "--mail-from=papo@example.org", "--page-url=http://localhost/"].map(str::to_owned);
    start(&[&own, flags].concat())
}

pub(crate) fn start(flags: &[String]) -> Cluster {
    let shape = Shape { servidores: 1, brokers: 1, proxies: 1, ..Shape::default() };
    let mut cluster = Cluster::lay_out(shape, &std::env::temp_dir(), &|_, _, port| local(port));
    cluster.process("servidor-1").add_arguments(flags);
    cluster.start_all();
    cluster.wait_until_whole();
    cluster
}

fn text(value: &Value) -> String {
    value.as_str().expect("a text").to_owned()
}

fn enter(gateway: &Gateway, user: &str, invitation: &str) -> ApiAnswer {
    gateway.call("none", "login", &json!({ "user": user, "password": PASSWORD, "invitation": invitation }))
}

/// Returns the session of Ana, whom an operator has invited as an administrator.
fn administrator(cluster: &Cluster, gateway: &Gateway) -> String {
    let printed = operate(cluster, &["invite", "--admin"]).expect("an operator may");
    text(&enter(gateway, "ana", printed.trim()).ok()["session"])
}

/// Remembers which operations of the OpenAPI document have succeeded.
struct Coverage<'a> {
    gateway: &'a Gateway,
    succeeded: BTreeSet<String>,
}

impl Coverage<'_> {
    #[track_caller]
    fn call(&mut self, bearer: &str, service: &str, data: &Value) -> Value {
        let operation = format!("post /api/v1/{service}");
        let mut mistyped = data.clone();
        mistyped["mistyped"] = true.into();
        let answer = self.gateway.call(bearer, service, &mistyped);
        if [
            "channel",
            "token",
            "read_token",
            "invitation",
            "invitation_link",
            "mail_invitation",
            "guest",
            "logout",
        ]
        .contains(&service)
        {
            assert_eq!(answer.refusal(), (400, "bad_request"), "{service}");
            let answer = self.gateway.call(bearer, service, data);
            return self.note(&operation, answer).body;
        }
        let answer = self.note(&operation, answer).body;
        let warning = "`mistyped` was ignored: this service takes no such key.";
        assert_eq!(answer["warnings"], json!([warning]), "{service}");
        answer
    }

    #[track_caller]
    fn note(&mut self, operation: &str, answer: ApiAnswer) -> ApiAnswer {
        assert_eq!(answer.status, 200, "{operation}: {}", answer.body);
        self.succeeded.insert(operation.to_owned());
        answer
    }

    fn missing(&self) -> Vec<String> {
        let document = self.gateway.send("GET /api/v1/openapi.json", &[], b"").ok();
        let mut offered = BTreeSet::new();
        for (path, item) in document["paths"].as_object().expect("it has paths") {
            let methods = item.as_object().expect("an object").keys().filter(|key| *key != "parameters");
            offered.extend(methods.map(|method| format!("{method} {path}")));
        }
        offered.symmetric_difference(&self.succeeded).cloned().collect()
    }
}

#[test]
fn every_operation_of_the_openapi_document_succeeds() {
    let push_service = TcpListener::bind(local(0)).expect("there is a port");
    let push_address = push_service.local_addr().expect("it is bound");
    let mail = MailServer::start("plain", &[]);
    let livekit = StandIn::start();
    let flags = [&format!("--push-allow={push_address}"), "--mail-after=1s", "--registration=auto"];
    let cluster = start_with_mail(&mail, &[&flags.map(str::to_owned)[..], &livekit.flags()].concat());
    let gateway = Gateway::start(&cluster, "gateway", &["--call-url=https://meet.example"]);
    let page = gateway.send("GET /api/v1/docs?request=react", &[], b"");
    let html = String::from_utf8_lossy(&page.bytes);
    assert!(page.status == 200 && html.contains("POST /api/v1/react"), "{html}");
    let mut api = Coverage { gateway: &gateway, succeeded: BTreeSet::new() };
    let [ana, bia, caio] = ["ana", "bia", "caio"].map(|user| gateway.session(user));
    let link = operate(&cluster, &["setup"]).expect("an operator may");
    let (_, code) = link.trim().split_once("#convite=").expect("a link");
    api.call(&ana, "setup", &json!({ "invitation": code }));
    api.call(&ana, "admission", &json!({ "registration": "open" }));
    api.call(&ana, "team_name", &json!({ "name": "Obras Lima" }));
    let logo = gateway.upload(&ana, "logo.gif", PICTURE).ok()["file"].take();
    api.call(&ana, "team_picture", &json!({ "file": logo }));
    assert_eq!(api.call(&bia, "team", &json!({}))["picture"], logo);
    api.call(&ana, "device_copies", &json!({ "off": true }));
    assert_eq!(api.call(&bia, "team", &json!({}))["device_copies_off"], true);

    api.call(&bia, "request_email", &json!({ "email": "bia@example.org", "password": PASSWORD }));
    api.call(&bia, "confirm_email", &json!({ "invitation": mail.receive().code("#email=") }));
    api.call(&ana, "message", &json!({ "dst": "bia", "message": "leia" }));

    let geral = json!({ "channel": "geral" });
    api.call(&ana, "channel", &geral);
    api.call(&bia, "join", &geral);
    let mut events = gateway.events(&bia, None).expect("it opens");
    let target = api.call(&ana, "publish", &json!({ "channel": "geral", "message": "olá" }))["index"].take();
    assert_eq!(events.texts(1), ["olá"]);
    api.succeeded.insert("get /api/v1/events".to_owned());

    api.call(&ana, "lookup", &json!({ "targets": [target] }));
    for read in ["messages", "lookup", "search", "activity", "threads", "saved"] {
        let keys = match read {
            "messages" => geral.clone(),
            "search" => json!({ "query": "olá" }),
            _ => json!({}),
        };
        api.call(&ana, &format!("full_{read}"), &keys);
    }
    let hook = api.call(&ana, "hook", &json!({ "channel": "geral", "name": "alertas" }));
    let post = format!("POST /hooks/{}", text(&hook["token"]));
    api.note("post /hooks/{token}", gateway.send(&post, &[], br#"{"text": "fogo"}"#));

    let file = api.note("post /api/v1/files", gateway.upload(&ana, "a.gif", PICTURE)).body["file"].take();
    assert_eq!(api.note("get /api/v1/files/{id}", gateway.download(&ana, &text(&file), &[])).bytes, PICTURE);
    let unsent = api.call(&ana, "upload", &json!({ "name": "b.gif", "size": PICTURE.len() }))["file"].take();
    let put = format!("PUT /api/v1/files/{}?offset=0", text(&unsent));
    api.note(
        "put /api/v1/files/{id}",
        gateway.send(&put, &[&format!("authorization: Bearer {ana}")], PICTURE),
    );

    let wrong = gateway.upload(&ana, "d.gif", PICTURE).ok()["file"].take();
    let sent = api.call(&ana, "publish", &json!({ "channel": "geral", "files": [wrong] }));
    api.call(&ana, "detach", &json!({ "target": sent["index"], "file": wrong }));

    let emoji = json!({ "name": "gato", "file": gateway.upload(&ana, "c.gif", PICTURE).ok()["file"] });
    api.call(&ana, "add_emoji", &emoji);
    api.call(&ana, "custom_emoji", &json!({}));
    api.call(&ana, "remove_emoji", &json!({ "file": emoji["file"] }));

    api.call(&ana, "invitation_link", &json!({ "uses": 1 }));
    let link = api.call(&ana, "invitations", &json!({}))["invitations"][0]["id"].take();
    let later = json!({ "channel": "geral", "message": "depois", "at": "2100-01-04T09:00:00-03:00" });
    let scheduled = api.call(&ana, "schedule", &later)["index"].take();
    let endpoint = format!("http://{push_address}/ana");
    let subscription = json!({
        "endpoint": endpoint, "p256dh": P256DH, "auth": AUTH, "language": "en", "page": "http://localhost/",
    });
    for (service, data) in [
        ("login", json!({})),
        ("call_room", json!({})),
        ("invitation", json!({})),
        ("invitation", json!({ "for": "somebody new" })),
        ("revoke_invitation", json!({ "id": link })),
        ("role", json!({ "user": "bia", "admin": true })),
        ("profile", json!({ "display_name": "Ana Lima" })),
        ("file", json!({ "file": file })),
        ("avatar", json!({ "file": file })),
        ("cancel_upload", json!({ "file": unsent })),
        ("bot", json!({ "name": "pong" })),
        ("token", json!({ "bot": "pong", "name": "laptop" })),
        ("hook_settings", json!({ "id": hook["id"], "expect_every": 3600 })),
        ("tokens", json!({ "channel": "geral" })),
        ("revoke_token", json!({ "id": hook["id"] })),
        ("subscribe", subscription),
        ("push", json!({ "endpoint": endpoint })),
        ("test_push", json!({})),
        ("unsubscribe", json!({ "endpoint": endpoint })),
        ("notify", json!({ "channel": "geral", "level": "all" })),
        ("notify_default", json!({ "level": "all" })),
        ("keywords", json!({ "keywords": ["deploy"] })),
        ("any_hour", json!({ "channel": "geral" })),
        ("profile_field", json!({ "field": "title", "value": "SRE" })),
        ("user_group", json!({ "id": format!("scim-{:032x}", 7), "name": "sre" })),
        ("group_member", json!({ "group": format!("scim-{:032x}", 7), "user": "ana" })),
        ("group_members", json!({ "group": format!("scim-{:032x}", 7) })),
        ("user_groups", json!({})),
        ("tie", json!({ "channel": "geral", "source": "scim", "group": "sre" })),
        ("ties", json!({ "channel": "geral", "source": "scim", "group": "sre" })),
        ("allow_notify_anyway", json!({ "allowed": false })),
        ("full_preferences", json!({})),
        ("pause", json!({ "seconds": 60 })),
        ("full_presence", json!({ "users": ["bia"], "since": 1 })),
        ("presence", json!({ "users": ["bia"] })),
        ("message", json!({ "dst": "bia", "message": "oi" })),
        ("group", json!({ "users": ["bia", "caio"] })),
        ("edit", json!({ "target": target, "message": "olá de novo, @bia" })),
        ("invite", json!({ "channel": "geral", "user": "bia" })),
        ("mention", json!({ "target": target, "user": "bia" })),
        ("notify_anyway", json!({ "target": target, "user": "bia" })),
        ("receipt", json!({ "of": "pedido-1" })),
        ("withdraw", json!({})),
        ("repliers", json!({ "targets": [target] })),
        ("message_at", json!({ "channel": "geral", "at": "2025-03-01T00:00:00-03:00" })),
        ("messages_by_time", json!({ "channel": "geral", "oldest": "2025-03-01T00:00:00-03:00" })),
        ("find_people", json!({ "query": "an", "channel": "geral" })),
        ("find_channels", json!({ "query": "ger" })),
        ("short_about", json!({ "channel": "geral", "limit": 1 })),
        ("changed_lists", json!({ "known": { "team": "" } })),
        ("describe", json!({ "users": ["ana"], "channels": ["geral"] })),
        ("react", json!({ "target": target, "emoji": "👍" })),
        ("handle", json!({ "channel": "geral", "handle": "equipe" })),
        ("free_handle", json!({ "handle": "equipe" })),
        (
            "repeat",
            json!({ "target": scheduled, "rule": { "weekdays": [1], "time": "09:00", "time_zone": "UTC" } }),
        ),
        ("scheduled", json!({})),
        ("unschedule", json!({ "target": scheduled })),
        ("link_preview", json!({ "text": "" })),
        ("previews", json!({ "targets": [target] })),
        ("remove_preview", json!({ "target": target })),
        ("mail_choices", json!({ "language": "en" })),
        ("pin", json!({ "target": target })),
        ("read", json!({ "channel": "geral", "upto": target })),
        ("join", json!({ "channel": "geral" })),
        ("mark_unread", json!({ "target": target })),
        ("mark_read", json!({ "target": target })),
        ("follow", json!({ "target": target })),
        ("save", json!({ "target": target, "remind_at": "2100-01-04T09:00:00-03:00" })),
        ("section", json!({ "name": "Obras" })),
        ("arrange", json!({ "channel": "geral", "favourite": true })),
        ("set_status", json!({ "text": "de férias" })),
        ("working_hours", json!({ "time_zone": "UTC", "days": [1], "start": "09:00", "end": "18:00" })),
        ("time_zone", json!({ "time_zone": "UTC" })),
        ("local_time", json!({ "person": "ana" })),
        ("search", json!({ "query": "olá" })),
        ("ranked_search", json!({ "query": "olá" })),
        ("sync", json!({ "since": 0 })),
        ("delete", json!({ "target": target })),
        ("subject", json!({ "channel": "geral", "subject": "tudo" })),
        ("retention", json!({ "channel": "geral", "days": 90 })),
        ("channel", json!({ "channel": "cofre", "private": true })),
        ("invite", json!({ "channel": "cofre", "user": "bia" })),
        ("invite", json!({ "channel": "cofre", "user": "caio" })),
        ("remove", json!({ "channel": "cofre", "user": "caio" })),
        ("rename", json!({ "channel": "cofre", "title": "sala" })),
        ("archive", json!({ "channel": "sala" })),
        ("unarchive", json!({ "channel": "sala" })),
        ("transfer", json!({ "channel": "sala", "user": "bia" })),
        ("leave", json!({ "channel": "sala" })),
        ("provision", json!({ "name": "nina" })),
        ("departure", json!({ "person": "nina" })),
        ("require_second_factor", json!({ "remove": true })),
    ] {
        api.call(&ana, service, &data);
    }
    for service in [
        "directory_entry",
        "email",
        "display_name",
        "guest",
        "deactivate",
        "delete_messages",
        "delete_creations",
        "reactivate",
    ] {
        api.call(&ana, service, &json!({ "user": "nina" }));
    }
    let secret = text(&api.call(&ana, "second_factor", &json!({}))["secret"]);
    let keys =
        json!({ "secret": secret, "password": PASSWORD, "code": crate::second_factor::code(&secret, 0) });
    let recovery = api.call(&ana, "enable_second_factor", &keys)["recovery_codes"].take();
    api.call(&ana, "disable_second_factor", &json!({ "code": recovery[0] }));
    let own_data = gateway.send("GET /api/v1/own_data", &[&format!("authorization: Bearer {ana}")], b"");
    api.note("get /api/v1/own_data", own_data);
    for service in ["announcements", "about", "history", "messages", "typing", "default_channel"] {
        api.call(&ana, service, &geral);
    }
    for service in [
        "accounts",
        "activity",
        "audit",
        "audit_trail",
        "cluster",
        "devices",
        "dismiss_notices",
        "doubles",
        "login_rules",
        "handles",
        "scheduled",
        "own_mail",
        "mail_status",
        "named_invitations",
        "notices",
        "refused_logins",
        "review",
        "suspensions",
        "own_messages",
        "channels",
        "directory",
        "features",
        "mark_all_read",
        "people",
        "people_changes",
        "people_updates",
        "preferences",
        "retention_policy",
        "saved",
        "sidebar",
        "storage",
        "threads",
        "tokens",
        "unread",
        "users",
    ] {
        api.call(&ana, service, &json!({}));
    }
    make_a_call(&mut api, &ana);
    use_a_bot(&mut api, &ana);
    decide_about_people(&mut api, &cluster, &ana);
    api.call("none", "stop_mail", &json!({ "link": mail.receive().code("#parar=") }));
    api.call("none", "forgot_password", &json!({ "account": "bia" }));
    for service in ["mail_invitation", "test_mail"] {
        api.call(&ana, service, &json!({ "email": "nova@example.org" }));
    }
    api.call(&bia, "delete_channel", &json!({ "channel": "sala" }));
    api.call(&bia, "password", &json!({ "new": "outro segredo", "password": PASSWORD }));
    api.call(&caio, "forget", &json!({}));
    api.call(&ana, "end_device", &json!({ "id": "older" }));
    api.call(&ana, "logout", &json!({}));
    assert_eq!(api.missing(), [""; 0], "each operation of the document needs a request here");
}

fn make_a_call(api: &mut Coverage<'_>, caller: &str) {
    let start = json!({ "channel": "geral", "message": "📞", "call": true });
    let call = api.call(caller, "publish", &start)["index"].take();
    assert_eq!(api.call(caller, "calls", &json!({}))["calls"][0]["call"], call);
    api.call(caller, "join_call", &json!({ "call": call, "tab": 1 }));
    api.call(caller, "leave_call", &json!({ "call": call }));
}

fn use_a_bot(api: &mut Coverage<'_>, owner: &str) {
    let bot = &*text(&api.call(owner, "token", &json!({ "bot": "pong", "name": "eventos" }))["token"]);
    api.call(bot, "listen", &json!({ "keep_position": true }));
    api.call(owner, "command", &json!({ "bot": "pong", "name": "deploy" }));
    let command = api.call(owner, "run_command", &json!({ "dst": "pong", "name": "deploy" }))["index"].take();
    assert_eq!(api.call(bot, "bot_events", &json!({ "since": 0 }))["events"][0]["index"], command);
    let target = api.call(bot, "message", &json!({ "dst": "ana", "message": "Agora?" }))["index"].take();
    let controls = json!([{ "action_id": "ok", "label": "Sim" }]).to_string();
    for (bearer, service, data) in [
        (bot, "bot_socket", json!({ "socket": 7 })),
        (bot, "answer", json!({ "interaction": command, "claim": true })),
        (
            bot,
            "show_view",
            json!({ "action": "publish", "to": "ana", "layout": "[]", "source": "x".repeat(250_000) }),
        ),
        (owner, "interact", json!({ "kind": "open_home", "bot": "pong" })),
        (owner, "views", json!({ "with": "pong" })),
        (bot, "acknowledge", json!({ "interaction": command })),
        (bot, "show_ephemeral", json!({ "interaction": command, "message": "Um momento." })),
        (bot, "join_stream", json!({ "target": target, "writer": 7 })),
        (bot, "sync_stream", json!({ "target": target })),
        (bot, "message_sources", json!({ "targets": [target] })),
        (bot, "heard", json!({ "upto": command })),
        (bot, "controls", json!({ "target": target, "controls": controls })),
        (bot, "ids", json!({ "users": ["ana"] })),
        (owner, "commands", json!({})),
        (owner, "interaction_state", json!({ "interaction": command })),
        (owner, "message_controls", json!({ "targets": [target] })),
        (owner, "press", json!({ "target": target, "action_id": "ok" })),
        (owner, "bot_status", json!({ "bot": "pong" })),
        (owner, "skip_backlog", json!({ "bot": "pong" })),
        (owner, "read_token", json!({ "name": "assistente" })),
        (owner, "read_tokens", json!({})),
        (owner, "apply_manifest", json!({ "bot": "pong", "manifest": "features: {assistant_view: {}}" })),
        (owner, "bot_settings", json!({ "bot": "pong", "assistant": true, "home": true })),
        (owner, "bot_addresses", json!({ "bot": "pong" })),
        (owner, "apps", json!({})),
        (owner, "thread_context", json!({ "target": target })),
        (bot, "thread_title", json!({ "target": target, "title": "Versão nova" })),
        (bot, "show_status", json!({ "with": "ana", "thread": target, "text": "pensa…" })),
        (
            bot,
            "show_prompts",
            json!({ "with": "ana", "prompts": [{ "title": "Sim", "message": "Pode publicar." }] }),
        ),
        (owner, "slack_manifest", json!({ "manifest": "features: {slash_commands: [{command: /deploy}]}" })),
    ] {
        api.call(bearer, service, &data);
    }
}

fn decide_about_people(api: &mut Coverage<'_>, cluster: &Cluster, administrator: &str) {
    let [eva, _] = ["eva", "eva2"].map(|user| api.gateway.session(user));
    let [own, other] =
        ["own", "other"].map(|subject| sign_on(cluster, subject, "eva").expect_err("she exists"));
    for (service, data) in [
        ("connect_login", json!({ "identity": own, "user": "eva" })),
        ("dismiss_login", json!({ "identity": other, "admit": false })),
        ("end_sessions", json!({ "user": "eva2" })),
        ("reinstate", json!({ "user": "eva2" })),
        ("twin", json!({ "user": "eva", "other": "eva2", "same": true })),
        ("keep_account", json!({ "user": "eva", "other": "eva2" })),
        ("password_rules", json!({ "guarded": false })),
        ("admission_rules", json!({})),
        ("directory_match", json!({ "user_name": "nina" })),
        ("directory_status", json!({ "user": "nina", "state": "active" })),
        ("guest", json!({ "user": "eva" })),
    ] {
        api.call(administrator, service, &data);
    }
    let link = api.call(administrator, "invitation_link", &json!({ "guest_of": ["geral"] }));
    api.call(&eva, "accept_invitation", &json!({ "invitation": link["invitation"] }));
    api.call(&eva, "drop_password", &json!({ "password": PASSWORD }));
}

#[test]
fn administrators_invite_unless_registration_is_closed() {
    let kinds =
        [("invitation", json!({})), ("invitation_link", json!({})), ("invitation", json!({ "for": "bia" }))];
    for registration in ["open", "invite", "closed"] {
        let cluster = start(&[format!("--registration={registration}")]);
        let gateway = Gateway::start(&cluster, "gateway", &["--registration=invite"]);
        let ana = administrator(&cluster, &gateway);
        enter(&gateway, "dora", operate(&cluster, &["invite"]).expect("an operator may").trim()).ok();
        let address = gateway.call(&ana, "email", &json!({ "user": "dora", "email": "dora@example.org" }));
        assert_eq!(address.status, if registration == "closed" { 403 } else { 200 }, "{registration}");
        // The last invitation lets Bia set a new password.
        for ((service, data), user) in kinds.iter().zip(["bia", "caio", "bia"]) {
            let answer = gateway.call(&ana, service, data);
            if registration == "closed" {
                assert_eq!(answer.refusal(), (403, "denied"), "{service} {data}");
                continue;
            }
            let member = text(&enter(&gateway, user, &text(&answer.ok()["invitation"])).ok()["session"]);
            assert_eq!(gateway.call(&member, service, data).refusal(), (403, "denied"), "{service} {data}");
        }
        for service in ["login", "invitation"] {
            gateway.call(&ana, service, &json!({ "user": "eva", "register": true }));
        }
        let users = gateway.call(&ana, "users", &json!({})).ok()["users"].take();
        assert!(!users.as_array().expect("a list").contains(&json!("eva")), "a bearer has registered a name");
    }
}
