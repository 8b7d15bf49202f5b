//! Calls. Browsers reach LiveKit's signalling only through the gateway, and send their media to LiveKit directly.
//!
//! `door` decides who gets in, `upstream` connects to LiveKit, and `signalling` passes the messages on. The gateway removes nobody:
//! media outlives its signalling, so the coordinator does that through LiveKit's API.

mod door;
mod library;
mod signalling;
mod turned_away;
mod upstream;

use axum::Router;
use axum::routing::get;
use papo_livekit::LiveKit;
use papo_service::Failure;
use serde::Serialize;

pub use self::library::CallLibrary;
pub(super) use self::library::LIBRARY_PATH;
use super::Web;
use super::page::files::File;
use crate::GatewaySettings;

/// What a gateway with LiveKit has.
pub(super) struct Calls {
    livekit: LiveKit,
    /// `None` if the file is missing or wrong.
    library: Option<File>,
    pub(super) offer: Offer,
}

/// What a page learns about calls at its login. It names the address and the port if no media arrives.
#[derive(Serialize)]
pub(super) struct Offer {
    library: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    address: Option<String>,
    port: u16,
}

impl Calls {
    /// Returns `None` if the operator has not set calls up.
    pub(super) fn new(settings: &GatewaySettings) -> Result<Option<Self>, Failure> {
        let server = settings.livekit.server().map_err(|mistake| Failure::config(mistake.to_string()))?;
        let Some(livekit) = server else { return Ok(None) };
        // After an upgrade that needs a newer library, the chat and its running calls must still go on.
        let library = CallLibrary::read(settings.call_library.as_deref())
            .inspect_err(|why| tracing::error!("pages cannot join calls: {why}"))
            .ok()
            .map(CallLibrary::into_file);
        let address = settings.call_address.clone().filter(|address| !address.is_empty());
        let offer = Offer { library: LIBRARY_PATH, address, port: settings.call_port };
        Ok(Some(Self { livekit, library, offer }))
    }
}

/// LiveKit's older path `/rtc` is left out, because its key `publish` makes a second identity.
pub(super) fn routes() -> Router<Web> {
    Router::new()
        .route(&format!("/{LIBRARY_PATH}"), get(library::serve))
        .route("/call/{call}/{tab}/rtc/v1", get(door::open))
        .route("/call/{call}/{tab}/rtc/v1/validate", get(door::validate))
}

/// Whether a path leads into a call. The library is public, like the page's other files.
pub(super) fn is_door(path: &str) -> bool {
    path.strip_prefix("/call/").is_some_and(|rest| rest.contains('/'))
}
