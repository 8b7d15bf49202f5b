//! Generates a team through ordinary requests, so that any release can hold it.
//!
//! Everything in it is in proportion to the number of people, also each of the large things at which `samples.yaml` aims.

use std::thread;

use fastrand::Rng;
use papo_protocol::operation::React;
use papo_service::Failure;
use serde_json::{Map, Value, json};

use super::chat::Chat;
use crate::words::{sentence, word};

/// The smallest team that has all of those things.
pub(crate) const FEWEST_PEOPLE: u16 = 20;
/// She is in every channel, has a private conversation with one in five people, and has read nothing.
pub(super) const ADMINISTRATOR: &str = "ana";
pub(super) const PASSWORD: &str = "um bom segredo";
/// The channel with everybody.
pub(super) const EVERYBODY: &str = "geral";
/// A private channel with everybody, which only the last samples use, and destroy.
const DOOMED: &str = "condenado";
const PEOPLE_PER_CHANNEL: usize = 5;
const MESSAGES_PER_PERSON: usize = 4;
/// The first people write the replies of the long thread. The first two are in every channel, and the very first writes a quarter of all messages.
const REGULARS: usize = 10;
const PEOPLE_PER_REACTION: usize = 10;
/// The rest is left for the samples.
const MOST_REACTIONS: usize = React::MAX_REACTIONS - 10;
const CONNECTIONS: usize = 32;

pub(super) struct Team {
    /// The session of each person.
    sessions: Vec<String>,
    /// The names, sessions and indices that samples refer to.
    pub(super) variables: Map<String, Value>,
}

impl Team {
    /// The name and the session of a person who is no regular. Consecutive numbers give different people.
    pub(super) fn someone(&self, number: usize) -> (String, &str) {
        let number = REGULARS + number % (self.sessions.len() - REGULARS);
        (person(number), &self.sessions[number])
    }
}

fn person(number: usize) -> String {
    format!("pessoa{number}")
}

fn channel(number: usize) -> String {
    format!("canal-{number}")
}

fn text(number: usize) -> String {
    sentence(&mut Rng::with_seed(number as u64))
}

struct Generator<'a> {
    chat: &'a Chat,
    go_on: &'a (dyn Fn() -> Result<(), Failure> + Sync),
    /// The session of the administrator.
    admin: String,
    sessions: Vec<String>,
}

pub(super) fn generate(
    chat: &Chat,
    people: usize,
    go_on: &(dyn Fn() -> Result<(), Failure> + Sync),
) -> Result<Team, Failure> {
    let invitation =
        chat.connect_operator()?.ask("invitation", json!({ "admin": true }))?.body["invitation"].take();
    let login = json!({ "user": ADMINISTRATOR, "password": PASSWORD, "invitation": invitation });
    let admin = session_in(&chat.connect()?.ask("login", login)?.body);
    let mut generator = Generator { chat, go_on, admin, sessions: Vec::new() };
    generator.add_people(people)?;
    generator.add_channels()?;
    generator.add_messages()?;
    let [thread, last_reply] = generator.add_long_thread()?;
    let Generator { admin, sessions, .. } = generator;
    let variables = [
        ("admin", admin.into()),
        ("administrator", ADMINISTRATOR.into()),
        ("password", PASSWORD.into()),
        ("everybody", EVERYBODY.into()),
        ("doomed", DOOMED.into()),
        ("writer", person(0).into()),
        ("leaver", person(1).into()),
        ("last_person", person(people - 1).into()),
        ("common_word", word(0).into()),
        ("thread", thread),
        ("last_reply", last_reply),
    ];
    Ok(Team {
        sessions,
        variables: variables.into_iter().map(|(name, value)| (name.to_owned(), value)).collect(),
    })
}

fn session_in(reply: &Value) -> String {
    reply["session"].as_str().unwrap_or_default().to_owned()
}

