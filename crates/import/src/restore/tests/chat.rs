//! A chat in memory, with the real rules and the real encoding, and what its people can observe.

use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};
use std::sync::Mutex;
use std::sync::atomic::{AtomicI64, Ordering};
use std::time::Duration;

use papo_chat::query::{Asker, Plan, WithQueryRule};
use papo_chat::{Supplements, ViewUpdate, accounts, channels, descriptions};
use papo_fuzz::chat::{CHANNELS, USERS};
use papo_fuzz::samples::{self, name};
use papo_protocol::clock::Lamport;
use papo_protocol::log::{Index, Name, NameKind, RequestId};
use papo_protocol::operation::{OperationReply, Requester, UploadChunk};
use papo_protocol::query::{Download, FilePart, Query, QueryReply};
use papo_protocol::wire::reply::{Answer, Failure as Refused, Reason, Reply, Status};
use papo_protocol::wire::request::{Body, Request};
use papo_protocol::{CHUNK_BYTES, CLUSTER_VERSION, FileId, Media, Operation, Record, Refusal, Timeline};
use papo_service::Failure;
use serde_json::{Value, json};

use crate::chat::Chat;

type Meanwhile = fn(&mut MemoryChat);

#[derive(Clone)]
pub(super) struct MemoryChat {
    chat: papo_fuzz::MemoryChat,
    /// Later requests take effect, but their answers are lost.
    pub(super) answers_left: usize,
    /// The next export has a first page of this many records, after which this happens.
    pub(super) during_export: Option<(usize, Meanwhile)>,
    /// This happens after so many reads of files.
    pub(super) during_downloads: Option<(usize, Meanwhile)>,
    /// After so many records another import brings this whole stream, and its request ids are forgotten.
    pub(super) during_import: Option<(usize, Vec<u8>)>,
    /// The last chunks of these files get these refusals.
    pub(super) unreadable: BTreeMap<FileId, Refusal>,
    /// The request ids before this index are forgotten early.
    remembered_from: Index,
}

impl Deref for MemoryChat {
    type Target = papo_fuzz::MemoryChat;

    fn deref(&self) -> &Self::Target {
        &self.chat
    }
}

impl DerefMut for MemoryChat {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.chat
    }
}

impl MemoryChat {
    pub(super) fn new() -> Self {
        Self::of_version(CLUSTER_VERSION)
    }

    pub(super) fn of_version(cluster_version: u32) -> Self {
        // No two chats write an entry at the same time.
        static CHATS: AtomicI64 = AtomicI64::new(0);
        let time = samples::TIME.shifted(CHATS.fetch_add(1000, Ordering::Relaxed));
        Self {
            chat: papo_fuzz::MemoryChat::of_version(cluster_version, time),
            answers_left: usize::MAX,
            during_export: None,
            during_downloads: None,
            during_import: None,
            unreadable: BTreeMap::new(),
            remembered_from: 0,
        }
    }

    /// Lets days pass, so that no request id is remembered.
    pub(super) fn forget_requests(&mut self) {
        (self.chat.time, self.answers_left) = (self.time.plus(Duration::from_hours(72)), usize::MAX);
    }

    /// The indices of the messages that are not of deleted channels, in the order in which they were first written.
    pub(super) fn messages(&self) -> Vec<Index> {
        let is_kept =
            |record: &Record| self.state.exported(&self.tables.log[record.index as usize - 1]).is_some();
        let mut messages: Vec<_> =
            self.records().filter(|record| record.operation.text().is_some()).filter(is_kept).collect();
        messages.sort_by_key(|record| record.clock);
        messages.iter().map(|record| record.index).collect()
    }

    pub(super) fn store(&mut self, user: &str, file: FileId, offset: u64, bytes: &[u8]) {
        let mut operation = UploadChunk::new(file, offset, bytes, false).into();
        call_it_a_picture(&mut operation);
        self.write(user, true, operation).expect("it is stored");
    }

    fn read_file(&self, user: Option<Index>, query: &Query) -> Result<QueryReply, Refusal> {
        let asker =
            Asker { chat: &self.state, live: &mut self.live.clone(), now: self.now, time: self.time, user };
        Ok(match query.rule().plan(asker)? {
            Plan::Reply(reply) => reply,
            Plan::Chunk(at) => {
                let bytes = self.tables.log[at.entry as usize - 1].bytes().ok_or(Refusal::FileLost)?;
                if let Some(refusal) = self.unreadable.get(&at.file).filter(|_| bytes.len() < CHUNK_BYTES) {
                    return Err(*refusal);
                }
                let data = bytes[at.skip..].to_vec();
                QueryReply::Download(Box::new(FilePart { data }))
            }
            plan => panic!("{plan:?} is not about a file"),
        })
    }

