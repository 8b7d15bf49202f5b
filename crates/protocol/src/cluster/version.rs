/// The newest cluster version that this build supports. It cannot apply a log that needs a newer one.
pub const CLUSTER_VERSION: u32 = 6;
/// The oldest cluster version at which a chat is served. A coordinator raises an older log to it, and never further by itself.
pub const OLDEST_SERVED_VERSION: u32 = 5;
