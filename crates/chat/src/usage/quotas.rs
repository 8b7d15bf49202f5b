//! Decides whether an account has room for a write.

use papo_protocol::apps::commands::MAX_COMMANDS;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Index, Name};
use papo_protocol::operation::{AddEmoji, Footprint, Holding};
use papo_protocol::{Operation, Refusal};

use super::Totals;
use super::metering::{erasable_bytes, long_text_bytes};
use super::payers::{file_bytes_of_relatives, payer_of};
use crate::ChatState;
use crate::handles::MAX_HANDLES;

/// Up to this part of its allowance, in per cent, an account logs in and deletes at any rate.
const RESCUE_PERCENT: u64 = 125;
/// The bytes of memory that a long text takes.
const LONG_TEXT_MEMORY: u64 = 10;

/// The limits of a servidor. [`Quotas::NO_LIMIT`] turns one off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quotas {
    /// The bytes of an account's long texts and files. It may also send no more bytes of long texts in an hour.
    pub disk: u64,
    /// The bytes of an account's holdings.
    pub memory: u64,
    /// The bytes that an account's recent entries take of the disk for good. It gets a 512th of them back each hour.
    pub log: u64,
    /// The same for the memory.
    pub residue: u64,
    /// The number of an account's recent requests. It gets a 24th of them back each hour.
    pub requests: u64,
    /// The [memory of all names](ChatState::name_memory). Clients without a login get half, and the last quarter is for newcomers.
    pub names: u64,
}

/// Who requests a write.
#[derive(Clone, Copy, Debug)]
pub struct Writer<'a> {
    /// The name that it gives, if any.
    pub name: Option<&'a Name>,
    /// Its account, if it has proved that.
    pub authenticated_user: Option<Index>,
}

/// Why a write cannot be ordered as it comes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Excess {
    /// It would add something beyond a limit.
    Refused(Refusal),
    /// It only logs in or removes, but even such entries fill the log. It must pass slowly, at a pace for the account with this id.
    Slowed(Index),
}

impl Quotas {
    /// The value of a limit that is off.
    pub const NO_LIMIT: u64 = u64::MAX;

    /// Checks a write of a client. Imports have no quotas.
    ///
    /// # Errors
    /// The limit that it has reached.
    pub fn check(
        &self,
        chat: &ChatState,
        now: WallTime,
        writer: Writer<'_>,
        operation: &Operation,
    ) -> Result<(), Excess> {
        let author = writer.authenticated_user.or_else(|| chat.accounts.user_names().find(writer.name?));
        let footprint = operation.footprint();
        let is_new_name = writer.name.is_some() && author.is_none();
        let is_newcomer = is_new_name && footprint == Footprint::Rescue;
        let names = chat.name_memory();
        let lacks_name = if is_newcomer || matches!(operation, Operation::Provision(_)) {
            names >= self.names
        } else if is_new_name {
            // The name of an author is kept even if the write is refused, and nobody can delete it.
            names >= self.names / 2
        } else {
            matches!(footprint, Footprint::Holds(holding) if holding.is_name()) && names >= self.names / 4 * 3
        };
        if lacks_name {
            return Err(Excess::Refused(Refusal::NamesFull));
        }
        let is_invited = matches!(operation, Operation::Login(login) if login.grant.is_some());
        let payer = payer_of(chat, author.unwrap_or(0), writer.authenticated_user.is_some(), operation);
        let Some(payer) = payer.filter(|_| !is_newcomer && !is_invited) else { return Ok(()) };
        if footprint == Footprint::Rescue {
            return if self.is_slowed(chat, now, payer) { Err(Excess::Slowed(payer)) } else { Ok(()) };
        }
        let nothing = Totals::default();
        let totals = chat.usage.totals.0.get(&payer).unwrap_or(&nothing);
        self.check_growth(chat, (payer, totals), author.unwrap_or(0), operation).map_err(Excess::Refused)?;
        let texts = long_text_bytes(operation);
        if self.writes_percent(totals, now) < 100 && (texts == 0 || totals.texts.at(now) + texts <= self.disk)
        {
            Ok(())
        } else {
            Err(Excess::Refused(Refusal::WriteQuota))
        }
    }

    /// Whether an account is so far beyond its allowance that it must log in and delete slowly.
    pub fn is_slowed(&self, chat: &ChatState, now: WallTime, payer: Index) -> bool {
        chat.usage
            .totals
            .0
            .get(&payer)
            .is_some_and(|totals| self.writes_percent(totals, now) >= RESCUE_PERCENT)
    }

    fn check_growth(
        &self,
        chat: &ChatState,
        (payer, totals): (Index, &Totals),
        author: Index,
        operation: &Operation,
    ) -> Result<(), Refusal> {
        let (used, more) = match operation {
            // An upload takes its room from others when it is announced.
            Operation::StartUpload(upload) if !upload.in_bucket => {
                let announced = chat.files.file_bytes_of(author) + file_bytes_of_relatives(chat, author);
                (totals.disk.max(announced), upload.size.unwrap_or(0))
            }
            _ => (totals.disk, erasable_bytes(chat, operation).unwrap_or(0)),
        };
        // On a large disk, remembering who pays for each text is the nearer limit.
        let has_too_many = totals.long_texts * LONG_TEXT_MEMORY >= self.memory;
        if more > 0 && (has_too_many || used.saturating_add(more) > self.disk) {
            return Err(Refusal::DiskQuota);
        }
        let is_admin = || chat.accounts.is_admin(payer);
        let holding = match operation.footprint() {
            Footprint::Holds(Holding::Member) if is_admin() => return Ok(()),
            Footprint::Holds(holding) => holding,
            Footprint::Entry if matches!(operation, Operation::Join(_)) && chat.accounts.is_bot(author) => {
                Holding::Member
            }
            Footprint::Entry | Footprint::Rescue => return Ok(()),
        };
        if totals.memory >= self.memory {
            return Err(Refusal::MemoryQuota);
        }
        let is_greedy = most_in_chat(holding).is_some_and(|most| totals.count(holding) as usize >= most / 2);
        if is_greedy && !is_admin() { Err(Refusal::ShareQuota) } else { Ok(()) }
    }

    /// How much of its allowance of writes an account has used.
    pub(super) fn writes_percent(&self, totals: &Totals, now: WallTime) -> u64 {
        let log = percent(totals.log.at(now), self.log);
        log.max(percent(totals.residue.at(now), self.residue))
            .max(percent(totals.requests.at(now), self.requests))
    }
}

pub(super) fn percent(used: u64, limit: u64) -> u64 {
    used.saturating_mul(100) / limit.max(1)
}

/// The fixed limit for all accounts together, if there is one.
const fn most_in_chat(holding: Holding) -> Option<usize> {
    match holding {
        Holding::Handle => Some(MAX_HANDLES),
        Holding::Command => Some(MAX_COMMANDS),
        Holding::Emoji => Some(AddEmoji::MAX_EMOJI),
        Holding::Channel
        | Holding::Title
        | Holding::Bot
        | Holding::Hook
        | Holding::File
        | Holding::Member
        | Holding::Text
        | Holding::Reference => None,
    }
}
