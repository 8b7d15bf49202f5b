//! Invitation links on their way through a servidor.

use papo_access::{Checked, Moment, Received, Step};
use papo_chat::credentials;
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::operation::{CreateInvitationLink, Login};
use papo_protocol::wire::reply::Reason;
use papo_protocol::wire::request::{Access, Body, Registration, Request, Sender};
use papo_protocol::{Operation, Refusal};
use serde_json::json;

fn request(user: &str, operation: Operation, registration: Registration) -> Received {
    let access = Access { sender: Sender::Client, registration, is_gateway: false };
    Received::from(Request { author: Some(name(user)), access, ..Request::new(Body::Write(operation)) })
}

/// Registers with a password that is nobody's. Returns the last step.
fn register(
    chat: &MemoryChat,
    user: &str,
    invitation: &str,
    registration: Registration,
) -> Result<Step, Reason> {
    let mut login = request(user, Login::default().into(), registration);
    (login.password, login.invitation) =
        (Some("de ninguém mais".to_owned().into()), Some(invitation.to_owned().into()));
    let mut moment = Moment { now: TIME, random: 0, checked: None };
    loop {
        match login.step(&chat.state, &moment)? {
            Step::Hash(_) => login.hashed("$argon2id$nova"),
            Step::Check { password, .. } => {
                moment.checked = Some(Checked { against: password.set, right: None });
            }
            step => return Ok(step),
        }
    }
}

#[test]
fn a_link_registers_a_free_name_unless_registration_is_closed() {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", true);
    let index = chat.must("ana", "invitation_link", json!({}));
    let link = chat.state.invitations.invitation_link_at(index).expect("it is new");
    assert_eq!(register(&chat, "bia", &link, Registration::Invite), Ok(Step::Order));
    assert_eq!(register(&chat, "ana", &link, Registration::Invite), Err(Refusal::UserExists.into()));
    assert_eq!(register(&chat, "bia", &link, Registration::Closed), Err(Refusal::InvitationUsed.into()));
    assert_eq!(
        register(&chat, "bia", &link[..link.len() - 1], Registration::Invite),
        Err(Refusal::InvitationUsed.into())
    );

    for (registration, step) in
        [(Registration::Invite, Ok(Step::Order)), (Registration::Closed, Err(Refusal::Denied.into()))]
    {
        let mut create = request("ana", CreateInvitationLink::default().into(), registration);
        create.session = credentials::sign_session(&chat.state, &name("ana"), TIME, 1);
        assert_eq!(create.step(&chat.state, &Moment { now: TIME, random: 0, checked: None }), step);
    }
}
