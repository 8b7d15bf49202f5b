//! Turns old entries into today's, one for one.
//!
//! The old rules decide what took effect. What they refused, or took for a retry, becomes [`Payload::Noop`], because today's rules might
//! accept it: a message to `GERAL` was refused, and would now appear in `geral`.
//!
//! **The result must never change**, or disks that two releases convert would hold different histories. A test pins its digest.

use std::collections::{HashMap, HashSet};

use papo_chat::{ChatState, NameResolver, channels};
use papo_protocol::log::{Bootstrap, Entry, Index, Name, NameKind, NameRef, Payload, RequestId, Salt};
use papo_protocol::operation::{CreateChannel, Join, Leave, Login, SendMessage, SendToChannel};
use papo_protocol::wire::names;
use papo_protocol::{Operation, Outcome, RequestKey};

use super::Cause;
use super::read::{OldEntry, OldOperation};

/// Cluster version 1 can do all that the old rules 1 and 2 could.
const CLUSTER_VERSION: u32 = 1;
const HOUR_NANOS: i64 = 3_600_000_000_000;
/// For how many full hours the old release remembered a request.
const REMEMBERED_HOURS: i64 = 24;
/// How much of a name is kept if it needs a number, so that it does not get too long.
const NUMBERED_LETTERS: usize = 56;

pub(crate) struct Translator {
    salt_key: [u8; 32],
    /// The state after the entries that were translated so far.
    chat: ChatState,
    users: Registry,
    channels: Registry,
    /// The requests that the old release would remember, each with its hour.
    requests: HashMap<RequestKey, i64>,
    hour: i64,
}

impl Translator {
    pub(crate) fn new(secret: &str) -> Self {
        Self {
            salt_key: blake3::derive_key("papo salts of converted entries", secret.as_bytes()),
            chat: ChatState::new(),
            users: Registry::default(),
            channels: Registry::default(),
            requests: HashMap::new(),
            hour: i64::MIN,
        }
    }

    /// Translates the next entry.
    pub(crate) fn translate(&mut self, old: OldEntry) -> Result<Entry, Cause> {
        let is_retry = self.is_retry(&old);
        let OldEntry { index, epoch, lamport, time, author, request_id, operation } = old;
        // Nobody could log in under an imported name. Today anybody could, and would get its private messages. So it becomes an account
        // without a session, and loses its request id, which was public: a retry of a login is answered with a session.
        let (operation, request_id) = match operation {
            OldOperation::Imported { operation, .. } if matches!(*operation, OldOperation::Login { .. }) => {
                (*operation, None)
            }
            operation => (operation, request_id),
        };
        let (author, payload) = self.payload(&author, operation, is_retry).unwrap_or((None, Payload::Noop));
        let request_id = request_id.and_then(|id| self.request_id(id, author.as_ref(), &payload));
        // The old release asked for a session only for these.
        let is_authenticated = matches!(payload, Payload::Chat(Operation::Join(_) | Operation::Leave(_)));
        let (author, payload) = NameResolver::default().resolve(
            &self.chat,
            index,
            author.as_ref(),
            payload,
            self.salt(epoch, index),
        );
        let entry = Entry { index, epoch, lamport, time, author, is_authenticated, request_id, payload };
        let result = self.chat.apply(&entry);
        if entry.payload.operation().is_some()
            && (result.outcome != Outcome::Done || result.retry_of.is_some())
        {
            return Err(Cause::Untranslatable(index));
        }
        Ok(entry)
    }

    fn salt(&self, epoch: u64, index: Index) -> Salt {
        let hash =
            blake3::keyed_hash(&self.salt_key, [epoch.to_le_bytes(), index.to_le_bytes()].as_flattened());
        Salt(*hash.as_bytes().first_chunk().expect("a hash is longer than a salt"))
    }

    fn is_retry(&mut self, old: &OldEntry) -> bool {
        let hour = old.time.as_nanos().div_euclid(HOUR_NANOS);
        if hour > self.hour {
            self.hour = hour;
            self.requests.retain(|_, of| *of >= hour - REMEMBERED_HOURS);
        }
        let Some(id) = &old.request_id else { return false };
        let key = RequestKey::of(&old.author, id);
        let is_known = self.requests.contains_key(&key);
        self.requests.entry(key).or_insert(self.hour);
        is_known
    }

