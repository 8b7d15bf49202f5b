//! Slack's format, as the importers of Mattermost and Zulip read it: lists of people and conversations, and a folder for each
//! conversation with a file for each day.
//!
//! What that format cannot say exactly is under the key `papo` of a record, which only Papo's own import reads.
//!
//! Zulip's converter asks Slack's servers for people and files. By its source, `get_slack_api_data` would have to answer from
//! `users.json`, and files would become links. That is untested.

mod lists;
mod messages;
mod names;

use std::io;

use papo_protocol::clock::timestamp;
use papo_service::stage::Stage;
use serde_json::{Value, json};

use self::lists::Directory;
pub(crate) use self::lists::guests_without_channel;
use self::messages::{record, ts};
use crate::model::{Absence, Contents, Conversation, File, Message, Output, Writer};
use crate::paths::safe_name;
use crate::spool::Spool;

/// How many replies a root lists. Importers go by the replies' own `thread_ts`, and only viewers by that list.
const LISTED_REPLIES: usize = 5000;

/// Where Mattermost's importers look for the bytes.
pub(crate) fn file_path(file: &File) -> String {
    format!("__uploads/{}/{}", file_id(file), safe_name(&file.name))
}

fn file_id(file: &File) -> String {
    format!("F{:016X}", file.id.0)
}

pub(crate) struct Archive<'a> {
    directory: Directory<'a>,
    /// How many conversations were begun.
    begun: usize,
    thread: Option<Thread>,
    /// The day and the JSON of each message, by conversation and time.
    days: Spool<(String, String)>,
}

/// A message that waits for its replies.
struct Thread {
    root: Message,
    replies: Vec<Value>,
    latest_reply: String,
}

impl<'a> Archive<'a> {
    pub(crate) fn new(contents: &'a Contents) -> Self {
        Self { directory: Directory::new(contents), begun: 0, thread: None, days: Spool::new() }
    }

    fn add(&mut self, message: &Message, mut record: Value) -> io::Result<()> {
        let position = self.begun - 1;
        if message.is_pinned {
            record["pinned_to"] = json!([self.directory.places[position].id]);
            if let Some(person) = message.pinned_by {
                record["pinned_info"] = json!({ "pinned_by": self.directory.user_id(person) });
            }
        }
        let mut day = timestamp::format(message.time);
        day.truncate("2026-01-31".len());
        self.days.push([position as u64, message.time.as_micros(), 0, 0], &(day, record.to_string()))
    }

    fn end_thread(&mut self) -> io::Result<()> {
        let thread = self.thread.take().filter(|thread| thread.root.absence != Some(Absence::OutsideLimits));
        let Some(Thread { root, replies, latest_reply }) = thread else { return Ok(()) };
        let mut record = record(&root, &self.directory);
        if root.replies > 0 {
            record["thread_ts"] = ts(root.time).into();
            record["reply_count"] = root.replies.into();
            record["latest_reply"] = latest_reply.into();
            record["replies"] = replies.into();
        }
        self.add(&root, record)
    }

    fn write_days(&mut self, out: &mut dyn Output) -> io::Result<()> {
        let days = std::mem::replace(&mut self.days, Spool::new());
        let mut stage = Stage::new("packing", "messages").with_total(days.len());
        let mut open = None;
        days.each(|[position, ..], (day, json)| {
            stage.advance();
            let path = format!("{}/{day}.json", self.directory.places[position as usize].folder);
            if open.as_ref() == Some(&path) {
                return write!(out, ",\n{json}");
            }
            if open.is_some() {
                out.write_all(b"\n]\n")?;
            }
            out.begin(open.insert(path))?;
            write!(out, "[\n{json}")
        })?;
        open.map_or(Ok(()), |_| out.write_all(b"\n]\n"))
    }
}

impl Writer for Archive<'_> {
    fn conversation(&mut self, out: &mut dyn Output, _: &Conversation) -> io::Result<()> {
        self.end_thread()?;
        // Zulip fails on a conversation without a folder.
        out.begin(&format!("{}/", self.directory.places[self.begun].folder))?;
        self.begun += 1;
        Ok(())
    }

    fn message(&mut self, _: &mut dyn Output, message: Message) -> io::Result<()> {
        let Some(thread) = self.thread.as_mut().filter(|_| message.is_reply) else {
            self.end_thread()?;
            self.thread = Some(Thread { root: message, replies: Vec::new(), latest_reply: String::new() });
            return Ok(());
        };
        let mut record = record(&message, &self.directory);
        let root_ts = ts(thread.root.time);
        if thread.root.absence == Some(Absence::OutsideLimits) {
            // Mattermost would drop a reply without its root.
            record["papo"]["thread_ts"] = root_ts.into();
            return self.add(&message, record);
        }
        record["parent_user_id"] = self.directory.user_id(thread.root.author).into();
        if message.also_to_channel {
            record["subtype"] = "thread_broadcast".into();
            record["root"] = json!({ "user": record["parent_user_id"], "ts": root_ts });
        }
        record["thread_ts"] = root_ts.into();
        thread.latest_reply = ts(message.time);
        if thread.replies.len() < LISTED_REPLIES {
            thread.replies.push(json!({ "user": record["user"], "ts": record["ts"] }));
        }
        self.add(&message, record)
    }

    fn finish(&mut self, out: &mut dyn Output) -> io::Result<()> {
        self.end_thread()?;
        self.directory.write(out)?;
        self.write_days(out)
    }
}
