//! Imports the export of another chat.
//!
//! Every run reads what is [here](crate::here), and adds what is missing: [people], then [conversations], then [messages]. The log itself
//! is the memory, since each record has a request id made of its id in the other chat, and outlasts its own deletion. A check
//! takes the same steps with a [writer] that sends nothing.

mod acquaintances;
mod conversations;
mod files;
mod input;
mod links;
mod messages;
mod people;
mod profiles;
mod report;
mod slack;
mod teams;
mod user_groups;
mod writer;

use std::io::stdout;
use std::net::SocketAddr;
use std::path::PathBuf;

use bytesize::ByteSize;
use papo_import_formats::links::Directory;
use papo_import_formats::table::{self, Table};
use papo_import_formats::{Contents, DEFAULT_MAX_BYTES, Export, MessageId, Person, Role};
use papo_protocol::log::Index;
use papo_protocol::{CLUSTER_VERSION, Operation};
use papo_service::stage::note;
use papo_service::{Failure, print_line};

use crate::chat::{Chat, cluster_version};
use crate::here::{Here, Purpose};
use crate::id::Id;
use links::Page;
use report::Report;
use slack::{Slack, SlackSettings};
use writer::Writer;

pub use input::{Opened, open};

/// How often a run begins again by itself.
const ATTEMPTS: usize = 20;

// What only the export of another chat needs.
#[derive(clap::Args)]
#[allow(missing_docs, reason = "clap would show a description as that of the command")]
pub struct MovingSettings {
    /// Table (CSV) of people who have an account here: their name, id or address in the export, then the account
    ///
    /// In a wider table, put `Slack` or `Mattermost` in one heading, and `Papo` in another. The account gets that person's private
    /// conversations, so it needs a password or single sign-on. Give the table with the first import, because messages never move to
    /// another account. The chat remembers it.
    #[arg(long, value_name = "FILE")]
    pub people: Option<PathBuf>,
    /// Keep the public channels of this team of Mattermost, or workspace of Slack's Enterprise Grid, public, although not everybody was in it. Can be repeated. After the first import, use `papo make-public`
    #[arg(long, value_name = "NAME")]
    public_team: Vec<String>,
    /// The address at which people open the web app, for the links between imported messages [default: that of `papo local`]
    #[arg(long, value_name = "URL")]
    page_url: Option<String>,
    /// Refuse an export that is larger than this when it is unpacked
    #[arg(long, value_name = "SIZE", default_value_t = ByteSize(DEFAULT_MAX_BYTES))]
    max_size: ByteSize,
    #[command(flatten)]
    slack: SlackSettings,
}

/// What the operator has asked for.
pub struct Job {
    export: Export,
    table: Option<Table>,
    slack: Option<Slack>,
    page: Page,
    is_check: bool,
    no_files: bool,
}

/// One pass through the export.
struct Run<'a> {
    job: &'a Job,
    directory: Directory<'a>,
    here: Here,
    writer: Writer<'a>,
    report: Report,
    cluster_version: u32,
}

impl Job {
    /// Reads the table of people and the token that the settings name. Links lead to `local_page` unless they name another.
    pub fn new(
        export: Export,
        settings: &MovingSettings,
        local_page: SocketAddr,
        is_check: bool,
        no_files: bool,
    ) -> Result<Self, Failure> {
        let read = |path: &PathBuf| {
            let failed = |why: String| Failure::failed(format!("{}: {why}", path.display()));
            let bytes = input::read_table(path).map_err(|error| failed(error.to_string()))?;
            table::read(&bytes, &export.contents.people).map_err(|error| failed(error.to_string()))
        };
        let table = settings.people.as_ref().map(read).transpose()?;
        let page_url = settings.page_url.clone().filter(|url| !url.is_empty());
        let page = Page::parse(&page_url.unwrap_or_else(|| format!("http://{local_page}")))?;
        Ok(Self { export, table, page, slack: Slack::new(&settings.slack)?, is_check, no_files })
    }

