use papo_chat::operation::WithRule;
use papo_chat::{ChatState, NameResolver, channels, credentials, records};
use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, Name, NameKind, NameRef, Payload, RequestId, Salt};
use papo_protocol::operation::{CreateChannel, Login, OperationReply, Requester, SendMessage, SendToChannel};
use papo_protocol::query::{History, Query, Sync};
use papo_protocol::wire::names;
use papo_protocol::wire::publication::Publication;
use papo_protocol::wire::reply::{Answer, Failure, HistoryPage, Message, Reason, Reply, SyncPage};
use papo_protocol::wire::request::{Body, Conversation, PageRange, Request};
use papo_protocol::{
    CLUSTER_VERSION, ConversationId, ConversationName, ConversationTopic, Operation, Outcome, Record, Refusal,
};
use papo_transport::Frames;

/// 2025-11-03T21:14:07Z.
const TIME: WallTime = WallTime::from_nanos(1_762_204_447_000_000_000);

/// The state of the real chat, on one replica without a disk.
pub struct FakeChat {
    state: ChatState,
    names: NameResolver,
    /// The visible records of each conversation.
    happened: Vec<Entry>,
    /// Whether the author of the next request is authenticated.
    is_authenticated: bool,
    /// Every request that was served, in order.
    pub requests: Vec<Request>,
}

impl Default for FakeChat {
    fn default() -> Self {
        let mut chat = Self {
            state: ChatState::new(),
            names: NameResolver::default(),
            happened: Vec::new(),
            is_authenticated: true,
            requests: Vec::new(),
        };
        let session_key = b"a key of the cluster".to_vec();
        let bootstrap = Bootstrap {
            cluster: ClusterId(7),
            voters: Vec::new(),
            session_key,
            cluster_version: CLUSTER_VERSION,
        };
        chat.order(None, None, Payload::Bootstrap(bootstrap));
        chat
    }
}

impl FakeChat {
    /// The visible records of a conversation, in order.
    pub fn records(&self) -> Vec<Record> {
        self.happened.iter().filter_map(|entry| records::record(&self.state, entry)).collect()
    }

    /// All messages, in order.
    pub fn texts(&self) -> Vec<String> {
        self.records().iter().filter_map(Record::text).map(str::to_owned).collect()
    }

    pub fn add_user(&mut self, user: &str) {
        self.act(user, Login::default());
    }

    pub fn add_channel(&mut self, channel: &str) {
        self.act("", CreateChannel { private: false, channel: name(channel).into() });
    }

    /// Sends a message to a channel, and returns what to publish.
    pub fn publish(&mut self, from: &str, channel: &str, text: &str) -> Frames {
        let publish = SendToChannel::new(name(channel).into(), text.into());
        self.act(from, publish).expect("it is published")
    }

    /// Sends a private message, and returns what to publish.
    pub fn message(&mut self, from: &str, to: &str, text: &str) -> Frames {
        let message = SendMessage::new(name(to).into(), text.into());
        self.act(from, message).expect("it is published")
    }

    /// Returns the answer to a request, and what to publish.
    pub fn serve(&mut self, payload: &[u8]) -> (Vec<u8>, Option<Frames>) {
        let request = Request::decode(payload).expect("clients send what can be read");
        self.requests.push(request.clone());
        let (index, answer, published) = match &request.body {
            Body::Write(operation) => self.write(&request, operation),
            _ => (self.state.last_applied(), self.read(&request), None),
        };
        let answer = answer.map_err(|reason| Failure::new(request.service(), reason));
        (Reply { time: TIME, clock: Lamport::new(index), index, answer }.encode(), published)
    }

    fn write(
        &mut self,
        request: &Request,
        operation: &Operation,
    ) -> (u64, Result<Answer, Reason>, Option<Frames>) {
        let (facts, proven) = (operation.facts(), self.is_proven(request));
        if facts.requester == Requester::Authenticated && !proven {
            return (0, Err(Reason::InvalidSession), None);
        }
        let author = request.author.clone().unwrap_or_default();
        self.is_authenticated = proven;
        let (mut index, mut outcome, mut published) = (self.state.last_applied(), Outcome::Done, None);
        if !(facts.gives_a_session && proven) {
            let id = request.request_id.clone().map(RequestId::Client);
            (index, outcome, published) = self.order(request.author.as_ref(), id, operation.clone().into());
        }
        let answer = match outcome {
            Outcome::Done => {
                let session = credentials::sign_session(&self.state, &author, TIME, 1)
                    .filter(|_| facts.gives_a_session);
                let done = OperationReply { session, ..operation.rule().answer(&self.state, &author) };
                Ok(Answer::Done(request.service(), done))
            }
            Outcome::Refused(refusal) => Err(refusal.into()),
        };
        (index, answer, published)
    }

    fn act(&mut self, author: &str, operation: impl Into<Operation>) -> Option<Frames> {
        let author = Some(name(author)).filter(|author| !author.display.is_empty());
        let (_, outcome, published) = self.order(author.as_ref(), None, operation.into().into());
        assert_eq!(outcome, Outcome::Done);
        published
    }

