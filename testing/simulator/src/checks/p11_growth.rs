//! P11: voters change one at a time, and consecutive majorities share a servidor.

use papo_protocol::log::{Entry, Index, Payload};
use papo_protocol::voters::Voter;

use super::{Check, broken};

const P: &str = "P11 growth";

/// Checks a change of the voters when a coordinator appends it. `committed` is the last index that it knew to be committed, and `log`
/// is what it has before the change.
///
/// # Errors
/// If the previous change, or the first entry of the coordinator's epoch, was not committed yet.
pub fn ordered<'a>(
    by: &str,
    change: &Entry,
    committed: Index,
    log: impl DoubleEndedIterator<Item = &'a Entry>,
) -> Check {
    let mut opened = false;
    for entry in log.rev() {
        opened |= entry.epoch == change.epoch && entry.index <= committed;
        if is_change(entry) && entry.index > committed {
            return broken(
                P,
                format!(
                    "two changes of the voters at once: {by} appended one at {}, and the one at {} was not committed",
                    change.index, entry.index
                ),
            );
        }
        if entry.index <= committed && (opened || entry.epoch < change.epoch) {
            break;
        }
    }
    if !opened {
        return broken(
            P,
            format!(
                "{by} changed the voters at {} before anything of epoch {} was committed",
                change.index, change.epoch
            ),
        );
    }
    Ok(())
}

/// Checks that the voters changed from `before` to `after` by one at most.
///
/// # Errors
/// If more than one joined or left, or if a name is there twice.
pub fn changed(at: Index, before: &[Voter], after: &[Voter]) -> Check {
    let gone = before.iter().filter(|voter| !after.iter().any(|other| other.id == voter.id)).count();
    let new = after.iter().filter(|voter| !before.iter().any(|other| other.id == voter.id)).count();
    if !before.is_empty() && gone + new > 1 {
        return broken(P, format!("{at} changed {} voters at once", gone + new));
    }
    if let Some(pair) =
        after.iter().find(|one| after.iter().filter(|two| two.id.name == one.id.name).count() > 1)
    {
        return broken(P, format!("after {at} {} counts twice", pair.id.name));
    }
    Ok(())
}

/// Whether an entry changes the voters.
pub fn is_change(entry: &Entry) -> bool {
    matches!(entry.payload, Payload::AddVoter(_) | Payload::RemoveVoter { .. })
}

#[cfg(test)]
mod tests {
    use papo_protocol::voters::{DiskId, ServerId};

    use super::super::testing::{entry, sentence};
    use super::*;

    fn voter(name: &str) -> Voter {
        Voter { id: ServerId { name: name.to_owned(), disk: DiskId(1) }, rank: 1 }
    }

    fn adds(index: Index, epoch: u64) -> Entry {
        let payload = Payload::AddVoter(voter("s4"));
        Entry { payload, ..(*entry(index, epoch, index, 1)).clone() }
    }

    #[test]
    fn two_changes_at_once_are_found() {
        let log = [(*entry(1, 1, 1, 1)).clone(), adds(2, 1), (*entry(3, 1, 3, 1)).clone()];
        assert_eq!(ordered("s1", &adds(4, 1), 2, log.iter()), Ok(()));
        assert!(sentence(ordered("s1", &adds(4, 1), 1, log.iter())).contains("two changes"));
        assert!(sentence(ordered("s1", &adds(4, 2), 3, log.iter())).contains("before anything of epoch 2"));
    }

    #[test]
    fn a_list_that_changes_by_two_is_found() {
        let [a, b, c] = ["a", "b", "c"].map(voter);
        assert_eq!(changed(4, &[a.clone(), b.clone()], &[a.clone(), b.clone(), c.clone()]), Ok(()));
        assert!(sentence(changed(4, std::slice::from_ref(&a), &[a.clone(), b, c])).contains("2 voters"));
        let twin = Voter { id: ServerId { disk: DiskId(2), ..a.id.clone() }, rank: 2 };
        assert!(
            sentence(changed(4, std::slice::from_ref(&a), &[a.clone(), twin])).contains("a counts twice")
        );
    }
}
