use papo_protocol::clock::{Lamport, WallTime};
use papo_protocol::log::{
    Bootstrap, ClusterId, Entry, ErasableData, Index, Name, NameKind, Payload, RequestId, Salt, Text,
};
use papo_protocol::operation::{
    CreateChannel, DeleteAccount, Field, Join, Leave, Login, Logout, SendMessage, SendToChannel, SetPassword,
    SetSubject,
};
use papo_protocol::voters::{DiskId, ServerId, Voter};
use papo_protocol::{CLUSTER_VERSION, ConversationId, ConversationName, Operation, PasswordHash};
use proptest::prelude::*;

use crate::channels::id_of;
use crate::{ApplyResult, ChatState, NameResolver};

pub(super) const MINUTE: i64 = 60_000_000_000;
pub(super) const HOUR: i64 = 60 * MINUTE;

/// A chat and its coordinator, which writes the log and applies each entry at once.
pub(crate) struct Chat {
    pub(super) log: Vec<Entry>,
    pub(super) time: WallTime,
    pub(crate) state: ChatState,
    /// Whether authors are authenticated.
    pub(crate) is_authenticated: bool,
    names: NameResolver,
}

impl Chat {
    /// With an empty log.
    pub(super) fn new() -> Self {
        Self {
            log: Vec::new(),
            time: WallTime::from_nanos(1_762_204_447_000_000_000),
            state: ChatState::new(),
            is_authenticated: true,
            names: NameResolver::default(),
        }
    }

    /// With a log that begins with the bootstrap entry.
    pub(crate) fn founded() -> Self {
        Self::founded_with(b"a key of the cluster")
    }

    pub(super) fn founded_with(session_key: &[u8]) -> Self {
        let mut chat = Self::new();
        chat.apply("", None, bootstrap(session_key));
        chat
    }

    /// Orders a request of `author`; an empty name stands for no author.
    pub(crate) fn apply(
        &mut self,
        author: &str,
        request_id: Option<RequestId>,
        payload: impl Into<Payload>,
    ) -> ApplyResult {
        let author = (!author.is_empty()).then(|| name(author));
        self.apply_by(author.as_ref(), request_id, payload)
    }

    pub(super) fn apply_by(
        &mut self,
        author: Option<&Name>,
        request_id: Option<RequestId>,
        payload: impl Into<Payload>,
    ) -> ApplyResult {
        let index = self.log.len() as Index + 1;
        let (author, payload) = self.names.resolve(&self.state, index, author, payload.into(), salt(index));
        let lamport = Lamport::new(10 * index);
        let entry = Entry {
            is_authenticated: self.is_authenticated,
            index,
            epoch: 1,
            lamport,
            time: self.time,
            author,
            request_id,
            payload,
        };
        let applied = self.state.apply(&entry);
        self.names.prune_up_to(index);
        self.log.push(entry);
        applied
    }

    pub(super) fn wait(&mut self, nanos: i64) {
        self.time = self.time.shifted(nanos);
    }
}

/// The text of a message.
pub(super) fn text_of(operation: &mut Operation) -> Option<&mut Text> {
    operation.text()?;
    operation.fields_mut().into_iter().find_map(|field| match field {
        Field::Text(_, text) => Some(text),
        _ => None,
    })
}

/// The salt for the texts of the entry `index`.
pub(super) fn salt(index: Index) -> Salt {
    Salt(u128::from(index).to_le_bytes())
}

/// The state after `log`, and the result of each entry.
pub(super) fn replay(log: &[Entry]) -> (ChatState, Vec<ApplyResult>) {
    let mut state = ChatState::new();
    let applied = log.iter().map(|entry| state.apply(entry)).collect();
    (state, applied)
}

/// The index of the last event in the conversation.
pub(super) fn tip(state: &ChatState, of: &ConversationName) -> Index {
    let (kind, display, conversation): (_, _, fn(Index) -> ConversationId) = match of {
        ConversationName::Channel(channel) => (NameKind::Channel, channel, ConversationId::Channel),
        ConversationName::User(user) => (NameKind::User, user, ConversationId::User),
    };
    id_of(state, kind, &name(display)).map_or(0, |id| state.channels.tip(conversation(id)))
}

pub(super) fn in_channel(channel: &str) -> ConversationName {
    ConversationName::Channel(channel.to_owned())
}

pub(super) fn to_user(user: &str) -> ConversationName {
    ConversationName::User(user.to_owned())
}

pub(super) fn bootstrap(session_key: &[u8]) -> Payload {
    Payload::Bootstrap(Bootstrap {
        cluster: ClusterId(7),
        voters: (1..=3).map(founder).collect(),
        session_key: session_key.to_vec(),
        cluster_version: CLUSTER_VERSION,
    })
}

fn founder(number: u64) -> Voter {
    Voter { id: ServerId { name: format!("s{number}"), disk: DiskId(number) }, rank: number }
}

/// A name. Here, spellings of one name differ only in case.
pub(crate) fn name(display: &str) -> Name {
    Name { display: display.to_owned(), key: display.to_lowercase() }
}

pub(super) fn login() -> Operation {
    Login::default().into()
}

/// Registers a name with a password.
pub(super) fn register(hash: &str) -> Operation {
    Login { hash: Some(PasswordHash::new(hash)), grant: None }.into()
}