    /// Each file that was sent or is a picture: its id, name and bytes, and who may read it.
    pub(super) fn files(&self) -> Vec<String> {
        let messages = self.messages().into_iter().filter_map(|index| self.record(index));
        let sent = messages.flat_map(|record| record.files().cloned().collect::<Vec<_>>());
        let pictures = USERS.into_iter().filter_map(|user| self.state.files.avatar(self.user(user)?));
        let emoji = self.records().filter_map(|record| match record.operation {
            Operation::AddEmoji(emoji) => Some(emoji.file),
            _ => None,
        });
        let describe = |file| {
            let read = |user, offset, backup| self.read_file(user, &Download { file, offset, backup }.into());
            let mut bytes = Vec::new();
            while let Ok(QueryReply::Download(part)) = read(None, bytes.len() as u64, true)
                && !part.data.is_empty()
            {
                bytes.extend(part.data);
            }
            let readers = USERS.map(|user| read(self.user(user), u64::MAX, false).is_ok());
            let name = self.state.files.file_info(file).map(|info| info.name);
            format!("{file} {name:?} {} {readers:?}", blake3::hash(&bytes))
        };
        sent.flat_map(|file| [Some(file.id), file.thumbnail])
            .flatten()
            .chain(pictures)
            .chain(emoji)
            .chain(self.state.files.team_picture())
            .map(describe)
            .collect()
    }

    pub(super) fn has_private_data(&self, user: &str) -> bool {
        let Some(id) = channels::id_of(&self.state, NameKind::User, &name(user)) else { return false };
        !self.timeline(Timeline::Inbox(id)).is_empty()
            || channels::joined(&self.state, &name(user))
                .any(|(channel, _)| !self.state.channels.may_read(None, channel))
    }

    /// Records are known by their clocks, since indices differ between logs.
    fn clock(&self, index: Index) -> u64 {
        self.tables.log[index as usize - 1].first_written().1.get()
    }

    fn timeline(&self, timeline: Timeline) -> Vec<String> {
        let shown = |update: &ViewUpdate| {
            let Record { from, mut operation, time, clock, .. } = self.record(update.index)?;
            operation
                .handler_mut()
                .references_mut()
                .into_iter()
                .for_each(|index| *index = self.clock(*index));
            Some(format!(
                "{} {clock:?} {from} {}",
                papo_protocol::wire::timestamp::format(time),
                json!(operation)
            ))
        };
        self.accepted.iter().filter(|update| update.timelines.contains(&timeline)).filter_map(shown).collect()
    }

    /// Replaces indices by clocks, and removes what belongs to one log.
    fn portable(&self, value: &mut Value) {
        match value {
            Value::Array(items) => items.iter_mut().for_each(|item| self.portable(item)),
            Value::Object(keys) => {
                // A marker moves back to a message, which the counts do not notice.
                keys.retain(|key, _| key != "request_id" && key != "upto");
                // A name that was used before its first login may have its id from a record of a deleted channel.
                if keys.contains_key("team") {
                    keys.remove("users");
                }
                // These depend on when it is asked.
                keys.retain(|key, _| key != "off_hours" && key != "hours_change_at");
                // A restore returns every scheduled message to its author.
                keys.remove("refused");
                for partner in
                    keys.values_mut().filter(|it| it.as_str().and_then(Name::id_in_handle).is_some())
                {
                    *partner = Name::DELETED_USER.into();
                }
                let is_section = keys.keys().eq(["id", "name"]);
                for (key, value) in keys {
                    let indices = "index joined reply_to thread last found at first marked section closed all reminders chosen_threads targets declined former former_handles";
                    if !(indices.split(' ').any(|it| it == key) || is_section) {
                        self.portable(value);
                        continue;
                    }
                    let values = if let Value::Array(items) = value {
                        &mut items[..]
                    } else {
                        std::slice::from_mut(value)
                    };
                    for value in values {
                        if let Some(index) = value.as_u64().filter(|index| *index > 0) {
                            *value = self.clock(index).into();
                        }
                    }
                }
            }
            _ => {}
        }
    }

