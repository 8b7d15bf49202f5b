//! Parses input lines.
//!
//! The tables in [`SECTIONS`] describe each command once. Commands may always begin with `/`. Outside a channel, those of
//! [`table`] also work without it. In a channel, lines without `/` are messages, except for a few commands whose names no
//! sentence begins with.

mod conversations;
mod files;
mod habits;
mod help;
mod history;
mod label;
mod messages;
mod notifications;
mod period;
mod programs;
mod retention;
mod table;
mod team;
mod words;

use papo_client::ConversationName;
use papo_protocol::wire::limits::NAME_BYTES;
use papo_protocol::wire::names;

pub(crate) use self::files::SAME_PICTURE;
pub(crate) use self::help::help;
pub(crate) use self::history::{HistoryArguments, MOST_HISTORY, OLDER, ReadHistory};
pub(crate) use self::label::{Label, MessageArgument};
pub(crate) use self::messages::{EDIT, MessageAction};
pub(crate) use self::notifications::{LEVELS, NOT_CHANGED};
pub(crate) use self::programs::NO_TOKEN;
pub(crate) use self::table::{Action, LOGIN, NOT_SENT, TALK};
pub(crate) use self::team::NEVER;
use self::words::{begins_with_slash, is_mark};
pub(crate) use self::words::{is_blank, quoted, split_word, without_colours};
use crate::known::KnownNames;
use crate::language::{Both, Language, say};
use crate::token;

/// Commands that also work in a channel without `/`, since hardly any sentence begins with these words. Otherwise a
/// forgotten `/` would publish a private message.
const UNSAID: [&str; 4] = ["msg", "publicar", "publish", "sair-do-canal"];

/// Later words for basic commands. They always need a `/`, because scripts may use them as names or texts.
const LATER_WORDS: [&str; 2] = ["desativar", "deactivate"];

/// All commands, under their headings in the help.
const SECTIONS: [(Both, &[Command]); 7] = [
    (
        Both("Comandos (o que faltar é perguntado):", "Commands (missing arguments are asked for):"),
        table::COMMANDS,
    ),
    (
        Both(
            "Mensagens (sempre com a /; ^ID fica depois da hora, como ^c, e sem ele vale a última do canal):",
            "Messages (always with the /; ^ID follows the time, like ^c, and without it the channel's last is meant):",
        ),
        messages::COMMANDS,
    ),
    (
        Both(
            "Arquivos (sempre com a /; arraste um para a linha, ou complete com Tab):",
            "Files (always with the /; drag one into the line, or complete it with Tab):",
        ),
        files::COMMANDS,
    ),
    (Both("Conversas (sempre com a /):", "Conversations (always with the /):"), conversations::COMMANDS),
    (Both("Pessoas (sempre com a /):", "People (always with the /):"), team::COMMANDS),
    (
        Both(
            "Avisos (sempre com a /; valem para a campainha do terminal e para todos os aparelhos):",
            "Notifications (always with the /; for the terminal's bell and for all your devices):",
        ),
        notifications::COMMANDS,
    ),
    (Both("Programas (sempre com a /):", "Programs (always with the /):"), programs::COMMANDS),
];

/// The description of a command.
#[derive(Debug)]
pub(crate) struct Command {
    /// Its names: the Portuguese one, the English one if it differs, and others. All of them always work.
    words: &'static [&'static str],
    /// Its arguments, as shown in the help.
    usage: Both,
    /// What it does, as shown in the help.
    help: Both,
    /// Its arguments, each with the question that asks for it. Arguments without a question are optional.
    pub(crate) fields: &'static [(Both, Takes)],
    /// Returns the action for these arguments (empty if missing), or an error message.
    run: fn(&Here<'_>, &str, &str) -> Result<Action, String>,
}

/// The type of an argument. It determines how the argument is parsed and completed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Takes {
    User,
    Channel,
    /// A name that does not exist yet.
    NewChannel,
    /// A name that is neither completed nor respelled.
    Name,
    /// Several users.
    Users,
    /// A [`MessageArgument`]. Before other arguments, it may be left out unless it has a question.
    Message,
    Emoji,
    Text,
    /// A conversation, which may be left out, paths, and a text.
    Files,
    /// A file or a folder.
    Path,
    /// A channel or a user.
    Conversation,
    /// The arguments of `historico`.
    History,
    /// A conversation, which may be left out, and one of [`LEVELS`].
    Level,
    /// The uses and the lifetime of an invitation link.
    Limits,
    /// The number of an invitation link.
    Invitation,
    Bot,
    /// The number of a token or a webhook.
    Token,
    Command,
}

/// A command without arguments has no usage, and an optional argument has no question.
const NONE: Both = Both("", "");

