use std::time::Duration;

/// The timeouts of a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timing {
    /// An unanswered request is sent again after this time, through another broker. One with a password waits for 3 s at least,
    /// one with a chunk of a file for 2 s.
    pub retry: Duration,
    /// A request fails after this time.
    pub deadline: Duration,
    /// The session reports [`crate::Event::Lost`] when the chat has not answered for this long.
    pub lost: Duration,
    /// After this long without a delivery, the session asks whether it missed something. The same request detects a
    /// lost connection.
    pub quiet: Duration,
    /// The session asks at least this often, even while it receives deliveries. Each answer repeats what was delivered
    /// in between, so a process with many busy sessions should use a long interval.
    pub busy: Duration,
}

impl Default for Timing {
    /// 800 ms, 15 s, 3 s, 3 s, 15 s, for one person at a terminal. When a broker dies, its clients wait for `retry`,
    /// which must leave them below one second (P7). Electing a coordinator takes half a second.
    fn default() -> Self {
        Self {
            retry: Duration::from_millis(800),
            deadline: Duration::from_secs(15),
            lost: Duration::from_secs(3),
            quiet: Duration::from_secs(3),
            busy: Duration::from_secs(15),
        }
    }
}
