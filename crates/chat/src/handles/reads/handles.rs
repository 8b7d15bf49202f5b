use papo_protocol::Refusal;
use papo_protocol::query::{HandleInfo, HandleList, ListHandles, QueryReply};

use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for ListHandles {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let chat = asker.chat;
        let handles = chat.usable_handles(user).map(|(handle, channel)| {
            let is_shown = chat.may_read(Some(user), channel);
            let author = chat.handles.authors.get(&handle).filter(|_| chat.administers(user));
            HandleInfo {
                handle: chat.user_names().display(handle).to_owned(),
                channel: is_shown.then(|| chat.channel_names().display(channel).to_owned()),
                members: is_shown.then(|| chat.members(channel).filter(|it| !chat.is_removed(*it)).count()),
                joined: chat.is_member(user, channel),
                by: author.map(|author| chat.user_names().display(*author).to_owned()),
            }
        });
        let former = chat.handles_of(user).filter(|handle| !chat.is_handle(*handle)).collect();
        Ok(Plan::Reply(QueryReply::ListHandles(Box::new(HandleList { handles: handles.collect(), former }))))
    }
}
