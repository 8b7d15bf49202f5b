//! `papo import`: imports the files of the old system, or the files or the stream of `papo export`, into a cluster.
//!
//! Users and channels come first, then messages, many at a time ([`order`] decides what may run in parallel). Records
//! that are not valid here are adapted ([`fit`]). Each record has a request id derived from its content ([`id`]), and
//! records that the cluster already has are not sent again. So an import can be repeated, after a crash or years later,
//! and each record is imported once.

mod files;
mod fit;
mod id;
mod names;
mod order;
mod shape;

use std::cell::Cell;
use std::collections::HashSet;
use std::ffi::OsString;
use std::io::{BufReader, IsTerminal, stderr, stdin, stdout};
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;
use std::{fmt, thread};

use papo_core::chat::operation::Ban;
use papo_core::chat::{Operation, Refusal};
use papo_core::log::{Index, Name};
use papo_service::{Boot, Failure, Settings, print_line};
use papo_transport::HostPort;
use papo_wire::reply::{Failure as Refused, Reason, Reply};

use crate::ask::Client;
use crate::export::{CHANNELS, MESSAGES, OTHERS, STREAM, USERS, each_record};
use files::{Item, SourceLocation};
use fit::{Fitting, Import};
use id::{Id, Ids};
use order::{Groups, Waiting};

/// Imports users.json, channels.json, messages.jsonl and others.jsonl into a cluster, or the output of `papo export -`
///
/// Reads what `papo export` writes, and the old system's formats: lists of names or of objects, or maps by name;
/// messages as {user, channel, message, ...} or {src, dst, message, ...}, also inside `data`. Missing files are
/// skipped. Times and Lamport clocks are kept if they are readable.
///
/// A name that is invalid here is replaced by a similar one, and so is the second of two names that are the same here
/// (`Ana` and `ana`). Each change is printed. A name that this chat already has is taken to be the same person. A
/// text that is too long for one message is split into several. After the import, users can log in under their names.
///
/// A stream needs no disk space in the pod: kubectl exec -i papo-servidor-0 -- papo import - < chat.jsonl
///
/// An import can be repeated: nothing is imported twice. The messages of each person and of each conversation keep
/// their order; with --in-flight 1 all records do.
///
/// Exit codes: 0 everything is in the cluster, 1 some records are not (each is printed), 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo import", version)]
struct ImportSettings {
    /// Directory of the files. `-` is standard input, with the stream of `papo export -`
    #[arg(value_name = "DIR|-")]
    dir: PathBuf,
    /// Client addresses of the brokers
    #[arg(long, value_name = "HOST:PORT,...", default_value = "127.0.0.1:5557", value_delimiter = ',')]
    broker: Vec<HostPort>,
    /// Number of records sent at a time
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=1024))]
    in_flight: u16,
    /// Timeout for each record, including retries
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = papo_service::duration)]
    timeout: Duration,
}

impl Settings for ImportSettings {}

/// The name of a stream in messages about its lines.
const INPUT: &str = "standard input";

/// The results for the records of one file.
#[derive(Default)]
struct Tally {
    /// Imported now.
    taken: Cell<u64>,
    /// Already in the cluster.
    present: Cell<u64>,
    /// Not imported.
    failed: Cell<u64>,
}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, import)
}

fn import(boot: Boot<ImportSettings>) -> Result<(), Failure> {
    let ImportSettings { dir, broker, in_flight, timeout } = boot.settings;
    let clients: Result<Vec<Client>, Failure> =
        (0..in_flight).map(|_| Client::new(&boot.context, &broker, timeout)).collect();
    let mut clients = clients?;
    let known = known_records(&mut clients[0])?;
    let (mut ids, mut fitting) = (Ids::default(), Fitting::default());
    let mut tallies = Vec::new();
    let is_stream = dir.as_os_str() == STREAM;
    let files = if is_stream { &[INPUT][..] } else { &[USERS, CHANNELS, MESSAGES, OTHERS] };
    for file in files {
        let items = if is_stream {
            files::stream(file, BufReader::new(stdin()))
        } else if let Some(items) = files::open(&dir, file)? {
            items
        } else {
            print_line(stdout(), format_args!("{file}: not found"));
            continue;
        };
        let tally = Tally::default();
        let taken = take(items.flat_map(|item| fitting.fit(item)), &mut clients, &known, &mut ids, &tally);
        print_line(stdout(), format_args!("{file}: {tally}"));
        taken?;
        tallies.push(tally);
    }
    if tallies.is_empty() {
        return Err(Failure::failed(format!("no files to import in {}", dir.display())));
    }
    for change in fitting.names.changed() {
        print_line(stdout(), change);
    }
    match tallies.iter().map(|tally| tally.failed.get()).sum() {
        0 => Ok(()),
        1 => Err(Failure::failed("1 record could not be imported; all others are in the cluster")),
        some => Err(Failure::failed(format!(
            "{some} records could not be imported; all others are in the cluster"
        ))),
    }
}

