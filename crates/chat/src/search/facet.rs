//! What a message has besides its words.

use papo_protocol::Operation;
use papo_protocol::log::Index;
use papo_protocol::operation::EVERYBODY;

use crate::search::Document;

/// A property that a message can gain only by an edit, so that an index can hold it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Facet {
    /// It has a web address.
    Link,
    /// It has any file.
    File,
    /// The name of one of its files ends so, in lower case and without the dot.
    Extension(String),
    /// It is in a thread.
    Reply,
    /// It mentions this user, or [`EVERYBODY`].
    Mention(Index),
}

impl Document {
    /// All its facets.
    pub fn facets(&self) -> Vec<Facet> {
        let mut facets = Vec::new();
        facets.extend(self.own_texts().next().is_some_and(has_link).then_some(Facet::Link));
        for name in self.own_texts().skip(1) {
            facets.push(Facet::File);
            facets.extend(name.rsplit_once('.').map(|(_, end)| Facet::Extension(end.to_lowercase())));
        }
        if let Some(extensions) = self.entry.payload.operation().and_then(Operation::extensions) {
            facets.extend(extensions.reply_to.map(|_| Facet::Reply));
            facets.extend(extensions.mentions.0.iter().map(|user| Facet::Mention(user.id(self.entry.index))));
            facets.extend(extensions.mentions_all.0.then_some(Facet::Mention(EVERYBODY)));
        }
        facets
    }
}

/// An address in code counts too, so indexing parses no Markdown.
fn has_link(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["http://", "https://", "www."].into_iter().filter(|start| text.contains(start)).any(|start| {
        text.match_indices(start).any(|(at, _)| {
            !text[..at].ends_with(|c: char| c.is_ascii_alphanumeric())
                && text[at + start.len()..].starts_with(|c: char| c.is_alphanumeric() || c == '[')
        })
    })
}
