use super::operation::{HookKey, Operation};

impl Operation {
    /// If it is a supplement, the number that tells it from others of its kind with the same time and clock.
    pub fn supplement_number(&self) -> Option<u64> {
        match self {
            Self::PastAct(act) => Some(act.0.number),
            Self::PastCalls(calls) => Some(calls.number),
            Self::HookKey(key) => Some(key.state.key),
            _ => None,
        }
    }

    /// Whether a restore would gain nothing from it. An export has such records to show an import what the chat does not lack, but no
    /// backup holds them.
    pub fn is_blank(&self) -> bool {
        match self {
            Self::SaveMarkers(batch) => batch.markers.is_empty(),
            Self::PastCalls(calls) => calls.users.is_empty(),
            Self::HookKey(key) => key.hook == HookKey::ENDED,
            _ => false,
        }
    }
}
