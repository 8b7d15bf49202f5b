//! The order and the pace of mails, and which failures are the server's.

use super::*;
use papo_chat::mail;

fn invite(office: &mut Office, count: usize) {
    for number in 0..count {
        office.chat.must("ana", "mail_invitation", json!({"email": format!("{number}@example.org")}));
    }
}

#[test]
fn invitations_keep_the_pace_and_a_reset_passes_older_and_newer_ones() {
    let mut office = Office::new();
    office.mailer.set_pace(20);
    office.forget_password("bia");
    invite(&mut office, 60);
    for invitations in [30, 21, 9] {
        let mails = office.after(Duration::ZERO);
        assert_eq!((mails[0].to.as_str(), mails.len() - 1), ("bia@example.org", invitations));
        office.forget_password("bia");
    }
}

#[test]
fn a_reset_does_not_wait_for_the_rest_that_invitations_have_caused() {
    let mut office = Office::new();
    office.answer = Err(MailFailure::Server("421 slow down".into()));
    invite(&mut office, 5);
    office.after(Duration::ZERO);
    office.forget_password("bia");
    let MemoryChat { state, live, now, time, .. } = &office.chat;
    let steps = office.mailer.poll(state, live, *now + Duration::from_millis(200), *time);
    assert!(matches!(steps.last(), Some(MailStep::Send(mail)) if mail.to == "bia@example.org"));
}

#[test]
fn one_mail_that_is_put_off_for_minutes_is_a_problem_until_another_succeeds() {
    let mut office = Office::new();
    let refusal = Err(MailFailure::Deferred("554 no".into()));
    office.answer = refusal.clone();
    invite(&mut office, 1);
    office.after(Duration::ZERO);
    assert_eq!(office.chat.live.mail.mail_problem(), None);
    office.after(DELAY);
    office.after(DELAY);
    assert_eq!(office.chat.live.mail.mail_problem(), Some("554 no"));

    office.answer = Ok(());
    office.forget_password("bia");
    office.only_mail(Duration::ZERO);
    office.answer = refusal;
    office.only_mail(DELAY);
    assert_eq!(office.chat.live.mail.mail_problem(), None);
}

#[test]
fn unknown_and_full_mailboxes_are_no_problem_of_the_server() {
    for (failure, waiting) in
        [(MailFailure::Rejected("550".into()), 0), (MailFailure::DeferredRecipient("452".into()), 9)]
    {
        let mut office = Office::new();
        office.answer = Err(failure);
        invite(&mut office, 9);
        office.after(Duration::ZERO);
        assert_eq!(office.after(DELAY).len(), waiting);
        assert_eq!(
            (office.chat.live.mail.mail_problem(), mail::waiting_mails(&office.chat.state)),
            (None, waiting)
        );
    }
}
