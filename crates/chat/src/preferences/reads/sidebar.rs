use papo_protocol::Refusal;
use papo_protocol::query::{ArrangedConversation, QueryReply, Section, Sidebar, SidebarLayout};

use crate::channels;
use crate::preferences::personal::Placement;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Sidebar {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let (chat, user) = (asker.chat, asker.user()?);
        let own = chat.preferences.personal(user);
        let sections =
            own.sections.iter().map(|(id, name)| Section { id: *id, name: name.text.to_string() }).collect();
        let readable = own.arranged.iter().filter(|(of, _)| channels::may_open(chat, user, **of));
        let conversations = readable.map(|(&of, &Placement { favourite, section, closed })| {
            let (channel, with) = channels::conversation_keys(chat, of);
            ArrangedConversation { channel, with, favourite, section, closed }
        });
        Ok(Plan::Reply(QueryReply::Sidebar(Box::new(SidebarLayout {
            sections,
            conversations: conversations.collect(),
        }))))
    }
}
