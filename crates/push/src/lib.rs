//! Web Push: takes a notification to the push service of each browser, without a relay.
//!
//! The core decides who is notified and when ([`papo_chat::Notifier`]).
//!
//! | file | what |
//! |---|---|
//! | `settings` | the flags |
//! | `guard` | where pushes may go |
//! | `payload`, `request`, `keys` | what a push holds; its encryption and signature |
//! | `queue` | the pushes that wait, and their limits |
//! | `client`, `sender` | HTTP; the thread, retries and metrics |

mod client;
mod guard;
mod keys;
mod payload;
mod queue;
mod request;
mod sender;
mod settings;

pub use guard::{BadEndpoint, Guard, Service};
pub use keys::{are_browser_keys, public_key};
pub use papo_https::{causes, certificate_advice};
pub use payload::{MAX_PAYLOAD, is_page, payload};
pub use sender::{Gone, Outcomes, Sender};
pub use settings::PushSettings;
