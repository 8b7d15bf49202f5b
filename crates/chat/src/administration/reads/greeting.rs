use papo_protocol::query::{Greet, Greeting, QueryReply};
use papo_protocol::{Refusal, is_setup_link};

use crate::invitations::{self, Obstacle};
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Greet {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let link = self.link.as_deref().unwrap_or_default();
        let mailed = invitations::mail_of_code(chat, link)
            .map(|entry| invitations::invited_account(chat, entry, asker.time));
        let user = mailed.and_then(Result::ok).flatten();
        let grant = invitations::open_invitation(chat, link, user, asker.time);
        let ended = if is_setup_link(link) {
            invitations::check_setup_link(chat, link, asker.time).err()
        } else if let Some(grant) = grant {
            let issuer = chat.invitations.issuer_of(grant);
            issuer
                .and_then(|issuer| invitations::obstacle_of_issuer(chat, self.registration_flag, issuer))
                .map(Obstacle::refusal)
        } else {
            mailed.and_then(Result::err).or_else(|| (!link.is_empty()).then_some(Refusal::InvitationUsed))
        };
        let team = chat.administration.team_name().filter(|_| grant.is_some() && ended.is_none());
        Ok(Plan::Reply(QueryReply::Greet(Box::new(Greeting {
            empty: invitations::people_with_accounts(chat).next().is_none(),
            team: team.map(str::to_owned),
            ended: ended.map(|refusal| refusal.as_str().to_owned()),
            user: user.map(|user| chat.accounts.user_names().display(user).to_owned()),
            resets: asker.live.mail.sends_mail(chat) && chat.credentials.allows_password(None),
        }))))
    }
}
