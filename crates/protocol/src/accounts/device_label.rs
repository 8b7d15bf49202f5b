//! What a device says that it is. Both lists are closed, so a device cannot put words of its own into the list.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

/// What a device says that it is. Nothing proves that.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[serde(default)]
pub struct DeviceLabel {
    /// The browser or the program.
    pub program: DeviceProgram,
    /// The system on which that runs.
    pub system: DeviceSystem,
}

impl DeviceLabel {
    /// The label of that program on that system.
    pub const fn new(program: DeviceProgram, system: DeviceSystem) -> Self {
        Self { program, system }
    }
}

/// A browser or another program. The log holds it, so a new one needs a new cluster version.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the variants are names of products")]
pub enum DeviceProgram {
    Chrome,
    Edge,
    Firefox,
    Opera,
    Safari,
    SamsungInternet,
    Terminal,
    Curl,
    Wget,
    Python,
    Node,
    Go,
    Java,
    Powershell,
    #[default]
    #[serde(other)]
    Unknown,
}

/// An operating system. The log holds it, so a new one needs a new cluster version.
#[derive(
    Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
#[allow(missing_docs, reason = "the variants are names of products")]
pub enum DeviceSystem {
    Android,
    Chromeos,
    Ipad,
    Iphone,
    Linux,
    Macos,
    Windows,
    #[default]
    #[serde(other)]
    Unknown,
}
