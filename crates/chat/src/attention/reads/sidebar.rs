use papo_protocol::Refusal;
use papo_protocol::query::{ArrangedConversation, QueryReply, Section, Sidebar, SidebarLayout};

use crate::attention::personal::Placement;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Sidebar {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let own = chat.personal(user);
        let sections =
            own.sections.iter().map(|(id, name)| Section { id: *id, name: name.text.to_string() }).collect();
        let readable = own.arranged.iter().filter(|(of, _)| chat.may_open(user, **of));
        let conversations = readable.map(|(&of, &Placement { favourite, section, closed })| {
            let (channel, with) = chat.conversation_keys(of);
            ArrangedConversation { channel, with, favourite, section, closed }
        });
        Ok(Plan::Reply(QueryReply::Sidebar(Box::new(SidebarLayout {
            sections,
            conversations: conversations.collect(),
        }))))
    }
}
