use papo_protocol::Refusal;
use papo_protocol::query::{HandleInfo, HandleList, ListHandles, QueryReply};

use crate::query::{Asker, Plan, QueryRule};
use crate::{channels, handles};

impl QueryRule for ListHandles {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let chat = asker.chat;
        let handles = handles::usable_handles(chat, user).map(|(handle, channel)| {
            let is_shown = chat.channels.may_read(Some(user), channel);
            let author = chat.handles.authors.get(&handle).filter(|_| chat.accounts.administers(user));
            HandleInfo {
                handle: chat.accounts.user_names().display(handle).to_owned(),
                channel: is_shown.then(|| chat.channels.channel_names().display(channel).to_owned()),
                members: is_shown.then(|| channels::count_active_members(chat, channel)),
                joined: chat.channels.is_member(user, channel),
                by: author.map(|author| chat.accounts.user_names().display(*author).to_owned()),
            }
        });
        let former =
            handles::handles_of(chat, user).filter(|handle| !chat.accounts.is_handle(*handle)).collect();
        Ok(Plan::Reply(QueryReply::ListHandles(Box::new(HandleList { handles: handles.collect(), former }))))
    }
}
