//! No request goes round for ever, whatever the log decides.

use papo_chat::{Invitation, invitations};
use papo_fuzz::MemoryChat;
use papo_fuzz::samples::{TIME, name};
use papo_protocol::operation::Login;
use papo_protocol::{INVITATION_LIFETIME, Refusal};

use super::lost_access::{NOW, coordinator};
use super::*;
use crate::submitter::repeats;

const TOKEN: RequestToken = 1;

/// A login waits whose invitation replaces Ana's password. The state has nothing against it.
fn waiting_login() -> (ClientRequests<()>, Replica) {
    let mut chat = MemoryChat::new(TIME);
    chat.invite("ana", false);
    let (until, user) = (TIME.plus(INVITATION_LIFETIME), Some("ana".to_owned()));
    let invitation =
        invitations::sign_invitation(&chat.state, &Invitation { id: 777, until, is_admin: false, user });
    let login = Received::from(Request {
        author: Some(name("ana")),
        password: Some("um bom segredo".to_owned().into()),
        invitation: invitation.map(Into::into),
        ..Request::new(Body::Write(Login::default().into()))
    });
    let (origin, id) = (Origin::Direct { envelope: Vec::new() }, RequestId::Client("1".to_owned()));
    let mut pending = Pending::new(origin, login, id, NOW.instant + direct::PATIENCE);
    pending.request.hashed("$argon2id$nova");
    let metrics = Metrics::new(&Registry::new("servidor", "0"));
    let mut requests = ClientRequests::new(About::default(), RegistrationRule::Open, salts(), metrics);
    requests.pending.insert(TOKEN, pending);
    (requests, coordinator(&chat))
}

#[test]
fn a_login_that_the_log_has_decided_is_not_ordered_again() {
    for (outcome, reason) in [
        (Outcome::Refused(Refusal::UserExists), Refusal::UserExists.into()),
        (Outcome::Refused(Refusal::InvitationUsed), Refusal::InvitationUsed.into()),
        (Outcome::Done, Reason::Unknown),
    ] {
        let (mut requests, mut replica) = waiting_login();
        let answer = requests.decided(NOW, &mut replica, TOKEN, Verdict::Written { outcome, index: 3 });
        assert_eq!(answer.and_then(failure), Some(reason));
        assert!(requests.pending.is_empty());
    }
}

#[test]
fn a_request_that_keeps_coming_back_is_given_up_although_no_time_passes() {
    let (mut requests, mut replica) = waiting_login();
    let mut come_back = || requests.decided(NOW, &mut replica, TOKEN, Verdict::Readable);
    assert!((0..reads::MOST_STEPS).all(|_| come_back().is_none()));
    assert_eq!(come_back().and_then(failure), Some(Reason::Unavailable));
    assert!(requests.pending.is_empty());
}

#[test]
fn a_preliminary_write_without_effect_ends_its_request_for_good() {
    let (mut requests, mut replica) = waiting_login();
    let invitation = Received::from(Request::new(Body::Invitation { user: None, is_admin: false }));
    let answers = [1, 2, 3].map(|random| {
        let note = invitation.audit_note(replica.chat(), random).expect("invitations are noted");
        requests.log_preliminary(NOW, &mut replica, TOKEN, TOKEN, note).and_then(failure)
    });
    assert_eq!(answers, [None, None, Some(BUG)]);
    assert!(requests.pending.is_empty() && !BUG.is_worth_a_retry());
}

#[test]
fn a_servidor_pauses_an_own_write_that_it_keeps_logging() {
    let (mut requests, mut replica) = waiting_login();
    requests.pending.clear();
    let mut is_submitted = |now, channel, verdict| {
        let token = requests
            .submitter
            .at(now, &mut replica)
            .write(None, Payload::Purge { channel, entries: Vec::new() });
        requests.decided(now, &mut replica, token, verdict);
        requests.submitter.take_held().is_empty()
    };
    let logged = Verdict::Written { outcome: Outcome::Done, index: 3 };
    assert!((0..100).all(|_| is_submitted(NOW, 7, Verdict::TimedOut)), "only entries count");
    assert!((0..repeats::MOST_REPEATS).all(|_| is_submitted(NOW, 7, logged)));
    assert!(!is_submitted(NOW, 7, logged));
    assert!(is_submitted(NOW, 8, logged), "other writes go on");
    assert!(is_submitted(Now { instant: NOW.instant + repeats::WINDOW, ..NOW }, 7, logged));
}
