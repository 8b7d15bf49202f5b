//! What proves who somebody is: passwords, single sign-on, second factors, sessions and their devices.
//!
//! **Keeps** identities, refused and suspended logins, second factors, push subscriptions, and the rules for passwords. A password is
//! part of its account.

pub(crate) mod device_details;
pub(crate) mod devices;
pub(crate) mod identities;
pub(crate) mod operations;
pub(crate) mod passwords;
pub(crate) mod reads;
pub(crate) mod refusals;
pub(crate) mod reset_links;
pub(crate) mod second_factor;
pub(crate) mod sessions;
pub(crate) mod subscriptions;
pub(crate) mod token_pause;
pub(crate) mod welcome;

use std::collections::BTreeMap;

use papo_protocol::credentials::refusals::KEYS;
use papo_protocol::log::Index;
use serde::{Deserialize, Serialize};

use self::device_details::DeviceDetails;
use self::devices::UnknownSessions;
use self::identities::Identities;
use self::passwords::Passwords;
use self::refusals::Refusals;
use self::second_factor::SecondFactors;
use self::token_pause::SignOnTimes;
use crate::ChatState;
use crate::ending::{EndedSessions, Ending};
use crate::erasable_text::Texts;

pub(crate) use self::device_details::*;
pub use self::devices::*;
pub use self::identities::*;
pub use self::passwords::*;
pub(crate) use self::refusals::*;
pub(crate) use self::reset_links::*;
pub use self::second_factor::*;
pub use self::sessions::*;
pub use self::subscriptions::*;
pub(crate) use self::token_pause::*;

/// The state of this subject.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Credentials {
    pub(crate) identities: Identities,
    /// The logins that a recovery has taken from accounts.
    pub(crate) suspended_logins: BTreeMap<Index, String>,
    sign_on_times: SignOnTimes,
    second_factors: SecondFactors,
    pub(crate) refusals: Refusals,
    passwords: Passwords,
    unknown_sessions: Option<UnknownSessions>,
    device_details: DeviceDetails,
    pub(crate) subscriptions: Subscriptions,
}

impl Credentials {
    /// Reads the texts that a snapshot lacks.
    pub(super) fn load(&mut self, texts: &mut Texts<'_>) -> Option<()> {
        for (text, key) in self.refusals.values_mut().flat_map(|it| it.texts.iter_mut().zip(KEYS)) {
            texts.fill(text, key)?;
        }
        for subscription in self.subscriptions.by_id.values_mut() {
            let keys = ["endpoint", "p256dh", "auth", "language", "page", "signing_key"];
            subscription.texts.iter_mut().zip(keys).try_for_each(|(text, key)| texts.fill(text, key))?;
        }
        self.device_details.load(texts)?;
        self.second_factors.load(texts)
    }
}

fn forget_user_in_credentials(chat: &mut ChatState, user: Index) {
    end_subscriptions(chat, user, None);
    remove_second_factor(chat, user);
    erase_device_details(chat, user);
    chat.credentials.identities.remove_user(user);
    chat.credentials.sign_on_times.last.remove(&user);
    if !chat.accounts.is_remembered(user) {
        chat.credentials.identities.forget_former(user);
    }
    remove_refused_logins(chat, |refusal| refusal.account == Some(user));
    chat.credentials.passwords.exempt.remove(&user);
}

pub(super) fn end_in_credentials(chat: &mut ChatState, ending: Ending) {
    match ending {
        Ending::Sessions(user, sessions) => {
            match sessions {
                EndedSessions::One(session) => end_subscriptions(chat, user, Some(session)),
                EndedSessions::AllBut(session) => end_other_subscriptions(chat, user, session),
                EndedSessions::All => end_subscriptions(chat, user, None),
            }
            erase_details_without_rows(chat, user);
        }
        Ending::SessionKey => {
            for user in chat.credentials.subscribers().collect::<Vec<_>>() {
                end_subscriptions(chat, user, None);
            }
            chat.credentials.unknown_sessions = None;
        }
        Ending::Credentials(user) => end_subscriptions(chat, user, None),
        Ending::AccountDeactivated(user) => {
            end_subscriptions(chat, user, None);
            remove_second_factor(chat, user);
        }
        Ending::AccountDeleted(user) => forget_user_in_credentials(chat, user),
        Ending::ChannelDeleted(_) => {}
    }
}
