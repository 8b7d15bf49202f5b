//! Tab completion.

use papo_protocol::name_search::{NameQuery, fold};

use crate::command::{self, Command, LEVELS, NEVER, OLDER, Takes, command, is_blank, quoted, split_word};
use crate::known::KnownNames;
use crate::language::Both;
use crate::{emoji, paths};

/// The words after an `@` that call all members of a channel, and those who are online.
const CROWDS: [Both; 2] = [Both("todos", "all"), Both("aqui", "here")];

/// Returns where the word to complete begins, and its candidates. `open` says whether a channel is open, in which
/// commands need their slash.
pub(crate) fn complete(line: &str, known: &KnownNames, open: bool) -> (usize, Vec<String>) {
    let (word, begun) = split_word(line);
    let fields = command(word, open).map(|command| command.fields);
    let last = line.rsplit(is_blank).next().unwrap_or(line);
    let in_last = |fits| (line.len() - last.len(), fits);
    let channels = known.channels.iter().filter(|channel| known.titles.is_present(channel));
    let is_text = match fields {
        Some([(_, Takes::User | Takes::Channel), _]) => begun.contains(is_blank),
        Some(fields) => matches!(fields.last(), Some((_, Takes::Text))),
        None => open,
    };
    match (fields.and_then(<[_]>::last), last.chars().next()) {
        (_, Some(':')) if is_text => return in_last(shortcodes(last)),
        (_, Some('@')) if is_text => return in_last(mentions(last, known)),
        _ if !line.contains(is_blank) => return (0, commands(line, open)),
        (Some((_, Takes::Files)), Some('@')) => return in_last(signed(last, '@', known.users.iter())),
        (Some((_, Takes::Files)), Some('#')) => return in_last(signed(last, '#', channels)),
        (Some((_, Takes::Files | Takes::Path)), _) => {
            let (start, fits) = paths::complete(begun, std::env::home_dir().as_deref());
            return (line.len() - begun.len() + start, fits);
        }
        (Some((_, Takes::Emoji)), _) => return in_last(shortcodes(last)),
        (Some((_, Takes::Users)), _) => return in_last(signed(last, '@', known.users.iter())),
        (Some((_, Takes::Limits)), _) => return in_last(fitting(last, [NEVER.said()])),
        (Some((_, Takes::Level)), _) if begun.contains(is_blank) && !levels(last).is_empty() => {
            return in_last(levels(last));
        }
        _ => {}
    }
    let start = line.len() - begun.len();
    let takes = fields.and_then(<[_]>::first).map(|(_, takes)| *takes);
    let users = known.users.iter();
    let fits = match takes {
        Some(Takes::User) => match signed(begun, '@', users) {
            fits if fits.is_empty() => {
                displayed(begun, known).map(|user| format!("{} ", quoted(user))).collect()
            }
            fits => fits,
        },
        Some(Takes::Channel) => signed(begun, '#', channels),
        Some(Takes::Conversation | Takes::History | Takes::Level) if is_begun(begun, '@') => {
            signed(begun, '@', users)
        }
        Some(Takes::Conversation | Takes::History | Takes::Level) if is_begun(begun, '#') => {
            signed(begun, '#', channels)
        }
        Some(Takes::Conversation) => fitting(begun, channels.chain(users)),
        Some(Takes::History) => return history(line, start, channels.chain(users)),
        Some(Takes::Level) => [levels(begun), fitting(begun, channels.chain(users))].concat(),
        Some(Takes::Invitation) => fitting(begun, known.invitations.iter().map(String::as_str)),
        Some(Takes::Bot) => signed(begun, '@', users.filter(|user| known.bots.is_bot(user))),
        Some(Takes::Token) => fitting(begun, known.tokens.iter().map(String::as_str)),
        Some(Takes::Command) => fitting(begun, command::all().map(Command::name)),
        _ => Vec::new(),
    };
    (start, fits)
}

/// A candidate as it is listed: a shortcode with its emoji.
pub(crate) fn listed(candidate: &str) -> String {
    let emoji = papo_markup::emoji(candidate.trim_end());
    emoji.map_or_else(|| candidate.to_owned(), |emoji| format!("{emoji} {candidate}"))
}

