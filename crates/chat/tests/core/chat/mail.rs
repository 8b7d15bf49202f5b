//! Who gets a mail and when, and what its link can do.

mod alerts;
mod delivery;

use std::time::Duration;

use papo_chat::{
    Mail, MailContent, MailFailure, MailStep, Mailer, choice_to_stop_mail, invitations,
    invited_email_to_keep, mail, note_before_reading, reset_note,
};
use papo_fuzz::samples::name;
use papo_protocol::log::{ClusterId, Payload};
use papo_protocol::operation::Login;
use papo_protocol::query::{ForgotPassword, StopMail};
use papo_protocol::{ForkStep, Operation, PasswordHash, Refusal};

use super::*;

const DELAY: Duration = Duration::from_mins(15);

/// A coordinator, and the mail server that it talks to.
struct Office {
    chat: MemoryChat,
    mailer: Mailer,
    answer: Result<(), MailFailure>,
}

impl Office {
    /// Ana administers the team, and Bia has an address.
    fn new() -> Self {
        Self::of(team())
    }

    fn of(mut chat: MemoryChat) -> Self {
        chat.live.mail.turn_on_mail();
        chat.invite("ana", true);
        chat.must("ana", "email", json!({"user": "bia", "email": "bia@example.org"}));
        Self { chat, mailer: Mailer::new(DELAY), answer: Ok(()) }
    }

    /// Lets this time pass, and then one round of the search. Returns the mails that were tried.
    fn after(&mut self, time: Duration) -> Vec<Mail> {
        let mut mails = Vec::new();
        for pause in [time].into_iter().chain([Duration::from_millis(200); 310]) {
            self.chat.time = self.chat.time.plus(pause);
            self.chat.now = self.chat.now + pause;
            let mut steps =
                self.mailer.poll(&self.chat.state, &self.chat.live, self.chat.now, self.chat.time);
            while let Some(step) = steps.pop() {
                let MemoryChat { state, tables, live, now, time, .. } = &mut self.chat;
                match step {
                    MailStep::Read(read) => {
                        steps.extend(self.mailer.resume(read.run(tables), state, live, *now));
                    }
                    MailStep::Write(author, operation) => self.log(author, operation),
                    MailStep::Send(mail) => {
                        mails.push(*mail);
                        steps.extend(self.mailer.finish(self.answer.clone(), live, *now, *time));
                    }
                }
            }
        }
        mails
    }

    #[track_caller]
    fn only_mail(&mut self, time: Duration) -> MailContent {
        let mut mails = self.after(time);
        assert_eq!(mails.len(), 1);
        mails.remove(0).content
    }

    fn log(&mut self, author: Option<Index>, operation: impl Into<Operation>) {
        let author = author.map(|user| self.chat.state.accounts.account_name(user));
        self.chat.append(author.as_ref(), author.is_some(), None, operation.into().into()).unwrap();
    }

    fn mention_bia(&mut self) -> Index {
        self.chat.must("ana", "publish", json!({"channel": "geral", "message": "oi", "mentions": ["bia"]}))
    }

    /// Returns whether anything was logged.
    fn forget_password(&mut self, account: &str) -> bool {
        let note = reset_note(
            &ForgotPassword::new(account, None),
            &self.chat.state,
            Some(&name(account)),
            self.chat.time,
        );
        note.map(|note| self.log(None, note)).is_some()
    }

    fn login_with(&self, user: &str, code: &str) -> Option<Operation> {
        let grant = invitations::invitation_grant(&self.chat.state, code, &name(user), self.chat.time)?;
        Some(Login { hash: Some(PasswordHash::new("$argon2id$new")), grant: Some(grant) }.into())
    }
}

#[test]
fn a_further_language_waits_for_the_upgrade_but_refuses_no_forgotten_password() {
    for (version, tag) in [(5, "en"), (6, "de")] {
        let mut office = Office::of(team_of_version(version));
        let request = ForgotPassword::new("bia", Some("de".parse().unwrap()));
        let note = reset_note(&request, &office.chat.state, Some(&name("bia")), office.chat.time).unwrap();
        assert!(Operation::from(note.clone()).required_version() <= version);
        office.log(None, note);
        assert_eq!(office.after(Duration::ZERO)[0].language.unwrap().as_str(), tag);
    }
    let with = |service, language| {
        let keys = json!({"language": language, "happening": "forgot", "people": []});
        Payload::from(Operation::read(service, keys).unwrap().unwrap()).required_version()
    };
    for service in ["mail_choices", "mail_invitation", "mail_note", "request_email", "test_mail"] {
        assert!(with(service, "pt") <= 5 && with(service, "de") == 6, "{service}");
    }
}

