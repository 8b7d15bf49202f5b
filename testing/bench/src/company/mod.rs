//! Plays the busiest minutes of a company, lets it talk until enough messages are timed, and then kills one of its two gateways.
//!
//! A page has the same to do in a company of any size. So a figure that grows more than tenfold between a tenth of the company and all of
//! it shows a cost that grows faster than the work. One thread plays all pages.
//!
//! Not played: the page's plain HTTP requests, its reads about threads, links and buttons, files, pushes, and single sign-on.

mod bot;
mod directory;
mod event;
mod figures;
mod habits;
mod ledger;
mod page;
mod page_lists;
mod past;
mod play;
mod program;
mod release;
mod renewals;
mod socket;
mod staff;
mod timings;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::path::Path;
use std::rc::Rc;
use std::time::{Duration, Instant};

use papo_kit::cluster::{Cluster, Gateway, Process};
use papo_protocol::log::Index;
use papo_service::Failure;
use serde_json::json;
use tokio::task::{LocalSet, spawn_local};

pub(crate) use self::figures::Companies;
use self::figures::{ALL_WORK, Figures, Rounds};
use self::page::Page;
use self::play::{Deliveries, Phase, Play, Tally};
use self::program::Program;
use self::release::Release;
use self::staff::{ADMINISTRATOR, Staff, is_guest, is_online, reloads};
use self::timings::Timings;
use crate::generator::{channel, person};
use crate::{Bench, fill, footprint, old_chat, rounds, system};

/// The number of pages that are opened at the same time.
const AT_A_TIME: usize = 32;
/// Pages are opened over this time at least, so that the gateway's timers for them are spread as they are in a real day.
const OPENING: Duration = Duration::from_secs(10);
/// How long pages may take to come back, and messages to arrive.
const PATIENCE: Duration = Duration::from_secs(120);
const LOOK: Duration = Duration::from_millis(10);

pub(crate) fn measure(bench: &Bench) -> Result<Companies, Failure> {
    let measure = |accounts, programs: Option<&Path>| {
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
        let mut company = Company::start(bench, accounts, programs)?;
        LocalSet::new().block_on(&runtime, company.measure())
    };
    let compare = |accounts| {
        let (current, previous) = rounds::compare(bench, |programs| match measure(accounts, programs) {
            // On a slow machine the load can be too much for an earlier release, which is a result too.
            Err(failure) if programs.is_some() => bench.go_on().map(|()| Err(failure.to_string())),
            figures => figures.map(Ok),
        })?;
        let current: Vec<Figures> = current.into_iter().flatten().collect();
        Ok::<_, Failure>(Rounds::new(&current, &previous))
    };
    let accounts = bench.settings.accounts as usize;
    Ok(Companies { tenth: compare(accounts / 10)?, whole: compare(accounts)? })
}

struct Company<'a> {
    bench: &'a Bench,
    gateways: [Gateway; 2],
    system: Cluster,
    play: Rc<Play>,
    /// The people who have a page open, with their cookies.
    online: Vec<(usize, String)>,
    /// The last entry that was made up.
    founded: Index,
    /// The session of the administrator.
    session: String,
}

impl<'a> Company<'a> {
    fn start(bench: &'a Bench, accounts: usize, programs: Option<&Path>) -> Result<Self, Failure> {
        eprintln!("papo bench: founding a company of {accounts}");
        let staff = Staff::new(accounts);
        let release = Release::of(bench, programs)?;
        let log = past::make_up(&staff, release.cluster_version);
        let founded = log.entries.len() as Index;
        let cookie = |name: &str| format!("papo={}%20{name}", log.session(name));
        let online: Vec<_> =
            (0..accounts).filter(|it| is_online(*it)).map(|it| (it, cookie(&person(it)))).collect();
        let session = log.session(&person(ADMINISTRATOR));
        let mut system = system::lay_out(bench, 3, &[footprint::servidor_limit()?]);
        system.comes_from(programs);
        fill::write(&system.data(old_chat::FIRST), log.entries)?;
        old_chat::prepare(&mut system, bench, founded)?;
        old_chat::start_copies(&mut system, bench, founded)?;
        system.wait_until_whole();
        // Copying a disk discards the views of an earlier release, which must not rebuild anything during the play.
        for servidor in system.servidores() {
            old_chat::wait_for_index(&mut system, bench, &servidor, founded)?;
        }

        let connections = format!("--connections={}", online.len() * 5 / 4 + AT_A_TIME);
        let gateways = ["gateway-1", "gateway-2"].map(|name| {
            Gateway::start(
                &system,
                name,
                &[
                    &connections,
                    "--connections-per-address=0",
                    "--requests-per-address=0",
                    "--requests-per-token=0",
                ],
            )
        });
        let play = Rc::new(Play {
            staff,
            release,
            pages: online.len(),
            gateways: gateways.each_ref().map(Gateway::port),
            phase: Cell::new(Phase::Opening),
            tally: RefCell::default(),
        });
        Ok(Self { bench, gateways, system, play, online, founded, session })
    }

