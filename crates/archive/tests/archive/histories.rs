//! A chat, its restored copies and other chats stay apart.

use papo_archive::{Error, Turn};
use papo_chat::{Invitation, channels, credentials, files, invitations};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::name;
use papo_protocol::log::{ClusterId, Payload};
use papo_protocol::{ConversationId, ForkStep};

use crate::harness::{DAY, Objects, START, World, team};

fn copy_of(original: &World) -> World {
    let mut chat = original.chat.clone();
    let begin = ForkStep::Begin { history: ClusterId(99), until: chat.state.time() };
    chat.append(None, false, None, Payload::Fork(begin)).unwrap();
    World::at(chat, original.place.clone())
}

fn promote(world: &mut World) {
    world.chat.append(None, false, None, Payload::Fork(ForkStep::Promote)).unwrap();
}

#[test]
fn a_time_that_is_left_from_the_last_restore_drops_nothing() {
    let mut original = World::new();
    original.say("antes");
    let until = original.chat.state.time();
    original.pass(DAY);
    let mut copy = World::with(copy_of(&original).chat, Objects::new());
    promote(&mut copy);
    copy.pass(DAY);
    copy.say("depois");
    copy.settle();
    let Err(Error::RestoredBefore(time)) = copy.check(Some(until)) else { panic!("it is refused") };
    assert!(copy.check(Some(time)).is_ok());
}

#[test]
fn another_chat_writes_nothing_whether_it_is_shorter_or_longer() {
    let mut first = World::new();
    first.say("oi");
    first.settle();
    let (before, mut other) =
        (first.objects(), World::at(team(MemoryChat::new(START.plus(DAY))), first.place.clone()));
    for _ in 0..3 {
        assert!(matches!(other.turn(), Err(Error::OtherHistory)));
        other.say("oi");
    }
    assert_eq!(first.objects(), before);
}

#[test]
fn a_rehearsal_waits_and_once_promoted_takes_the_archive_from_its_original() {
    let mut original = World::new();
    original.settle();
    let (before, mut copy) = (original.objects(), copy_of(&original));
    copy.say("ensaio");
    assert_eq!((copy.turn().unwrap(), copy.objects()), (Turn::Waiting, before));
    let mut elsewhere = World::with(copy.chat.clone(), Objects::new());
    elsewhere.settle();
    elsewhere.place.lock().objects.remove("head.age");
    elsewhere.archiver = None;
    elsewhere.settle();
    elsewhere.assert_whole();

    promote(&mut copy);
    copy.settle();
    original.say("ainda vivo");
    assert!(matches!(original.turn(), Err(Error::OtherArchiver)));
    original.archiver = None;
    assert!(matches!(original.turn(), Err(Error::OtherHistory)));
    copy.assert_whole();
}

#[test]
fn a_promoted_copy_cannot_continue_an_archive_that_has_gone_on() {
    let mut original = World::new();
    original.settle();
    let mut copy = copy_of(&original);
    assert_eq!(copy.turn().unwrap(), Turn::Waiting);
    original.say("depois da cópia");
    original.turn().unwrap();
    let before = original.objects();
    promote(&mut copy);
    assert!(copy.turn().unwrap_err().is_passing());
    assert!(matches!(copy.turn(), Err(Error::OtherHistory)));
    copy.archiver = None;
    assert!(matches!(copy.turn(), Err(Error::OtherHistory)));
    assert_eq!(original.objects(), before);
}

#[test]
fn nothing_of_a_lost_account_opens_the_one_that_gets_its_index() {
    let mut original = World::new();
    let mut copy = copy_of(&original);
    let shared = original.say("perdida") - 1;
    original.chat.invite("perdido", false);
    copy.chat.invite("novo", false);
    let user = copy.chat.user("novo").unwrap();
    assert_eq!(original.chat.user("perdido"), Some(user));

    let (old, new) = (&original.chat.state, &copy.chat.state);
    let opens_copy =
        |session: Option<String>| credentials::verify_session(new, &session.unwrap(), START).is_some();
    assert!(
        opens_copy(credentials::sign_session(old, &name("ana"), START, 1))
            && opens_copy(credentials::sign_session(new, &name("novo"), START, 1))
    );
    assert!(!opens_copy(credentials::sign_session(old, &name("perdido"), START, 1)));
    assert!(
        credentials::verify_session(
            old,
            &credentials::sign_session(new, &name("ana"), START, 1).unwrap(),
            START
        )
        .is_none()
    );
    let invitation = Invitation { id: 999, until: START.plus(DAY), is_admin: true, user: None };
    let admits = [(old, new), (new, new), (new, old)].map(|(from, to)| {
        invitations::invitation_grant(
            to,
            &invitations::sign_invitation(from, &invitation).unwrap(),
            &name("zeca"),
            START,
        )
        .is_some()
    });
    assert_eq!(admits, [true, true, false]);
    assert_ne!(
        channels::topic(old, ConversationId::User(user)).secret,
        channels::topic(new, ConversationId::User(user)).secret
    );
    assert_ne!(files::file_started_at(old, user), files::file_started_at(new, user));
    assert_eq!(files::file_started_at(old, shared), files::file_started_at(new, shared));
}
