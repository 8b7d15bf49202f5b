//! The threads of transfers. They have their own connections, so that no message waits behind a chunk.

use std::sync::Arc;
use std::sync::mpsc::Receiver;
use std::thread;

use papo_client::{Client, ClientSettings};
use papo_service::Failure;
use papo_transport::{HostPort, ZmqContext};

use super::Shared;
use crate::transfer::{Job, Problem, Protected, Report};

/// Runs each job on a thread of its own. Connects when the first one comes.
pub(super) fn run_jobs(
    shared: &Arc<Shared>,
    jobs: Receiver<Job>,
    context: ZmqContext,
    brokers: &[HostPort],
    protected: Protected,
) -> Result<(), Failure> {
    let (shared, settings) = (Arc::clone(shared), ClientSettings::new(brokers, &[]));
    let protected = Arc::new(protected);
    let mut client = None;
    thread::Builder::new().name("transfers".to_owned()).spawn(move || {
        let mut start = |job: Job| -> Result<(), Failure> {
            let (handle, _) = match &client {
                Some(client) => client,
                None => &*client.insert(Client::start(&context, &settings)?),
            };
            let (handle, shared, protected) = (handle.clone(), Arc::clone(&shared), Arc::clone(&protected));
            let run = move || job.run(&handle, &protected, &|report| shared.reported(job.number, report));
            thread::Builder::new().name("transfer".to_owned()).spawn(run)?;
            Ok(())
        };
        for job in jobs {
            let number = job.number;
            if let Err(error) = start(job) {
                shared.reported(number, Report::Ended(Err(Problem::new("io", error.to_string()))));
            }
        }
    })?;
    Ok(())
}

impl Shared {
    fn reported(&self, number: u32, report: Report) {
        self.with(|controller| controller.reported(number, report));
        self.changed.notify_all();
    }
}
