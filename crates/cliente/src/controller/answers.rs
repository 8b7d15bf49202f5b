//! Handles the answers to requests.

use std::time::Duration;

use papo_client::operation::{CreateToken, DeleteAccount, OperationReply};
use papo_client::query::{Query, QueryReply};
use papo_client::{
    Answer, Answered, ConversationName, Failure, Operation, Reason, Record, Refusal, RequestOutcome,
};
use papo_protocol::wire::names;

use super::pages::Purpose;
use super::pending::{HistoryQuery, Pending};
use super::team::AFTER_FAILURE;
use super::{Chat, Controller, Notice, Question, tokens};
use crate::command::{NO_TOKEN, ReadHistory, new_channel};
use crate::language::say;

/// Whether the record deletes this user's account.
fn deletes(own: &Record, user: Option<&str>) -> bool {
    let Operation::DeleteAccount(DeleteAccount { user: Some(deleted) }) = &own.operation else {
        return false;
    };
    user.is_some_and(|user| names::key(user) == names::key(deleted.display()))
}

impl<C: Chat> Controller<C> {
    pub(super) fn answered(&mut self, mut answered: Answered) {
        let Some(pending) = self.pending.remove(&answered.request) else { return };
        if matches!(&answered.outcome, RequestOutcome::Stored(Answer::Done(_, done)) if done.second_factor_required)
            && matches!(&pending, Pending::Login(login) if login.token.is_none())
        {
            // The session could do nothing.
            answered.outcome =
                RequestOutcome::Refused(Failure::new(answered.service, Refusal::SecondFactorRequired.into()));
            self.me = None;
            self.reopen();
        }
        if let RequestOutcome::Refused(failure) = &mut answered.outcome
            && (pending.is_login_with_token() || tokens::is_needed(failure.reason))
        {
            tokens::explain(failure);
        }
        let was_busy = self.busy.as_ref() == Some(&answered.request);
        let other = if was_busy { None } else { self.busy.clone() };
        self.busy = None;
        if let Some(pending) = self.ask_on(pending, &answered) {
            self.tell(&pending, &answered);
            self.take_effect(pending, answered);
        }
        // Only if the prompt waited for this request does it wait for the next one.
        if !was_busy {
            self.busy = other;
        }
    }

