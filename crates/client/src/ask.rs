//! The requests that an application can make.

use papo_protocol::log::NameKind;
use papo_protocol::operation::{Login, Requester, SetPassword};
use papo_protocol::query::{About, Audience, Channels, Query, Users};
use papo_protocol::wire::check::{self, BadPart, Origin};
use papo_protocol::wire::reply::{Failure, Reason};
use papo_protocol::wire::request::{Body, Conversation, PageRange};
use papo_protocol::wire::{Secret, Service};
use papo_protocol::{ConversationName, Operation};

use crate::Saved;
use crate::session::Effect;

/// A request that the application makes as the session's user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Ask {
    /// Log in, and register the name if it is new. A session logs in once; another user needs another session.
    Login {
        /// The name. It may be empty if `saved` has a token, which then says who this is.
        user: String,
        /// The state of an earlier session of the same user. Its token proves who this is, and what it had shown is not
        /// shown again.
        saved: Option<Saved>,
        /// The password, needed if no saved session proves the identity. A new name gets this password.
        password: Option<Secret>,
        /// An invitation. It allows registration where that is not open, or replaces the password of an existing name.
        invitation: Option<Secret>,
        /// Whether to register the name if it is free. If not, a free name is answered like a wrong password.
        register: bool,
    },
    /// Set or change the password of the session's user. This ends the user's other sessions. Where this is refused with
    /// [`Reason::PasswordRequired`], use [`Handle::change_password`](crate::Handle::change_password).
    SetPassword(Secret),
    /// Carry out an operation. Its names and texts are as the user typed them: they are checked and normalized here.
    Do(Operation),
    /// Answer a query. Its names are as the user typed them.
    Read(Query),
    /// List the users.
    Users,
    /// List the channels.
    Channels,
    /// Get a channel's subject and members.
    About {
        /// Its name.
        channel: String,
    },
    /// Read a page of a channel, or of the private conversation with another user.
    History {
        /// The conversation.
        of: ConversationName,
        /// The page.
        page: PageRange,
        /// The maximum number of records, 1 to 200.
        limit: usize,
    },
    /// Read a page of all private messages from and to the session's user.
    Inbox {
        /// The page.
        page: PageRange,
        /// The maximum number of records, 1 to 200.
        limit: usize,
    },
    /// Create an invitation. Only administrators can.
    Invitation {
        /// The only name that the invitation is valid for. If that name is registered, the invitation resets its password.
        user: Option<String>,
    },
    /// Get the status of the cluster and of the servidor that answers.
    Status,
    /// Get what the cluster supports.
    Features,
}

impl<O: Into<Operation>> From<O> for Ask {
    fn from(operation: O) -> Self {
        Self::Do(operation.into())
    }
}

impl Ask {
    /// A login without saved session, password or invitation, which registers the name if it is free.
    pub fn login(user: &str) -> Self {
        Self::Login { user: user.to_owned(), saved: None, password: None, invitation: None, register: true }
    }

    /// A query.
    pub fn read(query: impl Into<Query>) -> Self {
        Self::Read(query.into())
    }

    /// The service that answers this request.
    pub fn service(&self) -> Service {
        match self {
            Self::Login { .. } => Service::from(&Login::default().into()),
            Self::SetPassword(_) => Service::from(&SetPassword::default().into()),
            Self::Do(operation) => operation.into(),
            Self::Read(query) => Service::of_query(query).without_alias(),
            Self::Users => Service::USERS,
            Self::Channels => Service::CHANNELS,
            Self::About { .. } => Service::ABOUT,
            Self::History { .. } | Self::Inbox { .. } => Service::HISTORY,
            Self::Invitation { .. } => Service::INVITATION,
            Self::Status => Service::STATUS,
            Self::Features => Service::FEATURES,
        }
    }

    /// Returns the request's body, and its effect on the session if it succeeds. Refuses what every servidor would
    /// refuse, with the same description.
    pub(crate) fn prepare(self, logged_in: bool) -> Result<(Body, Effect), Failure> {
        let service = self.service();
        let bad = |part: BadPart| {
            let failure = Failure::explained(service, Reason::BadRequest, part.description());
            match part {
                BadPart::Name { error, .. } => {
                    Failure { name_error: Some(error), ..failure.in_english(error.to_string()) }
                }
                _ => failure.in_english(part.to_string()),
            }
        };
        let read = |mut query| check::query(&mut query).map(|()| Body::Read(query)).map_err(bad);
        let body = match self {
            Self::Login { user, .. } if logged_in => return Err(already_logged_in(service, &user)),
            Self::Login { user, saved, password, invitation, register } => {
                let has_token = saved.as_ref().is_some_and(|saved| !saved.token.is_empty());
                let user = match user.as_str() {
                    "" if has_token => None,
                    user => Some(check::takes(NameKind::User, user).map_err(bad)?),
                };
                return Ok((
                    Body::Write(Login::default().into()),
                    Effect::LogIn { user, saved: saved.map(Box::new), password, invitation, register },
                ));
            }
            Self::SetPassword(_) if !logged_in => return Err(log_in_first(service)),
            Self::SetPassword(new) => {
                return Ok((
                    Body::Write(SetPassword::default().into()),
                    Effect::SetPassword { new, present: None },
                ));
            }
            Self::Do(mut operation) => {
                check::operation(&mut operation, Origin::Here).map_err(bad)?;
                // Requests name files by their ids.
                operation
                    .extensions_mut()
                    .into_iter()
                    .flat_map(|it| &mut it.files)
                    .for_each(|file| file.info = None);
                Body::Write(operation)
            }
            Self::Read(query) => read(query)?,
            Self::Users => read(Users {}.into())?,
            Self::Channels => read(Channels {}.into())?,
            Self::About { channel } => read(About::of(channel.as_str()).into())?,
            Self::History { of, page, limit } => {
                let conversation = match of {
                    ConversationName::Channel(channel) => {
                        Conversation::Channel(check::refers(NameKind::Channel, &channel).map_err(bad)?)
                    }
                    ConversationName::User(with) => {
                        Conversation::With(check::refers(NameKind::User, &with).map_err(bad)?)
                    }
                };
                Body::history(conversation, page, limit)
            }
            Self::Inbox { page, limit } => Body::history(Conversation::Inbox, page, limit),
            Self::Invitation { user } => {
                let user = user.map(|user| check::takes(NameKind::User, &user)).transpose().map_err(bad)?;
                Body::Invitation { user, is_admin: false }
            }
            Self::Status => Body::Status,
            Self::Features => Body::Features,
        };
        if !logged_in && needs_user(&body) {
            return Err(log_in_first(service));
        }
        let effect = Effect::of(&body);
        Ok((body, effect))
    }
}

fn needs_user(body: &Body) -> bool {
    match body {
        Body::Write(operation) => operation.facts().requester != Requester::Anybody,
        Body::Read(query) => {
            matches!(query.facts().audience, Audience::Authenticated | Audience::AuthenticatedOrOperator)
        }
        Body::Invitation { .. } => true,
        _ => false,
    }
}

fn log_in_first(service: Service) -> Failure {
    Failure::explained(service, Reason::InvalidSession, "Entre primeiro com login.")
        .in_english("Log in first.")
}

fn already_logged_in(service: Service, user: &str) -> Failure {
    let text = format!("Esta sessão já tem um usuário; para entrar como {user}, saia antes.");
    let english = format!("This session has a user already; to log in as {user}, leave first.");
    Failure::explained(service, Reason::BadRequest, text).in_english(english)
}
