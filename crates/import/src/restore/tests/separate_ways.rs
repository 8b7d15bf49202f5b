//! A restored chat and its original go separate ways, and then one is imported into the other.

use std::collections::BTreeSet;
use std::time::Duration;

use papo_chat::{channels, messages};
use papo_protocol::Record;
use papo_protocol::log::NameKind;
use papo_protocol::operation::Requester;

use super::facts::{Facts, stored_texts};
use super::*;

const OPPOSITES: [(&str, &str); 15] = [
    ("invite", "remove"),
    ("transfer", "remove"),
    ("join", "leave"),
    ("join", "remove"),
    ("archive", "unarchive"),
    ("deactivate", "reactivate"),
    ("edit", "delete"),
    ("react", "delete"),
    ("role", "guest"),
    ("profile", "display_name"),
    ("enable_second_factor", "disable_second_factor"),
    ("subscribe", "unsubscribe"),
    ("publish", "delete_messages"),
    ("schedule", "unschedule"),
    ("add_preview", "remove_preview"),
];

/// What nothing but a decision about itself changes, so that the backup's newer one must always arrive.
const PLAIN_PROPERTIES: &str = "subject private archived default announcements title status display_name working_hours time_zone pinned text unread language keywords default_level";

/// In half of the later seeds, an operator makes the private channels of one side public.
const SEEDS_WITHOUT_OPERATOR: u64 = 60;

#[derive(Clone)]
struct Side {
    chat: MemoryChat,
    /// The last index before the chats parted.
    parted_at: u64,
    /// All texts that its disks have had, except those that went with a channel, and may come back with it.
    texts: BTreeSet<u64>,
}

impl Side {
    fn new(chat: MemoryChat) -> Self {
        Self { parted_at: chat.state.last_applied(), texts: stored_texts(&chat), chat }
    }

    fn own_records(&self) -> impl Iterator<Item = Record> {
        self.chat.records().rev().take_while(|record| record.index > self.parted_at)
    }

    /// Does something a second after the other side's last step. Returns what was accepted.
    fn step(&mut self, other: &Self, random: &mut fastrand::Rng) -> Option<Record> {
        self.chat.time = self.chat.time.max(other.chat.time).plus(Duration::from_secs(1));
        let before = self.chat.clone();
        match random.u8(..20) {
            0..8 => self.contradict(other, random),
            8 | 9 => self.do_something_rare(random),
            _ => self.chat.act(random),
        }
        let record = self.chat.records().next_back().filter(|it| it.index > before.state.last_applied())?;
        // An import refuses two accounts or two channels with one name, as other tests show.
        let is_theirs = |name: &str| names(&other.chat).iter().any(|(theirs, _)| *theirs == name);
        // Nobody has a session for a name that a restore has only reserved.
        let is_reserved = self.chat.user(&record.from).is_none()
            && self.chat.state.accounts.has_account(&samples::name(&record.from));
        if is_reserved || names(&self.chat).difference(&names(&before)).any(|(name, _)| is_theirs(name)) {
            self.chat = before;
            return None;
        }
        finish_deletions(&mut self.chat);
        if let Operation::DeleteChannel(_) = record.operation {
            let gone = &stored_texts(&before) - &stored_texts(&self.chat);
            self.texts = &self.texts - &gone;
        }
        Some(record)
    }

    /// Decides about a thing that the other side has decided about. Chance alone would seldom do that.
    fn contradict(&mut self, other: &Self, random: &mut fastrand::Rng) {
        let Some(mut record) = random.choice(other.own_records().collect::<Vec<_>>()) else { return };
        if record.operation.is_upload() || record.operation.facts().requester == Requester::Servidor {
            return;
        }
        for index in record.operation.handler_mut().references_mut() {
            let link = other.chat.record(*index).expect("a record").link();
            let Some(ours) = self.chat.records().find(|it| it.link() == link) else { return };
            *index = ours.index;
        }
        let mut keys = json!(record.operation.fields());
        let text = format!("texto {}", random.u32(1 << 16..));
        for key in ["message", "subject", "display_name", "display_key", "text", "external_id", "endpoint"] {
            keys[key] = json!(text);
        }
        keys["hash"] = json!(format!("$argon2id${text}"));
        keys["email"] = json!(format!("{}@example.org", random.u16(..)));
        keys["title"] = json!(format!("sala{}", random.u16(..)));
        keys["level"] = json!(random.choice(["all", "none"]));
        keys["seconds"] = json!(random.u32(10_000..20_000));
        keys["start"] = json!(format!("0{}:00", random.u8(..9)));
        keys["grant"] = Value::Null;
        keys["mentions"] = json!([]);
        for key in ["remove", "admin", "favourite", "unread"] {
            keys[key] = json!(random.bool());
        }
        if keys["user"].is_null() || random.u8(..4) == 0 {
            keys["user"] = json!(record.from);
        }
        let service = record.operation.wire_name();
        if service == "avatar" {
            keys["file"] = json!(self.chat.upload(&record.from, "foto.gif", b"GIF", true).ok());
        } else if service == "section" {
            keys["name"] = json!(text);
        } else if service == "retention" {
            keys["days"] = json!(random.u8(..9));
        }
        let pairs = OPPOSITES.into_iter().filter(|(one, other)| [*one, *other].contains(&service));
        let services: Vec<_> = pairs.flat_map(<[_; 2]>::from).chain([service]).collect();
        let service = random.choice(services).expect("there is one");
        // The names of both sides must fit into one channel.
        let renames = self.own_records().filter(|it| it.operation.wire_name() == "rename").count();
        if service != "forget" && (service != "rename" || renames < 6) {
            self.attempt(&[&record.from, "ana"], service, &keys);
        }
    }

