use std::sync::Arc;

use papo_client::operation::{CancelUpload, CreateChannel, Join, MarkAsRead};
use papo_client::query::{
    Activity, Directory, Limit, MarkRead, Messages, PAGE_ITEMS, People, Preferences, Query, Unread,
};
use papo_client::{self as client, Ask, ConversationName, HistoryPage, Operation, Record, Saved};
use papo_protocol::FileId;
use papo_protocol::wire::Secret;

use super::holds::HoldsQuery;
use super::markers::{Place, marker};
use super::pages::PageQuery;
use super::search::SearchQuery;
use super::team::PeopleQuery;
use super::tokens::{Identify, TokenSource};
use crate::command::{Action, ReadHistory};
use crate::language::Both;
use crate::state::{UserFile, UserState};

/// An unanswered request, and its purpose.
#[derive(Debug)]
pub(super) enum Pending {
    Login(Box<Login>),
    Identify(Identify),
    /// An operation, and the text that describes its failure.
    Do(Arc<Record>, Both),
    Create {
        channel: String,
        private: bool,
    },
    /// Create an invitation, for this name or for any.
    Invite(Option<String>),
    Enter {
        channel: String,
        /// Whether to create the channel if it does not exist.
        create: bool,
        created: bool,
    },
    /// Make a channel the current one without joining it, which a token that only reads cannot do.
    Visit(String),
    /// A query whose reply the user is shown.
    Query(Query),
    /// A query that the user did not ask for, and is told nothing of.
    Background(Query),
    /// Learn what the user's channels are called.
    Titles,
    People(PeopleQuery),
    /// Learn what rings the bell.
    Preferences,
    /// Learn whether the message with this index calls the user.
    Bell(u64),
    UnreadAtLogin,
    /// Learn what the user has marked as unread.
    Marks,
    Calls(HoldsQuery),
    /// Clear what this marker alone would leave of its message: a mark, a reminder, or a mention that an edit has added.
    MarkUpTo(MarkRead),
    /// Note that the user has read up to this index.
    Marker(Place, u64),
    /// Find the threads of a conversation that is to be marked as read.
    MarkAll {
        of: ConversationName,
        /// Whether the name may also be a user's.
        or_user: bool,
    },
    Page(Box<PageQuery>),
    Search(SearchQuery),
    History(HistoryQuery),
    SetPassword(Secret),
    /// Free an upload that no message will use.
    Discard(FileId),
}

/// A history that is read page by page, from the newest message backwards.
#[derive(Debug)]
pub(super) struct HistoryQuery {
    /// The messages read so far.
    pub(super) page: ReadHistory,
    /// The requested number of messages.
    pub(super) number: usize,
    /// Whether to try a user if there is no such channel.
    pub(super) or_user: bool,
    /// Read only messages before this index. `None` for the newest.
    pub(super) before: Option<u64>,
    /// What to do with the messages.
    pub(super) then: fn(&str, ReadHistory) -> Result<Action, String>,
}

/// A login in progress.
#[derive(Debug, Default)]
pub(super) struct Login {
    pub(super) user: String,
    pub(super) state: UserState,
    /// The file of the state, or `None` if it cannot be saved.
    pub(super) file: Option<UserFile>,
    /// Saved sessions in other clusters, to be tried if the latest one is refused.
    pub(super) others: Vec<Saved>,
    pub(super) password: Option<Secret>,
    pub(super) invitation: Option<Secret>,
    /// Whether to take the name if it is free.
    pub(super) register: bool,
    /// Where the token came from, if one is tried in place of a session.
    pub(super) token: Option<TokenSource>,
}

impl Login {
    /// Forgets the session that was tried, since its account was deleted. The next login registers the name again.
    pub(super) fn drop_session(&mut self) {
        if let Some(tried) = self.state.saved.len().checked_sub(self.others.len() + 1) {
            self.state.saved.remove(tried);
        }
    }
}