    /// Sends the next request of the command, if it needs another one. Returns the command if it has ended.
    fn ask_on(&mut self, pending: Pending, answered: &Answered) -> Option<Pending> {
        let outcome = &answered.outcome;
        let reason = outcome.failure().map(|failure| failure.reason);
        let absent = reason == Some(Refusal::NoSuchChannel.into());
        let next = match pending {
            Pending::Login(login)
                if (reason == Some(Refusal::UserExists.into())
                    || login.token.is_some() && reason == Some(Reason::InvalidSession))
                    && !login.others.is_empty() =>
            {
                self.try_another(*login);
                return None;
            }
            // Scripts cannot be asked.
            Pending::SetPassword(new) if reason == Some(Reason::PasswordRequired) => {
                let Some(present) = self.options.password.clone() else {
                    return Some(Pending::SetPassword(new));
                };
                self.change_password(present, new);
                return None;
            }
            Pending::Enter { channel, .. } if reason == Some(Refusal::ReadOnlyToken.into()) => {
                self.only_read();
                Pending::Visit(channel)
            }
            Pending::Visit(channel) if absent && new_channel(&channel) != channel => {
                Pending::Visit(new_channel(&channel).to_owned())
            }
            // A channel whose name really begins with `#` was tried first.
            Pending::Enter { channel, create, created } if absent && new_channel(&channel) != channel => {
                Pending::Enter { channel: new_channel(&channel).to_owned(), create, created }
            }
            Pending::Enter { channel, create: true, .. } if absent => {
                Pending::Create { channel, private: false }
            }
            // A servidor says what has the name only if the user may read that channel.
            Pending::Create { channel, private: false }
                if outcome.failure().is_some_and(|it| it.taken_by.is_some()) =>
            {
                Pending::Enter { channel, create: false, created: false }
            }
            // A guest, or a token that only reads, may create no channel at all.
            Pending::Create { channel, private: false }
                if matches!(outcome, RequestOutcome::Refused(_))
                    && self.me.as_ref().is_some_and(|me| me.following.find(&channel).is_some()) =>
            {
                self.enter(channel, false);
                return None;
            }
            Pending::History(mut reading) => {
                if matches!(outcome, RequestOutcome::Stored(Answer::History(page)) if reading.take(page)) {
                    Pending::History(reading)
                } else if absent && reading.or_user && self.me.is_some() {
                    let (ConversationName::Channel(name) | ConversationName::User(name)) = reading.page.of;
                    let page = ReadHistory { of: ConversationName::User(name), ..reading.page };
                    self.begin(HistoryQuery { page, or_user: false, ..reading });
                    return None;
                } else {
                    return Some(Pending::History(reading));
                }
            }
            Pending::Page(mut reading) => match outcome {
                RequestOutcome::Stored(Answer::Read(QueryReply::Messages(page))) => {
                    if matches!(reading.purpose, Purpose::Show(_)) {
                        self.notices.push(Notice::Reply(Box::new(answered.clone())));
                    }
                    if !reading.take(page) {
                        return Some(Pending::Page(reading));
                    }
                    Pending::Page(reading)
                }
                _ if absent && std::mem::take(&mut reading.or_user) => {
                    reading.query.with = reading.query.channel.take();
                    Pending::Page(reading)
                }
                _ => return Some(Pending::Page(reading)),
            },
            Pending::Search(mut searching) => match outcome {
                RequestOutcome::Stored(Answer::Read(QueryReply::Search(page))) if searching.skips(page) => {
                    Pending::Search(searching)
                }
                _ => return Some(Pending::Search(searching)),
            },
            Pending::People(mut reading) => {
                let RequestOutcome::Stored(Answer::Read(QueryReply::People(page))) = outcome else {
                    return Some(Pending::People(reading));
                };
                if reading.is_shown {
                    self.notices.push(Notice::Reply(Box::new(answered.clone())));
                }
                if !reading.take(page) {
                    return Some(Pending::People(reading));
                }
                Pending::People(reading)
            }
            // Scripts wait for the answer to `read`, and may name an index that is no message.
            Pending::MarkUpTo(marker) if reason.is_none_or(|it| it == Refusal::NoSuchMessage.into()) => {
                Pending::Query(marker.into())
            }
            pending => return Some(pending),
        };
        self.request(next);
        None
    }

    fn tell(&mut self, pending: &Pending, answered: &Answered) {
        let reason = answered.outcome.failure().map(|failure| failure.reason);
        let (own, hint) = match pending {
            pending if pending.is_quiet() => return,
            Pending::Identify(_) if reason.is_none() => return,
            Pending::SetPassword(_) if reason.is_some_and(Reason::is_denial) && self.has_token() => {
                (None, Some(say!("você entrou com um token", "you are logged in with a token")))
            }
            // The question for the password says what to do.
            Pending::Login(login) if !login.register && reason == Some(Reason::InvitationRequired) => {
                self.failed = true;
                return;
            }
            Pending::Do(own, _)
                if matches!(own.operation, Operation::CreateToken(_))
                    && reason.is_some_and(Reason::is_denial)
                    && self.has_token() =>
            {
                (
                    None,
                    Some(say!(
                        "um token não cria outro: use o aplicativo web",
                        "a token cannot create another: use the web app"
                    )),
                )
            }
            Pending::Do(own, _) => {
                (Some(own.clone()), reason.and_then(|reason| self.why_shut_out(own, reason)))
            }
            Pending::Create { channel, .. } if reason == Some(Reason::Refused(Refusal::ChannelExists)) => {
                let is_readable = answered.outcome.failure().is_some_and(|it| it.taken_by.is_some());
                let hint = if is_readable {
                    say!("para entrar nele: /entrar {channel}", "to join it: /join {channel}")
                } else {
                    say!("escolha outro nome", "choose another name")
                };
                (None, Some(hint))
            }
            Pending::Enter { channel, .. } if reason == Some(Reason::Refused(Refusal::NoSuchChannel)) => {
                (None, Some(self.instead_of_joining(channel)))
            }
            // The name may have been meant as a channel's or as a user's.
            Pending::History(_) | Pending::Page(_)
                if reason == Some(Reason::Refused(Refusal::NoSuchUser)) =>
            {
                (None, Some(say!("veja os nomes: /canais e /listar", "for the names: /channels and /users")))
            }
            _ => (None, None),
        };
        self.failed |= reason.is_some();
        self.notices.push(Notice::Answered {
            answered: Box::new(answered.clone()),
            own,
            failed: pending.failed(),
            hint,
        });
    }