#[test]
fn one_mail_tells_of_unread_calls_and_the_next_waits_until_the_person_is_back() {
    let mut office = Office::new();
    office.mention_bia();
    assert!(office.after(DELAY / 2).is_empty());
    office.chat.must("caio", "message", json!({"dst": "bia", "message": "oi"}));
    office.chat.must("caio", "publish", json!({"channel": "geral", "message": "oi", "mentions_all": true}));
    say(&mut office.chat, "ana", "cofre", "para ninguém");
    let MailContent::Unread { missed, stop, .. } = office.only_mail(DELAY / 2) else {
        panic!("another mail")
    };
    let missed: Vec<_> = missed.iter().map(|it| json!([it.channel, it.count, it.authors])).collect();
    assert_eq!(missed, [json!(["geral", 2, ["ana", "caio"]]), json!([null, 1, ["caio"]])]);

    office.mention_bia();
    office.chat.must("bia", "time_zone", json!({"time_zone": "UTC"}));
    office.mailer = Mailer::new(DELAY);
    assert!(office.after(DELAY).is_empty());
    office.log(None, note_before_reading(&office.chat.state, office.chat.user("bia").unwrap()).unwrap());
    assert!(office.after(DELAY).is_empty());
    office.mention_bia();
    office.only_mail(DELAY);

    say(&mut office.chat, "bia", "cofre", "voltei");
    assert!(choice_to_stop_mail(&StopMail::new(&format!("1{stop}")), &office.chat.state).is_none());
    let (bia, choice) = choice_to_stop_mail(&StopMail::new(&stop), &office.chat.state).unwrap();
    office.log(Some(bia), choice);
    office.mention_bia();
    assert!(office.after(DELAY).is_empty());
    office.chat.must("bia", "mail_choices", json!({"unread": true}));
    office.only_mail(DELAY);
}

#[test]
fn a_reply_in_a_crowded_thread_of_a_group_is_mailed() {
    let mut office = Office::new();
    let chat = &mut office.chat;
    let mut others = bystanders(chat, 17);
    others.push("bia".to_owned());
    chat.must("ana", "group", json!({"users": others}));
    let directory = chat.ask("bia", "directory", json!({})).expect("a list");
    let group = list(&directory["channels"]).iter().find(|entry| entry["group"] == true).expect("hers");
    let channel = group["channel"].as_str().expect("a name").to_owned();
    let root = say(chat, "ana", &channel, "pergunta");
    let answer = json!({"channel": channel, "message": "resposta", "reply_to": root});
    for user in &others {
        chat.must(user, "publish", answer.clone());
    }
    chat.must("bia", "mark_all_read", json!({}));
    assert!(office.after(DELAY).is_empty());
    office.chat.must("ana", "publish", answer);
    office.only_mail(DELAY);
}

#[test]
fn a_mention_from_the_wait_after_a_jump_of_the_clock_is_mailed_neither_early_nor_never() {
    for step in [Duration::from_hours(3), Duration::from_hours(72)] {
        let step = i64::try_from(step.as_nanos()).unwrap();
        let mut office = Office::new();
        office.chat.read_clock(step);
        office.mention_bia();
        office.chat.jump(step);
        assert!(office.after(DELAY / 2).is_empty());
        office.only_mail(DELAY / 2);
    }
}

#[test]
fn no_mail_tells_of_what_is_read_muted_or_gone_even_if_its_letter_has_waited() {
    for service in ["read", "notify", "leave", "delete", "deactivate", "email", "forget", "rehearsal"] {
        for has_waited in [false, true] {
            let mut office = Office::new();
            let target = office.mention_bia();
            if has_waited {
                office.answer = Err(MailFailure::Server("down".into()));
                assert!(!office.after(DELAY).is_empty());
                office.answer = Ok(());
            }
            let keys =
                json!({"channel": "geral", "upto": target, "target": target, "level": "none", "user": "bia"});
            let chat = &mut office.chat;
            let fork = Payload::Fork(ForkStep::Begin { history: ClusterId(7), until: chat.time });
            match service {
                "read" => _ = own(chat, service, keys),
                "rehearsal" => _ = chat.append(None, false, None, fork).unwrap(),
                "notify" | "leave" => _ = chat.must("bia", service, keys),
                _ => _ = chat.must("ana", service, keys),
            }
            let is_alert = |mail: &Mail| matches!(mail.content, MailContent::Alert { .. });
            assert!(office.after(DELAY).iter().all(is_alert), "{service}");
            assert_eq!(mail::waiting_mails(&office.chat.state), 0, "{service}");
        }
    }
}

