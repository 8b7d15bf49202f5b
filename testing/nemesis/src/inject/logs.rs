//! Damaged logs on all servidores at once, and what P18 promises about them.

use std::cell::RefCell;
use std::rc::Rc;

use fastrand::Rng;
use papo_kit::{FixedPage, LogFile, LongMessages, RowDamage, files_containing};
use papo_protocol::wire::reply::Role;

use super::witness::{Witness, eventually};
use super::{Injection, Prepared, Undo, proof};
use crate::cluster::Cluster;
use crate::fault::{LogHarm, Moment};
use crate::network::Node;
use crate::papo;

const KEPT: &str = "uma prova que fica";
/// The words of every message that this fault deletes.
const DELETED: &str = "uma prova que some";
/// How many messages are damaged and kept.
const VICTIMS: usize = 6;
/// The bits at the start of a row, which hold everything but the text.
const FIRST_BITS: usize = 200 * 8;

/// The messages whose rows are damaged. No two are neighbours, so their pages have no entry in common.
#[derive(Clone)]
struct Victims {
    kept: Vec<u64>,
    /// The message that is deleted while it is damaged.
    deleted: u64,
}

pub(super) fn prepare(
    cluster: &mut Cluster,
    harm: LogHarm,
    moment: Moment,
    seed: u64,
) -> Result<Prepared, String> {
    let Witness { user, channel } = Witness::enter(cluster)?;
    let mut messages = LongMessages::new(user, &channel);
    let victims = send(cluster, &mut messages, harm)?;
    let messages = Rc::new(RefCell::new(messages));
    let (shared, planned) = (Rc::clone(&messages), victims.clone());
    let begin = move |cluster: &mut Cluster| {
        let mut rng = Rng::with_seed(seed);
        let deleted = planned.deleted;
        let delete = move || shared.borrow_mut().begin_to_delete(deleted);
        let (down, outcome) = if harm == LogHarm::End {
            // The WAL that is lost may then hold the erasure.
            delete();
            cut_ends(cluster, &planned, &mut rng)
        } else {
            damage_all(cluster, &planned, harm, moment, &mut rng)
        };
        if down.len() < cluster.shape().servidores().len() {
            delete();
        }
        let undo: Undo = Box::new(move |cluster| {
            down.iter().for_each(|servidor| cluster.start(servidor));
            delete();
            outcome
        });
        Ok(undo)
    };
    let check = move |cluster: &mut Cluster| check(cluster, &mut messages.borrow_mut(), &victims, harm);
    Ok(Prepared { begin: Box::new(begin), check: Box::new(check) })
}

/// Sends the victims, and waits until every servidor has moved them from its WAL into `log.db`.
fn send(cluster: &Cluster, messages: &mut LongMessages, harm: LogHarm) -> Result<Victims, String> {
    let mut send_apart = |words| messages.send(KEPT).and_then(|_| messages.send(words));
    let words = |number| if number == 0 && harm == LogHarm::Texts { DELETED } else { KEPT };
    let kept = (0..VICTIMS).map(|number| send_apart(words(number))).collect::<Result<Vec<_>, _>>()?;
    let deleted = send_apart(DELETED)?;
    // A deletion makes the servidores empty their WALs.
    let last = send_apart(DELETED)?;
    messages.delete(last)?;
    let has_rows = |servidor: &Node| {
        LogFile::open(&cluster.data(servidor))
            .is_ok_and(|log| kept.iter().chain([&deleted]).all(|index| log.has_row(*index)))
    };
    eventually("P12: a WAL is not emptied", || Ok(cluster.shape().servidores().iter().all(has_rows)))?;
    Ok(Victims { kept, deleted })
}

/// Damages the log of every servidor. Returns the servidores that are down.
fn damage_all(
    cluster: &mut Cluster,
    victims: &Victims,
    harm: LogHarm,
    moment: Moment,
    rng: &mut Rng,
) -> (Vec<Node>, Injection) {
    let mut servidores = cluster.shape().servidores();
    rng.shuffle(&mut servidores);
    let down = match moment {
        Moment::Running => Vec::new(),
        Moment::Election => coordinator(cluster).map(|(name, _)| name).into_iter().collect(),
        Moment::Killed | Moment::Stopped => servidores.clone(),
    };
    for servidor in &servidores {
        match moment {
            Moment::Running | Moment::Election => cluster.freeze(servidor),
            Moment::Killed => _ = cluster.kill9(servidor),
            Moment::Stopped => _ = cluster.stop(servidor),
        }
    }
    let mut counts = Vec::new();
    for (number, servidor) in servidores.iter().enumerate() {
        let Ok(log) = LogFile::open(&cluster.data(servidor)) else { continue };
        let rows = choose_rows(victims, harm, number, servidores.len());
        counts.push(rows.filter(|index| log.damage(*index, choose_damage(harm, rng)).is_ok()).count());
        if harm == LogHarm::Pages && number == 0 && down == servidores {
            // The page may be in the WAL.
            log.zero(FixedPage::Vote).ok();
        }
    }
    for servidor in &down {
        cluster.kill9(servidor);
    }
    servidores.iter().for_each(|servidor| cluster.thaw(servidor));
    let is_proven = counts.len() == servidores.len() && !counts.contains(&0);
    (down, proof(is_proven, format!("current pages of log.db were changed: {counts:?} on {servidores:?}")))
}

