use papo_protocol::{Outcome, Refusal};

/// The outcome that has this [`code`].
pub(super) fn from_code(code: u16) -> Option<Outcome> {
    let refusal = || Refusal::ALL.iter().find(|refusal| refusal.code() == code);
    if code == 0 { Some(Outcome::Done) } else { refusal().copied().map(Outcome::Refused) }
}
