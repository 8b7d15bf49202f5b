use std::collections::BTreeSet;

use papo_protocol::Refusal;
use papo_protocol::query::{Double, DoubleList, Doubles, Likeness, PAGE_ITEMS, QueryReply};

use crate::accounts::twins::pair;
use crate::matching;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Doubles {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        asker.administrator()?;
        let chat = asker.chat;
        let mut pairs = matching::possible_duplicates(chat);
        let mut reached = BTreeSet::new();
        if let Some(name) = &self.person {
            let person = chat.accounts.named_user(name)?;
            pairs.retain(|(one, other), _| *one == person || *other == person);
            reached.extend(matching::active_duplicates(chat, person).map(|twin| pair(person, twin)));
        }
        for twins in &reached {
            pairs.entry(*twins).or_default();
        }
        let mut pairs: Vec<_> = pairs.into_iter().collect();
        pairs.sort_by_key(|(_, reason)| *reason == Likeness::Administrator);
        let name = |user| chat.accounts.user_names().display(user).to_owned();
        let doubles = pairs.iter().take(PAGE_ITEMS).map(|&((one, other), reason)| Double {
            user: name(one),
            other: name(other),
            reason,
            confirmed: reached.contains(&(one, other)) || matching::are_duplicates(chat, one, other),
        });
        Ok(Plan::Reply(QueryReply::Doubles(Box::new(DoubleList {
            doubles: doubles.collect(),
            total: pairs.len(),
        }))))
    }
}
