use std::collections::BTreeSet;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{NameRef, Text};
use crate::operation::invalid::{InvalidKey, require};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::preferences::keywords::Folded;

const MAX_KEYWORDS: usize = 50;
const MAX_CHARACTERS: usize = 50;

/// Sets the words and phrases that notify the author like a mention. Nobody else sees them. The previous ones are erased.
///
/// A keyword matches whole words as a reader sees them. It matches a mention, a custom emoji or the address of a link only as a whole.
/// A match shows as a mention in the author's own `unread` and `activity`, and sends them the signal `marks_changed`.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetKeywords {
    /// Up to 50, each of up to 50 characters. An empty list removes all.
    pub keywords: Vec<Text>,
}

impl SetKeywords {
    /// The request for these keywords.
    pub const fn new(keywords: Vec<Text>) -> Self {
        Self { keywords }
    }
}

impl OperationHandler for SetKeywords {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        require(
            self.keywords.len() <= MAX_KEYWORDS,
            "keywords",
            "uma lista de até 50 palavras-chave",
            "a list of up to 50 keywords",
        )?;
        if is_restored {
            self.keywords.retain(|keyword| keyword.as_str().is_some());
            return Ok(());
        }
        let mut seen = BTreeSet::new();
        for keyword in std::mem::take(&mut self.keywords) {
            let line = keyword.as_str().unwrap_or_default().split_whitespace().collect::<Vec<_>>().join(" ");
            if seen.insert(fold(&line)?) {
                // A page does not know the shortcodes until it shows a picker.
                self.keywords.push(papo_markup::with_emoji(&line).into());
            }
        }
        Ok(())
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        self.keywords.iter_mut().map(|keyword| Field::Text("keywords", keyword)).collect()
    }

    fn effects(&self, author: &NameRef) -> Effects {
        Effects::new().sets(ConflictKey::Keywords.of_user(author))
    }
}

/// Checks one keyword, and returns the form in which it is compared.
fn fold(keyword: &str) -> Result<String, InvalidKey> {
    require(
        keyword.chars().count() <= MAX_CHARACTERS,
        "keywords",
        "uma lista de palavras-chave de até 50 caracteres cada",
        "a list of keywords of up to 50 characters each",
    )?;
    let folded = Folded::of_keyword(keyword).as_keyword().map(str::to_owned);
    folded.filter(|_| !keyword.contains("://")).ok_or(InvalidKey {
        key: "keywords",
        portuguese: "uma lista de palavras-chave que tenham uma letra, um algarismo ou um emoji, e nenhum link",
        english: "a list of keywords that each have a letter, a digit or an emoji, and no link",
    })
}