    /// The replies to the queries with which a client shows the chat to that user.
    fn queries(&self, user: &str) -> Vec<String> {
        let mut reader = self.chat.clone();
        let mut seen = Vec::new();
        let mut ask = |service, keys: Value| {
            let reply = reader.ask(user, service, keys.clone());
            let mut shown = json!([keys, reply.as_ref().map_err(|refusal| refusal.as_str())]);
            self.portable(&mut shown);
            seen.push(format!("{user} asks {service}: {shown}"));
            reply.unwrap_or_default()
        };
        for service in [
            "directory",
            "unread",
            "people",
            "invitations",
            "full_preferences",
            "tokens",
            "activity",
            "threads",
            "saved",
            "sidebar",
            "accounts",
            "second_factor",
            "custom_emoji",
            "commands",
            "apps",
            "read_tokens",
            "handles",
            "scheduled",
            "own_mail",
            "user_groups",
        ] {
            ask(service, json!({}));
        }
        ask("message_controls", json!({"targets": self.messages()}));
        ask("previews", json!({"targets": self.messages()}));
        ask("ids", json!({"channels": CHANNELS}));
        let channels = self.state.channels.channels().chain(CHANNELS).map(|channel| ("channel", channel));
        for (key, place) in channels.chain(USERS.map(|other| ("with", other))) {
            ask("tokens", json!({key: place}));
            if key == "channel" {
                ask("ties", json!({key: place}));
                ask("group_members", json!({key: place}));
            }
            ask("messages", json!({key: place, "pinned": true}));
            let page = ask("messages", json!({key: place, "limit": 200}));
            for root in page["messages"].as_array().into_iter().flatten().filter(|it| it["replies"] != 0) {
                ask("messages", json!({key: place, "thread": root["index"]}));
            }
        }
        for record in self.messages().into_iter().filter_map(|index| self.record(index)) {
            ask("messages", json!({"link": record.link(), "limit": 1}));
        }
        seen
    }

    /// Everything that each person sees, and the outcome of everything that they may try.
    pub(super) fn observe(&self) -> Vec<String> {
        let state = &self.state;
        let mut seen = vec![format!("users: {:?}", state.accounts.users().collect::<Vec<_>>())];
        seen.extend(self.files());
        for channel in state.channels.channels() {
            let id = channels::id_of(
                state,
                NameKind::Channel,
                &papo_protocol::wire::names::refer(channel).expect("a name"),
            );
            seen.extend(self.timeline(Timeline::Channel(id.expect("it is listed"))));
        }
        for user in USERS.into_iter().filter(|user| state.accounts.user(&name(user)).is_some()) {
            seen.extend(self.queries(user));
            let who = name(user);
            let password = accounts::password(state, &who).map(|password| &password.hash);
            let subscriptions = state.credentials.subscriptions(self.user(user).expect("it is listed"));
            seen.extend(
                subscriptions
                    .map(|it| format!("{user}: {:?}", (it.id, it.endpoint, it.auth, it.signing_key))),
            );
            seen.push(format!("{user}: admin {}, {password:?}", accounts::is_admin(state, &who)));
            seen.extend(CHANNELS.map(|channel| {
                format!("{user}: {:?}", descriptions::channel_info(state, Some(&who), &name(channel)))
            }));
            seen.extend(self.timeline(Timeline::Inbox(
                channels::id_of(state, NameKind::User, &who).expect("it is listed"),
            )));
        }
        for (label, operation) in self.possible_operations() {
            for user in USERS.into_iter().filter(|user| state.accounts.user(&name(user)).is_some()) {
                let outcome = self.would(user, operation.clone());
                seen.push(format!("{user} tries {label}: {outcome:?}"));
            }
        }
        seen
    }

    /// All but logins: sessions are not restored, so who gets a name without a password differs.
    fn possible_operations(&self) -> BTreeMap<String, Operation> {
        let mut all = BTreeMap::new();
        let messages = self.messages();
        for service in Operation::WIRE_NAMES.iter().filter(|service| **service != "login") {
            let mut operation = sample(service, "geral", "ana");
            // These need the rights of `publish`, `edit` and `delete`, and trying each on every message is slow.
            let repeats_a_right = [
                "schedule",
                "add_preview",
                "remove_preview",
                "thread_title",
                "thread_context",
                "notify_anyway",
            ]
            .contains(service);
            if repeats_a_right || operation.facts().requester == Requester::Servidor {
                continue;
            }
            if operation.handler().target_entry().is_some() {
                for (number, message) in messages.iter().enumerate() {
                    operation.handler_mut().references_mut().into_iter().for_each(|index| *index = *message);
                    all.insert(format!("{service} of message {number}"), operation.clone());
                }
                continue;
            }
            for (channel, user) in CHANNELS.iter().flat_map(|channel| USERS.map(|user| (channel, user))) {
                // It also accepts a name that only refused entries have, which no backup holds.
                if *service == "delete_messages" && self.state.accounts.user(&name(user)).is_none() {
                    continue;
                }
                let operation = sample(service, channel, user);
                all.insert(json!(operation).to_string(), operation);
            }
        }
        all
    }