impl Pending {
    /// The request to send. Logins are sent separately.
    pub(super) fn ask(&self) -> Option<Ask> {
        Some(match self {
            Self::Login(_) | Self::Identify(_) => return None,
            Self::Do(own, _) => own.operation.clone().into(),
            Self::Create { channel, private } => {
                CreateChannel { channel: channel.as_str().into(), private: *private }.into()
            }
            Self::Invite(user) => Ask::Invitation { user: user.clone() },
            Self::Enter { channel, .. } => Join { channel: channel.as_str().into() }.into(),
            Self::Visit(channel) => Ask::read(Messages {
                channel: Some(channel.as_str().into()),
                limit: Limit::new(1),
                ..Messages::default()
            }),
            Self::Query(query) | Self::Background(query) => Ask::Read(query.clone()),
            Self::Titles => Ask::Read(Directory::default().into()),
            Self::Bell(reply) => {
                Ask::read(Activity { before: Some(reply + 1), limit: Limit::new(1), unread: false })
            }
            Self::Calls(reading) => Ask::read(reading.query()),
            Self::MarkUpTo(marker) => {
                MarkAsRead { target: marker.upto, earlier: true, ..MarkAsRead::default() }.into()
            }
            Self::UnreadAtLogin | Self::Marks | Self::MarkAll { .. } => Ask::Read(Unread {}.into()),
            Self::People(reading) => Ask::read(People::after(reading.after)),
            Self::Preferences => Ask::read(Preferences {}),
            Self::Marker(place, upto) => Ask::Read(marker(place, *upto).into()),
            Self::Page(reading) => Ask::Read(reading.query.clone().into()),
            Self::Search(searching) => Ask::read(searching.query.clone()),
            Self::History(reading) => reading.ask(),
            Self::SetPassword(new) => Ask::SetPassword(new.clone()),
            Self::Discard(file) => CancelUpload { file: *file }.into(),
        })
    }

    /// The text that describes its failure.
    pub(super) fn failed(&self) -> Both {
        match self {
            Self::Login(_) | Self::Identify(_) => Both("não deu para entrar", "you could not log in"),
            Self::Do(_, failed) => *failed,
            Self::Create { .. } => Both("o canal não foi criado", "the channel was not created"),
            Self::Enter { .. } | Self::Visit(_) => {
                Both("não deu para entrar no canal", "you could not join the channel")
            }
            Self::SetPassword(_) => Both("a senha não mudou", "the password did not change"),
            Self::Search(_) => Both("não deu para buscar", "the search failed"),
            Self::Invite(_) => Both("não há convite", "there is no invitation"),
            _ => Both("não deu", "that did not work"),
        }
    }

    /// Whether the user is told nothing of its outcome.
    pub(super) const fn is_quiet(&self) -> bool {
        matches!(
            self,
            Self::Background(_)
                | Self::Titles
                | Self::People(PeopleQuery { is_shown: false, .. })
                | Self::Preferences
                | Self::Bell(_)
                | Self::UnreadAtLogin
                | Self::Marks
                | Self::Calls(_)
                | Self::Marker(..)
                | Self::Discard(_)
        )
    }

    /// Whether its answer changes what is shown, and how.
    pub(super) const fn is_learning(&self) -> bool {
        matches!(self, Self::Titles | Self::People(PeopleQuery { is_urgent: true, .. }))
    }

    pub(super) const fn reads_holds(&self) -> bool {
        matches!(self, Self::Marks | Self::Calls(_))
    }

    pub(super) fn is_login_with_token(&self) -> bool {
        matches!(self, Self::Identify(_)) || matches!(self, Self::Login(login) if login.token.is_some())
    }

    pub(super) const fn is_entering(&self) -> bool {
        matches!(self, Self::Enter { .. } | Self::Create { .. } | Self::Visit(_))
    }

    pub(super) fn is_leaving(&self) -> bool {
        matches!(self, Self::Do(own, _) if matches!(own.operation, Operation::Leave(_) | Operation::DeleteChannel(_)))
    }

    /// Whether it frees an upload, or makes one the profile picture.
    pub(super) fn settles_upload(&self) -> bool {
        matches!(self, Self::Discard(_))
            || matches!(self, Self::Do(own, _) if matches!(own.operation, Operation::SetAvatar(_)))
    }

    pub(super) fn is_speech(&self) -> bool {
        matches!(self, Self::Do(own, _) if is_speech(own))
    }
}

/// Whether the record is a message.
pub(super) fn is_speech(own: &Record) -> bool {
    own.operation.text().is_some()
}

impl HistoryQuery {
    /// The request for the next page.
    fn ask(&self) -> Ask {
        let page = self.before.map_or(client::PageRange::Newest, client::PageRange::Before);
        let limit = (self.number - self.page.messages.len()).min(PAGE_ITEMS);
        Ask::History { of: self.page.of.clone(), page, limit }
    }

    /// Adds a page of older messages. Returns whether to request another one.
    pub(super) fn take(&mut self, page: &HistoryPage) -> bool {
        self.page.more = page.more;
        let Some(first) = page.messages.first() else { return false };
        self.before = Some(first.record.index);
        self.page.messages.splice(..0, page.messages.iter().map(|message| message.record.clone()));
        page.more && self.page.messages.len() < self.number
    }
}
