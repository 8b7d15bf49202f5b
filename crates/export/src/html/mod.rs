//! Web pages that open from a disk, without scripts or a network.
//!
//! The templates escape every text. Each page also forbids scripts, and [`file_path`] keeps attached files from running.

mod cards;
mod conversation;
mod files;
mod layout;
mod message;
mod overview;
mod poll;
#[cfg(test)]
mod tests;
mod text;
mod words;

use std::io;

use jiff::tz::TimeZone;
use papo_protocol::BaseLanguage;

use self::conversation::ConversationPages;
pub(crate) use self::files::file_path;
use crate::model::{Contents, Conversation, Message, Output, Writer};

/// The way from a conversation's pages to the top folder.
const ROOT: &str = "../../";

/// For whom the pages are written.
#[derive(Clone, Debug)]
pub struct Style {
    /// The language of headings and notes.
    pub language: BaseLanguage,
    /// The zone of all times.
    pub zone: TimeZone,
}

/// What every template needs.
#[derive(Clone, Copy)]
struct Site<'a> {
    contents: &'a Contents,
    style: &'a Style,
}

/// Writes the pages, and holds only one of them at a time.
pub(crate) struct Pages<'a> {
    site: Site<'a>,
    current: Option<ConversationPages<'a>>,
}

impl<'a> Pages<'a> {
    pub(crate) fn new(contents: &'a Contents, style: &'a Style) -> Self {
        Self { site: Site { contents, style }, current: None }
    }

    fn end_conversation(&mut self, out: &mut dyn Output) -> io::Result<()> {
        self.current.take().map_or(Ok(()), |pages| pages.finish(out))
    }
}

impl Writer for Pages<'_> {
    fn conversation(&mut self, out: &mut dyn Output, conversation: &Conversation) -> io::Result<()> {
        self.end_conversation(out)?;
        self.current = Some(ConversationPages::new(self.site, conversation.clone()));
        Ok(())
    }

    fn message(&mut self, out: &mut dyn Output, message: Message) -> io::Result<()> {
        self.current.as_mut().expect("a conversation is begun before its messages").add(out, &message)
    }

    fn finish(&mut self, out: &mut dyn Output) -> io::Result<()> {
        self.end_conversation(out)?;
        write_file(out, "style.css", include_str!("style.css"))?;
        write_file(out, "people.html", &self.site.people_page())?;
        self.site.write_index(out)
    }
}

fn write_file(out: &mut dyn Output, path: &str, text: &str) -> io::Result<()> {
    out.begin(path)?;
    out.write_all(text.as_bytes())
}
