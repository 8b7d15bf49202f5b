//! Who gets a push, and when.

mod on_call;

use std::time::Duration;

use papo_chat::{DueReminder, Notification, Notifier, NotifierStep, Route, attention, preferences};
use papo_fuzz::samples::name;
use papo_protocol::clock::Lamport;
use papo_protocol::log::Payload;
use papo_protocol::{Operation, Subscription};

use super::*;

const DELAY: u64 = 10;

/// A team in which everybody has a subscription, and its coordinator's schedule.
struct Scene {
    chat: MemoryChat,
    notifier: Notifier,
}

fn notifier(chat: &MemoryChat) -> Notifier {
    Notifier::new(Duration::from_secs(DELAY), chat.time)
}

impl Scene {
    fn new() -> Self {
        let mut chat = team();
        for user in USERS {
            let endpoint = format!("https://push.example/{user}");
            let keys = json!({
                "id": Subscription::id_of(&endpoint), "endpoint": endpoint, "p256dh": "p", "auth": "a", "language": "en",
                "page": "https://chat.example/", "signing_key": "01".repeat(32),
            });
            chat.must(user, "subscribe", keys);
        }
        Self { notifier: notifier(&chat), chat }
    }

    fn pass(&mut self, span: Duration) {
        self.chat.time = self.chat.time.plus(span);
        self.chat.now = self.chat.now + span;
    }

    /// Coordinates for some seconds. `meanwhile` happens between a read and the use of its result.
    fn run_with(&mut self, seconds: u64, mut meanwhile: impl FnMut(&mut MemoryChat)) -> Vec<Notification> {
        let mut sent = Vec::new();
        for _ in 0..seconds {
            self.pass(Duration::from_secs(1));
            let Self { chat, notifier } = self;
            let mut next =
                notifier.poll_reminders().or_else(|| notifier.poll(&chat.state, chat.now, chat.time));
            while let Some(read) = next.take() {
                let done = read.run(&chat.tables);
                meanwhile(chat);
                match notifier.resume(Some(done), &chat.state, &chat.live, chat.now, chat.time) {
                    NotifierStep::Read(read) => next = Some(read),
                    NotifierStep::Send(notifications) => sent.extend(notifications),
                }
            }
        }
        sent
    }

    fn run(&mut self, seconds: u64) -> Vec<Notification> {
        self.run_with(seconds, |_| {})
    }

    /// The pushes of one delay, each as `receiver: text`.
    fn pushes(&mut self) -> Vec<String> {
        self.run(DELAY).iter().map(|it| format!("{}: {}", it.receiver, it.text)).collect()
    }

    fn tell(&mut self, user: &str, dst: &str, text: &str) -> Index {
        self.chat.must(user, "message", json!({"dst": dst, "message": text}))
    }

    fn call(&mut self, channel: &str, text: &str, mentions: &[&str]) -> Index {
        self.chat.must("ana", "publish", json!({"channel": channel, "message": text, "mentions": mentions}))
    }
}

const NONE: [&str; 0] = [];

#[test]
fn a_private_message_is_pushed_once_after_the_delay_and_never_to_its_author() {
    let mut scene = Scene::new();
    let index = scene.tell("ana", "bia", "oi");
    scene.tell("ana", "ana", "lembrete");
    assert!(scene.run(DELAY - 1).is_empty());
    let [push] = &scene.run(1)[..] else { panic!("one push is due") };
    assert_eq!((&*push.receiver, &*push.title, push.index), ("bia", "ana", index));
    assert_eq!((&push.route, push.subscriptions.len()), (&Route::Private("ana".to_owned()), 1));
    assert_eq!(scene.pushes(), NONE);
}

#[test]
fn a_message_that_was_scheduled_to_oneself_is_pushed_even_outside_working_hours() {
    let mut scene = Scene::new();
    scene.chat.must(
        "bia",
        "working_hours",
        json!({"time_zone": "UTC", "days": [7], "start": "03:00", "end": "03:01"}),
    );
    scheduling::remind(&mut scene.chat, None);
    assert_eq!(scene.pushes(), ["bia: surpresa"]);
}

