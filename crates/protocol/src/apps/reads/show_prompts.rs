use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::Prompt;
use crate::log::{Index, NameKind, NameRef};
use crate::query::{Audience, BadKey, QueryFacts, QueryHandler};

/// Suggests questions to a person, in their private conversation with the asker, a bot. Nothing of it is stored.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct ShowPrompts {
    /// The person.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub with: Option<NameRef>,
    /// The root of the thread, if they are for one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub thread: Option<Index>,
    /// A heading of up to 300 characters.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Up to four, which replace the earlier ones there.
    #[serde(default)]
    pub prompts: Vec<Prompt>,
}

impl QueryHandler for ShowPrompts {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: false,
            is_live: true,
            compares_timestamps: false,
        }
    }

    fn names_mut(&mut self) -> Vec<(NameKind, &mut NameRef)> {
        self.with.iter_mut().map(|name| (NameKind::User, name)).collect()
    }

    fn check(&self) -> Result<(), BadKey> {
        if self.with.is_none() {
            return Err(BadKey::Missing("with"));
        }
        if self.title.as_ref().is_some_and(|title| title.chars().count() > Prompt::TITLE_CHARS) {
            return Err(BadKey::Range("title"));
        }
        if Prompt::are_valid(&self.prompts) { Ok(()) } else { Err(BadKey::Range("prompts")) }
    }
}