#[test]
fn a_pause_puts_the_mail_off() {
    let mut office = Office::new();
    office.chat.must("bia", "pause", json!({"seconds": 3600}));
    office.mention_bia();
    assert!(office.after(DELAY).is_empty());
    office.only_mail(Duration::from_hours(1));
}

#[test]
fn a_letter_outlasts_a_dead_server_and_its_coordinator_and_its_address_goes_to_the_account() {
    let mut office = Office::new();
    office.answer = Err(MailFailure::Server("535 wrong password".into()));
    office.chat.must("ana", "mail_invitation", json!({"email": "nova@example.org"}));
    assert!((2..10).contains(&office.after(Duration::ZERO).len()));
    let status = office.chat.ask("ana", "mail_status", json!({})).unwrap();
    assert_eq!(json!([status["waiting"], status["problem"]]), json!([1, "535 wrong password"]));

    office.answer = Ok(());
    office.mailer = Mailer::new(DELAY);
    let MailContent::Invitation { code: Some(code), confirmation: Some(confirmation), .. } =
        office.only_mail(DELAY)
    else {
        panic!("another mail")
    };
    office.chat.write("nova", false, office.login_with("nova", &code).unwrap()).unwrap();
    assert!(office.login_with("outra", &code).is_none());
    office.chat.must("outra", "login", json!({"hash": "$argon2id$"}));
    let chat = &office.chat;
    let confirms =
        |user| mail::confirmed_address(&chat.state, chat.user(user).unwrap(), &confirmation, chat.time);
    assert_eq!(confirms("nova"), Ok(None));
    assert_eq!(confirms("outra"), Err(Refusal::BadMailLink));
}

#[test]
fn a_recovery_suspends_the_address_that_an_invitation_has_given_to_a_waiting_account() {
    for is_recovery_first in [false, true] {
        let mut office = Office::new();
        office.chat.invite("eva", true);
        office.chat.must("eva", "provision", json!({"name": "nina"}));
        office.chat.must("ana", "directory_entry", json!({"user": "nina", "user_name": "thief@example.net"}));
        office.chat.must("ana", "mail_invitation", json!({"email": "thief@example.net"}));
        let MailContent::Invitation { code: Some(code), .. } = office.only_mail(DELAY) else {
            panic!("another mail")
        };
        office.chat.write("nina", false, office.login_with("nina", &code).unwrap()).unwrap();
        let nina = office.chat.user("nina").unwrap();
        let repetition = invited_email_to_keep(&office.chat.state, nina).unwrap();
        if is_recovery_first {
            office.chat.must("eva", "end_sessions", json!({"user": "ana"}));
        }
        office.log(Some(nina), repetition);
        if !is_recovery_first {
            assert!(office.after(DELAY).is_empty(), "the address has not changed");
            office.chat.must("eva", "end_sessions", json!({"user": "nina"}));
        }
        assert!(!office.forget_password("nina"), "{is_recovery_first}");
        office.chat.must("eva", "reinstate", json!({"user": "nina"}));
        assert!(office.forget_password("nina"), "{is_recovery_first}");
    }
}

#[test]
fn everybody_who_is_awaited_is_invited_once_and_a_reset_does_not_wait_for_that() {
    let mut office = Office::new();
    for user in (0..120).map(|number| format!("pessoa{number}")) {
        office.chat.must("ana", "provision", json!({ "name": user }));
        office.chat.must("ana", "email", json!({"user": user, "email": format!("{user}@example.org")}));
    }
    office.chat.must("ana", "mail_invitation", json!({"everybody": true}));
    office.chat.must("ana", "mail_invitation", json!({"everybody": true}));
    office.chat.must("ana", "deactivate", json!({"user": "pessoa0"}));
    office.forget_password("bia");
    let mails = office.after(Duration::ZERO);
    assert_eq!((mails.len(), mails[0].to.as_str()), (120, "bia@example.org"));
    for mail in &mails[1..] {
        let MailContent::Invitation { code: Some(code), .. } = &mail.content else { panic!("another mail") };
        assert!(office.login_with(mail.to.split('@').next().unwrap(), code).is_some(), "{}", mail.to);
    }
}

