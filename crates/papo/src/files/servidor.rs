//! The connection to one servidor, and its last report.

use std::collections::BTreeMap;
use std::time::{Duration, Instant};
use std::{slice, thread};

use papo_protocol::wire::admin::MemberStatus;
use papo_protocol::wire::files::{FilesReport, FilesRequest, PAGE};
use papo_protocol::wire::reply::LogHealth;
use papo_protocol::{FileId, LostFile};
use papo_service::Failure;
use papo_transport::{HostPort, ZmqContext};

use super::PAUSE;
use crate::ask::Client;
use crate::members::Work;
use crate::status;

/// How long to wait for a servidor that the others do not hear.
const UNHEARD_PATIENCE: Duration = Duration::from_secs(1);

pub(super) struct Servidor {
    pub(super) name: String,
    /// The connection, or why it is no longer asked.
    pub(super) link: Result<Client, String>,
    patience: Duration,
    /// Its last answer.
    pub(super) report: FilesReport,
    pub(super) lost: BTreeMap<FileId, LostFile>,
}

impl Servidor {
    /// The voters, and all other servidores that run, as the first of `from` that answers knows them.
    pub(super) fn find_all(
        context: &ZmqContext,
        from: &[HostPort],
        patience: Duration,
    ) -> Result<Vec<Self>, Failure> {
        let look = || Work::new(context.clone(), from, patience)?.look();
        let mut membership = look()?;
        if membership.coordinator.is_empty() {
            // Servidores that have just started have not met yet.
            thread::sleep(UNHEARD_PATIENCE);
            membership = look()?;
        }
        let members = membership.servidores.iter().filter(|member| member.is_voter || member.alive);
        Ok(members.map(|member| Self::new(context, member, patience)).collect())
    }

    fn new(context: &ZmqContext, member: &MemberStatus, patience: Duration) -> Self {
        // A voter whose disk has a new identity is listed as dead, although it runs and may have the last copies.
        let answers = |address: &HostPort| {
            let status = status::ask_one(context, slice::from_ref(address), UNHEARD_PATIENCE);
            status.is_ok_and(|status| status.name == member.name)
        };
        let link = match &member.address.parse::<HostPort>() {
            Ok(address) if member.alive || answers(address) => {
                Client::new(context, slice::from_ref(address), patience)
                    .map_err(|error| format!("cannot be reached ({error})"))
            }
            _ => Err("is down".to_owned()),
        };
        Self {
            name: member.name.clone(),
            link,
            patience,
            report: FilesReport::default(),
            lost: BTreeMap::new(),
        }
    }

    pub(super) fn ask(&mut self, request: &FilesRequest) {
        let Ok(client) = &mut self.link else { return };
        let reply = client.exchange(request.encode(), self.patience).ok().flatten();
        match reply.as_deref().map(FilesReport::decode) {
            Some(Ok(report)) => {
                // A repair makes a servidor begin another check by itself, which does not undo the finished one.
                let finished = self.report.log_check.filter(|check| check.is_finished && !request.check_log);
                let log_check = report.log_check.map(|latest| finished.unwrap_or(latest));
                self.report = FilesReport { log_check, ..report };
            }
            Some(Err(_)) => self.link = Err("runs an earlier release".to_owned()),
            None => self.link = Err("does not answer".to_owned()),
        }
    }

    /// The damage to its log, if it answers and its release knows that.
    pub(super) fn log(&self) -> Option<&LogHealth> {
        self.report.log.as_ref().filter(|_| self.link.is_ok())
    }

    /// Whether its replay has stopped at a damaged entry, so that it does not know the chat's files.
    pub(super) fn is_waiting(&self) -> bool {
        self.log().is_some_and(|log| log.waits_for.is_some())
    }

    pub(super) fn list_lost(&mut self) {
        self.lost.clear();
        let mut request = FilesRequest { list_from: Some(FileId(0)), ..FilesRequest::default() };
        while request.list_from.is_some() {
            self.ask(&request);
            let page = std::mem::take(&mut self.report.lost);
            request.list_from = page.get(PAGE - 1).map(|last| last.id);
            self.lost.extend(page.into_iter().map(|file| (file.id, file)));
        }
    }

    pub(super) fn delete(&mut self, files: &[FileId], timeout: Duration) -> Result<(), Failure> {
        let deadline = Instant::now() + timeout;
        let request = FilesRequest { delete: files.to_vec(), ..FilesRequest::default() };
        loop {
            self.ask(&request);
            if let Err(why) = &self.link {
                return Err(Failure::failed(format!(
                    "{} {why}. `papo files lost` shows what is left",
                    self.name
                )));
            }
            let Some(file) = self.report.remaining.first() else { return Ok(()) };
            if Instant::now() >= deadline {
                return Err(Failure::failed(format!(
                    "{file} was not deleted within {timeout:?}: a copy has come back, or the chat takes no writes. See `papo status`"
                )));
            }
            thread::sleep(PAUSE);
        }
    }
}

/// Fails if a servidor may have a copy of what is about to be `given_up`, and cannot say so.
pub(super) fn require_answers(servidores: &[Servidor], given_up: &str) -> Result<(), Failure> {
    for servidor in servidores {
        let why = match &servidor.link {
            Err(why) => why,
            Ok(_) if servidor.is_waiting() => "waits for an entry of its log",
            Ok(_) => continue,
        };
        let name = &servidor.name;
        return Err(Failure::failed(format!(
            "nothing was {given_up}, because {name} {why}, and may have a copy"
        )));
    }
    Ok(())
}
