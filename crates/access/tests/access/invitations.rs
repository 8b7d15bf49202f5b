//! Invitations for the names of bots, hooks and handles.

use papo_chat::{Invitation, invitations};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::TIME;
use papo_protocol::wire::reply::Reason;
use papo_protocol::{INVITATION_LIFETIME, Refusal};
use serde_json::{Value, json};

use crate::servidor::{CLIENT, OPERATOR, PASSWORD, ask, send};

const REFUSED: Result<Value, Reason> = Err(Reason::Refused(Refusal::NotAPerson));
const KINDS: [&str; 3] = ["bot", "hook", "handle"];

fn chat() -> MemoryChat {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    chat.must("ana", "channel", json!({"channel": "geral"}));
    chat
}

fn take_name(chat: &mut MemoryChat, kind: &str) -> Value {
    ask(chat, "ana", kind, json!({"channel": "geral", "name": "suporte", "handle": "suporte"})).expect(kind)
}

fn invite(chat: &mut MemoryChat) -> Result<Value, Reason> {
    ask(chat, "ana", "invitation", json!({"for": "Suporte"})).map(|mut made| made["invitation"].take())
}

/// Signs an invitation without any check, as earlier releases did.
fn signed_for(chat: &MemoryChat, user: &str) -> Value {
    let (until, user) = (TIME.plus(INVITATION_LIFETIME), Some(user.to_owned()));
    json!(invitations::sign_invitation(&chat.state, &Invitation { id: 777, until, is_admin: false, user }))
}

fn log_in(chat: &mut MemoryChat, invitation: &Value) -> Result<Value, Reason> {
    send(chat, CLIENT, "login", json!({"user": "suporte", "password": PASSWORD, "invitation": invitation}))
}

#[test]
fn no_invitation_is_made_or_used_for_a_name_that_is_no_persons() {
    for kind in KINDS {
        let chat = &mut chat();
        take_name(chat, kind);
        let (before, invitation) = (chat.state.last_applied(), signed_for(chat, "suporte"));
        assert_eq!(invite(chat), REFUSED, "{kind}");
        assert_eq!(send(chat, OPERATOR, "invitation", json!({"for": "suporte"})), REFUSED, "{kind}");
        assert_eq!(ask(chat, "ana", "mail_invitation", json!({"user": "suporte"})), REFUSED, "{kind}");
        assert_eq!(log_in(chat, &invitation), REFUSED, "{kind}");
        assert_eq!(
            chat.state.last_applied(),
            before,
            "{kind}: earlier releases would apply an entry differently"
        );
    }
}

#[test]
fn only_the_invited_person_learns_what_has_taken_the_name_since() {
    for kind in KINDS {
        let chat = &mut chat();
        let invitation = invite(chat).expect("the name is free");
        // Release 0.4.0 allowed this, and so does a race.
        chat.must("ana", kind, json!({"channel": "geral", "name": "suporte", "handle": "suporte"}));
        assert_eq!(log_in(chat, &invitation), REFUSED, "{kind}");
        let other = signed_for(chat, "bia");
        assert_eq!(log_in(chat, &other), Err(Refusal::InvitationUsed.into()), "{kind}");
    }
}

#[test]
fn the_name_of_a_hook_that_has_ended_can_be_invited() {
    let chat = &mut chat();
    let hook = take_name(chat, "hook");
    ask(chat, "ana", "revoke_token", json!({"id": hook["id"]})).expect("it is hers");
    let invitation = invite(chat).expect("the name is free");
    log_in(chat, &invitation).expect("the name is free");
}
