use std::collections::HashSet;
use std::hash::{BuildHasherDefault, DefaultHasher};

use papo_protocol::log::{Entry, NameKind, NameRef, WriteRequest};
use papo_protocol::{Delivery, Refusal, RequestKey};
use papo_replica::log::Header;
use papo_replica::{Admitted, Applied, StateMachine, Summary, WriteInfo};

use super::write::recorded_outcome;
use crate::channels::{canonical_name, put_names};
use crate::{ApplyResult, ChatState, ContentHash, NameResolver, RecordedOutcome};

/// The chat as a [`StateMachine`]: its state, and what a coordinator knows of entries that are not applied yet.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Chat {
    pub(super) state: ChatState,
    name_resolver: NameResolver,
    /// Writes in the log that are not applied yet. A retry of one of them needs no second entry.
    in_flight: HashSet<RequestKey, BuildHasherDefault<DefaultHasher>>,
}

impl Chat {
    pub(super) fn new(state: ChatState) -> Self {
        Self { state, ..Self::default() }
    }
}

impl StateMachine for Chat {
    type Entry = Entry;
    type Write = WriteRequest;
    type Refusal = Refusal;
    type ContentHash = ContentHash;
    /// Without its delivery, which is the publication.
    type Effect = ApplyResult;
    type Publication = Box<Delivery>;

    const LENDS_COPIES_SINCE: u32 = 6;

    fn apply(&mut self, entry: &Entry) -> Applied<Self> {
        let mut result = self.state.apply(entry);
        // From now on the state knows the request, and the names that it introduced.
        if let Some(key) = result.key {
            self.in_flight.remove(&key);
        }
        self.name_resolver.prune_up_to(result.index);
        Applied {
            key: result.waiting_key.map(RequestKey::bits),
            recorded: RecordedOutcome {
                index: result.retry_of.unwrap_or(result.index),
                outcome: result.outcome,
            },
            erasures: result.erasures().collect(),
            publication: result.delivery.take(),
            effect: result,
        }
    }

    #[inline]
    fn summary(&self) -> Summary<'_> {
        Summary {
            last_applied: self.state.last_applied(),
            digest: self.state.digest(),
            cluster_version: self.state.cluster.cluster_version(),
            desired_members: self.state.cluster.desired_members().as_set(),
        }
    }

    fn describe(WriteRequest { payload, lamport, .. }: &WriteRequest) -> WriteInfo {
        let (size, required_version) = (payload.approximate_size(), payload.required_version());
        WriteInfo { size, lamport: *lamport, required_version, is_ordered: payload.is_imported() }
    }

    fn admit(&self, write: &mut WriteRequest) -> Admitted<Self> {
        // Use the spelling in the log, so that the write is found again when it is applied.
        write.author = write.author.take().map(|name| canonical_name(&self.state, NameKind::User, &name));
        if let Some(operation) = write.payload.operation_mut() {
            put_names(&self.state, operation, 0);
        }
        let content_hash = self.state.content_hash(&mut write.payload);
        Admitted { key: write.key().bits(), content_hash, recorded: recorded_outcome(write, &self.state) }
    }

    fn make_entry(
        &mut self,
        Header { index, epoch, lamport, time }: Header,
        write: WriteRequest,
    ) -> Option<Entry> {
        let WriteRequest { author, authenticated_user, request_id, payload, salt, .. } = write;
        let id = match (authenticated_user, &author) {
            (None, Some(name)) => self.name_resolver.id_of(&self.state, NameKind::User, name),
            (user, _) => Some(user.unwrap_or(0)),
        };
        let key = id.map(|id| RequestKey::of_user(id, &request_id));
        let is_recorded = |key| self.state.recall_attempt(key, payload.is_imported()).is_some();
        if key.is_some_and(|key| is_recorded(key) || self.in_flight.contains(&key)) {
            return None;
        }
        let named = author.as_ref().filter(|_| authenticated_user.is_none());
        let (author, payload) = self.name_resolver.resolve(&self.state, index, named, payload, salt);
        let author = authenticated_user.map_or(author, NameRef::ById);
        self.in_flight.insert(key.unwrap_or_else(|| RequestKey::of_user(author.id(index), &request_id)));
        let (is_authenticated, request_id) = (authenticated_user.is_some(), Some(request_id));
        Some(Entry { index, epoch, lamport, time, author, is_authenticated, request_id, payload })
    }

    fn begin_epoch<'a>(&mut self, unapplied: impl Iterator<Item = &'a Entry>) {
        (self.name_resolver, self.in_flight) = Default::default();
        for entry in unapplied {
            self.name_resolver.learn(entry);
            if let Some(id) = &entry.request_id {
                self.in_flight.insert(RequestKey::of_user(entry.author.id(entry.index), id));
            }
        }
    }

    fn content_hash_of(&self, entry: &Entry) -> ContentHash {
        self.state.content_hash_of(entry)
    }

    fn may_match(one: ContentHash, other: ContentHash) -> bool {
        one.may_match(other)
    }
}
