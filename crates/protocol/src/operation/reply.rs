use std::borrow::Cow;

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::log::Index;
use crate::preferences::personal::PersonStatus;
use crate::{ConversationTopic, FileId};

/// The reply to the author of an operation that has taken effect: the keys of the reply's `data`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OperationReply {
    /// `sucesso` or `OK`. Existing clients check it.
    #[serde(default)]
    pub status: Cow<'static, str>,
    /// A sentence for users.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub message: Option<Cow<'static, str>>,
    /// The author's display name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// A session that authenticates the author from now on.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub session: Option<String>,
    /// Whether the author is an administrator.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub admin: bool,
    /// The cluster in which the session is valid. What a client has seen of one cluster says nothing about
    /// another.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub cluster: Option<String>,
    /// The display name of the channel. The author may have spelled it differently.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub channel: Option<String>,
    /// The present name of that channel, if it was renamed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The subject of that channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub subject: Option<String>,
    /// The topic to subscribe to for that channel.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub topic: Option<Box<ConversationTopic>>,
    /// The topic to subscribe to for the author's private messages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub inbox: Option<Box<ConversationTopic>>,
    /// The `since` of a client's first `sync`, in a chat with default channels: what was written before the account existed is
    /// history, and was not missed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since: Option<Index>,
    /// The invitation of a new link.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub invitation: Option<String>,
    /// A new token or hook. It is never shown again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub token: Option<String>,
    /// What revokes that token.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub id: Option<u64>,
    /// Whether single sign-on has created the account.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub registered: bool,
    /// The id of the file whose upload has started.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub file: Option<FileId>,
    /// The size of its chunks.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub chunk_bytes: Option<u32>,
    /// The mentions in the author's text that reached nobody.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub uncalled: Vec<Uncalled>,
    /// The status of the recipient of a private message.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub recipient_status: Option<Box<PersonStatus>>,
    /// Whether the author is a guest.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub guest: bool,
    /// Whether the author's sessions can do nothing else until they turn on a second factor.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub second_factor_required: bool,
    /// Each stands in once for a code of the new second factor. They are never shown again.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub recovery_codes: Vec<String>,
    /// Names a new message for ever. Its address is that of the web app, then `#/m/`, then this.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
    /// Up to ten people for whom a new message is meant, but who are not notified at this hour. Those whom only `@all`, `@here` or
    /// a handle of 50 people calls are left out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub silenced: Vec<Silenced>,
    /// Whether the hook that has sent a report expects calls.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schemars(skip)]
    pub expects_calls: bool,
}

/// Somebody who has paused notifications, or is outside their working hours.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Silenced {
    /// Their name.
    pub user: String,
    /// When they are notified again, unless their pause has no end.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
    /// Whether the author may use `notify_anyway` for them now.
    pub may_notify: bool,
}

/// A mention that reached nobody. For a handle, it may also have reached only some of those whom its author meant.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct Uncalled {
    /// What was written, with the `@`.
    pub text: String,
    /// The account with that name, if it exists but is not in the conversation.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Whether several members could be meant.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub ambiguous: bool,
}

impl Default for OperationReply {
    fn default() -> Self {
        Self {
            status: Cow::Borrowed("sucesso"),
            message: None,
            user: None,
            session: None,
            admin: false,
            cluster: None,
            channel: None,
            title: None,
            subject: None,
            topic: None,
            inbox: None,
            since: None,
            invitation: None,
            token: None,
            id: None,
            registered: false,
            file: None,
            chunk_bytes: None,
            uncalled: Vec::new(),
            recipient_status: None,
            guest: false,
            second_factor_required: false,
            recovery_codes: Vec::new(),
            link: None,
            silenced: Vec::new(),
            expects_calls: false,
        }
    }
}

/// Begins the `message` that lists the labels of ended tokens, one on each line. A label has no line break.
const ENDED_TOKENS: &str = "Tokens encerrados:\n";

impl OperationReply {
    /// The labels of the author's tokens that the operation has ended with their sessions.
    pub fn ended_tokens(&self) -> Vec<&str> {
        let list = self.message.as_deref().and_then(|message| message.strip_prefix(ENDED_TOKENS));
        list.unwrap_or_default().lines().collect()
    }

    /// Lists such tokens in `message`, which every client knows.
    pub fn list_ended_tokens(&mut self, labels: &[&str]) {
        if !labels.is_empty() {
            self.message = Some(format!("{ENDED_TOKENS}{}", labels.join("\n")).into());
        }
    }

    /// The reply to an author who sent a message.
    pub fn message_sent(message: &'static str) -> Self {
        Self { status: Cow::Borrowed("OK"), message: Some(Cow::Borrowed(message)), ..Self::default() }
    }
}