/// Returns the entries that are damaged on the servidor with this number. In turn, a victim is damaged on all but one, and on only one.
fn choose_rows(victims: &Victims, harm: LogHarm, servidor: usize, count: usize) -> impl Iterator<Item = u64> {
    let all = victims.kept.iter().copied().chain([victims.deleted]).enumerate();
    let is_hit = move |number: usize| {
        let is_lost = harm == LogHarm::Texts && (number == 0 || number == VICTIMS);
        let is_chosen = number / 2 % count == servidor;
        // A single servidor has the only copy.
        is_lost || (count > 1 && is_chosen != number.is_multiple_of(2))
    };
    all.filter(move |(number, _)| is_hit(*number)).map(|(_, index)| index)
}

fn choose_damage(harm: LogHarm, rng: &mut Rng) -> RowDamage {
    match harm {
        LogHarm::Bits if rng.u8(..3) > 0 => RowDamage::Bit(rng.usize(..FIRST_BITS)),
        LogHarm::Bits | LogHarm::Texts => RowDamage::BitInText,
        LogHarm::Pages => RowDamage::ZeroedPage,
        LogHarm::End => RowDamage::CutEnd,
    }
}

/// Kills the followers, and takes the ends of their logs. Returns the servidores that are down.
fn cut_ends(cluster: &mut Cluster, victims: &Victims, rng: &mut Rng) -> (Vec<Node>, Injection) {
    let before = coordinator(cluster);
    let mut down = cluster.shape().servidores();
    down.retain(|servidor| before.as_ref().is_some_and(|(name, _)| name != servidor));
    for servidor in &down {
        cluster.kill9(servidor);
    }
    // Only the coordinator of the newest epoch has every entry that the others may have confirmed.
    if before.is_none_or(|(name, epoch)| cluster.chat().status(&name).is_none_or(|it| it.epoch != epoch)) {
        return (down, Injection::Unproven("an election came in between".to_owned()));
    }
    let mut cut = |servidor: &Node| {
        let log = LogFile::open(&cluster.data(servidor))?;
        if log.has_wal() && rng.bool() {
            return log.lose_wal().map(|()| format!("{servidor} lost its WAL"));
        }
        let index = victims.kept[rng.usize(..VICTIMS)];
        log.damage(index, RowDamage::CutEnd).map(|()| format!("{servidor} was cut before entry {index}"))
    };
    let done: Vec<String> = down.iter().filter_map(|servidor| cut(servidor).ok()).collect();
    (down, proof(!done.is_empty(), done.join(", ")))
}

/// Returns the coordinator and its epoch.
fn coordinator(cluster: &Cluster) -> Option<(Node, u64)> {
    let servidores = cluster.shape().servidores();
    let statuses = servidores.iter().filter_map(|servidor| cluster.chat().status(servidor));
    let newest = statuses.filter(|status| status.role == Role::Coordinator).max_by_key(|status| status.epoch);
    newest.map(|status| (status.name, status.epoch))
}

fn check(
    cluster: &Cluster,
    messages: &mut LongMessages,
    victims: &Victims,
    harm: LogHarm,
) -> Result<(), String> {
    let (chat, servidores) = (cluster.chat(), cluster.shape().servidores());
    messages.delete(victims.deleted)?;
    if harm == LogHarm::Texts {
        messages.expect_no_text(victims.kept[0]);
    }
    for servidor in &servidores {
        eventually(&format!("P18: {servidor} does not serve the messages"), || {
            match messages.wrong_at(chat, servidor) {
                Some(wrong) if !wrong.is_empty() => Err(format!("P18: {servidor} serves {wrong:?} wrongly")),
                served => Ok(served.is_some()),
            }
        })?;
    }
    if harm == LogHarm::Texts {
        let lost = victims.kept[0];
        let names_it =
            |servidor: &Node| chat.log_health(servidor).is_some_and(|it| it.lost_texts.first == [lost]);
        eventually(&format!("P18: the lost text of entry {lost} is not named, or not alone"), || {
            Ok(servidores.iter().all(names_it))
        })?;
        messages.delete(lost)?;
    }
    // The next round must meet no damage in the entries beside the victims.
    if matches!(harm, LogHarm::Bits | LogHarm::Pages) {
        check_on_demand(cluster)?;
    }
    eventually("P18: a copy was not repaired", || {
        Ok(servidores.iter().all(|it| chat.has_whole_log(it) && messages.are_stored_by(chat, it)))
    })?;
    check_erased(cluster)
}

/// Checks that no log has damage left, and that no disk has a text that one of these faults has deleted.
pub(crate) fn check_logs(cluster: &Cluster) -> Result<(), String> {
    check_on_demand(cluster).and_then(|()| check_erased(cluster))
}

fn check_on_demand(cluster: &Cluster) -> Result<(), String> {
    let (chat, servidores) = (cluster.chat(), cluster.shape().servidores());
    let has_lost_files =
        |servidor: &Node| chat.status(servidor).and_then(|it| it.details).is_some_and(|it| it.files.lost > 0);
    let mut said = Ok(String::new());
    eventually("P18: a log stays damaged", || {
        said = papo::at_servidores(cluster, &["files", "check"]);
        // Other faults leave lost files, which fail the command.
        let passes = said.is_ok() || servidores.iter().any(has_lost_files);
        Ok(passes && servidores.iter().all(|servidor| chat.has_whole_log(servidor)))
    })
    .map_err(|why| format!("{why}: {said:?}"))
}

fn check_erased(cluster: &Cluster) -> Result<(), String> {
    let servidores = cluster.shape().servidores();
    let mut found = Vec::new();
    eventually("P12: a deleted text is on a disk", || {
        found = servidores.iter().flat_map(|it| files_containing(&cluster.data(it), &[DELETED])).collect();
        Ok(found.is_empty())
    })
    .map_err(|why| format!("{why}: {found:?}"))
}
