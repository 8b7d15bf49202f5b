//! Sorts messages twice: by time, to give each a microsecond of its own, and then by thread.

use std::io;

use papo_import_formats::sorter::Key;
use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;
use papo_protocol::query::{LinkPreview, TakeoutMessage};
use papo_service::stage::Stage;
use serde::{Deserialize, Serialize};

use crate::contents::Positions;
use crate::mentions::Mentions;
use crate::model::{Absence, Call, File, Message, Preview};
use crate::spool::Spool;

/// The least time from a root to its replies. Mattermost sorts by milliseconds, and drops a reply that it meets before its root.
const REPLY_GAP_MICROS: u64 = 1000;

/// The messages by their conversations, microseconds and indices.
pub(crate) struct Timelines(Spool<Item>);

#[derive(Serialize, Deserialize)]
enum Item {
    /// With the microsecond and the index of the first message of its thread, which may be itself.
    Message((u64, Index), Box<Message>),
    /// Has the key of a root, and comes once for each of its replies.
    Reply,
}

/// The items of one key.
struct Gathered {
    key: Key,
    thread: (u64, Index),
    message: Message,
}

impl Timelines {
    pub(crate) fn new() -> Self {
        Self(Spool::new())
    }

    pub(crate) fn push(&mut self, found: TakeoutMessage, mentions: Mentions) -> io::Result<()> {
        let micros = |time: &str| timestamp::parse(time).unwrap_or_default().as_micros();
        let (one, other) = found.conversation;
        let index = found.present.index;
        let mut time = micros(&found.present.timestamp);
        let root = found.root_timestamp.as_deref().map(micros).zip(found.present.reply_to);
        if let Some((root_time, root)) = root {
            time = time.max(root_time + REPLY_GAP_MICROS);
            self.0.push([one, other, root_time, root], &Item::Reply)?;
        }
        self.0.push(
            [one, other, time, index],
            &Item::Message(root.unwrap_or((time, index)), Box::new(message(found, mentions))),
        )
    }

    /// Returns the messages as a writer takes them. Each key begins with the position of the conversation.
    pub(crate) fn into_threads(
        self,
        positions: &Positions,
        total: u64,
        mut complete: impl FnMut(&mut Message) -> io::Result<()>,
    ) -> io::Result<Spool<Message>> {
        let mut stage = Stage::new("sorting", "messages").with_total(total);
        let mut threads = Spool::new();
        let mut previous = None;
        self.gather(|Gathered { key: [one, other, micros, _], thread, mut message }| {
            let Some(&position) = positions.get(&(one, other)) else { return Ok(()) };
            match message.absence {
                Some(_) if message.replies == 0 => return Ok(()),
                Some(_) => {}
                None => stage.advance(),
            }
            let micros = match previous {
                Some((conversation, taken)) if conversation == position => micros.max(taken + 1),
                _ => micros,
            };
            previous = Some((position, micros));
            message.time = WallTime::from_nanos(micros.cast_signed().saturating_mul(1000));
            message.conversation = position as usize;
            complete(&mut message)?;
            threads.push([position, thread.0, thread.1, micros], &message)
        })?;
        Ok(threads)
    }

    fn gather(self, mut take: impl FnMut(Gathered) -> io::Result<()>) -> io::Result<()> {
        let mut open: Option<Gathered> = None;
        self.0.each(|key @ [.., micros, index], item| {
            open.take_if(|open| open.key != key).map_or(Ok(()), &mut take)?;
            let stand_in = Message { index, absence: Some(Absence::OutsideLimits), ..Message::default() };
            let open = open.get_or_insert(Gathered { key, thread: (micros, index), message: stand_in });
            match item {
                Item::Reply => open.message.replies += 1,
                Item::Message(thread, message) => {
                    open.thread = thread;
                    open.message = Message { replies: open.message.replies, ..*message };
                }
            }
            Ok(())
        })?;
        open.map_or(Ok(()), take)
    }
}

fn message(found: TakeoutMessage, mentions: Mentions) -> Message {
    let TakeoutMessage { present, author, reactions, pinned_by, missed, .. } = found;
    let bare = Message { index: present.index, author, ..Message::default() };
    let Some(text) = present.text_or_loss().map(str::to_owned) else {
        return Message { absence: Some(Absence::Deleted), ..bare };
    };
    Message {
        text,
        link: present.link,
        mentions,
        edited: present.edited.as_deref().and_then(timestamp::parse),
        color: present.color.map(|color| color.to_string()),
        is_pinned: present.pinned,
        pinned_by,
        is_reply: present.reply_to.is_some(),
        also_to_channel: present.also_to_channel,
        reactions,
        files: present.files.into_iter().map(File::from).collect(),
        preview: present.preview.map(|LinkPreview { address, title, description, .. }| Preview {
            address,
            title,
            description,
        }),
        call: present.call_state.map(|call| Call { seconds: call.seconds, missed }),
        thread_title: present.thread_title,
        ..bare
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_of_one_moment_get_their_own_times_and_follow_their_roots() {
        let mut timelines = Timelines::new();
        for (index, root) in [(6, Some(1)), (5, Some(2)), (4, Some(2)), (3, None), (2, None)] {
            let mut found = TakeoutMessage::default();
            found.present.index = index;
            found.present.reply_to = root;
            found.present.message = Some("oi".to_owned());
            found.present.timestamp = "2026-01-01T00:00:00Z".to_owned();
            found.root_timestamp = Some(found.present.timestamp.clone());
            timelines.push(found, Mentions::default()).expect("there is room");
        }
        let threads = timelines.into_threads(&[((0, 0), 0)].into(), 5, |_| Ok(())).expect("there is room");
        let mut fed = Vec::new();
        let take = |_, message: Message| {
            fed.push((
                message.index,
                message.time.as_micros() % 10_000,
                message.replies,
                message.absence.is_some(),
            ));
            Ok(())
        };
        threads.each(take).expect("it is readable");
        assert_eq!(
            fed,
            [
                (1, 0, 1, true),
                (6, 1002, 0, false),
                (2, 1, 2, false),
                (4, 1000, 0, false),
                (5, 1001, 0, false),
                (3, 2, 0, false)
            ]
        );
    }
}
