//! The state of the client, between the user and the client library: who is logged in, the current channel, and open requests.
//!
//! The input thread passes commands in, and the library passes events in. Out come requests, and [`Notice`]s for
//! [`crate::output`] to print. Nothing here blocks: the input thread checks [`Controller::is_busy`] to wait for a
//! result.

mod activity;
mod answers;
mod bell;
mod holds;
mod logged;
mod logins;
mod markers;
mod messages;
mod notice;
mod pages;
mod pending;
mod post;
mod presence;
mod removal;
mod search;
mod team;
#[cfg(test)]
mod tests;
mod tokens;
mod transfers;

use std::collections::{HashMap, HashSet};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::mpsc::Sender;
use std::time::{Duration, Instant};

use papo_client::operation::{CreateGroup, RenameChannel, SetNotifyLevel};
use papo_client::query::{Channels, Directory};
use papo_client::{
    Ask, ConversationName, DeviceLabel, DeviceProgram, DeviceSystem, Event, Handle, Operation, Record,
    RequestExtras, RequestId, SessionId, SessionOptions, Shown,
};
use papo_protocol::clock::Lamport;
use papo_protocol::wire::Secret;

use self::logins::Me;
pub(crate) use self::messages::conversation;
pub(crate) use self::notice::Notice;
pub(crate) use self::pages::PageKind;
use self::pages::PageQuery;
use self::pending::{HistoryQuery, Pending, is_speech};
use self::post::Post;
use self::team::PeopleQuery;
pub(crate) use self::tokens::TokenSource;
use self::transfers::Transfers;
use crate::command::{
    Action, ConversationArgument, Form, Here, HistoryArguments, LOG_IN_FIRST, LOGIN, Line, NOT_CHANGED,
    ReadHistory, TALK, help, parse, pasted,
};
use crate::known::KnownNames;
use crate::language::{Both, say};
use crate::output::clean;
use crate::state::StateDir;
use crate::transfer::Job;
use crate::{emoji, token};

/// The part of the client library that the controller uses. Tests replace it.
pub(crate) trait Chat {
    /// The id of a session.
    type Session: Copy + PartialEq;
    /// Opens a session.
    fn open(&self) -> Self::Session;
    /// Sends a request under an id.
    fn ask(&self, session: Self::Session, request: RequestId, ask: Ask, patience: Option<Duration>);
    /// Sends a new password with the present one.
    fn change_password(&self, session: Self::Session, request: RequestId, present: Secret, new: Secret);
    /// Closes a session.
    fn close(&self, session: Self::Session);
}

impl Chat for Handle {
    type Session = SessionId;

    fn open(&self) -> SessionId {
        Self::open(self, SessionOptions { progress: true, ..SessionOptions::default() })
    }

    fn ask(&self, session: SessionId, request: RequestId, ask: Ask, patience: Option<Duration>) {
        let mut extras = RequestExtras::default();
        if matches!(ask, Ask::Login { .. }) {
            let system = match std::env::consts::OS {
                "linux" => DeviceSystem::Linux,
                "macos" => DeviceSystem::Macos,
                _ => DeviceSystem::Unknown,
            };
            extras.device = DeviceLabel::new(DeviceProgram::Terminal, system);
        }
        self.ask_with_extras(session, request, ask, extras, patience);
    }

    fn change_password(&self, session: SessionId, request: RequestId, present: Secret, new: Secret) {
        Self::change_password(self, session, request, present, new);
    }

    fn close(&self, session: SessionId) {
        Self::close(self, session);
    }
}

/// The controller's options.
#[derive(Debug, Default)]
pub(crate) struct Options {
    /// Where sessions are saved, if anywhere.
    pub(crate) state: Option<StateDir>,
    /// The addresses of the brokers, for messages.
    pub(crate) brokers: String,
    /// The channel to enter after the first login.
    pub(crate) channel: Option<String>,
    /// Whether a script gives the password and the input.
    pub(crate) is_script: bool,
    /// The password to use if there is no valid session.
    pub(crate) password: Option<Secret>,
    /// Timeout for logins. `None` for the same as for other requests.
    pub(crate) login_patience: Option<Duration>,
    /// If the screen is copied to a log: the command that starts a client whose screen is not.
    pub(crate) unlogged_client: Option<String>,
    /// Whether the login to resume belongs to another client. This one neither resumes nor changes it.
    pub(crate) is_guest: bool,
    /// What `~` means in a path.
    pub(crate) home: Option<PathBuf>,
    /// Where transfers are carried out. Their reports go to [`Controller::reported`].
    pub(crate) jobs: Option<Sender<Job>>,
}

