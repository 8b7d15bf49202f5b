use papo_protocol::Refusal;
use papo_protocol::log::Entry;
use papo_protocol::query::{LinkPreview, ListPreviews, PreviewList, QueryReply};

use super::messages::find::conversation_of;
use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;

impl QueryRule for ListPreviews {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let wanted: Vec<_> =
            self.targets.iter().filter_map(|message| asker.chat.previews.preview_of(*message)).collect();
        let mut declined = self.targets.clone();
        declined.retain(|message| asker.chat.previews.is_preview_declined(*message));
        let read = move |tables: &dyn Tables| -> [Vec<Entry>; 2] {
            [wanted, declined].map(|list| list.into_iter().filter_map(|index| tables.entry(index)).collect())
        };
        Ok(Plan::read(read, move |[entries, declined], chat, _| {
            let is_readable = |entry: &&Entry| {
                conversation_of(entry, user).is_some_and(|it| channels::may_open(chat, user, it))
            };
            let previews = entries.iter().filter(is_readable).filter_map(LinkPreview::of).collect();
            let declined = declined.iter().filter(is_readable).map(|message| message.index).collect();
            Ok(QueryReply::ListPreviews(Box::new(PreviewList { previews, declined })))
        }))
    }
}