    fn answer(&mut self, request: &Request) -> Reply {
        let mut request = Request::decode(&request.encode()).expect("it is a request");
        request.body.operation_mut().into_iter().for_each(call_it_a_picture);
        match self.during_import.take_if(|_| request.known.is_some()) {
            Some((0, bytes)) => {
                super::import(self, &super::stream(bytes)).expect("the other import succeeds");
                self.forget_requests();
                self.remembered_from = self.state.last_applied() + 1;
            }
            Some((records, bytes)) => self.during_import = Some((records - 1, bytes)),
            None => {}
        }
        let (service, mut index) = (request.service(), self.state.last_applied());
        if request.known.is_some_and(|known| known + 1 < self.remembered_from) {
            let answer = Err(Refused::new(service, Reason::Behind));
            return Reply { time: self.time, clock: Lamport::new(index), index, answer };
        }
        let answer = match request.body {
            Body::Status => Ok(Answer::Status(Box::new(Status {
                cluster_version: self.state.cluster.cluster_version(),
                ..Status::default()
            }))),
            Body::Read(Query::SaveMarkersNow(_)) => {
                self.save_markers();
                Ok(QueryReply::SaveMarkersNow(Box::default()).into())
            }
            Body::Read(query) => {
                match self.during_downloads.take() {
                    Some((0, meanwhile)) => meanwhile(self),
                    later => self.during_downloads = later.map(|(reads, meanwhile)| (reads - 1, meanwhile)),
                }
                self.read_file(None, &query).map(Answer::from)
            }
            Body::Export { after, limit } => {
                let (limit, meanwhile) = self.during_export.take().unwrap_or((limit, |_| {}));
                let page = self.accepted.iter().map(|update| update.index).filter(|index| *index > after);
                let page: Vec<Index> = page.take(limit).collect();
                let entries: Vec<_> = page.iter().filter_map(|index| self.tables.present(*index)).collect();
                let (more, upto) = (page.len() == limit, page.last().copied().unwrap_or(index));
                let found = Supplements::read(&self.tables, &entries);
                let page = papo_chat::export_page(&self.state, &entries, &found, more, upto);
                meanwhile(self);
                Ok(Answer::Export(page))
            }
            body => self
                .append(
                    request.author.as_ref(),
                    false,
                    request.request_id.map(RequestId::Client),
                    body.payload().expect("a write"),
                )
                .map(|written| {
                    index = written;
                    Answer::Done(service, OperationReply::default())
                }),
        };
        let answer = answer.map_err(|refusal| Refused::new(service, refusal.into()));
        Reply::decode(&Reply { time: self.time, clock: Lamport::new(index), index, answer }.encode())
            .expect("it is a reply")
    }
}

/// A servidor would look at the bytes.
fn call_it_a_picture(operation: &mut Operation) {
    if let Operation::UploadChunk(chunk) = operation {
        chunk.media = Some(Media { media_type: "image/gif".to_owned(), pixels: None });
    }
}

impl Chat for MemoryChat {
    fn has_keys(&self) -> bool {
        true
    }

    fn in_flight(&self) -> usize {
        4
    }

    /// Some series end early, and of some the reply is lost.
    fn series(&mut self, requests: &[Request]) -> Result<Vec<Index>, Failure> {
        let (luck, mut indices) = (self.state.last_applied() % 5, Vec::new());
        for request in requests.iter().take(if luck == 0 { 2 } else { usize::MAX }) {
            let reply = self.answer(request);
            self.answers_left = self.answers_left.saturating_sub(1);
            match reply.answer {
                Ok(_) => indices.push(reply.index),
                Err(refused) if refused.reason == Reason::Behind => break,
                Err(_) => indices.push(0),
            }
        }
        Ok(if luck == 1 || self.answers_left == 0 { Vec::new() } else { indices })
    }

    /// Requests that are sent together take effect in the opposite order.
    fn replies(&mut self, requests: Vec<Request>) -> Vec<Result<Reply, Failure>> {
        let mut replies = Vec::new();
        for request in requests.iter().rev() {
            let reply = self.answer(request);
            self.answers_left = self.answers_left.saturating_sub(1);
            replies
                .insert(0, if self.answers_left > 0 { Ok(reply) } else { Err(Failure::failed("no answer")) });
        }
        replies
    }
}

/// Making a sample is slow, and each observation needs a thousand, so they are kept.
fn sample(service: &'static str, channel: &'static str, user: &'static str) -> Operation {
    static SAMPLES: Mutex<BTreeMap<[&str; 3], Operation>> = Mutex::new(BTreeMap::new());
    let mut kept = SAMPLES.lock().expect("making a sample does not panic");
    let make = || samples::operation(service, channel, user, "oi");
    kept.entry([service, channel, user]).or_insert_with(make).clone()
}
