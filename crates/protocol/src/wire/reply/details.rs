//! The part of a status that only operators and services get.

use serde::{Deserialize, Serialize};

use super::{ArchiveStatus, ClockStatus, FileHealth, LogHealth, Reachability};
use crate::query::Election;

/// What a servidor tells only to those with a key.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct StatusDetails {
    /// Whether brokers are told to send clients to this servidor.
    pub serving: bool,
    /// Whether its log has no room to grow.
    pub disk_full: bool,
    /// Whether its disk has only the reserve left, which is for logging in and deleting.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub disk_reserve: bool,
    /// The places to which its log says that the chat is archived.
    pub places: Vec<String>,
    /// Those of them that only the original of this restored chat has written to.
    pub inherited_places: Vec<String>,
    /// What archivers have told this servidor.
    pub archivers: Vec<ArchiverReport>,
    /// The elections that it remembers, newest first.
    pub elections: Vec<Election>,
    /// Why the mail server takes no mails, if this servidor coordinates and has found that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub mail_problem: Option<String>,
    /// What is wrong with LiveKit, if this servidor coordinates and has found that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub calls_problem: Option<String>,
    /// Whether the path of its data folder no longer leads to its log.
    pub folder_gone: bool,
    /// Whether its log is empty because its data was set aside.
    pub set_aside: bool,
    /// The effects of a wrong clock.
    pub clock: ClockStatus,
    /// What it hears of brokers and gateways.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reach: Option<Reachability>,
    /// How many panics its process has survived.
    pub panics: u64,
    /// The files of which it has no good copy.
    pub files: FileHealth,
    /// The damage to its log.
    pub log: LogHealth,
}

/// The last report of one process of `papo archive`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct ArchiverReport {
    /// Its place.
    pub place: String,
    /// Tells the process from others.
    pub archiver: u64,
    /// How long ago it was first heard.
    pub known_ms: u64,
    /// Whether its place has since had all that the chat had then.
    pub has_caught_up: bool,
    /// Whether any archiver has reported a success at this place.
    pub has_held_entries: bool,
    /// What it said.
    pub archive: ArchiveStatus,
}
