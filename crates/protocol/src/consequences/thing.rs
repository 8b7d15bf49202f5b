//! The things about which operations decide.

use crate::log::{Index, NameRef};

/// A kind of thing. It is displayed as the report of an import names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, strum::Display)]
pub enum ConflictKey {
    /// Whether an account, a channel, a message or a section of a sidebar exists. Whatever somebody does or is given counts as a
    /// decision that their account should exist.
    #[strum(to_string = "existence")]
    Existence,
    /// Whether an account is active.
    #[strum(to_string = "activation")]
    Activation,
    /// The password of an account.
    #[strum(to_string = "password")]
    Password,
    /// The identity of single sign-on that opens an account.
    #[strum(to_string = "single sign-on")]
    Identity,
    /// The second factor of an account.
    #[strum(to_string = "second factor")]
    SecondFactor,
    /// Whether the chat requires a second factor.
    #[strum(to_string = "requirement of a second factor")]
    SecondFactorRule,
    /// The sessions of an account, or one of them.
    #[strum(to_string = "sessions")]
    Sessions,
    /// Whether somebody is an administrator.
    #[strum(to_string = "role")]
    Role,
    /// Whether somebody is no guest.
    #[strum(to_string = "status as member or guest")]
    FullMembership,
    /// The date at which a guest was to be deactivated.
    #[strum(to_string = "end date")]
    GuestDate,
    /// The e-mail address of an account.
    #[strum(to_string = "e-mail address")]
    Email,
    /// What the company's directory says about a person.
    #[strum(to_string = "directory entry")]
    DirectoryEntry,
    /// The name that others see.
    #[strum(to_string = "display name")]
    DisplayName,
    /// A profile picture.
    #[strum(to_string = "picture")]
    Picture,
    /// The status that everybody sees.
    #[strum(to_string = "status")]
    Status,
    /// An invitation link, by its id.
    #[strum(to_string = "invitation link")]
    InvitationLink,
    /// That somebody has come with a link for guests, by its id.
    #[strum(to_string = "use of the guest link")]
    GuestLinkUse,
    /// A token or a hook by its id, or the tokens of an account.
    #[strum(to_string = "token")]
    Token,
    /// Whether somebody is in a channel.
    #[strum(to_string = "membership")]
    Membership,
    /// Whether somebody is not banned from a channel.
    #[strum(to_string = "admission")]
    Admission,
    /// That somebody has removed others from a channel.
    #[strum(to_string = "later moderating")]
    Moderation,
    /// Who owns a channel.
    #[strum(to_string = "owner")]
    Owner,
    /// The present name of a channel.
    #[strum(to_string = "name")]
    Title,
    /// The subject of a channel.
    #[strum(to_string = "subject")]
    Subject,
    /// Whether a channel is read-only.
    #[strum(to_string = "archiving")]
    Archiving,
    /// Whether new accounts join a channel.
    #[strum(to_string = "joining by default")]
    DefaultChannel,
    /// Who may post in a channel.
    #[strum(to_string = "right to post")]
    Posters,
    /// The age at which a channel or the chat erases messages.
    #[strum(to_string = "retention")]
    Retention,
    /// That all earlier messages of somebody are deleted.
    #[strum(to_string = "deletion of all messages")]
    BulkDeletion,
    /// The text of a message.
    #[strum(to_string = "text")]
    Text,
    /// One reaction of one person to a message.
    #[strum(to_string = "reaction")]
    Reaction,
    /// Whether a message is pinned.
    #[strum(to_string = "pin")]
    Pin,
    /// A file, by its id.
    #[strum(to_string = "file")]
    File,
    /// A custom emoji, by its name.
    #[strum(to_string = "custom emoji")]
    Emoji,
    /// How far somebody has read a conversation.
    #[strum(to_string = "unread messages")]
    Reading,
    /// That somebody has marked everything as read.
    #[strum(to_string = "unread messages")]
    AllRead,
    /// Whether somebody follows a thread.
    #[strum(to_string = "following")]
    Following,
    /// Whether somebody keeps a message for later, and its reminder.
    #[strum(to_string = "saved message")]
    Saved,
    /// Of which messages of a conversation somebody is notified.
    #[strum(to_string = "notifications")]
    NotifyLevel,
    /// Whether somebody's notifications are paused.
    #[strum(to_string = "pause of notifications")]
    Pause,
    /// When somebody is notified.
    #[strum(to_string = "working hours")]
    WorkingHours,
    /// A browser's subscription to Web Push, by its id.
    #[strum(to_string = "push subscription")]
    Subscription,
    /// The name of a section of a sidebar.
    #[strum(to_string = "section name")]
    SectionName,
    /// The order of the sections of a sidebar.
    #[strum(to_string = "order of sections")]
    SectionOrder,
    /// One property of a conversation in a sidebar.
    #[strum(to_string = "place in the sidebar")]
    Placement,
    /// What the company's directory has last said about a person's access.
    #[strum(to_string = "status in the directory")]
    DirectoryStatus,
    /// The hashes by which a person is still recognised.
    #[strum(to_string = "trace of an erased address")]
    Traces,
    /// The hashes of what a provider has last said about a person.
    #[strum(to_string = "claims of the provider")]
    Claims,
    /// Whether two accounts belong to one person.
    #[strum(to_string = "second account")]
    Twin,
    /// A refused single sign-on, by its identity.
    #[strum(to_string = "refused login")]
    RefusedLogin,
    /// That all sessions and tokens of an account were ended.
    #[strum(to_string = "end of all sessions")]
    Devices,
    /// That somebody has dismissed their notices.
    #[strum(to_string = "notices")]
    Notices,
    /// Whether the rules for passwords hold for programs too.
    #[strum(to_string = "rules for passwords")]
    PasswordGuard,
    /// Whether passwords are turned off.
    #[strum(to_string = "turning off of passwords")]
    PasswordBan,
    /// Who may register.
    #[strum(to_string = "rule for registration")]
    Registration,
    /// Whether clients without a key are let in.
    #[strum(to_string = "admission of clients without a key")]
    KeylessClients,
    /// That a private channel has become public.
    #[strum(to_string = "visibility")]
    Visibility,
    /// The name of the team.
    #[strum(to_string = "name of the team")]
    TeamName,
    /// The picture of the team.
    #[strum(to_string = "picture of the team")]
    TeamPicture,
    /// The time zone in which others see somebody's local time.
    #[strum(to_string = "time zone")]
    TimeZone,
    /// Whether devices keep a copy of recent messages.
    #[strum(to_string = "keeping of copies on devices")]
    DeviceCopies,
    /// A command of a bot, by its name.
    #[strum(to_string = "command")]
    Command,
    /// The buttons and menus of a message.
    #[strum(to_string = "buttons")]
    Controls,
    /// The handle of a channel.
    #[strum(to_string = "handle")]
    Handle,
    /// The preview of a link in a message.
    #[strum(to_string = "preview")]
    Preview,
    /// One choice of a person about the mails that they get.
    #[strum(to_string = "choice about e-mail")]
    MailChoice,
    /// Of which messages of channels somebody is notified by default.
    #[strum(to_string = "default for notifications")]
    DefaultLevel,
    /// The words that call somebody.
    #[strum(to_string = "keywords")]
    Keywords,
    /// The subscriptions of a bot, and what it offers.
    #[strum(to_string = "settings of the bot")]
    BotSettings,
    /// Whether a bot sees e-mail addresses.
    #[strum(to_string = "access to e-mail addresses")]
    BotAddresses,
    /// The title of a chat with an assistant.
    #[strum(to_string = "title of the thread")]
    ThreadTitle,
    /// The channel that such a chat is about.
    #[strum(to_string = "context of the thread")]
    ThreadContext,
    /// Whom a hook notifies and which calls it expects, by its id.
    #[strum(to_string = "settings of the hook")]
    HookSettings,
    /// Whether a conversation notifies somebody at any hour.
    #[strum(to_string = "notifications at any hour")]
    AnyHour,
    /// Whether others may notify somebody who is silenced.
    #[strum(to_string = "permission to notify anyway")]
    NotifyAnyway,
    /// When a scheduled message or a reminder repeats.
    #[strum(to_string = "repetition")]
    Recurrence,
    /// One field of a profile, by its name.
    #[strum(to_string = "field of the profile")]
    ProfileField,
    /// The name of a user group, and whether it exists, by its id.
    #[strum(to_string = "user group")]
    UserGroup,
    /// Whether somebody is in a user group, or on the list of a channel.
    #[strum(to_string = "place in a group or on a list")]
    GroupMember,
    /// The groups that a provider has last named for a person.
    #[strum(to_string = "groups at the provider")]
    SsoGroups,
    /// Whether a user group is tied to a channel, by its id.
    #[strum(to_string = "tie to a group")]
    Tie,
    /// What the file of `papo apply` manages.
    #[strum(to_string = "place in the team's file")]
    Declaration,
}

