//! Which releases may run beside this one.

/// The oldest release from which a rolling upgrade works. `helm/papo/templates/_upgrade.tpl` names it too.
const OLDEST_RELEASE: &str = "0.5.0";
/// The newest cluster version that it supports. Servidores tell each other only this number.
pub const OLDEST_PEER_VERSION: u32 = 5;

/// Says in English that a servidor does not support [`OLDEST_PEER_VERSION`], and what to do.
pub fn too_old(servidor: &str) -> String {
    format!(
        "{servidor} runs a release before {OLDEST_RELEASE}, and servidores of this release refuse to work with it. \
         Either upgrade the whole chat to {OLDEST_RELEASE} first, or stop all its programs, replace them and start them \
         (docs/operating/earlier-releases.md)."
    )
}