    async fn measure(&mut self) -> Result<Figures, Failure> {
        let bots = self.connect_bots().await?;
        self.open_pages().await?;
        let began = Instant::now();
        let processor = self.be_busy(&bots).await?;
        let minutes = began.elapsed().as_secs_f64() / 60.0;
        self.talk().await?;
        let mut memory = self.of_each(footprint::peak)?;
        let back_s = self.kill_gateway().await?.as_secs_f64();
        self.play.phase.set(Phase::Ending);
        self.until("every page has every message", PATIENCE, |tally| tally.ledger.missing() == 0).await?;
        memory.extend(self.of_each(footprint::peak)?);
        let reload_kib = self.reload_pages().await? / 1024.0;

        let tally = self.play.tally.borrow();
        let latency = |kind| tally.timings.get(&kind).map(Timings::latency).unwrap_or_default();
        let kib = |of_guests| {
            let pages = tally.received.iter().filter(|(person, _)| is_guest(**person) == of_guests);
            let bytes: usize = pages.clone().map(|(_, bytes)| bytes).sum();
            bytes as f64 / 1024.0 / minutes / pages.count().max(1) as f64
        };
        Ok(Figures {
            accounts: self.play.staff.accounts(),
            channels: self.play.staff.members.len(),
            pages: self.online.len(),
            messages: tally.ledger.sent(),
            usual: latency(Deliveries::Usual),
            to_everybody: latency(Deliveries::ToEverybody),
            during_outage: latency(Deliveries::DuringOutage),
            in_private_channels: latency(Deliveries::InPrivateChannels),
            work: tally.work.iter().map(|(work, times)| (*work, times.into())).collect(),
            member_kib: kib(false),
            guest_kib: kib(true),
            reload_kib,
            back_s,
            failed: tally.failed,
            dropped: tally.dropped,
            processor,
            memory,
        })
    }

    /// Makes a token for the administrator, or for a new bot.
    fn program(&self, bot: Option<&str>) -> Program {
        Program { play: Rc::clone(&self.play), token: self.gateways[1].token(&self.session, bot) }
    }

    async fn connect_bots(&self) -> Result<Vec<Program>, Failure> {
        let mut bots = Vec::new();
        for &number in &self.play.staff.bots {
            let bot = self.program(Some(&format!("bot{number}")));
            self.gateways[1].call(&bot.token, "join", &json!({ "channel": channel(number) })).ok();
            bot::listen(bot.clone(), number).await.map_err(|error| Failure::failed(error.to_string()))?;
            bots.push(bot);
        }
        Ok(bots)
    }

    async fn open_pages(&self) -> Result<(), Failure> {
        let ports = self.play.gateways;
        eprintln!("papo bench: opening {} pages at the ports {ports:?}", self.online.len());
        let (began, step) =
            (Instant::now(), OPENING.min(self.bench.settings.play) / self.online.len() as u32);
        for (number, (person, cookie)) in (0..).zip(&self.online) {
            let is_due = |tally: &Tally| tally.awaited.len() < AT_A_TIME && began.elapsed() >= step * number;
            self.until("a page opens", PATIENCE, is_due).await?;
            self.play.tally.borrow_mut().awaited.insert(*person);
            spawn_local(socket::run(Page::new(Rc::clone(&self.play), *person, self.founded), cookie.clone()));
        }
        self.until("all pages are open", PATIENCE, |tally| tally.awaited.is_empty()).await
    }