    fn take_effect(&mut self, pending: Pending, answered: Answered) {
        // Only names with a password have a secret inbox.
        if let (Some(me), RequestOutcome::Stored(Answer::Done(_, done))) = (&mut self.me, &answered.outcome) {
            me.has_password |= done.inbox.as_ref().is_some_and(|inbox| inbox.secret.is_some());
        }
        if let RequestOutcome::Stored(
            Answer::Read(_) | Answer::Users(_) | Answer::Channels(_) | Answer::About(_),
        ) = &answered.outcome
        {
            return self.replied(pending, answered);
        }
        if let RequestOutcome::Stored(Answer::Done(_, done)) = &answered.outcome {
            if let Some(channel) = &done.channel {
                self.learn_title(channel, done.title.as_deref());
            }
            if let Pending::Do(own, _) = &pending {
                self.done(answered.index, own, done);
                self.note_written(answered.index, &answered.request);
                self.confirm_post();
            }
        }
        match (pending, answered.outcome) {
            (Pending::Login(login), RequestOutcome::Stored(_)) => {
                self.first_logins.remove(&names::key(&login.user));
                self.is_at_home();
            }
            (Pending::Identify(identify), RequestOutcome::Stored(Answer::Done(_, done))) => {
                self.identified(identify, done);
            }
            (Pending::Identify(identify), _) => self.question = identify.question(),
            // The token stays saved, since it may be another chat's.
            (Pending::Login(login), RequestOutcome::Refused(_)) if login.token.is_some() => {
                self.question = Some(Question::Password(login.user));
            }
            (Pending::Login(mut login), RequestOutcome::Refused(failure)) => {
                if failure.reason == Reason::InvalidSession {
                    login.drop_session();
                }
                self.forget_first_login(&mut login);
                if failure.reason == Refusal::UserExists.into() && login.invitation.is_some() {
                    self.invitation = login.invitation.take();
                    self.notices.push(Notice::Remark(say!(
                        "Se esse nome não é seu, tecle Enter e escolha outro: o convite vale para ele.",
                        "If that name is not yours, press Enter and choose another: the invitation is kept for it."
                    )));
                }
                if failure.reason == Reason::WrongPassword {
                    self.notices.push(Notice::Remark(say!(
                        "Contas desativadas, como a de um convidado depois da data final, também não entram.",
                        "A deactivated account, such as a guest's after its end date, cannot log in either."
                    )));
                }
                let user = login.user;
                self.question = match failure.reason {
                    Reason::PasswordRequired => Some(Question::FirstPassword { user, invitation: None }),
                    Reason::Refused(Refusal::WeakPassword) => {
                        Some(Question::FirstPassword { user, invitation: login.invitation })
                    }
                    Reason::Refused(
                        Refusal::UserExists | Refusal::InvitationUsed | Refusal::PasswordsOff,
                    )
                    | Reason::WrongPassword
                    | Reason::InvitationRequired => Some(Question::Password(user)),
                    _ => None,
                };
            }
            (Pending::Invite(user), RequestOutcome::Stored(Answer::Invitation(invitation))) => {
                self.notices.push(Notice::Invitation { user, invitation });
            }
            (Pending::SetPassword(new), RequestOutcome::Refused(failure))
                if matches!(failure.reason, Reason::PasswordRequired | Reason::WrongPassword) =>
            {
                self.question = Some(Question::PresentPassword { new });
            }
            (Pending::SetPassword(_), RequestOutcome::Stored(_)) => {
                let text = say!(
                    "sua senha mudou; em outros aparelhos, entre de novo com ela",
                    "your password has changed; log in with it again on your other devices"
                );
                self.notices.push(Notice::Remark(text));
            }
            (Pending::Do(own, _), RequestOutcome::Stored(_))
                if matches!(own.operation, Operation::Logout(_)) =>
            {
                self.forget_token();
                self.log_out();
            }
            (Pending::Do(own, _), RequestOutcome::Stored(_)) if deletes(&own, self.user()) => {
                if let Some(me) = &mut self.me {
                    me.drop_session();
                }
                self.log_out();
            }
            // The channel is named in the answer only if the user may still read it.
            (Pending::Do(own, _), RequestOutcome::Stored(Answer::Done(_, done)))
                if matches!(own.operation, Operation::Leave(_)) && done.channel.is_none() =>
            {
                self.notices.push(Notice::Remark(say!(
                    "o canal é privado: para voltar, só com um convite de quem está lá",
                    "the channel is private: to come back, you need an invitation from somebody in it"
                )));
            }
            (Pending::Do(..), RequestOutcome::Unknown(_)) => drop(self.doubtful.insert(answered.request)),
            (Pending::Do(own, _), RequestOutcome::Refused(_) | RequestOutcome::Failed(_)) => {
                self.discard_uploads(&own.operation);
            }
            (Pending::Create { channel, .. }, RequestOutcome::Stored(_)) => {
                self.known.channels.insert(&channel);
                self.request(Pending::Enter { channel, create: false, created: true });
            }
            (Pending::Enter { channel, created, .. }, RequestOutcome::Stored(Answer::Done(_, done))) => {
                self.entered(done.channel.unwrap_or(channel), created);
            }
            (Pending::Marker(..) | Pending::Background(_), RequestOutcome::Refused(failure))
                if failure.reason == Refusal::ReadOnlyToken.into() =>
            {
                self.only_read();
            }
            (Pending::Marker(place, upto), RequestOutcome::Unknown(_) | RequestOutcome::Failed(_)) => {
                if let Some(me) = &mut self.me {
                    me.markers.retry(place, upto);
                }
            }
            (Pending::People(reading), _) if !reading.is_shown => self.refresh_people(AFTER_FAILURE),
            (Pending::Preferences, _) => self.refresh_preferences(AFTER_FAILURE),
            (Pending::Titles, _) => self.me.iter_mut().for_each(|me| me.lacks_titles = true),
            (Pending::Page(reading), _) => drop(self.read_all(*reading)),
            (Pending::History(reading), RequestOutcome::Stored(_)) => {
                let action = (reading.then)(self.user().unwrap_or_default(), reading.page);
                self.carry_out(action);
            }
            // If a later page failed, show what was read before.
            (Pending::History(reading), _) if !reading.page.messages.is_empty() => self.show(reading.page),
            _ => {}
        }
    }

