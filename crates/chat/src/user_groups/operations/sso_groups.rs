use std::collections::BTreeSet;

use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::SsoGroups;
use papo_protocol::{GroupSource, Refusal};

use crate::ChatState;
use crate::consequences::{Act, Consequences, Context};
use crate::erasable_text::ErasableText;
use crate::operation::{ApplyContext, Rule};
use crate::user_groups::filling::Notice;
use crate::user_groups::{erase_claim, set_groups};

/// The account whose groups this changes, if any.
pub fn account_with_other_groups(request: &SsoGroups, chat: &ChatState) -> Option<Index> {
    let user = *chat.credentials.identities.get(&request.identity)?;
    let is_same = chat.user_groups.groups_from(GroupSource::Sso, user).eq(request.ids.iter().copied());
    (!is_same && chat.accounts.user_names().is_listed(user)).then_some(user)
}

impl Rule for SsoGroups {
    fn apply(&self, chat: &mut ChatState, context: ApplyContext) -> Result<(), Refusal> {
        context.require(true)?;
        let user = context.author;
        // The login may have been disconnected since the request arrived, or since a backup was made.
        if chat.credentials.identities.get(&self.identity) != Some(&user) {
            chat.erasures.push(ErasableData::Text(context.index));
            return Ok(());
        }
        let groups: BTreeSet<_> =
            self.ids.iter().copied().filter(|id| id.source() == GroupSource::Sso).collect();
        erase_claim(chat, user);
        if !self.groups.is_empty() {
            chat.user_groups.claims.insert(user, ErasableText::of_lines(context.index, &self.groups));
        }
        set_groups(chat, user, GroupSource::Sso, &groups, Notice::Shown);
        Ok(())
    }
}

impl Consequences for SsoGroups {
    fn withdrawal(&self, context: Context<'_>) -> Option<String> {
        let groups = &context.chat.user_groups;
        let mut lost =
            groups.groups_from(GroupSource::Sso, context.entry.author).filter(|id| !self.ids.contains(id));
        lost.any(|group| groups.tied.count_with(group) > 0)
            .then(|| format!("{} left a group of single sign-on that fills a channel", context.author()))
    }

    fn audited_act(&self, _: Context<'_>) -> Option<Act> {
        None
    }
}
