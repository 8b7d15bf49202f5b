mod findings;

use std::cmp::Reverse;

use papo_protocol::Refusal;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::timestamp;
use papo_protocol::log::Index;
use papo_protocol::query::{QueryReply, ReviewAccount, ReviewItem, ReviewPage};

use self::findings::Finding;
use crate::query::{Asker, Plan, QueryRule};
use crate::recovery::period_before;
use crate::{ChatState, timekeeping};

impl QueryRule for ReviewAccount {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let reader = asker.user.unwrap_or(OPERATOR);
        let own = asker.user.ok_or(Refusal::NoSuchUser);
        let account = self.person.as_ref().map_or(own, |person| chat.accounts.named_user(person));
        if account != Ok(reader) {
            asker.administrator()?;
        }
        let account = account?;
        let now = asker.time.min(timekeeping::erasing_time(chat));
        // The list must not shrink while somebody works through it.
        let recovered_at =
            chat.recovery.recovered_at.get(&account).filter(|time| **time >= period_before(now));
        let since = period_before(recovered_at.map_or(now, |time| now.min(*time)));
        let mut found = findings::find(&asker, account, since);
        let all = found.len();
        found.retain(|finding| is_visible(&asker, finding));
        found
            .sort_by_key(|finding| Reverse((finding.is_suspended, finding.is_through_address, finding.time)));
        let page = found.iter().skip(self.offset).take(self.limit.get());
        let items = page.map(|finding| describe(chat, reader, account, finding)).collect();
        let reply = ReviewPage { total: found.len(), hidden: all - found.len(), items };
        Ok(Plan::Reply(QueryReply::ReviewAccount(Box::new(reply))))
    }
}

fn is_visible(asker: &Asker<'_>, finding: &Finding) -> bool {
    let reader = asker.user.unwrap_or(OPERATOR);
    let sees_channel = finding.channel == 0 || asker.chat.channels.may_oversee(reader, finding.channel);
    sees_channel && (finding.user == 0 || asker.may_see(finding.user))
}

fn describe(chat: &ChatState, reader: Index, account: Index, finding: &Finding) -> ReviewItem {
    let name = |user| (user != 0).then(|| chat.accounts.user_names().display(user).to_owned());
    let knows_address = reader == finding.user || chat.accounts.administers(reader);
    ReviewItem {
        kind: finding.kind.to_owned(),
        timestamp: timestamp::format(finding.time),
        suspended: finding.is_suspended,
        replaced: finding.is_replaced,
        through_address: finding.is_through_address,
        link_by: name(finding.link_by).filter(|_| finding.link_by != account),
        user: name(finding.user),
        by: name(finding.by).filter(|_| finding.by != account),
        channel: (finding.channel != 0).then(|| chat.channels.present_name(finding.channel)),
        email: chat
            .accounts
            .email(finding.user)
            .filter(|_| finding.shows_address && knows_address)
            .map(str::to_owned),
        id: finding.id,
        action: finding.action.map(|action| action.as_str().to_owned()),
    }
}