    /// Keeps the id, so that a retry after the upgrade takes no effect. But `ana` and `ANA` were two authors, and may have used the same.
    fn request_id(&self, id: RequestId, author: Option<&Name>, payload: &Payload) -> Option<RequestId> {
        let id = match id {
            _ if !payload.is_requestable() => return None,
            RequestId::Client(id) if payload.operation().is_none() => RequestId::Operator(id),
            id => id,
        };
        let user = author.map_or(Some(0), |author| channels::id_of(&self.chat, NameKind::User, author));
        user.and_then(|user| self.chat.recall(&RequestKey::of_user(user, &id))).is_none().then_some(id)
    }

    /// Returns the author and the payload, or `None` if the entry had no effect.
    fn payload(
        &mut self,
        author: &str,
        old: OldOperation,
        is_retry: bool,
    ) -> Option<(Option<Name>, Payload)> {
        let payload = match old {
            OldOperation::Genesis(old) => {
                Payload::Bootstrap(Bootstrap { cluster_version: CLUSTER_VERSION, ..old })
            }
            OldOperation::AddMember(voter) => Payload::AddVoter(voter),
            OldOperation::RemoveMember { member, replaced_by } => {
                Payload::RemoveVoter { voter: member, replaced_by }
            }
            OldOperation::RaiseRules(rules) => Payload::RaiseClusterVersion(rules.min(CLUSTER_VERSION)),
            _ if is_retry => return None,
            OldOperation::Admit { name } => Payload::AddDesiredMember { name },
            OldOperation::Dismiss { name } => Payload::RemoveDesiredMember { name },
            OldOperation::Imported { operation, time, clock } => {
                let (author, operation) = self.operation("", *operation)?;
                return Some((author, Payload::Imported { operation, time, clock }));
            }
            old => return self.operation(author, old).map(|(author, operation)| (author, operation.into())),
        };
        Some((None, payload))
    }

    fn operation(&mut self, author: &str, old: OldOperation) -> Option<(Option<Name>, Operation)> {
        Some(match old {
            OldOperation::Login { user } => {
                let is_free =
                    |name: &Name| self.chat.accounts.user(name).is_none() && name.key != Name::DELETED_USER;
                (Some(self.users.register(user, is_free)?), Login::default().into())
            }
            OldOperation::Channel { channel } => {
                let channel =
                    self.channels.register(channel, |name| self.chat.channels.channel(name).is_none())?;
                (self.author(author), CreateChannel { channel: channel.into(), private: false }.into())
            }
            OldOperation::Publish { channel, user, message } => {
                (self.author(&user), SendToChannel::new(self.channel(&channel)?, message.into()).into())
            }
            OldOperation::Message { src, dst, message } => {
                (self.author(&src), SendMessage::new(self.users.find(&dst)?.into(), message.into()).into())
            }
            OldOperation::Join { user, channel } => {
                (Some(self.users.find(&user)?), Join { channel: self.channel(&channel)? }.into())
            }
            OldOperation::Leave { user, channel } => {
                (Some(self.users.find(&user)?), Leave { channel: self.channel(&channel)? }.into())
            }
            _ => return None,
        })
    }

    fn channel(&self, display: &str) -> Option<NameRef> {
        self.channels.find(display).map(NameRef::from)
    }

    /// Authors needed no login, and their names were not checked. Today's log cannot hold a line break in a name.
    fn author(&self, display: &str) -> Option<Name> {
        self.users.find(display).or_else(|| (!display.is_empty()).then(|| name(display.replace('\n', " "))))
    }
}

/// The users or the channels, by the old rules: unique by their old key, and found only in their exact spelling.
#[derive(Default)]
struct Registry {
    old_keys: HashSet<String>,
    /// Today's names, by their old spelling.
    names: HashMap<String, Name>,
}

impl Registry {
    fn find(&self, display: &str) -> Option<Name> {
        self.names.get(display).cloned()
    }

    /// Returns today's name, or `None` if the old one was taken. `ı` and `i` are one letter now: the later of two such names gets a number.
    fn register(&mut self, old: Name, is_free: impl Fn(&Name) -> bool) -> Option<Name> {
        if self.names.contains_key(&old.display) || !self.old_keys.insert(old.key) {
            return None;
        }
        let stem: String = old.display.chars().take(NUMBERED_LETTERS).collect();
        let numbered = (2..u32::MAX).map(|number| format!("{stem} ({number})"));
        let new = std::iter::once(old.display.clone()).chain(numbered).map(name).find(is_free)?;
        if new.display != old.display {
            tracing::warn!(
                from = old.display,
                to = new.display,
                "renamed: the name counts as another one now"
            );
        }
        self.names.insert(old.display, new.clone());
        Some(new)
    }
}

fn name(display: String) -> Name {
    Name { key: names::key(&display), display }
}
