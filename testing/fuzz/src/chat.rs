//! A chat in memory: the real rules, views and queries, without a replica or a disk.

use std::collections::BTreeSet;
use std::time::Duration;

use papo_chat::operation::WithRule;
use papo_chat::query::{Asker, Plan, WithQueryRule};
use papo_chat::search::NoIndex;
use papo_chat::views::{List, Rows, Tables, was_accepted};
use papo_chat::{
    ChatState, Invitation, Live, NameResolver, Sweeper, ViewUpdate, accounts, attention, channels,
    descriptions, files, invitations, preferences, records, schedule,
};
use papo_protocol::clock::{Instant, Lamport, WallTime, timestamp};
use papo_protocol::log::{Bootstrap, ClusterId, Entry, Index, Name, NameKind, Payload, RequestId, Salt};
use papo_protocol::operation::{
    ConversationRef, Field, Login, NoteFileText, Requester, StartUpload, UploadChunk,
};
use papo_protocol::query::{FilePart, Query, QueryReply};
use papo_protocol::{
    CHUNK_BYTES, CLUSTER_VERSION, ClockReading, FileId, Media, Operation, Outcome, PasswordHash, Record,
    Refusal, Timeline, TokenDigest,
};
use serde_json::{Value, json};

use crate::samples::name;
use crate::{Marks, MemoryTables};

/// The people of [`MemoryChat::act`].
pub const USERS: [&str; 5] = ["ana", "bia", "caio", "dora", "eva"];
/// The names that [`MemoryChat::act`] gives to channels.
pub const CHANNELS: [&str; 4] = ["geral", "cofre", "obras", "sala"];

/// The names that [`MemoryChat::act`] gives to bots, hooks and tokens.
const BOTS: [&str; 2] = ["robo", "alertas"];
/// These are not drawn, because no user can write them, or only a coordinator carries them out.
const WITHOUT_AUTHOR: [&str; 11] = [
    "accept_clock",
    "call_answer",
    "delete_creations",
    "export_note",
    "file_text",
    "hook_key",
    "make_public",
    "past_act",
    "past_calls",
    "record_archive",
    "retire_archive",
];

/// A founded chat that applies each write at once. Its methods panic if they are given keys that no client could send.
#[derive(Clone, Debug)]
pub struct MemoryChat {
    /// The state after the last entry.
    pub state: ChatState,
    /// The log and its views.
    pub tables: MemoryTables,
    /// What each accepted entry did to the views.
    pub accepted: Vec<ViewUpdate>,
    /// What must be unread.
    pub marks: Marks,
    /// The state outside the log.
    pub live: Live,
    /// The time of the next entry.
    pub time: WallTime,
    /// The monotonic time of the next query.
    pub now: Instant,
    /// The channels whose handles [`MemoryChat::act`] has mentioned.
    pub called_channels: BTreeSet<Index>,
}

impl MemoryChat {
    /// Founds a chat of the newest cluster version.
    pub fn new(time: WallTime) -> Self {
        Self::of_version(CLUSTER_VERSION, time)
    }

    /// Founds a chat of that cluster version.
    pub fn of_version(cluster_version: u32, time: WallTime) -> Self {
        let (state, tables, accepted, marks, live, called_channels) = Default::default();
        let mut chat =
            Self { state, tables, accepted, marks, live, time, now: Instant::ZERO, called_channels };
        // The ids of files depend on it, and a restored chat must not give those of its original.
        let cluster = ClusterId(time.as_nanos().cast_unsigned());
        let bootstrap = Bootstrap { cluster, voters: Vec::new(), session_key: vec![1], cluster_version };
        chat.append(None, false, None, Payload::Bootstrap(bootstrap)).expect("it is founded");
        chat
    }

