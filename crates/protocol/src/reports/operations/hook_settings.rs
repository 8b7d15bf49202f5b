use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::BaseLanguage;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameKind, NameRef};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Replaces the settings of a hook that the author manages. `tokens` lists them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetHookSettings {
    /// The id of the hook.
    pub id: u64,
    /// Up to 10 members of its channel, or handles. A new alert, a worse state and the end of its calls mention them.
    #[serde(default)]
    pub notify: Vec<NameRef>,
    /// The longest pause between two calls, in seconds, up to 45 days. The hook posts once when a call is late by a tenth of this, but
    /// by at least 15 seconds and at most an hour. It posts again when the calls return. Without this key, it expects none.
    #[serde(default)]
    pub expect_every: Option<u32>,
    /// The language of the texts that Papo writes for it. The default is `en`.
    #[serde(default)]
    pub language: Option<BaseLanguage>,
    /// Its channel, so that a backup drops both together. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub channel: Option<NameRef>,
}

impl SetHookSettings {
    /// The most names in `notify`.
    pub const MAX_NOTIFIED: usize = 10;

    /// The largest `expect_every`. A monthly job fits.
    pub const MAX_PAUSE: u32 = 45 * 24 * 60 * 60;
}

impl OperationHandler for SetHookSettings {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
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
        let channel =
            self.channel.as_mut().map(|name| Field::ExistingName(NameKind::Channel, "channel", name));
        let notified = self.notify.iter_mut().map(|name| Field::ExistingName(NameKind::User, "notify", name));
        channel.into_iter().chain(notified).collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        require(
            self.notify.len() <= Self::MAX_NOTIFIED,
            "notify",
            "uma lista de até 10 nomes",
            "a list of up to 10 names",
        )?;
        require(
            self.expect_every.is_none_or(|seconds| (1..=Self::MAX_PAUSE).contains(&seconds)),
            "expect_every",
            "um número de segundos de 1 a 3888000, que são 45 dias",
            "a number of seconds from 1 to 3888000, which is 45 days",
        )
    }

    fn mentioned_mut(&mut self) -> Option<&mut Vec<NameRef>> {
        Some(&mut self.notify)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::HookSettings.of_key(&self.id))
    }
}
