use std::time::Duration;

use crate::{
    CausedFault, Expectations, Judgement, Load, LoadError, LoadRecord, LoadSettings, NotHealthy, NotServed,
    Reach, ReadBack, Timeline, Trial, Watch, WatchError, WatchReport, check_health, judge, read_back,
};

/// The number of messages that must be acknowledged before a fault may be caused.
pub const FLOW: u64 = 20;

/// A load on a chat and a watch over its servidores. It starts when all is well, and ends with [`Examination::finish`].
#[derive(Debug)]
pub struct Examination {
    /// The addresses of the chat.
    pub reach: Reach,
    /// The clock, and the events so far.
    pub timeline: Timeline,
    /// The watch over the servidores.
    pub watch: Watch,
    /// The clients.
    pub load: Load,
    /// Histories are read from this index on.
    index: u64,
}

/// Everything that was observed of a chat.
#[derive(Clone, Debug)]
pub struct Observations {
    /// The events.
    pub timeline: Timeline,
    /// What clients were answered and shown.
    pub load: LoadRecord,
    /// What the servidores reported in the meantime.
    pub watched: WatchReport,
    /// The histories that were read in the end.
    pub read: ReadBack,
}

/// Why an examination cannot start or end.
#[derive(Debug, thiserror::Error)]
pub enum ExaminationError {
    /// The chat was not healthy before the test. Its logs show why.
    #[error(transparent)]
    NotHealthy(#[from] NotHealthy),
    /// The chat looked healthy, but answered no requests. Its logs show why.
    #[error(transparent)]
    NotServed(#[from] NotServed),
    /// The load failed. Run the test again.
    #[error(transparent)]
    Load(#[from] LoadError),
    /// The watch failed. Run the test again.
    #[error(transparent)]
    Watch(#[from] WatchError),
    /// There are no sockets left to read the histories.
    #[error(transparent)]
    Socket(#[from] papo_transport::OpenError),
}

impl Examination {
    /// Starts the watch and the load. Returns when all is well and messages are acknowledged. Each of the two may take
    /// `patience`.
    ///
    /// # Errors
    /// If that takes too long, or the system has no sockets or threads left.
    pub fn begin(reach: &Reach, load: &LoadSettings, patience: Duration) -> Result<Self, ExaminationError> {
        let health = check_health(reach, patience)?;
        let timeline = Timeline::start();
        let watch = Watch::start(reach, &timeline)?;
        let load = Load::start(reach, load, &timeline)?;
        load.wait_for_more(FLOW, patience)?;
        Ok(Self { reach: reach.clone(), timeline, watch, load, index: health.index })
    }

    /// Waits until all is well and messages are acknowledged.
    ///
    /// # Errors
    /// If either takes longer than `patience`, with the reason.
    pub fn wait_until_well(&self, patience: Duration) -> Result<(), ExaminationError> {
        check_health(&self.reach, patience)?;
        Ok(self.load.wait_for_more(FLOW, patience)?)
    }

    /// Waits until clients have settled their open requests, and reads every history. Each of the two may take `patience`.
    ///
    /// # Errors
    /// If the ledger's file is incomplete, or the system has no sockets left.
    pub fn finish(self, patience: Duration) -> Result<Observations, ExaminationError> {
        let load = self.load.finish(patience)?;
        let read = read_back(&self.reach, self.index, std::slice::from_ref(&load.ledger), patience)?;
        Ok(Observations { timeline: self.timeline, load, watched: self.watch.finish(), read })
    }
}

impl Observations {
    /// Judges the observations of the drill `drill`.
    pub fn judge(&self, drill: &str, fault: Option<&CausedFault>, expectations: &Expectations) -> Judgement {
        judge(&Trial {
            drill,
            timeline: &self.timeline,
            load: &self.load,
            watched: &self.watched,
            read: &self.read,
            fault,
            expectations,
            not_undone: &[],
        })
    }
}
