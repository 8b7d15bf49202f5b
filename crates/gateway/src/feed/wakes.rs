//! Wakes connections in rounds, so that a message to a few people does not wait for one to everybody.
//!
//! Sending a message to thousands of pages takes a tenth of a second. In each round, every message gets a few of its readers. Between two
//! rounds, the web server reads new requests.

use std::collections::VecDeque;
use std::future::poll_fn;
use std::task::{Poll, Waker};

use papo_protocol::log::Index;
use tokio::runtime::Handle;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::oneshot;
use tokio::task::yield_now;

/// The readers of one message in a round. Sending to them takes about half a millisecond.
const READERS_PER_ROUND: usize = 32;

/// Wakes tasks of the web server from another thread.
#[derive(Clone, Debug)]
pub(crate) struct Wakes(UnboundedSender<Job>);

enum Job {
    Wake(Option<Index>, Waker),
    Mark(oneshot::Sender<()>),
}

/// The readers that wait for one message, or for a run of other events.
struct Readers {
    message: Option<Index>,
    wakers: VecDeque<Waker>,
    /// Dropped when these readers and all earlier ones have had their turn.
    marks: Vec<oneshot::Sender<()>>,
}

impl Wakes {
    pub(crate) fn start(runtime: &Handle) -> Self {
        let (sender, jobs) = unbounded_channel();
        runtime.spawn(run(jobs));
        Self(sender)
    }

    /// `message` is the index of the message for which the reader is woken, if it is one that others may get too.
    pub(super) fn wake(&self, message: Option<Index>, reader: Waker) {
        let _stopped = self.0.send(Job::Wake(message, reader));
    }

    /// Lets a reader who is awake queue up with the others of a message again.
    pub(super) async fn take_turn(&self, message: Option<Index>) {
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
    let mut waiting = VecDeque::new();
    while let Some(first) = jobs.recv().await {
        add(&mut waiting, first);
        while !waiting.is_empty() {
            while let Ok(job) = jobs.try_recv() {
                add(&mut waiting, job);
            }
            for Readers { wakers, .. } in &mut waiting {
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

    #[tokio::test]
    async fn a_message_to_a_few_overtakes_one_to_everybody_but_a_mark_waits_for_both() {
        let (wakes, woken) = (Wakes::start(&Handle::current()), Arc::default());
        for (message, readers) in [(1, 3000), (2, 5)] {
            for _ in 0..readers {
                wakes.wake(Some(message), Arc::new(Reader(message, Arc::clone(&woken))).into());
            }
        }
        wakes.mark().await.unwrap_err();
        let woken = woken.lock().unwrap();
        assert_eq!(woken.len(), 3005);
        assert_eq!(woken.iter().rposition(|message| *message == 2), Some(READERS_PER_ROUND + 4));
    }
}
