//! Modals, Home tabs, shortcuts, and what people enter into layouts.

use papo_protocol::ForkStep;
use papo_protocol::log::ClusterId;

use super::*;

const TYPED: &str = "texto sigiloso";
const METADATA: &str = "metadados do robo";

fn layout() -> String {
    let input = |id: &str, mut element: Value| {
        element["action_id"] = "a".into();
        json!({"type": "input", "block_id": id, "label": id, "optional": id != "text", "element": element})
    };
    json!([
        input("text", json!({"type": "text"})),
        input("stage", json!({"type": "select", "options": [{"label": "Teste", "value": "test"}], "initial": ["test"]})),
        input("where", json!({"type": "conversations", "include": ["people", "public", "private"], "responds": true})),
        input("issue", json!({"type": "external"})),
        {"type": "actions", "block_id": "row", "elements": [{"type": "button", "action_id": "go", "label": "Ir"}]},
    ])
    .to_string()
}

fn show(chat: &mut MemoryChat, bot: &str, action: &str, mut keys: Value) -> Result<Index, Refusal> {
    for (key, text) in [("action", action), ("title", "Pedido"), ("submit", "Enviar"), ("layout", &layout())]
    {
        keys[key] = text.into();
    }
    if keys["source"].is_null() {
        keys["source"] = METADATA.into();
    }
    request(chat, bot, "show_view", keys)
}

fn open(chat: &mut MemoryChat, mut keys: Value) -> Index {
    keys["interaction"] = deploy(chat, "bia", "geral").unwrap().into();
    show(chat, "robo", "open", keys).unwrap()
}

fn interact(chat: &mut MemoryChat, kind: &str, mut keys: Value) -> Result<Index, Refusal> {
    keys["kind"] = kind.into();
    request(chat, "bia", "interact", keys)
}

fn press(chat: &mut MemoryChat, mut place: Value) -> Result<Index, Refusal> {
    place["block_id"] = "row".into();
    place["action_id"] = "go".into();
    interact(chat, "action", place)
}

fn push(chat: &mut MemoryChat, view: Index) -> Result<Index, Refusal> {
    let trigger = press(chat, json!({"view": view}))?;
    show(chat, "robo", "push", json!({"interaction": trigger}))
}

fn submit_with(chat: &mut MemoryChat, view: Index, block: &str, value: &str) -> Result<Index, Refusal> {
    let mut values = json!({"text": {"a": [TYPED]}});
    values[block] = json!({"a": [value]});
    interact(chat, "submit", json!({"view": view, "values": values.to_string()}))
}

fn submit(chat: &mut MemoryChat, view: Index) -> Result<Index, Refusal> {
    submit_with(chat, view, "text", TYPED)
}

fn views(chat: &mut MemoryChat, user: &str, keys: Value) -> Value {
    chat.ask(user, "views", keys).unwrap()["views"].take()
}

fn modals(chat: &mut MemoryChat) -> Vec<Index> {
    list(&views(chat, "bia", json!({}))).iter().filter_map(|view| view["view"].as_u64()).collect()
}

fn last_event(chat: &mut MemoryChat, keys: &str) -> Value {
    pick(&events(chat).pop().expect("an event waits"), keys)
}

fn expire_after(chat: &mut MemoryChat, seconds: u64) {
    pass(chat, seconds);
    let expiry = chat.state.apps.overdue_interactions(chat.time).expect("something is due");
    chat.append(None, false, None, Operation::from(expiry).into()).unwrap();
    assert_eq!(chat.state.apps.overdue_interactions(chat.time), None);
}

#[test]
fn a_trigger_works_once_for_its_bot_and_not_for_long() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let [first, second] = [(); 2].map(|()| json!({"interaction": deploy(chat, "bia", "geral").unwrap()}));
    assert_eq!(show(chat, "outro", "open", first.clone()), Err(Refusal::NoSuchInteraction));
    let before_restore = json!({"interaction": first["interaction"], "interaction_time": 7});
    assert_eq!(show(chat, "robo", "open", before_restore), Err(Refusal::NoSuchInteraction));
    assert_eq!(show(chat, "robo", "push", first.clone()), Err(Refusal::NoSuchView));
    show(chat, "robo", "open", json!({"interaction": first["interaction"], "problem": "file_input"}))
        .unwrap();
    announce(chat);
    assert_eq!(
        pick(&signal_for(chat, "bia"), "problem trigger"),
        json!(["file_input", first["interaction"]])
    );
    assert!(!is_stored(chat, METADATA));

    show(chat, "robo", "open", first.clone()).unwrap();
    assert_eq!(show(chat, "robo", "open", first), Err(Refusal::TriggerUsed));
    pass(chat, 181);
    assert_eq!(show(chat, "robo", "open", second), Err(Refusal::TriggerExpired));
}

