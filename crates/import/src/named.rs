//! The users and channels that a record names, and what it decides about them.

use papo_protocol::Operation;
use papo_protocol::consequences::{ConflictKey, Decision, Effects, MergeRule, Origin, Thing};
use papo_protocol::log::{Index, NameKind, NameRef};
use papo_protocol::operation::Field;

use crate::scratch::hash;

/// A user or a channel that a record names.
#[derive(Clone, Debug)]
pub(crate) struct Named {
    pub(crate) kind: NameKind,
    pub(crate) id: Index,
    pub(crate) name: String,
}

/// A record as its operation has declared it, with the ids of its own log.
pub(crate) struct Meaning {
    /// The author, whose name is empty if there is none, and then the names in the operation.
    pub(crate) named: Vec<Named>,
    pub(crate) effects: Effects,
}

impl Meaning {
    /// `ids` are those of the record's provenance. In a log without them, a hash of the name stands for one.
    pub(crate) fn of(author: &str, operation: &Operation, ids: &[Index]) -> Self {
        Self::with_ids(author, operation, |position, _, name| {
            ids.get(position).copied().unwrap_or_else(|| id_of_name(name))
        })
    }

    /// `id_of` gets each name with its position in [`Meaning::named`].
    pub(crate) fn with_ids(
        author: &str,
        operation: &Operation,
        mut id_of: impl FnMut(usize, NameKind, &str) -> Index,
    ) -> Self {
        let author_id = if author.is_empty() { 0 } else { id_of(0, NameKind::User, author) };
        let mut named = vec![Named { kind: NameKind::User, id: author_id, name: author.to_owned() }];
        let mut operation = operation.clone();
        for (kind, name) in operation.fields_mut().into_iter().filter_map(Field::into_name) {
            let id = id_of(named.len(), kind, name.display());
            named.push(Named { kind, id, name: name.display().to_owned() });
            *name = NameRef::ById(id);
        }
        Self { named, effects: operation.handler().effects(&NameRef::ById(author_id)) }
    }

    pub(crate) fn author(&self) -> &Named {
        &self.named[0]
    }

    /// The last user whom the operation names, or else its author.
    pub(crate) fn last_user(&self) -> &Named {
        self.named.iter().rfind(|it| it.kind == NameKind::User).unwrap_or(self.author())
    }

    /// The channel to which the record belongs.
    pub(crate) fn channel(&self) -> Option<&Named> {
        self.named.iter().find(|it| it.kind == NameKind::Channel && !self.effects.has_loose_names)
    }

    pub(crate) fn find(&self, kind: NameKind, id: Index) -> Option<&Named> {
        self.named.iter().find(|it| it.kind == kind && it.id == id)
    }

    /// Call it if the record's channel is private.
    pub(crate) fn make_private(&mut self) {
        if let Some(effects) = self.effects.in_private_channel.take() {
            self.effects = *effects;
        }
    }

    /// The first decision of this kind.
    pub(crate) fn decision(&self, conflict_key: ConflictKey) -> Option<&Decision> {
        self.effects.decisions.iter().find(|decision| decision.thing.conflict_key == conflict_key)
    }

    /// The thing of this kind that the record ends.
    pub(crate) fn ended(&self, conflict_key: ConflictKey) -> Option<&Thing> {
        self.decision(conflict_key)
            .filter(|decision| decision.merge_rule == MergeRule::End)
            .map(|decision| &decision.thing)
    }

    pub(crate) fn origin(&self) -> Option<Origin> {
        self.effects.introduced.map(|(origin, _)| origin)
    }

    pub(crate) fn makes_a_channel(&self) -> bool {
        self.origin().is_some_and(|origin| origin.kind() == NameKind::Channel && origin != Origin::Alias)
    }

    pub(crate) fn deletes_a_channel(&self) -> bool {
        self.ended(ConflictKey::Existence).is_some_and(|thing| thing.channel.is_some())
    }

    /// Whether the record deletes an account or a channel.
    pub(crate) fn frees_a_name(&self) -> bool {
        self.ended(ConflictKey::Existence).is_some_and(|thing| thing.entry.is_none())
    }
}

pub(crate) fn id_of_name(name: &str) -> Index {
    hash(name)
}