    /// Does what [`papo_fuzz::MemoryChat::act`] never or hardly does.
    fn do_something_rare(&mut self, random: &mut fastrand::Rng) {
        let user = USERS[random.usize(..USERS.len())];
        let channel = random.choice(["geral", "cofre"]);
        let soon = papo_protocol::wire::timestamp::format(self.chat.time.plus(Duration::from_secs(1)));
        let keys = json!({
            "user": user, "channel": channel, "identity": user, "until": soon,
            "recovery": random.u8(..8), "remove": random.bool(), "admin": random.bool(), "email": format!("{user}@example.org"),
        });
        let services =
            ["guest", "use_code", "sso_login", "sso_email", "invite", "transfer", "remove", "role"];
        match random.usize(..services.len() + 3) {
            0 => self.chat.invite(user, random.bool()),
            1 if keys["admin"] == true => self.mention_a_member(),
            1 => operator::operate(&mut self.chat, "require_second_factor", keys),
            2 => {
                let links =
                    self.chat.user("ana").and_then(|_| self.chat.ask("ana", "invitations", json!({})).ok());
                self.attempt(&["ana"], "revoke_invitation", &links.unwrap_or_default()["invitations"][0]);
                let ended = channels::ended_guests(&self.chat.state, self.chat.time).next();
                ended.into_iter().for_each(|it| operator::operate(&mut self.chat, "guest_ended", json!(it)));
            }
            number => self.attempt(&[user, "ana", "bia"], services[number - 3], &keys),
        }
    }

    /// The author of the latest message in a channel calls the first person who is a member there.
    fn mention_a_member(&mut self) {
        let Some(message) = self.chat.records().rfind(|it| it.operation.wire_name() == "publish") else {
            return;
        };
        for user in USERS {
            let before = self.chat.state.last_applied();
            self.attempt(&[&message.from], "mention", &json!({"target": message.index, "user": user}));
            if self.chat.records().next_back().is_some_and(|it| it.index > before) {
                return;
            }
        }
    }

    /// Writes an operation as the first of these authors who may.
    fn attempt(&mut self, authors: &[&str], service: &str, keys: &Value) {
        let Ok(Some(mut operation)) = Operation::read(service, keys.clone()) else { return };
        if operation.handler_mut().check(false).is_ok() {
            let known: Vec<_> = authors.iter().filter(|author| self.chat.user(author).is_some()).collect();
            let _ = known.into_iter().any(|author| self.chat.write(author, true, operation.clone()).is_ok());
        }
    }
}

/// The names in use, each with whether a person has registered it.
fn names(chat: &MemoryChat) -> BTreeSet<(&'static str, bool)> {
    let is_channel =
        |name: &&str| channels::id_of(&chat.state, NameKind::Channel, &samples::name(name)).is_some();
    let is_account = |name: &&str| {
        let Some(id) = channels::id_of(&chat.state, NameKind::User, &samples::name(name)) else {
            return false;
        };
        let has_written = || chat.records().any(|it| it.from == *name && it.operation.text().is_some());
        chat.user(name).is_some()
            || chat.state.accounts.is_bot(id)
            || chat.has_private_data(name)
            || has_written()
    };
    let accounts = USERS.into_iter().chain(["robo", "alertas"]).filter(is_account);
    accounts
        .chain(papo_fuzz::chat::CHANNELS.into_iter().filter(is_channel))
        .map(|name| {
            (name, chat.user(name).is_some() && chat.state.accounts.has_account(&samples::name(name)))
        })
        .collect()
}

/// Carries out the deletions of channels and of all messages of somebody, as a coordinator does.
pub(super) fn finish_deletions(chat: &mut MemoryChat) {
    chat.purge();
    let mut begun = None;
    while let Some(deletion) = messages::bulk_deletion(&chat.state, begun) {
        let (writes, next) = deletion.run(&chat.tables);
        for (author, operation) in writes {
            let author = author.map(|author| chat.state.accounts.account_name(author));
            let _ = chat.append(author.as_ref(), author.is_some(), None, operation.into());
        }
        begun = Some(next);
    }
}

