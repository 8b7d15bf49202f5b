//! One log entry of each kind, by cluster version. Those of earlier versions never change: the samples of formats are made from them.

use std::sync::Arc;

use papo_chat::{ChatState, NameResolver};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, Entry, Index, MessageExtras, Name, NameRef, Payload, RequestId, Salt, WriteRequest,
};
use papo_protocol::operation::{Extensions, Field, SendToChannel, StartUpload, UploadChunk};
use papo_protocol::query::{Query, QueryReply};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::{
    CLUSTER_VERSION, ClockReading, Expiry, FileId, FileLimits, FileUpkeep, ForkStep, GroupId, Media,
    Operation, Refusal, Reported, Reservation, RestoreStep, Signal, SweptAccount, SweptBlock, Timeline,
    TokenDigest,
};
use serde_json::{Value, json};

/// The time of all samples.
pub const TIME: WallTime = WallTime::from_nanos(1_762_204_447_123_456_789);

/// The file of all samples.
const FILE: FileId = FileId(0xf11e);
/// The one file that is no picture.
const TEXT_FILE: FileId = FileId(0x7e87);

/// The user group of all samples.
const GROUP: GroupId = GroupId::of_directory([7; 16]);

/// The lasting id of all samples.
const ID: &str = "7A1B2C3D4E5";

/// Returns the identity of a servidor with this disk.
pub fn id(name: &str, disk: u64) -> ServerId {
    ServerId { name: name.to_owned(), disk: DiskId(disk) }
}

/// Returns the name of a user or a channel. Spellings of the same name may only differ in case.
pub fn name(display: &str) -> Name {
    Name { display: display.to_owned(), key: display.to_lowercase() }
}

/// Returns the operation `service` as it was introduced, with these names and this text.
///
/// # Panics
/// If there is no such operation, or one of its fields is missing in this file. Add it then.
pub fn operation(service: &str, channel: &str, user: &str, text: &str) -> Operation {
    operation_at(Operation::introduced_in(service).expect("it is an operation"), service, channel, user, text)
}

/// Returns the keys that only this operation has, or that mean something else in others.
fn own_keys(service: &str, bot: &str, text: &str) -> Value {
    match service {
        "read_token" => json!({"bot": bot, "digest": "09".repeat(32)}),
        "controls" => {
            json!({"controls": json!([control()]).to_string(), "caption": text, "blocks": "[]", "revision": 2})
        }
        "join_stream" => json!({"writer": 7}),
        "command" | "skip_backlog" => {
            json!({"bot": bot, "name": "deploy", "description": "Publica uma versão"})
        }
        "bot_settings" | "bot_addresses" => app(bot, "Publica uma versão"),
        "thread_context" => json!({"context": ID}),
        "run_command" => json!({"name": "deploy", "text": text, "dst": null}),
        "press" => json!({
            "action_id": "ok", "block_id": "b1", "option": "sim", "control": control().to_string(), "bot": bot, "ephemeral": 7,
        }),
        "interact" => {
            json!({"kind": "open_home", "bot": bot, "tab": "home", "target": null, "text": null, "channel": null, "dst": null, "thread": null})
        }
        "show_view" => {
            json!({"action": "publish", "to": bot, "layout": form(), "submit": "Enviar", "source": text, "external_id": null})
        }
        "answer" => json!({"interaction": 2, "claim": true}),
        "acknowledge" => json!({"interaction": 2}),
        "expire_interactions" | "heard" => json!({"upto": 2}),
        "file_text" => json!({"file": TEXT_FILE, "text": text}),
        "call_answer" => json!({"answerer": 7}),
        "end_call" => json!({"missed": [bot]}),
        "admission" => json!({"registration": "invite"}),
        "keywords" => json!({"keywords": ["orçamento", "C++"]}),
        "export_note" => {
            json!({"format": "html", "person": bot, "since": "2025-11-03T12:00:00.000000Z", "private": true})
        }
        "past_act" => json!({
            "action": "delete_channel", "source": "person", "deleted_channel": ID, "was_private": true, "server": "servidor-1", "version": 6,
            "export": {"format": "html", "until": "2025-11-10T12:00:00.000000Z"},
        }),
        "past_calls" => json!({"called_at": 2, "dst": null}),
        "end_device" => json!({"id": "older"}),
        "device_note" => json!({
            "sessions": [{"user": 7, "valid_from": 7, "until": TIME, "id": 9}], "device": {"program": "firefox", "system": "linux"},
        }),
        "device_listed" => json!({
            "session": {"user": 7, "valid_from": 7, "until": TIME, "id": 9}, "sort": 1, "label": r#"{"program":"firefox"}"#,
        }),
        "status_ended" => json!({"person": 7}),
        "report" => json!({
            "state": reported_state(), "english": {"message": text, "history": text}, "portuguese": {"message": text, "history": text},
        }),
        "hook_key" => json!({"hook": 7, "state": reported_state()}),
        "hook_settings" => json!({"notify": [bot], "expect_every": 300, "language": "pt"}),
        "allow_notify_anyway" => json!({"allowed": true}),
        "repeat" => json!({"rule": {"weekdays": [1, 5], "time": "09:00", "time_zone": "America/Sao_Paulo"}}),
        "next_time" => json!({"at": TIME}),
        "profile_field" => json!({"field": "title", "value": "Engenheira"}),
        "user_group" => json!({"id": GROUP, "name": "SRE"}),
        "group_member" => json!({"group": GROUP, "channel": null}),
        "sso_groups" => json!({"groups": ["sre"], "ids": [GroupId::of_provider("sre")]}),
        "tie" => json!({"source": "scim", "group": "SRE", "id": GROUP}),
        "declare" => json!({"keys": ["subject", "members"]}),
        "listen" => json!({"keep_position": true}),
        "handle" | "free_handle" => json!({"handle": "equipe"}),
        "schedule" => json!({"dst": null, "at": "2025-11-10T12:00:00.000000Z", "files": [FILE]}),
        "return_scheduled" => json!({"writer": 7, "refusal": Refusal::Archived}),
        "add_preview" => {
            json!({"address": "https://example.org/obra", "description": "A planta nova", "revision": 2})
        }
        "mail_invitation" => json!({"user": null, "link_id": 7, "language": "pt"}),
        "test_mail" | "request_email" | "mail_choices" => json!({"unread": false, "language": "en"}),
        "mail_note" => json!({"happening": "sent", "people": [7], "entry": 2, "language": "pt"}),
        _ => json!({}),
    }
}

fn reported_state() -> Value {
    json!({"key": 5, "severity": "warning", "order": [1_762_204_447_123_456_i64, 3], "digest": 6, "firing_count": 1, "firing": [8], "over": [9]})
}

/// Returns the operations that a cluster version introduced or gave new fields.
pub fn operations_added_in(version: u32, channel: &str, user: &str, text: &str) -> Vec<Operation> {
    let extended: &[&str] = match version {
        2 => &["publish", "message", "delete"],
        3 => &["publish", "message", "edit", "invitation_link"],
        5 => &["accept_invitation", "invitation_note", "mail_invitation"],
        _ => &[],
    };
    let is_added =
        |service: &&&str| Operation::introduced_in(service) == Some(version) || extended.contains(service);
    Operation::WIRE_NAMES
        .iter()
        .filter(is_added)
        .map(|service| operation_at(version, service, channel, user, text))
        .collect()
}