impl ConflictKey {
    /// Whether a decision about it leaves people something that a stranger must not get with their names.
    pub const fn is_confidential(self) -> bool {
        match self {
            Self::Activation
            | Self::Password
            | Self::Identity
            | Self::SecondFactor
            | Self::FullMembership
            | Self::Email
            | Self::DirectoryEntry
            | Self::Owner
            | Self::Posters
            | Self::Following
            | Self::Saved
            | Self::WorkingHours
            | Self::SectionName
            | Self::SectionOrder
            | Self::DirectoryStatus
            | Self::Traces
            | Self::Claims
            | Self::Twin
            | Self::Devices
            | Self::BotAddresses
            | Self::ProfileField
            | Self::GroupMember
            | Self::SsoGroups
            | Self::Placement => true,
            Self::Existence
            | Self::SecondFactorRule
            | Self::Sessions
            | Self::Role
            | Self::GuestDate
            | Self::DisplayName
            | Self::Picture
            | Self::Status
            | Self::TimeZone
            | Self::InvitationLink
            | Self::GuestLinkUse
            | Self::Token
            | Self::Membership
            | Self::Admission
            | Self::Moderation
            | Self::Title
            | Self::Subject
            | Self::Archiving
            | Self::DefaultChannel
            | Self::Retention
            | Self::BulkDeletion
            | Self::Text
            | Self::Reaction
            | Self::Pin
            | Self::File
            | Self::Emoji
            | Self::Reading
            | Self::AllRead
            | Self::NotifyLevel
            | Self::Pause
            | Self::DefaultLevel
            | Self::Keywords
            | Self::BotSettings
            | Self::ThreadTitle
            | Self::ThreadContext
            | Self::RefusedLogin
            | Self::Notices
            | Self::PasswordGuard
            | Self::PasswordBan
            | Self::Registration
            | Self::KeylessClients
            | Self::Visibility
            | Self::TeamName
            | Self::TeamPicture
            | Self::DeviceCopies
            | Self::Command
            | Self::Controls
            | Self::Handle
            | Self::Preview
            | Self::MailChoice
            | Self::HookSettings
            | Self::AnyHour
            | Self::NotifyAnyway
            | Self::Recurrence
            | Self::UserGroup
            | Self::Tie
            | Self::Declaration
            | Self::Subscription => false,
        }
    }