    /// Called when an operation of the user is stored under this index.
    fn done(&mut self, index: u64, own: &Record, done: &OperationReply) {
        match (&own.operation, &done.channel) {
            (Operation::CreateGroup(_), Some(channel)) => self.enter(channel.clone(), false),
            // The session learns of it only a moment later, but the next prompt is now.
            (Operation::DeleteChannel(delete), _) => {
                let channel = delete.channel.display();
                self.known.channels.remove(self.known.titles.renamed(channel).unwrap_or(channel));
                self.known.channels.remove(channel);
                if let Some(me) = &mut self.me {
                    me.leave(channel);
                }
            }
            // A bot can do nothing without a token.
            (Operation::CreateBot(bot), _) => {
                let name = bot.name.display();
                self.meet(name);
                self.known.bots.insert(name);
                self.do_it(CreateToken::new(name.into(), Some(name.into())).into(), NO_TOKEN);
            }
            (Operation::SetProfile(_), _) => {
                self.refresh_people(Duration::ZERO);
                self.ask_for_people();
            }
            (Operation::SetNotifyLevel(_) | Operation::PauseNotifications(_), _) => {
                self.refresh_preferences(Duration::ZERO);
                self.ask_for_preferences();
            }
            _ => self.stored(index, own),
        }
    }

