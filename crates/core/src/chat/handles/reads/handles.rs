use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::chat::query::{QueryFacts, QueryRule};
use crate::log::Index;

/// Lists the handles that the asker can mention. The signal `team_changed` tells of a change.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ListHandles {}

/// The handles.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HandleList {
    /// The oldest first.
    pub handles: Vec<HandleInfo>,
    /// The ids of the renamed and removed handles of the asker's channels. Messages have them in `former_handles`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub former: Vec<Index>,
}

/// One handle.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct HandleInfo {
    /// Its name, without the `@`. A message that uses it has this among its `mentions`.
    pub handle: String,
    /// The first name of its channel, if the asker may read that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// How many active members that channel has, if the asker may read it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub members: Option<usize>,
    /// Whether the asker is one of them.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub joined: bool,
    /// Who has set it. Only administrators learn that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub by: Option<String>,
}

impl QueryHandler for ListHandles {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}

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
