//! What the read `storage` tells of the quotas.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::operation::Holding;
use papo_protocol::query::{AccountLimits, AccountUsage, StorageInfo, UsageOf};

use super::payers::{ANONYMOUS, payer_for_bot};
use super::quotas::percent;
use super::{Quotas, Totals};
use crate::ChatState;

/// How many accounts administrators are shown.
const HEAVIEST: usize = 100;

/// Adds the user's own use to a reply, and for an administrator that of the fullest accounts.
pub fn add_usage(chat: &ChatState, quotas: &Quotas, now: WallTime, user: Index, reply: &mut StorageInfo) {
    let (names, all) = (chat.accounts.user_names(), &chat.usage.totals.0);
    let clearing: BTreeSet<Index> = chat.usage.clearing.values().map(|order| order.payer).collect();
    let describe = |payer: Index, totals: &Totals| AccountUsage {
        user: None,
        of: if payer == ANONYMOUS { UsageOf::Anonymous } else { UsageOf::Account },
        disk: totals.disk,
        memory: totals.memory,
        writes: quotas.writes_percent(totals, now),
        channels: totals.count(Holding::Channel),
        bots: totals.count(Holding::Bot) + totals.count(Holding::Hook),
        files: totals.count(Holding::File),
        clearing: clearing.contains(&payer) || chat.messages.is_deleting_messages_of(payer),
    };
    let named = |(payer, usage): (Index, AccountUsage)| AccountUsage {
        user: (usage.of == UsageOf::Account).then(|| names.display(payer).to_owned()),
        ..usage
    };
    let limit = |bytes| (bytes != Quotas::NO_LIMIT).then_some(bytes);
    reply.limits = Some(AccountLimits { disk: limit(quotas.disk), memory: limit(quotas.memory) });
    let own = payer_for_bot(chat, user);
    reply.usage = Some(named((own, describe(own, all.get(&own).unwrap_or(&Totals::default())))));
    if !chat.accounts.is_admin(user) {
        return;
    }
    let mut deleted = AccountUsage { of: UsageOf::Deleted, ..AccountUsage::default() };
    let mut rows = Vec::new();
    for (&payer, totals) in all {
        let usage = describe(payer, totals);
        if names.is_deleted(payer) {
            deleted.disk += usage.disk;
            deleted.memory += usage.memory;
            deleted.channels += usage.channels;
            deleted.bots += usage.bots;
            deleted.files += usage.files;
            deleted.clearing |= usage.clearing;
        } else {
            rows.push((payer, usage));
        }
    }
    rows.push((ANONYMOUS, deleted));
    rows.retain(|(_, usage)| usage.disk + usage.memory + usage.writes > 0 || usage.clearing);
    rows.sort_by_cached_key(|(_, usage)| {
        let fullness = percent(usage.disk, quotas.disk).max(percent(usage.memory, quotas.memory));
        Reverse((usage.clearing, fullness.max(usage.writes), usage.disk + usage.memory))
    });
    reply.heaviest = rows.into_iter().take(HEAVIEST).map(named).collect();
}
