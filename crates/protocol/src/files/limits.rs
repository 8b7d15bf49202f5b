use serde::{Deserialize, Serialize};

/// Limits in bytes; `None` is no limit. They are settings of a servidor, so each upload's entry holds them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileLimits {
    /// For one file.
    pub file: Option<u64>,
    /// For the files of one account.
    pub account: Option<u64>,
    /// For all files.
    pub chat: Option<u64>,
}
