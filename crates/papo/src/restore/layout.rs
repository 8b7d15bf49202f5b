//! Which disks a restore makes, and who the members of the restored chat are.

use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, thread};

use papo_protocol::voters::{DiskId, MAX_MEMBERS, ServerId, Voter, is_server_name};
use papo_service::stage::note;
use papo_service::{Failure, Mistake};
use papo_store::SetAsideError;
use papo_transport::{HostPort, ZmqContext};

use crate::local::servidor_name;
use crate::status::ask_each;

/// How long a peer has to answer, and the pause before it is asked again.
const PATIENCE: Duration = Duration::from_secs(1);

#[derive(clap::Args)]
pub(super) struct Layout {
    /// What DIR is
    #[arg(long, value_enum, default_value = "local")]
    layout: Kind,
    /// The number of servidores, with the layouts `local` and `slots`
    #[arg(long, value_name = "N", default_value_t = 3, value_parser = clap::value_parser!(u16).range(1..=MAX_MEMBERS as i64))]
    servidores: u16,
    /// With the layout `disk`: the name of its servidor
    #[arg(long, value_name = "NAME", required_if_eq("layout", "disk"))]
    name: Option<String>,
    /// With the layout `disk`: the names of all servidores. The first restores, once the others run with empty disks
    #[arg(long, value_name = "NAME,...", value_delimiter = ',', required_if_eq("layout", "disk"))]
    genesis: Vec<String>,
    /// With the layout `disk`: the addresses of the other servidores; a name may resolve to several
    #[arg(long, value_name = "HOST:PORT,...", value_delimiter = ',')]
    peers: Vec<HostPort>,
}

#[derive(Clone, Copy, PartialEq, clap::ValueEnum)]
enum Kind {
    /// The --data of `papo local`
    Local,
    /// The --slots of servidores that share a volume
    Slots,
    /// The --data of one servidor, from which the others learn
    Disk,
}

impl Layout {
    pub(super) fn mistakes(&self) -> Vec<Mistake> {
        let names = &self.genesis;
        let is_bad = |(at, name): (usize, &String)| !is_server_name(name) || names[..at].contains(name);
        match self.layout {
            Kind::Disk if names.len() > MAX_MEMBERS || names.iter().enumerate().any(is_bad) => {
                vec![Mistake::new(
                    "genesis",
                    format!("must be at most {MAX_MEMBERS} different names of servidores"),
                )]
            }
            Kind::Disk if names.len() > 1 && self.peers.is_empty() => {
                vec![Mistake::new("peers", "is missing: give the addresses of the other servidores")]
            }
            _ => Vec::new(),
        }
    }

    /// The data directories within `dir`, in the order of the voters.
    pub(super) fn disks(&self, dir: &Path) -> Vec<PathBuf> {
        let numbers = 1..=self.servidores;
        match self.layout {
            Kind::Local => numbers.map(|number| dir.join(servidor_name(number))).collect(),
            Kind::Slots => numbers.map(|number| dir.join(number.to_string())).collect(),
            Kind::Disk => vec![dir.to_owned()],
        }
    }

    /// Returns the members, or else why nothing must be restored here.
    pub(super) fn voters(&self, dir: &Path, context: &ZmqContext) -> Result<Vec<Voter>, String> {
        require_no_chat(dir)?;
        let new = |name| ServerId { name, disk: DiskId(fastrand::u64(1..)) };
        let ids = match (self.layout, self.genesis.split_first()) {
            (Kind::Disk, Some((first, _))) if Some(first) != self.name.as_ref() => {
                return Err(format!("only {first} restores, and the others learn from their peers"));
            }
            (Kind::Disk, Some((first, others))) => {
                [vec![new(first.clone())], self.empty_disks(others, context)?].concat()
            }
            _ => (1..=self.servidores).map(servidor_name).map(new).collect(),
        };
        Ok((1..).zip(ids).map(|(rank, id)| Voter { id, rank }).collect())
    }

    /// Waits for all of them, as a founder does: one that is silent may have the chat, and newer than the archive.
    fn empty_disks(&self, names: &[String], context: &ZmqContext) -> Result<Vec<ServerId>, String> {
        let mut awaited = Vec::new();
        loop {
            let answers = ask_each(context, &self.peers, PATIENCE);
            if let Some((_, peer)) = answers.iter().find(|(_, peer)| peer.last > 0) {
                return Err(format!("{} has the chat, and this disk learns it from its peers", peer.name));
            }
            let id_of = |name: &String| {
                let (_, peer) = answers.iter().find(|(_, peer)| peer.name == *name)?;
                Some(ServerId { name: name.clone(), disk: DiskId(u64::from_str_radix(&peer.disk, 16).ok()?) })
            };
            if let Some(ids) = names.iter().map(id_of).collect() {
                return Ok(ids);
            }
            let silent: Vec<_> = names.iter().filter(|name| id_of(name).is_none()).cloned().collect();
            if silent != awaited {
                note(format_args!("waiting for {}, which may have the chat", silent.join(", ")));
                awaited = silent;
            }
            thread::sleep(PATIENCE);
        }
    }

    /// Moves aside the empty logs of servidores that have started here, and never became members.
    pub(super) fn make_room(&self, dir: &Path) -> Result<(), Failure> {
        require_no_chat(dir).map_err(Failure::failed)?;
        self.disks(dir).iter().try_for_each(|disk| match papo_store::set_aside(disk) {
            Ok(aside) => {
                note(format_args!("moved an empty log to {}", aside.display()));
                Ok(())
            }
            Err(SetAsideError::Nothing { .. }) => Ok(()),
            Err(error) => Err(Failure::disk(error)),
        })
    }
}

/// Looks for all layouts, since the wrong one may have been given.
pub(super) fn require_no_chat(dir: &Path) -> Result<(), String> {
    let is_disk = |name: &str| name.trim_start_matches("servidor-").parse::<u16>().is_ok();
    let inside = fs::read_dir(dir)
        .into_iter()
        .flatten()
        .flatten()
        .filter(|it| is_disk(&it.file_name().to_string_lossy()));
    if inside.map(|it| it.path()).chain([dir.to_owned()]).any(|disk| papo_store::has_entries(&disk)) {
        return Err(format!(
            "{} is not empty: it has a chat, which a restore never overwrites",
            dir.display()
        ));
    }
    Ok(())
}
