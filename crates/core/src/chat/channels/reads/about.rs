use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::chat::Refusal;
use crate::chat::query::{Asker, Audience, Plan, QueryHandler, QueryReply};
use crate::log::{NameKind, NameRef};

/// Describes a channel.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct About {
    /// The channel.
    pub channel: NameRef,
}

impl QueryHandler for About {
    fn audience(&self) -> Audience<'_> {
        Audience::Anybody
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        vec![(NameKind::Channel, &mut self.channel)]
    }

    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let about = self.channel.name().and_then(|name| asker.chat.channel_info(asker.name().as_ref(), name));
        Ok(Plan::Reply(QueryReply::About(Box::new(about.ok_or(Refusal::NoSuchChannel)?))))
    }
}
