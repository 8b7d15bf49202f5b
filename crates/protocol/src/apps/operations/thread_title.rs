use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::invalid::{normalize_line, require};
use crate::operation::{ConversationRef, Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Gives a title to a thread in a private conversation with a bot. Both may do so. It is erased with the text of the thread's root.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SetThreadTitle {
    /// The index of the thread's first message.
    pub target: Index,
    /// Up to 200 characters. Without it, the thread loses its title.
    pub title: Option<Text>,
    /// The other one in the conversation. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub dst: Option<NameRef>,
}

impl SetThreadTitle {
    /// The most characters of a title.
    pub const TITLE_CHARS: usize = 200;

    /// The request, without what the servidor sets.
    pub const fn new(target: Index, title: Option<Text>) -> Self {
        Self { target, title, dst: None }
    }
}

impl OperationHandler for SetThreadTitle {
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

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let dst = self.dst.as_mut().map(|name| Field::ExistingName(NameKind::User, "dst", name));
        dst.into_iter().chain(self.title.as_mut().map(|text| Field::Text("title", text))).collect()
    }

    fn check(&mut self, _: bool) -> Result<(), InvalidKey> {
        let fits = normalize_line(&mut self.title) <= Some(Self::TITLE_CHARS);
        self.title.take_if(|text| text.is_empty());
        require(fits, "title", "um texto de até 200 caracteres", "a text of up to 200 characters")
    }

    fn conversation(&self) -> Option<ConversationRef<'_>> {
        self.dst.as_ref().map(ConversationRef::User)
    }

    fn target_entry(&self) -> Option<Index> {
        Some(self.target)
    }

    fn references_mut(&mut self) -> Vec<&mut Index> {
        vec![&mut self.target]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
            .sets(ConflictKey::ThreadTitle.of_entry(self.target))
            .yields_to(ConflictKey::Text.of_entry(self.target))
    }
}
