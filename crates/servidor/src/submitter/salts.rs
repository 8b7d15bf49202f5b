use papo_protocol::log::Salt;

use super::Salts;

/// How many salts are drawn at a time. A system call for each would cost more than the rest of a request.
const AT_A_TIME: usize = 256;

/// Returns a source of salts: random bytes from the operating system.
pub(crate) fn salts() -> Salts {
    let mut drawn = Vec::new();
    Box::new(move || {
        if drawn.is_empty() {
            let mut bytes = [0; 16 * AT_A_TIME];
            getrandom::fill(&mut bytes).expect("the system had random numbers when this process started");
            drawn.extend(bytes.as_chunks().0.iter().copied().map(Salt));
        }
        drawn.pop().expect("some were drawn just now")
    })
}
