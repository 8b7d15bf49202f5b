//! `papo import`: the command line of [`papo_import`].

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

use papo_bucket::S3Settings;
use papo_import::backup::RECORD_FILES;
use papo_import::{Job, MovingSettings, Opened, Scope, Source, cluster_version};
use papo_import_formats::Export;
use papo_service::{Boot, Failure, MessageReserve, Settings};

use crate::ask::{Brokers, Client, Clients};
use crate::wrong_input::import_or_advise;
use crate::{backup, brief_help, s3};

const COMMON_FLAGS: &[&str] =
    &["check", "channel", "no-files", "people", "slack-token-file", "ports", "data"];

const EXAMPLES: &str = "\
Examples:
  papo import --check slack.zip     report what an export would bring, and write nothing
  papo import slack.zip             import it; `papo invite --all` then lets people in
  papo import backups/              restore the newest backup in a folder of `papo backup`";

/// Imports an export of Slack or Mattermost, or restores a backup, into a running chat
///
/// An export of Slack or Mattermost is a zip, a tar or a folder, and is recognised by its content. Try --check first: the
/// report says what comes, what is changed and what is left out. A newer export adds only what is missing, and
/// nothing that was deleted here. Nothing is fetched without a token. `papo invite --all` then lets people in,
/// and with `--mail` it sends their invitations.
///
/// People get the account that has their e-mail address. If that is deactivated, or the match is in doubt, they get a new, deactivated
/// one. Guests stay guests, and somebody who was in no team becomes one, unless they administered Mattermost. A channel is merged with
/// one of its name if both are public, and neither has guests or is archived; otherwise it gets a name such as `staff-2`. Slack's
/// general channel, or the Town Square of a team that everybody was in, becomes a default channel. Slack's user groups become handles.
/// Passwords, preferences, Mattermost's groups and notices such as joins are left out. A file that cannot be fetched leaves its name in
/// the message. People of another organisation become deactivated guests. Links to Slack's imported messages and public channels lead to
/// their copies, but links to files, private channels and Mattermost's posts stay as they are.
///
/// A newer export also ends the memberships of private channels that have ended there. It deactivates people, or makes them guests,
/// only if they have not logged in here. To recognise what was deleted here, the chat keeps hashes of the old ids, against which
/// somebody with the disks could check a guessed Mattermost name. An export of another server with the same names of teams or users is
/// refused.
///
/// An export may list 200,000 people or conversations, and a message over 4 MiB is left out. `tar -c FOLDER | papo import -` sends a
/// folder into a container. The import needs about 1 kB of memory for each conversation.
///
/// With a token, the import connects only to port 443 of slack.com, slack-edge.com, slack-files.com and their subdomains, through
/// HTTPS_PROXY if that is set. The chat stores neither the token nor the links. In the chart, `push.enabled` and `push.egress.public`
/// must be on, and `push.egress.extra` must admit a proxy.
///
/// A backup is what `papo export` or `papo backup` wrote, also compressed with gzip. It is checked first: nothing is
/// written if it is damaged, or if somebody else has one of its accounts here. People log in with their passwords as
/// before. A name with messages or private data and no password needs `papo invite NAME`.
///
/// Where the chat and the backup disagree, the newer decision wins, by the clocks of the two chats. The records that are left out are
/// named. Messages that were deleted or have expired here stay erased. People who have lost access here do not get it back, except into a
/// channel by a newer invitation or handover. Public channels of the same name are merged, unless guests would then read, or an age limit
/// erase, the other's messages. An import never deletes a channel, and ignores upload quotas. It does not repair the file of a message that
/// is here already.
///
/// An imported change has its usual effects, so a deactivation also ends tokens that were made later. An account that was made with a
/// link that is revoked here does arrive, and is named. If the backup was made while somebody's messages were being deleted, delete them
/// again.
///
/// A backup has no sessions, devices, Home tabs, unsent uploads, waiting mails, or events for bots. Scheduled messages return to their
/// authors. In a new install, invitation links work, but personal invitations and the links in earlier mails do not. In rare cases, a
/// person gets another id in Slack's API.
///
/// Deleted channels come back, and are named. Members who were removed from them after the backup, revoked hooks, and
/// texts that were deleted or edited do not. With --channel, nothing else is restored. If a new channel has the name, it gets
/// the messages; if either is private, delete the new one first. A chat that was itself restored from a backup does not know what was
/// removed later, so check the members and messages there.
///
/// It also reads the files of the course project that Papo replaces: users.json, channels.json and messages.jsonl. They hold lists
/// of names or of objects, or maps by name; messages are {user, channel, message, ...} or {src, dst, message, ...}, also inside
/// `data`. Missing files are skipped. Times and Lamport clocks are kept if they are readable.
///
/// A name that is invalid here is replaced by a similar one, and so is the second of two names that are the same here
/// (`Ana` and `ana`). Each change is printed. A name that this chat already has is taken to be the same person. A
/// text that is too long for one message is split into several. After the import, users can log in under their names.
///
/// On Kubernetes: `kubectl exec -i papo-servidor-0 -- papo import - < chat.jsonl`
///
/// An import can be repeated: nothing is imported twice. The messages of each person and of each conversation keep
/// their order; with `--in-flight 1` all records do. Progress is shown on standard error.
///
/// Temporary files go to the first writable one of $TMPDIR, $PAPO_DATA and /var/tmp, and have no name. They hold
/// the texts, and a copy of an input that is piped, nested or gzipped. --check of a backup needs about as much memory as a servidor.
///
/// Exit codes: 0 everything is in the cluster, except what the report of an export names; 1 some records are not
/// (each is printed), 64 usage, 78 configuration.
#[derive(clap::Parser)]
#[command(name = "papo import", version, after_help = EXAMPLES, disable_help_flag = true)]
#[command(mut_args = |arg| brief_help::keep(arg, COMMON_FLAGS), args = brief_help::flags())]
pub(crate) struct ImportSettings {
    /// Directory of the files, or the file of a backup or an export. `-` is standard input. A folder of `papo backup` or s3://BUCKET/PREFIX is the newest backup there, and s3://BUCKET/PREFIX/NAME.jsonl that one
    #[arg(value_name = "DIR|FILE|-|s3://...")]
    dir: PathBuf,
    /// Only check that the backup is whole, or report on an export; this needs no running chat
    #[arg(long)]
    check: bool,
    #[command(flatten)]
    scope: Scope,
    #[command(flatten)]
    moving: MovingSettings,
    #[command(flatten)]
    brokers: Brokers,
    /// Number of records sent at a time
    #[arg(long, value_name = "N", default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=1024))]
    in_flight: u16,
    /// Timeout for each record, including retries
    #[arg(long, value_name = "TIME", default_value = "60s", value_parser = papo_service::duration)]
    timeout: Duration,
    #[command(flatten)]
    reserve: MessageReserve,
    #[command(flatten)]
    s3: S3Settings,
}