/// Whether a fact has changed only along with another thing, about which the backup had the newest decision.
fn follows_another_thing(subject: &str, property: &str, before: &Facts, after: &Facts) -> bool {
    let has_changed =
        |subject: &str, property: &str| before.get(subject, property) != after.get(subject, property);
    let appears_or_goes = |subject: &str| {
        ["user", "channel", "text"]
            .iter()
            .any(|key| before.get(subject, key).is_null() != after.get(subject, key).is_null())
    };
    let (kind, rest) = property.split_once(' ').unwrap_or((property, ""));
    let is_ended = after.get(subject, property).is_null();
    let someone_came_or_went = || {
        let changed = before.differences(after);
        changed.iter().any(|(_, it)| {
            it.starts_with("member")
                || ["user", "channel", "removed", "guest", "admin"].contains(&it.as_str())
        })
    };
    match kind {
        // A deactivation, a dismissal, a logout or a new password ends credentials of any age.
        _ if subject == "credentials" => {
            is_ended || before.differences(after).iter().any(|(_, it)| it == "channel")
        }
        "enabled" => is_ended,
        // Losing access does not save an account from an older deletion.
        "guest" | "removed" => before.get(subject, property) == true && after.get(subject, "user").is_null(),
        // A deactivated person shows no status and no time zone.
        "status" | "time_zone" => has_changed(subject, "removed"),
        // Deleted channels come back, and nobody can describe an empty private one.
        _ if subject.starts_with('#') && appears_or_goes(subject) => true,
        "pinned" | "reaction" | "file" | "command" | "description" | "addresses" => appears_or_goes(subject),
        // An edit takes the preview of the earlier text away.
        "preview" if has_changed(subject, "text") => true,
        // These are read as the author of the message, who may have lost or regained access.
        "controls" | "preview" | "thread_title" => {
            appears_or_goes(subject) || has_changed(subject, "readable")
        }
        // These are shown only while their conversation is.
        "level" | "any_hour" | "favourite" | "sorted" => {
            appears_or_goes(rest)
                || has_changed(rest, &format!("member {subject}"))
                || has_changed(subject, "guest")
                || after.get(subject, "guest") == true
        }
        "saved" => appears_or_goes(rest) || someone_came_or_went(),
        // A channel is inherited when its owner goes.
        "owner" => before.get(subject, property).as_str().is_none_or(|owner| {
            ["user", "removed", "guest"].iter().any(|key| has_changed(&format!("@{owner}"), key))
        }),
        _ => false,
    }
}

/// The facts that a record has decided, without those that it has changed on the side.
fn decided_by(record: &Record, before: &Facts, after: &Facts) -> BTreeSet<(String, String)> {
    let service = record.operation.wire_name();
    let mut changed = before.differences(after);
    changed.retain(|(subject, property)| match property.split(' ').next().unwrap_or_default() {
        _ if service == "delete_channel" => false,
        "owner" => service == "transfer",
        "level" => service == "notify",
        "default_level" => service == "notify_default",
        "favourite" | "sorted" => service == "arrange",
        "saved" => service == "save",
        "status" => service == "set_status",
        "time_zone" => service == "time_zone",
        "unread" | "language" => service == "mail_choices",
        "preview" => service.ends_with("_preview") || service == "edit",
        // A link admits nobody who is banned, so its use overrules no older removal.
        "member" => service != "accept_invitation",
        "orphaned" | "readable" => false,
        _ => before.get(subject, "channel") == after.get(subject, "channel"),
    });
    changed
}

