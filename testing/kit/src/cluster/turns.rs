//! Lets at most three tests of a process run clusters at a time, so that they do not starve each other.

use std::time::Duration;

use parking_lot::{ReentrantMutex, ReentrantMutexGuard};

/// How long [`take_turn`] waits for one turn before it tries the next.
const BETWEEN_LOOKS: Duration = Duration::from_millis(50);

static TURNS: [ReentrantMutex<()>; 3] = [const { ReentrantMutex::new(()) }; 3];

/// A thread's right to run clusters.
pub type Turn = ReentrantMutexGuard<'static, ()>;

/// Waits for a free turn, unless this thread has one. Tests that each held one turn and waited for a second would deadlock.
pub fn take_turn() -> Turn {
    if let Some(own) = TURNS.iter().find(|turn| turn.is_owned_by_current_thread()) {
        return own.lock();
    }
    loop {
        if let Some(free) = TURNS.iter().find_map(|turn| turn.try_lock_for(BETWEEN_LOOKS)) {
            return free;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_clusters_of_one_test_share_a_turn_until_the_last_one_ends() {
        let held = || TURNS.iter().filter(|turn| turn.is_owned_by_current_thread()).count();
        let first = take_turn();
        let second = take_turn();
        assert_eq!(held(), 1);
        drop(first);
        assert_eq!(held(), 1);
        drop(second);
        assert_eq!(held(), 0);
    }
}