#[test]
fn a_channel_pushes_mentions_and_followed_threads_to_its_members() {
    let mut scene = Scene::new();
    let root = say(&mut scene.chat, "bia", "geral", "sem menção");
    assert_eq!(scene.pushes(), NONE);
    scene.call("geral", "olhem", &["ana", "caio", "dora"]);
    assert_eq!(scene.pushes(), ["caio: olhem"]);
    scene.chat.must("ana", "publish", json!({"channel": "geral", "message": "todos", "mentions_all": true}));
    assert_eq!(scene.pushes(), ["bia: todos", "caio: todos"]);
    reply(&mut scene.chat, "ana", root);
    let [push] = &scene.run(DELAY)[..] else { panic!("only Bia follows the thread") };
    assert_eq!((&*push.receiver, &*push.title, push.thread), ("bia", "ana · #geral", Some(root)));
}

#[test]
fn a_keyword_is_pushed_unless_its_channel_is_muted() {
    let mut scene = Scene::new();
    for user in USERS {
        scene.chat.must(user, "keywords", json!({"keywords": ["deploy"]}));
    }
    scene.chat.must("caio", "notify", json!({"channel": "geral", "level": "none"}));
    let message = papo_protocol::operation::SendToChannel::new(name("geral").into(), "Deploy!".into()).into();
    let extras = papo_protocol::log::MessageExtras {
        keywords: preferences::match_keywords(&scene.chat.state, &message, None),
        ..papo_protocol::log::MessageExtras::default()
    };
    scene.chat.append(Some(&name("ana")), true, None, Payload::message(message, extras)).unwrap();
    assert_eq!(scene.pushes(), ["bia: Deploy!"]);
}

#[test]
fn a_streamed_answer_is_pushed_once_to_each_person() {
    let mut scene = Scene::new();
    let root = say(&mut scene.chat, "bia", "geral", "pergunta");
    let first =
        scene.chat.must("ana", "publish", json!({"channel": "geral", "message": "um", "reply_to": root}));
    assert_eq!(scene.pushes(), ["bia: um"]);
    let edit = json!({"target": first, "message": "@bia @caio", "mentions": ["bia", "caio"], "writing": {"is_streamed": true}});
    write_as_part(&mut scene.chat, "ana", "edit", &edit).unwrap();
    assert_eq!(scene.pushes(), ["caio: @bia @caio"]);
    let more = json!({"channel": "geral", "message": "dois", "reply_to": root, "writing": {"after": first}});
    write_as_part(&mut scene.chat, "ana", "publish", &more).unwrap();
    assert!(scene.pushes().is_empty());
}

#[test]
fn the_default_level_holds_in_channels_without_a_choice_of_their_own() {
    let mut scene = Scene::new();
    scene.chat.must("dora", "notify_default", json!({"level": "all"}));
    for (default, chosen, expected) in
        [("all", "default", 2), ("all", "mentions", 0), ("none", "all", 2), ("none", "default", 0)]
    {
        scene.chat.must("bia", "notify", json!({"channel": "geral", "level": chosen}));
        scene.chat.must("bia", "notify_default", json!({"level": default}));
        let root = say(&mut scene.chat, "ana", "geral", "resposta");
        reply(&mut scene.chat, "ana", root);
        assert_eq!(scene.pushes(), ["bia: resposta"].repeat(expected), "{default}, {chosen}");
    }
    scene.call("geral", "olhe", &["bia"]);
    scene.tell("ana", "bia", "oi");
    assert_eq!(scene.pushes(), ["bia: oi"]);
}

#[test]
fn a_mention_of_a_newcomer_is_pushed_once() {
    let mut scene = Scene::new();
    for (channel, mentions) in [("geral", &["dora"][..]), ("cofre", &[])] {
        let target = scene.call(channel, "@dora", mentions);
        scene.chat.must("ana", "invite", json!({"channel": channel, "user": "dora"}));
        scene.chat.must("ana", "mention", json!({"target": target, "user": "dora"}));
        assert_eq!(scene.pushes(), ["dora: @dora"]);
        scene.chat.must("ana", "mention", json!({"target": target, "user": "dora"}));
        assert_eq!(scene.pushes(), NONE);
    }
}

