use std::path::PathBuf;

use papo_protocol::log::NameKind;
use papo_protocol::wire::names;
use papo_service::{LocalChat, Mistake, Settings};
use papo_transport::HostPort;

use crate::language::Language;
use crate::token;

/// Chat in channels and private messages, at a terminal or from a script
///
/// At a terminal, the client edits lines, completes them with Tab, and prints arriving messages above the line being
/// typed. Each message you send is marked: … pending, ✓ stored on the disks of a majority, ✗ not sent, ? unknown (it
/// may or may not be stored). When the connection is lost, the client says so, tries all brokers and proxies, and then
/// shows what you missed, once and in order. Lines that begin with a slash are commands, and `/help` lists them; all
/// other lines are sent to the current channel. Outside a channel, the basic commands need no slash.
///
/// Each message has a short name after its time, like ^c, for `/reply`, `/react`, `/edit` and others. Scripts name a message
/// by its index, like ^1234. Up, right after sending a message, edits it. Only at a terminal are you online, and is what
/// you are shown of the current channel marked as read.
///
/// `/upload` sends files, and `/download` saves those of a message, while the chat goes on; `/cancel` or Ctrl-C stops them. Files
/// are sent as they are: a photo keeps its location. The client's keys, password, token and state directory are never sent.
///
/// The terminal's bell rings for private messages, mentions and replies in your threads. `/notify` and `/pause` change that, for
/// all your devices. An invitation, or a link with one, can be pasted in place of a name or a password.
///
/// Without a terminal, the client reads the same commands, one per line, waits for the result of each, and prints plain
/// lines. It exits at the end of its input, with code 1 if a command failed. With --stay it keeps printing messages
/// instead.
///
/// With --post, all of its input is one message, whatever the lines begin with. The exit code is 0 only if the message is
/// confirmed. Incoming messages are left for the next run without --post.
///
/// Your login survives restarts: the state directory, readable by you only, keeps the session and how far you have
/// read. With a password (`/password`) you can log in from anywhere.
///
/// Bots, and people who use the company login, have no password: they log in with a token, made in the web app, with `/token` or
/// with `papo bot`. Paste it in place of a name or a password, and it is saved like a session; or give it in --token-file or
/// PAPO_TOKEN, and it is not. Other lines that contain a token are refused. Bots have [bot] before their names.
#[derive(Clone, Debug, clap::Parser)]
#[command(name = "cliente", version, after_long_help = AFTER)]
pub(crate) struct ClienteSettings {
    /// Brokers, as host:port, separated by commas. All addresses of each name are used, one at a time [default: 127.0.0.1:5557]
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',')]
    pub(crate) broker: Vec<HostPort>,
    /// Proxies, as host:port, separated by commas. The client listens to all addresses of each name [default: 127.0.0.1:5556]
    #[arg(long, value_name = "HOST:PORT", value_delimiter = ',')]
    pub(crate) proxy: Vec<HostPort>,
    /// Log in as this user. By default, the user of an interrupted run is logged in again
    #[arg(long, value_name = "NAME")]
    pub(crate) user: Option<String>,
    /// File that contains the password, for use in scripts. A new user gets this password
    #[arg(long, value_name = "FILE")]
    pub(crate) password_file: Option<PathBuf>,
    /// File that contains a token to log in with, in place of --user and a password [default: the token in $PAPO_TOKEN, unless
    /// there is a --password-file]
    #[arg(long, value_name = "FILE")]
    pub(crate) token_file: Option<PathBuf>,
    /// Channel to enter after the login. A missing one is created, except with --post, with a token, or for a script that has a password
    #[arg(long, value_name = "NAME")]
    pub(crate) channel: Option<String>,
    /// Send all of standard input as one message, to --channel or --to, and exit
    #[arg(long)]
    pub(crate) post: bool,
    /// With --post: the person who gets the message, in private
    #[arg(long, value_name = "NAME")]
    pub(crate) to: Option<String>,
    /// Directory for sessions and the input history [default: $XDG_STATE_HOME/papo, or ~/.local/state/papo]
    #[arg(long, value_name = "DIR")]
    pub(crate) state: Option<PathBuf>,
    /// Never exit: `/quit`, Ctrl-C and Ctrl-D return to the login prompt, and the client keeps running after the end of its input
    #[arg(long)]
    pub(crate) stay: bool,
    /// Its container keeps no log, so the client need not warn of one, and may show new tokens
    #[arg(long)]
    pub(crate) unlogged: bool,
    /// Language of its texts [default: Portuguese, but English if $LANG names another language]
    #[arg(long, value_enum, value_name = "LANGUAGE")]
    pub(crate) language: Option<Language>,
    /// Print one JSON object per line instead of text (see below), even at a terminal
    #[arg(long)]
    pub(crate) json: bool,
    #[command(flatten)]
    pub(crate) local: LocalChat,
}

const AFTER: &str = "\
Examples:
  cliente                                     talk to `papo local` on this machine
  cliente --user ana --channel geral          log in and enter a channel at once
  cliente --broker broker:5557 --proxy proxy:5556 --stay
                                              run in a pod, for `kubectl attach -it`
  printf 'publish geral bom dia\\n' | cliente --user ana
  echo '/upload report.pdf the numbers' | cliente --user ana --channel geral
  echo 'deployed' | cliente --token-file token --channel geral
  df -h | cliente --token-file token --channel geral --post
  cliente --user ana --to bia --post <notes.txt
  cliente --user ana --channel geral --json --stay </dev/null | jq -r '.text // empty'

