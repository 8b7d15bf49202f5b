use papo_protocol::query::{Greet, Greeting, QueryReply};
use papo_protocol::{Refusal, is_reset_link, is_setup_link};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Greet {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let link = self.link.as_deref().unwrap_or_default();
        let mailed = chat.mail_of_code(link).map(|entry| chat.invited_account(entry, asker.time));
        let user = mailed.and_then(Result::ok).flatten();
        let is_open = user.is_some() || chat.is_open_invitation(link, asker.time);
        let ended = if is_setup_link(link) {
            chat.check_setup_link(link, asker.time).err()
        } else if let Some(account) = mailed {
            account.err()
        } else {
            (is_reset_link(link) && !is_open).then_some(Refusal::InvitationUsed)
        };
        let team = chat.team_name().filter(|_| is_open);
        Ok(Plan::Reply(QueryReply::Greet(Box::new(Greeting {
            empty: chat.people_with_accounts().next().is_none(),
            team: team.map(str::to_owned),
            ended: ended.map(|refusal| refusal.as_str().to_owned()),
            user: user.map(|user| chat.user_names().display(user).to_owned()),
            resets: asker.live.sends_mail(chat) && chat.allows_password(None),
        }))))
    }
}
