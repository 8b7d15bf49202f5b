//! Counts what became of the records of each file, and checks that none is missing from the sums.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use papo_service::Failure;
use papo_service::stage::note;

use crate::input::files::SourceLocation;

/// How many places are named for each reason.
const MAX_PLACES: usize = 5;

/// Why a record is left out on purpose. The text follows "because".
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, strum::Display)]
pub(crate) enum Omission {
    #[strum(to_string = "other records of the backup have replaced it")]
    Replaced,
    #[strum(to_string = "a backup of this format does not say whom it concerns")]
    LacksIds,
    #[strum(to_string = "this chat has a newer decision")]
    Overruled,
    #[strum(to_string = "its channel is deleted in the backup")]
    DeletedChannel,
    #[strum(to_string = "what it ends is not in this chat")]
    NothingToEnd,
    #[strum(to_string = "it needs the operators' key; its message has the last text")]
    NeedsKey,
    #[strum(to_string = "its guest would read what was written here before the two channels were merged")]
    ForeignHistory,
    #[strum(to_string = "--channel does not ask for it")]
    NotChosen,
    #[strum(to_string = "it does not come back with its channel")]
    NoComeback,
    #[strum(to_string = "it concerns the sessions or the erased data of another system")]
    Foreign,
}

impl Omission {
    /// Whether the summary counts it as no longer in force, and not as skipped.
    const fn is_obsolete(self) -> bool {
        match self {
            Self::Replaced
            | Self::LacksIds
            | Self::Overruled
            | Self::DeletedChannel
            | Self::NothingToEnd
            | Self::NeedsKey => true,
            Self::ForeignHistory | Self::NotChosen | Self::NoComeback | Self::Foreign => false,
        }
    }
}

/// The records that are left out for one reason.
#[derive(Default)]
struct Omitted {
    count: u64,
    services: BTreeSet<&'static str>,
    places: Vec<SourceLocation>,
}

/// The results for the records of one file.
#[derive(Default)]
pub(crate) struct Tally {
    /// Imported now.
    taken: Cell<u64>,
    /// Already in the cluster.
    present: Cell<u64>,
    /// Not imported.
    pub(crate) failed: Cell<u64>,
    omitted: RefCell<BTreeMap<Omission, Omitted>>,
    /// How many of all these the file does not have, such as the further parts of a long message.
    added: Cell<u64>,
}

impl Tally {
    pub(crate) fn total(&self) -> u64 {
        self.taken.get() + self.present.get() + self.failed.get() + self.omitted(|_| true)
    }

    fn omitted(&self, counts: impl Fn(Omission) -> bool) -> u64 {
        self.omitted.borrow().iter().filter(|(why, _)| counts(**why)).map(|(_, omitted)| omitted.count).sum()
    }

    pub(crate) fn replace(&self, other: Self) {
        self.taken.set(other.taken.get());
        self.present.set(other.present.get());
        self.failed.set(other.failed.get());
        self.added.set(other.added.get());
        self.omitted.replace(other.omitted.into_inner());
    }

    /// Counts a record, and prints why it was not imported.
    pub(crate) fn count(&self, place: SourceLocation, taken: Result<bool, String>) {
        let count = match taken {
            Ok(true) => &self.taken,
            Ok(false) => &self.present,
            Err(why) => {
                note(format_args!("{place}: {why}"));
                &self.failed
            }
        };
        count.update(|count| count + 1);
    }

    /// Counts a record that is left out on purpose.
    pub(crate) fn omit(&self, place: SourceLocation, service: &'static str, why: Omission) {
        let mut all = self.omitted.borrow_mut();
        let omitted = all.entry(why).or_default();
        omitted.count += 1;
        omitted.services.insert(service);
        if omitted.places.len() <= MAX_PLACES && !omitted.places.contains(&place) {
            omitted.places.push(place);
        }
    }

    /// Announces records that are going to be counted, although the file does not have them.
    pub(crate) fn expect_added(&self, records: u64) {
        self.added.update(|count| count + records);
    }

    /// One line for each reason why records are left out.
    pub(crate) fn details(&self) -> Vec<String> {
        let mut lines = Vec::new();
        for (why, Omitted { count, services, places }) in self.omitted.borrow().iter() {
            let services: Vec<_> = services.iter().map(|service| format!("`{service}`")).collect();
            let later = places.iter().take(MAX_PLACES).skip(1).map(|place| place.number.to_string());
            let more = (places.len() > MAX_PLACES).then(|| "…".to_owned());
            let places: Vec<_> = [places[0].to_string()].into_iter().chain(later).chain(more).collect();
            lines.push(format!(
                "{count} left out, each because {why}: {} ({})",
                services.join(", "),
                places.join(", ")
            ));
        }
        let added = self.added.get();
        lines.extend((added > 0).then(|| format!("The sums include {added} that the import has added.")));
        lines
    }

    /// Fails unless the tallies together have a result for each of the `records` that were read.
    pub(crate) fn require_all(tallies: &BTreeMap<&str, Self>, records: u64) -> Result<(), Failure> {
        let added: u64 = tallies.values().map(|tally| tally.added.get()).sum();
        require_sum(records + added, tallies.values().map(Self::total).sum())
    }
}

/// Fails unless as many records have a result as were read.
pub(crate) fn require_sum(read: u64, counted: u64) -> Result<(), Failure> {
    if read == counted {
        return Ok(());
    }
    Err(Failure::failed(format!(
        "the import has read {read} records, but accounts for {counted}, so some may be missing. If the input has changed \
         meanwhile, import it again. Otherwise keep it, and report this bug"
    )))
}

impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [taken, present, failed] = [&self.taken, &self.present, &self.failed].map(Cell::get);
        write!(f, "{taken} taken, {present} there already, {failed} not taken")?;
        for (is_obsolete, label) in [(true, "no longer in force"), (false, "skipped")] {
            match self.omitted(|why| why.is_obsolete() == is_obsolete) {
                0 => {}
                count => write!(f, ", {count} {label}")?,
            }
        }
        Ok(())
    }
}
