//! Imports the files of the old system.
//!
//! Users and channels come first, then messages. Records that are not valid here are adapted ([`fit`]).

pub(crate) mod fit;

use std::collections::BTreeMap;

use papo_protocol::Refusal;
use papo_protocol::log::Index;
use papo_protocol::wire::reply::{Failure as Refused, Reason};
use papo_service::Failure;
use papo_service::stage::Stage;

use crate::backup::{Inspection, REST};
use crate::chat::Chat;
use crate::here::Here;
use crate::id::Ids;
use crate::input::files::{self, Item, Items};
use crate::input::shape::Old;
use crate::input::source::Source;
use crate::send::{Original, Outbox, Sender, Sent, Waiting};
use crate::stopped;
use crate::tally::{Omission, Tally};
use fit::Fitting;

/// Returns the names that were changed, one sentence each.
pub(crate) fn import(
    chat: &mut dyn Chat,
    source: &Source,
    inspection: &Inspection,
    here: Here,
    sender: Sender,
    tallies: &BTreeMap<&str, Tally>,
) -> Result<Vec<String>, Failure> {
    let stage = Stage::new("importing", "records").with_total(inspection.records);
    let mut importer =
        Importer { here, sender, ids: Ids::default(), fitting: Fitting::default(), stage, records: 0 };
    for file in source.files().into_iter().filter(|file| *file != REST) {
        let items = match source {
            Source::Stream(_, stored) => Some(files::stream(file, stored.read()?)),
            Source::Directory(dir) => files::open(dir, file)?,
        };
        if let Some(items) = items {
            importer.take(items, chat, &tallies[file])?;
        }
    }
    source.require_read().map_err(|failure| stopped("import", &failure))?;
    // The inspection has counted only the readable records.
    Tally::require_all(tallies, importer.records.max(inspection.records))?;
    Ok(importer.fitting.names.changed().to_vec())
}

/// Imports the records of another system.
struct Importer {
    here: Here,
    sender: Sender,
    ids: Ids,
    fitting: Fitting,
    stage: Stage,
    /// How many were read, including the damaged ones.
    records: u64,
}

impl Importer {
    /// Imports the records of one file. Fails if the cluster does not answer.
    fn take(&mut self, items: Items<Old>, chat: &mut dyn Chat, tally: &Tally) -> Result<(), Failure> {
        let mut outbox = Outbox::new(chat.in_flight());
        for item in items {
            if item.record.is_ok() {
                self.stage.advance();
            }
            self.records += 1;
            let place = item.place;
            let service = item.record.as_ref().map_or("", |old| old.operation.wire_name());
            let fitted = self.fitting.fit(item);
            match fitted.len() {
                0 => tally.omit(place, service, Omission::Foreign),
                count => tally.expect_added(count as u64 - 1),
            }
            for Item { place, record } in fitted {
                let import = match record {
                    Ok(import) => import,
                    Err(why) => {
                        tally.count(place, Err(why));
                        continue;
                    }
                };
                let id = self.ids.next(&import)?;
                match self.here.records.find(id, import.time, import.clock)? {
                    Some(_) => tally.count(place, Ok(false)),
                    None => outbox.push_logged(Waiting { place, id, import, original: Original::default() }),
                }
                while let Some((group, _)) = outbox.pop_if_full() {
                    self.send(chat, &group, tally)?;
                }
            }
        }
        std::iter::from_fn(|| outbox.pop()).try_for_each(|(group, _)| self.send(chat, &group, tally))
    }

    fn send(&mut self, chat: &mut dyn Chat, group: &[Waiting], tally: &Tally) -> Result<(), Failure> {
        let results = self
            .sender
            .send(chat, &mut self.here.records, group, |it| it.import.clone().request(it.id.to_string()))?;
        for (Waiting { place, .. }, sent) in group.iter().zip(results) {
            let sent = sent.map_err(|failure| stopped(place, &failure))?;
            // Later records must not overtake one that the next run will import.
            if let Some(refused) = sent.as_ref().err().filter(|refused| refused.reason.is_worth_a_retry()) {
                return Err(stopped(place, refused));
            }
            tally.count(*place, outcome(sent, self.here.last));
        }
        Ok(())
    }
}

/// Returns whether the record was imported now (true) or earlier (false), or why it was refused. `last` is the index of the last
/// record before the import.
fn outcome(sent: Sent, last: Index) -> Result<bool, String> {
    match sent {
        Ok(index) => Ok(index > last),
        Err(Refused { reason: Reason::Refused(Refusal::UserExists | Refusal::ChannelExists), .. }) => {
            Ok(false)
        }
        Err(refused) => Err(refused.to_string()),
    }
}
