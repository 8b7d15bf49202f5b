use papo_protocol::Refusal;
use papo_protocol::query::{CallAdmission, JoinCall, QueryReply};

use crate::calls;
use crate::calls::rooms::{Identity, Room};
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for JoinCall {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let chat = asker.chat;
        let user = asker.user()?;
        let room = self.call.map_or(Room::Test(user), Room::Call);
        let name = calls::room_name(chat, room)
            .filter(|_| asker.live.calls.are_calls_available(chat))
            .ok_or(Refusal::NoCalls)?;
        let identity = Identity::new(&self.asker.ok_or(Refusal::Denied)?, self.tab);
        if !calls::admits_to_room(chat, room, identity, asker.time) {
            return Err(if self.call.is_some() { Refusal::NoSuchCall } else { Refusal::Denied });
        }
        if let Some(call) = self.call {
            asker.live.change(|live| live.calls.attendance(call).admit(user, asker.now));
        }
        let user = chat.accounts.user_names().display(user).to_owned();
        let admission = CallAdmission { room: name, identity: identity.to_string(), user };
        Ok(Plan::Reply(QueryReply::JoinCall(Box::new(admission))))
    }
}
