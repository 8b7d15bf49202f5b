//! Sends over its WebSocket what the real page sends, at the same moments. Keep it in step with `crates/web-app/page/logic`.

use std::collections::{BTreeMap, HashMap, HashSet};
use std::rc::Rc;
use std::time::Duration;

use fastrand::Rng;
use papo_protocol::log::{Index, Name};
use serde_json::{Value, json};
use tokio::time::Instant;

use super::event::{Event, message_id};
use super::habits::{self, ANNOUNCEMENTS, Action};
use super::ledger::Screen;
use super::page_lists::{Acquaintances, KeptLists};
use super::play::{Phase, Play};
use super::renewals::{AFTER_LOGIN, DELETED_ACCOUNTS, Occasion, Renewals};
use super::staff::{Conversation, EVERYBODY, is_guest, reloads};
use crate::generator::{channel, person};
use crate::words::{sentence, word, zipf};

/// A list of people or members is long beyond this, as in `long-lists.js`.
const SHORT_LIST: usize = 500;
/// The limits of `members.js` and `directory.js`.
const MOST_LISTED: usize = 200;
const FIRST_CHANNELS: usize = 50;
/// The letters that somebody types into a picker.
const TYPED: usize = 3;
const SECOND: Duration = Duration::from_secs(1);
/// The conversations of which a device keeps a copy.
const MOST_COPIED: usize = 20;
/// The reads that wait for the first answer to `features`.
const EXTRAS: [&str; 7] = ["custom_emoji", "notices", "team", "handles", "apps", "scheduled", "own_mail"];

#[derive(Clone, Copy, PartialEq, Eq)]
enum Timer {
    Act(Action),
    /// A further message, if the company is talking.
    Talk(Action),
    Announce,
    Features,
    Retention,
    Marker,
    /// A copy is fetched again.
    Renew(&'static str),
    Routine,
    Team,
    Wanted,
    /// Waits for the phase in which the page is reloaded.
    Reload,
    Copy,
    /// The pause after a read has ended.
    Pause(&'static str),
}

/// One open page, without its connection.
pub(super) struct Page {
    play: Rc<Play>,
    person: usize,
    random: Rng,
    unsent: Vec<String>,
    pub(super) is_reloading: bool,
    /// The unanswered requests by id, which the next connection repeats.
    asked: BTreeMap<String, Value>,
    /// The reads that are on their way or in their pause, each with whether it was needed again meanwhile.
    busy: HashMap<&'static str, bool>,
    /// The reads that wait for the answer to `features`.
    after_features: &'static [&'static str],
    /// What has arrived of a long event.
    parts: String,
    timers: Vec<(Instant, Timer)>,
    positions: Option<String>,
    attempts: u32,
    /// When the present connection had caught up.
    caught_up: Option<Instant>,
    has_counts: bool,
    /// Whether it has caught up since it was loaded.
    has_begun: bool,
    /// Whether the page was reloaded, and has not caught up since.
    is_fresh: bool,
    /// The length of its list of people.
    known_people: usize,
    /// The index at which the page knows all people.
    people: Option<Index>,
    /// The index up to which it has checked its messages for deleted accounts, and the id of the request that goes on from there.
    checked: (Index, Option<String>),
    /// `None` if the page holds all people.
    acquaintances: Option<Acquaintances>,
    lists: KeptLists,
    has_many_channels: bool,
    shown: Conversation,
    /// The newest message of each conversation whose messages are loaded, or 0.
    newest: HashMap<Conversation, Index>,
    unread: HashSet<Conversation>,
    /// When the members of each channel were fetched.
    described: HashMap<usize, Instant>,
    screen: Screen,
}

impl Page {
    /// The page has been open for a while, so it knows the people and the channels up to `index`.
    pub(super) fn new(play: Rc<Play>, person: usize, index: Index) -> Self {
        let mut random = Rng::with_seed(person as u64);
        let known_people = play.staff.seen_by(person);
        let is_partial = known_people > SHORT_LIST;
        let mut page = Self {
            shown: play.staff.conversation(person, &mut random),
            screen: Screen::of(play.staff.conversations(person)),
            known_people,
            acquaintances: is_partial.then(|| Acquaintances::new(play.staff.met_by(person))),
            lists: KeptLists::default(),
            has_many_channels: play.staff.members.len() > MOST_LISTED,
            play,
            person,
            random,
            unsent: Vec::new(),
            is_reloading: false,
            asked: BTreeMap::new(),
            busy: HashMap::new(),
            after_features: &[],
            parts: String::new(),
            timers: Vec::new(),
            positions: None,
            attempts: 0,
            caught_up: None,
            has_counts: false,
            has_begun: false,
            is_fresh: false,
            checked: (index, None),
            people: Some(index),
            newest: HashMap::new(),
            unread: HashSet::new(),
            described: HashMap::new(),
        };
        page.plan_action();
        page.plan_talk();
        // Pages that have been open for a while are at any point of their routine.
        let routine = page.routine().mul_f64(page.random.f64());
        page.after(routine, Timer::Routine);
        if person == 0 {
            page.after(Duration::ZERO, Timer::Announce);
        }
        if reloads(person) {
            page.after(Duration::ZERO, Timer::Reload);
        }
        page
    }

