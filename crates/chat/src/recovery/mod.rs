//! Taking an account back from somebody who has stolen its credentials.
//!
//! Nothing tells a thief's requests from the owner's. So the chat notes each *access grant*, by which an account gives access that outlasts
//! its sessions. A recovery suspends the recent addresses and logins, and the read `review` lists them with all other recent access grants.
//!
//! **Keeps** the access grants, and when each account was last recovered.

mod actions;
pub(super) mod operations;
mod own_tokens;
pub(super) mod reads;
mod suspension;
mod watch;

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::Operation;
use papo_protocol::accounts::roles::OPERATOR;
use papo_protocol::clock::WallTime;
use papo_protocol::log::{Entry, Index, RequestId};
use serde::{Deserialize, Serialize};

use crate::ending::Ending;
use crate::operation::ApplyContext;
use crate::{ChatState, credentials, timekeeping};

use self::actions::*;
pub(crate) use self::own_tokens::*;
pub(crate) use self::suspension::*;
pub(crate) use self::watch::*;

/// How far a recovery looks back: 30 days.
const PERIOD_NANOS: i64 = 30 * 24 * 3600 * 1_000_000_000;
/// No request takes longer from its check to the log.
const LONGEST_WAY: Duration = Duration::from_mins(5);

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recovery {
    /// By their authors. Those of a deleted account stay, or a thief could hide them by deleting it.
    access_grants: BTreeMap<Index, AccessGrants>,
    /// The uses of invitations that any administrator may have given. Each of them can copy a link, and neither a backup nor the log of
    /// 0.4.0 says who has made another invitation.
    /// They are kept by the id of the link, if it was one.
    by_any_admin: BTreeMap<Option<u64>, AccessGrants>,
    /// The entry that first appointed each administrator, past or present.
    appointed: BTreeMap<Index, Index>,
    /// Who has admitted each refused login that has not made its account yet.
    admissions: BTreeMap<String, Index>,
    /// When somebody last connected a login to each account, or claimed the account with one.
    connected_at: BTreeMap<Index, WallTime>,
    recovered_at: BTreeMap<Index, WallTime>,
    /// When a recovery last ended the sessions of each account, which may be another than the recovered one.
    logged_out_at: BTreeMap<Index, WallTime>,
    /// When each person last ended their own tokens with their sessions.
    tokens_ended_at: BTreeMap<Index, WallTime>,
}

/// The key has the account that an access grant concerns, or 0. Repeating an access grant only renews it, so that takes no further room.
type AccessGrants = BTreeMap<(Index, AccessGrant), Stamp>;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
enum AccessGrant {
    Address,
    Login {
        identity: String,
    },
    Password,
    /// Stands beside `Password` if that came through a mail to the address that this entry had set.
    Reset {
        address: Index,
    },
    SecondFactor,
    /// The account was made, claimed or let back in, or may see more than before.
    Account,
    Role,
    Bot,
    Hook {
        id: u64,
    },
    Member {
        channel: Index,
    },
    /// An act of the audit trail, by its code, that changes the rules of the chat, a channel or an account.
    Setting {
        action: u8,
        channel: Index,
    },
}

impl AccessGrant {
    /// Whether the author of an access grant may be behind what its account has done since.
    const fn gives_control(&self) -> bool {
        match self {
            Self::Address | Self::Login { .. } | Self::Password | Self::Account | Self::Role | Self::Bot => {
                true
            }
            Self::Reset { .. }
            | Self::SecondFactor
            | Self::Hook { .. }
            | Self::Member { .. }
            | Self::Setting { .. } => false,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Stamp {
    /// The entries that made the access grant first and last.
    first: Index,
    last: Index,
    time: WallTime,
    /// Whether a recovery has dealt with it. A second one must not suspend what was reinstated since.
    is_handled: bool,
}

fn period_before(time: WallTime) -> WallTime {
    time.shifted(-PERIOD_NANOS)
}

fn insert(access_grants: &mut AccessGrants, key: (Index, AccessGrant), entry: Index, time: WallTime) {
    let first = access_grants.get(&key).map_or(entry, |stamp| stamp.first);
    access_grants.insert(key, Stamp { first, last: entry, time, is_handled: false });
}

fn note_access_grant(
    chat: &mut ChatState,
    context: ApplyContext,
    author: Index,
    user: Index,
    access_grant: AccessGrant,
) {
    if author != OPERATOR {
        let time = access_grant_time(chat, context);
        insert(
            chat.recovery.access_grants.entry(author).or_default(),
            (user, access_grant),
            context.index,
            time,
        );
    }
}

/// A wrong clock may make an access grant seem younger than it is, but never older.
fn access_grant_time(chat: &ChatState, context: ApplyContext) -> WallTime {
    timekeeping::wall_time_of(chat, context).max(context.time)
}

/// Whether the entry was proven by a credential that a recovery has ended while it was on its way to the log. Otherwise a thief who
/// asks for tokens in a loop would keep the last one. An entry names no session, but until the next login the account has none.
pub(crate) fn is_overtaken_by_recovery(chat: &ChatState, entry: &Entry, operation: &Operation) -> bool {
    let user = entry.author.id(entry.index);
    let is_request = matches!(entry.request_id, Some(RequestId::Client(_) | RequestId::Broker { .. }));
    if !is_request || !entry.is_authenticated {
        return false;
    }
    let logged_out_at = chat.recovery.logged_out_at.get(&user);
    if logged_out_at.is_none_or(|time| time.plus(LONGEST_WAY) <= timekeeping::erasing_time(chat)) {
        return is_late_token(chat, user, operation);
    }
    // The present password proves a new one without a session.
    let may_be_proven = matches!(operation, Operation::SetPassword(_))
        || credentials::has_devices(chat, user)
        || operation.facts().for_tokens && chat.programs.tokens_of(user).next().is_some();
    !may_be_proven
}

fn forget_user_in_recovery(chat: &mut ChatState, user: Index) {
    let recovery = &mut chat.recovery;
    recovery.connected_at.remove(&user);
    chat.credentials.suspended_logins.remove(&user);
    recovery.recovered_at.remove(&user);
    recovery.logged_out_at.remove(&user);
    recovery.tokens_ended_at.remove(&user);
}

pub(crate) fn end_in_recovery(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::AccountDeleted(user) => forget_user_in_recovery(chat, user),
        // `end_sessions` itself suspends, because those of earlier releases must not.
        Ending::Credentials(_)
        | Ending::Sessions(..)
        | Ending::SessionKey
        | Ending::AccountDeactivated(_)
        | Ending::ChannelDeleted(_) => {}
    }
}
