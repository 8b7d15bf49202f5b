//! Logging in and out.

use std::io;

use papo_client::query::{Channels, Search, Users};
use papo_client::{Ask, Failure, RequestId, Saved};
use papo_protocol::wire::{Secret, names};

use super::bell::Bell;
use super::markers::Markers;
use super::pending::{Login, Pending};
use super::presence::Activity;
use super::team::Team;
use super::tokens::{self, TokenSource};
use super::{Chat, Controller, Notice, Question};
use crate::known::Names;
use crate::language::say;
use crate::state::{StateDir, UserFile, UserState};
use crate::{invitation, token};

/// The minimum length of a new password, in characters.
const SHORTEST: usize = 8;

fn is_long_enough(password: &Secret) -> bool {
    password.reveal().chars().count() >= SHORTEST
}

fn too_short() -> String {
    say!(
        "A senha precisa de pelo menos {SHORTEST} letras; nada mudou.",
        "The password needs at least {SHORTEST} characters; nothing has changed."
    )
}

/// The user who is logged in.
#[derive(Debug)]
pub(super) struct Me {
    pub(super) name: String,
    pub(super) following: Names,
    /// The channels that the user is no longer in, without having left them here.
    pub(super) lost: Names,
    /// Whether the saved channel is the current one. After a login this is false until the session follows the channel.
    pub(super) is_open: bool,
    pub(super) state: UserState,
    pub(super) file: Option<UserFile>,
    /// Whether the state has changed since it was last saved.
    pub(super) unwritten: bool,
    /// Whether messages missed before this login are still being fetched.
    pub(super) catching_up: bool,
    /// Whether the name has a password.
    pub(super) has_password: bool,
    /// The session's token and the highest index that it has seen, for transfers.
    pub(super) session: Option<(Secret, u64)>,
    /// Where the token came from, if the user logged in with one.
    pub(super) token: Option<TokenSource>,
    /// Whether a channel is followed whose title has not been asked for.
    pub(super) lacks_titles: bool,
    /// Whether the unread counts were asked for after the login.
    pub(super) knows_unread: bool,
    /// The message that the user wrote last, unless they have entered a channel since.
    pub(super) last_own: Option<u64>,
    /// Whether the last line sent or edited that message.
    pub(super) has_just_written: bool,
    /// What continues the last search, if there is more.
    pub(super) older_hits: Option<Search>,
    /// Where the list of what is new continues.
    pub(super) older_calls: Option<u64>,
    pub(super) markers: Markers,
    pub(super) activity: Activity,
    pub(super) team: Team,
    pub(super) bell: Bell,
}

impl Me {
    pub(super) fn leave(&mut self, channel: &str) {
        self.following.remove(channel);
        if self.state.channel.as_deref() == Some(channel) {
            self.state.channel = None;
            self.unwritten = true;
        }
    }

    /// Forgets this session.
    pub(super) fn drop_session(&mut self) {
        self.state.channel = None;
        if !self.state.saved.is_empty() {
            self.state.saved.remove(0);
        }
    }

    fn write(&mut self) -> io::Result<()> {
        self.unwritten = false;
        self.file.as_ref().map_or(Ok(()), |file| file.write(&self.state))
    }
}

impl<C: Chat> Controller<C> {
    /// Logs in the user of an interrupted run, unless another process on this machine runs as that user.
    pub(crate) fn come_back(&mut self) {
        let Some(dir) = self.resumed_from() else { return };
        let Some(user) = dir.current() else { return };
        let free = dir.open(&user).is_ok_and(|(state, file)| !file.is_shared() && !state.saved.is_empty());
        if free {
            self.log_in(&user);
        }
    }

    /// Where the user of an interrupted run is noted.
    fn resumed_from(&self) -> Option<&StateDir> {
        self.options.state.as_ref().filter(|_| !self.options.is_guest)
    }

    /// Logs in with the saved session of the user, or for the first time.
    pub(crate) fn log_in(&mut self, user: &str) {
        self.log_in_with(user, self.options.password.clone(), None, true);
    }

