//! What people type from habit, or paste in the wrong place.

use super::*;

#[test]
fn the_configured_channel_loses_its_hash_unless_a_channel_has_that_name() {
    let mut harness = Harness::new(Options { channel: Some("#novo".to_owned()), ..Options::default() });
    harness.enter("login ana");
    harness.welcome("token");
    for name in ["#novo", "novo"] {
        assert_eq!(harness.last().1, Join { channel: name.into() }.into());
        harness.refuse(Refusal::NoSuchChannel);
    }
    assert_eq!(harness.last().1, CreateChannel { private: false, channel: "novo".into() }.into());
}

#[test]
fn a_channel_whose_name_begins_with_a_hash_can_be_read() {
    let mut harness = Harness::in_geral(true);
    harness.controller.known.channels.insert("#1");
    ["/history #1", "/history ##1", "/history #geral"].into_iter().for_each(|line| harness.enter(line));
    let read: Vec<_> = harness.queries("messages").iter().map(|query| query["channel"].clone()).collect();
    assert_eq!(read, ["#1", "#1", "geral"]);
}

#[test]
fn an_invitation_at_the_login_prompt_is_kept_for_a_free_name() {
    let invitation = || Some(Secret::from("convite.2a.3f".to_owned()));
    for pasted in ["convite.2a.3f", "https://papo.example/team/#convite=convite.2a.3f"] {
        let mut harness = Harness::new(Options::default());
        harness.enter(pasted);
        assert!(harness.notes.asked.borrow().is_empty(), "it is no name");
        for user in ["ana", "bia"] {
            harness.enter(user);
            let question = Question::FirstPassword { user: user.to_owned(), invitation: invitation() };
            assert_eq!(harness.controller.question(), Some(question));
            harness.controller.register(user.to_owned(), "um bom segredo".to_owned().into(), invitation());
            assert_eq!(proofs(&harness).1.as_deref(), Some("convite.2a.3f"));
            harness.refuse(Refusal::UserExists);
        }
    }
}

#[test]
fn an_address_with_an_invitation_is_not_taken_for_a_password() {
    let mut harness = Harness::new(Options::default());
    let address = "https://papo.example/#convite=convite.2a.3f".to_owned();
    harness.controller.register("ana".to_owned(), address.into(), None);
    let invitation = Some("convite.2a.3f".to_owned().into());
    assert_eq!(
        harness.controller.question(),
        Some(Question::FirstPassword { user: "ana".to_owned(), invitation })
    );
}

#[test]
fn somebody_who_is_removed_while_writing_learns_what_happened() {
    let mut harness = Harness::in_geral(true);
    harness.tell(Event::Unfollowed { channel: "geral".to_owned(), upto: 9 });
    assert!(harness.lines()[0].contains("não está mais em #geral: alguém tirou você"));
    let Line::Command(line) = harness.controller.read("quase pronto", true) else { panic!("it is talk") };
    harness.controller.command(&line);
    harness.refuse(Refusal::NoSuchChannel);
    let refusal = harness.lines().remove(0);
    assert!(refusal.contains("quase pronto ✗") && refusal.contains("alguém tirou você"), "{refusal}");
    harness.enter("/entrar geral");
    harness.refuse(Refusal::NoSuchChannel);
    assert!(harness.lines()[0].ends_with("só com um convite de lá)"));
}

#[test]
fn leaving_is_not_reported_as_a_removal() {
    let mut harness = Harness::in_geral(true);
    harness.enter("/leave");
    harness.tell(Event::Unfollowed { channel: "geral".to_owned(), upto: 9 });
    assert_eq!(harness.lines(), ["* você não segue mais #geral"]);
}
