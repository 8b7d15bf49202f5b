mod activity;
mod bots;
mod conversations;
mod files;
mod habits;
mod messages;
mod person;
mod retention;
mod search;
mod team;
mod tokens;

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use papo_client::operation::{CreateChannel, Join, Leave, OperationReply, SendMessage, SendToChannel};
use papo_client::query::QueryReply;
use papo_client::{Answer, Answered, Failure, HistoryPage, Reason, Refusal, RequestOutcome, Saved, Service};
use papo_protocol::clock::WallTime;
use papo_protocol::wire::reply::{Message, NameHolder};

use super::*;
use crate::state::UserState;

/// Records requests instead of sending them.
#[derive(Clone, Default)]
struct Notes {
    asked: Rc<RefCell<Vec<(RequestId, Ask)>>>,
    sessions: Rc<Cell<u32>>,
}

impl Chat for Notes {
    type Session = u32;

    fn open(&self) -> u32 {
        self.sessions.set(self.sessions.get() + 1);
        self.sessions.get()
    }

    fn ask(&self, _: u32, request: RequestId, ask: Ask, _: Option<Duration>) {
        self.asked.borrow_mut().push((request, ask));
    }

    fn change_password(&self, session: u32, request: RequestId, _: Secret, new: Secret) {
        self.ask(session, request, Ask::SetPassword(new), None);
    }

    fn close(&self, _: u32) {}
}

struct Harness {
    controller: Controller<Notes>,
    notes: Notes,
}

impl Harness {
    fn new(options: Options) -> Self {
        let notes = Notes::default();
        Self { controller: Controller::new(notes.clone(), options), notes }
    }

    /// Types a line.
    fn enter(&mut self, line: &str) {
        self.controller.prompt();
        match self.controller.read(line, true) {
            Line::Command(command) => drop(self.controller.command(&command)),
            other => panic!("{line:?} is {other:?}"),
        }
    }

    /// A harness in which `ana` is logged in and follows `geral`, but has no current channel.
    fn logged_in() -> Self {
        let mut harness = Self::new(Options::default());
        harness.enter("login ana");
        harness.welcome("token");
        harness.tell(Event::Following { channel: "geral".to_owned(), after: 0 });
        harness.learn(Default::default());
        harness.notes.asked.borrow_mut().clear();
        harness.controller.notices();
        harness
    }

    fn welcome(&mut self, token: &str) {
        let (request, _) = self.last();
        self.tell(Event::LoggedIn { user: "ana".to_owned() });
        self.done(request, OperationReply { session: Some(token.to_owned()), ..OperationReply::default() });
    }

    fn last(&self) -> (RequestId, Ask) {
        self.notes.asked.borrow().last().cloned().expect("something was asked")
    }

    fn tell(&mut self, event: Event) {
        self.controller.event(self.notes.sessions.get(), event);
    }

    fn end(&mut self, request: RequestId, service: Service, outcome: RequestOutcome) {
        self.tell(Event::Answered(Answered { request, service, seen: 0, index: 9, outcome }));
    }

    fn done(&mut self, request: RequestId, done: OperationReply) {
        let service = self.last().1.service();
        self.end(request, service, RequestOutcome::Stored(Answer::Done(service, done)));
    }

    /// Answers the last request with success.
    fn succeed(&mut self) {
        self.done(self.last().0, OperationReply::default());
    }

    fn answer(&mut self, answer: Answer) {
        let (request, ask) = self.last();
        self.end(request, ask.service(), RequestOutcome::Stored(answer));
    }

    /// Answers the open requests for a service.
    fn answer_all(&mut self, service: &str, answer: &Answer) {
        let asked = self.notes.asked.borrow().clone();
        for (request, ask) in asked.into_iter().filter(|(_, ask)| ask.service().as_str() == service) {
            self.end(request, ask.service(), RequestOutcome::Stored(answer.clone()));
        }
    }

    fn refuse(&mut self, reason: impl Into<Reason>) {
        let (request, ask) = self.last();
        let service = ask.service();
        self.end(request, service, RequestOutcome::Refused(Failure::new(service, reason.into())));
    }
}

