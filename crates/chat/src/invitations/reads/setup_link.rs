use papo_protocol::Refusal;
use papo_protocol::query::{MakeSetupLink, QueryReply, SetupLink};

use crate::invitations;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for MakeSetupLink {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        if asker.user.is_some() {
            return Err(Refusal::Denied);
        }
        let invitation = invitations::sign_setup_link(asker.chat, asker.time)?;
        Ok(Plan::Reply(QueryReply::MakeSetupLink(Box::new(SetupLink { invitation, page_url: None }))))
    }
}