    /// The entry that a coordinator would append next.
    pub fn entry(
        &self,
        author: Option<&Name>,
        is_authenticated: bool,
        request_id: Option<RequestId>,
        payload: Payload,
    ) -> Entry {
        let index = self.state.last_applied() + 1;
        let (author, payload) =
            NameResolver::default().resolve(&self.state, index, author, payload, self.salt());
        let lamport = Lamport::new(index);
        Entry { index, epoch: 1, lamport, time: self.time, author, is_authenticated, request_id, payload }
    }

    fn salt(&self) -> Salt {
        // A restored chat must not draw what its original did.
        let time = u128::from(self.time.as_nanos().cast_unsigned());
        Salt((time << 64 | u128::from(self.state.last_applied() + 1)).to_le_bytes())
    }

    /// Appends and applies an entry. Returns the index at which the request took effect, or its refusal.
    pub fn append(
        &mut self,
        author: Option<&Name>,
        is_authenticated: bool,
        request_id: Option<RequestId>,
        payload: Payload,
    ) -> Result<Index, Refusal> {
        let entry = self.entry(author, is_authenticated, request_id, payload);
        let result = self.state.apply(&entry);
        result.view_update.iter().for_each(|update| self.marks.accepted(&self.state, &entry, update));
        self.tables.push(entry, &result);
        self.accepted.extend(result.view_update);
        match result.outcome {
            Outcome::Done => Ok(result.retry_of.unwrap_or(result.index)),
            Outcome::Refused(refusal) => Err(refusal),
        }
    }

