use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, Team, TeamInfo};

use crate::declarations::Declared;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Team {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        Ok(Plan::Reply(QueryReply::Team(Box::new(TeamInfo {
            name: chat.administration.team_name().map(str::to_owned),
            picture: chat.files.team_picture(),
            has_admin: chat.accounts.has_admin(),
            device_copies_off: chat.administration.are_device_copies_off(),
            declared: chat.declarations.keys(Declared::Chat).cloned().unwrap_or_default(),
        }))))
    }
}
