//! `papo apply`: makes the chat match a file.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, stderr, stdout};
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::thread;

use papo_protocol::query::{Query, QueryReply};
use papo_protocol::wire::request::Body;
use papo_service::{Boot, Failure, Settings, print_line};
use papo_team_file::{Chat, Consents, Plan, Remark, Step, Team, TokenSource, plan, read_text};

use crate::operator::{Operator, Servidores, checked, done, unfinished};

/// Each plan finds what only the one before has made possible, such as notifying somebody who has just entered a channel.
const MOST_PLANS: usize = 3;
/// How many members are changed at the same time.
const CONNECTIONS: usize = 16;

/// Make the chat match a file with its settings, channels, groups, bots and webhooks
///
/// It prints each change, and a second run changes nothing. A wrong file changes nothing either.
/// What the file does not name stays as it is, and a revoked token stays revoked.
/// This file has every key:
///
///   name: Acme
///   registration: invite           # auto, open, invite or closed
///   retention_days: 730            # or off
///   groups:
///     sre: [ana, rui@example.org]  # names or e-mail addresses
///   channels:
///     general: {default: true}
///     incidents:
///       subject: What is broken now
///       private: true
///       handle: oncall
///       owner: ana
///       members: [eva]
///       groups: [sre]
///       sso_groups: [platform]     # groups of single sign-on
///       scim_groups: [Support]     # groups of the directory
///       retention_days: 90
///   bots:
///     deploy:
///       channels: [general]
///       token: {file: deploy.token}
///   webhooks:
///     alertmanager:
///       channel: incidents
///       token: {secret: alerts, key: token}
///       notify: [oncall]
///       expect_every: 300          # seconds, or off
///       language: en               # or pt
///
/// Make a bot's token with `echo papo_$(openssl rand -hex 20)`, and a webhook's with `hook_`.
///
/// Exit codes: 0 done or checked, 1 something cannot be applied, 64 usage, 78 configuration.
#[allow(rustdoc::broken_intra_doc_links, reason = "the brackets are lists of YAML")]
#[derive(clap::Parser)]
#[command(name = "papo apply", version, verbatim_doc_comment)]
pub(crate) struct Apply {
    /// The file, in YAML. `-` is standard input
    file: PathBuf,
    /// Only print what would change
    #[arg(long)]
    check: bool,
    /// Take over channels and bots that somebody else has made
    #[arg(long)]
    adopt: bool,
    /// Make private channels public where the file says `private: false`, with their whole history
    #[arg(long)]
    make_public: bool,
    /// Erase messages sooner than before where the file says so
    #[arg(long)]
    shorten_retention: bool,
    /// The folder with the tokens of `secret`, each in the file SECRET/KEY
    #[arg(long, value_name = "DIR")]
    secrets: Option<PathBuf>,
    #[command(flatten)]
    servidores: Servidores,
}

impl Settings for Apply {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot| apply(&boot))
}

impl Chat for Operator {
    type Error = Failure;

    fn read(&mut self, query: Query) -> Result<QueryReply, Failure> {
        Self::read(self, query)?.map_err(|refusal| Failure::failed(refusal.english()))
    }
}

fn apply(boot: &Boot<Apply>) -> Result<(), Failure> {
    let settings = &boot.settings;
    let team = settings.read_team()?;
    let addresses = settings.servidores.clone().addresses();
    let connect = || Operator::at(&boot.context, &addresses);
    let mut operator = connect()?;
    if !operator.offers("declare")? {
        return Err(unfinished());
    }
    let Apply { adopt, make_public, shorten_retention, .. } = *settings;
    let consents = Consents { adopt, make_public, shorten_retention };
    let mut last = plan(&team, &mut operator, consents)?;
    if !last.mistakes.is_empty() {
        return Err(settings.refuse(&last.mistakes));
    }
    let has_changes = !last.steps.is_empty();
    if settings.check {
        last.steps.iter().for_each(show);
    }
    for _ in (0..MOST_PLANS).filter(|_| !settings.check) {
        if last.steps.is_empty() {
            break;
        }
        settings.carry_out(&last.steps, &mut operator, &connect)?;
        last = plan(&team, &mut operator, consents)?;
    }
    settings.conclude(&last, has_changes)
}