/// The context of a command.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Here<'a> {
    /// The user who is logged in.
    pub(crate) user: Option<&'a str>,
    /// The current channel.
    pub(crate) channel: Option<&'a str>,
    /// Its present name, if it was renamed.
    pub(crate) title: Option<&'a str>,
}

/// The conversation that a command refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConversationArgument {
    /// The current channel or, when older messages are requested, the conversation read last.
    Here,
    /// A channel or user with this name.
    Named(String),
    Exactly(ConversationName),
}

/// A parsed line.
#[derive(Debug)]
pub(crate) enum Line {
    /// An empty line.
    Empty,
    Command(Form),
    /// A command with missing arguments, which the user is asked for one after the other.
    Ask(Form),
    /// An error message.
    Mistake(String),
}

/// A command and the arguments given so far.
#[derive(Clone, Debug)]
pub(crate) struct Form {
    command: &'static Command,
    given: Vec<String>,
    /// All arguments together, if the first one is an unquoted name. It may have more words than one.
    unquoted: Option<String>,
}

/// Parses a line. `open` says whether there is a current channel. Lines that are not commands are passed to `otherwise`.
pub(crate) fn parse(line: &str, open: bool, otherwise: &'static Command) -> Line {
    let indented = line.trim_start_matches('\n').trim_end_matches(is_blank);
    let line = indented.trim_start_matches(|c| is_blank(c) || is_mark(c));
    let (word, rest) = split_word(line);
    if line.is_empty() {
        return Line::Empty;
    }
    match command(word, open) {
        Some(command) => command.read(rest),
        None if begins_with_slash(word) && !(open && is_code(word)) => Line::Mistake(no_command(word)),
        None if open && is_quoted_command(line) => Line::Mistake(say!(
            "Isso parece um comando, e não foi dito a ninguém. Comandos começam com a /. Para dizer isso mesmo: /dizer {word}",
            "This looks like a command, and was not sent to anybody. Commands begin with a /. To say exactly that: /say {word}"
        )),
        // The first line of pasted code stays in line with the others.
        None if open && line.contains('\n') => otherwise.read(indented),
        None => otherwise.read(line),
    }
}

fn no_command(word: &str) -> String {
    let advice = match habits::meant(word).map(help::usage) {
        Some(usage) => say!("Aqui é assim: {usage}", "Here it is: {usage}"),
        None => say!("Veja: /ajuda", "See: /help"),
    };
    say!(
        "Não há comando {word}. {advice}. Para dizer isso mesmo: /dizer {word}",
        "There is no command {word}. {advice}. To say exactly that: /say {word}"
    )
}

/// Whether the word is a path or the beginning of a comment in a program, rather than a mistyped command.
fn is_code(word: &str) -> bool {
    word.chars().skip(1).any(|c| matches!(c, '/' | '*'))
}

/// Splits pasted text: it is either one text of several lines, or one command or text per line.
pub(crate) fn pasted(text: &str, open: bool) -> Vec<&str> {
    let (word, _) = split_word(text.trim_start_matches(is_blank));
    let last_field = command(word, open).map(|command| command.fields.last());
    let is_text = last_field.map_or(open, |field| field.is_some_and(|(_, takes)| takes.has_text()));
    // Other commands may be part of a text: `/users` and `/delete` are also paths of many programs.
    let is_meant_for_others = |line: &str| {
        let line = line.trim_start_matches(|c| is_blank(c) || is_mark(c));
        let (word, rest) = split_word(line);
        let sends = |command: &Command| command.fields.last().is_some_and(|(_, takes)| takes.has_text());
        // Lines of a program may begin with a variable called `msg`.
        let is_typed = begins_with_slash(word) || rest.starts_with(|c: char| c.is_alphanumeric() || c == '@');
        is_typed && command(word, true).is_some_and(sends) || habits::is_private(line)
    };
    if is_text && !text.lines().skip(1).any(is_meant_for_others) {
        vec![text]
    } else {
        text.lines().collect()
    }
}

/// Whether the line is a command that was copied with a prompt, quotation marks, a bullet or the like.
fn is_quoted_command(line: &str) -> bool {
    let (first, rest) = split_word(line);
    let bare = if first.ends_with('>') { rest } else { line };
    let bare = bare.trim_start_matches(|c: char| !c.is_alphanumeric());
    let before = &line[..line.len() - bare.len()];
    let slash = if words::plain(before).ends_with('/') { "/" } else { "" };
    let copied = format!("{slash}{bare}");
    let is_basic = command(split_word(&copied).0, true).is_some_and(Command::is_basic);
    !before.is_empty() && (is_basic || habits::is_private(&copied))
}

/// The name for a new channel. People type the `#` that is shown before every channel.
pub(crate) fn new_channel(typed: &str) -> &str {
    Some(typed.trim_start_matches('#').trim_start()).filter(|bare| !bare.is_empty()).unwrap_or(typed)
}

