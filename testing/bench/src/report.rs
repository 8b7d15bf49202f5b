//! The report, as a table and as JSON.

use std::collections::BTreeMap;
use std::fmt;

use serde::Serialize;

use crate::activity::Activity;
use crate::alerts::Alerts;
use crate::api::Api;
use crate::archive::Archive;
use crate::bots::Bots;
use crate::checking::Checking;
use crate::company::Companies;
use crate::delivery::Delivery;
use crate::disk::Disk;
use crate::echo::EchoLimit;
use crate::files::Files;
use crate::flood::Flood;
use crate::footprint::{self, Memory};
use crate::growth::Growth;
use crate::history::CatchUp;
use crate::import::Import;
use crate::keywords::Keywords;
use crate::moving_in::MovingIn;
use crate::moving_out::MovingOut;
use crate::old_chat::Storage;
use crate::outage::Outage;
use crate::pages::OpenPages;
use crate::reads::Reads;
use crate::restart::Starts;
use crate::restore::Restores;
use crate::retention::Retention;
use crate::room::Room;
use crate::search::Search;
use crate::throughput::Throughput;
use crate::writes::Writes;

/// All figures of a run.
#[derive(Debug, Default, Serialize)]
pub(crate) struct Report {
    pub(crate) disk: Disk,
    pub(crate) writes: Option<Writes>,
    /// The time from starting `papo local` to the first acknowledged write, in seconds.
    pub(crate) start_s: f64,
    pub(crate) echo: Vec<EchoLimit>,
    pub(crate) throughput: Vec<Throughput>,
    pub(crate) api: Option<Api>,
    pub(crate) delivery: Option<Delivery>,
    pub(crate) flood: Option<Flood>,
    /// The share of a core that each service uses without any requests, in per cent.
    pub(crate) idle: Option<BTreeMap<String, f64>>,
    pub(crate) pages: Option<OpenPages>,
    pub(crate) bots: Option<Bots>,
    pub(crate) company: Option<Companies>,
    pub(crate) growth: Option<Growth>,
    pub(crate) history: Option<Reads>,
    pub(crate) messages: Option<Reads>,
    pub(crate) unread: Option<Reads>,
    /// The conversations whose unread messages were counted.
    pub(crate) conversations: u64,
    /// The memory of each service with the long history, in MiB.
    pub(crate) memory: Option<BTreeMap<String, f64>>,
    pub(crate) outages: Vec<Outage>,
    pub(crate) catch_up: Option<CatchUp>,
    pub(crate) files: Option<Files>,
    pub(crate) checking: Option<Checking>,
    pub(crate) log_check: Option<Checking>,
    pub(crate) keywords: Option<Keywords>,
    pub(crate) alerts: Option<Alerts>,
    pub(crate) storage: Option<Storage>,
    pub(crate) starts: Option<Starts>,
    pub(crate) search: Vec<Search>,
    pub(crate) activity: Option<Activity>,
    pub(crate) retention: Option<Retention>,
    pub(crate) room: Option<Room>,
    /// The most memory that each servidor took with the long history, since its last start.
    pub(crate) peaks: Option<BTreeMap<String, Memory>>,
    pub(crate) import: Option<Import>,
    pub(crate) restores: Option<Restores>,
    pub(crate) archive: Option<Archive>,
    pub(crate) moving_in: Option<MovingIn>,
    pub(crate) moving_out: Option<MovingOut>,
}

