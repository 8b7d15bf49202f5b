//! Checks or imports a backup, or the files of the old system, and prints the result.

use std::collections::BTreeMap;
use std::io::{stderr, stdout};

use papo_protocol::wire::timestamp;
use papo_service::{Failure, MessageReserve, print_line};

use crate::backup::{Inspection, REST, read, verify};
use crate::chat::{Chat, cluster_version};
use crate::here::{Here, Purpose};
use crate::input::source::Source;
use crate::restore::Restore;
use crate::restore::comeback::{Channels, Comeback};
use crate::send::Sender;
use crate::tally::Tally;
use crate::trial::Trial;
use crate::{STOPPED, Scope, old_system};

/// Checks that a source is whole, can be restored, and has the channels of `scope`.
pub fn check(source: &Source, scope: &Scope) -> Result<(), Failure> {
    let inspection = verify(source)?;
    inspection.require_whole()?;
    tell_reach(&inspection);
    for file in &inspection.lost_files {
        print_line(stderr(), format_args!("{file} was lost before the backup was made"));
    }
    let chosen = (!scope.channel.is_empty())
        .then(|| Channels::read(source, &inspection, &scope.channel))
        .transpose()?;
    if inspection.is_backup() {
        try_restore(source, &inspection, scope).map_err(|why| {
            Failure::failed(format!("the backup is readable, but cannot be restored whole: {why}"))
        })?;
    }
    let verdict = if inspection.has_end() {
        "the backup is whole"
    } else {
        "completeness cannot be checked, because this format has no end line; readable"
    };
    print_line(
        stdout(),
        format_args!("{verdict}: {} records{}", inspection.records, inspection.files.suffix()),
    );
    for channel in chosen.iter().flat_map(|chosen| chosen.by_id.values()) {
        print_line(stdout(), format_args!("channel {:?}: {} messages", channel.title, channel.messages));
    }
    Ok(())
}

/// Restores the records of a backup into an empty chat in memory.
fn try_restore(source: &Source, inspection: &Inspection, scope: &Scope) -> Result<(), String> {
    let scope = Scope { no_files: true, ..scope.clone() };
    let tallies = source.files().into_iter().map(|file| (file, Tally::default())).collect();
    take_all(&mut Trial::new(), source, inspection, &scope, &tallies)
        .map_err(|failure| failure.to_string().replace(STOPPED, ""))?;
    match tallies.values().map(|tally| tally.failed.get()).sum::<u64>() {
        0 => Ok(()),
        failed => Err(format!("a chat would refuse {failed} of its records")),
    }
}

/// Imports a source. It is checked before `connect` is called.
pub fn import<C: Chat>(
    source: &Source,
    scope: &Scope,
    reserve: MessageReserve,
    connect: impl FnOnce() -> Result<C, Failure>,
) -> Result<(), Failure> {
    let inspection = inspect(source, scope, reserve)?;
    if let (true, Err(damage)) = (inspection.is_backup(), inspection.require_whole()) {
        if !scope.partial {
            let advice =
                "Nothing was imported. Take another backup, or restore what is readable with --partial.";
            return Err(Failure::failed(format!("{damage}\n{advice}")));
        }
        print_line(stderr(), damage);
    }
    tell_reach(&inspection);
    if inspection.has_unchecked_files {
        print_line(
            stderr(),
            "There is no room for a copy of the backup's files, so they are checked while they are restored.",
        );
    }
    let files = source.files();
    let tallies: BTreeMap<&str, Tally> = files.iter().map(|file| (*file, Tally::default())).collect();
    let notes = take_all(&mut connect()?, source, &inspection, scope, &tallies);
    for file in files.into_iter().filter(|file| notes.is_ok() || tallies[file].total() > 0) {
        match source {
            Source::Directory(_) if file == REST && tallies[file].total() == 0 => {}
            Source::Directory(dir) if !dir.join(file).exists() => {
                print_line(stdout(), format_args!("{file}: not found"));
            }
            _ => print_line(stdout(), format_args!("{file}: {}", tallies[file])),
        }
    }
    // Programs read the lines of standard output.
    for line in tallies.values().flat_map(Tally::details) {
        print_line(stderr(), line);
    }
    for note in notes? {
        print_line(stdout(), note);
    }
    match tallies.values().map(|tally| tally.failed.get()).sum() {
        0 => Ok(()),
        1 => Err(Failure::failed("1 record could not be imported; all others are in the cluster")),
        some => Err(Failure::failed(format!(
            "{some} records could not be imported; all others are in the cluster"
        ))),
    }
}

/// It goes to standard error, because programs read the other output.
fn tell_reach(inspection: &Inspection) {
    if let Some(time) = inspection.newest.filter(|_| inspection.is_backup()) {
        print_line(
            stderr(),
            format_args!(
                "The backup reaches up to {}. In a new install, repeat the deactivations, removals, revocations, deletions and \
                 changes of passwords that came later.",
                timestamp::format(time)
            ),
        );
    }
}

/// Checks what is going to be restored.
pub(crate) fn inspect(
    source: &Source,
    scope: &Scope,
    reserve: MessageReserve,
) -> Result<Inspection, Failure> {
    let mut inspection = read::inspect(source)?;
    if !scope.no_files {
        inspection.check_files(source, source.keep_files(reserve))?;
    }
    Ok(inspection)
}

/// Imports a source, and returns what the operator should know afterwards.
pub(crate) fn take_all(
    chat: &mut dyn Chat,
    source: &Source,
    inspection: &Inspection,
    scope: &Scope,
    tallies: &BTreeMap<&str, Tally>,
) -> Result<Vec<String>, Failure> {
    let purpose = if inspection.is_backup() { Purpose::Backup } else { Purpose::OldSystem };
    let mut here = Here::read(chat, purpose)?;
    let comeback = Comeback::plan(chat, source, inspection, &here, &scope.channel)?;
    let mut sender = Sender::new(here.last);
    if inspection.is_backup() {
        let mut restore = Restore::plan(source, inspection, &mut here, &mut sender, &comeback)?;
        // Stopping halfway could leave the chat more open than its original.
        if restore.required_version() > cluster_version(chat)? {
            return Err(Failure::failed(
                "the backup has records that this chat cannot store before its upgrade is finished. \
                 Nothing was imported: run `papo upgrade finish` first",
            ));
        }
        let pieces = if scope.no_files { None } else { inspection.pieces(source)? };
        restore.run(chat, tallies, pieces, scope)?;
        return Ok(restore.notes());
    }
    old_system::import(chat, source, inspection, here, sender, tallies)
}