    /// Imports or checks, and prints the report. Only a check can do without a chat.
    pub fn run(mut self, mut chat: Result<&mut dyn Chat, Failure>) -> Result<(), Failure> {
        let mut began: Option<Index> = None;
        let mut attempts = 0..ATTEMPTS;
        loop {
            let (here, unreached) = match &mut chat {
                Ok(chat) => (Here::read(*chat, Purpose::OtherChat)?, None),
                Err(why) => (Here::default(), Some(why.to_string())),
            };
            let cluster_version = chat.as_mut().map_or(Ok(CLUSTER_VERSION), |chat| cluster_version(*chat))?;
            self.recognize_team(&here)?;
            self.recall_public_teams(&here);
            let mut report = Report::new(&self, *began.get_or_insert(here.last));
            report.unreached = unreached;
            let target: Option<&mut dyn Chat> = match &mut chat {
                Ok(chat) if !self.is_check => Some(*chat),
                _ => None,
            };
            let writer = Writer::new(target, here.last);
            let directory = Directory::new(&self.export.contents);
            let mut run = Run { job: &self, directory, here, writer, report, cluster_version };
            match run.pass() {
                Err(_) if run.writer.is_outdated() && attempts.next().is_some() => {
                    note("Accounts or channels have just changed, so the chat is read again.");
                }
                result => return result.map(|()| print_line(stdout(), run.report)),
            }
        }
    }

    /// Not every export says which team it is from: an old one of Slack may not, and none of Mattermost does.
    fn recognize_team(&mut self, here: &Here) -> Result<(), Failure> {
        let team = std::mem::take(&mut self.export.contents.team);
        let Contents { people, conversations, .. } = &self.export.contents;
        let known: Vec<_> =
            people.iter().filter(|it| here.moved.marks.contains_key(&self.id("person", &it.key))).collect();
        let has_conversation =
            conversations.iter().any(|it| here.moved.marks.contains_key(&self.id("conversation", &it.key)));
        let is_same = |person: &&Person| {
            let link = here.moved.links.get(&self.id("person", &person.key)).filter(|link| link.is_made);
            link.is_none_or(|link| !here.users[&link.name.key].has_other_address(person))
        };
        // Every team has the same built-in bots.
        let (bots, humans): (Vec<_>, Vec<_>) = known.into_iter().partition(|it| it.role == Role::Bot);
        let has_only_bots = !bots.is_empty() && people.iter().all(|it| it.role == Role::Bot);
        if has_only_bots || humans.iter().any(is_same) {
            return Ok(());
        }
        if team.is_empty() && !people.is_empty() && (has_conversation || !humans.is_empty()) {
            return Err(Failure::failed(
                "this export has channels or user names of an earlier one, but none of its people with the same address, \
                 so it seems to be from another server. Nothing was imported, because private data would go to the \
                 wrong people. Rename those teams and users there, or import into another chat",
            ));
        }
        self.export.contents.team = team;
        Ok(())
    }

    /// The id of something in the export. Chats remember these ids, so the way in which they are made must never change.
    fn id(&self, kind: &str, key: impl serde::Serialize) -> Id {
        let contents = &self.export.contents;
        Id::of(&(contents.format.to_string(), &contents.team, kind, key))
    }

    fn message_id(&self, conversation: &str, message: &MessageId) -> Id {
        self.id("message", (conversation, message.time.as_micros(), &message.key))
    }
}

impl Run<'_> {
    fn pass(&mut self) -> Result<(), Failure> {
        let people = self.import_people()?;
        self.import_profiles(&people)?;
        self.remember_public_teams()?;
        let places = self.import_conversations(&people)?;
        self.tell_of_teams(&places);
        self.import_emoji()?;
        self.import_pictures(&people)?;
        self.import_messages(&people, &places)?;
        self.tell_of_empty(&places);
        self.archive_channels(&places)?;
        self.import_user_groups(&people)?;
        self.report.require_all()
    }

    /// Whether the chat has this operation yet. If not, the report says `what` is left out.
    fn is_offered(&mut self, operation: &str, what: &str) -> bool {
        let is_offered =
            Operation::introduced_in(operation).is_some_and(|since| since <= self.cluster_version);
        if !is_offered {
            self.report.notes.left_out.add(what, "an import after `papo upgrade` brings them");
        }
        is_offered
    }
}
