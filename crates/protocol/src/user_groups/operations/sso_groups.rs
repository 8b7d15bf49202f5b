use std::collections::BTreeMap;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::credentials::identities::check_identity;
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::user_groups::id::{GroupId, check_group_name};

/// Tells all groups in which the provider counts somebody. A gateway does not send it for a claim that is missing or cut.
///
/// It is logged only if they have changed. Its author is then the account that the identity opens.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SsoGroups {
    /// See [`SingleSignOn::identity`](crate::operation::SingleSignOn::identity).
    pub identity: String,
    /// The names of the groups.
    pub groups: Vec<Text>,
    /// Their ids, in the same order. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub ids: Vec<GroupId>,
}

impl SsoGroups {
    /// The most groups of one person.
    pub const MAX_GROUPS: usize = 400;
    /// The most bytes of all their names. With the ids, they still fit into the request that restores them.
    const MAX_BYTES: usize = 40 * 1024;

    /// The request, or `None` if there are too many groups. It leaves out names that no channel could be tied to.
    pub fn new<'a>(identity: String, names: impl IntoIterator<Item = &'a str>) -> Option<Self> {
        let usable = names.into_iter().filter(|name| check_group_name("groups", name).is_ok());
        let by_id: BTreeMap<_, _> =
            usable.map(|name| (GroupId::of_provider(name), Text::from(name))).collect();
        let (ids, groups): (_, Vec<_>) = by_id.into_iter().unzip();
        let bytes: usize = groups.iter().map(Text::len).sum();
        (groups.len() <= Self::MAX_GROUPS && bytes <= Self::MAX_BYTES).then_some(Self {
            identity,
            groups,
            ids,
        })
    }
}

impl OperationHandler for SsoGroups {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Gateway,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        check_identity(&self.identity)?;
        if is_restored {
            return Ok(());
        }
        let ordered = Self::new(self.identity.clone(), self.groups.iter().filter_map(Text::as_str));
        let fits = ordered.map(|ordered| *self = ordered).is_some();
        require(fits, "groups", "uma lista de até 400 nomes e 40 KiB", "a list of up to 400 names and 40 KiB")
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.groups.iter_mut().map(|name| Field::Text("groups", name)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        // A later login that found no change has logged no groups.
        Effects::new()
            .sets(ConflictKey::SsoGroups.of_user(author))
            .yields_to(ConflictKey::Identity.of_user(author))
    }
}
