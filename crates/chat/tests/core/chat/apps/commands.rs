//! Commands, from their names to their end.

use super::*;

#[test]
fn a_name_must_not_be_built_in_or_of_another_bot() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let mut give = |name, remove| {
        request(chat, "ana", "command", json!({"bot": "outro", "name": name, "remove": remove}))
    };
    for name in ["msg", "/Senha", "ｊｏｉｎ"] {
        assert_eq!(give(name, false), Err(Refusal::BuiltInCommand), "{name}");
    }
    assert_eq!([give("DEPLOY", false), give("deploy", true)], [Err(Refusal::CommandTaken); 2]);
    assert_eq!(chat.tries("ana", "command", json!({"bot": "bia", "name": "x"})), Err(Refusal::NotABot));

    chat.must("ana", "forget", json!({"user": "robo"}));
    assert!(!is_stored(chat, "Publica"));
    chat.must("ana", "command", json!({"bot": "outro", "name": "deploy"}));
    assert_eq!(
        own(chat, "commands", json!({}))["commands"],
        json!([{"name": "deploy", "description": "", "bot": "outro"}])
    );
}

#[test]
fn an_unknown_name_stays_out_of_the_log() {
    let chat = &mut team_with_bot();
    let last = chat.state.last_applied();
    let outcome = request(chat, "bia", "run_command", json!({"name": "minha-senha", "channel": "geral"}));
    assert_eq!((outcome, chat.state.last_applied()), (Err(Refusal::NoSuchCommand), last));
}

#[test]
fn only_its_bot_gets_a_command_and_acknowledging_erases_it() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let keys = json!({"interaction": deploy(chat, "bia", "geral").unwrap()});
    announce(chat);
    assert_eq!(signal_for(chat, "robo")["state"], "waiting");
    let heard = events(chat).pop().unwrap();
    assert_eq!(
        pick(&heard, "service user channel name text"),
        json!(["run_command", "bia", "geral", "deploy", "versão 7"])
    );
    assert_eq!(chat.ask("outro", "bot_events", json!({"since": 0})).unwrap()["events"], json!([]));
    assert_eq!(chat.tries("outro", "acknowledge", keys.clone()), Err(Refusal::NoSuchInteraction));

    chat.must("robo", "acknowledge", keys);
    announce(chat);
    assert_eq!(pick(&signal_for(chat, "bia"), "state channel"), json!(["answered", "geral"]));
    assert!(!events(chat).contains(&heard) && !is_stored(chat, "versão 7"));
}

#[test]
fn a_bot_learns_nothing_of_a_private_conversation_in_which_its_command_is_run() {
    let chat = &mut team_with_bot();
    let secret = say(chat, "ana", "cofre", "segredo");
    let private = chat.must("ana", "message", json!({"dst": "bia", "message": "psiu"}));
    for (key, place, thread) in
        [("channel", "cofre", secret), ("dst", "ana", private), ("channel", "geral", secret)]
    {
        chat.must("bia", "run_command", json!({"name": "deploy", key: place, "thread": thread}));
        announce(chat);
        let told =
            json!([signal_for(chat, "robo"), chat.ask("robo", "bot_events", json!({"since": 0})).unwrap()])
                .to_string();
        assert!(["cofre", "ana", "thread"].iter().all(|word| !told.contains(word)), "{told}");
    }
    assert_eq!(waiting(chat).len(), 3);
}

#[test]
fn a_command_needs_a_conversation_of_the_person_and_a_bot_within_reach() {
    let chat = &mut team_with_bot();
    assert_eq!(deploy(chat, "caio", "cofre"), Err(Refusal::NoSuchChannel));
    chat.must("ana", "guest", json!({"user": "bia"}));
    assert!(deploy(&mut chat.clone(), "bia", "geral").is_ok());
    chat.must("robo", "leave", json!({"channel": "geral"}));
    assert_eq!(deploy(chat, "bia", "geral"), Err(Refusal::NoSuchCommand));
    assert_eq!(own(chat, "commands", json!({}))["commands"], json!([]));
    chat.must("ana", "deactivate", json!({"user": "robo"}));
    assert_eq!(deploy(chat, "caio", "geral"), Err(Refusal::NoSuchCommand));
    assert!(!is_stored(chat, "versão 7"));
}

#[test]
fn a_late_command_is_not_delivered_and_its_person_is_told() {
    let chat = &mut team_with_bot();
    let late = deploy(chat, "bia", "geral").unwrap();
    pass(chat, 114);
    let recent = chat.must("bia", "run_command", json!({"name": "deploy", "dst": "robo"}));
    assert_eq!(waiting(chat), [late, recent]);
    pass(chat, 5);
    assert_eq!((waiting(chat), chat.state.apps.overdue_interactions(chat.time)), (vec![recent], None));
    pass(chat, 1);
    let overdue = chat.state.apps.overdue_interactions(chat.time).expect("two minutes have passed");
    chat.append(None, false, None, Operation::from(overdue).into()).expect("it is never refused");
    announce(chat);
    assert_eq!(
        pick(&signal_for(chat, "bia"), "interaction state command"),
        json!([late, "expired", "deploy"])
    );
    assert_eq!((waiting(chat), chat.state.apps.overdue_interactions(chat.time)), (vec![recent], None));
    assert!(!is_stored(chat, "versão 7"));
}

#[test]
fn a_waiting_command_ends_with_its_person_its_channel_or_its_name() {
    for service in ["deactivate", "forget", "delete_channel", "command"] {
        let chat = &mut team_with_bot();
        deploy(chat, "bia", "geral").unwrap();
        chat.must(
            "ana",
            service,
            json!({"user": "bia", "channel": "geral", "bot": "robo", "name": "deploy", "remove": true}),
        );
        assert_eq!(waiting(chat), [0; 0], "{service}");
        assert!(service == "deactivate" || !is_stored(chat, "versão 7"), "{service}");
    }
}

#[test]
fn one_person_cannot_use_up_the_room_for_waiting_commands() {
    let chat = &mut team_with_bot();
    assert!((0..200).all(|_| deploy(chat, "bia", "geral").is_ok()));
    assert_eq!(deploy(chat, "bia", "geral"), Err(Refusal::TooManyInteractions));
    assert!(deploy(chat, "caio", "geral").is_ok());
}
