use super::operation::Operation;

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
}