    /// Handles the reply to a query.
    fn replied(&mut self, pending: Pending, mut answered: Answered) {
        let RequestOutcome::Stored(reply) = &mut answered.outcome else { return };
        self.learn(reply);
        let result = match (pending, &*reply) {
            (Pending::Page(reading), _) => self.read_all(*reading),
            (Pending::People(reading), _) => return self.learn_people(reading),
            (Pending::MarkAll { of, or_user }, Answer::Read(QueryReply::Unread(counts))) => {
                self.mark_all(&of, or_user, counts, answered.index)
            }
            (Pending::UnreadAtLogin, Answer::Read(QueryReply::Unread(counts))) => {
                self.learn_marks(counts);
                return self.notices.push(Notice::Unread(counts.clone()));
            }
            (Pending::Marks, Answer::Read(QueryReply::Unread(counts))) => return self.learn_marks(counts),
            (Pending::Calls(reading), Answer::Read(QueryReply::Activity(page))) => {
                return self.learn_calls(reading, page);
            }
            (Pending::Visit(typed), Answer::Read(QueryReply::Messages(page))) => {
                let channel = page.channel.clone().unwrap_or(typed);
                self.learn_title(&channel, page.title.as_deref());
                return self.entered(channel, false);
            }
            (Pending::Bell(reply), Answer::Read(QueryReply::Activity(page))) => {
                return self.ring_if_listed(reply, page);
            }
            (Pending::Search(searching), Answer::Read(QueryReply::Search(page))) => {
                self.show_hits(searching, page);
                return self.notices.push(Notice::Reply(Box::new(answered)));
            }
            (Pending::Query(Query::Tokens(asked)), Answer::Read(QueryReply::Tokens(list))) => {
                self.known.tokens = list.tokens.iter().map(|token| token.id.to_string()).collect();
                let channel = asked.channel.as_ref().map(|channel| channel.display().to_owned());
                self.notices.push(Notice::Tokens { channel, list: list.clone() });
                return self.notices.push(Notice::Reply(Box::new(answered)));
            }
            (Pending::Query(_), reply) => {
                match reply {
                    Answer::Read(QueryReply::Activity(page)) => self.show_activity(page),
                    Answer::Users(users) => self.ask_who_is_a_bot(users),
                    Answer::About(about) => self.ask_who_is_a_bot(&about.users),
                    Answer::Read(QueryReply::Presence(presence)) => self.ask_who_is_a_bot(&presence.online),
                    _ => {}
                }
                if let Answer::Channels(all) = reply {
                    let following = self.me.iter().flat_map(|me| me.following.iter());
                    let followed = following.map(|name| self.known.titles.renamed(name).unwrap_or(name));
                    let followed = followed.map(str::to_owned).collect();
                    self.notices.push(Notice::Channels { all: all.clone(), followed });
                }
                return self.notices.push(Notice::Reply(Box::new(answered)));
            }
            _ => return self.ask_for_titles(),
        };
        if let Err(mistake) = result {
            self.mistake(mistake);
        }
    }

    /// Keeps the names that a reply contains.
    fn learn(&mut self, reply: &mut Answer) {
        match reply {
            Answer::Users(all) => all.iter().for_each(|user| self.known.users.insert(user)),
            Answer::Channels(all) => all.iter().for_each(|channel| self.known.channels.insert(channel)),
            Answer::About(about) => self.learn_title(&about.channel, about.title.as_deref()),
            Answer::Read(QueryReply::Directory(directory)) => {
                let me = self.user().unwrap_or_default().to_owned();
                for entry in &directory.channels {
                    self.learn_title(&entry.channel, entry.title.as_deref());
                    self.known.titles.learn_group(entry, &me);
                }
            }
            Answer::Read(QueryReply::Unread(counts)) => self.learn_unread(counts),
            Answer::Read(QueryReply::Preferences(chosen)) => {
                self.me.iter_mut().for_each(|me| me.bell.learn(chosen, self.now));
            }
            Answer::Read(QueryReply::Invitations(open)) => {
                self.known.invitations = open.invitations.iter().map(|it| it.id.to_string()).collect();
            }
            _ => {}
        }
    }

    /// Shows messages, and remembers the oldest one, so that `mais` continues from there.
    pub(super) fn show(&mut self, page: ReadHistory) {
        page.messages.iter().for_each(|record| self.note(record.index, record));
        if let Some(first) = page.messages.first() {
            self.shown.insert(self.key_of(&page.of), first.index);
        }
        self.read_last = Some(page.of.clone());
        self.notices.push(Notice::History(page));
    }
}