    /// Logs in with a typed name. A token or an invitation in its place must not be registered as a name, which everybody can read.
    pub(super) fn log_in_as_typed(&mut self, user: String) {
        if self.take_token(&user, None) {
            return;
        }
        self.log_out();
        if let Some(invitation) = invitation::find(&user) {
            self.invitation = Some(invitation);
            return self.notices.push(Notice::Remark(say!(
                "Isso é um convite. Agora escolha o seu nome: /login USUÁRIO",
                "That is an invitation. Now choose your name: /login USER"
            )));
        }
        match (self.invitation.take(), self.options.password.clone()) {
            (None, _) => self.log_in(&user),
            (invitation, None) => self.question = Some(Question::FirstPassword { user, invitation }),
            (invitation, password) => self.log_in_with(&user, password, invitation, true),
        }
    }

    /// Continues a login with a password, a token or an invitation.
    pub(crate) fn prove(&mut self, user: String, proof: Secret) {
        if self.take_token(proof.reveal(), Some(&user)) {
            return;
        }
        match invitation::find(proof.reveal()) {
            None => self.log_in_with(&user, Some(proof), None, true),
            invitation => self.question = Some(Question::FirstPassword { user, invitation }),
        }
    }

    /// Registers a name with a password, or resets its password with an invitation.
    pub(crate) fn register(&mut self, user: String, password: Secret, invitation: Option<Secret>) {
        if invitation::find(password.reveal()).is_some() || token::is_in(password.reveal()) {
            self.prove(user, password);
        } else if is_long_enough(&password) {
            if self.me.is_some() {
                self.log_out();
            }
            self.log_in_with(&user, Some(password), invitation, true);
        } else {
            self.mistake(too_short());
            self.question = Some(Question::FirstPassword { user, invitation });
        }
    }

    /// Logs in. The password and the invitation are used if the saved session is invalid.
    fn log_in_with(
        &mut self,
        user: &str,
        password: Option<Secret>,
        invitation: Option<Secret>,
        register: bool,
    ) {
        let (mut state, file) = self.open_state(user);
        let mut others = state.saved.clone();
        // A token is sent alone, so a revoked one would keep the password from being tried.
        if password.is_some() {
            others
                .iter_mut()
                .filter(|saved| token::is_in(&saved.token))
                .for_each(|saved| saved.token.clear());
        }
        let saved = (!others.is_empty()).then(|| others.remove(0));
        let request = if saved.is_some() {
            RequestId::random()
        } else {
            let known = state.login.as_deref().map(RequestId::from);
            let known = known.or_else(|| self.first_logins.get(&names::key(user)).cloned());
            let request = known.unwrap_or_else(RequestId::random);
            self.first_logins.insert(names::key(user), request.clone());
            state.login = Some(request.to_string());
            // Saved before the request is sent. If this process dies before the answer, the next one can retry with the
            // same id. With a new id it would find the name taken by its own first login.
            if let Some(Err(error)) = file.as_ref().map(|file| file.write(&state)) {
                self.cannot_keep(&error);
            }
            request
        };
        self.ask_login(
            request,
            Login { user: user.to_owned(), state, file, others, password, invitation, register, token: None },
            saved,
        );
    }

    /// Repeats a change of the password that the chat refused without the present one.
    pub(crate) fn change_password(&mut self, present: Secret, new: Secret) {
        let request = RequestId::random();
        self.pending.insert(request.clone(), Pending::SetPassword(new.clone()));
        self.busy = Some(request.clone());
        self.chat.change_password(self.session, request, present, new);
    }

    /// Changes the user's password. Also accepts an invitation.
    pub(crate) fn set_password(&mut self, new: Secret) {
        if let Some(user) =
            self.user().filter(|_| invitation::find(new.reveal()).is_some()).map(str::to_owned)
        {
            self.prove(user, new);
        } else if token::is_in(new.reveal()) {
            self.mistake(say!(
                "Isso é um token, não uma senha; nada mudou.",
                "That is a token, not a password; nothing has changed."
            ));
        } else if is_long_enough(&new) {
            self.request_as_user(Pending::SetPassword(new));
        } else {
            self.mistake(too_short());
        }
    }

