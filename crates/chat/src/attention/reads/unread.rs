pub(crate) mod reader;
mod replies;

use papo_protocol::Refusal;
use papo_protocol::query::{QueryReply, Unread, UnreadConversation, UnreadCounts};

use super::list::has_expired;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::Tables;
use crate::{attention, channels, preferences};

pub(crate) use self::reader::Reader;

const MAX_LISTED_IN_ALL: usize = 1000;

impl QueryRule for Unread {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let channels: Vec<_> = asker.chat.channels.channels_of(user).collect();
        let unsaved = asker.live.markers.markers_of(user);
        let due: Vec<_> = attention::appeared_reminders(asker.chat, user).filter(|it| it.is_unread).collect();
        let read = move |tables: &dyn Tables| -> (Vec<_>, Vec<_>) {
            let reader = Reader::new(tables, user, unsaved);
            let due = due.iter().filter(|it| !has_expired(tables, user, it.conversation, it.message));
            (
                reader.conversations(&channels).map(|of| (of, reader.count(of).0)).collect(),
                due.map(|it| it.message).collect(),
            )
        };
        Ok(Plan::read(read, move |(counted, reminders), chat, _| {
            let readable = counted.into_iter().filter(|(of, _)| channels::may_open(chat, user, *of));
            let mut room = MAX_LISTED_IN_ALL;
            let conversations = readable.map(|(of, mut counts)| {
                counts.keep_newest(room);
                room -= counts.newest.len();
                let (channel, with) = channels::conversation_keys(chat, of);
                counts.follows_all = preferences::follows_all_threads(chat, user, of);
                UnreadConversation { channel, title: chat.channels.conversation_title(of), with, ..counts }
            });
            Ok(QueryReply::Unread(Box::new(UnreadCounts {
                conversations: conversations.collect(),
                reminders,
            })))
        }))
    }
}
