//! Queues of jobs that other threads do for requests: reads from the disk, and passwords.
//!
//! Those threads accept any number of jobs and do them in order. Under overload their queues would grow until every answer
//! comes too late. So they get a few jobs at a time. The rest waits here, up to a limit, and jobs past their deadline are
//! dropped.

use std::collections::VecDeque;

use papo_protocol::clock::Instant;

/// The next job, and what to do with it.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Next<T> {
    /// Do it, and then call [`Queue::finished`].
    Do(T),
    /// Drop it: its deadline has passed.
    TooLate(T),
}

/// Waiting jobs, and the number of those in progress.
#[derive(Debug)]
pub(crate) struct Queue<T> {
    waiting: VecDeque<(Instant, T)>,
    handed: usize,
    at_a_time: usize,
    most: usize,
}

impl<T> Queue<T> {
    /// Creates a queue of which `at_a_time` jobs may be in progress and `most` may wait.
    pub(crate) const fn new(at_a_time: usize, most: usize) -> Self {
        Self { waiting: VecDeque::new(), handed: 0, at_a_time, most }
    }

    /// Returns whether no more jobs may wait.
    pub(crate) fn is_full(&self) -> bool {
        self.waiting.len() >= self.most
    }

    /// Adds a job, to be started before `deadline`.
    pub(crate) fn add(&mut self, deadline: Instant, work: T) {
        self.waiting.push_back((deadline, work));
    }

    /// Returns the next job, unless enough of them are in progress.
    pub(crate) fn next(&mut self, now: Instant) -> Option<Next<T>> {
        if self.handed >= self.at_a_time {
            return None;
        }
        let (deadline, work) = self.waiting.pop_front()?;
        if deadline <= now {
            return Some(Next::TooLate(work));
        }
        self.handed += 1;
        Some(Next::Do(work))
    }

    /// Notes that a job is finished.
    pub(crate) fn finished(&mut self) {
        self.handed -= 1;
    }

    /// Returns whether no job waits or is in progress.
    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty() && self.handed == 0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SOON: Instant = Instant::from_nanos(1_000);
    const LATER: Instant = Instant::from_nanos(2_000);
    const AT_A_TIME: usize = 4;
    const WAITING: usize = 32;

    fn full() -> Queue<usize> {
        let mut queue = Queue::new(AT_A_TIME, WAITING);
        for read in 0.. {
            if queue.is_full() {
                break;
            }
            queue.add(if read % 2 == 0 { SOON } else { LATER }, read);
        }
        queue
    }

    #[test]
    fn the_number_of_waiting_jobs_is_limited() {
        let mut queue = full();
        assert_eq!(queue.waiting.len(), WAITING);
        assert_eq!(queue.next(Instant::ZERO), Some(Next::Do(0)));
        assert!(!queue.is_full(), "one has left");
    }

    #[test]
    fn a_few_jobs_are_started_at_a_time_and_in_order() {
        let mut queue = full();
        let given: Vec<_> = std::iter::from_fn(|| queue.next(Instant::ZERO)).collect();
        assert_eq!(given, (0..AT_A_TIME).map(Next::Do).collect::<Vec<_>>());
        queue.finished();
        assert_eq!(queue.next(Instant::ZERO), Some(Next::Do(AT_A_TIME)));
        assert_eq!(queue.next(Instant::ZERO), None);
    }

    #[test]
    fn late_jobs_are_dropped_and_do_not_count_as_started() {
        let mut queue = full();
        let given: Vec<_> = std::iter::from_fn(|| queue.next(SOON)).collect();
        let done = given.iter().filter(|next| matches!(next, Next::Do(_))).count();
        assert_eq!(done, AT_A_TIME, "late jobs are skipped");
        for next in given {
            let (Next::Do(read) | Next::TooLate(read)) = next;
            assert_eq!(matches!(next, Next::TooLate(_)), read % 2 == 0, "{read}");
        }
    }

    #[test]
    fn the_queue_is_empty_once_all_jobs_are_finished() {
        let mut queue = Queue::new(AT_A_TIME, WAITING);
        assert!(queue.is_empty());
        queue.add(SOON, 1);
        assert!(!queue.is_empty());
        assert_eq!(queue.next(Instant::ZERO), Some(Next::Do(1)));
        assert!(!queue.is_empty(), "the disk has it");
        queue.finished();
        assert!(queue.is_empty());
    }
}
