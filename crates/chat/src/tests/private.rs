//! Private channels, moderation, and secret topics.

use papo_protocol::log::{Index, NameKind};
use papo_protocol::operation::{Ban, CreateChannel, InviteToChannel};
use papo_protocol::{ConversationId, ConversationTopic, Operation, Outcome, Refusal};

use super::support::{Chat, channel, join, leave, login, logout, message, name, password, publish, register};
use crate::channels::{id_of, recent_tips, visible_channels};

const DONE: Outcome = Outcome::Done;

fn refused(refusal: Refusal) -> Outcome {
    Outcome::Refused(refusal)
}

fn private(channel: &str) -> Operation {
    CreateChannel { channel: name(channel).into(), private: true }.into()
}

fn invite(channel: &str, user: &str) -> Operation {
    InviteToChannel { channel: name(channel).into(), user: name(user).into() }.into()
}

fn ban(channel: &str, user: &str) -> Operation {
    Ban { channel: Some(name(channel).into()), user: name(user).into() }.into()
}

/// `ana` owns the private channel `cofre`, in which `bob` is a member and `eva` is not. All have passwords.
fn cofre() -> Chat {
    let mut chat = Chat::founded();
    for user in ["ana", "bob", "eva"] {
        assert_eq!(chat.apply(user, None, register(user)).outcome, DONE);
    }
    assert_eq!(chat.apply("ana", None, private("cofre")).outcome, DONE);
    assert_eq!(chat.apply("ana", None, invite("cofre", "bob")).outcome, DONE);
    chat
}

fn topic(chat: &Chat, kind: NameKind, of: &str) -> ConversationTopic {
    let id = id_of(&chat.state, kind, &name(of)).expect("it is there");
    crate::channels::topic(
        &chat.state,
        match kind {
            NameKind::User => ConversationId::User(id),
            NameKind::Channel => ConversationId::Channel(id),
        },
    )
}

fn visible(chat: &Chat, user: &str) -> Vec<String> {
    visible_channels(&chat.state, Some(&name(user))).map(str::to_owned).collect()
}

#[test]
fn a_private_channel_is_there_for_its_members_only() {
    let mut chat = cofre();
    let no_such_channel = refused(Refusal::NoSuchChannel);
    for operation in [publish("cofre", "oi"), join("cofre"), leave("cofre"), invite("cofre", "eva")] {
        assert_eq!(chat.apply("eva", None, operation).outcome, no_such_channel);
    }
    assert_eq!(chat.apply("bob", None, publish("cofre", "oi")).outcome, DONE);
    assert_eq!((visible(&chat, "bob"), visible(&chat, "eva")), (vec!["cofre".to_owned()], vec![]));
    assert_eq!(visible_channels(&chat.state, None).count(), 0);
    assert_eq!(chat.apply("eva", None, channel("Cofre")).outcome, refused(Refusal::ChannelExists));
}

#[test]
fn only_the_owner_decides_about_members() {
    let mut chat = cofre();
    assert_eq!(chat.apply("bob", None, invite("cofre", "eva")).outcome, refused(Refusal::Denied));
    assert_eq!(chat.apply("bob", None, ban("cofre", "ana")).outcome, refused(Refusal::Denied));
    assert_eq!(chat.apply("ana", None, invite("cofre", "ninguem")).outcome, refused(Refusal::NoSuchUser));
    assert_eq!(chat.apply("ana", None, ban("cofre", "bob")).outcome, DONE);
    assert_eq!(chat.apply("bob", None, publish("cofre", "oi")).outcome, refused(Refusal::NoSuchChannel));
    // An owner who leaves has a successor.
    assert_eq!(chat.apply("ana", None, invite("cofre", "bob")).outcome, DONE);
    assert_eq!(chat.apply("ana", None, leave("cofre")).outcome, DONE);
    assert_eq!(chat.apply("bob", None, invite("cofre", "eva")).outcome, DONE);
}

#[test]
fn a_banned_user_cannot_use_a_public_channel_until_invited() {
    let mut chat = cofre();
    assert_eq!(chat.apply("ana", None, channel("geral")).outcome, DONE);
    assert_eq!(chat.apply("eva", None, ban("geral", "bob")).outcome, refused(Refusal::Denied));
    assert_eq!(chat.apply("ana", None, ban("geral", "bob")).outcome, DONE);
    for operation in [publish("geral", "oi"), join("geral")] {
        assert_eq!(chat.apply("bob", None, operation).outcome, refused(Refusal::Banned));
    }
    assert_eq!(chat.apply("ana", None, invite("geral", "bob")).outcome, DONE);
    assert_eq!(chat.apply("bob", None, publish("geral", "oi")).outcome, DONE);
}

/// A servidor may check a request against a slightly outdated state. The check while applying is final.
#[test]
fn a_name_with_a_password_must_be_authenticated() {
    let mut chat = cofre();
    chat.apply("caio", None, login());
    chat.is_authenticated = false;
    let refusal = refused(Refusal::NotAuthenticated);
    assert_eq!(chat.apply("ana", None, message("eva", "oi")).outcome, refusal);
    assert_eq!(chat.apply("caio", None, join("cofre")).outcome, refusal);
    assert_eq!(chat.apply("caio", None, message("eva", "oi")).outcome, DONE, "as in the old system");
}