/// The state of the client.
pub(crate) struct Controller<C: Chat> {
    chat: C,
    options: Options,
    session: C::Session,
    me: Option<Me>,
    /// The channel shown in the current prompt. A line is sent there, even if the channel changed while it was typed.
    here: Option<String>,
    pending: HashMap<RequestId, Pending>,
    /// The request whose end the next prompt waits for.
    busy: Option<RequestId>,
    /// An invitation that was pasted at the login prompt, for the name that is typed next.
    invitation: Option<Secret>,
    /// The request ids of first logins with an unknown result, by the names' keys.
    first_logins: HashMap<String, RequestId>,
    /// Own messages with an unknown result.
    doubtful: HashSet<RequestId>,
    known: KnownNames,
    /// The oldest message shown of each conversation whose history was read.
    shown: HashMap<ConversationName, u64>,
    /// The conversation whose history was read last.
    read_last: Option<ConversationName>,
    connected: Option<bool>,
    /// Whether the connection was restored and missed messages are being fetched.
    back: bool,
    notices: Vec<Notice>,
    failed: bool,
    /// Whether a notice has said that the state cannot be saved.
    unkept: bool,
    /// What to ask the user before the next prompt.
    question: Option<Question>,
    /// The text with which the next line begins.
    draft: Option<String>,
    /// Whether a person is at the terminal. Only they are online, and read what is shown.
    interactive: bool,
    /// The time of the last tick.
    now: Instant,
    /// When the person last typed anything.
    active_at: Instant,
    transfers: Transfers,
    /// Present if this run only posts one message.
    post: Option<Post>,
}

/// A question whose answer must not be echoed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Question {
    /// The password of this name, a token or an invitation.
    Password(String),
    /// A new password for this name.
    FirstPassword { user: String, invitation: Option<Secret> },
    /// A new password for the user who is logged in.
    NewPassword,
    /// Their present password, without which the chat does not take the new one.
    PresentPassword { new: Secret },
}

/// What to do after a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Flow {
    GoOn,
    Quit,
}

impl<C: Chat> Controller<C> {
    /// Creates a controller without a user.
    pub(crate) fn new(chat: C, options: Options) -> Self {
        let session = chat.open();
        Self {
            chat,
            options,
            session,
            me: None,
            here: None,
            pending: HashMap::new(),
            busy: None,
            invitation: None,
            first_logins: HashMap::new(),
            doubtful: HashSet::new(),
            known: KnownNames::default(),
            shown: HashMap::new(),
            read_last: None,
            connected: None,
            back: false,
            notices: Vec::new(),
            failed: false,
            unkept: false,
            question: None,
            draft: None,
            interactive: false,
            now: Instant::now(),
            active_at: Instant::now(),
            transfers: Transfers::default(),
            post: None,
        }
    }

    pub(crate) fn set_interactive(&mut self, interactive: bool) {
        self.interactive = interactive;
    }

    /// Does what depends on the time. Called after events, and several times a second at a terminal.
    pub(crate) fn tick(&mut self, now: Instant) {
        self.now = now;
        if self.interactive && !self.is_holding_back() {
            self.greet();
            self.ask_for_people();
            self.ask_for_preferences();
            self.tick_markers();
            self.tick_presence();
        }
    }

    /// Takes the question to ask now.
    pub(crate) fn question(&mut self) -> Option<Question> {
        self.question.take()
    }

    /// Takes the notices to print, in order.
    pub(crate) fn notices(&mut self) -> Vec<Notice> {
        if self.is_holding_back() { Vec::new() } else { std::mem::take(&mut self.notices) }
    }

    /// Whether the titles of channels are on their way.
    fn is_learning(&self) -> bool {
        !self.is_lost() && self.pending.values().any(Pending::is_learning)
    }

    /// Whether notices and the prompt wait for titles, since a line that is printed cannot be corrected.
    fn is_holding_back(&self) -> bool {
        self.interactive && self.is_learning()
    }