#[test]
fn levels_and_pauses_decide() {
    let mut scene = Scene::new();
    scene.chat.must("bia", "notify", json!({"channel": "geral", "level": "none"}));
    scene.chat.must("caio", "notify", json!({"channel": "geral", "level": "all"}));
    scene.chat.must("dora", "notify", json!({"with": "ana", "level": "mentions"}));
    scene.chat.must("eva", "pause", json!({"seconds": DELAY + 5}));
    scene.call("geral", "olhe", &["bia"]);
    scene.tell("ana", "dora", "sem menção");
    scene.tell("ana", "eva", "em pausa");
    assert_eq!(scene.pushes(), ["caio: olhe"]);
    scene.tell("ana", "eva", "depois");
    assert_eq!(scene.pushes(), ["eva: depois"]);
}

#[test]
fn a_marker_prevents_a_push_whether_it_is_logged_or_not_but_only_in_its_thread() {
    for is_logged in [false, true] {
        let mut scene = Scene::new();
        let root = say(&mut scene.chat, "bia", "geral", "raiz");
        scene.call("geral", "olhem", &["bia", "caio"]);
        let upto = reply(&mut scene.chat, "ana", root);
        scene.chat.ask("bia", "read", json!({"channel": "geral", "upto": upto})).expect("she may");
        if is_logged {
            scene.chat.save_markers();
        }
        assert_eq!(scene.pushes(), ["caio: olhem", "bia: resposta"]);
        let upto = reply(&mut scene.chat, "ana", root);
        scene
            .chat
            .ask("bia", "read", json!({"channel": "geral", "thread": root, "upto": upto}))
            .expect("she may");
        if is_logged {
            scene.chat.save_markers();
        }
        assert_eq!(scene.pushes(), NONE);
    }
}

#[test]
fn a_push_has_the_present_text_and_mentions() {
    let mut scene = Scene::new();
    let target = scene.call("geral", "engano", &["bia"]);
    scene.chat.must("ana", "edit", json!({"target": target, "message": "certo", "mentions": ["caio"]}));
    scene.tell("ana", "eva", "fica");
    let target = scene.tell("ana", "eva", "sai");
    scene.chat.must("ana", "delete", json!({ "target": target }));
    assert_eq!(scene.pushes(), ["caio: certo", "eva: fica"]);
}

#[test]
fn what_is_no_longer_visible_is_not_pushed_even_if_that_changes_during_the_last_read() {
    for (user, service, keys) in [
        ("ana", "delete", json!({})),
        ("ana", "remove", json!({"channel": "cofre", "user": "bia"})),
        ("ana", "delete_channel", json!({"channel": "cofre"})),
        ("bia", "leave", json!({"channel": "cofre"})),
        ("bia", "forget", json!({})),
    ] {
        let (mut scene, mut keys, mut reads) = (Scene::new(), keys, 0);
        keys["target"] = scene.call("cofre", "segredo", &["bia"]).into();
        scene.run(DELAY - 1);
        let sent = scene.run_with(1, |chat| {
            reads += 1;
            if reads == 2 {
                chat.must(user, service, keys.clone());
            }
        });
        assert!(reads == 2 && sent.is_empty(), "{service}");
    }
}

#[test]
fn messages_that_were_refused_imported_or_sent_before_joining_are_not_pushed() {
    let mut scene = Scene::new();
    let keys = json!({"channel": "cofre", "message": "de fora", "mentions": ["bia"]});
    assert!(scene.chat.tries("eva", "publish", keys).is_err());
    scene.call("geral", "antes", &["dora"]);
    scene.chat.must("dora", "join", json!({"channel": "geral"}));
    let operation = Operation::read("message", json!({"dst": "bia", "message": "velha"})).expect("its keys");
    let Ok(Payload::Chat(operation)) = scene.chat.authorize("ana", operation.expect("an operation")) else {
        panic!("she may write")
    };
    let imported = Payload::Imported { time: scene.chat.time, clock: Lamport::new(1), operation };
    scene.chat.append(Some(&name("ana")), true, None, imported).expect("it is imported");
    assert_eq!(scene.pushes(), NONE);
}

