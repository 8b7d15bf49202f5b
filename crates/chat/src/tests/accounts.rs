//! A deleted account is gone, and a later user of its name inherits nothing.

use papo_protocol::log::{Entry, ErasableData, Index, Name, NameKind, NameRef};
use papo_protocol::operation::{CreateChannel, DeleteAccount, InviteToChannel};
use papo_protocol::{INVITATION_LIFETIME, Operation, Outcome, Refusal, Timeline};

use super::support::{Chat, client_id, erased, forget, imported, login, message, name, register};
use crate::Invitation;
use crate::credentials::{is_of_deleted_account, sign_session, verify_session};
use crate::invitations::{invitation_grant, sign_invitation};
use crate::records::record;

const DONE: Outcome = Outcome::Done;

fn id_of(chat: &Chat, user: &str) -> Option<Index> {
    crate::channels::id_of(&chat.state, NameKind::User, &name(user))
}

/// `ana` has a password and a private channel, in which `bob` is a member, and wrote to him.
fn cofre() -> Chat {
    let mut chat = Chat::founded();
    chat.apply("ana", None, register("$a"));
    chat.apply("bob", None, register("$b"));
    let cofre = || name("cofre").into();
    chat.apply("ana", None, Operation::from(CreateChannel { channel: cofre(), private: true }));
    chat.apply("ana", None, Operation::from(InviteToChannel { channel: cofre(), user: name("bob").into() }));
    chat.apply("ana", None, message("bob", "oi"));
    chat
}

#[test]
fn only_the_messages_of_a_deleted_account_are_left() {
    let mut chat = cofre();
    let session = sign_session(&chat.state, &name("ana"), chat.time, 1).expect("ana has a password");
    let said = chat.log[5].clone();
    let applied = chat.apply("ana", None, forget());
    assert_eq!(
        (applied.outcome, erased(&applied)),
        (DONE, &[ErasableData::Name(2), ErasableData::Text(2)][..])
    );

    assert_eq!(chat.state.accounts.users().collect::<Vec<_>>(), ["bob"]);
    assert_eq!(verify_session(&chat.state, &session, chat.time), None);
    assert!(is_of_deleted_account(&chat.state, &session), "a retry is told that it was done");
    let told = record(&chat.state, &said).expect("it is told");
    assert_eq!((told.from.as_str(), told.text()), (Name::DELETED_USER, Some("oi")));
    // A private channel whose owner is gone gets another owner.
    let eva = InviteToChannel { channel: name("cofre").into(), user: name("eva").into() };
    chat.apply("eva", None, login());
    assert_eq!(chat.apply("bob", None, Operation::from(eva)).outcome, DONE);
}

#[test]
fn a_later_user_of_the_name_inherits_nothing() {
    let mut chat = cofre();
    let old = id_of(&chat, "ana").expect("she is there");
    let session = sign_session(&chat.state, &name("ana"), chat.time, 1).expect("ana has a password");
    let invitation = Invitation {
        id: 1,
        until: chat.time.plus(INVITATION_LIFETIME),
        is_admin: false,
        user: Some("ana".to_owned()),
    };
    let invitation = sign_invitation(&chat.state, &invitation).expect("the cluster is founded");
    assert!(invitation_grant(&chat.state, &invitation, &name("ana"), chat.time).is_some());
    chat.apply("ana", client_id("1"), forget());
    assert_eq!(id_of(&chat, "ANA"), None);

    let entered = chat.apply("ana", client_id("1"), register("$c"));
    assert_eq!((entered.outcome, entered.retry_of), (DONE, None), "another user used the id");
    let new = id_of(&chat, "ana").expect("she is there");
    assert_ne!(new, old);
    assert_eq!(verify_session(&chat.state, &session, chat.time), None);
    assert!(
        invitation_grant(&chat.state, &invitation, &name("ana"), chat.time).is_none(),
        "it was for the other"
    );
    assert!(!chat.state.channels.may_read(Some(new), 4), "she is in no channel of the other");
    let said = chat.apply("bob", None, message("ana", "oi")).view_update.expect("it is told");
    assert!(
        said.timelines.contains(&Timeline::Inbox(new)) && !said.timelines.contains(&Timeline::Inbox(old))
    );
}

/// Another device sent requests to a servidor that had not applied the deletion yet.
#[test]
fn what_was_under_way_when_an_account_was_deleted_has_no_effect() {
    let mut chat = cofre();
    let old = id_of(&chat, "ana").expect("she is there");
    chat.apply("ana", None, forget());
    let entry = chat.log.last().expect("just written");
    let late = Entry {
        index: entry.index + 1,
        author: NameRef::ById(old),
        payload: message("bob", "oi").into(),
        ..entry.clone()
    };
    assert_eq!(chat.state.apply(&late).outcome, Outcome::Refused(Refusal::NotAuthenticated));
}

#[test]
fn only_administrators_delete_accounts_of_others() {
    let mut chat = cofre();
    let of = |user| Operation::from(DeleteAccount { user: Some(name(user).into()) });
    let denied = Outcome::Refused(Refusal::Denied);
    assert_eq!(chat.apply("ana", None, of("bob")).outcome, denied);
    assert_eq!(chat.apply("ana", None, imported(of("ana"))).outcome, denied, "an import deletes no account");
    let ana = id_of(&chat, "ana").expect("she is there");
    chat.state.accounts.set_role(ana, crate::accounts::credentials::Role::AdminByOperator);
    assert_eq!(chat.apply("ana", None, of("bob")).outcome, DONE);
    assert_eq!(id_of(&chat, "bob"), None);
    assert_eq!(chat.apply("ana", None, of("bob")).outcome, Outcome::Refused(Refusal::NoSuchUser));
}
