//! The run of one seed.

use papo_protocol::wire::Service;

use crate::draw::Drawer;
use crate::pool::{POOL, SERVICES};
use crate::script::{Player, Request, Step};

/// How many services a run draws before its backup.
const ROUNDS: usize = 130;
/// How often a service is tried until it succeeds.
const ATTEMPTS: usize = 6;

pub(crate) fn run(seed: u64, player: &mut Player) {
    let mut run = Run::start(seed, player);
    // With all services in every run, those that end something would keep the others from getting far.
    let mut services: Vec<&str> = SERVICES.keys().copied().collect();
    services.retain(|service| *service != "restore" && run.drawer.chance(35));
    services.extend(POOL.common.iter().map(String::as_str));
    for _ in 0..ROUNDS {
        run.round(&services);
    }
    run.player.play(&Step::Backup);

    // A restore's steps skip the rules, and trust the importer to send them in a sound order. So drawn ones need only be answered.
    run.drawer.records = Service::all().filter(|service| service.is_write()).map(Service::as_str).collect();
    for _ in 0..ROUNDS / 20 {
        run.round(&["restore", "import"]);
        run.round(&services);
    }
}

/// A short run without a backup, for a service that the others have not brought to succeed.
pub(crate) fn run_for(service: &str, seed: u64, player: &mut Player) {
    let mut services = vec![service, "login"];
    services.extend(
        POOL.sequels
            .iter()
            .filter(|(_, sequels)| sequels.iter().any(|sequel| sequel == service))
            .map(|(first, _)| first.as_str()),
    );
    let mut run = Run::start(seed, player);
    for _ in 0..ROUNDS / 10 {
        run.round(&services);
    }
}

pub(crate) struct Run<'a> {
    pub(crate) drawer: Drawer,
    pub(crate) player: &'a mut Player,
}

impl<'a> Run<'a> {
    fn start(seed: u64, player: &'a mut Player) -> Self {
        let mut run = Self { drawer: Drawer::new(seed), player };
        let registration =
            run.drawer.pick(&["open", "open", "open", "open", "auto", "auto", "invite", "closed"]);
        run.player.play(&Step::Start(registration.to_string()));
        if run.drawer.chance(30) {
            run.attempt("setup_link", None);
        }
        for service in &POOL.common {
            run.attempt(service, None);
        }
        run
    }

    pub(crate) fn round(&mut self, services: &[&str]) {
        if self.drawer.chance(6) {
            let seconds = self.drawer.pick(&[5, 40, 40, 400, 400, 4000, 100_000, 300_000]);
            self.player.play(&Step::Wait(*seconds));
        }
        let service = self.drawer.pick(services);
        self.prepare(service);
        self.attempt(service, None);
    }

    fn prepare(&mut self, service: &str) {
        for source in self.drawer.missing_sources(service) {
            self.prepare(source);
            self.attempt(source, None);
        }
    }

    fn attempt(&mut self, service: &str, related: Option<usize>) {
        let Some(number) = (0..ATTEMPTS).find_map(|_| self.send(service, related)) else { return };
        for sequel in POOL.sequels.get(service).into_iter().flatten() {
            if self.drawer.chance(70) {
                self.attempt(sequel, Some(number));
            }
        }
    }

    /// Returns the number of the request if it has succeeded.
    fn send(&mut self, service: &str, related: Option<usize>) -> Option<usize> {
        let mut requests = vec![self.drawer.request(service, related)];
        let number = requests[0].number;
        if self.drawer.chance(5) {
            requests.push(self.drawer.repetition());
        }
        if self.drawer.chance(4) {
            let rival = self.drawer.requests[self.drawer.random.usize(..=number)].service.clone();
            requests.push(self.drawer.request(&rival, related));
        }
        self.play(&requests);
        self.player.replies[&number].get("error").is_none().then_some(number)
    }

    pub(crate) fn play(&mut self, requests: &[Request]) {
        self.player.play(&Step::Send(requests.to_vec()));
        for request in requests {
            self.drawer.learn(request, &self.player.replies[&request.number]);
        }
    }
}
