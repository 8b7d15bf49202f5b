use std::hash::{Hash, Hasher};

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::accounts::address;
use crate::consequences::Effects;
use crate::log::{Index, NameKind, NameRef, Text};
use crate::operation::invalid::require;
use crate::operation::{Field, InvalidKey, OperationFacts, OperationHandler, Requester};

/// Sends invitations by e-mail. For administrators and operators. It takes one of `email`, `user` and `everybody`.
/// Repeat it to send an invitation again. Each mail works until one of them is used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
#[serde(default)]
pub struct MailInvitation {
    /// The address of a newcomer, who chooses their own name.
    pub email: Option<Text>,
    /// With `email`: the id of an invitation link, such as one for guests, of which the mail reserves one place. Without it, the mail
    /// admits one member.
    pub link_id: Option<u64>,
    /// An imported or provisioned account that nobody has used, or a reactivated one. The mail goes to its address.
    pub user: Option<NameRef>,
    /// All unused accounts that have an address, except those with an open invitation whose mail waits or was sent.
    pub everybody: bool,
    /// The language of the mail. If that is unknown, the mail has Portuguese and English.
    pub language: Option<MailLanguage>,
    /// The entry that first invited this address, if it is invited already. Set by the servidor; a client's value is ignored.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schemars(skip)]
    pub repeats: Option<Index>,
}

impl MailInvitation {
    /// The address, unless it is erased.
    pub fn address(&self) -> Option<&str> {
        self.email.as_ref()?.as_str()
    }
}

/// Leaves out what differs between the attempts of one request.
impl Hash for MailInvitation {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.email, self.link_id, &self.user, self.everybody, self.language).hash(state);
    }
}

impl OperationHandler for MailInvitation {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::AuthenticatedOrOperator,
            author_key: "by",
            gives_a_session: false,
            for_guests: false,
            for_tokens: true,
            fast_path: false,
            may_give_access: true,
            in_backups: false,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        let user = self.user.iter_mut().map(|user| Field::ExistingName(NameKind::User, "user", user));
        user.chain(self.email.iter_mut().map(|email| Field::Text("email", email))).collect()
    }

    fn check(&mut self, is_restored: bool) -> Result<(), InvalidKey> {
        address::check_key(&mut self.email, is_restored)?;
        let given = [self.email.is_some(), self.user.is_some(), self.everybody];
        require(
            given.iter().filter(|is_given| **is_given).count() == 1,
            "email",
            "informado, ou então `user` ou `everybody`, mas só um deles",
            "given, or else `user` or `everybody`, but only one of them",
        )?;
        require(
            self.link_id.is_none() || self.email.is_some(),
            "link_id",
            "informado só com `email`",
            "given only with `email`",
        )
    }

    fn version_of_values(&self) -> u32 {
        MailLanguage::required_version(self.language)
    }

    fn effects(&self, _: &NameRef) -> Effects {
        Effects::new()
    }
}