#[test]
fn a_reset_ends_with_whatever_could_make_it_a_way_around_even_while_its_login_is_on_its_way() {
    for (author, service, keys) in [
        ("ana", "deactivate", json!({"user": "bia"})),
        ("ana", "email", json!({"user": "bia", "email": "outro@example.org"})),
        ("bia", "password", json!({"hash": "$argon2id$other"})),
        ("bia", "sso_login", json!({"identity": "0".repeat(32), "session_seconds": 60})),
    ] {
        let mut office = Office::new();
        office.forget_password(" BIA@example.org");
        let MailContent::Reset { code } = office.only_mail(Duration::ZERO) else { panic!("another mail") };
        assert!(office.login_with("ana", &code).is_none());
        let login = office.login_with("bia", &code).unwrap();
        office.chat.clone().write("bia", false, login.clone()).unwrap();

        office.chat.must(author, service, keys);
        assert!(office.login_with("bia", &code).is_none(), "{service}");
        assert_eq!(office.chat.write("bia", false, login), Err(Refusal::InvitationUsed), "{service}");
        assert_eq!(office.forget_password("bia"), matches!(service, "email" | "password"), "{service}");
    }
}

#[test]
fn strangers_can_cause_five_resets_an_hour_and_no_other_entries() {
    let mut office = Office::new();
    assert!(!office.forget_password("caio") && !office.forget_password("ninguem@example.org"));
    assert_eq!((0..9).filter(|_| office.forget_password("bia")).count(), 5);
    let MailContent::Reset { code } = office.after(Duration::ZERO).remove(0).content else {
        panic!("another mail")
    };
    office.after(Duration::from_hours(1));
    assert!(office.login_with("bia", &code).is_none());
    assert!(office.forget_password("bia"));
}

#[test]
fn an_address_that_an_administrator_has_given_themselves_gets_resets_only_once_it_is_confirmed() {
    let mut office = Office::new();
    let keys = json!({"email": "ana@example.org"});
    office.chat.must("ana", "email", keys.clone());
    assert!(!office.forget_password("ana"));
    office.chat.must("ana", "request_email", keys);
    let MailContent::Confirmation { code } = office.only_mail(Duration::ZERO) else { panic!("another mail") };
    let chat = &mut office.chat;
    let confirms = |user| mail::confirmed_address(&chat.state, chat.user(user).unwrap(), &code, chat.time);
    assert_eq!(confirms("caio"), Err(Refusal::BadMailLink));
    let address = confirms("ana").unwrap();
    chat.must("ana", "confirm_email", json!({ "email": address }));
    assert!(office.forget_password("ana"));
}

#[test]
fn correcting_an_address_ends_the_invitation_that_went_astray() {
    let mut office = Office::new();
    office.chat.must("ana", "provision", json!({"name": "rui"}));
    let mut earlier = String::new();
    for address in ["riu@example.org", "rui@example.org"] {
        office.chat.must("ana", "email", json!({"user": "rui", "email": address}));
        assert!(office.login_with("rui", &earlier).is_none());
        office.chat.must("ana", "mail_invitation", json!({"everybody": true}));
        let MailContent::Invitation { code: Some(code), .. } = office.only_mail(Duration::ZERO) else {
            panic!("another mail")
        };
        assert!(office.login_with("rui", &code).is_some());
        earlier = code;
    }
}

#[test]
fn an_address_is_no_way_back_for_the_administrator_who_has_set_it() {
    let mut office = Office::new();
    assert!(office.forget_password("bia"));
    office.chat.invite("caio", true);
    office.chat.must("caio", "deactivate", json!({"user": "ana"}));
    assert!(!office.forget_password("bia"));
    assert!(office.after(Duration::ZERO).is_empty());
    assert_eq!(own(&mut office.chat, "own_mail", json!({}))["unconfirmed"], true);
}

#[test]
fn a_server_that_puts_everybody_off_is_a_problem_and_gets_a_rest() {
    let mut office = Office::new();
    office.answer = Err(MailFailure::Deferred("451 slow down".into()));
    for number in 0..100 {
        office.chat.must("ana", "mail_invitation", json!({"email": format!("{number}@example.org")}));
    }
    assert!(office.after(Duration::ZERO).len() < 100);
    assert_eq!(office.chat.live.mail.mail_problem(), Some("451 slow down"));
    office.answer = Ok(());
    assert_eq!(office.after(DELAY).len(), 100);
}