fn show(step: &Step) {
    if !step.remark.text.is_empty() {
        print_line(stdout(), &step.remark.text);
    }
}

impl Apply {
    fn read_team(&self) -> Result<Team, Failure> {
        let text = if self.file == Path::new("-") { read_text(io::stdin()) } else { read(&self.file) };
        let read_token = |source: &TokenSource| match (source, &self.secrets) {
            (TokenSource::File(path), _) => read(&self.file.with_file_name("").join(path)),
            (TokenSource::Secret(path), Some(folder)) => read(&folder.join(path)),
            (TokenSource::Secret(_), None) => {
                Err(io::Error::other("--secrets must name the folder of the Secrets"))
            }
        };
        Team::read(&text.map_err(Failure::failed)?, &read_token).map_err(|mistakes| self.refuse(&mistakes))
    }

    fn tell<'a>(&self, remarks: impl IntoIterator<Item = &'a Remark>) {
        for remark in remarks {
            print_line(stderr(), format_args!("{}:{remark}", self.file.display()));
        }
    }

    fn refuse(&self, mistakes: &[Remark]) -> Failure {
        self.tell(mistakes);
        Failure::failed("nothing has changed")
    }

    fn carry_out(
        &self,
        steps: &[Step],
        operator: &mut Operator,
        connect: &(dyn Fn() -> Result<Operator, Failure> + Sync),
    ) -> Result<(), Failure> {
        for together in steps.chunk_by(Step::commutes_with) {
            if together.len() < 4 * CONNECTIONS {
                together.iter().try_for_each(|step| self.write(step, operator))?;
                continue;
            }
            let share = |steps: &[Step]| {
                let mut own = connect()?;
                steps.iter().try_for_each(|step| self.write(step, &mut own)).map(|()| own.seen())
            };
            thread::scope(|scope| {
                let shares = together.chunks(together.len().div_ceil(CONNECTIONS));
                let threads: Vec<_> = shares.map(|steps| scope.spawn(move || share(steps))).collect();
                threads.into_iter().try_for_each(|thread| {
                    thread.join().expect("writing does not panic").map(|seen| operator.see(seen))
                })
            })?;
        }
        Ok(())
    }

    fn write(&self, step: &Step, operator: &mut Operator) -> Result<(), Failure> {
        let answer =
            operator.send_with_token(Body::Write(checked(step.operation.clone())?), step.token.clone());
        answer.and_then(|answer| done(answer, |_| None)).map(|_| show(step)).map_err(|failure| {
            let (file, Remark { line, text }) = (self.file.display(), &step.remark);
            let what = if text.is_empty() { "note what the file manages" } else { text };
            Failure::new(
                failure.exit(),
                format!("{file}:{line}: could not {what}, and stopped there: {failure}"),
            )
        })
    }

    fn conclude(&self, last: &Plan, has_changes: bool) -> Result<(), Failure> {
        self.tell(last.mistakes.iter().chain(&last.notes).chain(&last.obstacles));
        if !last.mistakes.is_empty() || !self.check && !last.steps.is_empty() {
            return Err(Failure::failed("somebody has changed the chat meanwhile. Run it again"));
        }
        if !last.obstacles.is_empty() {
            let rest = if self.check { "would be" } else { "is" };
            return Err(Failure::failed(format!(
                "the chat cannot match the whole file. The rest {rest} applied"
            )));
        }
        let summary = match (has_changes, self.check) {
            (false, _) => "The chat matches the file already.",
            (true, false) => "The chat matches the file now.",
            (true, true) => "Nothing has changed, because of --check.",
        };
        print_line(stderr(), summary);
        Ok(())
    }
}

fn read(path: &Path) -> io::Result<String> {
    let text = File::open(path).and_then(read_text);
    text.map_err(|error| io::Error::other(format!("{}: {error}", path.display())))
}