    /// Whether the next prompt must wait for the result of a command.
    pub(crate) fn is_busy(&self) -> bool {
        self.busy.is_some() || self.is_holding_back()
    }

    /// Stops waiting for the current command. If it is a message, it is shown as pending.
    pub(crate) fn go_on(&mut self) {
        if let Some(request) = self.busy.take()
            && let Some(Pending::Do(own, _)) = self.pending.get(&request)
        {
            let notice = Notice::Pending { request, own: own.clone(), late: true };
            self.notices.push(notice);
        }
    }

    /// Whether the current command is a message, whose result the user need not wait for.
    pub(crate) fn is_talking(&self) -> bool {
        self.busy.as_ref().and_then(|request| self.pending.get(request)).is_some_and(Pending::is_speech)
    }

    /// Whether a request of the user is unanswered, or missed messages are still being fetched.
    pub(crate) fn is_waiting(&self) -> bool {
        self.me.as_ref().is_some_and(|me| me.catching_up && self.post.is_none())
            || self.pending.values().any(|it| !it.is_quiet())
            || self.is_learning()
            || (self.is_marking() || self.transfers.holds_script()) && !self.interactive
    }

    /// Called when missed messages were shown, or when the connection is lost.
    fn caught_up(&mut self) {
        if let Some(me) = &mut self.me {
            me.catching_up = false;
        }
    }

    /// Whether a sent message, a request about an upload or a read marker is unanswered.
    pub(crate) fn is_speaking(&self) -> bool {
        self.pending.values().any(|pending| pending.is_speech() || pending.settles_upload())
            || self.is_marking()
    }

    /// A short text to show behind the line that is being typed.
    pub(crate) fn status(&self) -> Option<String> {
        self.progress().or_else(|| self.typists())
    }

    /// Whether any command has failed.
    pub(crate) fn has_failed(&self) -> bool {
        self.failed
    }

    /// Whether the chat has stopped answering.
    pub(crate) fn is_lost(&self) -> bool {
        self.connected == Some(false)
    }

    pub(crate) fn known(&self) -> &KnownNames {
        &self.known
    }

    pub(crate) fn user(&self) -> Option<&str> {
        self.me.as_ref().map(|me| me.name.as_str())
    }

    /// The channel that messages go to from the next prompt on.
    fn channel(&self) -> Option<&str> {
        self.me.as_ref().filter(|me| me.is_open)?.state.channel.as_deref()
    }

    /// Returns the next prompt.
    pub(crate) fn prompt(&mut self) -> String {
        self.here = self.channel().map(str::to_owned);
        match (self.user(), self.channel()) {
            (None, _) => "login> ".to_owned(),
            (Some(user), None) => format!("{user}> "),
            (Some(user), Some(channel)) => {
                let channel = clean::line(&self.known.titles.shown(channel));
                format!("{user}@{}> ", channel.strip_prefix('@').unwrap_or(&channel))
            }
        }
    }

    /// Parses a line. At the login prompt, a name is enough to log in.
    pub(crate) fn read(&self, line: &str, prompting: bool) -> Line {
        let otherwise = if prompting && self.me.is_none() { &LOGIN } else { &TALK };
        parse(line, self.is_open(), otherwise)
    }