#[test]
fn a_created_channel_is_entered() {
    let mut harness = Harness::logged_in();
    harness.enter("canal novo");
    assert_eq!(harness.last().1, CreateChannel { private: false, channel: "novo".into() }.into());
    harness.succeed();
    assert!(harness.controller.is_busy(), "it is not over yet");
    assert_eq!(harness.last().1, Join { channel: "novo".into() }.into());
    harness.succeed();
    assert!(!harness.controller.is_busy());
    assert_eq!(harness.controller.prompt(), "ana@#novo> ");
    let entered = Notice::Entered { channel: "novo".to_owned(), created: true };
    assert!(harness.controller.notices().contains(&entered));
}

#[test]
fn a_channel_that_exists_is_entered_unless_a_private_one_was_wanted() {
    for (line, expected) in [("canal obras", "obras"), ("channel obras", "obras"), ("privado obras", "")] {
        let mut harness = Harness::logged_in();
        harness.enter(line);
        let (request, ask) = harness.last();
        let taken = Failure::name_taken(ask.service(), Refusal::ChannelExists.into(), NameHolder::Channel);
        harness.end(request, ask.service(), RequestOutcome::Refused(taken));
        if harness.controller.is_busy() {
            assert_eq!(harness.last().1, Join { channel: "obras".into() }.into());
            harness.succeed();
        }
        assert_eq!(harness.controller.channel().unwrap_or_default(), expected, "{line}");
        assert_eq!(harness.controller.failed, expected.is_empty(), "{line}");
    }
}

#[test]
fn a_hidden_channel_is_not_entered() {
    let mut harness = Harness::logged_in();
    harness.enter("canal cofre");
    harness.refuse(Refusal::ChannelExists);
    assert!(!harness.controller.is_busy() && harness.controller.failed);
}

#[test]
fn a_guest_enters_their_channel_although_they_may_create_none() {
    let mut harness = Harness::logged_in();
    harness.enter("canal geral");
    harness.refuse(Refusal::Denied);
    assert_eq!(harness.controller.channel(), Some("geral"));
    assert!(!harness.controller.failed);
}

#[test]
fn a_channel_that_is_followed_already_is_entered_without_asking() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar #GERAL");
    assert!(harness.notes.asked.borrow().is_empty());
    assert_eq!(harness.controller.channel(), Some("geral"));
}

#[test]
fn a_channel_is_entered_under_its_stored_spelling() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar obras");
    let done = OperationReply { channel: Some("Obras".to_owned()), ..OperationReply::default() };
    harness.done(harness.last().0, done);
    assert_eq!(harness.controller.channel(), Some("Obras"));
}

#[test]
fn names_are_found_in_any_spelling() {
    let mut harness = Harness::logged_in();
    harness.controller.known.users.insert("bia");
    harness.enter("msg @BIA oi");
    assert_eq!(harness.last().1, SendMessage::new("bia".into(), "oi".into()).into());
    harness.enter("historico Bia");
    assert!(
        matches!(harness.last().1, Ask::History { of: ConversationName::User(user), .. } if user == "bia")
    );
}

#[test]
fn only_messages_are_printed_again() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar geral");
    harness.controller.prompt();
    for (line, said) in [("bom dia", true), ("/msg bia oi", true), ("/canais", false), ("/sair", false)] {
        let Line::Command(command) = harness.controller.read(line, true) else { panic!("{line} is none") };
        assert_eq!(harness.controller.is_said(&command), said, "{line}");
    }
}

#[test]
fn the_configured_channel_is_created_if_missing() {
    let options = Options { channel: Some("novo".to_owned()), ..Options::default() };
    let mut harness = Harness::new(options);
    harness.enter("login ana");
    harness.welcome("token");
    assert_eq!(harness.last().1, Join { channel: "novo".into() }.into());
    harness.refuse(Refusal::NoSuchChannel);
    assert_eq!(harness.last().1, CreateChannel { private: false, channel: "novo".into() }.into());
    harness.succeed();
    harness.succeed();
    assert_eq!(harness.controller.channel(), Some("novo"));
    assert!(!harness.controller.has_failed());
}

#[test]
fn after_leaving_the_current_channel_none_is_current() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar geral");
    harness.enter("/sair-do-canal");
    assert_eq!(harness.last().1, Leave { channel: "geral".into() }.into());
    harness.tell(Event::Unfollowed { channel: "geral".to_owned(), upto: 9 });
    harness.succeed();
    assert_eq!(harness.controller.prompt(), "ana> ");
    harness.enter("oi");
    assert!(matches!(harness.controller.notices().last(), Some(Notice::Mistake(_))));
}

