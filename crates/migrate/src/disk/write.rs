//! Writes the translated log into a new data directory, through the store.

use std::path::Path;
use std::sync::{Arc, mpsc};

use papo_protocol::log::{DiskWrite, Entry, Index};
use papo_store::{Store, StoreEvent};

use super::translate::Translator;
use super::{Cause, OldLog};

/// The entries of one transaction. This bounds the memory. The small logs of tests need several too.
const BATCH: usize = if cfg!(test) { 8 } else { 2048 };

/// Returns the number of entries, once all are durable.
pub(super) fn write(old: &OldLog, dir: &Path, secret: &str) -> Result<Index, Cause> {
    let (sender, events) = mpsc::channel();
    let threads = Store::open(dir)?.start(move |event| drop(sender.send(event)))?;
    let mut id = 0;
    let mut store = |write| {
        id += 1;
        threads.writer.submit(id, write);
        wait_for(id, &events)
    };
    threads.writer.remember_peers(old.peers.clone());
    store(DiskWrite::ReplaceDiskId(old.disk))?;
    store(DiskWrite::Vote(old.vote.clone()))?;

    let mut last = 0;
    let mut append = |entries: Vec<Arc<Entry>>, committed| {
        let after = last;
        last += entries.len() as Index;
        store(DiskWrite::Append { after, entries, committed })
    };
    let mut translator = Translator::new(secret);
    let mut batch = Vec::new();
    let committed = old.scan(|entry| {
        if batch.len() == BATCH {
            append(std::mem::take(&mut batch), 0)?;
        }
        batch.push(Arc::new(translator.translate(entry)?));
        Ok(())
    })?;
    append(batch, committed)?;
    Ok(last)
}

fn wait_for(id: u64, events: &mpsc::Receiver<StoreEvent>) -> Result<(), Cause> {
    for event in events {
        match event {
            StoreEvent::Durable { up_to, .. } if up_to >= id => return Ok(()),
            StoreEvent::Stalled { .. } => return Err(Cause::Full),
            StoreEvent::Failed { error, .. }
            | StoreEvent::Damaged { error, .. }
            | StoreEvent::FolderGone { error } => {
                return Err(Cause::Io(error));
            }
            StoreEvent::Durable { .. } | StoreEvent::Recovered | StoreEvent::FolderBack => {}
        }
    }
    Err(Cause::Io("the new log was closed before it was written".to_owned()))
}