    /// Does what a servidor does before it submits a write, except that the caller says who is mentioned.
    pub fn authorize(&self, author: &str, mut operation: Operation) -> Result<Payload, Refusal> {
        if let Operation::RenameChannel(rename) = &mut operation {
            rename.name = rename.title.as_str().map(Into::into);
        }
        for (_, named) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
            *named = name(named.display()).into();
        }
        let is_view = matches!(&operation, Operation::Interact(request) if request.view.is_some());
        let rule = operation.rule_mut();
        if let Some(target) = rule.entry_to_authorize(&self.state) {
            let entry =
                self.tables.entry(target).filter(|entry| is_view || was_accepted(&self.tables, entry));
            let record =
                entry.and_then(|entry| records::target(&self.state, &entry)).ok_or(Refusal::NoSuchMessage)?;
            rule.authorize(&self.state, &name(author), &record)?;
            rule.check_limits(&self.tables, self.user(author).unwrap_or(0))?;
        }
        rule.use_random(self.salt());
        rule.use_state(&self.state);
        rule.use_author(&self.state, self.user(author).unwrap_or(0));
        if let Some((prefix, digest)) = rule.token_mut() {
            *digest =
                TokenDigest::of(&format!("{prefix}{}.{}", self.time.as_nanos(), self.state.last_applied()));
        }
        if let Some(extensions) = operation.extensions_mut() {
            extensions.bot = channels::id_of(&self.state, NameKind::User, &name(author))
                .is_some_and(|user| self.state.accounts.is_bot(user));
        }
        Ok(operation.into())
    }

    /// Authorizes and appends an operation.
    pub fn write(&mut self, author: &str, has_session: bool, operation: Operation) -> Result<Index, Refusal> {
        let is_authenticated = has_session && self.state.accounts.has_account(&name(author));
        self.append(Some(&name(author)), is_authenticated, None, self.authorize(author, operation)?)
    }

    /// The outcome that an operation would have.
    pub fn would(&self, author: &str, operation: Operation) -> Result<(), Refusal> {
        let entry = self.entry(Some(&name(author)), true, None, self.authorize(author, operation)?);
        match self.state.clone().apply(&entry).outcome {
            Outcome::Done => Ok(()),
            Outcome::Refused(refusal) => Err(refusal),
        }
    }

    /// Writes the operation with these keys, with a session.
    pub fn tries(&mut self, author: &str, service: &str, keys: Value) -> Result<Index, Refusal> {
        self.write(author, true, Operation::read(service, keys).expect("its keys").expect("an operation"))
    }

    /// The same for an operation that must take effect.
    #[track_caller]
    pub fn must(&mut self, author: &str, service: &str, keys: Value) -> Index {
        self.tries(author, service, keys).expect(service)
    }

    /// Logs the user in with an invitation for the name, and a new password.
    pub fn invite(&mut self, user: &str, is_admin: bool) {
        let (id, until) = (self.state.last_applied(), self.time.plus(Duration::from_secs(60)));
        let invitation = invitations::sign_invitation(
            &self.state,
            &Invitation { id, until, is_admin, user: Some(user.to_owned()) },
        );
        let grant = invitations::invitation_grant(
            &self.state,
            &invitation.expect("it is founded"),
            &name(user),
            self.time,
        );
        let hash = Some(PasswordHash::new(&format!("$argon2id${id}")));
        self.write(user, false, Login { hash, grant }.into()).expect("an invitation opens every name");
    }

    /// Asks a query that has a reply of its own, and returns the keys of that.
    pub fn ask(&mut self, user: &str, service: &str, keys: Value) -> Result<Value, Refusal> {
        self.ask_of(None, user, service, keys)
    }

    /// The same with other tables in place of its own, such as ones that count what is read.
    pub fn ask_of(
        &mut self,
        tables: Option<&dyn Tables>,
        user: &str,
        service: &str,
        keys: Value,
    ) -> Result<Value, Refusal> {
        let mut query = Query::read(service, keys).expect("its keys").expect("a query");
        for (_, named) in query.handler_mut().names_mut() {
            *named = name(named.display()).into();
        }
        let (user, tables) = (self.user(user), tables.unwrap_or(&self.tables));
        let reply: QueryReply = match query.rule().plan(Asker {
            chat: &self.state,
            live: &mut self.live,
            now: self.now,
            time: self.time,
            user,
        })? {
            Plan::Reply(reply) | Plan::AfterMarkers(reply) => reply,
            Plan::Read(read) => read.run(tables).run(&self.state, &|_| {})?,
            Plan::Search(read) => read.run(tables, &NoIndex).run(&self.state, &|_| {})?,
            Plan::Chunk(at) => {
                let entry = self.tables.entry(at.entry).expect("it is applied");
                let data = entry.bytes().expect("it is not erased")[at.skip..].to_vec();
                QueryReply::Download(Box::new(FilePart { data }))
            }
            plan => panic!("{plan:?} is answered with records"),
        };
        Ok(json!(reply))
    }

    /// Logs the read markers, as a coordinator does from time to time.
    pub fn save_markers(&mut self) {
        for batch in self.live.markers.save(&self.state) {
            let id = RequestId::Operator(format!("{:016x}", self.state.last_applied()));
            self.append(None, false, Some(id), Operation::from(batch).into())
                .expect("markers are never refused");
        }
        self.live.markers.saved();
    }

    /// Logs that the wall clock is that far ahead of the timestamps.
    pub fn read_clock(&mut self, offset: i64) {
        self.append(None, false, None, Payload::Clock(ClockReading::new(offset, 0))).expect("it is logged");
    }

    /// Lets the timestamps jump ahead, and logs that.
    pub fn jump(&mut self, nanos: i64) {
        self.time = self.time.shifted(nanos);
        self.append(None, false, None, Payload::Clock(ClockReading::new(0, nanos))).expect("it is logged");
    }

    /// Sends the first scheduled message that is due, as a coordinator would. Returns its index.
    pub fn send_due_message(&mut self) -> Index {
        let due =
            schedule::due_messages(&self.state, self.time).expect("one is due").run(&self.tables).remove(0);
        let message = due.message(&self.state).expect("it waits");
        let (id, payload) = due.attempt(&self.state, message, self.salt());
        let author = self.state.accounts.account_name(due.author());
        self.append(Some(&author), true, Some(id), payload).expect("it is sent")
    }

    /// Logs writes of a servidor.
    pub fn log_all(&mut self, writes: Vec<Operation>) {
        for write in writes {
            self.append(None, false, None, write.into()).expect("it is never refused");
        }
    }

    /// Erases the statuses that have ended, as a coordinator does.
    pub fn end_statuses(&mut self) {
        self.log_all(preferences::ended_statuses(&self.state, self.time).map(Operation::from).collect());
    }

    /// Logs the reminders that are due, as a coordinator does.
    pub fn remind(&mut self) {
        for (user, remind) in attention::due_reminders(&self.state, self.time).collect::<Vec<_>>() {
            self.append(
                Some(&self.state.accounts.account_name(user)),
                true,
                None,
                Operation::from(remind).into(),
            )
            .expect("it is due");
        }
    }

    /// Erases the texts of deleted channels, as a coordinator does.
    pub fn purge(&mut self) {
        while let Some(channel) = self.state.channels.channel_to_purge() {
            let rows = self.tables.all(List::Timeline(Timeline::Channel(channel)));
            let entries = rows.iter().take(4).map(|row| row.index).collect();
            self.append(None, false, None, Payload::Purge { channel, entries }).expect("it is deleted");
        }
    }

    /// Erases what has reached its age, as a new coordinator does.
    pub fn expire(&mut self) {
        self.sweep(&mut Sweeper::default());
    }

    /// The same for a coordinator that has done so before, and has rested since.
    pub fn sweep(&mut self, sweeper: &mut Sweeper) {
        self.now = self.now + Duration::from_secs(60);
        while let Some(read) = sweeper.next(&self.state, self.now, self.time) {
            if let Some(expiry) = sweeper.read(&self.state, read.run(&self.tables)) {
                self.append(None, false, None, Payload::Expire(Box::new(expiry))).expect("it is due");
            }
        }
    }

    /// The id of a user who has logged in.
    pub fn user(&self, user: &str) -> Option<Index> {
        self.state.accounts.user(&name(user)).and(channels::id_of(&self.state, NameKind::User, &name(user)))
    }

    /// An entry as history shows it.
    pub fn record(&self, index: Index) -> Option<Record> {
        records::record(&self.state, &self.tables.present(index)?)
    }

    /// All accepted operations.
    pub fn records(&self) -> impl DoubleEndedIterator<Item = Record> {
        self.accepted.iter().filter_map(|update| self.record(update.index))
    }

    /// Does something at random: any operation, most often one that has a chance, or what a reader or a coordinator does.
    pub fn act(&mut self, random: &mut fastrand::Rng) {
        let common = ["publish", "message", "read", "join", "react", "edit"].repeat(4);
        let mut services = Operation::WIRE_NAMES.to_vec();
        services.retain(|service| !WITHOUT_AUTHOR.contains(service));
        self.act_among(
            &[&services[..], &common, &["login", "invite", "channel", "handle", "schedule"]].concat(),
            random,
        );
    }

    /// The same, but only what decides whether messages are unread.
    pub fn act_as_reader(&mut self, random: &mut fastrand::Rng) {
        let common =
            ["publish", "publish", "message", "read", "edit", "mark_read", "mark_unread", "follow"].repeat(4);
        let rare = ["delete", "join", "join", "leave", "notify", "group", "markers", "mark_all_read", "save"];
        self.act_among(&[&common[..], &rare, &["mention"; 3], &["handle"]].concat(), random);
    }

    fn act_among(&mut self, services: &[&'static str], random: &mut fastrand::Rng) {
        let channels: Vec<String> = self.state.channels.channels().map(str::to_owned).collect();
        let mut pick = |names: &[&'static str]| names[random.usize(..names.len())];
        let [mut author, user, other, third] = [(); 4].map(|()| pick(&USERS));
        let (mut channel, title) = (pick(&CHANNELS).to_owned(), pick(&CHANNELS));
        let mut service = pick(services);
        if service != "channel" && random.bool() {
            channel = random.choice(channels).unwrap_or(channel);
        }
        let recent: Vec<_> =
            self.records().rev().filter(|it| it.operation.text().is_some()).take(8).collect();
        let target = random.choice(&recent);
        let text = format!("texto {}", random.u16(..));
        let colors = [Some("#a30200"), Some("good"), Some(""), None];
        let color = colors[self.state.last_applied() as usize % colors.len()];
        let color = color.filter(|_| service != "edit" || self.state.cluster.cluster_version() >= 3);
        let mut keys = json!({
            "markers": [],
            "channel": channel, "dst": user, "with": user, "user": user, "users": [user, other, third],
            "message": text, "subject": text, "hash": format!("$argon2id${text}"), "title": title,
            "private": random.bool(), "remove": random.u8(..4) == 0, "emoji": random.choice(["👍", "👍🏽", "🎉"]),
            "target": target.map_or(1, |it| it.index), "upto": self.state.last_applied().saturating_sub(random.u64(..6)),
            "display_name": text, "admin": random.u8(..3) > 0, "uses": random.u8(1..3), "expires_in": 0,
            "level": random.choice(["all", "mentions", "none", "default"]), "seconds": random.choice([0, 1_000_000]),
            "id": self.any_id(service, random), "name": random.choice(BOTS), "identity": user, "color": color,
            "days": 2, "earlier": random.bool(), "also_to_channel": self.state.cluster.cluster_version() >= 3 && random.u8(..4) == 0,
            "remind_at": timestamp::format(self.time), "favourite": random.bool(), "text": text,
            "email": format!("{other}@example.org"), "external_id": text, "secret": "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ",
        });
        let keys = keys.as_object_mut().expect("a map");
        keys.retain(|key, _| key == "name" || random.u8(..10) > 0);
        for key in
            ["endpoint", "p256dh", "auth", "language", "page"].into_iter().filter(|_| service == "subscribe")
        {
            keys.insert(key.to_owned(), json!(text));
        }
        if random.u8(..3) <= u8::from(service == "edit") {
            keys.insert("mentions".to_owned(), json!([user]));
        }
        if let Some(target) = target.filter(|_| random.bool()) {
            let from = USERS.into_iter().find(|user| *user == target.from).unwrap_or(author);
            let (place, theirs) = (json!(target.operation.fields()), target.operation.wire_name());
            match service {
                "edit" | "delete" | "mention" => author = from,
                "publish" | "message" | "read" => {
                    service = if service == "read" { service } else { theirs };
                    author = USERS.into_iter().find(|user| place["dst"] == *user).unwrap_or(author);
                    let thread = target.thread().map(|root| ("thread", json!(root)));
                    let place =
                        [("channel", place["channel"].clone()), ("dst", json!(from)), ("with", json!(from))];
                    let all = place.into_iter().chain([("reply_to", json!(target.index))]).chain(thread);
                    keys.extend(all.map(|(key, value)| (key.to_owned(), value)));
                }
                _ => {}
            }
        }
        if matches!(service, "publish" | "message" | "edit")
            && random.u8(..3) == 0
            && let Some(handle) = crate::everyday::any_handle(self, author)
        {
            let mentions = keys.entry("mentions").or_insert_with(|| json!([]));
            mentions.as_array_mut().expect("a list").push(handle.into());
        }
        // A backup has no members of a deleted channel, so its calls would be the one thing that a restore lacks.
        if service == "delete_channel" && crate::everyday::was_called(self, &channel) {
            return;
        }
        if service == "device_copies" {
            keys.insert("off".to_owned(), json!(random.bool()));
        }
        if service == "admission" {
            keys.insert("keyless".to_owned(), json!(random.bool()));
        }
        if service == "team_name" {
            keys.insert("name".to_owned(), json!(text));
        }
        if matches!(service, "token" | "read_token") && random.bool() {
            keys.insert("bot".to_owned(), json!(random.choice(BOTS)));
        }
        if service == "publish" && !keys.contains_key("reply_to") && random.u8(..5) == 0 {
            keys.insert("mentions_all".to_owned(), json!(true));
        }
        if [
            "role",
            "bot",
            "hook",
            "revoke_token",
            "default_channel",
            "invitation_link",
            "revoke_invitation",
            "guest",
            "reactivate",
            "provision",
            "email",
            "admission",
            "team_name",
            "team_picture",
            "device_copies",
        ]
        .contains(&service)
            && random.bool()
        {
            author =
                USERS.into_iter().find(|user| accounts::is_admin(&self.state, &name(user))).unwrap_or(author);
        }
        if service == "remove_emoji" {
            return self.remove_any_emoji(author, random);
        }
        if service == "end_call" {
            let place = if random.bool() { json!({"channel": channel}) } else { json!({"dst": user}) };
            let _ = self.call_in_vain(author, place);
            return;
        }
        if service == "detach" {
            return self.detach_any_file(author, random);
        }
        let has_file = ["chunk", "cancel_upload", "avatar", "add_emoji", "team_picture"].contains(&service);
        if has_file || matches!(service, "publish" | "message") && random.u8(..8) == 0 {
            let bytes = if service == "chunk" { &[][..] } else { text.as_bytes() };
            if let Ok(file) = self.upload(author, "foto.gif", bytes, service != "chunk") {
                let of_file = [
                    ("file", json!(file)),
                    ("files", json!([file])),
                    ("offset", json!(0)),
                    ("data", json!([])),
                    ("last", json!(true)),
                ];
                keys.extend(of_file.map(|(key, value)| (key.to_owned(), value)));
            }
        }
        if crate::identities::SERVICES.contains(&service) {
            return crate::identities::act(self, service, [author, user, other], random);
        }
        if crate::apps::SERVICES.contains(&service) {
            return crate::apps::act(self, service, author, &channel, random);
        }
        if crate::everyday::SERVICES.contains(&service) {
            return crate::everyday::act(self, service, author, &channel, random);
        }
        if crate::incidents::SERVICES.contains(&service) {
            return crate::incidents::act(self, service, [author, user], &channel, random);
        }
        if crate::user_groups::SERVICES.contains(&service) {
            return crate::user_groups::act(self, service, [author, user], &channel, random);
        }
        if service == "time_zone" {
            let zone = random.choice([Some("Asia/Tokyo"), Some("UTC"), None]);
            return self.attempt(author, service, json!({"time_zone": zone}), random);
        }
        if service == "working_hours" {
            let hours = json!({"time_zone": "Asia/Tokyo", "days": [random.u8(1..8)], "start": "09:00", "end": "18:00"});
            return self.attempt(author, service, hours, random);
        }
        if matches!(service, "section" | "arrange") && random.bool() {
            let sidebar = self.ask(author, "sidebar", json!({})).unwrap_or_default();
            keys.insert("section".to_owned(), sidebar["sections"][0]["id"].clone());
        }
        if service == "upload" {
            keys.remove("id");
        }
        self.attempt(author, service, json!(keys), random);
    }

    fn detach_any_file(&mut self, author: &str, random: &mut fastrand::Rng) {
        let Some(message) = self.records().rfind(|it| it.files().next().is_some()) else { return };
        let keys = json!({"target": message.index, "file": message.files().next().map(|file| file.id)});
        let writer = USERS.into_iter().find(|user| *user == message.from && random.u8(..4) > 0);
        self.attempt(writer.unwrap_or(author), "detach", keys, random);
    }

    fn remove_any_emoji(&mut self, author: &str, random: &mut fastrand::Rng) {
        let listed = self.ask(author, "custom_emoji", json!({})).unwrap_or_default();
        let emoji = &listed["emoji"][0];
        let author = emoji["user"].as_str().filter(|_| random.bool()).unwrap_or(author);
        self.attempt(author, "remove_emoji", emoji.clone(), random);
    }

    /// Uploads a file, which counts as a picture. Without `is_complete`, its size is not known and more may follow.
    ///
    /// # Errors
    /// The first refusal.
    pub fn upload(
        &mut self,
        author: &str,
        name: &str,
        bytes: &[u8],
        is_complete: bool,
    ) -> Result<FileId, Refusal> {
        let start = self.write(
            author,
            true,
            StartUpload::new(name, is_complete.then_some(bytes.len() as u64)).into(),
        )?;
        let file = files::file_started_at(&self.state, start);
        for (offset, bytes) in (0..).step_by(CHUNK_BYTES).zip(bytes.chunks(CHUNK_BYTES)) {
            let media = Some(Media { media_type: "image/gif".to_owned(), pixels: None });
            self.write(
                author,
                true,
                UploadChunk { media, ..UploadChunk::new(file, offset, bytes, false) }.into(),
            )?;
        }
        Ok(file)
    }

    /// Uploads a text file of one chunk.
    pub fn upload_text(&mut self, author: &str, name: &str, text: &str) -> FileId {
        let start = self.must(author, "upload", json!({"name": name, "size": text.len()}));
        let file = files::file_started_at(&self.state, start);
        self.write(author, true, UploadChunk::new(file, 0, text.as_bytes(), true).into()).expect("it fits");
        file
    }

    /// Logs the texts of the files that were sent, as a coordinator does.
    pub fn note_file_texts(&mut self) {
        for chunk in self.state.files.files_awaiting_text().collect::<Vec<_>>() {
            let bytes = self.tables.log[chunk.entry as usize - 1].bytes().unwrap_or_default();
            let note = Operation::from(NoteFileText::new(chunk.file, &String::from_utf8_lossy(bytes)));
            self.append(None, false, None, note.into()).expect("the file has waited for it");
        }
    }

    /// The id of an invitation link, a token or a subscription, whichever the service needs.
    fn any_id(&self, service: &str, random: &mut fastrand::Rng) -> u64 {
        let records = self.records().take_while(|_| service.starts_with("revoke"));
        let links = records.filter_map(|mut it| match &mut it.operation {
            Operation::CreateInvitationLink(link) => Some(link.id),
            operation => operation.handler_mut().token_mut().map(|(_, digest)| digest.id()),
        });
        random.choice(links.collect::<Vec<_>>()).unwrap_or_else(|| random.u64(..3))
    }

    fn attempt(&mut self, author: &str, service: &str, keys: Value, random: &mut fastrand::Rng) {
        if service == "read" && keys.get("upto").is_some() {
            let _ = self.ask(author, service, keys);
        } else if let Ok(Some(mut operation)) = Operation::read(service, keys) {
            if operation.facts().requester == Requester::Servidor {
                self.save_markers();
                self.remind();
                return self.purge();
            }
            if operation.handler_mut().check(false).is_err() {
                return;
            }
            let Ok(Payload::Chat(authorized)) = self.authorize(author, operation.clone()) else { return };
            let conversation = authorized.handler().conversation();
            if let (Some(conversation), Some((_, mentions, _))) =
                (conversation, operation.handler_mut().mentions_mut())
            {
                mentions.0.retain(|user| self.may_be_mentioned(user.display(), conversation));
            }
            let _ = self.write(author, random.u8(..12) > 0, operation);
        }
    }

    fn may_be_mentioned(&self, user: &str, of: ConversationRef<'_>) -> bool {
        let id = channels::id_of(&self.state, NameKind::User, &name(user));
        if id.and_then(|id| self.state.handles.channel_of_handle(id)).is_some() {
            return true;
        }
        self.state.accounts.user(&name(user)).is_some()
            && match of {
                ConversationRef::Channel(channel) => {
                    descriptions::channel_info(&self.state, Some(&name(user)), &name(channel.display()))
                        .is_some()
                }
                ConversationRef::User(dst) => dst.display() == user,
            }
    }
}