/// Returns an [`operation`] with all fields that it has in that cluster version.
pub fn operation_at(version: u32, service: &str, channel: &str, user: &str, text: &str) -> Operation {
    // The fields that each cluster version added. New ones go into the last map.
    let added: [Value; CLUSTER_VERSION as usize] = [
        json!({
            "channel": channel, "dst": user, "user": user, "message": text, "subject": text, "target": 1,
            "hash": "$argon2id$v=19$m=19456,t=2,p=1$c2Fs$aGFzaA",
        }),
        json!({
            // The first version's sample deletes entry 1.
            "target": if service == "delete" { 1 } else { 2 }, "reply_to": 2, "thread": 3, "mentions": [user],
            "emoji": "👍", "title": "Sala", "name": if service == "rename" { "Sala" } else { service }, "users": [user, "dora", "eva"],
            "channel": if service == "group" { "grupo-1" } else { channel },
            "markers": [{"channel": channel, "upto": 2, "users": [user]}], "mentions_all": true,
            "display_name": "Ana Lima", "display_key": "ana lima", "admin": true, "uses": 5, "expires_in": 3600, "id": if service == "upload" { json!(null) } else { json!(7) }, "secret": text,
            "level": "mentions", "seconds": 1800, "endpoint": "https://push.example/1", "p256dh": "BAc", "auth": "c2Fs",
            "language": "pt-BR", "page": "https://papo.example/", "signing_key": "07".repeat(32),
            "color": (service != "edit").then_some("#a30200"), "digest": if service == "hook" { "07" } else { "08" }.repeat(32), "identity": "07".repeat(32), "issuer": "https://sso.example",
            "session_seconds": 3600, "file": FILE, "size": 3, "offset": 0, "data": b"GIF", "len": 3, "last": true, "days": 30,
        }),
        json!({
            "color": "#a30200", "also_to_channel": true, "earlier": true, "remind_at": "2025-11-03T21:14:07.123456Z", "until": "2025-11-10T12:00:00.000000Z",
            "position": 1, "favourite": true, "text": "de férias", "time_zone": "America/Sao_Paulo", "start": "09:00", "end": "18:00",
            "days": if service == "working_hours" { json!([1, 5]) } else { json!(30) },
            "guest_of": [channel], "guest_until": "2025-11-10T12:00:00.000000Z", "email": "ana@example.org", "user_name": "a.lima",
            "external_id": "00u1", "attributes": "{}", "step": 58_740_148, "action": "invitation", "source": "07".repeat(16),
            "secret": if service == "enable_second_factor" { "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ" } else { text },
        }),
        json!({
            "other": "eva", "same": true, "admit": true, "verified": true, "doubt": "unverified", "traces": "A07", "state": "inactive",
            "guarded": true, "off": false, "key": service, "replaces": 2, "place": "/mnt/papo",
        }),
        json!({"repeats": 2, "letter": 2, "mail": 2}),
        json!({}),
    ];
    let own = own_keys(service, user, text);
    let fields: Value = added[..version as usize]
        .iter()
        .chain([&own])
        .filter_map(Value::as_object)
        .flat_map(Clone::clone)
        .collect();
    let read = Operation::read(service, fields).unwrap_or_else(|error| panic!("{service}: {error}"));
    let mut operation = read.unwrap_or_else(|| panic!("there is no operation {service}"));
    for part in operation.fields_mut() {
        if let Field::ExistingName(_, _, asked) | Field::NewName(_, _, asked) = part {
            *asked = name(asked.display()).into();
        }
    }
    operation
}

/// Returns the query `service` with all its keys, in a channel or, if `channel` is `None`, with `user`.
///
/// # Panics
/// If there is no such query, or one of its keys is missing in this file. Add it then.
pub fn query(service: &str, channel: Option<&str>, user: &str, index: Index) -> Query {
    let channel = channel
        .or_else(|| ["about", "short_about", "ties", "group_members"].contains(&service).then_some(user));
    let keys = json!({
        "channel": channel, "with": (channel.is_none() || service == "show_prompts").then_some(user), "users": [user], "person": user,
        "since": match service {
            "audit" | "audit_trail" | "takeout" => json!("2025-11-03T21:14:07.123456Z"),
            "presence" => Value::Null,
            _ => json!(index),
        },
        "before": (service != "ranked_search").then_some(index),
        "after": index, "around": index, "thread": index, "upto": index, "pinned": true,
        "link": "29-642b73c0a8a00", "limit": index % 200 + 1, "endpoint": "https://push.example/1",
        "offset": (service != "find_channels").then_some(index),
        "file": FILE, "query": "orçamento from:bia", "utc_offset": -180, "targets": [index],
        "at": (service == "message_at").then_some("2025-11-03T21:14:07.123456Z"), "of": "pedido-1",
        "oldest": "2025-11-03T21:14:07.123456Z", "latest": "2035-11-03T21:14:07.123456Z", "forwards": true, "call": index,
        "bot": user, "interaction": index, "socket": index, "release": true, "interactions_only": true, "channels": ["geral"], "ids": [ID],
        "account": (service == "forgot_password").then_some(user), "language": "pt",
        "to": user, "id": (service == "show_ephemeral").then_some(7), "message": "Só para você", "controls": json!([control()]).to_string(),
    });
    let read = Query::read(service, keys).unwrap_or_else(|error| panic!("{service}: {error}"));
    let mut query = read.unwrap_or_else(|| panic!("there is no query {service}"));
    for (_, asked) in query.handler_mut().names_mut() {
        *asked = name(asked.display()).into();
    }
    query
}

