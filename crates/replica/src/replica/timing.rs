use std::time::Duration;

/// Every time span of the protocol, in one place, with its reason.
#[derive(Clone, Debug)]
pub struct Timing {
    /// How often the coordinator sends heartbeats.
    pub heartbeat: Duration,
    /// If the coordinator has uncommitted entries and commits none for this long, its followers grant
    /// pre-votes. So a servidor that does not hear the coordinator can start an election. Must exceed the
    /// delay of a slow disk or a follower that is catching up.
    pub commit_stall_timeout: Duration,
    /// After this long without a heartbeat, a follower starts an election: three lost heartbeats and some
    /// network delay. It is not random: ranks and [`Timing::backoff`] prevent split votes. After the same
    /// time without acknowledgements from a majority, a coordinator steps down, because the others may have
    /// elected another one by then.
    pub election_timeout: Duration,
    /// How long a servidor waits for replies to a pre-vote or to Bully's `election`. Many round trips of a
    /// healthy network. If a higher rank is dead, the election takes this much longer.
    pub election_reply_timeout: Duration,
    /// How long a servidor that defers waits for another one to become coordinator, after an `ElectionOk` for
    /// example.
    pub deferral_timeout: Duration,
    /// The maximum random wait before the next attempt after a failed election.
    pub backoff: Duration,
    /// How long a candidate collects votes, or waits for the next part of a log that it copies, before it
    /// abandons its candidacy. Longer than [`Timing::disk_write_timeout`]: if its own vote is not stored by
    /// then, its disk counts as unavailable, and it does not campaign again.
    pub candidacy_timeout: Duration,
    /// After this long without an answer, a request to another servidor is sent again.
    pub retry: Duration,
    /// How long a follower waits for entries that a heartbeat mentions before it fetches them. Heartbeats and
    /// batches travel separately.
    pub fetch_delay: Duration,
    /// A disk that takes longer than this for a write counts as unavailable. Well above the worst fsync of a
    /// busy disk.
    pub disk_write_timeout: Duration,
    /// How often servidores greet each other. A new one stays unknown for at most this long.
    pub hello: Duration,
    /// How often a follower asks the coordinator for the time, after the first few samples.
    pub time_request_interval: Duration,
    /// How long a higher-ranked servidor must have followed its coordinator before it asks for leadership.
    /// This keeps an unstable servidor from taking leadership repeatedly.
    pub min_follow_time_before_transfer: Duration,
    /// How long a leadership transfer may take before the coordinator accepts writes again.
    pub leadership_transfer: Duration,
    /// How long an old disk must have been silent before the new disk of the same servidor replaces it.
    pub disk_silence: Duration,
    /// How often the coordinator checks whether the voters should change.
    pub membership_check_interval: Duration,
    /// How often the coordinator announces itself again. A driver may add the tips (last indexes) of what was published.
    pub tips: Duration,
    /// For how long such a driver repeats a tip. The replica itself does not use it.
    pub recent_activity_window: Duration,
}

impl Timing {
    /// A servidor counts as alive if it was heard within this time.
    pub(super) fn alive_within(&self) -> Duration {
        self.hello + self.election_timeout
    }
}

impl Default for Timing {
    fn default() -> Self {
        let ms = Duration::from_millis;
        Self {
            heartbeat: ms(100),
            commit_stall_timeout: ms(5_000),
            election_timeout: ms(400),
            election_reply_timeout: ms(60),
            deferral_timeout: ms(200),
            backoff: ms(150),
            candidacy_timeout: ms(2_000),
            retry: ms(250),
            fetch_delay: ms(20),
            disk_write_timeout: ms(1_500),
            hello: ms(1_000),
            time_request_interval: ms(1_000),
            min_follow_time_before_transfer: ms(3_000),
            leadership_transfer: ms(500),
            disk_silence: ms(5_000),
            membership_check_interval: ms(500),
            tips: ms(1_000),
            recent_activity_window: ms(10_000),
        }
    }
}
