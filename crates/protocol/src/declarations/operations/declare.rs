use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// The settings of a channel or of the chat that the file of `papo apply` has.
pub type DeclaredKeys = BTreeSet<DeclaredKey>;

/// A setting that the file of `papo apply` can have. The next run undoes a change to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub enum DeclaredKey {
    /// The name of the team.
    Name,
    /// Who may register.
    Registration,
    /// The age at which messages are erased.
    Retention,
    /// The subject of a channel.
    Subject,
    /// Whether new accounts join it.
    Default,
    /// Its handle.
    Handle,
    /// Its owner.
    Owner,
    /// Some of its members, by their names or by groups.
    Members,
}

/// Notes that the file of `papo apply` names a channel, a bot or a token, or else which settings of the whole chat it has.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct Declare {
    /// The channel.
    pub channel: Option<NameRef>,
    /// The bot.
    pub bot: Option<NameRef>,
    /// The id of the token or the hook.
    pub token: Option<u64>,
    /// The settings that the file has.
    pub keys: DeclaredKeys,
    /// Whether the file no longer names it. The file can still take it back without adopting it again.
    pub remove: bool,
}

impl OperationHandler for Declare {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Operator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: true,
        }
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let given = [self.channel.is_some(), self.bot.is_some(), self.token.is_some()];
        require(
            given.into_iter().filter(|is_given| *is_given).count() <= 1,
            "channel",
            "omitido junto a `bot` ou `token`, que também se excluem",
            "absent beside `bot` or `token`, which also exclude each other",
        )
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let channel = self.channel.as_mut().map(|it| Field::ExistingName(NameKind::Channel, "channel", it));
        let bot = self.bot.as_mut().map(|bot| Field::ExistingName(NameKind::User, "bot", bot));
        channel.into_iter().chain(bot).collect()
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(match (&self.channel, &self.bot, self.token) {
            (Some(channel), ..) => ConflictKey::Declaration.of_channel(channel),
            (_, Some(bot), _) => ConflictKey::Declaration.of_user(bot),
            (.., Some(token)) => ConflictKey::Declaration.of_key(&token),
            (None, None, None) => ConflictKey::Declaration.of_chat(),
        })
    }
}
