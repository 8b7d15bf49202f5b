//! Tells the servidores of a call to a hook, and of the state that it has brought. They decide what that changes.

use papo_client::{Answer, Failure, Reason, Refusal};
use papo_protocol::ReportedState;
use papo_protocol::operation::{Color, Report, ReportFields, Wording};
use papo_protocol::wire::Service;
use papo_protocol::wire::request::{Body, Request};
use papo_senders::Notice;

use crate::routes::Web;

/// How often a report is sent if others for its key keep overtaking it. Each time, one of those has come to its end.
const ATTEMPTS: usize = 20;

/// Posts or changes the message of a notice, unless that is repeated or late.
pub(super) async fn send(web: &Web, token: &str, notice: &Notice) -> Result<(), Failure> {
    let report = Report(Box::new(fields(token, notice)));
    if !is_offered(web, token).await? {
        return Err(Failure::new(None, Reason::UpgradeUnfinished));
    }
    let mut result = Ok(());
    for _ in 0..ATTEMPTS {
        result = call(web, token, report.clone()).await.map(drop);
        if !result.as_ref().is_err_and(|failure| failure.reason == Refusal::ReportOvertaken.into()) {
            break;
        }
    }
    result
}

/// Counts a call that has no state. Returns whether the hook expects calls.
pub(super) async fn count_call(web: &Web, token: &str) -> Result<bool, Failure> {
    Ok(is_offered(web, token).await? && call(web, token, Report::default()).await?)
}

/// A servidor of an earlier release would take the request for one with a wrong token.
async fn is_offered(web: &Web, token: &str) -> Result<bool, Failure> {
    let version = Service::from(&Report::default().into()).since_version();
    web.people.has_version(version, Some(token)).await
}

async fn call(web: &Web, token: &str, report: Report) -> Result<bool, Failure> {
    let request = Request { session: Some(token.to_owned()), ..Request::new(Body::Write(report.into())) };
    Ok(matches!(web.people.call(request).await.answer?, Answer::Done(_, done) if done.expects_calls))
}

fn fields(token: &str, notice: &Notice) -> ReportFields {
    let secret = blake3::derive_key("papo report", token.as_bytes());
    // Programs that read a backup's numbers as floats keep 52 bits exact.
    let hash = |text: &str| {
        let hash = blake3::keyed_hash(&secret, text.as_bytes());
        u64::from_le_bytes(*hash.as_bytes().first_chunk().expect("a hash is longer")) >> 12
    };
    // The smallest hashes are the same sample in every delivery.
    let sample = |is_over| {
        let parts = notice.parts.iter().filter(|part| part.is_over == is_over);
        let mut hashes: Vec<_> = parts.map(|part| hash(&part.id)).collect();
        let count = hashes.len();
        hashes.sort_unstable();
        hashes.truncate(ReportedState::MAX_SAMPLE);
        (hashes, count)
    };
    let ((firing, firing_count), (over, _)) = (sample(false), sample(true));
    // A review changes only the thread of its pull request.
    let papo_senders::Wording { message, history } = &notice.english;
    let state = ReportedState {
        key: hash(&notice.key).max(ReportedState::SILENCE + 1),
        severity: notice.severity,
        order: notice.time.map(|time| (time, notice.step)),
        digest: hash(&format!("{:?} {:?} {message} {history}", notice.severity, notice.color)),
        firing_count: firing_count.try_into().unwrap_or(u32::MAX),
        firing,
        over,
        only_updates: notice.only_updates,
        opens_thread: notice.opens_thread,
    };
    let wording = |texts: &papo_senders::Wording| Wording {
        message: texts.message.as_str().into(),
        history: texts.history.as_str().into(),
    };
    ReportFields {
        state: Some(state),
        color: Some(Color(notice.color)),
        english: Some(wording(&notice.english)),
        portuguese: (notice.portuguese != notice.english).then(|| wording(&notice.portuguese)),
        ..ReportFields::default()
    }
}