#[test]
fn a_history_falls_back_to_a_user_if_there_is_no_such_channel() {
    let mut harness = Harness::logged_in();
    harness.enter("historico bia 5");
    assert!(matches!(harness.last().1, Ask::History { of: ConversationName::Channel(_), .. }));
    harness.refuse(Refusal::NoSuchChannel);
    let (_, Ask::History { of: ConversationName::User(user), limit: 5, .. }) = harness.last() else {
        panic!("{:?}", harness.last())
    };
    assert_eq!(user, "bia");
    harness.answer(Answer::History(HistoryPage::default()));
    assert!(matches!(
        harness.controller.notices().last(),
        Some(Notice::History(ReadHistory { of: ConversationName::User(_), .. }))
    ));
    assert!(!harness.controller.has_failed());
}

fn record(index: u64, from: &str, text: &str) -> Record {
    Record {
        index,
        time: WallTime::UNIX_EPOCH,
        clock: Lamport::new(index),
        from: from.to_owned(),
        operation: SendToChannel::new("geral".into(), text.into()).into(),
        request_id: None,
    }
}

/// A page of `geral` with messages at these indexes.
fn page(indices: std::ops::RangeInclusive<u64>, more: bool) -> Answer {
    let messages = indices.map(|index| Message { record: record(index, "bia", "oi"), previous: None });
    Answer::History(HistoryPage { messages: messages.collect(), more })
}

fn history(harness: &mut Harness, number: usize, older: bool) {
    let older = if older { "mais " } else { "" };
    harness.enter(&format!("historico geral {older}{number}"));
}

/// The last request: before which index, and how many messages.
fn asked(harness: &Harness) -> (Option<u64>, usize) {
    match harness.last().1 {
        Ask::History { page: papo_client::PageRange::Newest, limit, .. } => (None, limit),
        Ask::History { page: papo_client::PageRange::Before(before), limit, .. } => (Some(before), limit),
        other => panic!("{other:?}"),
    }
}