    pub(super) fn take_unsent(&mut self) -> Vec<String> {
        self.count_reload(self.unsent.iter().map(String::len).sum());
        std::mem::take(&mut self.unsent)
    }

    fn count_reload(&self, bytes: usize) {
        let mut tally = self.play.tally.borrow_mut();
        if self.play.phase.get() == Phase::Reloading && tally.awaited.contains(&self.person) {
            tally.of_reloads += bytes;
        }
    }

    pub(super) fn gateway(&self) -> u16 {
        self.play.gateway_for(self.person)
    }

    pub(super) fn connected(&mut self) {
        let resume = super::release::resume(self.positions.as_deref());
        self.parts.clear();
        self.unsent = [&resume].into_iter().chain(self.asked.values()).map(Value::to_string).collect();
        self.screen.reconnected();
    }

    /// Returns the pause before the next connection.
    pub(super) fn disconnected(&mut self) -> Duration {
        self.play.disconnected(self.person, std::mem::take(&mut self.is_reloading));
        (self.caught_up, self.has_counts) = (None, false);
        self.attempts += 1;
        self.play.release.pause(self.attempts - 1)
    }

    pub(super) fn count(&self, bytes: usize) {
        self.count_reload(bytes);
        if self.play.phase.get() == Phase::Busy {
            *self.play.tally.borrow_mut().received.entry(self.person).or_default() += bytes;
        }
    }

    pub(super) fn hear(&mut self, text: &str) {
        let event: Event<'_> = match serde_json::from_str(text) {
            Ok(event) => event,
            Err(error) => return self.play.fail(format!("{error}: {text:.300}")),
        };
        match event.event {
            "progress" => self.positions = event.positions,
            "part" => self.hear_part(&event),
            "connected" | "joined" if self.awaits_catching_up() => {}
            "connected" => self.fetch(&["preferences", "sidebar"]),
            "login" => self.logged_in(),
            "joined" => self.renew_after(Occasion::Memberships),
            "left" => {
                // The page finds out why. For a deleted channel, this is refused.
                self.signal("messages", json!({ "channel": event.channel, "limit": 20, "all_events": true }));
                self.renew_after(Occasion::Memberships);
            }
            "caught_up" => self.catch_up(),
            "unread" => {
                self.has_counts = true;
                self.fetch(&["saved"]);
            }
            "message" | "happened" => self.hear_record(&event),
            "person" if event.user == person(self.person) => self.renew_after(Occasion::Account),
            "person" => self.hear_person(event.user),
            "team_changed" => self.after_spread_by(10, Timer::Team),
            "error" | "session_rejected" => self.play.fail(text.to_owned()),
            _ => self.hear_answer(&event),
        }
        if is_guest(self.person) && self.changes_reach(event.event) {
            self.renew_after(Occasion::Reach);
        }
        self.ask_for_lists();
        let awaits_reload = self.play.phase.get() == Phase::Reloading && self.has_timer(Timer::Reload);
        if self.caught_up.is_some() && self.has_counts && self.asked.is_empty() && !awaits_reload {
            self.play.note_back(self.person);
        }
    }