#[test]
fn the_update_of_a_modal_needs_a_title_and_that_of_a_home_tab_does_not() {
    let chat = &mut team_with_bot();
    let untitled = |view: Index| json!({"action": "update", "view": view, "layout": layout()});
    let modal = open(chat, json!({}));
    assert_eq!(request(chat, "robo", "show_view", untitled(modal)), Err(Refusal::TitleRequired));
    submit(&mut chat.clone(), modal).expect("the modal is as it was");

    let home = show(chat, "robo", "publish", json!({"to": "bia"})).unwrap();
    request(chat, "robo", "show_view", untitled(home)).expect("a Home tab has no title");
    let problem = json!({"action": "update", "view": modal, "problem": "view_too_large"});
    request(chat, "robo", "show_view", problem).expect("a problem replaces nothing");

    let logged = Operation::read("show_view", untitled(modal)).unwrap().unwrap();
    chat.write("robo", true, logged).expect("an entry of a log keeps its outcome");
}

#[test]
fn a_form_stays_between_its_person_and_its_bot_and_is_then_erased() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let view = open(chat, json!({}));
    let shown = views(chat, "bia", json!({"view": view}));
    assert!(shown[0]["layout"].is_array() && !shown.to_string().contains(METADATA));
    for other in ["ana", "outro"] {
        assert_eq!(views(chat, other, json!({"view": view})), json!([]));
    }
    for kind in ["submit", "close"] {
        assert_eq!(
            request(chat, "ana", "interact", json!({"kind": kind, "view": view})),
            Err(Refusal::NoSuchView)
        );
    }
    assert_eq!(show(chat, "outro", "update", json!({"view": view})), Err(Refusal::NoSuchView));

    let values = json!({"text": {"a": [TYPED]}}).to_string();
    let forged = json!({"view": view, "values": values, "source": "falso", "bot": "outro"});
    let submission = interact(chat, "submit", forged).unwrap();
    show(chat, "robo", "update", json!({"view": view, "source": "depois"})).unwrap();
    assert_eq!(
        last_event(chat, "service interaction/source interaction/values/text/a interaction/values/stage/a"),
        json!(["interact", METADATA, [TYPED], ["test"]])
    );
    for (bot, with_interact) in [("outro", true), ("robo", false)] {
        let page =
            chat.ask(bot, "bot_events", json!({"since": view, "with_interact": with_interact})).unwrap();
        assert_eq!(page["events"], json!([]));
    }
    assert_eq!(submit(chat, view), Err(Refusal::SubmissionWaits));
    assert!(is_stored(chat, TYPED));

    chat.must("robo", "acknowledge", json!({"interaction": submission}));
    assert_eq!(submit(chat, view), Err(Refusal::NoSuchView));
    assert_eq!([TYPED, METADATA, "depois"].map(|text| is_stored(chat, text)), [false; 3]);
}

#[test]
fn only_the_first_answer_to_a_submission_counts_and_a_message_is_none() {
    let chat = &mut team_with_bot();
    chat.must("ana", "bot", json!({"name": "fluxo"}));
    chat.must("fluxo", "listen", json!({}));
    chat.must("ana", "command", json!({"bot": "fluxo", "name": "pedir"}));
    let trigger = chat.must("bia", "run_command", json!({"dst": "fluxo", "name": "pedir"}));
    let view = show(chat, "fluxo", "open", json!({"interaction": trigger})).unwrap();
    let submission = submit(chat, view).unwrap();
    let keys = json!({"interaction": submission});
    chat.must("fluxo", "message", json!({"dst": "bia", "message": "Um momento."}));
    assert_eq!(chat.ask("bia", "interaction_state", keys.clone()).unwrap()["state"], "waiting");

    let errors = json!({"text": TYPED});
    chat.must("fluxo", "answer", json!({"interaction": submission, "errors": errors.to_string()}));
    chat.must("fluxo", "acknowledge", keys.clone());
    chat.must("fluxo", "answer", json!({"interaction": submission, "clear": true}));
    show(chat, "fluxo", "push", json!({"interaction": submission, "acknowledge": true})).unwrap();
    assert_eq!(modals(chat), [view]);
    assert_eq!(chat.ask("bia", "interaction_state", keys).unwrap()["errors"], errors);
    interact(chat, "close", json!({"view": view})).unwrap();
    assert!(!is_stored(chat, TYPED));
}