pub(super) fn password(hash: &str) -> Operation {
    SetPassword { hash: Some(PasswordHash::new(hash)) }.into()
}

pub(super) fn logout(all: bool, session_id: u64) -> Operation {
    Logout { all, session_id }.into()
}

pub(super) fn channel(channel: &str) -> Operation {
    CreateChannel { private: false, channel: name(channel).into() }.into()
}

pub(super) fn publish(channel: &str, message: &str) -> Operation {
    SendToChannel::new(name(channel).into(), message.into()).into()
}

pub(super) fn message(dst: &str, message: &str) -> Operation {
    SendMessage::new(name(dst).into(), message.into()).into()
}

pub(super) fn join(channel: &str) -> Operation {
    Join { channel: name(channel).into() }.into()
}

pub(super) fn leave(channel: &str) -> Operation {
    Leave { channel: name(channel).into() }.into()
}

pub(super) fn subject(channel: &str, subject: Option<&str>) -> Operation {
    SetSubject { channel: name(channel).into(), subject: subject.map(Into::into) }.into()
}

/// Deletes the author's account.
pub(super) fn forget() -> Operation {
    DeleteAccount::default().into()
}

/// The data that has been erased from all disks since then.
pub(super) fn erased(applied: &ApplyResult) -> &[ErasableData] {
    applied.view_update.as_ref().map_or(&[], |view_update| &view_update.erases)
}

pub(super) fn admit(name: &str) -> Payload {
    Payload::AddDesiredMember { name: name.to_owned() }
}

pub(super) fn dismiss(name: &str) -> Payload {
    Payload::RemoveDesiredMember { name: name.to_owned() }
}

pub(super) fn imported(operation: Operation) -> Payload {
    Payload::Imported { operation, time: WallTime::from_nanos(1_000_000_000), clock: Lamport::new(3) }
}

pub(super) fn client_id(id: &str) -> Option<RequestId> {
    Some(RequestId::Client(id.to_owned()))
}

pub(super) fn broker_id(incarnation: u64, counter: u64) -> Option<RequestId> {
    Some(RequestId::Broker { incarnation, counter })
}

pub(super) fn operator_id(id: &str) -> Option<RequestId> {
    Some(RequestId::Operator(id.to_owned()))
}

/// Any log that begins with the bootstrap entry. It has so few names, ids and texts that they often repeat,
/// and hours and days pass in it.
pub(super) fn any_log() -> impl Strategy<Value = Vec<Entry>> {
    any_log_of(any_request_id(), any_payload())
}

/// The same, but users also delete their accounts and come back.
pub(super) fn any_log_with_deleted_accounts() -> impl Strategy<Value = Vec<Entry>> {
    any_log_of(any_request_id(), prop_oneof![30 => any_payload(), 1 => Just(forget().into())])
}

/// The same, with these request ids and payloads.
pub(super) fn any_log_of(
    ids: impl Strategy<Value = Option<RequestId>>,
    payloads: impl Strategy<Value = Payload>,
) -> impl Strategy<Value = Vec<Entry>> {
    let wait = prop_oneof![
        6 => Just(0),
        2 => 0..10 * MINUTE,
        1 => 0..3 * HOUR,
        1 => 22 * HOUR..27 * HOUR,
    ];
    let step = (wait, any_user(), ids, payloads);
    proptest::collection::vec(step, 0..120).prop_map(|steps| {
        let mut chat = Chat::founded();
        for (wait, author, request_id, payload) in steps {
            chat.wait(wait);
            chat.apply(author, request_id, payload);
        }
        chat.log
    })
}

pub(super) fn any_user() -> impl Strategy<Value = &'static str> {
    prop::sample::select(vec!["ana", "Ana", "bob", "eva"])
}

fn any_request_id() -> impl Strategy<Value = Option<RequestId>> {
    prop_oneof![
        4 => prop::sample::select(vec!["1", "2", "3", "4", "5"]).prop_map(client_id),
        2 => (0..2u64, 0..3u64).prop_map(|(incarnation, counter)| broker_id(incarnation, counter)),
        2 => Just(None),
    ]
}

pub(super) fn any_payload() -> impl Strategy<Value = Payload> {
    let room = || prop::sample::select(vec!["geral", "GERAL", "ajuda"]);
    let text = || prop::sample::select(vec!["oi", "tchau"]);
    let chat = prop_oneof![
        2 => Just(login()),
        1 => text().prop_map(register),
        1 => text().prop_map(password),
        1 => (any::<bool>(), 0..3_u64).prop_map(|(all, session)| logout(all, session)),
        2 => room().prop_map(channel),
        4 => (room(), text()).prop_map(|(room, text)| publish(room, text)),
        4 => (any_user(), text()).prop_map(|(dst, text)| message(dst, text)),
        1 => room().prop_map(join),
        1 => room().prop_map(leave),
        1 => (room(), proptest::option::of(text())).prop_map(|(room, text)| subject(room, text)),
    ];
    let server = || prop::sample::select(vec!["s1", "s2", "s3", "s4", "s 5"]);
    prop_oneof![
        1 => Just(Payload::Noop),
        1 => server().prop_map(admit),
        1 => server().prop_map(dismiss),
        12 => chat.clone().prop_map(Payload::Chat),
        2 => chat.prop_map(imported),
    ]
}