#[test]
fn the_topic_changes_when_a_subscriber_loses_access() {
    let mut chat = cofre();
    let mut last = topic(&chat, NameKind::Channel, "cofre");
    assert!(last.secret.is_some());
    let reasons = [
        ("ana", ban("cofre", "bob")),
        ("ana", invite("cofre", "bob")),
        ("bob", logout(true, 0)),
        ("bob", password("outra")),
        ("bob", leave("cofre")),
    ];
    for (author, operation) in reasons {
        let (is_invitation, before) =
            (matches!(operation, Operation::InviteToChannel(_)), chat.log.len() as Index);
        assert_eq!(chat.apply(author, None, operation).outcome, DONE);
        let now = topic(&chat, NameKind::Channel, "cofre");
        assert_eq!(now == last, is_invitation, "{now}");
        let told: Vec<_> = recent_tips(&chat.state, before).map(|(topic, _)| topic).collect();
        assert!(is_invitation || told.contains(&last), "subscribers of the old topic are told to sync");
        last = now;
    }
}

#[test]
fn private_messages_go_to_the_secret_inboxes_of_both_users() {
    let mut chat = cofre();
    let said = chat.apply("ana", None, message("bob", "oi")).delivery.expect("it is published");
    let [ana, bob] = ["ana", "bob"].map(|user| topic(&chat, NameKind::User, user));
    assert!(ana.secret.is_some() && bob.secret.is_some() && ana.secret != bob.secret);
    assert_eq!((&said.topic, said.copy.as_ref().map(|(topic, _)| topic)), (&bob, Some(&ana)));
    // A user without a password has a public inbox, so messages to others are not copied there.
    chat.apply("caio", None, login());
    let said = chat.apply("caio", None, message("bob", "oi")).delivery.expect("it is published");
    assert_eq!((said.topic, said.copy), (bob, None));
}

mod invitations {
    use std::time::Duration;

    use papo_protocol::operation::Login;
    use papo_protocol::{INVITATION_LIFETIME, PasswordHash};

    use super::*;
    use crate::Invitation;
    use crate::accounts::is_admin;
    use crate::credentials::{sign_session, verify_session};
    use crate::invitations::{invitation_grant, sign_invitation};

    fn invitation(chat: &Chat, id: u64, user: Option<&str>, is_admin: bool) -> String {
        let (until, user) = (chat.time.plus(INVITATION_LIFETIME), user.map(str::to_owned));
        sign_invitation(&chat.state, &Invitation { id, until, is_admin, user })
            .expect("the cluster is founded")
    }

    /// Logs in with an invitation and a new password.
    fn enter(chat: &mut Chat, user: &str, invitation: &str) -> Option<Outcome> {
        let grant = invitation_grant(&chat.state, invitation, &name(user), chat.time)?;
        let login = Login { hash: Some(PasswordHash::new("nova")), grant: Some(grant) };
        Some(chat.apply(user, None, Operation::from(login)).outcome)
    }

    #[test]
    fn an_invitation_lets_one_user_register_once() {
        let mut chat = cofre();
        let code = invitation(&chat, 1, None, false);
        let grant = invitation_grant(&chat.state, &code, &name("caio"), chat.time);
        assert_eq!(enter(&mut chat, "caio", &code), Some(DONE));
        assert_eq!(enter(&mut chat, "davi", &code), None);
        // Two servidores may accept it at the same time, but the log accepts only one use.
        let login = Login { hash: Some(PasswordHash::new("nova")), grant };
        assert_eq!(
            chat.apply("davi", None, Operation::from(login)).outcome,
            refused(Refusal::InvitationUsed)
        );
        assert!(!is_admin(&chat.state, &name("caio")));
    }

    #[test]
    fn forged_expired_and_foreign_invitations_are_worth_nothing() {
        let mut chat = cofre();
        let code = invitation(&chat, 1, Some("caio"), false);
        assert_eq!(enter(&mut chat, "davi", &code), None);
        assert_eq!(enter(&mut chat, "caio", &code.replace("user", "admin")), None);
        assert_eq!(
            enter(&mut chat, "caio", &invitation(&Chat::founded_with(b"another"), 1, None, true)),
            None
        );
        chat.wait(i64::try_from((INVITATION_LIFETIME + Duration::from_secs(1)).as_nanos()).expect("a week"));
        assert_eq!(enter(&mut chat, "caio", &code), None);
    }

    #[test]
    fn an_invitation_for_a_name_replaces_its_password_and_can_make_an_administrator() {
        let mut chat = cofre();
        let before = crate::accounts::password(&chat.state, &name("eva")).cloned();
        let code = invitation(&chat, 2, Some("eva"), true);
        assert_eq!(enter(&mut chat, "eva", &code), Some(DONE));
        assert_ne!(crate::accounts::password(&chat.state, &name("eva")).cloned(), before);
        assert!(is_admin(&chat.state, &name("eva")));

        let ban_from_chat = |user| Operation::from(Ban { channel: None, user: name(user).into() });
        assert_eq!(chat.apply("ana", None, ban_from_chat("bob")).outcome, refused(Refusal::Denied));
        let session = sign_session(&chat.state, &name("bob"), chat.time, 1).expect("bob has a password");
        let spare = invitation(&chat, 4, Some("bob"), false);
        assert_eq!(chat.apply("eva", None, ban_from_chat("bob")).outcome, DONE);
        assert_eq!(verify_session(&chat.state, &session, chat.time), None);
        // Neither an earlier invitation nor a change of password that was on its way ends the ban.
        assert_eq!(enter(&mut chat, "bob", &spare), None);
        assert_eq!(chat.apply("bob", None, password("$nova")).outcome, refused(Refusal::Denied));
        // A ban from the chat is not final.
        let code = invitation(&chat, 3, Some("bob"), false);
        assert_eq!(enter(&mut chat, "bob", &code), Some(DONE));
    }
}
