use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::accounts::twins::{Likeness, pair};
use crate::chat::query::PAGE_ITEMS;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::{NameKind, NameRef};

/// Lists pairs of accounts that may belong to one person. For administrators and operators.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Doubles {
    /// Lists only the pairs of this account, with every duplicate that its deactivation would reach.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
}

/// The pairs of which at least one account is active, and none was given up.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DoubleList {
    /// At most 200. Those that nobody has decided come first.
    pub doubles: Vec<Double>,
    /// How many there are.
    pub total: usize,
}

/// One pair.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Double {
    /// The older account.
    pub user: String,
    /// The newer one.
    pub other: String,
    /// What they have in common.
    pub reason: Likeness,
    /// Whether deactivating one deactivates both.
    pub confirmed: bool,
}

impl QueryHandler for Doubles {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::AuthenticatedOrOperator,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.person.iter_mut().map(|person| (NameKind::User, person)).collect()
    }
}

impl QueryRule for Doubles {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let mut pairs = chat.possible_twins();
        let mut reached = BTreeSet::new();
        if let Some(name) = &self.person {
            let person = chat.named_user(name)?;
            pairs.retain(|(one, other), _| *one == person || *other == person);
            reached.extend(chat.active_twins(person).map(|twin| pair(person, twin)));
        }
        for twins in &reached {
            pairs.entry(*twins).or_default();
        }
        let mut pairs: Vec<_> = pairs.into_iter().collect();
        pairs.sort_by_key(|(_, reason)| *reason == Likeness::Administrator);
        let name = |user| chat.user_names().display(user).to_owned();
        let doubles = pairs.iter().take(PAGE_ITEMS).map(|&((one, other), reason)| Double {
            user: name(one),
            other: name(other),
            reason,
            confirmed: reached.contains(&(one, other)) || chat.are_twins(one, other),
        });
        Ok(Plan::Reply(QueryReply::Doubles(Box::new(DoubleList {
            doubles: doubles.collect(),
            total: pairs.len(),
        }))))
    }
}
