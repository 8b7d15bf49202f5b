//! Adapts records of another system to Papo.

use std::collections::HashSet;

use papo_protocol::Operation;
use papo_protocol::log::{NameKind, Text};
use papo_protocol::operation::{Extensions, Field, SendMessage, SendToChannel, SetPassword};
use papo_protocol::wire::check::{self, Origin};
use papo_protocol::wire::limits::MESSAGE_BYTES;

use crate::input::files::Item;
use crate::input::shape::Old;
use crate::names::Names;
use crate::send::{Import, introduction};

/// What was imported so far.
#[derive(Debug, Default)]
pub(crate) struct Fitting {
    pub(crate) names: Names,
    /// Keys of the users and channels that exist.
    there: HashSet<(NameKind, String)>,
}

impl Fitting {
    /// Turns a record into the records to import, usually one. If it refers to an unlisted user or channel, a record
    /// that creates it comes first. A text that is too long for one message is split into several. Erased messages are
    /// dropped.
    pub(crate) fn fit(&mut self, Item { place, record }: Item<Old>) -> Vec<Item<Import>> {
        match record.and_then(|old| self.fit_record(old)) {
            Ok(fitted) => fitted.into_iter().map(|import| Item { place, record: Ok(import) }).collect(),
            Err(why) => vec![Item { place, record: Err(why) }],
        }
    }

    fn fit_record(&mut self, old: Old) -> Result<Vec<Import>, String> {
        let Old { author, mut operation, time, clock } = old;
        // Sessions and deleted accounts of another cluster mean nothing here, and only the latest password hash is in the export.
        if matches!(
            &operation,
            Operation::Logout(_)
                | Operation::DeleteAccount(_)
                | Operation::SetPassword(SetPassword { hash: None })
        ) {
            return Ok(Vec::new());
        }
        if let Operation::SendToChannel(SendToChannel { extensions, .. })
        | Operation::SendMessage(SendMessage { extensions, .. }) = &mut operation
        {
            // Another system's keys of the same names refer to its own messages.
            *extensions = Extensions::default();
        }
        let author = author.map(|name| self.names.give(NameKind::User, &name));
        if let (Operation::Login(_), Some(author)) = (&operation, &author) {
            self.there.insert((NameKind::User, author.key.clone()));
        }
        let mut fitted = Vec::new();
        for part in operation.fields_mut() {
            let (kind, name, takes) = match part {
                Field::NewName(kind, _, name) => (kind, name, true),
                Field::ExistingName(kind, _, name) => (kind, name, false),
                Field::Text(..) | Field::Hash(_) | Field::InvitationGrant(_) => continue,
            };
            let new = self.names.give(kind, name.display());
            if self.there.insert((kind, new.key.clone())) && !takes {
                fitted.push(introduction(kind, new.clone()));
            }
            *name = new.into();
        }
        for mut operation in pieces(&operation) {
            check::operation(&mut operation, Origin::Elsewhere).map_err(|error| error.to_string())?;
            fitted.push(Import { author: author.clone(), operation, time, clock });
        }
        Ok(fitted)
    }
}

/// Splits the operation into as many as its text needs.
fn pieces(operation: &Operation) -> Vec<Operation> {
    let Some(text) = operation.text() else { return vec![operation.clone()] };
    let Some(mut rest) = text.as_str() else { return Vec::new() };
    let mut pieces = Vec::new();
    while rest.len() > MESSAGE_BYTES {
        let (piece, more) = rest.split_at(end_of_piece(rest));
        pieces.push(saying(operation, piece));
        rest = more;
    }
    pieces.push(saying(operation, rest));
    pieces
}

/// Returns where to split the text: after a word, unless the word is very long.
fn end_of_piece(text: &str) -> usize {
    let end = text.floor_char_boundary(MESSAGE_BYTES);
    let word = text[..end].rfind(char::is_whitespace).map(|at| text.ceil_char_boundary(at + 1));
    word.filter(|word| *word > end / 2).unwrap_or(end)
}

fn saying(operation: &Operation, said: &str) -> Operation {
    let mut operation = operation.clone();
    for part in operation.fields_mut() {
        if let Field::Text(_, text) = part {
            *text = Text::from(said);
        }
    }
    operation
}

#[cfg(test)]
mod tests {
    use papo_protocol::clock::{Lamport, WallTime};
    use papo_protocol::operation::Login;

    use super::*;

    fn old(author: &str, operation: impl Into<Operation>) -> Old {
        let (time, clock) = (WallTime::from_nanos(7_000), Lamport::new(7));
        Old { author: Some(author.to_owned()), operation: operation.into(), time, clock }
    }

    /// Converts records, and formats each result as author, service, and fields in JSON.
    fn become_of(olds: impl IntoIterator<Item = Old>) -> Vec<String> {
        let mut fitting = Fitting::default();
        let fitted = olds.into_iter().flat_map(|old| fitting.fit_record(old).expect("it fits"));
        let text = |import: Import| {
            let author = import.author.map_or_else(|| "nobody".to_owned(), |name| name.display);
            let fields = serde_json::to_string(&import.operation.fields()).expect("it is plain data");
            format!("{author} {} {fields}", import.operation.wire_name())
        };
        fitted.map(text).collect()
    }

    #[test]
    fn a_renamed_user_or_channel_is_renamed_everywhere() {
        let said = |author: &str, dst: &str| old(author, SendMessage::new(dst.into(), "oi".into()));
        assert_eq!(
            become_of([
                old("Ana", Login::default()),
                old("ana", Login::default()),
                said("ana", "Ana"),
                said("Ana", "ana")
            ]),
            [
                "Ana login {}",
                "ana-2 login {}",
                r#"ana-2 message {"dst":"Ana","message":"oi"}"#,
                r#"Ana message {"dst":"ana-2","message":"oi"}"#,
            ]
        );
    }

    #[test]
    fn unlisted_users_and_channels_are_created_once() {
        let publish = || old("ana", SendToChannel::new("random".into(), "oi".into()));
        let message = old("ana", SendMessage::new("zeca".into(), "oi".into()));
        assert_eq!(
            become_of([publish(), publish(), message]),
            [
                r#"nobody channel {"channel":"random"}"#,
                r#"ana publish {"channel":"random","message":"oi"}"#,
                r#"ana publish {"channel":"random","message":"oi"}"#,
                "zeca login {}",
                r#"ana message {"dst":"zeca","message":"oi"}"#,
            ]
        );
    }

    #[test]
    fn a_text_over_the_limit_is_split() {
        for text in ["x".repeat(20_000), "ação ".repeat(3_000), format!("a {}", "ç".repeat(8_192))] {
            let publish = SendToChannel::new("geral".into(), text.as_str().into());
            let fitted = Fitting::default().fit_record(old("ana", publish)).expect("it fits");
            let pieces: Vec<&str> =
                fitted.iter().filter_map(|import| import.operation.text()?.as_str()).collect();
            assert_eq!(pieces.concat(), text);
            assert!(pieces.len() > 1 && pieces.iter().all(|piece| piece.len() <= MESSAGE_BYTES));
            let whole_words = pieces.iter().all(|piece| piece.ends_with(' '));
            assert!(whole_words || !text.ends_with(' '), "words stay whole");
        }
    }

    #[test]
    fn erased_messages_are_not_imported() {
        let erased = SendToChannel::new("geral".into(), Text::Erased([0; 16]));
        assert_eq!(become_of([old("ana", erased)]), [r#"nobody channel {"channel":"geral"}"#]);
    }
}