    fn changes_reach(&self, event: &str) -> bool {
        if self.play.release.has_renewals() {
            ["joined", "left"].contains(&event) && self.caught_up.is_some()
        } else {
            ["joined", "left", "caught_up"].contains(&event)
        }
    }

    fn hear_person(&mut self, user: &str) {
        let is_deleted = user == Name::DELETED_USER;
        if is_deleted {
            self.renew_after(Occasion::Deletion);
        } else if self.acquaintances.as_ref().is_none_or(|known| known.has(user)) {
            self.renew_after(Occasion::Person);
        }
        let Conversation::Channel(shown) = self.shown else { return };
        let may_be_owner =
            user == person(self.play.staff.owner(shown)) || is_deleted && self.acquaintances.is_none();
        if may_be_owner {
            self.after_spread(Timer::Renew("about"));
        }
    }

    fn hear_part(&mut self, event: &Event<'_>) {
        self.parts.extend(event.text.as_deref());
        if !event.more {
            let whole = std::mem::take(&mut self.parts);
            self.hear(&whole);
        }
    }

    /// Whether the page leaves out the reads that `caught_up` would repeat, as with `isReturning` in `connection.js`.
    fn awaits_catching_up(&self) -> bool {
        self.caught_up.is_none() && (!self.is_fresh || self.play.release.has_renewals())
    }

    fn catch_up(&mut self) {
        let is_back = std::mem::replace(&mut self.has_begun, true) && self.caught_up.is_none();
        self.caught_up.get_or_insert_with(Instant::now);
        self.attempts = 0;
        self.renew_after(if is_back { Occasion::Return } else { Occasion::CaughtUp });
        if self.acquaintances.is_some() && !self.is_fresh && !self.play.release.has_renewals() {
            self.fetch(&AFTER_LOGIN);
        }
        if std::mem::take(&mut self.is_fresh) {
            self.after_spread(Timer::Copy);
        }
    }

    fn logged_in(&mut self) {
        self.lists.forget("handles");
        self.renew_after(Occasion::Login);
        if self.is_fresh {
            self.fetch(&["features", "directory"]);
            if self.play.release.has_renewals() {
                self.fetch(&["people", "preferences", "sidebar"]);
            }
            self.after_features = &EXTRAS;
        } else if self.acquaintances.is_none() {
            self.fetch(&["features"]);
            if !self.play.release.has_renewals() {
                self.after_features = &AFTER_LOGIN;
            }
        }
        if self.newest.is_empty() {
            self.load_messages(60);
        }
        self.watch();
        self.focus();
    }

    fn focus(&mut self) {
        if self.acquaintances.is_some() {
            self.signal("showing", place(self.shown, "with", json!({})));
        }
    }

    fn hear_record(&mut self, event: &Event<'_>) {
        let conversation = event.conversation(Some(self.person));
        if event.stale && self.newest.remove(&conversation).is_some() && conversation == self.shown {
            self.load_messages(200);
        }
        if conversation == self.shown {
            self.meet([event.from].into_iter());
        } else if event.event == "message"
            && self.acquaintances.as_mut().is_some_and(|it| it.want(event.from))
        {
            self.after(60 * SECOND, Timer::Wanted);
        }
        if event.event != "message" || event.message_number().is_none() {
            return;
        }
        self.play.receive(&mut self.screen, event, conversation, self.caught_up);
        if event.reply_to.is_none() {
            self.newest.entry(conversation).and_modify(|newest| *newest = event.index);
            self.mark_unread(conversation);
        }
    }