/// Whether the line is a message so far, but may become a command that needs no `/`.
pub(crate) fn may_become_a_command(line: &str) -> bool {
    UNSAID.iter().any(|word| word.starts_with(&words::plain(line.trim_start_matches(is_blank))))
}

pub(crate) fn all() -> impl Iterator<Item = &'static Command> {
    SECTIONS.into_iter().flat_map(|(_, commands)| commands)
}

/// Finds the command with this name. In a channel most commands need a `/`.
pub(crate) fn command(word: &str, talking: bool) -> Option<&'static Command> {
    let key = words::plain(word);
    let name = key.strip_prefix('/').unwrap_or(&key);
    let found = all().find(|command| command.words.iter().any(|word| names::key(word) == name));
    let may_lack_slash = !talking && !LATER_WORDS.contains(&name);
    found.filter(|command| {
        may_lack_slash && command.is_basic() || begins_with_slash(word) || UNSAID.contains(&name)
    })
}

impl Here<'_> {
    /// The named channel, or the current one if the name is empty.
    fn channel_or<'a>(&'a self, named: &'a str) -> Result<&'a str, String> {
        if named.is_empty() { self.channel() } else { Ok(named) }
    }

    /// Whether this was typed to confirm the current channel.
    fn is_channel(&self, typed: &str) -> bool {
        let is_typed = |name: &str| [name, &format!("#{name}")].map(names::key).contains(&names::key(typed));
        self.channel.is_some_and(is_typed) || self.title.is_some_and(is_typed)
    }

    /// The current channel, or an error message if there is none.
    pub(crate) fn channel(&self) -> Result<&str, String> {
        self.channel.ok_or_else(|| match self.user {
            None => LOG_IN_FIRST.said().to_owned(),
            Some(_) => say!(
                "Você não está em nenhum canal. Entre em um: /entrar CANAL (veja: /canais)",
                "You are not in a channel. Join one: /join CHANNEL (see: /channels)"
            ),
        })
    }
}

pub(crate) const LOG_IN_FIRST: Both = Both("Entre primeiro: /login USUÁRIO", "Log in first: /login USER");

impl Command {
    /// Its name in the chosen language. Completion offers it.
    pub(crate) fn name(&self) -> &'static str {
        let english = self.words.get(1).filter(|_| Language::chosen() == Language::En);
        english.unwrap_or(&self.words[0])
    }

    /// Whether it works without `/` outside a channel. The words of other commands may be names or texts in scripts.
    pub(crate) fn is_basic(&self) -> bool {
        table::COMMANDS.iter().any(|command| command.words == self.words)
    }

    /// Whether its name needs a `/` even outside a channel.
    pub(crate) fn needs_slash(&self) -> bool {
        !self.is_basic() || LATER_WORDS.contains(&self.name())
    }

    fn read(&'static self, mut rest: &str) -> Line {
        let is_quoted = rest.trim_start_matches(['@', '#']).starts_with(['"', '\'']);
        let unquoted = (self.fields.len() > 1 && !is_quoted).then(|| rest.to_owned());
        let mut given = Vec::new();
        if let [(question, Takes::Message), _] = self.fields
            && let (word, _) = split_word(rest)
            && MessageArgument::parse(word).is_none()
        {
            // A mistyped name must not become part of the text of another message.
            if *question != NONE && !word.is_empty()
                || word.starts_with('^') && word.contains(char::is_alphanumeric)
            {
                return Line::Mistake(messages::no_message(word));
            }
            given.extend((*question == NONE).then(String::new));
        }
        while let Some((_, takes)) = self.fields.get(given.len()).filter(|_| !rest.is_empty()) {
            let is_last = given.len() + 1 == self.fields.len();
            let (field, after) = if is_last { (takes.read(rest), "") } else { words::split_name(rest) };
            given.push(field);
            rest = after;
        }
        if !rest.is_empty() {
            let name = self.name();
            return Line::Mistake(say!(
                "O comando {name} não leva mais nada.",
                "The command {name} takes no more arguments."
            ));
        }
        Form { command: self, given, unquoted }.check()
    }
}

impl Takes {
    /// Whether it ends with a text, which may have several lines.
    const fn has_text(self) -> bool {
        matches!(self, Self::Text | Self::Files)
    }

    fn read(self, text: &str) -> String {
        match self {
            Self::User | Self::Channel | Self::NewChannel | Self::Name => words::unquote(text),
            _ => text.to_owned(),
        }
    }
}

impl Form {
    fn missing(&self) -> Option<(Both, Takes)> {
        self.command.fields.get(self.given.len()).copied().filter(|(question, _)| *question != NONE)
    }

