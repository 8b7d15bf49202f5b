use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::consequences::Effects;
use crate::log::{NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};
use crate::{FileId, FileLimits};

/// Starts the upload of a file. Its bytes follow in chunks, and a message then takes it.
///
/// The file's `type` comes from its first bytes. MP4 and WebM count as video, unless the name ends in `.m4a` or `.weba`, which
/// makes a voice message. Each upload can be sent only once, and only by its author.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct StartUpload {
    /// The name of the file: 1 to 255 characters.
    pub name: Text,
    /// Its size in bytes, if that is known.
    pub size: Option<u64>,
    /// An uploaded picture that stands for it.
    pub thumbnail: Option<FileId>,
    /// The id that it had, if it is restored from a backup.
    #[schemars(skip)]
    pub id: Option<FileId>,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub in_bucket: bool,
    /// Set by the servidor; a client's value is ignored.
    #[serde(default, skip_serializing_if = "is_unlimited")]
    #[schemars(skip)]
    pub limits: FileLimits,
}

fn is_unlimited(limits: &FileLimits) -> bool {
    *limits == FileLimits::default()
}

impl StartUpload {
    /// The request, without what the servidor sets.
    pub fn new(name: &str, size: Option<u64>) -> Self {
        Self {
            name: name.into(),
            size,
            thumbnail: None,
            id: None,
            in_bucket: false,
            limits: FileLimits::default(),
        }
    }
}

/// Leaves out the settings of the servidor: a retry may reach another.
impl Hash for StartUpload {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.name, self.size, self.thumbnail, self.id).hash(state);
    }
}

impl OperationHandler for StartUpload {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![Field::Text("name", &mut self.name)]
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
