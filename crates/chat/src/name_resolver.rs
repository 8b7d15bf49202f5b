use papo_protocol::PasswordHash;
use papo_protocol::log::{Entry, Index, Name, NameKind, NameRef, Payload, Salt};
use papo_protocol::operation::{Field, Operation, SendMessage, SendToChannel, UploadChunk};

use crate::names::Names;
use crate::{ChatState, channels};

/// Replaces names by ids on the way into the log, and salts texts.
///
/// Only the coordinator can do that, because a name may have been introduced by an entry that is not applied
/// yet. Those names are kept here.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NameResolver {
    users: Names,
    channels: Names,
}

impl NameResolver {
    /// Returns the author and the payload of the entry `index` as the log will hold them. The entry
    /// introduces the author, and a new name in the payload, if they have no id yet.
    pub fn resolve(
        &mut self,
        chat: &ChatState,
        index: Index,
        author: Option<&Name>,
        mut payload: Payload,
        salt: Salt,
    ) -> (NameRef, Payload) {
        let author = author.map_or(NameRef::NONE, |name| {
            self.id_of(chat, NameKind::User, name)
                .map_or_else(|| self.introduce(NameKind::User, index, name, salt.derive(0)), NameRef::ById)
        });
        let is_imported = payload.is_imported();
        if let Some(operation) = payload.operation_mut() {
            self.resolve_operation(chat, index, operation, salt);
            // It will be refused, and its text would take room on the disks until the log is rewritten.
            match operation {
                Operation::SendToChannel(SendToChannel { channel: to, message, .. })
                | Operation::SendMessage(SendMessage { dst: to, message, .. })
                    if *to == NameRef::NONE && !is_imported =>
                {
                    message.erase();
                }
                _ => {}
            }
            if let Some((_, mentions, _)) = operation.handler_mut().mentions_mut() {
                // The account may have been deleted since the request arrived.
                mentions.0.retain(|user| *user != NameRef::NONE);
            }
        }
        (author, payload)
    }

    fn resolve_operation(&mut self, chat: &ChatState, index: Index, operation: &mut Operation, salt: Salt) {
        if let Operation::UploadChunk(UploadChunk { data: Some(data), seal, .. }) = operation {
            *seal = data.digest().into();
        }
        let mut lacks_channel = false;
        for (field, number) in operation.fields_mut().into_iter().zip((1..=u8::MAX).cycle()) {
            match field {
                Field::Text(_, text) => *text = text.salted(salt.derive(number)),
                Field::Hash(hash) => {
                    if let Some(PasswordHash(hash)) = hash {
                        *hash = hash.salted(salt.derive(number));
                    }
                }
                Field::InvitationGrant(_) | Field::ExistingName(_, _, NameRef::ById(_)) => {}
                Field::ExistingName(kind, _, name) => {
                    let id = name.name().and_then(|name| self.id_of(chat, kind, name));
                    lacks_channel |= kind == NameKind::Channel && id.is_none();
                    *name = id.map_or(NameRef::NONE, NameRef::ById);
                }
                Field::NewName(kind, _, name) => {
                    let Some(new) = name.name().cloned() else { continue };
                    *name = match self.id_of(chat, kind, &new) {
                        Some(id) => NameRef::ById(id),
                        // An id is the index of an entry, so an entry that introduces its author has none left for a bot.
                        None if self.names(kind).has(index) => NameRef::NONE,
                        // It will be refused. Its author may hear that from a quicker servidor, and correct the channel at once.
                        None if lacks_channel => NameRef::NONE,
                        None => self.introduce(kind, index, &new, salt.derive(number)),
                    };
                }
            }
        }
    }

    /// Records the names introduced by an entry that another coordinator appended and that is not applied
    /// yet.
    pub fn learn(&mut self, entry: &Entry) {
        let mut payload = entry.payload.clone();
        let fields = payload.operation_mut().map(Operation::fields_mut).unwrap_or_default();
        let new = fields.into_iter().filter_map(|field| match field {
            Field::NewName(kind, _, NameRef::New(name)) => Some((kind, &*name)),
            _ => None,
        });
        let author = match &entry.author {
            NameRef::New(name) => Some((NameKind::User, name)),
            _ => None,
        };
        for (kind, name) in author.into_iter().chain(new) {
            self.names(kind).introduce(entry.index, name);
        }
    }

    /// Removes the names introduced up to `index`, because the applied state has them now.
    pub fn prune_up_to(&mut self, index: Index) {
        self.users.prune_up_to(index);
        self.channels.prune_up_to(index);
    }

    fn names(&mut self, kind: NameKind) -> &mut Names {
        match kind {
            NameKind::User => &mut self.users,
            NameKind::Channel => &mut self.channels,
        }
    }

    /// The id of the user or channel with that name.
    pub fn id_of(&mut self, chat: &ChatState, kind: NameKind, name: &Name) -> Option<Index> {
        // Entries that are not applied yet are newer: the name may belong to another user by now.
        self.names(kind).find(name).or_else(|| channels::id_of(chat, kind, name))
    }

    fn introduce(&mut self, kind: NameKind, index: Index, name: &Name, salt: Salt) -> NameRef {
        let name = name.to_text(salt);
        self.names(kind).introduce(index, &name);
        NameRef::New(name)
    }
}
