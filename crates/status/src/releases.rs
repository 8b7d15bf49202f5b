//! Which releases may run beside this one.

use papo_protocol::OLDEST_SERVED_VERSION;

/// The oldest release from which a rolling upgrade works. `helm/papo/templates/_upgrade.tpl` names it too.
const OLDEST_RELEASE: &str = "0.5.0";
/// The newest cluster version that it supports. Servidores tell each other only this number.
pub const OLDEST_PEER_VERSION: u32 = 5;

/// Says in English that a servidor does not support [`OLDEST_PEER_VERSION`], and what to do.
pub fn too_old(servidor: &str) -> String {
    format!(
        "{servidor} runs a release before {OLDEST_RELEASE}, and servidores of this release refuse to work with it. \
         Either upgrade the whole chat to {OLDEST_RELEASE} first, or stop all its programs, replace them and start them \
         (CHANGELOG.md)."
    )
}

/// Says in English why a servidor of this release does not serve beside those of the release before, and what to do.
///
/// The `papo` of that release would wait until all servidores support the newest version that any of them does.
pub fn unfinished(in_force: u32) -> String {
    format!(
        "the chat has cluster version {in_force}, because the upgrade to {OLDEST_RELEASE} is not finished, and this release serves only \
         from version {OLDEST_SERVED_VERSION} on. Run `papo upgrade finish`, and the upgrade goes on by itself. Once a servidor runs this \
         release, that takes the `papo` of this release (CHANGELOG.md)."
    )
}
