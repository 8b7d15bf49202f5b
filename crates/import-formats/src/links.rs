//! Finds the links in a text that lead into the other chat.

use std::ops::Range;

use pulldown_cmark::{Event, Parser, Tag};

use crate::{Contents, ConversationId, Format, MessageId, timeline};

/// What a link leads to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Target {
    /// A message of Slack, with the key of its conversation. In old links, that is its name.
    Message(String, MessageId),
    /// The conversation with this key.
    Conversation(String),
    /// A post of Mattermost. The link has only its id, which no export has.
    Post,
    /// A file, a canvas or a profile.
    Other,
}

/// Finds conversations by what links call them.
#[derive(Debug)]
pub struct Directory<'a> {
    sorted: Vec<(&'a str, ConversationId)>,
}

impl<'a> Directory<'a> {
    /// Lists the keys and the names.
    pub fn new(contents: &'a Contents) -> Self {
        let all = contents.conversations.iter().enumerate();
        let mut sorted: Vec<_> = all.clone().map(|(id, it)| (it.key.as_str(), id)).collect();
        sorted.extend(all.filter(|(_, it)| !it.name.is_empty()).map(|(id, it)| (it.name.as_str(), id)));
        sorted.sort_unstable();
        Self { sorted }
    }

    /// The conversation with this key or name.
    pub fn find(&self, key: &str) -> Option<ConversationId> {
        self.sorted.binary_search_by_key(&key, |(key, _)| key).ok().map(|at| self.sorted[at].1)
    }
}

/// The addresses in a text of Markdown, in order. Those in code do not count, because code stays as it was typed.
pub fn find(format: Format, text: &str) -> Vec<(Range<usize>, Target)> {
    let mut found = Vec::new();
    let mut end = 0;
    for (start, _) in text.match_indices("http") {
        if start < end {
            continue;
        }
        let is_end = |c: char| !c.is_ascii_graphic() || "()[]<>\"`|,".contains(c);
        let word = text[start..].split(is_end).next().unwrap_or_default();
        let address = word.trim_end_matches(['.', ';', ':', '!', '?', '*', '_', '~', '\'']);
        end = start + address.len();
        found.extend(target(format, address).map(|target| (start..end, target)));
    }
    if !found.is_empty() && text.len() < papo_slack::history::MARKDOWN_BYTES {
        let is_code = |event: &Event<'_>| matches!(event, Event::Code(_) | Event::Start(Tag::CodeBlock(_)));
        let mut code = Parser::new(text).into_offset_iter().filter(|(event, _)| is_code(event)).peekable();
        found.retain(|(link, _)| {
            while code.next_if(|(_, code)| code.end <= link.start).is_some() {}
            code.peek().is_none_or(|(_, code)| link.start < code.start)
        });
    }
    found
}

fn target(format: Format, address: &str) -> Option<Target> {
    let address = address.strip_prefix("https://").or_else(|| address.strip_prefix("http://"))?;
    let (host, path) = address.split(['?', '#']).next()?.split_once('/')?;
    let path: Vec<_> = path.trim_end_matches('/').split('/').collect();
    match format {
        Format::Slack => of_slack(&host.to_ascii_lowercase(), &path),
        Format::Mattermost => of_mattermost(&path),
    }
}

fn of_slack(host: &str, path: &[&str]) -> Option<Target> {
    if host != "slack.com" && !host.ends_with(".slack.com") || host == "api.slack.com" {
        return None;
    }
    let message = |conversation: &str, time: &str| {
        let micros = time.trim_start_matches('p').replacen('.', "", 1).parse::<u64>();
        micros.map_or(Target::Other, |it| Target::Message(conversation.to_owned(), timeline::slack_id(it)))
    };
    match path {
        ["archives" | "messages", conversation] | ["client", _, conversation] => {
            Some(Target::Conversation((*conversation).to_owned()))
        }
        ["archives" | "messages", conversation, time] | ["client", _, conversation, time] => {
            Some(message(conversation, time))
        }
        ["client", _, _, "thread", root] | ["messages", _, "convo", root] => {
            root.split_once('-').map(|(conversation, time)| message(conversation, time))
        }
        ["archives" | "client" | "docs" | "files" | "files-pri" | "lists" | "team", _, ..] => {
            Some(Target::Other)
        }
        _ => None,
    }
}

/// Mattermost can be at any host, and below any path.
fn of_mattermost(path: &[&str]) -> Option<Target> {
    match path {
        [.., _, "pl" | "threads", id]
            if id.len() == 26 && id.bytes().all(|it| it.is_ascii_alphanumeric()) =>
        {
            Some(Target::Post)
        }
        [.., team, "channels", name] => {
            Some(Target::Conversation(crate::mattermost::channel_key(team, name)))
        }
        _ => None,
    }
}
