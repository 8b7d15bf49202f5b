//! Finds users and channels by their names.

use papo_protocol::log::{Index, Name, NameKind, NameRef};
use papo_protocol::operation::{Field, Operation};

use crate::ChatState;
use crate::names::Names;

/// The id of the user or channel with that name.
pub fn id_of(chat: &ChatState, kind: NameKind, name: &Name) -> Option<Index> {
    names(chat, kind).find(name)
}

fn names(chat: &ChatState, kind: NameKind) -> &Names {
    match kind {
        NameKind::User => chat.accounts.user_names(),
        NameKind::Channel => chat.channels.channel_names(),
    }
}

/// The last entry that deleted an account or a channel, and so freed its name; 0 for none.
pub fn name_freed_at(chat: &ChatState) -> Index {
    chat.accounts.account_deleted_at().max(chat.channels.channel_deleted_at())
}

/// Gives the operation of the entry `index` names instead of ids. In a request, which holds names
/// already, each becomes the [canonical name](ChatState::canonical_name).
pub(crate) fn put_names(chat: &ChatState, operation: &mut Operation, index: Index) {
    for field in operation.fields_mut() {
        if let Field::ExistingName(kind, _, name) | Field::NewName(kind, _, name) = field {
            *name = match name {
                NameRef::ByName(name) => canonical_name(chat, kind, name).into(),
                // The index of a request is 0. Its ids are of deleted accounts, which no name would find again.
                NameRef::ById(id) if *id == 0 || index == 0 => continue,
                _ => names(chat, kind).name(name.id(index)).into(),
            };
        }
    }
}

/// Returns a name with the spellings that the log has of it, if the name is in use. The servidor that
/// introduced it may have had other Unicode tables.
pub(crate) fn canonical_name(chat: &ChatState, kind: NameKind, name: &Name) -> Name {
    let names = names(chat, kind);
    names.find(name).map_or_else(|| name.clone(), |id| names.name(id))
}