impl Generator<'_> {
    /// Sends `count` requests over several connections, and returns their replies in order.
    fn each(
        &self,
        service: &str,
        count: usize,
        keys: impl Fn(usize) -> Value,
    ) -> Result<Vec<Value>, Failure> {
        let (requests, go_on): (Vec<_>, _) = ((0..count).map(keys).collect(), self.go_on);
        thread::scope(|scope| {
            let mut senders = Vec::new();
            for share in requests.chunks(count.div_ceil(CONNECTIONS)) {
                let mut line = self.chat.connect()?;
                senders.push(scope.spawn(move || {
                    let send =
                        |keys: &Value| go_on().and_then(|()| Ok(line.ask(service, keys.clone())?.body));
                    share.iter().map(send).collect::<Result<Vec<_>, _>>()
                }));
            }
            let replies =
                senders.into_iter().map(|sender| sender.join().expect("a panic ends the measurement"));
            Ok(replies.collect::<Result<Vec<_>, _>>()?.concat())
        })
    }

    /// Returns the index of the write.
    fn write(&self, service: &str, keys: Value) -> Result<Value, Failure> {
        Ok(self.chat.connect()?.ask(service, keys)?.body["index"].take())
    }

    fn channels(&self) -> usize {
        self.sessions.len() / PEOPLE_PER_CHANNEL
    }

    /// They use single sign-on, so no password has to be hashed.
    fn add_people(&mut self, people: usize) -> Result<(), Failure> {
        let logins = self.each("sso_login", people, |n| {
            json!({ "user": person(n), "issuer": "bench", "subject": person(n), "session_seconds": 86_400 })
        })?;
        self.sessions = logins.iter().map(session_in).collect();
        self.each("profile", people, |n| {
            let shown = format!("{} {}", word(100 + n % 50), word(10_000 + n));
            json!({ "session": self.sessions[n], "display_name": shown })
        })?;
        let address = |n| format!("{}@example.org", person(n));
        self.each("directory_entry", people, |n| {
            json!({ "session": self.admin, "user": person(n), "user_name": address(n), "external_id": person(n) })
        })?;
        self.each(
            "email",
            people,
            |n| json!({ "session": self.admin, "user": person(n), "email": address(n) }),
        )?;
        Ok(())
    }

    fn add_channels(&self) -> Result<(), Failure> {
        let (admin, sessions, channels) = (&self.admin, &self.sessions, self.channels());
        let people = sessions.len();
        self.write("channel", json!({ "session": admin, "channel": EVERYBODY }))?;
        self.write("join", json!({ "session": admin, "channel": EVERYBODY }))?;
        self.each("join", people, |n| json!({ "session": sessions[n], "channel": EVERYBODY }))?;
        self.write("channel", json!({ "session": admin, "channel": DOOMED, "private": true }))?;
        self.each("invite", people, |n| json!({ "session": admin, "channel": DOOMED, "user": person(n) }))?;
        self.each("channel", channels, |n| json!({ "session": sessions[n], "channel": channel(n) }))?;
        self.each("join", people, |n| json!({ "session": sessions[n], "channel": channel(n % channels) }))?;
        for session in [admin, &sessions[0], &sessions[1]] {
            self.each("join", channels, |n| json!({ "session": session, "channel": channel(n) }))?;
        }
        Ok(())
    }

    fn add_messages(&self) -> Result<(), Failure> {
        let (admin, sessions, channels) = (&self.admin, &self.sessions, self.channels());
        let people = sessions.len();
        self.each("publish", MESSAGES_PER_PERSON * people, |n| {
            let author = n / MESSAGES_PER_PERSON;
            let (author, to) = match n % MESSAGES_PER_PERSON {
                0 => (0, channel(author % channels)),
                1 => (author, DOOMED.to_owned()),
                _ => (author, EVERYBODY.to_owned()),
            };
            json!({ "session": sessions[author], "channel": to, "message": text(n) })
        })?;
        for author in [|n| n, |_| 0] {
            self.each(
                "message",
                channels,
                |n| json!({ "session": sessions[author(n)], "dst": ADMINISTRATOR, "message": text(n) }),
            )?;
        }
        let roots = self.each(
            "publish",
            channels,
            |n| json!({ "session": admin, "channel": channel(n), "message": text(n) }),
        )?;
        self.each("publish", channels, |n| {
            let mention = format!("@{ADMINISTRATOR} {}", text(n));
            json!({ "session": sessions[n], "channel": channel(n), "message": mention, "reply_to": roots[n]["index"] })
        })?;
        Ok(())
    }

    /// Everybody follows it, and many have reacted to its first message. Returns that message and the last reply.
    fn add_long_thread(&self) -> Result<[Value; 2], Failure> {
        let (sessions, people) = (&self.sessions, self.sessions.len());
        let root = self
            .write("publish", json!({ "session": self.admin, "channel": EVERYBODY, "message": text(0) }))?;
        let reply = |n: usize| json!({ "session": sessions[n % REGULARS], "channel": EVERYBODY, "message": text(n), "reply_to": root });
        self.each("publish", people - 1, reply)?;
        let last = self.write("publish", reply(people))?;
        self.each("follow", people, |n| json!({ "session": sessions[n], "target": root }))?;
        self.each(
            "react",
            (people / PEOPLE_PER_REACTION).min(MOST_REACTIONS),
            |n| json!({ "session": sessions[n], "target": root, "emoji": "👍" }),
        )?;
        Ok([root, last])
    }
}