impl fmt::Display for Report {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Disk { directory, fdatasync_per_s, .. } = &self.disk;
        writeln!(f, "disk: {fdatasync_per_s:.0} fdatasync a second in {}", directory.display())?;
        if let Some(warning) = self.disk.warning() {
            writeln!(f, "WARNING: {warning}")?;
        }
        self.writes.iter().try_for_each(|writes| writeln!(f, "\n{writes}"))?;
        if !self.throughput.is_empty() {
            writeln!(f, "papo local, start to first answered write: {:.2} s\n", self.start_s)?;
            writeln!(f, "clients  echo limit/s  papo/s  ratio  p50 ms  p99 ms  slowest client  failed")?;
        }
        for (row, echo) in self.throughput.iter().zip(&self.echo) {
            writeln!(
                f,
                "{:>7}  {:>12.0}  {:>6.0}  {:>5.2}  {:>6.2}  {:>6.2}  {:>13.2}×  {:>6}",
                row.clients, echo.rate, row.rate, row.ratio, row.p50_ms, row.p99_ms, row.fairness, row.failed
            )?;
        }
        if let Some(Api { clients, zeromq_rate, http_rate, ratio, p50_ms, p99_ms, failed }) = self.api {
            writeln!(
                f,
                "\n{clients} HTTP clients at one gateway: {http_rate:.0} writes a second, {ratio:.2} of the {zeromq_rate:.0} of as many ZeroMQ clients; p50 {p50_ms:.2} ms, p99 {p99_ms:.2} ms, failed {failed}"
            )?;
        }
        if let Some(delivery) = &self.delivery {
            writeln!(
                f,
                "\nfrom sending to a subscriber, at {:.0} writes a second: p50 {:.2} ms, p99 {:.2} ms, missed {}",
                delivery.rate, delivery.p50_ms, delivery.p99_ms, delivery.missed
            )?;
        }
        if let Some(Flood { rate, calm_p99_ms, flooded_p99_ms, failed }) = &self.flood {
            writeln!(
                f,
                "one client floods with {rate:.0} requests a second: p99 of the others {calm_p99_ms:.2} ms before, {flooded_p99_ms:.2} ms then ({:.1}×), failed {failed}",
                flooded_p99_ms / calm_p99_ms
            )?;
        }
        if let Some(OpenPages { pages, memory, p50_ms, p99_ms, missed }) = &self.pages {
            writeln!(
                f,
                "{pages} open pages at one gateway: {memory:.0} MiB; from sending to a page p50 {p50_ms:.1} ms, p99 {p99_ms:.1} ms, missed {missed}"
            )?;
        }
        if let Some(pages) = &self.history {
            writeln!(
                f,
                "a page of 50 from {} messages: p50 {:.2} ms, p99 {:.2} ms",
                pages.messages, pages.p50_ms, pages.p99_ms
            )?;
        }
        if let Some((Reads { p50_ms, p99_ms, .. }, history)) = self.messages.zip(self.history) {
            let ratio = p50_ms / history.p50_ms;
            writeln!(
                f,
                "50 messages with three reactions each: p50 {p50_ms:.2} ms ({ratio:.1}×), p99 {p99_ms:.2} ms"
            )?;
        }
        if let Some(Reads { messages, p50_ms, p99_ms }) = self.unread {
            writeln!(
                f,
                "unread counts of {} conversations with {messages} each: p50 {p50_ms:.2} ms, p99 {p99_ms:.2} ms",
                self.conversations
            )?;
        }
        if let Some(catch_up) = &self.catch_up {
            writeln!(
                f,
                "an empty servidor learned {} entries in {:.1} s, while {} clients wrote {:.0} a second, slowest answer {:.0} ms, failed {}",
                catch_up.entries,
                catch_up.seconds,
                catch_up.clients,
                catch_up.rate,
                catch_up.slowest_ms,
                catch_up.failed
            )?;
        }
        for outage in &self.outages {
            write!(
                f,
                "kill -9 of {}: no acknowledgement for {:.0} ms, no delivery for {:.0} ms, failed {}",
                outage.killed, outage.acknowledgements_ms, outage.deliveries_ms, outage.failed
            )?;
            match outage.coordinator_ms {
                Some(ms) => writeln!(f, ", new coordinator after {ms:.0} ms")?,
                None => writeln!(f)?,
            }
        }
        if let Some(bots) = &self.bots {
            write!(f, "{bots}")?;
        }
        if let Some(files) = &self.files {
            write!(f, "{files}")?;
        }
        self.checking.iter().chain(&self.log_check).try_for_each(|checking| write!(f, "{checking}"))?;
        self.keywords.iter().try_for_each(|keywords| write!(f, "{keywords}"))?;
        self.alerts.iter().try_for_each(|alerts| write!(f, "{alerts}"))?;
        per_service(f, "memory", "MiB", self.memory.as_ref())?;
        per_service(f, "idle", "% of a core", self.idle.as_ref())?;
        self.company.iter().try_for_each(|company| write!(f, "\n{company}"))?;
        self.fmt_old_chat(f)
    }
}

impl Report {
    fn fmt_old_chat(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(storage) = &self.storage {
            write!(f, "\n{storage}")?;
        }
        if let Some(starts) = &self.starts {
            write!(f, "\n{starts}")?;
        }
        if !self.search.is_empty() {
            writeln!(
                f,
                "\nfirst page of a search                   p50 ms  slowest  hits  requests  cut short  ÷ quoted  ÷ phrase"
            )?;
        }
        for Search { kind, p50_ms, slowest_ms, to_quoted, to_phrase, hits, requests, cut_short } in
            &self.search
        {
            let ratio = to_quoted.map(|ratio| format!("{ratio:>10.2}"));
            let ratio = ratio.or(to_phrase.map(|ratio| format!("{ratio:>20.2}"))).unwrap_or_default();
            writeln!(
                f,
                "{kind:<39}  {p50_ms:>6.1}  {slowest_ms:>7.1}  {hits:>4.0}  {requests:>8}  {cut_short:>9}{ratio}"
            )?;
        }
        if let Some(activity) = &self.activity {
            write!(f, "\n{activity}")?;
        }
        if let Some(Retention { entries, seconds, rate }) = self.retention {
            writeln!(
                f,
                "\nretention erased {entries} messages, edits and reactions in {seconds:.1} s: {rate:.0} a second"
            )?;
        }
        if let Some(room) = &self.room {
            write!(f, "\n{room}")?;
        }
        if let Some(peaks) = &self.peaks {
            let recent = self.starts.map_or(0, |starts| starts.busy.recent);
            writeln!(
                f,
                "\npeak memory with that history and {recent} recent messages, and the chart's limit (MiB): {}",
                footprint::list(peaks)
            )?;
        }
        self.growth.iter().try_for_each(|growth| write!(f, "\n{growth}"))?;
        self.import.iter().try_for_each(|import| write!(f, "\n{import}"))?;
        self.moving_in.iter().try_for_each(|moving_in| write!(f, "\n{moving_in}"))?;
        self.moving_out.iter().try_for_each(|moving_out| write!(f, "\n{moving_out}"))?;
        self.restores.iter().try_for_each(|restores| write!(f, "\n{restores}"))?;
        self.archive.iter().try_for_each(|archive| write!(f, "\n{archive}"))
    }
}

fn per_service(
    f: &mut fmt::Formatter<'_>,
    what: &str,
    unit: &str,
    of: Option<&BTreeMap<String, f64>>,
) -> fmt::Result {
    let Some(of) = of else { return Ok(()) };
    let all: Vec<String> = of.iter().map(|(name, value)| format!("{name} {value:.1}")).collect();
    writeln!(f, "{what} ({unit}): {}", all.join(", "))
}
