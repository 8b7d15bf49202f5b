//! Measures the processor time of idle services, and the memory of services with a long history.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use std::{fmt, fs};

use papo_kit::cluster::{Cluster, Process};
use papo_service::Failure;
use serde::Serialize;

use crate::Bench;

/// The longest measurement of idle services.
const WATCHED: Duration = Duration::from_secs(5);
/// How long earlier writes are still being indexed and checkpointed.
const CALM: Duration = Duration::from_secs(2);
/// The memory limits are read from here.
const CHART: &str = include_str!("../../../helm/papo/values.yaml");

/// The memory of a process, in MiB.
#[derive(Clone, Copy, Debug, Serialize)]
pub(crate) struct Memory {
    pub(crate) peak: f64,
    /// What the chart allows it.
    limit: f64,
}

impl Memory {
    pub(crate) fn of(process: &Process) -> Result<Self, Failure> {
        let program = process.name().split('-').next().unwrap_or_default();
        Ok(Self { peak: peak(process)?, limit: limit(program)? })
    }
}

impl fmt::Display for Memory {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:.0} of {:.0}", self.peak, self.limit)
    }
}

/// Returns the chart's memory limit for a program, in MiB.
pub(crate) fn limit(program: &str) -> Result<f64, Failure> {
    let chart: serde_yaml::Value = serde_yaml::from_str(CHART)?;
    let limit = chart[program]["resources"]["limits"]["memory"].as_str();
    let limit = limit.and_then(|limit| limit.strip_suffix("Mi")?.parse().ok());
    limit.ok_or_else(|| Failure::failed(format!("the chart has no limit in Mi for {program}")))
}

/// Returns the argument that tells a servidor its limit, as the chart does.
pub(crate) fn servidor_limit() -> Result<String, Failure> {
    Ok(format!("--memory-limit={}MiB", limit("servidor")?))
}

/// Returns the memory of each servidor since its last start.
pub(crate) fn of_servidores(system: &mut Cluster) -> Result<BTreeMap<String, Memory>, Failure> {
    let mut memory = of_each(system, Memory::of)?;
    memory.retain(|name, _| name.starts_with("servidor"));
    Ok(memory)
}

/// Returns the memory of several processes in one line.
pub(crate) fn list(memory: &BTreeMap<String, Memory>) -> String {
    memory.iter().map(|(name, memory)| format!("{name} {memory}")).collect::<Vec<_>>().join(", ")
}

/// Returns the share of a core that each service uses while there are no requests, in per cent.
pub(crate) fn idle(system: &mut Cluster, bench: &Bench) -> Result<BTreeMap<String, f64>, Failure> {
    bench.shutdown.wait_at_most(CALM.min(bench.settings.duration));
    let before = of_each(system, ticks)?;
    let start = Instant::now();
    bench.shutdown.wait_at_most(WATCHED.min(bench.settings.duration));
    bench.go_on()?;
    Ok(shares(&before, of_each(system, ticks)?, start.elapsed()))
}

/// Returns the share of a core that each service has used between two readings of its [`ticks`], in per cent.
pub(crate) fn shares(
    before: &BTreeMap<String, u64>,
    after: BTreeMap<String, u64>,
    time: Duration,
) -> BTreeMap<String, f64> {
    let share = |(name, ticks): (String, u64)| {
        let used = ticks.saturating_sub(before.get(&name).copied().unwrap_or(ticks));
        (name, seconds(used) / time.as_secs_f64() * 100.0)
    };
    after.into_iter().map(share).collect()
}

/// Returns the resident memory of each service, in MiB.
pub(crate) fn memory(system: &mut Cluster) -> Result<BTreeMap<String, f64>, Failure> {
    of_each(system, resident)
}

/// Returns the resident memory of a process, in MiB.
pub(crate) fn resident(process: &Process) -> Result<f64, Failure> {
    mebibytes(process.pid(), "VmRSS:")
}

/// Returns the most resident memory that a process has ever had, in MiB.
pub(crate) fn peak(process: &Process) -> Result<f64, Failure> {
    mebibytes(process.pid(), "VmHWM:")
}

/// Returns the [`peak`] of the process with this id.
pub(crate) fn peak_of(pid: u32) -> Result<f64, Failure> {
    mebibytes(Some(pid), "VmHWM:")
}

fn mebibytes(pid: Option<u32>, key: &str) -> Result<f64, Failure> {
    of(pid, "status", |status| {
        let line = status.lines().find(|line| line.starts_with(key))?;
        let kib: f64 = line.split_whitespace().nth(1)?.parse().ok()?;
        Some(kib / 1024.0)
    })
}

/// Returns the processor time that a process has used, in the kernel's ticks.
pub(crate) fn ticks(process: &Process) -> Result<u64, Failure> {
    ticks_of(process.pid())
}

/// Returns the [`ticks`] of the benchmark itself.
pub(crate) fn own_ticks() -> Result<u64, Failure> {
    ticks_of(Some(std::process::id()))
}

pub(crate) fn seconds(ticks: u64) -> f64 {
    ticks as f64 / rustix::param::clock_ticks_per_second() as f64
}

fn ticks_of(pid: Option<u32>) -> Result<u64, Failure> {
    of(pid, "stat", |stat| {
        // The program's name is in parentheses and may contain anything. User and system time are the 12th and 13th fields
        // after it.
        let mut fields = stat.rsplit(')').next()?.split_whitespace().skip(11);
        let mut next = || fields.next()?.parse::<u64>().ok();
        Some(next()? + next()?)
    })
}

/// Calls `look` for each running service.
pub(crate) fn of_each<T>(
    system: &mut Cluster,
    look: impl Fn(&Process) -> Result<T, Failure>,
) -> Result<BTreeMap<String, T>, Failure> {
    let running = system.processes().filter(|process| process.pid().is_some());
    running.map(|process| Ok((process.name().to_owned(), look(process)?))).collect()
}

/// Reads a value from a file in `/proc/PID`.
fn of<T>(pid: Option<u32>, file: &str, read: impl Fn(&str) -> Option<T>) -> Result<T, Failure> {
    let path = format!("/proc/{}/{file}", pid.unwrap_or_default());
    let text = fs::read_to_string(&path).map_err(|error| Failure::failed(format!("{path}: {error}")))?;
    read(&text).ok_or_else(|| Failure::failed(format!("{path} is not as expected")))
}