    /// Returns the index of the operation, its result, and what to publish.
    fn order(
        &mut self,
        author: Option<&Name>,
        request_id: Option<RequestId>,
        payload: Payload,
    ) -> (u64, Outcome, Option<Frames>) {
        let (index, is_authenticated) = (self.state.last_applied() + 1, self.is_authenticated);
        let salt = Salt(u128::from(index).to_le_bytes());
        let (author, payload) = self.names.resolve(&self.state, index, author, payload, salt);
        let lamport = Lamport::new(index);
        let entry =
            Entry { is_authenticated, index, epoch: 1, lamport, time: TIME, author, request_id, payload };
        let applied = self.state.apply(&entry);
        self.names.prune_up_to(index);
        for erased in applied.view_update.iter().flat_map(|update| &update.erases) {
            self.happened.iter_mut().for_each(|entry| entry.erase(*erased));
        }
        let published = applied.delivery.map(|delivery| {
            self.happened.push(entry);
            let (topic, payload) = Publication::all_of(*delivery)[0].0.encode();
            vec![topic, payload]
        });
        (applied.retry_of.unwrap_or(index), applied.outcome, published)
    }

    fn read(&self, request: &Request) -> Result<Answer, Reason> {
        let me = request.author.clone().unwrap_or_default();
        match &request.body {
            Body::Read(Query::Users(_)) => {
                Ok(Answer::Users(self.state.accounts.users().map(str::to_owned).collect()))
            }
            Body::Read(Query::Channels(_)) => {
                Ok(Answer::Channels(self.state.channels.channels().map(str::to_owned).collect()))
            }
            Body::Read(Query::History(History { channel, with, after, before, limit })) => {
                let name = |name: &Option<NameRef>| name.as_ref().and_then(NameRef::name).cloned();
                let conversation =
                    name(channel).map(Conversation::Channel).or(name(with).map(Conversation::With));
                let conversation = &conversation.unwrap_or(Conversation::Inbox);
                if let Conversation::Channel(channel) = conversation
                    && channels::id_of(&self.state, NameKind::Channel, channel).is_none()
                {
                    return Err(Refusal::NoSuchChannel.into());
                }
                Ok(Answer::History(self.history(
                    &me,
                    conversation,
                    &PageRange::new(*after, *before),
                    limit.get(),
                )))
            }
            Body::Read(Query::Sync(Sync { since, limit, .. })) if self.is_proven(request) => {
                Ok(Answer::Sync(self.page(&me, *since, limit.get())))
            }
            Body::Read(Query::Sync(_)) => Err(Reason::InvalidSession),
            _ => Err(Reason::UnknownService),
        }
    }

    fn is_proven(&self, request: &Request) -> bool {
        let (Some(author), Some(session)) = (&request.author, &request.session) else { return false };
        credentials::verify_session(&self.state, session, TIME)
            .is_some_and(|session| credentials::owns(&self.state, author, &session))
    }

    fn history(&self, me: &Name, conversation: &Conversation, page: &PageRange, limit: usize) -> HistoryPage {
        let before = match page {
            PageRange::Newest => u64::MAX,
            PageRange::Before(before) => *before,
            PageRange::After(_) | PageRange::Between { .. } => panic!("the fake is read backwards only"),
        };
        let is_part = |record: &Record| match (conversation, record.conversation()) {
            (Conversation::Channel(channel), Some(ConversationName::Channel(to))) => {
                channel.key == names::key(&to)
            }
            (Conversation::With(with), Some(ConversationName::User(to))) => {
                let (from, to) = (names::key(&record.from), names::key(&to));
                (from == me.key && to == with.key) || (from == with.key && to == me.key)
            }
            _ => false,
        };
        let mut messages = self.messages(|record| record.index < before && is_part(record));
        let first = messages.len().saturating_sub(limit);
        HistoryPage { messages: messages.split_off(first), more: first > 0 }
    }

    fn page(&self, me: &Name, since: u64, limit: usize) -> SyncPage {
        let joined = channels::joined(&self.state, me).map(|(number, _)| ConversationId::Channel(number));
        let channels: Vec<ConversationTopic> =
            joined.map(|channel| channels::topic(&self.state, channel)).collect();
        let concerns = |record: &Record| match record.conversation() {
            Some(to @ ConversationName::Channel(_)) => channels.iter().any(|topic| topic.of == to),
            Some(ConversationName::User(to)) => {
                [to, record.from.clone()].iter().any(|user| names::key(user) == me.key)
            }
            None => false,
        };
        let mut messages = self.messages(|record| record.index > since && concerns(record));
        let more = messages.len() > limit;
        messages.truncate(limit);
        let upto = if more { messages[limit - 1].record.index } else { self.state.last_applied() };
        let inbox = channels::id_of(&self.state, NameKind::User, me)
            .map(|me| channels::topic(&self.state, ConversationId::User(me)));
        SyncPage { messages, more, restored: None, upto, channels, inbox }
    }

    fn messages(&self, wanted: impl Fn(&Record) -> bool) -> Vec<Message> {
        let wanted = self.records().into_iter().filter(wanted);
        wanted.map(|record| Message { record, previous: None }).collect()
    }
}

fn name(display: &str) -> Name {
    Name { display: display.to_owned(), key: names::key(display) }
}
