//! Reads messages as they are now, page by page.

use papo_client::ConversationName;
use papo_client::query::{Limit, MessagePage, Messages, PAGE_ITEMS};
use papo_protocol::wire::topic::key_of;

use super::messages::{conversation, keys};
use super::pending::Pending;
use super::{Chat, Controller, Notice};
use crate::command::{HistoryArguments, MOST_HISTORY, MessageAction, MessageArgument};
use crate::known::SeenMessage;

/// The number of messages shown when one is opened.
const CONTEXT: usize = 11;

/// Which messages a page shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PageKind {
    Newest,
    /// Those before the ones that were shown last.
    Older,
    Thread,
    Pinned,
    /// Those around the message with this index, or with the link that was asked for.
    Around(Option<u64>),
}

/// Why messages are read.
#[derive(Clone, Debug)]
pub(super) enum Purpose {
    Show(PageKind),
    Find(MessageArgument, MessageAction),
}

/// A read of messages. If they do not fit into one page, it continues backwards.
#[derive(Debug)]
pub(super) struct PageQuery {
    /// The request for the next page.
    pub(super) query: Messages,
    pub(super) purpose: Purpose,
    /// Whether to try a user if there is no such channel.
    pub(super) or_user: bool,
    /// The number of messages that are still wanted.
    wanted: usize,
    /// The pages read so far, as one.
    page: Option<MessagePage>,
}

impl PageQuery {
    fn new(of: &ConversationName, query: Messages, wanted: usize, purpose: Purpose) -> Self {
        let (channel, with) = keys(of);
        let query = Messages { channel, with, limit: Limit::new(wanted), ..query };
        Self { query, purpose, or_user: false, wanted, page: None }
    }

    pub(super) fn thread(of: &ConversationName, root: u64) -> Self {
        let query = Messages { thread: Some(root), ..Messages::default() };
        Self::new(of, query, MOST_HISTORY, Purpose::Show(PageKind::Thread))
    }

    pub(super) fn pinned(of: &ConversationName, or_user: bool) -> Self {
        let query = Messages { pinned: true, ..Messages::default() };
        Self { or_user, ..Self::new(of, query, MOST_HISTORY, Purpose::Show(PageKind::Pinned)) }
    }

    pub(super) fn around(of: &ConversationName, thread: Option<u64>, index: u64, purpose: Purpose) -> Self {
        let query = Messages { thread, around: Some(index), ..Messages::default() };
        Self { wanted: 0, ..Self::new(of, query, CONTEXT, purpose) }
    }

    pub(super) fn link(link: String) -> Self {
        let query = Messages { link: Some(link), limit: Limit::new(CONTEXT), ..Messages::default() };
        Self { query, purpose: Purpose::Show(PageKind::Around(None)), or_user: false, wanted: 0, page: None }
    }

    pub(super) fn find(
        of: &ConversationName,
        thread: Option<u64>,
        message: MessageArgument,
        action: MessageAction,
    ) -> Self {
        let wants_files = matches!(action, MessageAction::Download(_));
        let purpose = Purpose::Find(message, action);
        match message {
            MessageArgument::Index(index) => Self::around(of, thread, index, purpose),
            MessageArgument::LastOwn => Self::new(of, Messages::default(), PAGE_ITEMS, purpose),
            _ if wants_files => Self::new(of, Messages::default(), PAGE_ITEMS, purpose),
            // The very last ones may be deleted, and only be there for their replies.
            _ => Self::new(of, Messages::default(), CONTEXT, purpose),
        }
    }

    /// Adds a page of older messages. Returns whether to request another one.
    pub(super) fn take(&mut self, older: &MessagePage) -> bool {
        let mut page = older.clone();
        if let Some(newer) = self.page.take() {
            page.messages.extend(newer.messages);
            page.events.extend(newer.events);
            page.newer = newer.newer;
        }
        self.page = Some(page);
        self.wanted = self.wanted.saturating_sub(older.messages.len());
        self.query.before = older.first_index();
        self.query.limit = Limit::new(self.wanted);
        older.older && self.wanted > 0 && self.query.before.is_some()
    }
}

impl<C: Chat> Controller<C> {
    pub(super) fn read_page(&mut self, query: PageQuery) {
        self.request_as_user(Pending::Page(Box::new(query)));
    }

    pub(super) fn read_messages(
        &mut self,
        HistoryArguments { of, number, older }: HistoryArguments,
    ) -> Result<(), String> {
        let (of, or_user) = self.place(of, older)?;
        let before = self.shown.get(&self.key_of(&of)).copied().filter(|_| older);
        let purpose = Purpose::Show(if older { PageKind::Older } else { PageKind::Newest });
        let query = PageQuery::new(&of, Messages { before, ..Messages::default() }, number, purpose);
        self.read_page(PageQuery { or_user, ..query });
        Ok(())
    }

    /// Identifies a conversation by any spelling of its first or its present name.
    pub(super) fn key_of(&self, of: &ConversationName) -> ConversationName {
        match of {
            ConversationName::Channel(channel) => {
                let name = self.known.titles.renamed(channel).unwrap_or(channel);
                key_of(&ConversationName::Channel(name.to_owned()))
            }
            ConversationName::User(_) => key_of(of),
        }
    }

    /// Uses what was read. If a later page failed, that is the pages before it.
    pub(super) fn read_all(&mut self, query: PageQuery) -> Result<(), String> {
        let Some(page) = query.page else { return Ok(()) };
        if let Some(channel) = &page.channel {
            self.learn_title(channel, page.title.as_deref());
        }
        match query.purpose {
            Purpose::Find(message, action) => return self.found(&page, message, action),
            Purpose::Show(kind) => self.show_page(page, kind),
        }
        Ok(())
    }

    fn show_page(&mut self, page: MessagePage, kind: PageKind) {
        let Some(of) = conversation(page.channel.as_ref(), page.with.as_ref()) else { return };
        for message in page.root.iter().chain(&page.messages) {
            message.reply_to.inspect(|root| self.known.seen.refer_to(*root, &of, None));
            self.known.seen.insert(SeenMessage::present(message, &of));
        }
        let thread = page.root.as_ref().map(|root| root.index);
        if let (PageKind::Newest | PageKind::Thread, Some(last)) = (kind, page.messages.last()) {
            self.mark(&of, thread, last.index);
        }
        if let (PageKind::Newest | PageKind::Older | PageKind::Around(_), None) = (kind, thread) {
            if let Some(first) = page.first_index() {
                self.shown.insert(self.key_of(&of), first);
            }
            self.read_last = Some(of.clone());
        }
        // A message with a caption names its controls in its own text.
        let uncaptioned = page.root.iter().chain(&page.messages).filter(|it| it.caption.is_none());
        let controls: Vec<_> = uncaptioned
            .filter(|it| !it.controls.is_empty())
            .map(|it| Notice::Controls(it.index, it.controls.clone()))
            .collect();
        self.notices.push(Notice::Page { of, page: Box::new(page), kind });
        self.notices.extend(controls);
    }
}
