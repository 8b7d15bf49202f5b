use papo_protocol::query::{Greet, Greeting, QueryReply};
use papo_protocol::{Refusal, is_reset_link, is_setup_link};

use crate::invitations;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Greet {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let link = self.link.as_deref().unwrap_or_default();
        let mailed = invitations::mail_of_code(chat, link)
            .map(|entry| invitations::invited_account(chat, entry, asker.time));
        let user = mailed.and_then(Result::ok).flatten();
        let is_open = user.is_some() || invitations::is_open_invitation(chat, link, asker.time);
        let ended = if is_setup_link(link) {
            invitations::check_setup_link(chat, link, asker.time).err()
        } else if let Some(account) = mailed {
            account.err()
        } else {
            (is_reset_link(link) && !is_open).then_some(Refusal::InvitationUsed)
        };
        let team = chat.administration.team_name().filter(|_| is_open);
        Ok(Plan::Reply(QueryReply::Greet(Box::new(Greeting {
            empty: invitations::people_with_accounts(chat).next().is_none(),
            team: team.map(str::to_owned),
            ended: ended.map(|refusal| refusal.as_str().to_owned()),
            user: user.map(|user| chat.accounts.user_names().display(user).to_owned()),
            resets: asker.live.mail.sends_mail(chat) && chat.credentials.allows_password(None),
        }))))
    }
}
