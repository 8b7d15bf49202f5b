//! Tells the operator what a restore has left out or changed, and what to check.

use std::collections::BTreeMap;

use papo_protocol::consequences::{ConflictKey, MergeRule, Origin, Thing};
use papo_protocol::log::{Index, NameKind};
use papo_protocol::wire::timestamp;

use super::judge::Case;
use crate::here::{Here, is_deleted};

const WITHDRAWALS: &str =
    "These removals, deactivations and deletions of the backup are left out. Repeat those that should hold:";
const OTHERS: &str = "These records of the backup are left out:";
const UNINVITED: &str = "These people came with an invitation link that this chat had revoked. Deactivate those who must not stay:";
const CHANNELS: &str = "These channels are new here, or were deleted before this chat was restored. Check their members and hooks:";

/// By the decision of the chat and the service, how many records are left out, and the author and time of the last.
type LeftOut = BTreeMap<(String, &'static str), (u64, String)>;

#[derive(Default)]
pub(super) struct Report {
    withdrawals: LeftOut,
    others: LeftOut,
    uninvited: Vec<String>,
    channels: Vec<String>,
    pub(super) detached_replies: u64,
}

impl Report {
    /// Adds a record that the decision about `thing` has kept out. `index` is that of the thing's entry here, or 0.
    pub(super) fn add(&mut self, thing: &Thing, is_gone: bool, index: Index, case: &Case<'_>, here: &Here) {
        let Case { saved, meaning, ids, .. } = case;
        // Either side may have erased a name.
        let name = |kind, id: Option<Index>| {
            let ours = ids.get(&(kind, id?)).and_then(|id| here.names.get(&(kind, *id)));
            Some(ours.filter(|name| !is_deleted(name)).unwrap_or(&meaning.find(kind, id?)?.name))
        };
        let decision = match thing.conflict_key {
            ConflictKey::Existence if is_gone => "the deletion".to_owned(),
            ConflictKey::Existence => "the later activity".to_owned(),
            ConflictKey::BulkDeletion | ConflictKey::Moderation => format!("the {}", thing.conflict_key),
            conflict_key => format!("a decision about the {conflict_key}"),
        };
        let channel = name(NameKind::Channel, thing.channel).or(meaning.channel().map(|it| &it.name));
        let words = [
            Some(decision),
            thing.key.clone(),
            name(NameKind::User, thing.user).map(|user| format!("of {user}")),
            thing
                .entry
                .map(|_| if index == 0 { "of its message".to_owned() } else { format!("of entry {index}") }),
            channel.map(|channel| format!("in #{channel}")),
        ];
        let cause = words.into_iter().flatten().collect::<Vec<_>>().join(" ");
        let withdraws = meaning.effects.decisions.first().is_some_and(|it| {
            let is_access = matches!(
                it.thing.conflict_key,
                ConflictKey::Activation
                    | ConflictKey::Role
                    | ConflictKey::FullMembership
                    | ConflictKey::Membership
            );
            it.merge_rule == MergeRule::End || it.merge_rule == MergeRule::Revoke && is_access
        });
        let list = if withdraws && !is_gone { &mut self.withdrawals } else { &mut self.others };
        let (count, last) = list.entry((cause, saved.old.operation.wire_name())).or_default();
        *count += 1;
        *last = format!(
            "by {} at {}",
            saved.old.author.as_deref().unwrap_or("an operator"),
            timestamp::format(saved.old.time)
        );
    }

    pub(super) fn add_uninvited(&mut self, case: &Case<'_>) {
        self.uninvited.push(case.meaning.author().name.clone());
    }

    /// A backup keeps nothing of deleted channels, so a chat that was restored from one cannot tell them from new ones.
    pub(super) fn add_channel(&mut self, Case { meaning, ids, .. }: &Case<'_>) {
        let new = meaning.channel().filter(|it| !ids.contains_key(&(it.kind, it.id)));
        self.channels.extend(
            new.filter(|_| meaning.origin() != Some(Origin::Group)).map(|it| format!("#{}", it.name)),
        );
    }

    pub(super) fn lines(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (heading, list) in [(WITHDRAWALS, &self.withdrawals), (OTHERS, &self.others)] {
            lines.extend((!list.is_empty()).then(|| heading.to_owned()));
            for ((cause, service), (count, last)) in list {
                let earlier = if *count > 1 { format!(" and {} earlier", count - 1) } else { String::new() };
                lines.push(format!("  `{service}` {last}{earlier}, because of {cause} here"));
            }
        }
        for (heading, names) in [(UNINVITED, &self.uninvited), (CHANNELS, &self.channels)] {
            lines.extend((!names.is_empty()).then(|| format!("{heading} {}", names.join(", "))));
        }
        if self.detached_replies > 0 {
            let count = self.detached_replies;
            lines.push(format!(
                "Replies that stand by themselves, because the start of their thread is deleted here: {count}"
            ));
        }
        // Names from the backup must not steer the terminal.
        lines.iter().map(|line| line.replace(char::is_control, "�")).collect()
    }
}
