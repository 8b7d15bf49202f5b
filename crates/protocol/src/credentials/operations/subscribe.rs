use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::SessionClaims;
use crate::clock::WallTime;
use crate::consequences::{ConflictKey, Effects};
use crate::log::{Index, NameRef, Text};
use crate::operation::{Field, OperationFacts, OperationHandler, Requester};

/// Stores or renews a browser's subscription to Web Push. Its endpoint has no other owner afterwards.
///
/// It lasts 30 days, or until the session is ended. After a session of single sign-on has expired, pushes have no content, and stop 30
/// days after the sign-on. An account can have 20.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
#[serde(transparent)]
pub struct Subscribe(pub Box<SubscribeFields>);

/// The fields of [`Subscribe`]. They are boxed, because every entry in memory is as large as the largest operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, JsonSchema)]
pub struct SubscribeFields {
    /// The address at the browser's push service.
    pub endpoint: Text,
    /// The browser's public key, in base64url.
    pub p256dh: Text,
    /// The browser's authentication secret, in base64url.
    pub auth: Text,
    /// The language of the web app.
    pub language: Text,
    /// The address of the web app.
    pub page: Text,
    /// The private VAPID key, in hexadecimal. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub signing_key: Text,
    /// Identifies the endpoint. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub id: u64,
    /// The session that it ends with. Set by the servidor; a client's value is ignored.
    #[serde(default)]
    #[schemars(skip)]
    pub session_id: u64,
    /// The entry since which that session is valid. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub valid_from: Option<Index>,
    /// When that session expires. Set by the servidor; a client's value is ignored.
    #[schemars(skip)]
    pub session_until: Option<WallTime>,
}

impl Subscribe {
    /// The most subscriptions of an account. The oldest makes room.
    pub const MAX_PER_USER: usize = 20;
}

impl OperationHandler for Subscribe {
    fn facts() -> OperationFacts {
        OperationFacts {
            requester: Requester::Authenticated,
            author_key: "user",
            gives_a_session: false,
            for_guests: true,
            for_tokens: false,
            fast_path: true,
            may_give_access: false,
            in_backups: true,
            is_logged: false,
        }
    }

    fn fields_mut(&mut self) -> Vec<Field<'_>> {
        vec![
            Field::Text("endpoint", &mut self.0.endpoint),
            Field::Text("p256dh", &mut self.0.p256dh),
            Field::Text("auth", &mut self.0.auth),
            Field::Text("language", &mut self.0.language),
            Field::Text("page", &mut self.0.page),
            Field::Text("signing_key", &mut self.0.signing_key),
        ]
    }

    fn use_session(&mut self, session: &SessionClaims) {
        (self.0.session_id, self.0.valid_from) = (session.id, Some(session.valid_from));
        self.0.session_until = Some(session.until);
    }

    fn effects(&self, author: &NameRef) -> Effects {
        // A browser belongs to the account that has subscribed it last.
        let browser = ConflictKey::Subscription.of_key(&self.0.id);
        Effects::new()
            .grants(ConflictKey::Subscription.of_user(author).keyed(&self.0.id))
            .sets(browser)
            .requires(ConflictKey::Activation.of_user(author))
            .requires(ConflictKey::Sessions.of_user(author).keyed(&self.0.session_id))
            .yields_to(ConflictKey::Sessions.of_user(author))
            .yields_to(ConflictKey::Password.of_user(author))
    }
}