impl Settings for ImportSettings {}

pub(crate) fn run(arguments: Vec<OsString>) -> ExitCode {
    papo_service::run_tool_from(arguments, |boot: Boot<ImportSettings>| {
        import_or_advise(&boot.settings.dir, &boot.settings.s3, || import(&boot))
    })
}

fn open(path: &Path, settings: &ImportSettings) -> Result<Opened, Failure> {
    if let Some(address) = s3::address(path.as_os_str())? {
        return Ok(Opened::Other(backup::in_bucket(address, &settings.s3)?.into()));
    }
    let source = papo_import::open(path, &settings.moving, settings.reserve)?;
    if matches!(source, Opened::Other(Source::Directory(_)))
        && !RECORD_FILES.iter().any(|file| path.join(file).exists())
        && let Some(newest) = backup::in_folder(path)?
    {
        return Ok(Opened::Other(newest.into()));
    }
    Ok(source)
}

fn connect(boot: &Boot<ImportSettings>, timeout: Duration) -> Result<Clients, Failure> {
    let ImportSettings { brokers, in_flight, .. } = &boot.settings;
    // libzmq allows a context 1023 sockets, and monitors take some of them.
    let second = boot.context.sibling();
    let contexts = (0..*in_flight).map(|number| if number < 512 { &boot.context } else { &second });
    contexts.map(|context| Client::new(context, &brokers.addresses(), timeout)).collect()
}

fn move_in(boot: &Boot<ImportSettings>, export: Export) -> Result<(), Failure> {
    /// How long a check waits before it does without a chat.
    const PATIENCE: Duration = Duration::from_secs(5);
    let ImportSettings { check, scope, moving, timeout, .. } = &boot.settings;
    if !scope.channel.is_empty() || scope.partial {
        return Err(Failure::usage(
            "--channel and --partial are for backups, not for the export of another chat",
        ));
    }
    let job = Job::new(export, moving, boot.settings.brokers.local.ports().web(), *check, scope.no_files)?;
    let first_answer = if *check { PATIENCE.min(*timeout) } else { *timeout };
    match connect(boot, first_answer).and_then(|mut chat| cluster_version(&mut chat)) {
        Ok(_) => job.run(Ok(&mut connect(boot, *timeout)?)),
        Err(why) if *check => job.run(Err(why)),
        Err(why) => Err(why),
    }
}

fn import(boot: &Boot<ImportSettings>) -> Result<(), Failure> {
    let ImportSettings { ref dir, check, ref scope, ref moving, timeout, reserve, .. } = boot.settings;
    let source = match open(dir, &boot.settings)? {
        Opened::Export(export) => return move_in(boot, *export),
        Opened::Other(_) if moving.people.is_some() => {
            return Err(Failure::usage("--people is for an export of Slack or Mattermost, and this is none"));
        }
        Opened::Other(source) => source,
    };
    if check {
        return papo_import::check(&source, scope);
    }
    papo_import::import(&source, scope, reserve, || connect(boot, timeout))
}
