use std::time::Duration;

/// For how long a connection keeps a bot's events to itself, unless it asks again.
pub const SOCKET_LEASE: Duration = Duration::from_secs(5);