/// The indexes of the page that was shown, and whether there are more messages.
fn told(harness: &mut Harness) -> (Vec<u64>, bool) {
    match harness.controller.notices().pop() {
        Some(Notice::History(ReadHistory { messages, more, .. })) => {
            (messages.iter().map(|record| record.index).collect(), more)
        }
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_long_history_is_read_in_pages_and_shown_once_in_order() {
    let mut harness = Harness::logged_in();
    history(&mut harness, 450, false);
    assert_eq!(asked(&harness), (None, 200));
    harness.answer(page(801..=1000, true));
    assert!(harness.controller.is_busy() && harness.controller.notices().is_empty(), "it is not over yet");
    assert_eq!(asked(&harness), (Some(801), 200));
    // A page may have fewer messages than requested if they are long.
    harness.answer(page(701..=800, true));
    assert_eq!(asked(&harness), (Some(701), 150));
    harness.answer(page(551..=700, true));
    assert!(!harness.controller.is_busy());
    assert_eq!(told(&mut harness), ((551..=1000).collect(), true));
}

#[test]
fn a_short_history_ends_at_its_first_message() {
    let mut harness = Harness::logged_in();
    history(&mut harness, 450, false);
    harness.answer(page(101..=300, true));
    harness.answer(page(1..=100, false));
    assert_eq!(told(&mut harness), ((1..=300).collect(), false));
}

#[test]
fn older_messages_precede_the_shown_ones() {
    let mut harness = Harness::logged_in();
    history(&mut harness, 3, false);
    harness.answer(page(8..=10, true));
    history(&mut harness, 2, true);
    assert_eq!(asked(&harness), (Some(8), 2));
    harness.answer(page(6..=7, true));
    assert_eq!(told(&mut harness), (vec![6, 7], true));
    harness.enter("historico mais 9");
    assert_eq!(asked(&harness), (Some(6), 9), "of what was read last");
    harness.answer(page(1..=5, false));
    history(&mut harness, 9, true);
    assert_eq!(asked(&harness), (Some(1), 9));
    harness.answer(Answer::History(HistoryPage::default()));
    assert!(matches!(
        harness.controller.notices().pop(),
        Some(Notice::History(ReadHistory { older: true, .. }))
    ));
    history(&mut harness, 3, false);
    assert_eq!(asked(&harness), (None, 3), "and from the newest again");
}

#[test]
fn the_pages_before_a_failed_one_are_shown() {
    let mut harness = Harness::logged_in();
    history(&mut harness, 450, false);
    harness.answer(page(801..=1000, true));
    harness.refuse(Reason::Internal);
    assert!(harness.controller.has_failed() && !harness.controller.is_busy());
    assert_eq!(told(&mut harness), ((801..=1000).collect(), true));
}

#[test]
fn a_command_may_use_the_latest_messages() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar geral");
    harness.controller.prompt();
    let then = |me: &str, page: ReadHistory| {
        let text = format!("{me} leu {}", page.messages[0].index);
        Ok(Action::Do(SendToChannel::new("geral".into(), text.into()).into(), Both("", "")))
    };
    let _ = harness.controller.carry_out(Ok(Action::Read {
        of: ConversationArgument::Here,
        number: 1,
        older: false,
        then,
    }));
    harness.answer(page(7..=7, true));
    assert_eq!(harness.last().1, SendToChannel::new("geral".into(), "ana leu 7".into()).into());
    assert!(harness.controller.is_busy());
}

#[test]
fn only_slow_messages_are_reported_as_pending() {
    let mut harness = Harness::logged_in();
    harness.enter("publish geral oi");
    assert!(harness.controller.is_talking());
    assert!(matches!(harness.controller.notices().as_slice(), [Notice::Pending { late: false, .. }]));
    harness.controller.go_on();
    assert!(!harness.controller.is_busy() && harness.controller.is_speaking());
    assert!(matches!(harness.controller.notices().as_slice(), [Notice::Pending { late: true, .. }]));
    harness.succeed();
    assert!(matches!(harness.controller.notices().as_slice(), [Notice::Answered { own: Some(_), .. }]));
}

#[test]
fn a_late_answer_does_not_end_the_wait_for_another_request() {
    let mut harness = Harness::logged_in();
    harness.enter("publish geral oi");
    let (talk, _) = harness.last();
    harness.controller.go_on();
    harness.enter("listar");
    harness.done(talk, OperationReply::default());
    assert!(harness.controller.is_busy());
    harness.answer(Answer::Users(Vec::new()));
    assert!(!harness.controller.is_busy());
}

#[test]
fn a_message_with_an_unknown_result_is_shown_as_stored_when_it_arrives() {
    let mut harness = Harness::logged_in();
    harness.enter("publish geral oi");
    let (request, ask) = harness.last();
    let doubt = Failure::new(ask.service(), Reason::Unknown);
    harness.end(request.clone(), ask.service(), RequestOutcome::Unknown(doubt));
    harness.controller.notices();
    let (record, to) = (record(12, "ana", "oi").into(), ConversationName::Channel("geral".to_owned()));
    harness.tell(Event::Message(Shown { record, to, missed: true, own: Some(request) }));
    assert!(matches!(harness.controller.notices().as_slice(), [Notice::Message { settled: true, .. }]));
}

#[test]
fn events_of_a_closed_session_are_ignored() {
    let mut harness = Harness::logged_in();
    harness.controller.log_out();
    harness.controller.notices();
    harness.controller.event(1, Event::Lost);
    assert!(harness.controller.notices().is_empty());
    assert_eq!(harness.controller.prompt(), "login> ");
}

#[test]
fn a_line_is_interpreted_by_the_prompt_it_was_typed_at() {
    let mut harness = Harness::logged_in();
    harness.enter("entrar geral");
    assert_eq!(harness.controller.prompt(), "ana@#geral> ");
    harness.tell(Event::Unfollowed { channel: "geral".to_owned(), upto: 9 });
    let Line::Command(line) = harness.controller.read("login não funciona", true) else {
        panic!("it is talk")
    };
    harness.controller.command(&line);
    let said = SendToChannel::new("geral".into(), "login não funciona".into());
    assert_eq!(harness.last().1, said.into());
    assert_eq!(harness.controller.prompt(), "ana> ");
}

#[test]
fn the_current_channel_is_restored_once_a_new_cluster_knows_it() {
    let (_temp, dir) = state();
    let (mut kept, file) = dir.open("ana").expect("it opens");
    kept.note(saved("token"));
    kept.channel = Some("geral".to_owned());
    file.write(&kept).expect("it is written");
    drop(file);
    let mut harness = Harness::new(Options { state: Some(dir), ..Options::default() });
    harness.enter("login ana");
    harness.welcome("another");
    assert_eq!(harness.controller.prompt(), "ana> ");
    harness.tell(Event::Following { channel: "geral".to_owned(), after: 0 });
    assert_eq!(harness.controller.prompt(), "ana@#geral> ");
}

#[test]
fn the_reason_for_waiting_is_shown() {
    let mut harness = Harness::new(Options { brokers: "broker:5557".to_owned(), ..Options::default() });
    let why = Failure::new(Service::SYNC, Reason::Unavailable);
    for event in [Event::Lost, Event::Unavailable(why.clone()), Event::Connected, Event::Lost] {
        harness.tell(event);
    }
    let never_at = Some("broker:5557".to_owned());
    let told = [
        Notice::Lost { never_at },
        Notice::Unavailable(why),
        Notice::Connected { again: true },
        Notice::Lost { never_at: None },
    ];
    assert_eq!(harness.controller.notices(), told);
}

fn state() -> (tempfile::TempDir, StateDir) {
    let temp = tempfile::tempdir().expect("a directory");
    let dir = StateDir::new(Some(temp.path().to_owned()), |_| None).expect("it was given");
    (temp, dir)
}

#[test]
fn a_confirmed_message_is_saved_even_if_the_run_ends_at_its_answer() {
    let (_temp, dir) = state();
    let mut harness = Harness::new(Options { state: Some(dir.clone()), ..Options::default() });
    harness.enter("login ana");
    harness.welcome("token");
    harness.tell(Event::Progress(saved("token")));
    harness.enter("publish geral oi");
    let (request, _) = harness.last();
    harness.succeed();
    harness.controller.log_out();
    let (state, _) = dir.open("ana").expect("it opens");
    assert_eq!(state.saved[0].written, [(9, request.to_string())].into());
}

fn saved(token: &str) -> Saved {
    let (user, cluster) = ("ana".to_owned(), token.to_owned());
    Saved { user, token: token.to_owned(), cluster, complete: 7, ..Saved::default() }
}

fn token(ask: &Ask) -> Option<&str> {
    match ask {
        Ask::Login { saved, .. } => saved.as_ref().map(|saved| saved.token.as_str()),
        other => panic!("not a login: {other:?}"),
    }
}

#[test]
fn the_session_of_the_right_cluster_is_found_among_several() {
    let (_temp, dir) = state();
    let (mut kept, file) = dir.open("ana").expect("it opens");
    kept.note(saved("there"));
    kept.note(saved("here"));
    file.write(&kept).expect("it is written");
    drop(file);
    let mut harness = Harness::new(Options { state: Some(dir), ..Options::default() });
    harness.enter("login ana");
    assert_eq!(token(&harness.last().1), Some("here"));
    harness.refuse(Refusal::UserExists);
    assert_eq!(token(&harness.last().1), Some("there"));
    assert!(harness.controller.is_busy());
    harness.refuse(Refusal::UserExists);
    assert!(!harness.controller.is_busy() && harness.controller.has_failed());
}

#[test]
fn a_first_login_keeps_its_id_until_its_result_is_known() {
    let (_temp, dir) = state();
    let mut harness = Harness::new(Options { state: Some(dir.clone()), ..Options::default() });
    harness.enter("login ana");
    let (first, ask) = harness.last();
    assert_eq!(token(&ask), None);
    let failure = Failure::new(ask.service(), Reason::Unknown);
    harness.end(first.clone(), ask.service(), RequestOutcome::Unknown(failure));
    let (kept, file) = dir.open("ana").expect("it opens");
    assert_eq!(kept.login.as_deref(), Some(first.as_str()));
    drop(file);
    harness.enter("login ana");
    assert_eq!(harness.last().0, first);
    harness.refuse(Refusal::UserExists);
    let (kept, _file) = dir.open("ana").expect("it opens");
    assert_eq!(kept, UserState::default());
}

#[test]
fn progress_is_saved_for_later_runs() {
    let (_temp, dir) = state();
    let mut harness = Harness::new(Options { state: Some(dir.clone()), ..Options::default() });
    harness.enter("login ana");
    harness.welcome("token");
    harness.tell(Event::Following { channel: "geral".to_owned(), after: 0 });
    harness.enter("entrar geral");
    harness.tell(Event::Progress(saved("token")));
    harness.controller.save();
    assert_eq!(dir.current().as_deref(), Some("ana"));
    let (kept, _) = dir.open("ana").expect("it opens");
    assert_eq!(kept.saved, [saved("token")]);
    assert_eq!(kept.channel.as_deref(), Some("geral"));
    assert_eq!(kept.login, None);
}

#[test]
fn the_state_of_a_deleted_account_is_removed() {
    let (_temp, dir) = state();
    let mut harness = Harness::new(Options { state: Some(dir), ..Options::default() });
    let log_in = |harness: &mut Harness| {
        harness.enter("login ana");
        harness.welcome("token");
        harness.tell(Event::Progress(saved("token")));
    };
    log_in(&mut harness);
    harness.enter("apagar-conta Ana");
    harness.succeed();
    assert_eq!(harness.controller.user(), None);
    harness.enter("login ana");
    assert_eq!(token(&harness.last().1), None, "it would be a new account");

    harness.welcome("token");
    harness.tell(Event::Progress(saved("token")));
    harness.tell(Event::SessionRejected(Failure::new(None, Reason::InvalidSession)));
    assert_eq!(token(&harness.last().1), Some("token"));
    harness.refuse(Reason::InvalidSession);
    assert!(!harness.controller.is_busy(), "nobody is made anew without being asked");
    harness.enter("login ana");
    assert_eq!(token(&harness.last().1), None);
}

/// The password and invitation of the last login request.
fn proofs(harness: &Harness) -> (Option<String>, Option<String>) {
    let text = |secret: Option<Secret>| secret.map(|secret| secret.reveal().to_owned());
    match harness.last().1 {
        Ask::Login { password, invitation, .. } => (text(password), text(invitation)),
        other => panic!("not a login: {other:?}"),
    }
}

#[test]
fn a_new_user_is_asked_for_a_password_or_an_invitation() {
    let mut harness = Harness::new(Options::default());
    harness.enter("login ana");
    harness.refuse(Reason::PasswordRequired);
    let user = || "ana".to_owned();
    let first = |invitation| Some(Question::FirstPassword { user: user(), invitation });
    assert_eq!(harness.controller.question(), first(None));
    harness.controller.register(user(), "curta".to_owned().into(), None);
    assert_eq!(harness.controller.question(), first(None), "it is too short");
    let invitation = || Secret::from("convite.1.2.user..3f".to_owned());
    harness.controller.register(user(), invitation(), None);
    assert_eq!(harness.controller.question(), first(Some(invitation())), "that is no password");
    harness.controller.register(user(), "um bom segredo".to_owned().into(), None);
    assert_eq!(proofs(&harness), (Some("um bom segredo".to_owned()), None));

    harness.refuse(Reason::InvitationRequired);
    assert_eq!(harness.controller.question(), Some(Question::Password(user())));
    harness.controller.prove(user(), invitation());
    assert_eq!(harness.controller.question(), first(Some(invitation())));
    harness.controller.register(user(), "um bom segredo".to_owned().into(), Some(invitation()));
    assert_eq!(proofs(&harness), (Some("um bom segredo".to_owned()), Some(invitation().reveal().to_owned())));
}

#[test]
fn a_name_that_had_a_password_is_not_taken_in_an_empty_chat() {
    let mut harness = Harness::new(Options::default());
    harness.enter("login ana");
    let (request, _) = harness.last();
    harness.tell(Event::LoggedIn { user: "ana".to_owned() });
    let inbox = "user:ana:12ab".parse().ok().map(Box::new);
    harness.done(request, OperationReply { inbox, ..OperationReply::default() });
    harness.tell(Event::SessionRejected(Failure::new(None, Reason::InvalidSession)));
    assert!(matches!(harness.last().1, Ask::Login { register: false, .. }));
    harness.refuse(Reason::InvitationRequired);
    assert!(matches!(harness.controller.question, Some(Question::Password(_))));
}
