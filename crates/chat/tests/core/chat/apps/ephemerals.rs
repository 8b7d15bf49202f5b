//! Messages that only one person sees.

use papo_protocol::log::ClusterId;
use papo_protocol::{ANSWER_TIME, ForkStep};

use super::*;

fn show(chat: &mut MemoryChat, bot: &str, mut keys: Value) -> Result<(), Refusal> {
    keys["message"] = "Só para você".into();
    chat.ask(bot, "show_ephemeral", keys).map(drop)
}

#[test]
fn an_answer_goes_to_the_person_and_the_place_of_its_command_for_half_an_hour() {
    let chat = &mut team_with_bot();
    add_bot(chat, "outro");
    let keys = json!({"interaction": deploy(chat, "bia", "cofre").unwrap(), "to": "ana", "channel": "geral"});
    chat.must("robo", "acknowledge", keys.clone());
    assert_eq!(show(chat, "outro", keys.clone()), Err(Refusal::NoSuchInteraction));
    pass(chat, ANSWER_TIME.as_secs() - 1);
    show(chat, "robo", keys.clone()).expect("it is in time");
    assert_eq!(
        pick(&signal_for(chat, "bia"), "user channel message"),
        json!(["robo", "cofre", "Só para você"])
    );
    pass(chat, 1);
    assert_eq!(show(chat, "robo", keys), Err(Refusal::NoSuchInteraction));
}

#[test]
fn without_a_command_the_bot_and_the_person_must_both_read_the_channel() {
    let chat = &mut team_with_bot();
    let to = |user| json!({"to": user, "channel": "cofre"});
    assert_eq!(show(chat, "robo", to("bia")), Err(Refusal::NoSuchChannel));
    chat.must("ana", "invite", json!({"channel": "cofre", "user": "robo"}));
    assert_eq!(show(chat, "robo", to("caio")), Err(Refusal::NoSuchRecipient));
    show(chat, "robo", to("bia")).expect("both are members");
    assert_eq!(signal_for(chat, "bia")["channel"], "cofre");
    show(chat, "robo", json!({"to": "caio"})).expect("he is there");
    assert_eq!(signal_for(chat, "caio")["with"], "robo");
}

#[test]
fn a_proof_works_only_unchanged_for_its_person_and_before_a_restore() {
    let chat = &mut team_with_bot();
    let keys = json!({"to": "bia", "channel": "geral", "id": 7, "controls": json!([control()]).to_string()});
    show(chat, "robo", keys).expect("both are members");
    let proof = signal_for(chat, "bia")["proof"].as_str().expect("it has controls").to_owned();
    let press = |chat: &mut MemoryChat, user, proof: &str| {
        request(chat, user, "press", json!({"proof": proof, "action_id": "ok", "option": "sim"}))
    };
    assert_eq!(press(chat, "caio", &proof), Err(Refusal::NoSuchControl));
    assert_eq!(press(chat, "bia", &proof.replace("Pedido 7", "Pedido 8")), Err(Refusal::NoSuchControl));
    for (at, _) in proof.char_indices() {
        let mut shorter = proof.clone();
        shorter.remove(at);
        assert_eq!(press(chat, "bia", &shorter), Err(Refusal::NoSuchControl), "{shorter}");
    }

    let pressed = press(chat, "bia", &proof).expect("it is hers");
    assert_eq!(pick(&events(chat)[0], "channel ephemeral control"), json!(["geral", 7, control()]));
    chat.must("robo", "acknowledge", json!({"interaction": pressed}));
    assert!(!json!(chat.record(pressed).unwrap().operation).to_string().contains("Pedido 7"));

    let fork = ForkStep::Begin { history: ClusterId(7), until: TIME };
    chat.append(None, false, None, Payload::Fork(fork)).expect("it is never refused");
    assert_eq!(press(chat, "bia", &proof), Err(Refusal::NoSuchControl));
}