    fn hear_answer(&mut self, event: &Event<'_>) {
        let Some(request) = self.asked.remove(event.request_id) else { return };
        self.meet(event.messages.iter().map(|message| message.user));
        match (event.event, event.outcome) {
            (_, Some("refused")) => self.play.fail(format!("{request} is refused: {}", event.reason)),
            (_, Some("unknown" | "failed")) => {
                self.play.tally.borrow_mut().failed += 1;
                self.send(event.request_id.to_owned(), request);
            }
            ("features", _) => {
                self.after(30 * SECOND, Timer::Features);
                let waiting = std::mem::take(&mut self.after_features);
                self.fetch(waiting);
            }
            ("retention_policy", _) => self.after(60 * SECOND, Timer::Retention),
            ("changed_lists", _) => self.hear_lists(event, &request),
            ("people_updates", _) if self.checked.1.as_deref() == Some(event.request_id) => {
                return self.hear_deletions(event, &request["since"]);
            }
            ("people_updates", _) if self.acquaintances.is_some() => {
                self.people = Some(event.index);
                self.look_up(|known| known.look_up_changed(event, &request["since"]));
                self.look_up(Acquaintances::look_up_wanted);
                return self.pause("people");
            }
            ("people" | "people_updates" | "users", _) => return self.hear_people(event),
            ("find_people", _) if self.people.is_none() && request["users"].is_array() => {
                self.people = Some(event.index);
                self.pause("people");
            }
            ("find_channels", _) if request["service"] == "directory" => {
                self.has_many_channels = event.total > MOST_LISTED;
                self.pause("directory");
            }
            ("messages", _) if request["limit"] != 1 && self.is_about_shown(&request) => {
                self.newest.insert(self.shown, event.messages.last().map_or(0, |last| last.index));
                self.mark_unread(self.shown);
            }
            _ => {}
        }
        self.pause(event.event);
    }

    fn hear_lists(&mut self, answer: &Event<'_>, request: &Value) {
        self.lists.adopt(answer);
        self.timers.retain(|(_, timer)| *timer != Timer::Features);
        self.after(120 * SECOND, Timer::Features);
        for service in request["known"].as_object().into_iter().flat_map(|known| known.keys()) {
            if service == "retention_policy" {
                self.after(60 * SECOND, Timer::Retention);
            }
            self.pause(service.trim_start_matches("full_"));
        }
    }

    /// Looks up the people whom its messages name, if one of them may have been deleted.
    fn hear_deletions(&mut self, updates: &Event<'_>, since: &Value) {
        self.checked = (updates.index, None);
        if updates.stale || updates.gaps.is_some() || is_guest(self.person) {
            let lookups = match &self.acquaintances {
                Some(known) => known.look_up_all(Some(since)),
                None => Acquaintances::new(self.play.staff.met_by(self.person)).look_up_all(Some(since)),
            };
            for keys in lookups {
                self.ask("find_people", keys);
            }
        }
        self.pause(DELETED_ACCOUNTS);
    }

