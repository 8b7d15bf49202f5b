use papo_protocol::clock::{WallTime, timestamp};
use papo_protocol::log::Index;

/// An object that cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{name} {fault}")]
pub struct Damage {
    /// Its name within the archive.
    pub name: String,
    /// What is wrong with it.
    pub fault: Fault,
}

/// What is wrong with an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[expect(missing_docs, reason = "the messages say it")]
pub enum Fault {
    #[error("is missing")]
    Missing,
    #[error("was cut short or changed")]
    Changed,
    #[error("was changed, or written with another key")]
    OtherKey,
}

/// Why archiving or restoring cannot go on.
#[derive(Debug, thiserror::Error)]
#[expect(missing_docs, reason = "the messages say it")]
pub enum Error {
    #[error("{0}")]
    Place(#[from] std::io::Error),
    #[error("the chat cannot be read: {0}")]
    Chat(String),
    #[error("the restored chat cannot be stored: {0}")]
    Target(String),
    #[error("{0}")]
    Damaged(#[from] Damage),
    #[error("{damage}. {}", advice(*.until, *.needs_partial))]
    Incomplete { damage: Damage, until: Option<WallTime>, needs_partial: bool },
    #[error(
        "{0}, and no piece can be read either, so nothing tells whose archive this is. To begin a new one, empty the destination \
         and run `papo archives retire` for it"
    )]
    Unreadable(Damage),
    #[error("it cannot be a folder: {0}")]
    NoFolder(std::io::Error),
    #[error("there is no archive here")]
    Empty,
    #[error("wrong key: this archive was written with another one, so nothing can be restored with this key")]
    WrongKey,
    #[error("a newer release has written this archive or runs this chat: use that release")]
    NewerRelease,
    #[error(
        "this destination holds the history of another chat, or entries that this chat lacks since it was restored. Nothing was \
         written: archive this chat to an empty destination"
    )]
    OtherHistory,
    #[error("another archiver has written to this destination: each needs one of its own")]
    OtherArchiver,
    #[error("the entries up to {0} do not give the digest that the chat had there")]
    OtherDigest(Index),
    #[error("the archive begins at {}, which is after --until", timestamp::format(*.0))]
    BeforeBeginning(WallTime),
    #[error(
        "--until goes back to {} only: what was deleted up to then is erased from the archive. --partial restores an earlier \
         time without those texts, names and files",
        timestamp::format(*.0)
    )]
    Erased(WallTime),
    #[error(
        "this chat was restored to that time before, so --until, PAPO_UNTIL or restore.until may be left over, and would drop all that \
         was written since: remove it, or give {} to go back there again",
        timestamp::format(*.0)
    )]
    RestoredBefore(WallTime),
}

impl Error {
    /// Whether trying again later may succeed.
    pub const fn is_passing(&self) -> bool {
        matches!(self, Self::Place(_) | Self::Chat(_) | Self::Damaged(_))
    }
}

fn advice(until: Option<WallTime>, needs_partial: bool) -> String {
    let Some(until) = until.map(timestamp::format) else {
        return "Nothing can be restored without it".to_owned();
    };
    let way = if needs_partial { String::new() } else { format!("--until {until}, or ") };
    format!("The last time that can be restored is {until}: add {way}--partial for all that is readable")
}