#[test]
fn a_title_names_the_group_or_present_channel_and_unmasks_a_borrowed_name() {
    let mut scene = Scene::new();
    let first_title = |scene: &mut Scene| scene.run(DELAY).remove(0).title;
    scene.chat.must("ana", "profile", json!({"display_name": "Ana Lima", "display_key": "ana lima"}));
    scene.chat.must("ana", "rename", json!({"channel": "geral", "title": "praça"}));
    scene.call("geral", "oi", &["bia"]);
    let push = scene.run(DELAY).remove(0);
    assert_eq!((&*push.title, push.route), ("Ana Lima · #praça", Route::Channel("geral".to_owned())));

    scene.chat.must("ana", "group", json!({"users": ["bia", "caio"]}));
    let group = scene.chat.state.channels.channels().next_back().expect("the group").to_owned();
    say(&mut scene.chat, "ana", &group, "oi");
    assert_eq!(first_title(&mut scene), "Ana Lima · Ana Lima, caio");

    for borrowed in ["ANA", "ana lima"] {
        scene.chat.must(
            "eva",
            "profile",
            json!({"display_name": borrowed, "display_key": borrowed.to_lowercase()}),
        );
        scene.tell("eva", "bia", "sou eu");
        assert_eq!(first_title(&mut scene), format!("{borrowed} (eva)"));
    }
}

#[test]
fn a_burst_rings_once_a_batch_and_hides_no_other_conversation() {
    let mut scene = Scene::new();
    scene.tell("caio", "bia", "outra");
    for number in 0..600 {
        scene.tell("ana", "bia", &number.to_string());
    }
    scene.run(DELAY - 1);
    let pushes = scene.pushes();
    assert!(pushes.len() == 3 && pushes[0] == "bia: outra" && pushes[2] == "bia: 599", "{pushes:?}");
}

#[test]
fn a_successor_sends_what_was_not_due_or_barely_due_when_it_last_heard_a_coordinator() {
    let mut scene = Scene::new();
    for (user, text, seconds) in
        [("ana", "enviada há tempo", 10), ("caio", "talvez enviada", 10), ("dora", "pendente", 2)]
    {
        scene.tell(user, "bia", text);
        scene.pass(Duration::from_secs(seconds));
        scene.notifier.follow(scene.chat.now, scene.chat.time);
    }
    let mut partitioned = scene.notifier.clone();
    scene.pass(Duration::from_mins(1));
    assert_eq!(scene.pushes(), ["bia: talvez enviada", "bia: pendente"]);

    scene.notifier = notifier(&scene.chat);
    assert_eq!(scene.pushes(), NONE, "a servidor that has replayed its log");
    scene.pass(Duration::from_mins(10));
    std::mem::swap(&mut scene.notifier, &mut partitioned);
    assert_eq!(scene.pushes(), NONE, "one that has heard nobody for long");
}

#[test]
fn a_successor_waits_for_the_markers_of_a_predecessor_that_has_resigned() {
    let mut scene = Scene::new();
    let upto = scene.tell("ana", "bia", "lida");
    scene.tell("caio", "bia", "não lida");
    scene.pass(Duration::from_secs(DELAY));
    scene.notifier.follow(scene.chat.now, scene.chat.time);
    assert!(scene.run(1).is_empty());
    scene.chat.ask("bia", "read", json!({"with": "ana", "upto": upto})).expect("she may");
    scene.chat.save_markers();
    assert_eq!(scene.pushes(), ["bia: não lida"]);
}

#[test]
fn a_failed_read_is_repeated_and_a_clock_that_is_set_back_stops_nothing() {
    let mut scene = Scene::new();
    scene.tell("ana", "bia", "oi");
    scene.pass(Duration::from_secs(DELAY));
    let Scene { chat, notifier } = &mut scene;
    assert!(notifier.poll(&chat.state, chat.now, chat.time).is_some());
    assert!(notifier.poll(&chat.state, chat.now, chat.time).is_none(), "one read at a time");
    notifier.resume(None, &chat.state, &chat.live, chat.now, chat.time);
    assert_eq!(scene.pushes(), ["bia: oi"]);

    scene.tell("ana", "bia", "do futuro");
    scene.chat.time = scene.chat.time.shifted(-3_600_000_000_000);
    assert_eq!(scene.pushes(), ["bia: do futuro"]);
}