#[test]
fn an_expired_submission_is_erased_and_its_form_stays_until_a_late_answer() {
    let chat = &mut team_with_bot();
    let view = open(chat, json!({}));
    for _ in 0..2 {
        let submission = submit(chat, view).unwrap();
        let claim = json!({"interaction": submission, "claim": true});
        chat.must("robo", "answer", claim.clone());
        assert_eq!(chat.tries("robo", "answer", claim), Err(Refusal::NoSuchInteraction));
        expire_after(chat, 120);
        assert!(!is_stored(chat, TYPED));
        assert_eq!(pick(&views(chat, "bia", json!({})), "0/submission 0/waiting"), json!([submission, null]));
    }
    let last = views(chat, "bia", json!({}))[0]["submission"].take();
    chat.must("robo", "acknowledge", json!({"interaction": last}));
    assert!(modals(chat).is_empty());
}

#[test]
fn a_stack_has_three_views_and_closes_from_the_top_or_as_a_whole() {
    let chat = &mut team_with_bot();
    let root = open(chat, json!({"notify_on_close": true}));
    let submission = submit(chat, root).unwrap();
    let second = show(chat, "robo", "push", json!({"interaction": submission, "acknowledge": true})).unwrap();
    let third = push(chat, second).unwrap();
    assert_eq!(push(&mut chat.clone(), third), Err(Refusal::PushLimitReached));
    assert_eq!(submit(chat, second), Err(Refusal::ViewChanged));
    interact(chat, "close", json!({"view": third})).unwrap();
    assert_eq!((modals(chat), waiting(chat)), (vec![root, second], vec![]));

    let cleared = &mut chat.clone();
    let submission = submit(cleared, second).unwrap();
    cleared.must("robo", "answer", json!({"interaction": submission, "clear": true}));
    interact(chat, "close", json!({"view": second, "all": true})).unwrap();
    assert!(modals(cleared).is_empty() && modals(chat).is_empty());
    assert_eq!(last_event(chat, "interaction/view/view interaction/cleared"), json!([root, true]));
    let closing = chat.state.last_applied();
    assert_eq!(show(chat, "robo", "open", json!({"interaction": closing})), Err(Refusal::NoSuchInteraction));
}

#[test]
fn revisions_and_external_ids_tell_views_apart() {
    let chat = &mut team_with_bot();
    let view = open(chat, json!({"external_id": "pedido-7"}));
    let seen = json!({"view": view, "revision": view});
    let revision = show(chat, "robo", "update", seen.clone()).unwrap();
    assert_eq!(
        [show(chat, "robo", "update", seen.clone()), press(chat, seen)],
        [Err(Refusal::ViewChanged); 2]
    );
    assert_eq!(views(chat, "robo", json!({"external_id": "pedido-7"}))[0]["revision"], revision);
    let namesake = json!({"to": "ana", "external_id": "pedido-7"});
    assert_eq!(show(chat, "robo", "publish", namesake), Err(Refusal::DuplicateExternalId));
}

