//! The real rules of the chat, with its views in memory.

use std::sync::Arc;

use papo_chat::operation::WithRule;
use papo_chat::query::{Asker, Plan, QueryRule};
use papo_chat::views::Tables;
use papo_chat::{ChatState, Live, NameResolver, channels, records};
use papo_client::operation::{CreateChannel, Login};
use papo_client::query::{MessagePage, Messages, QueryReply};
use papo_client::{Operation, Record};
use papo_fuzz::MemoryTables;
use papo_protocol::CLUSTER_VERSION;
use papo_protocol::clock::{Instant, Lamport, WallTime};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, Index, Name, NameKind, Payload, Salt};
use papo_protocol::query::QueryHandler;

pub(super) const USERS: [&str; 3] = ["ana", "bia", "eva"];

pub(super) struct Chat {
    state: ChatState,
    names: NameResolver,
    tables: MemoryTables,
}

pub(super) fn name(text: &str) -> Name {
    papo_protocol::wire::names::refer(text).expect("it is a name")
}

impl Chat {
    /// A chat with all users, and the channels `geral` and `obras`, which Ana owns.
    pub(super) fn new() -> Self {
        let mut chat =
            Self { state: ChatState::new(), names: NameResolver::default(), tables: MemoryTables::default() };
        let bootstrap = Bootstrap {
            cluster: ClusterId(7),
            voters: Vec::new(),
            session_key: b"a key of the cluster".to_vec(),
            cluster_version: CLUSTER_VERSION,
        };
        chat.append(None, Payload::Bootstrap(bootstrap));
        for user in USERS {
            chat.write(user, Login::default());
        }
        for channel in ["geral", "obras"] {
            chat.write("ana", CreateChannel { channel: name(channel).into(), private: false });
        }
        chat
    }

    /// Returns the record that is published, if the operation is accepted.
    pub(super) fn write(&mut self, user: &str, operation: impl Into<Operation>) -> Option<Arc<Record>> {
        let (user, mut operation) = (name(user), operation.into());
        if let Some(target) = operation.handler().target_entry() {
            let target = records::target(&self.state, &self.tables.entry(target)?)?;
            operation.rule_mut().authorize(&self.state, &user, &target).ok()?;
        }
        self.append(Some(&user), operation.into())
    }

    fn append(&mut self, author: Option<&Name>, payload: Payload) -> Option<Arc<Record>> {
        let index = self.state.last_applied() + 1;
        let salt = Salt(u128::from(index).to_le_bytes());
        let (author, payload) = self.names.resolve(&self.state, index, author, payload, salt);
        let (lamport, time) = (Lamport::new(index), WallTime::from_nanos(1_000_000_000 * index as i64));
        let entry = Entry {
            index,
            epoch: 1,
            lamport,
            time,
            author,
            is_authenticated: true,
            request_id: None,
            payload,
        };
        let applied = self.state.apply(&entry);
        self.names.prune_up_to(index);
        self.tables.push(entry, &applied);
        applied.delivery.map(|delivery| Arc::new(delivery.record))
    }

    /// A record as a client gets it that missed it: its text may be erased by now, or be that of a later edit.
    pub(super) fn missed(&self, index: Index, with_present_text: bool) -> Arc<Record> {
        let entry = if with_present_text { self.tables.present(index) } else { self.tables.entry(index) };
        Arc::new(entry.and_then(|entry| records::record(&self.state, &entry)).expect("it was published"))
    }

    /// Answers Ana's query. Returns the page, and the index that it reflects.
    pub(super) fn fetch(&self, query: &Messages) -> (Index, MessagePage) {
        let mut query = query.clone();
        for (_, typed) in query.names_mut() {
            *typed = name(typed.display()).into();
        }
        let user = channels::id_of(&self.state, NameKind::User, &name("ana"));
        let asker = Asker {
            chat: &self.state,
            live: &mut Live::default(),
            now: Instant::ZERO,
            time: self.state.time(),
            user,
        };
        let Ok(Plan::Read(read)) = query.plan(asker) else { panic!("{query:?} does not read the views") };
        match read.run(&self.tables).run(&self.state, &|_| {}) {
            Ok(QueryReply::Messages(page)) => (self.state.last_applied(), *page),
            other => panic!("{query:?} is answered with {other:?}"),
        }
    }
}