fn shortcodes(begun: &str) -> Vec<String> {
    let fits = offered(begun.trim_matches(':'), emoji::shortcodes());
    fits.into_iter().map(|shortcode| format!(":{shortcode}: ")).collect()
}

fn mentions(begun: &str, known: &KnownNames) -> Vec<String> {
    let crowds = CROWDS.map(|crowd| crowd.said());
    let mut fits = offered(begun.strip_prefix('@').unwrap_or(begun), known.users.iter().chain(crowds));
    if fits.is_empty() {
        fits.extend(displayed(begun, known));
    }
    fits.into_iter().map(|user| format!("@{user} ")).collect()
}

/// The accounts whose display names fit. They are offered only if no account's name does, so that they cannot take its place.
fn displayed<'a>(begun: &str, known: &'a KnownNames) -> impl Iterator<Item = &'a str> {
    known.display_names.fitting(begun.trim_start_matches(['@', '"', '\''])).into_iter()
}

fn levels(begun: &str) -> Vec<String> {
    fitting(begun, LEVELS.map(|(word, _)| word.said()))
}

/// The names that begin with `begun`, or else those that have its words, the best first. So Tab still completes a unique beginning.
fn offered<'a>(begun: &str, names: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let names: Vec<_> = names.into_iter().map(|name| (name, fold(name))).collect();
    let (beginning, query) = (fold(begun), NameQuery::new(begun));
    let fits: Vec<_> =
        names.iter().filter(|(_, folded)| folded.starts_with(&beginning)).map(|(name, _)| *name).collect();
    // A blank follows a name that is complete.
    if !fits.is_empty() || begun.ends_with(is_blank) {
        return fits;
    }
    query.completions(names)
}

/// The names that are [`offered`], quoted if necessary.
fn fitting<'a>(begun: &str, names: impl IntoIterator<Item = &'a str>) -> Vec<String> {
    let fits = offered(begun.trim_start_matches(['"', '\'']), names);
    fits.into_iter().map(|name| format!("{} ", quoted(name))).collect()
}

/// Like [`fitting`], but keeps the sign that people type before a name.
fn signed<'a>(begun: &str, sign: char, names: impl Iterator<Item = &'a str>) -> Vec<String> {
    let names: Vec<_> = names.collect();
    let bare = begun.strip_prefix(sign).map(|bare| fitting(bare, names.iter().copied())).unwrap_or_default();
    bare.into_iter().map(|name| format!("{sign}{name}")).chain(fitting(begun, names)).collect()
}

/// Whether the text is one word that begins with the sign.
fn is_begun(text: &str, sign: char) -> bool {
    text.starts_with(sign) && !text.contains(is_blank)
}

/// Completes a name, or the word that asks for older messages.
fn history<'a>(line: &str, start: usize, names: impl Iterator<Item = &'a str>) -> (usize, Vec<String>) {
    let begun = &line[start..];
    let mut fits = fitting(begun, names);
    let last = line.rfind(' ').map_or(start, |space| space + 1);
    if OLDER.said().starts_with(&line[last..]) && (last == start || fits.is_empty()) {
        fits.push(format!("{} ", OLDER.said()));
        return (last, fits);
    }
    (start, fits)
}