    /// The question for the next missing argument.
    pub(crate) fn question(&self) -> &'static str {
        self.missing().map_or("", |(question, _)| question.said())
    }

    /// Adds the answer as the next argument. An empty answer or another command cancels this one.
    pub(crate) fn fill(mut self, answer: &str) -> Line {
        let answer = answer.trim_matches(is_blank);
        let Some((_, takes)) = self.missing().filter(|_| !answer.is_empty()) else { return Line::Empty };
        let is_path =
            matches!(takes, Takes::Files | Takes::Path) && command(split_word(answer).0, true).is_none();
        if begins_with_slash(answer) && !is_path {
            return parse(answer, true, &TALK);
        }
        self.given.push(takes.read(answer));
        self.check()
    }

    fn check(self) -> Line {
        if self.missing().is_some() { Line::Ask(self) } else { Line::Command(self) }
    }

    /// A hint for users who sent a message that is just the name of a command.
    pub(crate) fn hint(&self) -> Option<String> {
        let word = self.given.first().filter(|_| self.command.words == TALK.words)?;
        let meant = command(word, false)?.name();
        Some(say!(
            "(isso vai como conversa; o comando é /{meant})",
            "(this is sent as a message; the command is /{meant})"
        ))
    }

    /// Returns the action of the command, or an error message.
    pub(crate) fn run(&self, here: &Here<'_>, known: &KnownNames) -> Result<Action, String> {
        self.refuse_token()?;
        self.refuse_display_name(known)?;
        let given = self.with_long_name(known).unwrap_or_else(|| self.given.clone());
        let mut fields = given.iter().zip(self.command.fields).map(|(given, (_, takes))| match takes {
            Takes::User | Takes::Bot => known.users.meant(given, '@'),
            Takes::Channel => known.channels.meant(given, '#'),
            Takes::NewChannel => known.channels.spelled(given, '#').unwrap_or(new_channel(given)).to_owned(),
            _ => given.clone(),
        });
        let mut field = || fields.next().unwrap_or_default();
        (self.command.run)(here, &field(), &field())
    }

    /// A token in a message, a subject or a name would let every reader use it.
    fn refuse_token(&self) -> Result<(), String> {
        let takes_one =
            self.command.words == LOGIN.words || matches!(self.command.fields, [(_, Takes::Token)]);
        if takes_one || !self.given.iter().any(|given| token::is_in(given)) {
            return Ok(());
        }
        Err(say!(
            "Isso contém um token, que é secreto; nada foi enviado. Para entrar com ele: /login TOKEN. Para cancelar: /revogar-token TOKEN",
            "This contains a token, which is secret; nothing was sent. To log in with it: /login TOKEN. To end it: /revoke-token TOKEN"
        ))
    }

    /// `msg Tom Baker oi` must not reach an account `Tom`, nor whoever has chosen that display name.
    fn refuse_display_name(&self, known: &KnownNames) -> Result<(), String> {
        let ([(_, Takes::User), _], Some(text)) = (self.command.fields, &self.unquoted) else {
            return Ok(());
        };
        let text = text.strip_prefix('@').unwrap_or(text);
        let mut begins = name_ends(text).chain([text.len()]).rev().map(|end| &text[..end]);
        let is_name =
            |name: &&str| known.users.find(name).is_some() || !known.display_names.owners(name).is_empty();
        let Some(name) = begins.find(is_name).filter(|name| known.users.find(name).is_none()) else {
            return Ok(());
        };
        let owners: Vec<_> = known.display_names.owners(name).into_iter().map(quoted).collect();
        let owners = owners.join(", ");
        Err(say!(
            "{name} é o apelido de {owners}; nada foi enviado. Use o nome de uma conta; entre aspas, ele vale como está.",
            "{name} is the display name of {owners}; nothing was sent. Use an account's name; in quotes, it is taken as it is."
        ))
    }

    /// The arguments, if they begin with a known name of several words: `msg Ana Maria oi` is not for Ana.
    fn with_long_name(&self, known: &KnownNames) -> Option<Vec<String>> {
        let text = self.unquoted.as_ref()?;
        let (names, sign) = match self.command.fields.first()?.1 {
            Takes::User => (&known.users, '@'),
            Takes::Channel => (&known.channels, '#'),
            _ => return None,
        };
        name_ends(text).rev().find_map(|end| {
            let name = names.spelled(&text[..end], sign).filter(|name| name.contains(' '))?;
            Some(vec![name.to_owned(), text[end..].trim_start_matches(is_blank).to_owned()])
        })
    }
}

/// Where a name at the beginning of the text may end, if something follows it.
fn name_ends(text: &str) -> impl DoubleEndedIterator<Item = usize> {
    text.char_indices().filter(|(at, c)| *at <= NAME_BYTES && is_blank(*c)).map(|(at, _)| at)
}

#[cfg(test)]
mod tests;