#[test]
fn a_chat_without_subscriptions_reads_nothing() {
    let mut chat = team();
    chat.must("ana", "message", json!({"dst": "bia", "message": "oi"}));
    let mut scene = Scene { notifier: notifier(&chat), chat };
    assert!(scene.run_with(2 * DELAY, |_| panic!("the views were read")).is_empty());
}

#[test]
fn whatever_is_pushed_is_marked_as_unread() {
    let (mut scene, mut random, mut replies) = (Scene::new(), fastrand::Rng::with_seed(1), 0);
    scene.chat.must("caio", "notify", json!({"channel": "geral", "level": "all"}));
    for _ in 0..150 {
        (0..5).for_each(|_| scene.chat.act_as_reader(&mut random));
        for push in scene.run(DELAY) {
            let counts = scene.chat.ask(&push.receiver, "unread", json!({})).expect("a user");
            let lists =
                list(&counts["conversations"]).iter().flat_map(|it| [it.get("newest"), it.get("late")]);
            assert!(
                lists.flatten().flat_map(list).any(|it| it["index"] == push.index || it["at"] == push.index),
                "{push:?}"
            );
            replies += usize::from(push.thread.is_some());
        }
    }
    assert!(replies > 10, "{replies}");
}

#[test]
fn only_a_reminder_rings_outside_working_hours() {
    let mut scene = Scene::new();
    // It is Monday evening in UTC.
    for (user, zone) in [("bia", "UTC"), ("caio", "America/Denver")] {
        scene.chat.must(
            user,
            "working_hours",
            json!({"time_zone": zone, "days": [1], "start": "09:00", "end": "18:00"}),
        );
    }
    let target = scene.call("geral", "olhem", &["bia", "caio"]);
    assert_eq!(scene.pushes(), ["caio: olhem"]);
    scene.chat.must("bia", "save", json!({"target": target, "remind_at": "2025-11-03T21:00:00Z"}));
    let (bia, _) = attention::due_reminders(&scene.chat.state, scene.chat.time).next().expect("it is due");
    scene.chat.remind();
    scene.notifier.remind(DueReminder::new(bia, target, scene.chat.state.last_applied()));
    assert_eq!(scene.pushes(), ["bia: olhem"]);
}

#[test]
fn replies_in_a_crowded_thread_and_a_large_handle_are_pushed_to_those_whom_they_call() {
    let mut scene = Scene::new();
    let root = say(&mut scene.chat, "ana", "geral", "pergunta");
    for name in bystanders(&mut scene.chat, 40) {
        scene.chat.must(&name, "follow", json!({"target": root}));
    }
    reply(&mut scene.chat, "ana", root);
    scene.chat.must("bia", "follow", json!({"target": root}));
    assert_eq!(scene.pushes(), [""; 0], "she has come after that reply");
    reply(&mut scene.chat, "caio", root);
    assert_eq!(scene.pushes(), ["ana: resposta", "bia: resposta"]);

    let read = reply(&mut scene.chat, "ana", root);
    scene.chat.must("bia", "mark_read", json!({"target": read}));
    assert_eq!(scene.pushes(), ["caio: resposta"]);
    reply(&mut scene.chat, "ana", root);
    scene.chat.must("caio", "follow", json!({"target": root, "remove": true}));
    assert_eq!(scene.pushes(), ["bia: resposta"]);

    scene.chat.must("ana", "handle", json!({"channel": "geral", "handle": "equipe"}));
    scene.chat.must(
        "ana",
        "publish",
        json!({"channel": "geral", "message": "@equipe", "mentions": ["equipe"]}),
    );
    assert_eq!(scene.pushes(), ["bia: @equipe", "caio: @equipe"]);
}
