use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use crate::MailLanguage;
use crate::query::{Audience, QueryFacts, QueryHandler};

/// Tells whether the chat sends e-mail, and what the asker has chosen about that.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct DescribeOwnMail {}

/// The asker's e-mail.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub struct OwnMail {
    /// Whether the chat sends mail.
    pub enabled: bool,
    /// Their address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// Whether it gets no reset links until they have proved it with `request_email`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub unconfirmed: bool,
    /// Whether a recovery has suspended it. It gets no mail until it is reinstated.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub suspended: bool,
    /// Whether they can choose one with `request_email`. Otherwise their provider or an administrator does.
    pub may_choose: bool,
    /// Whether they want a mail about unread mentions and private messages.
    pub unread: bool,
    /// The language of their mails, if they have one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub language: Option<MailLanguage>,
}

impl QueryHandler for DescribeOwnMail {
    fn facts() -> QueryFacts<'static> {
        QueryFacts {
            audience: Audience::Authenticated,
            for_people: true,
            only_reads: true,
            is_live: false,
            compares_timestamps: false,
        }
    }
}