    fn meet<'a>(&mut self, names: impl Iterator<Item = &'a str>) {
        self.look_up(|known| known.meet(names));
    }

    fn look_up(&mut self, requests: impl FnOnce(&mut Acquaintances) -> Vec<Value>) {
        for keys in self.acquaintances.as_mut().map(requests).unwrap_or_default() {
            self.ask("find_people", keys);
        }
    }

    fn hear_people(&mut self, event: &Event<'_>) {
        match event.event {
            _ if event.stale => self.people = None,
            "people" | "users" => _ = self.people.get_or_insert(event.index),
            _ => self.people = Some(event.index),
        }
        if event.stale || event.next.is_some() {
            self.ask("people", json!({ "after": event.next }));
        } else if event.deletions {
            self.ask("users", json!({}));
        } else {
            self.pause("people");
        }
    }

    pub(super) fn next_timer(&self) -> Instant {
        self.timers.iter().map(|(at, _)| *at).min().expect("an action is always planned")
    }

    pub(super) fn elapsed(&mut self) {
        let now = Instant::now();
        for (_, timer) in self.timers.extract_if(.., |(at, _)| *at <= now).collect::<Vec<_>>() {
            match timer {
                Timer::Act(action) => {
                    self.plan_action();
                    if self.play.is_on() && self.caught_up.is_some() {
                        self.act(action);
                    }
                }
                Timer::Talk(action) => {
                    self.plan_talk();
                    if self.play.phase.get() == Phase::Talking && self.caught_up.is_some() {
                        self.talk(action);
                    }
                }
                Timer::Announce if self.play.is_on() => {
                    self.post(Conversation::Channel(EVERYBODY), None);
                    self.after(ANNOUNCEMENTS, timer);
                }
                Timer::Announce => self.after(SECOND / 20, timer),
                Timer::Features => self.fetch(&["features"]),
                Timer::Retention => self.fetch(&["retention_policy"]),
                Timer::Marker => self.mark_read(),
                Timer::Copy => self.copy(),
                Timer::Pause(service) => {
                    if self.busy.remove(service) == Some(true) {
                        self.fetch(&[service]);
                    }
                }
                Timer::Renew(copy) => self.renew(copy),
                Timer::Team => self.renew_after(Occasion::Team),
                Timer::Routine => {
                    self.after(self.routine(), timer);
                    if self.caught_up.is_some() {
                        self.renew_after(Occasion::Routine);
                    }
                }
                Timer::Wanted => self.look_up(Acquaintances::look_up_wanted),
                Timer::Reload if self.play.phase.get() == Phase::Reloading => self.act(Action::Reload),
                Timer::Reload => self.after(SECOND, timer),
            }
        }
        self.ask_for_lists();
    }

    fn act(&mut self, action: Action) {
        match action {
            Action::Switch => self.switch(),
            Action::Type | Action::Post | Action::Reply if self.shown == Conversation::Channel(EVERYBODY) => {
            }
            Action::Type => self.signal("typing", place(self.shown, "with", json!({}))),
            Action::Post => self.post(self.shown, None),
            Action::Reply => self.post(self.shown, self.newest_shown()),
            Action::React => {
                if let Some(target) = self.newest_shown() {
                    self.ask("react", place(self.shown, "dst", json!({ "target": target, "emoji": "👍" })));
                }
            }
            Action::Return => {
                if self.acquaintances.is_none() {
                    self.signal("unread", json!({}));
                }
                self.renew_after(Occasion::Shown);
            }
            Action::Pick => self.pick(),
            Action::Search => {
                let query = word(100 + zipf(&mut self.random, 10_000));
                self.ask("search", json!({ "query": query, "limit": 20, "utc_offset": 0 }));
            }
            Action::Reload => {
                self.is_reloading = true;
                (self.is_fresh, self.has_begun) = (true, false);
                self.people = None;
                self.lists = KeptLists::default();
                self.has_many_channels = false;
                (self.newest, self.described) = Default::default();
            }
            Action::SetStatus => self.ask("set_status", json!({ "text": "em reunião" })),
        }
    }

    fn talk(&mut self, action: Action) {
        if self.shown == Conversation::Channel(EVERYBODY) {
            self.switch();
        } else {
            self.act(action);
        }
    }

    /// Opens a picker, and types the beginning of a name. A page without the whole lists lets the chat search for each letter.
    fn pick(&mut self) {
        self.fetch(&["people", "directory"]);
        let name = word(100 + self.person % 500);
        for letters in 1..=TYPED {
            let keys = json!({ "query": name.chars().take(letters).collect::<String>(), "similar": true });
            if self.acquaintances.is_some() {
                self.ask("find_people", keys.clone());
            }
            if self.has_many_channels {
                self.ask("find_channels", keys);
            }
        }
    }

    fn switch(&mut self) {
        self.shown = self.play.staff.conversation(self.person, &mut self.random);
        if self.acquaintances.is_none() && !self.play.release.has_renewals() {
            self.fetch(&["retention_policy"]);
        }
        match self.shown {
            Conversation::Channel(_) => self.check_members(),
            Conversation::Private(_) => self.fetch(&["people"]),
        }
        // If the messages are loaded, the page asks only for the user's rights.
        self.load_messages(if self.newest.contains_key(&self.shown) { 1 } else { 60 });
        self.focus();
        self.mark_read();
    }

    fn post(&mut self, to: Conversation, thread: Option<Index>) {
        let service = if matches!(to, Conversation::Channel(_)) { "publish" } else { "message" };
        let mut keys = json!({ "service": service, "message": sentence(&mut self.random) });
        if let Some(root) = thread {
            keys["reply_to"] = root.into();
        }
        let number = self.play.send(to);
        self.send(message_id(number), place(to, "dst", keys));
    }

    fn load_messages(&mut self, limit: usize) {
        self.ask("messages", place(self.shown, "with", json!({ "limit": limit, "all_events": true })));
    }

    fn is_about_shown(&self, request: &Value) -> bool {
        place(self.shown, "with", request.clone()) == *request
    }

    fn newest_shown(&self) -> Option<Index> {
        self.newest.get(&self.shown).copied().filter(|index| *index > 0)
    }

    /// A marker follows the counts, which the gateway collects for a moment.
    fn mark_unread(&mut self, conversation: Conversation) {
        self.unread.insert(conversation);
        if conversation == self.shown {
            self.after(SECOND / 5, Timer::Marker);
        }
    }

    fn mark_read(&mut self) {
        if let Some(upto) = self.newest_shown().filter(|_| self.unread.remove(&self.shown)) {
            self.ask("read", place(self.shown, "with", json!({ "upto": upto })));
        }
    }

    fn check_members(&mut self) {
        let Conversation::Channel(shown) = self.shown else { return };
        let members = self.play.staff.members[shown].len();
        let is_recent = |at: &Instant| at.elapsed() < Duration::from_millis(60 * members as u64);
        if members <= SHORT_LIST || !self.described.get(&shown).is_some_and(is_recent) {
            self.described.insert(shown, Instant::now());
            self.ask("about", json!({ "channel": channel(shown), "limit": MOST_LISTED }));
        }
    }

    fn ask_for_people(&mut self) {
        let follows = self.known_people > SHORT_LIST || is_guest(self.person);
        match self.people.take().filter(|_| follows) {
            Some(since) => self.ask("people_updates", json!({ "since": since })),
            None if self.acquaintances.is_some() => self.look_up(|known| known.look_up_all(None)),
            None => self.ask("people", json!({})),
        }
    }

    fn ask_for_lists(&mut self) {
        if let Some(keys) = self.lists.take_request() {
            self.ask("changed_lists", keys);
        }
    }

    fn ask_for_ids(&mut self) {
        let (mut channels, mut users) = (Vec::new(), Vec::new());
        for conversation in self.play.staff.conversations(self.person) {
            match conversation {
                Conversation::Channel(number) => channels.push(channel(number)),
                Conversation::Private(number) => users.push(person(number)),
            }
        }
        self.ask("ids", json!({ "channels": channels, "users": users }));
    }

    /// Fetches the conversations that the device keeps for use without a network.
    fn copy(&mut self) {
        for conversation in Rc::clone(&self.play).staff.conversations(self.person).take(MOST_COPIED) {
            self.ask("messages", place(conversation, "with", json!({ "limit": 60, "all_events": true })));
        }
    }

    fn watch(&mut self) {
        let users = self.play.staff.partners(self.person);
        self.signal("presence", json!({ "users": users.into_iter().map(person).collect::<Vec<_>>() }));
    }

    fn plan_action(&mut self) {
        let (action, wait) = habits::next(&mut self.random);
        self.after(wait, Timer::Act(action));
    }

    fn plan_talk(&mut self) {
        let (action, wait) = habits::next_talk(self.play.pages, &mut self.random);
        self.after(wait, Timer::Talk(action));
    }

    /// The time between two routine checks, as `lifetimeOf` in `long-lists.js` has it.
    fn routine(&self) -> Duration {
        60 * SECOND * self.known_people.div_ceil(1000).max(1) as u32
    }

    fn renew_after(&mut self, occasion: Occasion) {
        let Renewals { at_once, spread } = Renewals::after(occasion, self.play.release);
        for copy in at_once {
            self.renew(copy);
        }
        for &copy in spread {
            if self.known_people > SHORT_LIST {
                self.after_spread(Timer::Renew(copy));
            } else {
                self.renew(copy);
            }
        }
    }

    fn renew(&mut self, copy: &'static str) {
        match copy {
            "about" => self.check_members(),
            "ids" => self.ask_for_ids(),
            _ => self.fetch(&[copy]),
        }
    }

    /// Starts a timer, unless it runs.
    fn after(&mut self, wait: Duration, timer: Timer) {
        if !self.has_timer(timer) {
            self.timers.push((Instant::now() + wait, timer));
        }
    }

    fn has_timer(&self, timer: Timer) -> bool {
        self.timers.iter().any(|(_, running)| *running == timer)
    }

    /// Starts a timer that ends at another moment on each page, as `spreadFor` in `long-lists.js` has it.
    fn after_spread(&mut self, timer: Timer) {
        self.after_spread_by(1, timer);
    }

    /// The same within one part in so many of that time.
    fn after_spread_by(&mut self, parts: u32, timer: Timer) {
        let delay =
            if self.known_people > SHORT_LIST { self.random.usize(..6 * self.known_people) } else { 0 };
        self.after(Duration::from_millis(delay as u64) / parts, timer);
    }

    /// Asks for each of these reads, as `throttle.js` does: never twice at a time, and with a pause after each answer.
    fn fetch(&mut self, services: &[&'static str]) {
        for &service in services {
            if let Some(is_due) = self.busy.get_mut(service) {
                *is_due = true;
            } else {
                self.busy.insert(service, false);
                self.ask_for(service);
            }
        }
    }

    fn ask_for(&mut self, service: &'static str) {
        let joined = if service == "preferences" { "full_preferences" } else { service };
        let limit = if self.has_many_channels { FIRST_CHANNELS } else { MOST_LISTED };
        match service {
            "people" => self.ask_for_people(),
            DELETED_ACCOUNTS => {
                let id = self.new_id();
                self.send(id.clone(), json!({ "service": "people_updates", "since": self.checked.0 }));
                self.checked.1 = Some(id);
            }
            "directory" => self.ask(service, json!({ "limit": limit })),
            _ if self.acquaintances.is_some() && self.lists.join(joined) => {}
            _ => self.ask(service, json!({})),
        }
    }

    fn pause(&mut self, service: &str) {
        let Some((&service, _)) = self.busy.get_key_value(service) else { return };
        let pause = match service {
            "features" | "team" => Duration::ZERO,
            "preferences" | "sidebar" | "saved" => SECOND * 3 / 10,
            "people" | "custom_emoji" | "retention_policy" => SECOND,
            _ => SECOND / 2,
        };
        self.after(pause, Timer::Pause(service));
    }

    fn ask(&mut self, service: &str, mut keys: Value) {
        keys["service"] = service.into();
        let id = self.new_id();
        self.send(id, keys);
    }

    fn new_id(&mut self) -> String {
        format!("{:032x}", self.random.u128(..))
    }

    fn send(&mut self, id: String, mut request: Value) {
        request["request_id"] = id.as_str().into();
        self.unsent.push(request.to_string());
        self.asked.insert(id, request);
    }

    /// Sends a request that is never repeated.
    fn signal(&mut self, service: &str, mut keys: Value) {
        keys["service"] = service.into();
        self.unsent.push(keys.to_string());
    }
}

/// Adds a conversation to the keys of a request. Reads and writes name the other person under different keys.
fn place(conversation: Conversation, person_key: &str, mut keys: Value) -> Value {
    match conversation {
        Conversation::Channel(number) => keys["channel"] = channel(number).into(),
        Conversation::Private(number) => keys[person_key] = person(number).into(),
    }
    keys
}
