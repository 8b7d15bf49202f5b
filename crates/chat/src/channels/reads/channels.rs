use papo_protocol::Refusal;
use papo_protocol::query::{ChannelNames, Channels, QueryReply};

use crate::channels;
use crate::query::{Asker, Plan, QueryRule};

impl QueryRule for Channels {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let channels =
            channels::visible_channels(asker.chat, asker.name().as_ref()).map(str::to_owned).collect();
        Ok(Plan::Reply(QueryReply::Channels(Box::new(ChannelNames { channels }))))
    }
}