/// Returns the reply to the query `service` with all its keys; `None` if it is answered with records.
///
/// # Panics
/// If one of its keys is missing in this file. Add it then.
pub fn query_reply(service: &str, channel: &str, user: &str, text: &str, index: Index) -> Option<QueryReply> {
    let time = "2025-11-03T21:14:07.123456Z";
    let file = json!({
        "id": FILE, "name": text, "size": 3, "type": "image/gif", "width": 2, "height": 1, "thumbnail": FileId(7),
        "url": "/api/v1/files/000000000000f11e", "received": 3, "complete": true,
    });
    let mut message = json!({
    "index": index, "user": user, "message": text, "timestamp": time, "link": "29-642b73c0a8a00",
    "request_id": "pedido-1", "edited": time, "reply_to": 2, "mentions": [user], "mentions_all": true, "bot": true, "color": "#a30200",
    "reactions": {"👍": [user]}, "replies": 3, "pinned": true, "files": [file],
    });
    // The samples of the other reads were recorded without details.
    if service.starts_with("full_") || ["ranked_search", "messages_by_time"].contains(&service) {
        message["preview"] = json!({"index": index, "address": "https://example.org/obra", "title": text, "description": text});
        message["controls"] = json!([control()]);
        message["caption"] = json!(text);
        message["repliers"] = json!([user]);
    }
    // This one was recorded before it had these keys.
    if service == "own_messages" {
        (message["edited"], message["mentions"]) = (Value::Null, json!([]));
    }
    let deleted = json!({
        "index": 2, "user": user, "message": null, "timestamp": time, "link": "2-1", "reactions": {}, "replies": 1,
    });
    let entry = json!({
        "channel": channel, "title": "Sala", "subject": text, "private": true, "archived": true, "group": true,
        "joined": true, "users": [user], "owner": user, "default": true, "members": 3, "retention_days": 30,
    });
    let unread = |key: &str, name| {
        let threads = json!([{"thread": 2, "unread": 3, "mentions": 1}]);
        json!({key: name, "title": "Sala", "unread": 5, "mentions": 2, "upto": 4, "last": index, "threads": threads})
    };
    let ids = json!({
        "team": ID, "users": [{"id": ID, "user": user}],
        "channels": [{"id": ID, "channel": channel, "title": "Sala", "private": true, "group": true}],
    });
    let keys = match service {
        "about" => {
            let mut about = entry;
            about["members"].take();
            about
        }
        "presence" => json!({"online": [user]}),
        "file" => file,
        "download" => json!({"data": b"GIF"}),
        "cluster" => json!({
            "servidores": [
                {
                    "name": "servidor-1", "answered": true, "rank": 1, "role": "coordinator", "applied": index, "behind": 0,
                    "catch_up_to": index, "catch_up_seconds": 2, "clock_offset_ns": -38_400, "clock_bound_ns": 323_000,
                    "disk_bytes": 4096, "disk_free_bytes": 8192, "uptime_ms": 60_000, "release": "0.4.0",
                },
                {"name": "servidor-2", "answered": false, "rank": 2},
            ],
            "coordinator": "servidor-1", "commit": index, "cluster_version": 4, "supported_version": 4,
            "elections": [{"epoch": 2, "coordinator": "servidor-1", "timestamp": time, "failover": true}],
            "archives": [{"place": "/mnt", "of_original": false, "flaw": "silent", "index": 2, "behind_ms": 11_000, "verified": time}],
            "needs_operator": [
                {"kind": "cut_off", "text": "Check the network.", "servidor": "servidor-1", "other": "servidor-2"},
                {
                    "kind": "archive", "text": "Start the archiver.", "place": "/mnt", "flaw": "silent", "reason": "",
                    "silent_ms": 11_000, "behind_ms": 11_000,
                },
            ],
        }),
        "storage" => json!({
            "max_file_size": 100, "account_quota": 1000, "chat_quota": 10_000, "account_used": 3, "chat_used": index,
            "chunk_bytes": 64, "max_files": 20,
        }),
        "retention_policy" => json!({
            "days": 365, "may_set": true, "channels": [{"channel": channel, "title": "Sala", "days": 30}],
        }),
        "search" | "full_search" | "ranked_search" => {
            let mut hit = message;
            (hit["channel"], hit["title"], hit["highlights"]) =
                (json!(channel), json!("Sala"), json!([text]));
            json!({
                "messages": [hit], "more": true, "next": index, "indexing": 42, "unknown": ["from:zed"],
                "near": [index], "cut_short": true,
            })
        }
        "lookup" | "full_lookup" => {
            let mut found = message;
            (found["channel"], found["revision"], found["followers"]) =
                (json!(channel), json!(index), json!([user]));
            json!({"messages": [found], "removed": [{"index": 2, "with": user}], "rest": [3]})
        }
        "activity" | "threads" | "saved" | "full_activity" | "full_threads" | "full_saved" => {
            let more = json!({
                "channel": channel, "title": "Sala", "at": index, "call": "reminder", "unread": true, "remind_at": time,
                "also_to_channel": true, "last_reply": {"index": 9, "user": user, "timestamp": time},
            });
            let listed: Value =
                [message, more].iter().filter_map(Value::as_object).flat_map(Clone::clone).collect();
            json!({"messages": [listed], "more": true, "next": index, "all": [index]})
        }
        "people_changes" => json!({"people": [{"user": user}], "deletions": true, "stale": true}),
        "sidebar" => json!({
            "sections": [{"id": index, "name": text}],
            "conversations": [{"channel": channel, "favourite": true, "section": index}, {"with": user, "closed": index}],
        }),
        "departure" => json!({
            "channels": [{"channel": channel, "to": user, "abandoned": false}], "hidden_channels": 1, "tokens": 2, "invitation_links": 3,
            "hooks": [{"name": user, "channel": channel, "to": user}], "bots": [user], "bot_tokens": [user],
        }),
        "accounts" => json!({"total": 1, "accounts": [{
            "id": "642b73c0a8a00-29-0", "user": user, "user_name": text, "is_managed": true, "external_id": "00u1", "attributes": "{}",
            "email": "ana@example.org", "display_name": text, "active": true, "unclaimed": true, "admin": true, "created": time,
        }]}),
        "second_factor" => json!({
            "enabled": false, "required": true, "available": true, "recovery_codes_left": 0, "secret": "GEZD", "uri": "otpauth://totp/",
        }),
        "audit" => json!({"next": index, "events": [{
            "index": index, "timestamp": time, "action": "retention", "by": user, "source": "person", "user": user, "channels": [channel],
            "days": 30, "until": time, "id": 7, "server": "servidor-1", "version": 3,
        }]}),
        "audit_trail" => json!({"next": index, "events": [{
            "index": index, "timestamp": time, "action": "keep_account", "by": user, "source": "person", "user": user, "channels": [""],
            "by_number": 2, "user_number": 3, "channel_number": 4, "other": user, "place": "/mnt/papo",
        }]}),
        "admission_rules" => {
            json!({"registration": "open", "registration_fixed": true, "open": true, "keyless": true, "keyless_fixed": true})
        }
        "login_rules" => json!({"guarded": true, "off": true, "without_sign_on": 2}),
        "team" => json!({"name": text, "picture": FILE, "has_admin": true, "device_copies_off": true}),
        "greeting" => json!({"empty": true, "team": text, "ended": "setup_ended", "resets": true}),
        "handles" => {
            json!({"handles": [{"handle": "equipe", "channel": channel, "members": 3, "joined": true}]})
        }
        "scheduled" => json!({"next": index, "messages": [{
            "index": index, "channel": channel, "dst": user, "message": text, "at": time, "reply_to": 2, "also_to_channel": true,
            "files": [file], "refused": "restored",
        }]}),
        "previews" => {
            json!({"previews": [{"index": index, "address": "https://example.org/obra", "title": text, "description": text}]})
        }
        "calls" => json!({"available": true, "reachable": true, "calls": [{
            "call": index, "channel": channel, "user": user, "started": time, "users": [user], "ringing": [user],
        }]}),
        "join_call" => json!({"room": "papo-7-7-call-2", "identity": "7.7.9.1", "user": user}),
        "devices" => json!({"incomplete": true, "devices": [{
            "id": "5041470000000009", "current": true, "login": "page", "program": "firefox", "system": "linux",
            "first_seen": time, "last_used": time,
        }]}),
        "own_mail" => {
            json!({"enabled": true, "email": "ana@example.org", "unconfirmed": true, "may_choose": true, "unread": true, "language": "pt"})
        }
        "mail_status" => json!({
            "enabled": true, "waiting": 2, "problem": text, "last_sent": time, "uninvited": 3, "without_address": 1,
            "attempts": [{"index": index, "timestamp": time, "email": "ana@example.org", "test": true, "error": text}],
        }),
        "takeout" => json!({
            "team": ID, "team_name": text, "next": index, "emoji": [["festa", file]],
            "people": [{"index": 2, "id": ID, "listed": true, "person": {"user": user}, "picture": file}],
            "channels": [{"index": 3, "id": ID, "name": channel, "subject": text, "created": time, "owner": 2, "members": [2]}],
            "messages": [{"present": message, "conversation": [3, 0], "author": 2, "reactions": [["👍", [2]]], "root_timestamp": time}],
        }),
        "setup_link" => json!({"invitation": "convite.7.c2Fs", "page_url": "https://papo.example"}),
        "refused_logins" => json!({"logins": [{
            "identity": "07", "timestamp": time, "reason": "unverified", "account": user, "email": "ana@example.org", "verified": false,
            "user_name": text, "display_name": text,
        }]}),
        "named_invitations" => {
            json!({"invitations": [{"id": 7, "user": user, "by": user, "admin": true, "until": time}], "next": index})
        }
        "review" => json!({"total": 2, "hidden": 1, "items": [{
            "kind": "address", "timestamp": time, "suspended": true, "replaced": false, "user": user, "by": user, "channel": channel,
            "email": "ana@example.org", "id": 7, "action": "make_public",
        }]}),
        "notices" => {
            json!({"notices": [{"timestamp": time, "kind": "admin_left", "by": user, "user": user, "number": index}]})
        }
        "find_people" => {
            json!({"people": [{"user": user}], "ambiguous": [user], "missing": [text], "total": 2, "accounts": index})
        }
        "user_groups" => {
            json!({"total": 2, "groups": [{"id": GROUP, "source": "scim", "name": text, "external_id": "00g1", "members": 3}]})
        }
        "group_members" => json!({"members": [{"user": user, "id": "29-1-0", "left": true}], "next": index}),
        "ties" => json!({
            "ties": [{"source": "file", "group": text, "members": 3, "declared": true}], "preview": {"users": [user], "total": 2},
        }),
        "inspect_team" => json!({
            "chat": {"name": text, "retention_days": 30, "has_messages": true, "declared": ["name"], "channels": [channel], "bots": [user]},
            "channel": {"name": channel, "private": true, "handle": "equipe", "owner": user, "is_adopted": true, "declared": ["members"]},
            "names": [{"holder": "person", "name": user, "member": true}], "revoked": [7],
        }),
        "suspensions" => {
            json!({"suspensions": [{"user": user, "address": true, "login": false}], "next": index})
        }
        "find_channels" => json!({"channels": [entry], "total": 2, "abandoned": [channel]}),
        "short_about" => {
            let mut about = entry;
            about["members"] = index.into();
            about
        }
        "changed_lists" => json!({
            "lists": {"team": {"tag": "07", "reply": r#"{"has_admin":true}"#}, "scheduled": {"tag": "08"}},
            "cluster_version": 5, "supported_version": 5,
        }),
        "people_updates" => {
            json!({"gaps": [{"after": user, "before": user}], "people": [{"user": user}], "stale": true})
        }
        "full_presence" => json!({
            "online": [user], "markers": [{"channel": channel, "thread": 2, "upto": index}, {"with": user, "upto": index}],
            "incomplete": true, "stale_before": 2, "next": index,
        }),
        "repliers" => json!({"threads": [{"index": index, "users": [user]}]}),
        "receipt" => json!({"found": index, "spent": true, "next": index}),
        "read_tokens" => json!({"ids": [7]}),
        "message_controls" => {
            json!({"messages": [{"index": index, "message": text, "mentions": [user], "controls": [control()]}], "rest": [3]})
        }
        "apps" => json!({"apps": [app(user, text)], "subscriptions": ["app_mention"]}),
        "commands" => {
            json!({"commands": [{"name": "deploy", "description": text, "bot": user}], "built_in": ["msg"]})
        }
        "views" => json!({"views": [{
            "view": index, "revision": index, "bot": user, "user": user, "root": 2, "previous": 2, "opened": time, "trigger": 1,
            "submission": index, "waiting": true, "problem": "file_input", "clear_on_close": true, "title": text, "submit": text,
            "close": text, "layout": [{"type": "actions", "elements": [{"type": "radios", "action_id": "a", "options": [
                {"label": text, "value": "1", "text": {"markdown": text, "mentions": [user]}},
            ]}]}],
        }]}),
        "interaction_state" => json!({"state": "answered", "bot": user}),
        "ids" => json!({"ids": ids, "people": [{"user": user}]}),
        "bot_events" => {
            json!({"upto": index, "more": true, "restored": true, "listens": true, "ids": ids, "events": [{
                "service": "press", "index": index, "timestamp": time, "user": user, "channel": channel, "with": user, "about": message,
                "thread": {"index": 2, "link": "2-1", "user": user}, "emoji": "👍", "by": user, "name": "deploy", "text": text,
                "control": control(), "blocks": "[]", "ephemeral": 7, "expires": time,
            }]})
        }
        "message_sources" => {
            json!({"messages": [{"index": index, "source": "{}", "parts": [2, index]}], "rest": [3]})
        }
        "sync_stream" => json!({"state": "open", "length": 7, "news": text, "has_turn": true}),
        "bot_socket" => json!({"granted": true, "position": index}),
        "bot_status" => {
            json!({"socket_mode": true, "connected": true, "behind": 3, "more": true, "behind_since": time})
        }
        "local_time" => json!({"time_zone": "America/Sao_Paulo", "off_until": time}),
        "message_at" => json!({"found": index, "link": "29-642b73c0a8a00", "written": time}),
        "messages_by_time" => json!({"messages": [message], "next": index}),
        "describe" => json!({
            "people": [{"user": user, "created": time, "time_zone": "America/Sao_Paulo"}], "target": index,
            "channels": [{"channel": channel, "created": {"timestamp": time, "by": user}, "subject_set": {"timestamp": time}}],
        }),
        "doubles" => {
            json!({"doubles": [{"user": user, "other": text, "reason": "name", "confirmed": true}], "total": 1})
        }
        "directory_match" => {
            json!({"doubt": "deactivated", "managed": true, "disposable": true, "twin": user})
        }
        "custom_emoji" => json!({
            "emoji": [{"index": index, "name": text, "file": FILE, "user": user, "may_remove": true}], "next": index, "total": 2, "may_add": true,
        }),
        "directory" => json!({"channels": [entry]}),
        "full_preferences" => json!({
            "conversations": [{"channel": channel, "level": "mentions"}], "paused": false, "default_level": "all", "keywords": [text],
        }),
        "preferences" => json!({
            "conversations": [{"channel": channel, "level": "all"}, {"with": user, "level": "none"}], "paused": true,
            "paused_until": time,
        }),
        _ => json!({
            "people": [{"user": user, "display_name": text, "avatar": FILE, "admin": true, "by_operator": true, "removed": true, "bot": true, "owner": user, "sso": true, "sso_only": true}],
            "tokens": [{"id": 7, "name": text, "user": user, "channel": channel, "created": time, "bot": true}], "bots": [user],
            "may_create_bot": true,
            "invitations": [{
                "id": 7, "invitation": "convite.7.c2Fs", "by": user, "created": time, "expires": time, "uses": 5, "used": 2,
            }],
            "next": index, "key": "BAc", "subscribed": true,
            "users": [user], "channels": [channel], "online": [user], "channel": channel, "title": "Sala",
            "with": user, "messages": [message], "root": deleted, "older": true, "newer": false, "more": true,
            "events": [{"index": 3, "timestamp": time, "service": "subject", "by": user, "subject": text}],
            "found": index, "may": {"own": ["edit"], "others": ["react"], "here": ["post"]},
            "conversations": [unread("channel", channel), unread("with", user)],
        }),
    };
    QueryReply::read(service, keys).unwrap_or_else(|error| panic!("{service}: {error}"))
}

/// Returns each kind of signal, in a channel or, if `channel` is `None`, with `user`.
///
/// # Panics
/// If a key of a signal is missing in this file. Add it then.
pub fn signals(
    channel: Option<&str>,
    user: &str,
    thread: Option<Index>,
) -> [Signal; Signal::WIRE_NAMES.len()] {
    let (channel, user) = (channel.map(str::to_owned), user.to_owned());
    let with = channel.is_none().then(|| user.clone());
    let before = "2025-11-03T21:14:07.123456Z".to_owned();
    let expired = Signal::Expired { channel: channel.clone(), with: with.clone(), before };
    let [interaction, ephemeral] = ["interaction", "ephemeral"].map(|service| {
        let keys = json!({
            "service": service, "channel": channel, "with": with, "thread": thread, "interaction": 70_000, "state": "expired",
            "bot": user, "command": "deploy", "id": 7, "user": user, "message": "Só para você", "controls": [control()], "proof": "07.{}",
        });
        serde_json::from_value(keys).expect("its keys are among these")
    });
    let [status, prompts] = ["assistant_status", "assistant_prompts"].map(|service| {
        let keys = json!({
            "service": service, "user": user, "channel": channel, "thread": 2, "text": "pensa…", "title": "Sugestões",
            "prompts": [{"title": "Resumo", "message": "Resuma o canal."}],
        });
        serde_json::from_value(keys).expect("its keys are among these")
    });
    let [call_changed, call_ended] = ["call_changed", "call_ended"].map(|service| {
        let keys = json!({
            "service": service, "call": 70_000, "channel": channel, "with": with, "user": user, "started": "2025-11-03T21:14:07.123456Z",
            "users": [user], "ringing": ["ana"], "seconds": 90, "missed": ["ana"],
        });
        serde_json::from_value(keys).expect("its keys are among these")
    });
    let urged =
        Signal::NotifiedAnyway { user: user.clone(), target: 2, channel: channel.clone(), at: 70_000 };
    [
        Signal::Read { channel: channel.clone(), with, thread, upto: 70_000 },
        Signal::Typing { user: user.clone(), channel: channel.clone(), thread },
        Signal::MemberJoined { channel: channel.clone().unwrap_or_default(), user: user.clone(), at: 70_000 },
        Signal::MemberLeft {
            channel: channel.unwrap_or_default(),
            user: user.clone(),
            by: Some("ana".to_owned()),
        },
        Signal::Person { user },
        Signal::PreferencesChanged,
        expired,
        Signal::MarksChanged,
        Signal::EmojiChanged { removed: Some(FILE.to_string()) },
        Signal::TeamChanged,
        interaction,
        ephemeral,
        Signal::ScheduledChanged,
        serde_json::from_value(
            json!({"service": "view", "bot": "robo", "view": 9, "trigger": 7, "problem": "file_input"}),
        )
        .expect("its keys"),
        serde_json::from_value(json!({"service": "bot_event", "at": 70_000})).expect("it has one key"),
        status,
        prompts,
        call_changed,
        call_ended,
        urged,
    ]
}

/// Returns the keys of `bot_settings`.
pub fn app(bot: &str, text: &str) -> Value {
    json!({
        "bot": bot, "events": ["app_mention", "message.im"], "home": true, "assistant": true, "description": text,
        "shortcuts": [{"type": "global", "callback_id": "deploy", "name": text, "description": text}],
        "prompts": [{"title": text, "message": text}], "escaped_commands": ["deploy"],
    })
}

/// Returns the JSON of a layout with one optional field.
pub fn form() -> String {
    json!([{"type": "input", "block_id": "b1", "label": "Motivo", "optional": true, "element": {"type": "text", "action_id": "ok"}}]).to_string()
}

/// Returns a menu with all keys that a control can have.
pub fn control() -> Value {
    json!({
        "action_id": "ok", "block_id": "b1", "label": "Aprovar", "value": "sim", "style": "primary", "context": "Pedido 7",
        "confirm": {"title": "Aprovar?", "text": "Não há volta.", "confirm": "Sim", "deny": "Não"},
        "options": [{"label": "Sim", "value": "sim"}],
    })
}

/// Returns the payloads that only the system itself writes.
fn system(version: u32) -> Vec<Payload> {
    let voters = vec![
        Voter { id: id("servidor-1", 1), rank: 1 },
        Voter { id: id("servidor-2", 2), rank: 2 },
        Voter { id: id("servidor-3", 3), rank: 3 },
    ];
    vec![
        Payload::Bootstrap(Bootstrap {
            cluster: ClusterId(0xfeed),
            voters,
            session_key: vec![0xab; 32],
            cluster_version: 1,
        }),
        Payload::Noop,
        Payload::AddVoter(Voter { id: id("servidor-2", 20), rank: 2 }),
        Payload::RemoveVoter { voter: id("servidor-2", 2), replaced_by: Some(DiskId(20)) },
        Payload::RemoveVoter { voter: id("servidor-3", 3), replaced_by: None },
        Payload::RaiseClusterVersion(version),
    ]
}

/// Returns each kind of step of a restore.
pub fn restore_steps(time: WallTime) -> Vec<RestoreStep> {
    let reservations = [Reservation::Open, Reservation::Locked, Reservation::LockedAgain];
    let operation = operation("publish", "Geral", "", "de volta");
    let record = RestoreStep::Record {
        operation,
        time,
        clock: Lamport::new(5),
        is_authenticated: true,
        is_tracked: true,
    };
    reservations.into_iter().map(RestoreStep::Reserve).chain([record]).collect()
}

/// Returns an upload that is cancelled, one whose bytes are in a bucket and that is sent, and a profile picture. Only a
/// backup can choose their ids.
fn uploads(version: u32) -> Vec<Operation> {
    let limits = FileLimits { file: Some(100), account: None, chat: Some(1000) };
    let upload = |id, in_bucket| StartUpload {
        id: Some(id),
        in_bucket,
        limits,
        ..StartUpload::new("ação.gif", Some(3))
    };
    let media = Some(Media { media_type: "image/gif".to_owned(), pixels: Some((2, 1)) });
    let chunk = |id| UploadChunk { media: media.clone(), ..UploadChunk::new(id, 0, *b"GIF", false) };
    let sent = FileId(7);
    let extensions = Extensions { files: vec![sent.into()], ..Extensions::default() };
    let of_version_3 = ["add_emoji", "remove_emoji", "attach", "detach"]
        .into_iter()
        .filter(|_| version >= 3)
        .flat_map(|service| {
            let mut operation = operation(service, "Geral", "Ana", "");
            let id = match &mut operation {
                Operation::AddEmoji(it) => it.file,
                Operation::AttachFile(it) => {
                    it.file = FileId(8);
                    it.file
                }
                _ => return vec![operation],
            };
            vec![upload(id, false).into(), chunk(id).into(), operation]
        });
    let of_version_2 = [
        upload(FILE, false).into(),
        operation("cancel_upload", "", "", ""),
        upload(sent, true).into(),
        UploadChunk { data: None, in_bucket: true, seal: "07".repeat(32).into(), ..chunk(sent) }.into(),
        SendToChannel { extensions, ..SendToChannel::new(name("Geral").into(), "".into()) }.into(),
        upload(FILE, false).into(),
        chunk(FILE).into(),
        operation("avatar", "", "", ""),
    ];
    of_version_3.chain(of_version_2).collect()
}

/// Returns what the bot of the samples does with Dora and an operator. The first of these requests becomes the entry `first`.
fn with_bot(first: Index) -> impl Iterator<Item = (Option<Name>, RequestId, Payload)> {
    let steps = [
        (None, "command"),
        (Some("dora"), "run_command"),
        (Some("bot"), "acknowledge"),
        (Some("bot"), "listen"),
        (Some("bot"), "heard"),
        (Some("bot"), "controls"),
        (Some("dora"), "press"),
        (None, "skip_backlog"),
        (None, "read_token"),
    ];
    steps.into_iter().map(move |(author, service)| {
        let mut operation = operation(service, "Geral", "bot", "agora");
        match &mut operation {
            Operation::Acknowledge(it) => it.interaction = first + 1,
            Operation::SetControls(it) => it.revision = None,
            _ => {}
        }
        let id = if author.is_some() { RequestId::Client } else { RequestId::Operator };
        (author.map(name), id(service.to_owned()), operation.into())
    })
}

/// Returns the settings of the bot, and Dora's chat with it.
fn with_assistant() -> [(Option<Name>, RequestId, Payload); 4] {
    let steps = [
        (None, "bot_settings"),
        (None, "bot_addresses"),
        (Some("dora"), "thread_title"),
        (Some("dora"), "thread_context"),
    ];
    steps.map(|(author, service)| {
        let id = if author.is_some() { RequestId::Client } else { RequestId::Operator };
        (author.map(name), id(service.to_owned()), operation(service, "Geral", "bot", "agora").into())
    })
}

/// Returns Dora's Home tab, and a command of hers that is claimed. That command becomes the entry `first`.
fn with_views(first: Index) -> [(Option<Name>, RequestId, Payload); 4] {
    let steps = [
        ("dora", "run_command", "bot"),
        ("bot", "answer", "dora"),
        ("dora", "interact", "bot"),
        ("bot", "show_view", "dora"),
    ];
    steps.map(|(author, service, other)| {
        let mut operation = operation(service, "Geral", other, "agora");
        if let Operation::AnswerInteraction(answer) = &mut operation {
            answer.interaction = first;
        }
        (Some(name(author)), RequestId::Client(format!("{service}-5")), operation.into())
    })
}

/// Returns the scheduled messages, previews and mails that take effect. The first of these requests becomes the entry `first`.
fn everyday(first: Index) -> impl Iterator<Item = (Option<Name>, RequestId, Payload)> {
    let of_dora = ["schedule", "unschedule", "add_preview", "request_email", "confirm_email"]
        .map(|it| (Some("dora"), it));
    of_dora.into_iter().chain([(None, "mail_invitation"), (None, "test_mail")]).map(
        move |(author, service)| {
            let mut operation = operation(service, "Geral", "dora", "amanhã");
            match &mut operation {
                Operation::ScheduleMessage(it) => {
                    it.0.target = None;
                    it.0.also_to_channel = false;
                    it.0.files.clear();
                }
                Operation::Unschedule(it) => it.target = first,
                Operation::AddPreview(it) => it.0.revision = None,
                Operation::MailInvitation(it) => it.link_id = None,
                _ => {}
            }
            let id = if author.is_some() { RequestId::Client } else { RequestId::Operator };
            (author.map(name), id(service.to_owned()), operation.into())
        },
    )
}

/// Returns a message with a keyword and without a preview, and one that sends a scheduled message.
fn with_extras() -> [(Option<Name>, RequestId, Payload); 2] {
    [("sem-previa", None), ("agendada", Some(2))].map(|(id, scheduled)| {
        let mut extras =
            MessageExtras { no_preview: scheduled.is_none(), scheduled, ..MessageExtras::default() };
        extras.keywords.now.extend(scheduled.is_none().then_some(7));
        let message = operation_at(1, "publish", "Geral", "dora", "https://example.org/");
        (Some(name("dora")), RequestId::Client(id.to_owned()), Payload::message(message, extras))
    })
}

/// Returns the start and the end of a call. The start becomes the entry `first`.
fn with_call(first: Index) -> [(Option<Name>, RequestId, Payload); 2] {
    let extras = MessageExtras { call: true, ..MessageExtras::default() };
    let start = operation_at(1, "publish", "Geral", "dora", "Chamada");
    let mut end = operation("end_call", "Geral", "dora", "");
    if let Operation::EndCall(end) = &mut end {
        end.target = first;
    }
    [
        (Some(name("dora")), RequestId::Client("chamada".to_owned()), Payload::message(start, extras)),
        (None, RequestId::Operator("chamada".to_owned()), end.into()),
    ]
}

/// Returns the writes of a hook with a key, and of somebody on call. The first becomes the entry `first`.
fn with_incident(first: Index) -> Vec<(Option<Name>, RequestId, Payload)> {
    let digest = TokenDigest::of("hook_vigia");
    let (hook, state) = (digest.id(), reported_state());
    let reported = Reported { hook, state: serde_json::from_value(state.clone()).expect("it is a state") };
    let read = |service, keys: Value| {
        let mut operation = Operation::read(service, keys).expect("its keys").expect("an operation");
        for (_, named) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
            *named = name(named.display()).into();
        }
        operation
    };
    let alert = read("publish", json!({"channel": "Plantão", "message": "Disco cheio", "bot": true}));
    let extras = MessageExtras { report: Some(Box::new(reported)), ..MessageExtras::default() };
    let history = json!({"channel": "Plantão", "message": "Melhorou", "reply_to": first + 2, "quiet": true});
    let key = RestoreStep::Record {
        operation: read(
            "hook_key",
            json!({"hook": hook, "target": first + 2, "channel": "Plantão", "state": state}),
        ),
        time: TIME,
        clock: Lamport::new(5),
        is_authenticated: true,
        is_tracked: false,
    };
    let later =
        json!({"channel": "Plantão", "message": "Troca de turno", "at": "2035-11-10T12:00:00.000000Z"});
    let rule = json!({"day_of_month": 31, "time": "09:00", "time_zone": "America/Sao_Paulo"});
    let writes = [
        ("bia", read("channel", json!({"channel": "Plantão"})).into()),
        ("bia", read("hook", json!({"channel": "Plantão", "name": "vigia", "digest": digest})).into()),
        ("vigia", Payload::message(alert, extras)),
        ("bia", read("schedule", later).into()),
        ("bia", read("repeat", json!({"target": first + 3, "rule": rule})).into()),
        ("vigia", read("publish", history).into()),
        ("vigia", read("report", json!({"hook": hook, "state": state})).into()),
        ("vigia", Payload::Restore(key)),
        ("bia", read("join", json!({"channel": "Plantão"})).into()),
        ("bia", read("hook_settings", json!({"id": hook, "notify": ["bia"], "expect_every": 300})).into()),
        ("bia", operation("subscribe", "", "", "").into()),
        ("bia", operation("test_push", "", "", "").into()),
    ];
    let numbered = writes.into_iter().zip(0..);
    numbered
        .map(|((author, payload), number)| {
            (Some(name(author)), RequestId::Client(format!("incidente-{number}")), payload)
        })
        .collect()
}

/// Returns the writes that fill a channel from a directory and a provider.
fn with_user_groups() -> Vec<(Option<Name>, RequestId, Payload)> {
    let writes = [
        (Some("bia"), "profile_field"),
        (None, "user_group"),
        (None, "group_member"),
        (None, "tie"),
        (None, "declare"),
        (Some("bia"), "sso_groups"),
    ];
    let write = |(author, service): (Option<&str>, _)| {
        let id = RequestId::Client(format!("grupos-{service}"));
        (author.map(name), id, operation(service, "Plantão", "bia", "").into())
    };
    writes.map(write).into()
}

/// Returns the writes by which the bot streams, and continues a text with a layout.
fn with_long_answer() -> [(Option<Name>, RequestId, Payload); 2] {
    ["join_stream", "controls"].map(|service| {
        let mut operation = operation(service, "Geral", "bot", "agora");
        if let Operation::SetControls(controls) = &mut operation {
            controls.revision = None;
            controls.layout = Some(r#"[{"type":"divider"}]"#.into());
            controls.continues = Some(1);
        }
        (Some(name("bot")), RequestId::Client(format!("longa-{service}")), operation.into())
    })
}

/// Returns a message that says what its author saw.
fn with_expectation() -> (Option<Name>, RequestId, Payload) {
    let keys = json!({"id": "0123456789A", "private": true, "as_of": 7, "link": "a-b", "revision": 8});
    let expectation = serde_json::from_value(keys).expect("these are its keys");
    let message = operation_at(1, "publish", "Geral", "dora", "entre nós");
    let payload = Payload::checked(message, MessageExtras::default(), expectation);
    (Some(name("dora")), RequestId::Client("conferida".to_owned()), payload)
}

/// Returns a restored message with a text file, and the note of that text.
fn with_text_file() -> impl Iterator<Item = (Option<Name>, RequestId, Payload)> {
    let extensions = Extensions { files: vec![TEXT_FILE.into()], ..Extensions::default() };
    let operations: [Operation; 3] = [
        StartUpload { id: Some(TEXT_FILE), ..StartUpload::new("ata.txt", Some(3)) }.into(),
        UploadChunk::new(TEXT_FILE, 0, *b"ata", false).into(),
        SendToChannel { extensions, ..SendToChannel::new(name("Geral").into(), "".into()) }.into(),
    ];
    let restored = operations.into_iter().map(|operation| {
        let (id, clock) = (RequestId::Client(format!("ata-{}", operation.wire_name())), Lamport::new(5));
        let step =
            RestoreStep::Record { operation, time: TIME, clock, is_authenticated: true, is_tracked: true };
        (Some(name("dora")), id, Payload::Restore(step))
    });
    let note = operation("file_text", "", "", "ata");
    restored.chain([(None, RequestId::Operator("ata".to_owned()), note.into())])
}

/// Returns every possible request: from operators, from users, and for users imported from another system.
pub fn write_requests(version: u32) -> Vec<WriteRequest> {
    let operator = |payload| (None, RequestId::Operator("pedido-1".to_owned()), payload);
    let operators = [
        operator(Payload::AddDesiredMember { name: "servidor-4".to_owned() }),
        operator(Payload::RemoveDesiredMember { name: "servidor-1".to_owned() }),
    ];
    let operations =
        || (1..=version).flat_map(|version| operations_added_in(version, "Geral", "Ana", "olá, mundo\n☕"));
    let people = (7..).zip(operations()).map(|(counter, operation)| {
        (Some(name("Ana")), RequestId::Broker { incarnation: u64::MAX, counter }, operation.into())
    });
    let imported = (1..).zip(operations()).map(|(number, operation)| {
        let payload = Payload::Imported { operation, time: TIME, clock: Lamport::new(5) };
        (Some(name("bia")), RequestId::Client(format!("pedido-{number}")), payload)
    });
    // Ana owns the channel, and users cannot remove themselves.
    let about_others = ["invite", "remove"].map(|service| {
        let operation = operation(service, "Geral", "bia", "");
        (Some(name("Ana")), RequestId::Client(service.to_owned()), operation.into())
    });
    let restored = (1..).zip(restore_steps(TIME)).filter(|_| version >= 2).map(|(number, step)| {
        (Some(name("caio")), RequestId::Client(format!("passo-{number}")), Payload::Restore(step))
    });
    // A group needs more people.
    let logins = ["dora", "eva"].into_iter().filter(|_| version >= 2).map(|user| {
        (Some(name(user)), RequestId::Client(user.to_owned()), operation("login", "", "", "").into())
    });
    // Nobody in the sample is an administrator, so only a backup can hold what they do.
    let administered =
        ["role", "invitation_link", "revoke_invitation", "revoke_token", "bot", "token", "hook"]
            .into_iter()
            .filter(|_| version >= 2);
    let of_accounts = [
        "provision",
        "directory_entry",
        "email",
        "display_name",
        "sso_email",
        "enable_second_factor",
        "use_code",
        "require_second_factor",
        "guest",
        "guest_ended",
        "deactivate",
        "reactivate",
        "delete_messages",
    ];
    let administered = administered.chain(of_accounts.into_iter().filter(|_| version >= 3));
    let of_identities = [
        "sso_claims",
        "connect_login",
        "dismiss_login",
        "directory_status",
        "twin",
        "keep_account",
        "end_sessions",
        "password_rules",
        "drop_password",
        "accept_invitation",
    ];
    let administered = administered.chain(of_identities.into_iter().filter(|_| version >= 4));
    let administered = administered.chain(["reinstate"].into_iter().filter(|_| version >= 5));
    let administered = administered.chain(["admission"].into_iter().filter(|_| version >= 6));
    let of_the_chat = ["make_public", "setup", "team_name", "team_picture", "device_copies"];
    let administered = administered.chain(of_the_chat.into_iter().filter(|_| version >= 4));
    let restored = restored.chain(administered.map(|service| {
        // Bia stays an administrator, so that Ana is not the last one.
        let user =
            if of_accounts.contains(&service) || of_identities.contains(&service) { "eva" } else { "bia" };
        let (operation, clock) = (operation(service, "Geral", user, "segredo"), Lamport::new(5));
        let step =
            RestoreStep::Record { operation, time: TIME, clock, is_authenticated: true, is_tracked: false };
        (Some(name("caio")), RequestId::Client(service.to_owned()), Payload::Restore(step))
    }));
    let restored =
        restored.chain((1..).zip(uploads(version)).filter(|_| version >= 2).map(|(number, operation)| {
            let step = RestoreStep::Record {
                operation,
                time: TIME,
                clock: Lamport::new(5),
                is_authenticated: true,
                is_tracked: true,
            };
            (Some(name("dora")), RequestId::Client(format!("arquivo-{number}")), Payload::Restore(step))
        }));
    let upkeep = [
        Payload::Purge { channel: 1, entries: vec![2, 3] },
        Payload::Files(FileUpkeep::Room { name: "servidor-1".to_owned(), bytes: 1 << 33 }),
        Payload::Files(FileUpkeep::Expire(TIME)),
        Payload::Files(FileUpkeep::Swept(FILE, 9)),
        Payload::Expire(Box::new(Expiry {
            channel: Some(1),
            setting: 9,
            before: TIME,
            conversations: vec![
                (Timeline::Channel(1), vec![(2, None), (3, Some(2))]),
                (Timeline::Pair(4, 5), vec![(6, None)]),
            ],
            refused: vec![7],
            block: Some(SweptBlock { first: 0, oldest: Some(TIME), as_of: (9, TIME) }),
            account: None,
        })),
        Payload::Expire(Box::new(Expiry {
            before: TIME,
            conversations: vec![(Timeline::Pair(4, 5), vec![(6, None)])],
            account: Some(SweptAccount { user: 4, is_finished: true }),
            ..Expiry::default()
        })),
        Payload::Fork(ForkStep::Promote),
        operation("retire_archive", "", "", "").into(),
        Payload::Files(FileUpkeep::Delete(FileId(404))),
        operation("accept_clock", "", "", "").into(),
    ];
    let since_version = |payload: &Payload| match payload {
        Payload::Files(FileUpkeep::Delete(_)) => 5,
        Payload::Expire(expiry) if expiry.account.is_some() => 3,
        Payload::Fork(_) => 3,
        payload => payload.required_version().max(2),
    };
    let upkeep = upkeep.into_iter().filter(|payload| since_version(payload) <= version).map(operator);
    let all = operators.into_iter().chain(logins).chain(people).chain(imported).chain(about_others);
    // These delete the channel and then Ana's account, so they must come last.
    let is_last = |(_, _, payload): &(_, _, Payload)| {
        matches!(payload, Payload::Chat(Operation::DeleteAccount(_) | Operation::DeleteChannel(_)))
    };
    let (mut last, mut all): (Vec<_>, Vec<_>) = all.chain(restored).chain(upkeep).partition(is_last);
    if version >= 4 {
        all.extend(with_bot((system(version).len() + all.len() + 1) as Index));
        all.extend(everyday((system(version).len() + all.len() + 1) as Index));
    }
    if version >= 5 {
        all.extend(with_extras());
        all.push(with_expectation());
        all.extend(with_text_file());
        all.extend(with_long_answer());
        all.extend(with_assistant());
        all.extend(with_views((system(version).len() + all.len() + 1) as Index));
        all.extend(with_call((system(version).len() + all.len() + 1) as Index));
        // Only a newcomer has no address yet.
        for service in ["login", "invited_email"] {
            let operation = operation(service, "Geral", "nina", "segredo");
            all.push((Some(name("nina")), RequestId::Client(format!("{service}-5")), operation.into()));
        }
        // The sample's message has lost a preview, and takes another only after an edit.
        for (author, service) in [("bia", "free_handle"), ("dora", "edit"), ("dora", "add_preview")] {
            let mut operation = operation(service, "Geral", "dora", "depois");
            if let Operation::AddPreview(preview) = &mut operation {
                preview.0.revision = None;
            }
            all.push((Some(name(author)), RequestId::Client(format!("{service}-5")), operation.into()));
        }
    }
    if version >= 6 {
        // Only a backup has the last two. Ana's token is refused, because it follows her new password without a login.
        for service in ["token", "past_act", "past_calls"] {
            let (operation, clock) = (operation(service, "Geral", "dora", "segredo"), Lamport::new(5));
            let step = RestoreStep::Record {
                operation,
                time: TIME,
                clock,
                is_authenticated: true,
                is_tracked: false,
            };
            all.push((Some(name("dora")), RequestId::Client(format!("{service}-6")), Payload::Restore(step)));
        }
        let clearing = operation("delete_creations", "Geral", "nina", "segredo");
        all.push((Some(name("bia")), RequestId::Client("delete_creations-6".to_owned()), clearing.into()));
        all.extend(with_incident((system(version).len() + all.len() + 1) as Index));
        all.extend(with_user_groups());
    }
    last.reverse();
    let write_request = |((author, request_id, payload), number): ((Option<Name>, _, _), u8)| WriteRequest {
        authenticated_user: author.is_some().then_some(7),
        author,
        request_id,
        payload,
        lamport: Lamport::new(number.into()),
        salt: Salt([number; 16]),
    };
    all.into_iter().chain(last).zip((1..=u8::MAX).cycle()).map(write_request).collect()
}

/// Returns a log with every payload and every operation of a cluster version. Imported texts are erased already.
pub fn entries(version: u32) -> Vec<Arc<Entry>> {
    let (chat, mut names) = (ChatState::new(), NameResolver::default());
    let system = system(version).into_iter().map(|payload| (None, None, payload));
    let asked = write_requests(version)
        .into_iter()
        .map(|asked| (asked.author, Some(asked.request_id), asked.payload));
    let restored = [
        Payload::Fork(ForkStep::Begin { history: ClusterId(11), until: TIME }),
        Payload::Fork(ForkStep::MoveToDisks(Box::new(UploadChunk::new(FILE, 0, *b"GIF", false).into()))),
        Payload::Fork(ForkStep::DropFile(FILE)),
        Payload::ReplaceVoters(vec![Voter {
            id: ServerId { name: "servidor-1".to_owned(), disk: DiskId(12) },
            rank: 1,
        }]),
    ];
    let restored = restored.into_iter().filter(|_| version >= 3).map(|payload| (None, None, payload));
    let reading = (version >= 5).then_some((None, None, Payload::Clock(ClockReading::new(-2, 1))));
    let entry = |(index, (author, request_id, payload)): (Index, (Option<Name>, _, _))| {
        let salt = Salt(u128::from(index).to_le_bytes());
        let (author, payload) = names.resolve(&chat, index, author.as_ref(), payload, salt);
        let (lamport, time) = (Lamport::new(index * 1000), TIME.shifted(index.cast_signed()));
        let mut entry = Entry {
            is_authenticated: author != NameRef::NONE,
            index,
            epoch: 1 + index / 16,
            lamport,
            time,
            author,
            request_id,
            payload,
        };
        if matches!(entry.payload, Payload::Imported { .. }) {
            entry.erase_text();
        }
        Arc::new(entry)
    };
    (1..).zip(system.chain(asked).chain(restored).chain(reading)).map(entry).collect()
}

#[cfg(test)]
mod tests {
    use papo_protocol::Outcome;

    use super::*;

    /// Backups give these operations files of their own.
    #[test]
    fn the_operations_of_the_first_version_stay_the_same() {
        let first: Vec<_> =
            operations_added_in(1, "geral", "ana", "oi").iter().map(Operation::wire_name).collect();
        assert_eq!(
            first.join(" "),
            "login password logout channel publish message join leave delete subject invite remove forget"
        );
    }

    #[test]
    fn every_operation_takes_effect_in_the_sample_log() {
        let mut chat = ChatState::new();
        let mut done = entries(CLUSTER_VERSION);
        done.retain(|entry| chat.apply(entry).outcome == Outcome::Done);
        for service in Operation::WIRE_NAMES {
            let is_it =
                |entry: &Arc<Entry>| entry.payload.operation().is_some_and(|it| it.wire_name() == *service);
            assert!(done.iter().any(is_it), "{service}");
        }
    }
}
