use papo_protocol::log::Index;
use papo_protocol::query::{QueryReply, ReplierList, Repliers, ThreadRepliers};
use papo_protocol::{ConversationId, Refusal};

use super::messages::find::conversation_of;
use crate::channels;
use crate::query::{Asker, Plan, QueryRule};
use crate::views::summary::last_repliers;
use crate::views::{ALL, Tables};

impl QueryRule for Repliers {
    fn plan(&self, asker: Asker<'_>) -> Result<Plan, Refusal> {
        let user = asker.user()?;
        let targets = self.targets.clone();
        let read = move |tables: &dyn Tables| -> Vec<Found> {
            targets.into_iter().filter_map(|root| find(tables, user, root)).collect()
        };
        Ok(Plan::read(read, move |found, chat, _| {
            let name = |author: &Index| chat.accounts.user_names().display(*author).to_owned();
            let readable = found.iter().filter(|thread| channels::may_open(chat, user, thread.conversation));
            let threads = readable.map(|thread| ThreadRepliers {
                index: thread.root,
                users: thread.authors.iter().map(name).collect(),
            });
            Ok(QueryReply::Repliers(Box::new(ReplierList { threads: threads.collect() })))
        }))
    }
}

struct Found {
    root: Index,
    conversation: ConversationId,
    authors: Vec<Index>,
}

fn find(tables: &dyn Tables, user: Index, root: Index) -> Option<Found> {
    if !ALL.contains(&root) {
        return None;
    }
    let conversation = conversation_of(&tables.entry(root)?, user)?;
    let authors = last_repliers(tables, root);
    (!authors.is_empty()).then_some(Found { root, conversation, authors })
}
