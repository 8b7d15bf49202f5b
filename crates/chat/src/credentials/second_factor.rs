//! Who has a second factor, and which of its codes are used.
//!
//! A servidor compares a code with the secret, because applying must not depend on what can be erased. It logs the result before
//! it tells anybody. So the log lets each code pass once, and counts the guesses at all servidores together.

use std::collections::BTreeMap;
use std::time::Duration;

use papo_protocol::clock::WallTime;
use papo_protocol::credentials::totp::RECOVERY_CODES;
use papo_protocol::log::{ErasableData, Index};
use papo_protocol::operation::UseCode;
use papo_protocol::{Refusal, Totp};
use serde::{Deserialize, Serialize};

use super::Credentials;
use crate::erasable_text::{ErasableText, Texts};
use crate::operation::ApplyContext;
use crate::{ChatState, credentials, timekeeping};

/// After this many wrong codes in a row comes a pause, which each further one doubles.
const FREE_GUESSES: u32 = 5;
const FIRST_PAUSE: Duration = Duration::from_mins(1);
const LONGEST_PAUSE: Duration = Duration::from_hours(1);
/// A code that was used this many steps later than the present one was used under a clock that has since been set back.
const STEPS_OF_A_WRONG_CLOCK: u64 = 10;
/// For how long the request that has used a recovery code may be repeated. The log would remember its id for a day.
const RETRY_TIME: Duration = Duration::from_mins(1);
/// For how long after its last recovery code a factor can be turned off with the password.
const LAST_CODE_GRACE: Duration = Duration::from_hours(24);

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct SecondFactors {
    by_user: BTreeMap<Index, Factor>,
    pub(super) is_required: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct Factor {
    secret: ErasableText,
    last_step: u64,
    /// When each recovery code was used.
    recovered: BTreeMap<u8, WallTime>,
    wrong: u32,
    paused_until: WallTime,
}

impl SecondFactors {
    /// Reads the secrets that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        self.by_user.values_mut().try_for_each(|factor| texts.fill(&mut factor.secret, "secret"))
    }
}

impl Credentials {
    /// Whether the user has turned on a second factor.
    pub fn has_second_factor(&self, user: Index) -> bool {
        self.second_factors.by_user.contains_key(&user)
    }

    pub(crate) const fn is_second_factor_required(&self) -> bool {
        self.second_factors.is_required
    }

    pub(super) fn recovery_codes_left(&self, user: Index) -> u32 {
        self.second_factors
            .by_user
            .get(&user)
            .map_or(0, |factor| u32::from(RECOVERY_CODES).saturating_sub(factor.recovered.len() as u32))
    }

    /// Whether the user has lately come in with their last recovery code, and so has none with which to turn the factor off.
    pub fn has_just_used_last_code(&self, user: Index, now: WallTime) -> bool {
        let last = self.second_factors.by_user.get(&user).and_then(|it| it.recovered.values().max());
        self.recovery_codes_left(user) == 0 && last.is_some_and(|time| now < time.plus(LAST_CODE_GRACE))
    }

    /// For how long the user's codes are still refused, because too many were wrong.
    pub fn code_pause(&self, user: Index, now: WallTime) -> Option<Duration> {
        let left = self.second_factors.by_user.get(&user)?.paused_until.nanos_after(now);
        u64::try_from(left).ok().map(Duration::from_nanos)
    }

    /// Call it when the clock was set back to `now`. Right codes were refused before, and may have begun a pause.
    pub(crate) fn set_back_second_factors(&mut self, now: WallTime) {
        for factor in self.second_factors.by_user.values_mut() {
            factor.paused_until = factor.paused_until.min(now);
            for used in factor.recovered.values_mut() {
                *used = now.min(*used);
            }
        }
    }
}

pub(super) fn has_password_only(chat: &ChatState, user: Index) -> bool {
    chat.accounts.password(user).is_some() && !chat.credentials.has_second_factor(user)
}

/// Whether the sessions from the user's password can do nothing else until they turn one on.
pub fn needs_second_factor(chat: &ChatState, user: Index) -> bool {
    chat.credentials.second_factors.is_required && has_password_only(chat, user)
}

/// Ends the streams of such a user.
pub(super) fn bar_without_second_factor(chat: &mut ChatState, user: Index, index: Index) {
    if needs_second_factor(chat, user) {
        credentials::recheck_sessions(chat, user, index);
    }
}

pub(super) fn add_second_factor(chat: &mut ChatState, user: Index, secret: ErasableText, last_step: u64) {
    remove_second_factor(chat, user);
    let factor = Factor {
        secret,
        last_step,
        recovered: BTreeMap::new(),
        wrong: 0,
        paused_until: WallTime::UNIX_EPOCH,
    };
    chat.credentials.second_factors.by_user.insert(user, factor);
}

pub(super) fn remove_second_factor(chat: &mut ChatState, user: Index) {
    let removed = chat.credentials.second_factors.by_user.remove(&user);
    chat.erasures.extend(removed.map(|factor| ErasableData::Text(factor.secret.set)));
}

/// Returns what to log about a code that the user has typed.
///
/// # Errors
/// During a pause, so that guessing cannot fill the log, and for a recovery code that was used long ago.
pub fn check_code(chat: &ChatState, user: Index, typed: &str, now: WallTime) -> Result<UseCode, Refusal> {
    let factor = chat.credentials.second_factors.by_user.get(&user).ok_or(Refusal::WrongCode)?;
    if now.max(timekeeping::wall_time(chat)) < factor.paused_until {
        return Err(Refusal::TooManyCodes);
    }
    let code = Totp::parse(&factor.secret.text).map(|totp| totp.check(typed, now)).unwrap_or_default();
    let used = code.recovery.and_then(|number| factor.recovered.get(&number));
    if used.is_some_and(|time| time.plus(RETRY_TIME) < now) { Err(Refusal::CodeUsed) } else { Ok(code) }
}

pub(super) fn use_code(chat: &mut ChatState, context: ApplyContext, code: &UseCode) -> Result<(), Refusal> {
    let now = timekeeping::wall_time_of(chat, context);
    let logs_clock = chat.cluster.rules().logs_clock();
    let factor =
        chat.credentials.second_factors.by_user.get_mut(&context.author).ok_or(Refusal::WrongCode)?;
    let is_new = |step: u64| {
        step > factor.last_step
            || logs_clock && step.saturating_add(STEPS_OF_A_WRONG_CLOCK) < factor.last_step
    };
    match (code.step, code.recovery) {
        _ if now < factor.paused_until && !context.is_restored => {
            return Err(Refusal::TooManyCodes);
        }
        (Some(step), _) if is_new(step) => (factor.last_step, factor.wrong) = (step, 0),
        (None, Some(number)) if !factor.recovered.contains_key(&number) => {
            factor.recovered.insert(number, now);
            factor.wrong = 0;
        }
        (None, None) => {
            factor.wrong = factor.wrong.saturating_add(1);
            if let Some(beyond) = factor.wrong.checked_sub(FREE_GUESSES) {
                factor.paused_until = now.plus(LONGEST_PAUSE.min(FIRST_PAUSE * 2_u32.saturating_pow(beyond)));
            }
        }
        _ => return Err(Refusal::CodeUsed),
    }
    Ok(())
}