/// What the chat had before the import.
struct Known {
    ids: HashSet<Id>,
    /// The index of its last record.
    last: Index,
}

/// Returns the ids of all records that the chat has: those of earlier imports, and those of records that were written here, since a
/// backup may return to the chat that it is from. The servidores themselves remember request ids for a day only.
fn known_records(client: &mut Client) -> Result<Known, Failure> {
    let mut ids = HashSet::new();
    let last = each_record(client, |record| {
        match record.request_id.as_deref().and_then(Id::read) {
            Some(id) => ids.insert(id),
            // The request ids of logins are secret. The servidores recognize a login by its name, unless the account is deleted.
            None if record.operation.handler().gives_a_session() && record.from != Name::DELETED_USER => {
                false
            }
            None => ids.insert(Id::at(record.time, record.clock)),
        };
        Ok(())
    })?;
    Ok(Known { ids, last })
}

/// Imports the records of one file. Fails if the cluster does not answer.
fn take(
    items: impl Iterator<Item = Item<Import>>,
    clients: &mut [Client],
    known: &Known,
    ids: &mut Ids,
    tally: &Tally,
) -> Result<(), Failure> {
    let waiting = items.filter_map(|Item { place, record }| match record {
        Ok(import) => {
            let id = ids.next(&import);
            let may_be_from_here = import.clock.get() > 0;
            let is_known = |id| known.ids.contains(id);
            if is_known(&id) || may_be_from_here && is_known(&Id::at(import.time, import.clock)) {
                tally.count(place, Ok(false));
                return None;
            }
            if let Operation::Ban(Ban { user, channel: None }) = &import.operation {
                let user = user.display();
                let why = format!(
                    "{user} had been expelled, and is not now: an administrator can type /expel {user}"
                );
                tally.count(place, Err(why));
                return None;
            }
            Some(Waiting { place, id, import })
        }
        Err(why) => {
            tally.count(place, Err(why));
            None
        }
    });
    for group in Groups::new(waiting, clients.len()) {
        let replies: Vec<(SourceLocation, Result<Reply, Failure>)> = thread::scope(|scope| {
            let pairs = clients.iter_mut().zip(group);
            let asking = pairs.map(|(client, Waiting { place, id, import })| {
                scope.spawn(move || (place, client.reply(&import.request(id.to_string()))))
            });
            let asking: Vec<_> = asking.collect();
            asking.into_iter().map(|thread| thread.join().expect("a panic has ended the process")).collect()
        });
        for (place, reply) in replies {
            match reply {
                Ok(reply) => tally.count(place, outcome(reply, known.last)),
                Err(failure) => {
                    let why =
                        format!("{place}: {failure}; stopped here: run the same command again to continue");
                    return Err(Failure::failed(why));
                }
            }
        }
    }
    Ok(())
}

/// Returns whether the record was imported now (true) or earlier (false), or why it was refused. `last` is the index of the last
/// record before the import.
fn outcome(reply: Reply, last: Index) -> Result<bool, String> {
    match reply.answer {
        Ok(_) => Ok(reply.index > last),
        Err(Refused { reason: Reason::Refused(Refusal::UserExists | Refusal::ChannelExists), .. }) => {
            Ok(false)
        }
        Err(refused) => Err(refused.to_string()),
    }
}

impl Tally {
    /// Counts a record, prints why it was not imported, and shows the progress on a terminal.
    fn count(&self, place: SourceLocation, taken: Result<bool, String>) {
        let count = match taken {
            Ok(true) => &self.taken,
            Ok(false) => &self.present,
            Err(why) => {
                print_line(stderr(), format_args!("{place}: {why}"));
                &self.failed
            }
        };
        count.update(|count| count + 1);
        let total = self.taken.get() + self.present.get() + self.failed.get();
        if total.is_multiple_of(1000) && stderr().is_terminal() {
            eprint!("\r{}: {total} ...", place.file);
        }
    }
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [taken, present, failed] = [&self.taken, &self.present, &self.failed].map(Cell::get);
        write!(f, "{taken} taken, {present} there already, {failed} not taken")
    }
}