JSON events (--json): each has `event`, and these keys:
  connected, lost     (none): the chat answers; it has stopped answering
  unavailable         reason, description: the chat is reachable, but cannot serve
  login, logout       user
  joined, left        channel: its messages are shown from now on; no longer
  entered             channel: it is now the current channel
  message             index, channel or to, from, text (null if it was erased),
                      timestamp, clock, missed (it is shown late), own, link, and
                      if present request_id, reply_to, mentions, mentions_all, bot
                      (true if a program wrote it), color (#rrggbb), files (each with
                      id, name, size, url, and if known type, width, height). With
                      files, text ends with their names and links, and caption is
                      the text alone; so too in pending and answer
  happened            another operation in a channel or in private: like message,
                      with service and its fields instead of text
  restored            index: a backup was put back; what was shown after index may be gone
  caught_up           index, missed: all up to index was shown, missed of it late
  pending             request_id, service, channel or to, text: sent, not answered
  answer              request_id, service, index, outcome (stored, refused, unknown
                      or failed); reason and description unless stored; channel
                      or to, and text, if it was a message; title of a renamed channel;
                      invitation of a new link; token (the secret) and id of a new
                      token or webhook; uncalled, if an @word mentioned nobody:
                      each with text, and user (not in the conversation) or ambiguous
  users, channels     users; channels: lists of names
  about               channel, subject, owner, private, users (its members), and if
                      present title, archived, group, default, retention_days
  history             channel or with, messages (as above), more (older ones exist)
  messages            a page of /messages, /thread, /open or /pins: channel or with,
                      older, newer, events, may, root of a thread, and messages as
                      they are now: index, user, message, timestamp, link, reactions,
                      replies, and if present edited, reply_to, mentions, mentions_all,
                      pinned, bot, color, files
  search              more, messages (newest first; as in `messages`, each with channel
                      or with, and highlights), and if present unknown, indexing
  directory           channels: each with channel, title, subject, private, archived,
                      group, joined, members (a count), and if present users, default
  unread              conversations: each with channel or with, unread, mentions,
                      upto, last, threads
  read                channel or with, thread, upto: the account has read up to there
  typing              user, channel (none if it is to you), thread
                      (`read` and `typing` with a request_id only confirm a command)
  presence            online: a list of names
  people              people: each with user, and if present display_name, admin,
                      by_operator, removed, bot, owner (of a bot), sso, sso_only,
                      avatar (a file's id); next, if another such event follows
  invitations         invitations: each with id, invitation, by, created, used, and
                      if limited expires, uses
  tokens              of /tokens or /hooks: tokens, each with id, name, user, created,
                      and if present bot, channel; bots (names), may_create_bot
  preferences         conversations: each with channel or with, level; paused, and if
                      present paused_until
  retention_policy    days (of the chat; 0 is off), may_set, channels: each with
                      channel, days
  member_joined       channel, user, at (the index of the join)
  member_left         channel, user
  person              user: their display name, role, access or tokens have changed
  preferences_changed (none): /notify or /pause was used on some device
  expired             channel or with, before: older messages are being erased
                      (these five, `read` and `typing` may be lost or repeated)
  uploading,          transfer (its number), name, bytes (so far), size: a few times
  downloading         a second; an upload is followed by the answer to its message
  saved               transfer, file (as in files), path: /download has saved one
  cancelled           transfer
  link                index, link
  emoji               emoji: each with emoji, name, shortcodes
  invitation          user (null if it is for anybody), invitation
  session_rejected    reason, description: the session is no longer valid
  warning             text: something that the user should know; nothing has failed
  error               text: a line that could not be executed; if a transfer failed,
                      also transfer and reason (the chat's, or io, not_a_file,
                      changed, protected)

Colours are used only on a terminal, and only if NO_COLOR is not set.";

impl Settings for ClienteSettings {
    fn mistakes(&self) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        if self.user.as_deref().is_some_and(token::is_in) {
            mistakes
                .push(Mistake::new("user", "that is a token, not a name: use --token-file or PAPO_TOKEN"));
        } else if let Some(Err(error)) = self.user.as_deref().map(|name| names::parse(NameKind::User, name)) {
            mistakes.push(Mistake::new("user", error.to_string()));
        }
        for (key, kind, name) in
            [("channel", NameKind::Channel, &self.channel), ("to", NameKind::User, &self.to)]
        {
            if name.as_deref().is_some_and(token::is_in) {
                mistakes.push(Mistake::new(key, "that is a token, not a name"));
            } else if let Some(Err(error)) = name.as_deref().map(|name| names::parse(kind, name)) {
                mistakes.push(Mistake::new(key, error.to_string()));
            }
        }
        if self.post && self.channel.is_some() == self.to.is_some() {
            mistakes.push(Mistake::new("post", "needs either --channel or --to"));
        }
        if self.post && self.stay {
            mistakes.push(Mistake::new("post", "exits after its message, so it does not go with --stay"));
        }
        if self.to.is_some() && !self.post {
            mistakes.push(Mistake::new("to", "needs --post"));
        }
        mistakes
    }
}
