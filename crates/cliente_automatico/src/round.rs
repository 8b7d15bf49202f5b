//! Checks a round: reads the history, and compares it with the ledger.

use std::collections::BTreeSet;
use std::time::Duration;

use papo_client::operation;
use papo_service::Shutdown;
use papo_verify::audit::{Event, Evidence, Ledger, Report, audit};
use papo_verify::{Conversation, LoadError, Sessions, Verdict};

/// The timeouts of a check.
pub(crate) struct Patience {
    /// For the answers to open requests, and then again until all users were shown everything.
    settle: Duration,
    /// For reading the history.
    read: Duration,
}

impl Patience {
    /// The timeouts are shorter if a shutdown was requested, since Kubernetes allows 30 s.
    pub(crate) fn of(shutdown: &Shutdown) -> Self {
        let seconds = Duration::from_secs;
        if shutdown.is_requested() {
            Self { settle: seconds(8), read: seconds(8) }
        } else {
            Self { settle: seconds(30), read: seconds(120) }
        }
    }
}

/// Checks everything after index `after`, and advances `after`.
pub(crate) fn check(
    sessions: &Sessions,
    channels: &[String],
    after: &mut u64,
    patience: &Patience,
) -> Result<Report, LoadError> {
    let rest = sessions.rest(patience.settle)?;
    let ledger = sessions.take_ledger()?;
    let places = places(&ledger, channels);
    let (history, unread) = sessions.history(&places, *after, patience.read);
    let (ledgers, histories) = (std::slice::from_ref(&ledger), std::slice::from_ref(&history));
    let mut report = audit(&Evidence { ledgers, histories, digests: &[] });
    report.doubts.extend(rest.troubles);
    report.doubts.extend(unread.iter().map(|topic| format!("cannot read all of {topic}")));
    report.verdict = Verdict::of(&report.violations, &report.doubts);
    *after = rest.upto;
    for violation in &report.violations {
        tracing::error!(promise = %violation.promise, "{}", violation.sentence);
    }
    for doubt in &report.doubts {
        tracing::warn!("not known: {doubt}");
    }
    tracing::info!(verdict = %report.verdict, messages = report.fates.len(), "round checked");
    Ok(report)
}

/// All conversations with messages.
fn places(ledger: &Ledger, channels: &[String]) -> Vec<Conversation> {
    let said = ledger.entries().iter().filter_map(|entry| match &entry.event {
        Event::Attempted { act, .. } => match act.operation.handler().conversation()? {
            operation::ConversationRef::User(to) => Some((act.author.clone(), to.display().to_owned())),
            operation::ConversationRef::Channel(_) => None,
        },
        _ => None,
    });
    let pairs: BTreeSet<_> =
        said.map(|(one, other)| if one < other { (one, other) } else { (other, one) }).collect();
    let channels = channels.iter().cloned().map(Conversation::Channel);
    channels.chain(pairs.into_iter().map(|(one, other)| Conversation::Between(one, other))).collect()
}
