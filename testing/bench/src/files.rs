//! Measures files through a gateway: the rates of uploads and downloads, the effect of uploads on messages, and the memory.

use std::collections::BTreeMap;
use std::fmt;
use std::io::{BufRead, BufReader, Read, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::{Duration, Instant};

use papo_kit::cluster::{ApiAnswer, Cluster, Gateway, local};
use papo_service::Failure;
use serde::Serialize;
use serde_json::json;

use crate::clients::latencies;
use crate::footprint::Memory;
use crate::{Bench, flood, footprint, system};

const MIB: usize = 1 << 20;
/// The servidores, each of which keeps a copy.
const COPIES: usize = 3;
/// The number of simultaneous uploads that compete with messages.
const UPLOADS: usize = 4;
/// Each figure alternates with what it is compared with, so that other work on the machine affects both. Short runs have fewer rounds.
const ROUNDS: u64 = 3;

/// The results for files.
#[derive(Debug, Serialize)]
pub(crate) struct Files {
    /// The size of each file, in MiB.
    size: u32,
    /// MiB of a file per second, when three copies are written and then synced.
    disk_rate: f64,
    /// MiB per second of one upload.
    upload_rate: f64,
    /// The second rate relative to the first.
    ratio: f64,
    /// MiB per second of one download.
    download_rate: f64,
    /// MiB per second of all uploads that competed with messages.
    competing_rate: f64,
    /// The 99th percentile of messages without uploads, in milliseconds.
    calm_p99_ms: f64,
    /// The same during uploads.
    uploading_p99_ms: f64,
    /// The second percentile relative to the first.
    p99_ratio: f64,
    /// Messages that were answered with an error.
    failed: u64,
    memory: BTreeMap<String, Memory>,
}

/// Uses a new system, whose peaks of memory are those of this measurement.
pub(crate) fn measure(bench: &Bench) -> Result<Files, Failure> {
    let size = bench.settings.file_size;
    let mut system = system::start_with(bench, 3, &limits(bench))?;
    let mut gateway = Gateway::start(&system, "gateway", &[]);
    let uploader = Uploader::new(bench, &gateway);
    let rounds = bench.settings.duration.as_secs().clamp(1, ROUNDS);
    let (mut disk, mut upload, mut download) = (Duration::ZERO, Duration::ZERO, Duration::ZERO);
    for _ in 0..rounds {
        disk += write_copies(bench, &uploader.block)?;
        let start = Instant::now();
        let file = uploader.upload(&AtomicBool::new(false))?.1.expect("nothing stops it");
        upload += start.elapsed();
        download += uploader.download(&file)?;
        uploader.delete(&file);
    }
    let (mut calm, mut uploading) = (latencies(), latencies());
    let (mut failed, mut competing_rate) = (0, 0.0);
    for _ in 0..rounds {
        let before = flood::write(bench, local(system.port("broker-1")))?;
        let (during, rate) = uploader.compete(|| flood::write(bench, local(system.port("broker-1"))))?;
        failed += before.failed + during.failed;
        calm += before.latency;
        uploading += during.latency;
        competing_rate += rate / rounds as f64;
    }
    let rate = |took: Duration| f64::from(size) * rounds as f64 / took.as_secs_f64();
    let [calm_p99_ms, uploading_p99_ms] = [calm, uploading].map(|it| it.value_at_quantile(0.99) as f64 / 1e6);
    Ok(Files {
        size,
        disk_rate: rate(disk),
        upload_rate: rate(upload),
        ratio: rate(upload) / rate(disk),
        download_rate: rate(download),
        competing_rate,
        calm_p99_ms,
        uploading_p99_ms,
        p99_ratio: uploading_p99_ms / calm_p99_ms,
        failed,
        memory: memory(&mut system, &mut gateway)?,
    })
}

/// Returns the arguments with which servidores take the benchmark's files.
pub(crate) fn limits(bench: &Bench) -> [String; 2] {
    [format!("--max-file-size={}MiB", bench.settings.file_size), "--account-file-quota=0".to_owned()]
}

/// Uploads a file, and leaves it there.
pub(crate) fn upload_one(bench: &Bench, system: &Cluster) -> Result<(), Failure> {
    let gateway = Gateway::start(system, "gateway", &[]);
    Uploader::new(bench, &gateway).upload(&AtomicBool::new(false)).map(drop)
}

/// A MiB that no disk can compress.
fn noise() -> Vec<u8> {
    let mut random = fastrand::Rng::with_seed(1);
    std::iter::repeat_with(|| random.u8(..)).take(MIB).collect()
}

/// Returns the time to write three copies of a file at once, each with one sync at its end.
fn write_copies(bench: &Bench, block: &[u8]) -> Result<Duration, Failure> {
    let write = || {
        let mut file = tempfile::tempfile_in(&bench.settings.dir)?;
        for _ in 0..bench.settings.file_size {
            bench.go_on()?;
            file.write_all(block)?;
        }
        file.sync_all()?;
        // Deleting it is not part of the time.
        Ok::<_, Failure>(file)
    };
    let start = Instant::now();
    let copies = thread::scope(|scope| {
        [(); COPIES].map(|()| scope.spawn(write)).map(|it| it.join().expect("it does not panic"))
    });
    let took = start.elapsed();
    copies.into_iter().try_for_each(|copy| copy.map(drop))?;
    Ok(took)
}

struct Uploader<'a> {
    gateway: &'a Gateway,
    session: String,
    block: Vec<u8>,
    bench: &'a Bench,
}