/// The commands that begin with `line`. In a channel they get a slash.
fn commands(line: &str, open: bool) -> Vec<String> {
    let begun = line.trim_start_matches('/').to_lowercase();
    let mut fits: Vec<_> = command::all().filter(|command| command.name().starts_with(&begun)).collect();
    fits.sort_unstable_by_key(|command| command.name());
    let needs_slash = open || line.starts_with('/') || fits.iter().any(|command| command.needs_slash());
    let slash = if needs_slash { "/" } else { "" };
    fits.into_iter().map(|command| format!("{slash}{} ", command.name())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn complete(line: &str) -> (usize, Vec<String>) {
        super::complete(line, &known(), false)
    }

    fn known() -> KnownNames {
        let mut known = KnownNames::default();
        ["ana", "Ana Maria", "bia"].iter().for_each(|user| known.users.insert(user));
        ["geral", "jogos"].iter().for_each(|channel| known.channels.insert(channel));
        known
    }

    #[test]
    fn the_first_word_is_completed_to_a_command() {
        assert_eq!(complete("canai"), (0, vec!["canais ".to_owned()]));
        assert_eq!(complete("canal").1, ["/canal ", "/canal-opcional ", "/canal-padrao "]);
        assert_eq!(complete("/his"), (0, vec!["/historico ".to_owned()]));
    }

    #[test]
    fn arguments_are_completed_by_their_kind() {
        assert_eq!(complete("msg b"), (4, vec!["bia ".to_owned()]));
        assert_eq!(complete("entrar ").1, ["geral ", "jogos "]);
        assert_eq!(complete("historico g").1, ["geral "]);
        assert_eq!(complete("historico geral m"), (16, vec!["mais ".to_owned()]));
        assert_eq!(complete("historico @\"ana maria\" ").1, ["mais "]);
        assert_eq!(complete("historico ").1.last().map(String::as_str), Some("mais "));
        assert_eq!(complete("canal g").1, Vec::<String>::new(), "it is to be a new one");
    }

    #[test]
    fn emoji_mentions_and_the_people_of_a_group_are_completed() {
        let complete = |line| super::complete(line, &known(), true);
        assert_eq!(complete("/reagir ^c tad"), (11, vec![":tada: ".to_owned()]));
        assert_eq!(complete("parabéns :tad").1, [":tada: "]);
        assert_eq!(complete("/msg bia :tad").1, [":tada: "]);
        assert_eq!(listed(":tada: "), "🎉 :tada: ");
        assert_eq!(complete("oi @an"), (3, vec!["@ana ".to_owned(), "@Ana Maria ".to_owned()]));
        assert_eq!(complete("/grupo ana b"), (11, vec!["bia ".to_owned()]));
    }

    #[test]
    fn a_name_is_completed_after_its_sign() {
        assert_eq!(complete("/entrar #g"), (8, vec!["#geral ".to_owned()]));
        assert_eq!(complete("/msg @a").1, ["@ana ", "@\"Ana Maria\" "]);
        assert_eq!(complete("/historico @b").1, ["@bia "]);
    }

    #[test]
    fn levels_and_the_numbers_of_invitations_are_completed() {
        assert_eq!(complete("/avisos #g").1, ["#geral "]);
        assert_eq!(complete("/avisos geral m"), (14, vec!["menções ".to_owned()]));
        assert_eq!(complete("/link-de-convite 5 n").1, ["nunca "]);
        let known = KnownNames { invitations: vec!["4711".to_owned()], ..known() };
        assert_eq!(super::complete("/revogar 4", &known, true).1, ["4711 "]);
    }

    #[test]
    fn a_renamed_channel_is_completed_by_its_title() {
        let mut known = known();
        known.channels.insert("xadrez");
        known.titles.set("jogos", Some("xadrez"));
        assert_eq!(super::complete("entrar ", &known, false).1, ["geral ", "xadrez "]);
    }

    #[test]
    fn names_with_spaces_are_completed_in_quotes() {
        assert_eq!(complete("msg a").1, ["ana ", "\"Ana Maria\" "]);
        assert_eq!(complete("msg \"ana m"), (4, vec!["\"Ana Maria\" ".to_owned()]));
    }

    #[test]
    fn a_name_is_completed_by_any_of_its_words_unless_another_begins_so() {
        let mut known = known();
        ["Łukasz Nowak", "Mário"].iter().for_each(|user| known.users.insert(user));
        known.channels.insert("time-vendas");
        let complete = |line| super::complete(line, &known, true).1;
        assert_eq!(complete("oi @luk"), ["@Łukasz Nowak "]);
        assert_eq!(complete("/msg nowak luk"), ["\"Łukasz Nowak\" "]);
        assert_eq!(complete("/entrar #ven"), ["#time-vendas "]);
        assert_eq!(complete("oi @mari"), ["@Mário "]);
        assert_eq!(complete("oi @maria"), ["@Ana Maria "]);
        assert_eq!(complete("oi :check_white"), [":white_check_mark: "]);
    }

    #[test]
    fn in_a_channel_only_commands_are_completed_and_get_their_slash() {
        let complete = |line| super::complete(line, &known(), true).1;
        assert_eq!(complete("ent"), ["/entrar "]);
        assert_eq!(complete("/entrar g"), ["geral "]);
        assert_eq!(complete("entrar g"), Vec::<String>::new());
        assert_eq!(complete("bom d"), Vec::<String>::new());
    }
}