    /// Leaves the session. The session stays valid, so the user can log in again.
    pub(crate) fn log_out(&mut self) {
        let was_current = self.me.as_ref().is_some_and(|me| me.token != Some(TokenSource::Settings));
        let user = self.me.take().map(|mut me| {
            if let Err(error) = me.write() {
                self.cannot_keep(&error);
            }
            me.name
        });
        self.reopen();
        self.cancel(None);
        self.doubtful.clear();
        self.shown.clear();
        self.read_last = None;
        self.connected = None;
        if was_current {
            self.forget_current();
        }
        self.notices.extend(user.map(|user| Notice::LoggedOut { user }));
    }

    /// Replaces the session with one that is not logged in.
    pub(super) fn reopen(&mut self) {
        self.chat.close(self.session);
        self.session = self.chat.open();
        self.pending.clear();
        self.busy = None;
    }

    /// Notes a confirmed write without waiting for the session's next positions: a script ends as soon as it has the answer.
    pub(super) fn note_written(&mut self, index: u64, request: &RequestId) {
        if let Some(me) = &mut self.me {
            me.state.note_written(index, request.to_string());
            me.unwritten = true;
        }
    }

    /// Saves the state, if it has changed.
    pub(crate) fn save(&mut self) {
        // Messages that are held back do not count as shown.
        let is_shown = !self.is_holding_back();
        if let Some(me) = self.me.as_mut().filter(|me| me.unwritten && is_shown)
            && let Err(error) = me.write()
        {
            me.file = None;
            self.cannot_keep(&error);
        }
    }

    pub(super) fn logged_in(&mut self, user: String) {
        let login = self.pending.values_mut().find_map(|pending| match pending {
            Pending::Login(login) => Some(login),
            _ => None,
        });
        let Some(login) = login else { return };
        let mut state = std::mem::take(&mut login.state);
        state.login = None;
        let (file, token) = (login.file.take(), login.token);
        let following = Names::default();
        self.invitation = None;
        // They were another user's, or another chat's.
        self.known.seen.clear();
        self.known.titles = Default::default();
        self.known.display_names = Default::default();
        self.known.bots = Default::default();
        self.known.guests.clear();
        self.known.invitations.clear();
        self.known.tokens.clear();
        self.me = Some(Me {
            name: user,
            following,
            lost: Names::default(),
            is_open: false,
            older_hits: None,
            older_calls: None,
            state,
            file,
            unwritten: true,
            catching_up: true,
            has_password: false,
            session: None,
            token,
            lacks_titles: true,
            knows_unread: false,
            last_own: None,
            has_just_written: false,
            markers: Markers::default(),
            activity: Activity::default(),
            team: Team::default(),
            bell: Bell::default(),
        });
    }

    /// Called when the login was answered. Loads what the cluster knows about the user.
    pub(super) fn is_at_home(&mut self) {
        let Some(me) = &self.me else { return };
        let user = me.name.clone();
        // Nobody would notice that a mistyped or deleted channel was made anew, where everybody can read what is posted.
        let is_program =
            self.post.is_some() || self.options.is_script || me.token == Some(TokenSource::Settings);
        if let Some(dir) = self.resumed_from()
            && me.file.as_ref().is_some_and(|file| !file.is_shared())
            && me.token != Some(TokenSource::Settings)
            && let Err(error) = dir.set_current(Some(&user))
        {
            self.cannot_keep(&error);
        }
        self.known.users.insert(&user);
        self.notices.push(Notice::LoggedIn { user });
        self.warn_of_log();
        // Before the titles, for which missed messages wait.
        self.ask_for_people();
        self.ask_for_preferences();
        self.ask_for_titles();
        // These names are needed for completion.
        self.ask(Pending::Background(Users {}.into()));
        self.ask(Pending::Background(Channels {}.into()));
        match self.options.channel.take() {
            Some(channel) => self.enter(channel, !is_program),
            None => self.come_back_to_channel(),
        }
    }

