//! Logging in with a token, and keeping tokens secret.
//!
//! Only the chat knows whose token it is, and positions are saved by name. So a first login asks for the name, and a second one,
//! in a new session, brings the positions.

use papo_client::operation::OperationReply;
use papo_client::{Ask, Failure, Reason, Refusal, RequestId, Saved};
use papo_protocol::wire::{Secret, names};

use super::pending::{Login, Pending};
use super::{Chat, Controller, Notice, Question};
use crate::language::{Both, say};
use crate::token;

/// Where the token of a login came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TokenSource {
    /// A file or a variable. The token is not copied into the state, and the next run does not resume the login.
    Settings,
    /// A prompt. The token is saved like a session.
    Prompt,
    /// The state of an earlier run.
    State,
}

/// The login that asks whose token it is.
#[derive(Debug)]
pub(super) struct Identify {
    token: Secret,
    source: TokenSource,
    /// The name that the user gave with it.
    expected: Option<String>,
}

impl Identify {
    /// The question that the token answered, to be asked again if the token does not fit.
    pub(super) fn question(&self) -> Option<Question> {
        self.expected.clone().filter(|_| self.source == TokenSource::Prompt).map(Question::Password)
    }
}

/// A login without a name, which can never register one.
pub(super) fn nameless(saved: Saved) -> Ask {
    Ask::Login { user: String::new(), saved: Some(saved), password: None, invitation: None, register: false }
}

/// Whether only a token can help, because this client asks for no codes.
pub(super) const fn is_needed(reason: Reason) -> bool {
    matches!(reason, Reason::Refused(Refusal::CodeRequired | Refusal::SecondFactorRequired))
}

/// Replaces the advice to log in again, which does not help with a token.
pub(super) fn explain(failure: &mut Failure) {
    let Both(portuguese, english) = match failure.reason {
        Reason::InvalidSession => Both(
            "O token não vale: ele foi revogado, a conta não está mais no chat, ou ele é de outro chat. Crie outro, no aplicativo web ou com /token. Quem tem login único precisa usá-lo a cada 30 dias.",
            "The token does not work: it was revoked, its account is gone, or it is from another chat. Create another one, in the web app or with /token. If you have single sign-on, you must use it every 30 days.",
        ),
        Reason::Refused(Refusal::CodeRequired) => Both(
            "Esta conta tem um segundo fator, e só o aplicativo web pede o código. Crie um token lá, e use-o aqui no lugar do nome ou com --token-file.",
            "This account has a second factor, and only the web app asks for its code. Make a token there, and use it here in place of your name or with --token-file.",
        ),
        Reason::Refused(Refusal::SecondFactorRequired) => Both(
            "Este chat exige um segundo fator. Ative-o no aplicativo web, crie um token lá, e use-o aqui no lugar do nome, da senha ou com --token-file.",
            "This chat requires a second factor. In the web app, turn it on and make a token. Use that here in place of your name or password, or with --token-file.",
        ),
        _ => return,
    };
    (failure.description, failure.english) = (portuguese.into(), english.into());
}

impl<C: Chat> Controller<C> {
    /// Logs in as the owner of the token, unless that is not the expected user.
    pub(crate) fn log_in_with_token(&mut self, token: Secret, source: TokenSource, expected: Option<String>) {
        let ask = nameless(Saved { token: token.reveal().to_owned(), ..Saved::default() });
        self.send_login(RequestId::random(), Pending::Identify(Identify { token, source, expected }), ask);
    }

    /// Logs in if a token was pasted in place of a name or a password. Returns whether the text was meant as one.
    pub(super) fn take_token(&mut self, pasted: &str, expected: Option<&str>) -> bool {
        match token::find(pasted) {
            None => return false,
            Some(Err(why)) => {
                self.mistake(why.said());
                self.question = expected.map(|user| Question::Password(user.to_owned()));
            }
            Some(Ok(token)) => {
                self.log_out();
                self.log_in_with_token(token, TokenSource::Prompt, expected.map(str::to_owned));
            }
        }
        true
    }

    /// Whether the user logged in with a token.
    pub(super) fn has_token(&self) -> bool {
        self.me.as_ref().is_some_and(|me| me.token.is_some())
    }

    /// Removes the token of this login from the state. It outlives the user's sessions, and others may use this machine.
    pub(super) fn forget_token(&mut self) {
        let Some(me) = self.me.as_mut().filter(|me| me.token.is_some()) else { return };
        me.state.saved.iter_mut().take(1).for_each(|saved| saved.token.clear());
        self.notices.push(Notice::Remark(say!(
            "este cliente esqueceu o token, mas tokens valem até serem revogados: /tokens",
            "this client has forgotten the token, but tokens work until they are revoked: /tokens"
        )));
    }

    pub(super) fn identified(&mut self, identify: Identify, done: OperationReply) {
        self.reopen();
        let again = identify.question();
        let Identify { token, source, expected } = identify;
        let (user, cluster) = (done.user.unwrap_or_default(), done.cluster.unwrap_or_default());
        if let Some(expected) = expected.filter(|expected| names::key(expected) != names::key(&user)) {
            self.question = again;
            return self.mistake(say!(
                "Esse token é de {user}, não de {expected}. Com um token, não é preciso dizer o nome.",
                "That token belongs to {user}, not to {expected}. With a token, no name is needed."
            ));
        }
        let (state, file) = self.open_state(&user);
        let positions = state.saved.iter().find(|saved| saved.cluster == cluster).cloned();
        let saved = Saved { token: token.reveal().to_owned(), ..positions.unwrap_or_default() };
        let login = Login { user, state, file, token: Some(source), ..Login::default() };
        self.ask_login(RequestId::random(), login, Some(saved));
    }
}
