//! The part of a servidor's disk that is kept for messages. Tools that run beside the servidor respect it too.

/// By default, messages keep a quarter of the volume, but no more than this.
const MOST_RESERVED: u64 = 4 << 30;

/// The setting `--message-reserve`.
#[derive(Clone, Copy, Debug, Default, clap::Args)]
pub struct MessageReserve {
    /// Free space on the disk that files never take [default: a quarter of the volume, at most 4GiB]
    #[arg(long, value_name = "SIZE", value_parser = crate::size)]
    pub message_reserve: Option<u64>,
}

impl MessageReserve {
    /// The bytes that are reserved on a volume of this size.
    pub fn of(self, volume: u64) -> u64 {
        self.message_reserve.unwrap_or((volume / 4).min(MOST_RESERVED))
    }
}