    /// Splits pasted text into the lines or texts to be parsed.
    pub(crate) fn lines<'a>(&self, text: &'a str) -> Vec<&'a str> {
        pasted(text, self.is_open())
    }

    /// Whether there is a current channel.
    pub(crate) fn is_open(&self) -> bool {
        self.here.is_some()
    }

    /// Whether the command sends a message, which is printed again with its status.
    pub(crate) fn is_said(&self, command: &Form) -> bool {
        self.me.is_some() && self.addressed(command).is_some()
    }

    /// Executes a command, or starts doing so.
    pub(crate) fn command(&mut self, command: &Form) -> Flow {
        self.active_at = self.now;
        if let Some(hint) = command.hint() {
            self.notices.push(Notice::Remark(hint));
        }
        if let Some(me) = &mut self.me {
            me.has_just_written = false;
        }
        let action = self.action(command);
        self.carry_out(action)
    }

    /// Asks what the followed channels are called, unless that is known or asked already.
    fn ask_for_titles(&mut self) {
        let can_ask = !self.pending.values().any(Pending::is_learning);
        if let Some(me) = self.me.as_mut().filter(|me| can_ask && me.lacks_titles) {
            me.lacks_titles = false;
            self.ask(Pending::Titles);
        }
    }

    fn context(&self) -> Here<'_> {
        let channel = self.here.as_deref();
        Here {
            user: self.user(),
            channel,
            title: channel.and_then(|channel| self.known.titles.renamed(channel)),
        }
    }

    fn action(&self, command: &Form) -> Result<Action, String> {
        command.run(&self.context(), &self.known)
    }

    fn carry_out(&mut self, action: Result<Action, String>) -> Flow {
        if matches!(action, Ok(Action::Quit)) {
            return Flow::Quit;
        }
        if let Err(mistake) = action.and_then(|action| self.start(action)) {
            self.mistake(mistake);
        }
        Flow::GoOn
    }

    fn start(&mut self, action: Action) -> Result<(), String> {
        let is_person = self.interactive && self.me.is_some();
        match action {
            Action::Do(operation, failed) => {
                self.keep_secret_from_log(&operation)?;
                self.do_it(operation, failed);
            }
            Action::Login(user) => self.log_in_as_typed(user),
            Action::SetPassword if self.me.is_none() => self.mistake(LOG_IN_FIRST.said()),
            Action::SetPassword => self.question = Some(Question::NewPassword),
            Action::Create { channel, private } => self.request_as_user(Pending::Create { channel, private }),
            Action::Invite(user) => self.request_as_user(Pending::Invite(user)),
            Action::Enter(channel) => {
                let group = channel.strip_prefix('@').and_then(|people| self.known.titles.group(people));
                self.enter(group.unwrap_or(&channel).to_owned(), false);
            }
            Action::Group(users) => {
                let group = CreateGroup::new(users.iter().map(|user| user.as_str().into()).collect());
                self.do_it(
                    group.into(),
                    Both("não deu para entrar no grupo", "you could not enter the group"),
                );
            }
            // Only the directory has groups.
            Action::Channels if is_person => self.request(Pending::Query(Directory::default().into())),
            Action::Channels => self.request(Pending::Query(Channels {}.into())),
            Action::People => self.request_as_user(Pending::People(PeopleQuery::shown())),
            Action::Notify(of, level) => {
                let (channel, with) = messages::keys(&self.place(of, false)?.0);
                self.do_it(SetNotifyLevel { channel, with, level }.into(), NOT_CHANGED);
            }
            Action::Query(query) => {
                // The unread counts must not include what was just shown.
                self.send_markers();
                self.request(Pending::Query(query));
            }
            Action::History(arguments) if is_person => self.read_messages(arguments)?,
            Action::History(HistoryArguments { of, number, older }) => {
                self.start(Action::Read { of, number, older, then: |_, page| Ok(Action::Show(page)) })?;
            }
            Action::Read { of, number, older, then } => {
                let (of, or_user) = self.place(of, older)?;
                let page = ReadHistory { of, messages: Vec::new(), older, more: true };
                self.begin(HistoryQuery { page, number, or_user, before: None, then });
            }
            Action::Show(page) => self.show(page),
            Action::Messages(arguments) => self.read_messages(arguments)?,
            Action::Open(link) => self.read_page(PageQuery::link(link)),
            Action::Search(text) => self.search(text)?,
            Action::Activity { older } => self.list_activity(older)?,
            Action::On(message, action) => self.on_message(message, action)?,
            Action::Upload(to, line) => self.upload((self.destination(to)?, None), &line)?,
            Action::Download(file, folder) => self.download(vec![file], &folder, 0)?,
            Action::SetPicture(path) => self.set_picture(&path)?,
            Action::Cancel(number) => {
                if !self.cancel(number) {
                    return Err(say!(
                        "Não há transferência para interromper.",
                        "There is no such transfer to stop."
                    ));
                }
            }
            Action::Pins(of) => {
                let (of, or_user) = self.place(of, false)?;
                self.read_page(PageQuery::pinned(&of, or_user));
            }
            Action::MarkRead(of) => {
                let (of, or_user) = self.place(of, false)?;
                self.request_as_user(Pending::MarkAll { of, or_user });
            }
            Action::Typing(of) => {
                let (of, _) = self.place(of, false)?;
                self.request_as_user(Pending::Query(presence::typing(&(of, None)).into()));
            }
            Action::Emoji(words) => self.notices.push(Notice::Emoji(emoji::search(&words))),
            Action::Help(about) => self.notices.push(Notice::Remark(help(&about))),
            Action::Quit => {}
        }
        Ok(())
    }

    /// Reports an invalid line.
    pub(crate) fn mistake(&mut self, text: impl Into<String>) {
        self.failed = true;
        self.notices.push(Notice::Mistake(token::masked(&text.into()).into_owned()));
    }

    /// Handles an event of the library.
    pub(crate) fn event(&mut self, session: C::Session, event: Event) {
        if session != self.session {
            return;
        }
        let Some(event) = self.leave_unread(event) else { return };
        match event {
            Event::Connected => {
                let again = self.connected.replace(true) == Some(false);
                self.back = again && self.me.is_some();
                // Signals are not fetched later.
                if again {
                    self.forget_holds();
                    self.refresh_people(Duration::ZERO);
                    self.refresh_preferences(Duration::ZERO);
                }
                self.notices.push(Notice::Connected { again });
            }
            Event::Lost => {
                self.caught_up();
                let never_at = self.connected.is_none().then(|| self.options.brokers.clone());
                self.connected = Some(false);
                self.notices.push(Notice::Lost { never_at });
            }
            Event::Unavailable(why) => self.notices.push(Notice::Unavailable(why)),
            Event::LoggedIn { user } => self.logged_in(user),
            Event::SessionRejected(failure) => self.session_rejected(failure),
            Event::Following { channel, .. } => {
                self.known.channels.insert(&channel);
                if let Some(me) = &mut self.me {
                    me.following.insert(&channel);
                    me.lost.remove(&channel);
                    me.lacks_titles = true;
                }
                self.notices.push(Notice::Following(channel));
                // Wait until the login has been reported.
                if !self.pending.values().any(|pending| matches!(pending, Pending::Login(_))) {
                    self.ask_for_titles();
                    self.come_back_to_channel();
                }
            }
            Event::Unfollowed { channel, .. } => self.unfollowed(channel),
            Event::Restored { upto } => {
                self.shown.clear();
                self.known.seen.clear();
                if let Some(me) = &mut self.me {
                    me.markers = Default::default();
                }
                self.notices.push(Notice::Restored(upto));
            }
            Event::Message(shown) => self.message(shown),
            Event::Signal(signal) => self.signal(signal),
            Event::Answered(answered) => self.answered(answered),
            Event::CaughtUp { upto, missed } => {
                self.caught_up();
                let back = std::mem::take(&mut self.back);
                self.notices.push(Notice::CaughtUp { index: upto, missed, back });
            }
            Event::Progress(saved) => {
                if let Some(me) = &mut self.me {
                    me.session = Some((saved.token.clone().into(), saved.seen));
                    match me.token {
                        Some(TokenSource::Settings) => me.state.note_positions(saved),
                        _ => me.state.note(saved),
                    }
                    me.unwritten = true;
                }
            }
        }
    }

    fn message(&mut self, shown: Shown) {
        let record = &shown.record;
        self.meet_author(record);
        self.note(record.index, record);
        self.note_members(record.index, record);
        if let Operation::RenameChannel(RenameChannel { channel, title, .. }) = &record.operation
            && let Some(title) = title.as_str()
        {
            self.learn_title(channel.display(), Some(title));
        }
        if let (Some(me), Some(_)) = (&mut self.me, record.operation.text()) {
            let channel = matches!(shown.to, ConversationName::Channel(_)).then(|| shown.to.name());
            me.activity.stopped_typing(&record.from, channel);
            if channel.is_some() && channel == self.channel() {
                self.mark(&shown.to, record.thread(), record.index);
                if record.operation.extensions().is_some_and(|it| it.also_to_channel) {
                    self.mark(&shown.to, None, record.index);
                }
            }
        }
        let settled = shown.own.as_ref().is_some_and(|request| self.doubtful.remove(request));
        let rings = self.ring(&shown);
        self.notices.push(Notice::Message { shown, settled, rings });
    }

    fn learn_title(&mut self, channel: &str, title: Option<&str>) {
        self.known.titles.set(channel, title);
        self.known.channels.insert(title.unwrap_or(channel));
    }

    fn enter(&mut self, channel: String, create: bool) {
        let followed = self.me.as_ref().and_then(|me| me.following.find(&channel)).map(str::to_owned);
        match followed {
            Some(channel) => self.entered(channel, false),
            None => self.request_as_user(Pending::Enter { channel, create, created: false }),
        }
    }

    fn entered(&mut self, channel: String, created: bool) {
        if let Some(me) = &mut self.me {
            me.state.channel = Some(channel.clone());
            me.is_open = true;
            me.unwritten = true;
            me.last_own = None;
        }
        self.mark_shown(&ConversationName::Channel(channel.clone()));
        self.notices.push(Notice::Entered { channel, created });
    }

    /// The record that an operation of the user will become, as far as that is known.
    fn own(&self, operation: Operation) -> Option<Record> {
        Some(Record {
            index: 0,
            time: papo_service::wall_time(),
            clock: Lamport::default(),
            from: self.user()?.to_owned(),
            operation,
            request_id: None,
        })
    }

    fn do_it(&mut self, operation: Operation, failed: Both) {
        let Some(own) = self.own(operation).map(Arc::new) else { return self.mistake(LOG_IN_FIRST.said()) };
        let request = self.ask(Pending::Do(own.clone(), failed));
        self.busy = Some(request.clone());
        if is_speech(&own) {
            self.notices.push(Notice::Pending { request, own, late: false });
        }
    }

    /// Resolves a conversation. Returns true if the name may also be a user's, in case there is no such channel.
    fn place(&self, of: ConversationArgument, older: bool) -> Result<(ConversationName, bool), String> {
        let of = match (of, &self.read_last) {
            (ConversationArgument::Here, Some(last)) if older => ConversationArgument::Exactly(last.clone()),
            (of, _) => of,
        };
        let group = match &of {
            ConversationArgument::Exactly(ConversationName::User(name))
            | ConversationArgument::Named(name) => {
                self.known.titles.group(name).filter(|_| self.known.users.find(name).is_none())
            }
            _ => None,
        };
        if let Some(group) = group {
            return Ok((ConversationName::Channel(group.to_owned()), false));
        }
        let (of, or_user) = match of {
            ConversationArgument::Here => match &self.here {
                Some(channel) => (ConversationName::Channel(channel.clone()), false),
                None => {
                    return Err(say!(
                        "De que conversa? Diga também o nome de um canal ou de um usuário.",
                        "Of which conversation? Add the name of a channel or a user."
                    ));
                }
            },
            ConversationArgument::Exactly(ConversationName::Channel(name)) => {
                (ConversationName::Channel(self.known.channels.after('#', &name)), false)
            }
            ConversationArgument::Exactly(ConversationName::User(name)) => {
                (ConversationName::User(self.known.users.after('@', &name)), false)
            }
            ConversationArgument::Named(name) => {
                match (self.known.channels.find(&name), self.known.users.find(&name)) {
                    (Some(channel), _) => (ConversationName::Channel(channel.to_owned()), false),
                    (None, Some(user)) => (ConversationName::User(user.to_owned()), false),
                    (None, None) => (ConversationName::Channel(name), true),
                }
            }
        };
        if matches!(of, ConversationName::User(_)) && self.me.is_none() {
            Err(LOG_IN_FIRST.said().to_owned())
        } else {
            Ok((of, or_user))
        }
    }

    fn begin(&mut self, reading: HistoryQuery) {
        let shown = self.shown.get(&self.key_of(&reading.page.of)).copied();
        let before = shown.filter(|_| reading.page.older);
        self.request(Pending::History(HistoryQuery { before, ..reading }));
    }

    fn request_as_user(&mut self, pending: Pending) {
        if self.me.is_none() {
            return self.mistake(LOG_IN_FIRST.said());
        }
        self.request(pending);
    }

    /// Sends a request that the next prompt waits for.
    fn request(&mut self, pending: Pending) {
        let request = self.ask(pending);
        self.busy = Some(request);
    }

    /// Sends a request.
    fn ask(&mut self, pending: Pending) -> RequestId {
        let request = RequestId::random();
        let ask = pending.ask().expect("logins are asked for by themselves");
        self.pending.insert(request.clone(), pending);
        self.chat.ask(self.session, request.clone(), ask, None);
        request
    }
}
