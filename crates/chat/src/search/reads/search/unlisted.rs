//! Finds what the filters of a query name although no list has that name: webhooks, and groups by their members.

use std::collections::BTreeSet;

use papo_protocol::log::Index;

use super::names::MAX_FURTHER_TERMS;
use crate::ChatState;
use crate::search::syntax::folded;

/// What stands between the members of a group, as in `in:@ana,@bia`.
pub(super) const BETWEEN_MEMBERS: &str = ",@";

/// The hooks with the longest name that the value and the `next` words begin with, ascending, and how many of those words it takes.
///
/// Only a whole name counts, so nobody learns the name of a private channel's hook. Its messages outlast a hook, so ended ones count too.
pub(super) fn hooks_named(
    chat: &ChatState,
    reader: Index,
    value: &str,
    next: &[&str],
) -> Option<(Vec<Index>, usize)> {
    let hooks = if chat.channels.is_guest(reader) {
        chat.channels.hooks_seen_by(reader)
    } else {
        chat.accounts.bots().filter(|bot| chat.accounts.is_hook(*bot)).collect()
    };
    let names = chat.accounts.user_names();
    let hooks: Vec<_> = hooks
        .into_iter()
        .filter(|hook| names.has(*hook))
        .map(|hook| (hook, key_of(names.display(hook))))
        .collect();
    (0..=next.len().min(MAX_FURTHER_TERMS)).rev().find_map(|further_terms| {
        let typed = key_of(&[&[value], &next[..further_terms]].concat().join(" "));
        let named: Vec<_> = hooks.iter().filter(|(_, name)| *name == typed).map(|(hook, _)| *hook).collect();
        (!named.is_empty()).then_some((named, further_terms))
    })
}

/// The reader's groups that have exactly these members, ascending. The reader need not be named.
pub(super) fn groups_of(chat: &ChatState, reader: Index, members: &str) -> Vec<Index> {
    let name_of = |user| key_of(chat.accounts.user_names().display(user));
    let typed: BTreeSet<_> = members.split(BETWEEN_MEMBERS).map(key_of).chain([name_of(reader)]).collect();
    let groups = chat.channels.channels_of(reader).filter(|channel| chat.channels.is_group(*channel));
    groups
        .filter(|group| chat.channels.members(*group).map(name_of).collect::<BTreeSet<_>>() == typed)
        .collect()
}

/// A name of signs alone has no words.
fn key_of(name: &str) -> String {
    Some(folded(name)).filter(|words| !words.is_empty()).unwrap_or_else(|| name.to_owned())
}
