//! How reactions are shown: an emoji and its skin tones are one group, and groups are in the order in which they began.

use std::collections::BTreeSet;

use papo_protocol::ReactionGroup;
use papo_protocol::messages::reactions::place;

use crate::views::{Row, TAKEN_BACK};

pub(crate) fn groups(rows: &[Row]) -> Vec<ReactionGroup> {
    let (mut groups, mut counted) = (Vec::new(), BTreeSet::new());
    for (emoji, user) in rows.iter().filter_map(|row| Some((row.emoji.as_deref()?, row.value))) {
        let at = place(&mut groups, emoji);
        if user != TAKEN_BACK {
            groups[at].variants.insert(emoji.to_owned());
            groups[at].count += u64::from(counted.insert((at, user)));
        }
    }
    groups
}