#[test]
fn people_choose_only_what_was_offered_and_what_they_can_see() {
    let chat = &mut team_with_bot();
    chat.must("ana", "channel", json!({"channel": "diretoria", "private": true}));
    chat.must("ana", "channel", json!({"channel": "praca"}));
    let view = open(chat, json!({}));
    let asked =
        interact(chat, "suggest", json!({"view": view, "block_id": "issue", "action_id": "a"})).unwrap();
    chat.must(
        "robo",
        "answer",
        json!({"interaction": asked, "options": r#"[{"label": "Sugerida", "value": "7"}]"#}),
    );
    let suggested = chat.ask("bia", "interaction_state", json!({"interaction": asked})).unwrap()["options"]
        [0]
    .to_string();
    expire_after(chat, 120);
    assert!(!is_stored(chat, "Sugerida"));

    let forged = suggested.replace(r#""7""#, r#""8""#);
    for (block, value) in [
        ("text", " "),
        ("stage", "prod"),
        ("issue", &forged),
        ("where", "#diretoria"),
        ("where", "@robo"),
        ("where", "@ninguem"),
    ] {
        assert_eq!(submit_with(chat, view, block, value), Err(Refusal::InvalidValues), "{value}");
    }
    for (block, value) in [("issue", &*suggested), ("where", "@ana"), ("where", "#praca")] {
        submit_with(&mut chat.clone(), view, block, value).expect(value);
    }
    chat.must("bia", "join", json!({"channel": "geral"}));
    chat.must("ana", "guest", json!({"user": "bia"}));
    assert_eq!(submit_with(chat, view, "where", "#praca"), Err(Refusal::InvalidValues));
    submit_with(chat, view, "where", "#geral").unwrap();
    assert_eq!(last_event(chat, "channel interaction/picks/0/name"), json!(["geral", "#geral"]));
}

#[test]
fn a_bot_gets_only_the_id_of_a_chosen_channel_that_it_may_not_read() {
    let chat = &mut team_with_bot();
    chat.must("bia", "channel", json!({"channel": "diretoria", "private": true}));
    let id = chat.ask("bia", "ids", json!({"channels": ["diretoria"]})).unwrap()["ids"]["channels"][0]["id"]
        .take();
    let view = open(chat, json!({}));
    submit_with(chat, view, "where", "#diretoria").unwrap();
    assert!(id.is_string() && !json!(events(chat)).to_string().contains("diretoria"));
    assert_eq!(last_event(chat, "interaction/picks/0/id"), json!([id]));
}

#[test]
fn a_modal_ends_with_time_with_its_accounts_with_a_restore_and_among_too_many() {
    let endings: [fn(&mut MemoryChat); 6] = [
        |chat| expire_after(chat, 86_400),
        |chat| _ = chat.must("ana", "deactivate", json!({"user": "bia"})),
        |chat| _ = chat.must("ana", "deactivate", json!({"user": "robo"})),
        |chat| _ = chat.must("ana", "forget", json!({"user": "robo"})),
        |chat| {
            _ = chat.append(
                None,
                false,
                None,
                Payload::Fork(ForkStep::Begin { history: ClusterId(7), until: TIME }),
            );
        },
        |chat| (0..10).for_each(|_| _ = open(chat, json!({"source": "outro"}))),
    ];
    for (number, end) in endings.into_iter().enumerate() {
        let chat = &mut team_with_bot();
        open(chat, json!({}));
        end(chat);
        assert!(!is_stored(chat, METADATA), "{number}");
    }
}

#[test]
fn a_home_waits_for_its_person_and_only_a_bot_with_one_hears_of_its_opening() {
    let chat = &mut team_with_bot();
    let home = show(chat, "robo", "publish", json!({"to": "bia", "source": "antiga"})).unwrap();
    show(chat, "robo", "publish", json!({"to": "bia"})).unwrap();
    assert_eq!(
        ["bia", "ana"].map(|user| views(chat, user, json!({"with": "robo"}))[0]["view"].as_u64()),
        [Some(home), None]
    );
    assert_eq!(submit(chat, home), Err(Refusal::NoSuchControl));
    interact(chat, "open_home", json!({"bot": "robo"})).unwrap();
    assert!(waiting(chat).is_empty());

    chat.must("ana", "bot_settings", json!({"bot": "robo", "home": true}));
    let [_, last] = [(); 2].map(|()| interact(chat, "open_home", json!({"bot": "robo"})).unwrap());
    assert_eq!(waiting(chat), [last]);
    assert_eq!(last_event(chat, "interaction/tab interaction/source"), json!(["home", METADATA]));
    chat.must("bia", "forget", json!({}));
    assert!(!is_stored(chat, "antiga") && !is_stored(chat, METADATA));
}

#[test]
fn a_shortcut_brings_only_a_message_that_both_may_read() {
    let chat = &mut team_with_bot();
    let shortcuts = json!([{"type": "message", "callback_id": "traduzir", "name": "Traduzir"}]);
    chat.must("ana", "bot_settings", json!({"bot": "robo", "shortcuts": shortcuts}));
    let public = say(chat, "ana", "geral", "bom dia");
    let [private, foreign] =
        ["bia", "robo"].map(|to| chat.must("ana", "message", json!({"dst": to, "message": "oi"})));
    let mut run = |target| {
        interact(chat, "shortcut", json!({"bot": "robo", "callback_id": "traduzir", "target": target}))
    };
    assert_eq!(run(None), Err(Refusal::NoSuchCommand));
    assert_eq!(run(Some(private)), Err(Refusal::BotCannotRead));
    assert_eq!(run(Some(foreign)), Err(Refusal::NoSuchMessage));
    run(Some(public)).unwrap();
    assert_eq!(last_event(chat, "about/message interaction/callback_id"), json!(["bom dia", "traduzir"]));
}

#[test]
fn an_element_that_is_also_a_control_reaches_its_bot_as_a_press() {
    let chat = &mut team_with_bot();
    let target = say(chat, "robo", "geral", "Ir?");
    let controls = json!([{"block_id": "row", "action_id": "go", "label": "Ir", "value": "7"}]).to_string();
    let keys = json!({"target": target, "to": "bia", "controls": controls, "layout": layout()});
    chat.must("robo", "controls", keys.clone());
    chat.ask("robo", "show_ephemeral", keys).unwrap();
    let proof = signal_for(chat, "bia")["proof"].take();
    for place in [json!({"target": target}), json!({"proof": proof})] {
        press(chat, place).unwrap();
        assert_eq!(
            last_event(chat, "service control/value interaction/values/stage/a"),
            json!(["press", "7", ["test"]])
        );
    }
    let stolen = json!({"kind": "action", "proof": proof, "block_id": "row", "action_id": "go"});
    assert_eq!(request(chat, "ana", "interact", stolen), Err(Refusal::NoSuchControl));
}

#[test]
fn a_button_for_some_people_is_refused_to_the_others() {
    let chat = &mut team_with_bot();
    let target = say(chat, "robo", "geral", "Ir?");
    let controls = json!([{"block_id": "row", "action_id": "go", "label": "Ir"}]).to_string();
    for (viewers, refusal) in [
        (json!(["@ana", "@bia"]), None),
        (json!([]), None),
        (json!(["@ana"]), Some(Refusal::NoSuchControl)),
        (json!(["@ninguém", "#geral", "U0"]), Some(Refusal::NoSuchControl)),
    ] {
        let button = json!({"type": "button", "action_id": "go", "label": "Ir", "visible_to": viewers});
        let layout = json!([{"type": "actions", "block_id": "row", "elements": [button]}]).to_string();
        let keys = json!({"target": target, "to": "bia", "controls": controls, "layout": layout});
        chat.must("robo", "controls", keys.clone());
        chat.ask("robo", "show_ephemeral", keys).unwrap();
        let proof = signal_for(chat, "bia")["proof"].take();
        for mut place in [json!({"target": target}), json!({"proof": proof})] {
            assert_eq!(press(chat, place.clone()).err(), refusal, "{viewers} {place}");
            place["action_id"] = "go".into();
            assert_eq!(request(chat, "bia", "press", place).err(), refusal, "{viewers}");
        }
    }
}

#[test]
fn a_press_brings_that_persons_choice_in_each_menu_or_else_the_initial_one() {
    let chat = &mut team_with_bot();
    let target = say(chat, "robo", "geral", "Onde?");
    let options = json!([{"label": "A", "value": "a"}, {"label": "B", "value": "b"}]);
    let controls = json!([
        {"action_id": "stage", "label": "Onde", "value": "a", "options": options},
        {"action_id": "other", "label": "Outro", "options": options},
        {"action_id": "go", "label": "Ir"},
    ]);
    chat.must("robo", "controls", json!({"target": target, "controls": controls.to_string()}));
    chat.must("bia", "press", json!({"target": target, "action_id": "stage", "option": "b"}));
    expire_after(chat, 3600);
    for (user, chosen) in [("ana", "a"), ("bia", "b")] {
        chat.must(user, "press", json!({"target": target, "action_id": "go"}));
        assert_eq!(
            last_event(chat, "menus/0/options/0/value menus/1/action_id menus/1/options"),
            json!([chosen, "other", null])
        );
    }
}

#[test]
fn an_escaped_command_names_only_what_its_person_can_see() {
    let chat = &mut team_with_bot();
    chat.must("ana", "channel", json!({"channel": "diretoria", "private": true}));
    chat.must(
        "bia",
        "run_command",
        json!({"channel": "geral", "name": "deploy", "text": "@Ana, #geral #diretoria"}),
    );
    assert_eq!(last_event(chat, "named"), json!([null]));
    chat.must("ana", "bot_settings", json!({"bot": "robo", "escaped_commands": ["deploy"]}));
    assert_eq!(last_event(chat, "named/0/name named/1/name named/2"), json!(["@Ana", "#geral", null]));
}