    /// Enters the channel of the last run once the session follows it. A new cluster may know of that only later, after an import.
    pub(super) fn come_back_to_channel(&mut self) {
        // The user has asked for a channel, which may be the same one.
        let is_entering = self.pending.values().any(Pending::is_entering);
        let Some(me) = self.me.as_ref().filter(|me| !me.is_open && !is_entering) else { return };
        let left = me.state.channel.as_ref().and_then(|channel| me.following.find(channel));
        if let Some(channel) = left.map(str::to_owned) {
            self.entered(channel, false);
        }
    }

    /// Retries with the token of another cluster, which may be the right one.
    pub(super) fn try_another(&mut self, mut login: Login) {
        let saved = login.others.remove(0);
        self.ask_login(RequestId::random(), login, Some(saved));
    }

    /// Forgets the id of a first login that was refused, so that it is not retried.
    pub(super) fn forget_first_login(&mut self, login: &mut Login) {
        self.first_logins.remove(&names::key(&login.user));
        login.state.login = None;
        if let Some(Err(error)) = login.file.as_ref().map(|file| file.write(&login.state)) {
            self.cannot_keep(&error);
        }
    }

    pub(super) fn session_rejected(&mut self, mut failure: Failure) {
        // In these cases another login would only be rejected again.
        let needs_token = |me: &&Me| me.token.is_some() || tokens::is_needed(failure.reason);
        if let Some(user) = self.me.as_ref().filter(needs_token).map(|me| me.name.clone()) {
            tokens::explain(&mut failure);
            self.notices.push(Notice::SessionRejected(failure));
            self.failed = true;
            self.log_out();
            // Without a question, the line that is being typed would be taken for a name.
            self.question = Some(Question::Password(user));
            return;
        }
        self.notices.push(Notice::SessionRejected(failure));
        let Some(mut me) = self.me.take() else { return };
        if let Err(error) = me.write() {
            self.cannot_keep(&error);
        }
        let user = me.name.clone();
        // The chat may be empty and wait for an import. A name that had a password must not be taken there without one.
        let register = !me.has_password || self.options.password.is_some();
        drop(me);
        self.reopen();
        self.log_in_with(&user, self.options.password.clone(), None, register);
    }

    pub(super) fn ask_login(&mut self, request: RequestId, mut login: Login, saved: Option<Saved>) {
        let (user, password, invitation) =
            (login.user.clone(), login.password.clone(), login.invitation.clone());
        let source = login.token.take().unwrap_or(TokenSource::State);
        let ask = match saved {
            Some(saved) if token::is_in(&saved.token) => {
                login.token = Some(source);
                tokens::nameless(saved)
            }
            saved => Ask::Login { user, saved, password, invitation, register: login.register },
        };
        self.send_login(request, Pending::Login(Box::new(login)), ask);
    }

    pub(super) fn send_login(&mut self, request: RequestId, pending: Pending, ask: Ask) {
        self.pending.insert(request.clone(), pending);
        self.busy = Some(request.clone());
        self.chat.ask(self.session, request, ask, self.options.login_patience);
    }

    pub(super) fn open_state(&mut self, user: &str) -> (UserState, Option<UserFile>) {
        let Some(dir) = &self.options.state else { return Default::default() };
        match dir.open(user) {
            Ok((state, file)) => {
                if file.is_shared() {
                    self.notices.push(Notice::Remark(say!(
                        "Outro cliente nesta máquina já é {user}; este não guarda até onde leu.",
                        "Another client on this machine is {user} already; this one does not save how far it has read."
                    )));
                }
                (state, Some(file))
            }
            Err(error) => {
                self.cannot_keep(&error);
                Default::default()
            }
        }
    }

    fn forget_current(&mut self) {
        if let Some(dir) = self.resumed_from()
            && let Err(error) = dir.set_current(None)
        {
            self.cannot_keep(&error);
        }
    }

    /// Reported only once, since a full disk usually stays full for a while.
    fn cannot_keep(&mut self, error: &io::Error) {
        if std::mem::replace(&mut self.unkept, true) {
            return;
        }
        self.notices.push(Notice::Warning(say!(
            "Não consegui guardar a sessão ({error}): ela não vai sobreviver a um reinício.",
            "I could not save the session ({error}): it will not survive a restart."
        )));
    }
}
