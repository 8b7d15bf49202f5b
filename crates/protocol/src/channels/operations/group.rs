use std::hash::{Hash, Hasher};
use std::ops::RangeInclusive;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{Effects, Origin};
use crate::log::{Name, NameKind, NameRef, Salt};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Begins a private conversation of several people, unless exactly these people have one.
///
/// It is a private channel that nobody moderates, so clients that know no groups can take part.
///
/// It has 2 to 19 people besides the author. The reply has its `channel`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct CreateGroup {
    /// The people besides the author.
    pub users: Vec<NameRef>,
    /// A random name. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub channel: Option<NameRef>,
}

/// Leaves out the name, which each attempt of a request draws again.
impl Hash for CreateGroup {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.users.hash(state);
    }
}

impl CreateGroup {
    /// How many people a group has at first, including the author.
    pub const SIZE: RangeInclusive<usize> = 3..=20;

    /// The request, without what the servidor sets.
    pub const fn new(users: Vec<NameRef>) -> Self {
        Self { users, channel: None }
    }

    /// The name of a group or of an imported private conversation, from a random number.
    pub fn drawn_name(random: u128) -> String {
        format!("grupo-{:012x}", random >> 80)
    }

    /// Whether a name has the form of those that are drawn for groups.
    pub fn is_drawn_name(name: &str) -> bool {
        let digits = name.strip_prefix("grupo-").unwrap_or_default();
        digits.len() == 12 && digits.bytes().all(|digit| digit.is_ascii_hexdigit())
    }
}

impl OperationHandler for CreateGroup {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel = self.channel.as_mut().map(|name| Field::NewName(NameKind::Channel, "channel", name));
        let users = self.users.iter_mut().map(|user| Field::ExistingName(NameKind::User, "users", user));
        channel.into_iter().chain(users).collect()
    }

    fn use_random(&mut self, salt: Salt) {
        let name = Self::drawn_name(u128::from_le_bytes(salt.derive(u8::MAX).0));
        self.channel = Some(Name { display: name.clone(), key: name }.into());
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .introduces(Origin::Group, self.channel.as_ref().unwrap_or(&NameRef::NONE))
            .confidential()
    }
}