    /// Returns the share of a core that each service has used, in per cent.
    async fn be_busy(&mut self, bots: &[Program]) -> Result<BTreeMap<String, f64>, Failure> {
        let length = self.bench.settings.play;
        eprintln!("papo bench: {} people work for {length:?}", self.online.len());
        let (before, began) = (self.of_each(footprint::ticks)?, Instant::now());
        let administrator = self.program(None);
        self.play.phase.set(Phase::Busy);
        self.play.tally.borrow_mut().began = Some(tokio::time::Instant::now());
        directory::start(&administrator, OPENING.min(length / 2));
        for ((place, bot), channel) in (0..).zip(bots).zip(&self.play.staff.bots) {
            let delay = length.min(OPENING) / 2 + bot::PERIOD * place / bots.len() as u32;
            bot.repeat(delay, bot::PERIOD, std::iter::repeat(*channel), bot::report);
        }
        let is_over = |tally: &Tally| {
            began.elapsed() >= length
                && tally.timings.contains_key(&Deliveries::ToEverybody)
                && tally.work.len() == ALL_WORK.len()
        };
        self.until("every kind of work is done", length + PATIENCE, is_over).await?;
        Ok(footprint::shares(&before, self.of_each(footprint::ticks)?, began.elapsed()))
    }

    /// At their usual pace, 1000 people need a quarter of an hour for 1000 messages. The p99 of fewer is that of one or two.
    async fn talk(&self) -> Result<(), Failure> {
        let wanted = self.bench.settings.timed;
        eprintln!("papo bench: they write more, until {wanted} messages are timed");
        self.play.phase.set(Phase::Talking);
        let is_over = |tally: &Tally| {
            tally.timings.get(&Deliveries::Usual).map_or(0, Timings::messages) >= wanted as usize
        };
        self.until("enough messages are timed", PATIENCE + Duration::from_secs(wanted.into()), is_over).await
    }

    /// Returns the time until its pages are back.
    async fn kill_gateway(&mut self) -> Result<Duration, Failure> {
        let (play, people) = (&self.play, self.online.iter().map(|(person, _)| *person));
        let stranded = people.filter(|person| play.first_gateway_of(*person) == play.gateways[0]);
        eprintln!("papo bench: killing the gateway of {} pages", stranded.clone().count());
        play.tally.borrow_mut().awaited.extend(stranded.clone());
        play.tally.borrow_mut().stranded.extend(stranded);
        play.phase.set(Phase::Outage);
        let killed = Instant::now();
        self.gateways[0].process().kill9();
        self.until("all pages are back", PATIENCE, |tally| tally.awaited.is_empty()).await?;
        Ok(killed.elapsed())
    }

    /// Returns the bytes that a reload transfers until the page is back.
    async fn reload_pages(&self) -> Result<f64, Failure> {
        let people = self.online.iter().map(|(person, _)| *person).filter(|person| reloads(*person));
        self.play.tally.borrow_mut().awaited.extend(people.clone());
        self.play.phase.set(Phase::Reloading);
        self.until("the reloaded pages are back", PATIENCE, |tally| tally.awaited.is_empty()).await?;
        Ok(self.play.tally.borrow().of_reloads as f64 / people.count() as f64)
    }

    /// Lets the pages work until `condition` holds.
    async fn until(
        &self,
        what: &str,
        limit: Duration,
        condition: impl Fn(&Tally) -> bool,
    ) -> Result<(), Failure> {
        let began = Instant::now();
        let is_done = |tally: &Tally| match &tally.failure {
            Some(failure) => Err(Failure::failed(failure.clone())),
            None if began.elapsed() > limit => Err(Failure::failed(format!(
                "within {limit:?} it did not happen that {what}: {} pages and {} deliveries are missing",
                tally.awaited.len(),
                tally.ledger.missing()
            ))),
            None => self.bench.go_on().map(|()| condition(tally)),
        };
        while !is_done(&self.play.tally.borrow())? {
            tokio::time::sleep(LOOK).await;
        }
        Ok(())
    }

    fn of_each<T>(
        &mut self,
        look: fn(&Process) -> Result<T, Failure>,
    ) -> Result<BTreeMap<String, T>, Failure> {
        let mut all = footprint::of_each(&mut self.system, look)?;
        for gateway in self.gateways.iter_mut().map(Gateway::process).filter(|it| it.pid().is_some()) {
            all.insert(gateway.name().to_owned(), look(gateway)?);
        }
        Ok(all)
    }
}
