//! Wakes connections in rounds, so that a message to a few people does not wait for one to everybody.
//!
//! Sending a message to thousands of pages takes a tenth of a second. In each round, every message gets a few of its readers. Between two
//! rounds, the web server reads new requests. Reactions, pins and the like take part in fewer rounds, which leaves the processor to the
//! services that carry messages.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::task::{Poll, Waker};
use std::time::Duration;

use papo_protocol::log::Index;
use tokio::runtime::Handle;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;
use tokio::task::yield_now;
use tokio::time::{Instant, timeout_at};

/// The readers of one message in a round. Sending to them takes about half a millisecond.
const READERS_PER_ROUND: usize = 32;
/// The time between two rounds of a record that can wait.
const SLOW_ROUND: Duration = Duration::from_millis(3);

/// A record that all readers of its conversation get at the same moment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct SharedRecord {
    pub(super) index: Index,
    /// Whether it is no new message.
    pub(super) can_wait: bool,
}

/// Wakes tasks of the web server from another thread.
#[derive(Clone, Debug)]
pub(crate) struct Wakes(UnboundedSender<Job>);

enum Job {
    Wake(Option<SharedRecord>, Waker),
    Mark(oneshot::Sender<()>),
}

/// The readers that wait for one message, or for a run of other events.
struct Readers {
    message: Option<SharedRecord>,
    wakers: VecDeque<Waker>,
    /// Dropped when these readers and all earlier ones have had their turn.
    marks: Vec<oneshot::Sender<()>>,
}

impl Readers {
    fn can_wait(&self) -> bool {
        self.wakers.is_empty() || self.message.is_some_and(|record| record.can_wait)
    }
}

impl Wakes {
    pub(crate) fn start(runtime: &Handle) -> Self {
        let (sender, jobs) = unbounded_channel();
        runtime.spawn(run(jobs));
        Self(sender)
    }

    /// `message` is the record for which the reader is woken, if it is one that others may get too.
    pub(super) fn wake(&self, message: Option<SharedRecord>, reader: Waker) {
        let _stopped = self.0.send(Job::Wake(message, reader));
    }

    /// Lets a reader who is awake queue up with the others of a record again. No later message could wake it, so this turn never waits.
    pub(super) async fn take_turn(&self, message: Option<SharedRecord>) {
        let message = message.map(|record| SharedRecord { can_wait: false, ..record });
        let mut has_queued = false;
        poll_fn(|context| {
            if std::mem::replace(&mut has_queued, true) {
                return Poll::Ready(());
            }
            self.wake(message, context.waker().clone());
            Poll::Pending
        })
        .await;
    }

    /// Returns a channel that closes when all readers so far have had their turn, or when the web server has stopped.
    pub(super) fn mark(&self) -> oneshot::Receiver<()> {
        let (mark, passed) = oneshot::channel();
        let _stopped = self.0.send(Job::Mark(mark));
        passed
    }
}

async fn run(mut jobs: UnboundedReceiver<Job>) {
    let (mut waiting, mut slow_round) = (VecDeque::new(), Instant::now());
    while let Some(first) = jobs.recv().await {
        add(&mut waiting, first);
        while !waiting.is_empty() {
            while let Ok(job) = jobs.try_recv() {
                add(&mut waiting, job);
            }
            // Whoever has set a second mark is waiting for the first.
            let is_awaited = waiting.iter().map(|readers| readers.marks.len()).sum::<usize>() > 1;
            let is_for_all = is_awaited || Instant::now() >= slow_round;
            if is_for_all {
                slow_round = Instant::now() + SLOW_ROUND;
            } else if waiting.iter().all(Readers::can_wait) {
                match timeout_at(slow_round, jobs.recv()).await {
                    Ok(Some(job)) => add(&mut waiting, job),
                    Ok(None) => return,
                    Err(_) => {}
                }
                continue;
            }
            for Readers { wakers, .. } in waiting.iter_mut().filter(|it| is_for_all || !it.can_wait()) {
                wakers.drain(..wakers.len().min(READERS_PER_ROUND)).for_each(Waker::wake);
            }
            // The runtime runs the woken tasks and polls its sockets before this one goes on.
            yield_now().await;
            while waiting.pop_front_if(|readers| readers.wakers.is_empty()).is_some() {}
            waiting.retain(|readers| !readers.wakers.is_empty() || !readers.marks.is_empty());
        }
    }
}

fn add(waiting: &mut VecDeque<Readers>, job: Job) {
    match (job, waiting.back_mut()) {
        (Job::Wake(message, waker), Some(last)) if last.message == message && last.marks.is_empty() => {
            last.wakers.push_back(waker);
        }
        (Job::Wake(message, waker), _) => {
            waiting.push_back(Readers { message, wakers: [waker].into(), marks: Vec::new() });
        }
        (Job::Mark(mark), Some(last)) => last.marks.push(mark),
        (Job::Mark(_), None) => {}
    }
}

#[cfg(test)]
mod tests {
    use std::sync::{Arc, Mutex};
    use std::task::Wake;

    use super::*;

    /// Notes the message for which it is woken.
    struct Reader(Index, Arc<Mutex<Vec<Index>>>);

    impl Wake for Reader {
        fn wake(self: Arc<Self>) {
            self.1.lock().unwrap().push(self.0);
        }
    }

    /// Wakes 3000 readers of one record, and then those of a message. Returns the record of each reader, in the order of waking.
    async fn order(can_wait: bool, readers_of_message: usize) -> Vec<Index> {
        let (wakes, woken) = (Wakes::start(&Handle::current()), Arc::default());
        for (index, can_wait, readers) in [(1, can_wait, 3000), (2, false, readers_of_message)] {
            for _ in 0..readers {
                let reader = Arc::new(Reader(index, Arc::clone(&woken)));
                wakes.wake(Some(SharedRecord { index, can_wait }), reader.into());
            }
        }
        wakes.mark().await.unwrap_err();
        woken.lock().unwrap().clone()
    }

    #[tokio::test]
    async fn a_message_to_a_few_overtakes_one_to_everybody_but_a_mark_waits_for_both() {
        let woken = order(false, 5).await;
        assert_eq!(woken.len(), 3005);
        assert_eq!(woken.iter().rposition(|message| *message == 2), Some(READERS_PER_ROUND + 4));
    }

    #[tokio::test]
    async fn a_reaction_for_everybody_pauses_between_its_rounds() {
        let began = Instant::now();
        assert_eq!(order(true, 300).await.len(), 3300);
        assert!(began.elapsed() >= SLOW_ROUND * (3000 / READERS_PER_ROUND) as u32);
    }
}
