mod findings;

use std::cmp::Reverse;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use self::findings::Finding;
use crate::chat::accounts::roles::OPERATOR;
use crate::chat::query::{Asker, Audience, Limit, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::chat::recovery::period_before;
use crate::chat::{ChatState, Refusal};
use crate::clock::timestamp;
use crate::log::{Index, NameKind, NameRef};

/// Lists the access that an account has given in the last 30 days, which a thief could still use. Everybody can ask about their own
/// account, and administrators and operators about any.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct ReviewAccount {
    /// The account; the asker's if absent.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub person: Option<NameRef>,
    /// How many items to skip.
    pub offset: usize,
    /// The most to return.
    pub limit: Limit,
}

/// A page of a review.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReviewPage {
    /// How many items there are, on all pages.
    pub total: usize,
    /// How many more concern channels or people that the asker cannot see.
    pub hidden: usize,
    /// The suspended ones first, then those with `through_address`, and then the newest.
    pub items: Vec<ReviewItem>,
}

/// One way in.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ReviewItem {
    /// `address`, `login`, `password`, `second_factor`, `account`, `role`, `bot`, `hook`, `member`, `link` or `setting`. Later releases
    /// may add words.
    pub kind: String,
    /// When it last happened.
    pub timestamp: String,
    /// Whether it waits for `reinstate`. Only addresses and logins do.
    pub suspended: bool,
    /// Whether it is an address, a login or a mailed reset of a password that its account no longer has. Somebody may have used it before.
    pub replaced: bool,
    /// Whether it is a password that was reset through an address of this review. Its account must be recovered too.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub through_address: bool,
    /// Who has made the link through which the person came. It is listed because the reviewed account could copy that link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link_by: Option<String>,
    /// The person, the bot or the hook that it concerns.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Who did it, if not the reviewed account.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
    /// The present name of its channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The address, for its owner and for administrators. That of an `account` is left out while it is suspended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// What revokes the hook or the invitation link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// The word of the audit trail for a setting.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub action: Option<String>,
}

impl QueryHandler for ReviewAccount {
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

impl QueryRule for ReviewAccount {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let reader = asker.user.unwrap_or(OPERATOR);
        let own = asker.user.ok_or(Refusal::NoSuchUser);
        let account = self.person.as_ref().map_or(own, |person| chat.named_user(person));
        if account != Ok(reader) {
            asker.administrator()?;
        }
        let account = account?;
        let now = asker.time.min(chat.erasing_time());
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
    let sees_channel = finding.channel == 0 || asker.chat.may_oversee(reader, finding.channel);
    sees_channel && (finding.user == 0 || asker.may_see(finding.user))
}

fn describe(chat: &ChatState, reader: Index, account: Index, finding: &Finding) -> ReviewItem {
    let name = |user| (user != 0).then(|| chat.user_names().display(user).to_owned());
    let knows_address = reader == finding.user || chat.administers(reader);
    ReviewItem {
        kind: finding.kind.to_owned(),
        timestamp: timestamp::format(finding.time),
        suspended: finding.is_suspended,
        replaced: finding.is_replaced,
        through_address: finding.is_through_address,
        link_by: name(finding.link_by).filter(|_| finding.link_by != account),
        user: name(finding.user),
        by: name(finding.by).filter(|_| finding.by != account),
        channel: (finding.channel != 0).then(|| chat.present_name(finding.channel)),
        email: chat.email(finding.user).filter(|_| finding.shows_address && knows_address).map(str::to_owned),
        id: finding.id,
        action: finding.action.map(|action| action.as_str().to_owned()),
    }
}