    /// This matter of the whole chat.
    pub const fn of_chat(self) -> Thing {
        Thing { conflict_key: self, user: None, channel: None, partner: None, entry: None, key: None }
    }

    /// This matter of an account.
    pub fn of_user(self, user: &NameRef) -> Thing {
        Thing { user: Some(user.id(0)), ..self.of_chat() }
    }

    /// This matter of a channel.
    pub fn of_channel(self, channel: &NameRef) -> Thing {
        self.of_chat().in_channel(channel)
    }

    /// This matter of what an entry has made, such as a message.
    pub fn of_entry(self, entry: Index) -> Thing {
        self.of_chat().at(entry)
    }

    /// This matter of something whose key is the same in every log.
    pub fn of_key(self, key: &impl ToString) -> Thing {
        self.of_chat().keyed(key)
    }
}

/// Something of which only the last decision counts. Accounts and channels are ids.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Thing {
    /// Its kind.
    pub conflict_key: ConflictKey,
    /// The account to which it belongs.
    pub user: Option<Index>,
    /// Its channel.
    pub channel: Option<Index>,
    /// The other person of its private conversation.
    pub partner: Option<Index>,
    /// The entry that made its message or its section.
    pub entry: Option<Index>,
    /// What else tells it from others of its kind. Reports show the key, so it must be no secret.
    pub key: Option<String>,
}

impl Thing {
    /// Narrows the thing to a channel.
    pub fn in_channel(self, channel: &NameRef) -> Self {
        Self { channel: Some(channel.id(0)), ..self }
    }

    /// Narrows the thing to a channel, or else to the private conversation with `partner`.
    pub fn in_conversation(self, channel: Option<&NameRef>, partner: Option<&NameRef>) -> Self {
        match channel {
            Some(channel) => self.in_channel(channel),
            None => Self { partner: partner.map(|partner| partner.id(0)), ..self },
        }
    }

    /// Narrows the thing to an entry.
    pub fn at(self, entry: Index) -> Self {
        Self { entry: Some(entry), ..self }
    }

    /// Narrows the thing to a key.
    pub fn keyed(self, key: &impl ToString) -> Self {
        Self { key: Some(key.to_string()), ..self }
    }
}
