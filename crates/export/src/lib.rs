//! Writes the history for people and other programs to read: in Slack's format (`slack`), or as web pages (`html`).
//!
//! Servidores return the messages as they are now, and only those within the limits (`source`). So no rule of the chat is repeated
//! here, and no credential ever arrives. People and conversations stay in memory (`contents`). Messages are sorted in temporary
//! files (`threads`), and then given to the format's writer one at a time (`model`).

mod contents;
mod files;
mod html;
mod mentions;
mod model;
mod paths;
mod quotes;
mod restrictions;
mod slack;
mod source;
mod spool;
mod target;
mod threads;
mod zip;

use std::{fmt, io};

use papo_import::Chat;
use papo_protocol::query::TakeoutFormat;
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::contents::Census;
use crate::files::Copier;
pub use crate::html::Style;
pub use crate::model::Limits;
use crate::model::{Contents, File, Message, Output, Writer};
use crate::source::Source;
use crate::spool::Spool;
pub use crate::target::Target;
use crate::threads::Timelines;

/// What is written.
pub enum Format {
    /// What Slack's exports have, with the bytes of files.
    Slack,
    /// Pages that open without Papo.
    Html(Style),
}

/// How much was written.
#[derive(Debug)]
pub struct Summary {
    people: usize,
    conversations: usize,
    messages: u64,
    files: u64,
    lost_files: u64,
    /// What the operator should know, one line each.
    pub notes: Vec<String>,
}

impl fmt::Display for Summary {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { people, conversations, messages, files, lost_files, .. } = self;
        write!(
            f,
            "{people} account(s), {conversations} conversation(s), {messages} message(s) and {files} file(s)"
        )?;
        if *lost_files > 0 {
            write!(f, ", without {lost_files} missing file(s)")?;
        }
        Ok(())
    }
}

/// Writes the history as far as it reaches when the export begins.
///
/// # Errors
/// If a limit names nobody or nothing, the export cannot be audited, or the chat or a disk fails.
pub fn write(
    chat: &mut dyn Chat,
    format: &Format,
    mut limits: Limits,
    mut target: Target,
) -> Result<Summary, Failure> {
    let (kind, file_path): (_, fn(&File) -> String) = match format {
        Format::Slack => (TakeoutFormat::Slack, slack::file_path),
        Format::Html(_) => (TakeoutFormat::Html, html::file_path),
    };
    let is_for_a_move = kind == TakeoutFormat::Slack;
    // Importers need the addresses.
    limits.addresses |= is_for_a_move;
    let (mut source, mut contents) = Source::start(chat, kind, limits)?;
    let mut census = Census::new(&mut source)?;
    let mut timelines = Timelines::new();
    source.each_message(|mut message| {
        let mentions = census.count(&mut message);
        timelines.push(message, mentions)
    })?;
    let mut copier = Copier::new(&mut target, file_path, contents.limits.no_files);
    let positions = census.fill(&mut contents, &mut source, &mut copier)?;
    let messages = contents.conversations.iter().map(|conversation| conversation.messages).sum();
    let threads = timelines.into_threads(&positions, messages, |message| {
        message.files.iter_mut().try_for_each(|file| copier.copy(&mut source, file))?;
        contents.quotes.offer(message);
        Ok(())
    })?;
    drop(positions);
    if is_for_a_move {
        for guest in slack::guests_without_channel(&contents) {
            contents.restrictions.add_guest_without_channel(&contents.people[&guest]);
        }
    }
    let (files, lost_files) = copier.counts();
    let mut writer: Box<dyn Writer> = match format {
        Format::Slack => Box::new(slack::Archive::new(&contents)),
        Format::Html(style) => Box::new(html::Pages::new(&contents, style)),
    };
    feed(&mut *writer, &mut target, &contents, threads)?;
    target.finish()?;
    let mut notes = contents.restrictions.lines(is_for_a_move);
    if let Some(duplicates) = contents.duplicates() {
        notes.push(format!("The export includes the same person's other accounts: {duplicates}"));
    }
    Ok(Summary {
        people: contents.people.len(),
        conversations: contents.conversations.len(),
        messages,
        files,
        lost_files,
        notes,
    })
}

fn feed(
    writer: &mut dyn Writer,
    out: &mut dyn Output,
    contents: &Contents,
    threads: Spool<Message>,
) -> io::Result<()> {
    let mut stage = Stage::new("writing", "messages").with_total(threads.len());
    let mut conversations = (0..).zip(&contents.conversations).peekable();
    threads.each(|[position, ..], message| {
        while let Some((_, conversation)) = conversations.next_if(|(next, _)| *next <= position) {
            writer.conversation(out, conversation)?;
        }
        stage.advance();
        writer.message(out, message)
    })?;
    drop(stage);
    conversations.try_for_each(|(_, conversation)| writer.conversation(out, conversation))?;
    writer.finish(out)
}
