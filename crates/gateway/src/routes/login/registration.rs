//! Whether a newcomer needs an invitation in the web app.

use papo_client::query::{DescribeAdmission, QueryReply};
use papo_client::{Answer, Failure, Reason};
use papo_protocol::RegistrationRule;
use papo_protocol::wire::request::{Body, Request};

use crate::GatewaySettings;
use crate::feed::people::People;

/// What the gateway adds to the chat's own rule.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::routes) enum WebRegistration {
    /// Nothing.
    AsTheChat,
    /// An invitation is needed unless somebody has opened registration. A chat that is only new is not open to the network.
    OnlyIfOpened,
    /// An invitation is always needed.
    ByInvitation,
}

impl From<&GatewaySettings> for WebRegistration {
    fn from(settings: &GatewaySettings) -> Self {
        match settings.registration() {
            RegistrationRule::Open => Self::AsTheChat,
            RegistrationRule::Auto if settings.is_local() => Self::AsTheChat,
            RegistrationRule::Auto => Self::OnlyIfOpened,
            RegistrationRule::Invite | RegistrationRule::Closed => Self::ByInvitation,
        }
    }
}

impl WebRegistration {
    /// Whether anybody may register now.
    pub(in crate::routes) async fn is_open(self, people: &People) -> Result<bool, Failure> {
        if self == Self::ByInvitation {
            return Ok(false);
        }
        match people.call(Request::new(Body::read(DescribeAdmission::default()))).await.answer {
            Ok(Answer::Read(QueryReply::DescribeAdmission(rules))) => {
                Ok(rules.open && (self == Self::AsTheChat || rules.registration == RegistrationRule::Open))
            }
            Ok(_) => Err(Failure::new(None, Reason::Unavailable)),
            // The chat has no rule of its own until its upgrade is finished.
            Err(why) if matches!(why.reason, Reason::UpgradeUnfinished | Reason::UnknownService) => {
                Ok(self == Self::AsTheChat)
            }
            Err(why) => Err(why),
        }
    }
}