/// Returns the services of which the backup had records that the chat lacked.
fn part_and_merge(seed: u64) -> BTreeSet<&'static str> {
    let random = &mut fastrand::Rng::with_seed(seed);
    let mut original = team();
    for _ in 0..60 {
        if random.bool() {
            original.act(random);
        } else {
            original.act_as_reader(random);
        }
        finish_deletions(&mut original);
    }
    let mut restored = MemoryChat::new();
    import(&mut restored, &stream(exported(&mut original))).expect("it is restored");
    let mut sides = [original, restored].map(Side::new);
    random.shuffle(&mut sides);
    let [mut early, mut late] = sides;
    for _ in 0..random.usize(40..160) {
        if random.u8(..4) == 0 {
            late.step(&early, random)
        } else {
            early.step(&late, random)
        };
    }
    if seed >= SEEDS_WITHOUT_OPERATOR && seed.is_multiple_of(2) {
        let side = if seed.is_multiple_of(4) { &mut early } else { &mut late };
        public_channels::open_all(&mut side.chat);
    }
    let older = stream(exported(&mut early.chat));
    let mut facts = Facts::of(&mut late.chat);
    let mut newest = BTreeSet::new();
    for _ in 0..60 {
        let Some(record) = late.step(&early, random) else { continue };
        let before = std::mem::replace(&mut facts, Facts::of(&mut late.chat));
        newest.extend(decided_by(&record, &before, &facts));
    }
    let newer = stream(exported(&mut late.chat));
    let services = early.own_records().chain(late.own_records()).map(|it| it.operation.wire_name()).collect();

    if std::env::var_os("PAPO_SEED").is_some() {
        for (label, side) in [("early", &early), ("late", &late)] {
            for it in side.chat.records() {
                println!("{label} {} {} {} {}", it.index, it.link(), it.from, json!(it.operation));
            }
        }
    }
    let merged = merge(&mut late, &older, random);
    for (subject, property) in facts.differences(&merged).intersection(&newest) {
        let is_explained = follows_another_thing(subject, property, &facts, &merged);
        let change = [&facts, &merged].map(|it| it.get(subject, property));
        assert!(is_explained, "a newer decision is undone: {property} of {subject}, {change:?}");
    }

    let before = Facts::of(&mut early.chat);
    let merged = merge(&mut early, &newer, random);
    for (subject, property) in facts.differences(&merged).intersection(&newest) {
        let exists =
            |facts: &Facts| ["user", "channel", "text"].iter().any(|key| !facts.get(subject, key).is_null());
        let is_hidden = matches!(property.as_str(), "status" | "time_zone")
            && [&facts, &merged].iter().any(|it| it.get(subject, "removed") == true);
        let is_orphaned = property == "pinned" && before.get(subject, "orphaned") == true;
        let is_plain = !is_hidden && !is_orphaned && PLAIN_PROPERTIES.split(' ').any(|it| it == property);
        assert!(
            !(is_plain && [&before, &facts, &merged].into_iter().all(exists)),
            "the backup's newer {property} of {subject} is lost"
        );
    }
    services
}

/// Imports with an interruption, checks that nothing erased returns and that a second import changes nothing, and returns the result.
fn merge(Side { chat, texts, .. }: &mut Side, backup: &Source, random: &mut fastrand::Rng) -> Facts {
    let erased = &*texts - &stored_texts(chat);
    chat.answers_left = random.usize(..150);
    let _ = import(chat, backup);
    chat.answers_left = usize::MAX;
    import(chat, backup).unwrap_or_else(|error| panic!("{error}, after {:?}", chat.tables.log.last()));
    assert_eq!(&erased & &stored_texts(chat), BTreeSet::new(), "erased texts have returned");
    let facts = Facts::of(chat);
    let last = chat.state.last_applied();
    import(chat, backup).expect("it can be repeated");
    assert_eq!(chat.state.last_applied(), last, "a second import has written {:?}", chat.tables.log.last());
    facts
}

#[test]
fn the_newer_decision_wins_nothing_erased_returns_and_a_second_import_changes_nothing() {
    let number = |name| std::env::var(name).ok().map(|it| it.parse::<u64>().expect("a number"));
    if let Some(seed) = number("PAPO_SEED") {
        part_and_merge(seed);
        return;
    }
    // These decide nothing, and only the export of another chat or a servidor's own notes bring them.
    let mut covered = BTreeSet::from(["attach", "import_mark", "audit_note", "invitation_note"]);
    // These decide nothing either, and `supplements` has them.
    covered.extend(["past_act", "past_calls", "hook_key"]);
    // No backup has these.
    covered.extend([
        "record_archive",
        "retire_archive",
        "accept_clock",
        "export_note",
        "file_text",
        "call_answer",
        "delete_creations",
        "report",
    ]);
    // The team has an administrator from the start. `people` restores a chat that was set up.
    covered.insert("setup");
    let mut failed = Vec::new();
    let seeds = number("PAPO_SEEDS").unwrap_or(papo_fuzz::seed_count(SEEDS_WITHOUT_OPERATOR + 5));
    // Each new operation shifts what a seed draws, so the rare ones may need more seeds.
    for seed in 0..3 * seeds {
        let is_covered = Operation::WIRE_NAMES.iter().all(|service| covered.contains(service));
        if seed >= seeds && (is_covered || papo_fuzz::has_few_seeds()) {
            break;
        }
        match std::panic::catch_unwind(|| part_and_merge(seed)) {
            Ok(services) => covered.extend(services),
            Err(_) => failed.push(seed),
        }
    }
    assert!(failed.is_empty(), "repeat one of {failed:?} with PAPO_SEED");
    let missing: Vec<_> = Operation::WIRE_NAMES.iter().filter(|it| !covered.contains(*it)).collect();
    assert!(papo_fuzz::has_few_seeds() || missing.is_empty(), "no seed has tried {missing:?}");
}
