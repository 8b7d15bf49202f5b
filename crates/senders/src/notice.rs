//! The type that every format is translated into.

use papo_protocol::Severity;

/// The most bytes of each text that is written here.
pub const TEXT_BYTES: usize = 6000;

/// The state of one thing, which has one message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// What the message is about, after the name of the format. Only the size of the body limits its length.
    pub key: String,
    /// How bad the state is.
    pub severity: Severity,
    /// When the state began, in microseconds since 1970 by the sender's clock.
    pub time: Option<i64>,
    /// Orders two states with the same time.
    pub step: u32,
    /// The alerts of a group, or the event that caused the state.
    pub parts: Vec<Part>,
    /// Whether the notice never starts a message.
    pub only_updates: bool,
    /// Whether the thread of a message that it starts gets its history too, because the next notice replaces all that it says.
    pub opens_thread: bool,
    /// The red, green and blue of the message's bar.
    pub color: [u8; 3],
    /// The texts in English.
    pub english: Wording,
    /// The texts in Brazilian Portuguese.
    pub portuguese: Wording,
}

/// One firing of an alert, or one event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// Identifies the part within its key. Only the size of the body limits its length.
    pub id: String,
    /// False for an alert that still fires.
    pub is_over: bool,
}

/// The texts of a notice in one language. Each is Markdown, and not empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Wording {
    /// The whole text of the message.
    pub message: String,
    /// A reply in the message's thread that says what changed.
    pub history: String,
}

pub(crate) mod color {
    pub(crate) const RED: [u8; 3] = [0xd9, 0x2d, 0x20];
    pub(crate) const AMBER: [u8; 3] = [0xda, 0xa0, 0x38];
    pub(crate) const GREEN: [u8; 3] = [0x2e, 0xb8, 0x86];
    pub(crate) const BLUE: [u8; 3] = [0x43, 0x9f, 0xe0];
    pub(crate) const PURPLE: [u8; 3] = [0x82, 0x50, 0xdf];
    pub(crate) const GRAY: [u8; 3] = [0x8c, 0x95, 0x9f];
}

pub(crate) const fn color_of(severity: Severity) -> [u8; 3] {
    match severity {
        Severity::Resolved => color::GREEN,
        Severity::Info => color::BLUE,
        Severity::Warning => color::AMBER,
        Severity::Critical => color::RED,
    }
}