impl<'a> Uploader<'a> {
    fn new(bench: &'a Bench, gateway: &'a Gateway) -> Self {
        Self { gateway, session: gateway.session("fotógrafa"), block: noise(), bench }
    }

    /// Uploads a file, unless `stop` is set before its end. Returns the MiB sent, and the id of a complete file.
    fn upload(&self, stop: &AtomicBool) -> Result<(u32, Option<String>), Failure> {
        let size = self.bench.settings.file_size;
        let length = format!("content-length: {}", size as usize * MIB);
        let bearer = format!("authorization: Bearer {}", self.session);
        let mut stream =
            self.gateway.send_head("POST /api/v1/files?name=medida HTTP/1.0", &[&bearer, &length]);
        for sent in 0..size {
            self.bench.go_on()?;
            if stop.load(Ordering::Relaxed) {
                return Ok((sent, None));
            }
            stream.write_all(&self.block)?;
        }
        let ApiAnswer { status, body, .. } = ApiAnswer::read_from(stream);
        if status != 200 {
            return Err(Failure::failed(format!("an upload has failed: {}", body["description"])));
        }
        Ok((size, body["file"].as_str().map(str::to_owned)))
    }

    /// Returns the time to download a file and compare its bytes.
    fn download(&self, file: &str) -> Result<Duration, Failure> {
        let (bearer, start) = (format!("authorization: Bearer {}", self.session), Instant::now());
        let stream = self.gateway.send_head(&format!("GET /api/v1/files/{file} HTTP/1.0"), &[&bearer]);
        let (mut answer, mut head, mut block) = (BufReader::new(stream), String::new(), vec![0; MIB]);
        while answer.read_line(&mut head)? > "\r\n".len() {}
        for _ in 0..self.bench.settings.file_size {
            self.bench.go_on()?;
            if answer.read_exact(&mut block).is_err() || block != self.block {
                return Err(Failure::failed(format!("a download differs from its upload:\n{head}")));
            }
        }
        Ok(start.elapsed())
    }

    fn delete(&self, file: &str) {
        self.gateway.call(&self.session, "cancel_upload", &json!({ "file": file })).ok();
    }

    /// Keeps several uploads running during `work`. Returns its result, and their MiB per second.
    fn compete<T>(&self, work: impl FnOnce() -> Result<T, Failure>) -> Result<(T, f64), Failure> {
        let (stop, start) = (AtomicBool::new(false), Instant::now());
        let keep_uploading = || {
            let mut sent = 0;
            while !stop.load(Ordering::Relaxed) {
                let (more, file) = self.upload(&stop)?;
                sent += more;
                if let Some(file) = file {
                    self.delete(&file);
                }
            }
            Ok::<_, Failure>(sent)
        };
        let (result, sent) = thread::scope(|scope| {
            let uploads = [(); UPLOADS].map(|()| scope.spawn(keep_uploading));
            let result = work();
            stop.store(true, Ordering::Relaxed);
            (result, uploads.map(|it| it.join().expect("an upload does not panic")))
        });
        let sent: u32 = sent.into_iter().sum::<Result<_, _>>()?;
        Ok((result?, f64::from(sent) / start.elapsed().as_secs_f64()))
    }
}

fn memory(system: &mut Cluster, gateway: &mut Gateway) -> Result<BTreeMap<String, Memory>, Failure> {
    let mut memory = footprint::of_each(system, Memory::of)?;
    memory.insert("gateway".to_owned(), Memory::of(gateway.process())?);
    Ok(memory)
}

impl fmt::Display for Files {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { size, disk_rate, upload_rate, ratio, download_rate, competing_rate, .. } = self;
        let Self { calm_p99_ms, uploading_p99_ms, p99_ratio, failed, memory, .. } = self;
        writeln!(
            f,
            "an upload of {size} MiB: {upload_rate:.0} MiB/s, {ratio:.2} of the {disk_rate:.0} MiB/s of three synced copies"
        )?;
        writeln!(f, "its download: {download_rate:.0} MiB/s")?;
        writeln!(
            f,
            "{UPLOADS} uploads with {competing_rate:.0} MiB/s together: p99 of messages {calm_p99_ms:.2} ms before, {uploading_p99_ms:.2} ms then ({p99_ratio:.1}×), failed {failed}"
        )?;
        writeln!(f, "peak memory with uploads, and the chart's limit (MiB): {}", footprint::list(memory))
    }
}
