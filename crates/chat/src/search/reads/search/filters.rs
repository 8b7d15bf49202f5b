//! What the terms of a query mean for the person who asks.

use papo_protocol::Refusal;
use papo_protocol::clock::WallTime;
use papo_protocol::log::Index;
use papo_protocol::operation::EVERYBODY;
use papo_protocol::query::{Search, SearchPage};
use papo_protocol::search::reads::search::filters::Fault;

use super::names::{Directory, Named};
use super::unlisted;
use crate::search::dates::Calendar;
use crate::search::ranking::{Question, TypedWords};
use crate::search::syntax::{Filter, Key, Term, folded};
use crate::search::{Condition, Criteria, Facet, Scope};
use crate::{ChatState, attention, handles};

const IMAGES: &str = "png jpg jpeg gif webp avif heic svg bmp tif tiff";
const VIDEOS: &str = "mp4 m4v mov webm mkv avi ogv";
const SOUNDS: &str = "mp3 m4a aac ogg oga opus wav flac weba";

/// Terms of which a message must meet one.
struct Clause {
    /// The key that all of them share.
    key: Option<Key>,
    alternatives: Vec<Condition>,
    /// For each alternative.
    words: Vec<Option<TypedWords>>,
}

/// Returns the question, unless nothing can meet it, and the reply for the case that nothing is found.
pub(super) fn resolve(
    chat: &ChatState,
    reader: Index,
    calendar: Calendar,
    terms: &[Term<'_>],
) -> Result<(Option<Question>, SearchPage), Refusal> {
    let (directory, resolver) = (Directory { chat, reader }, Resolver { chat, reader, calendar });
    let (names, mut nothing) = (directory.look_up(terms), SearchPage::default());
    let mut clauses = Vec::<Clause>::new();
    let (mut texts, mut at) = (Vec::new(), 0);
    let mut words: usize = terms.iter().filter(|term| term.filter.is_none()).map(Term::word_count).sum();
    while let Some(term) = terms.get(at) {
        let meaning = match term.filter {
            Some(filter) => resolver.filter(filter, &names[at], &term.continuation(&terms[at + 1..])),
            None => Ok((term.words(terms), 0)),
        };
        at += 1;
        let condition = match meaning {
            Ok((condition, further_terms)) => {
                at += further_terms;
                if term.is_excluded { !condition } else { condition }
            }
            Err(fault) => {
                nothing.note(term.typed, &fault);
                words += term.word_count();
                texts.push(term.as_text().filter(|_| !term.is_alternative));
                continue;
            }
        };
        let key = term.filter.filter(|_| !term.is_excluded).map(|filter| match filter.key {
            Key::In if matches!(condition, Condition::During(_)) => Key::On,
            key => key,
        });
        // `Date: 2024-01-05` may be a line that was copied from a message.
        let is_header = term.typed.starts_with(char::is_uppercase) && term.typed.contains(": ");
        let condition = match term.as_text().filter(|_| is_header) {
            Some(text) => {
                words += term.word_count();
                Condition::any(vec![condition, text], |it| it)
            }
            None => condition,
        };
        match clauses.last_mut().filter(|_| term.is_alternative) {
            Some(clause) => {
                clause.key.take_if(|shared| Some(*shared) != key);
                clause.alternatives.push(condition);
                clause.words.push(term.ranked());
            }
            None => clauses.push(Clause { key, alternatives: vec![condition], words: vec![term.ranked()] }),
        }
    }
    // No message has two authors, so repeating such a key means any of its values.
    for key in [Key::From, Key::In, Key::On, Key::Extension] {
        let repeated = clauses.extract_if(.., |clause| clause.key == Some(key));
        let merged = repeated.reduce(|mut merged, clause| {
            merged.alternatives.extend(clause.alternatives);
            merged.words.extend(clause.words);
            merged
        });
        clauses.extend(merged);
    }
    for text in texts {
        let Some(text) = text else { return Ok((None, nothing)) };
        clauses.push(Clause { key: None, alternatives: vec![text], words: vec![None] });
    }
    // Filters that are searched as text have added their words.
    if words > Search::MAX_WORDS {
        return Err(Refusal::QueryTooLong);
    }
    let scope = || Scope::new(reader, directory.readable().collect(), None);
    Ok(((!clauses.is_empty()).then(|| question(clauses, scope())), nothing))
}

fn question(clauses: Vec<Clause>, scope: Scope) -> Question {
    let criteria = Criteria { conditions: Vec::new(), scope, pins: Vec::new() };
    let mut question = Question { criteria, strict: Vec::new(), words: Vec::new() };
    for Clause { alternatives, words, .. } in clauses {
        let condition = Condition::any(alternatives, std::convert::identity);
        // A message can meet `bug OR has:link` without any word, so such a clause only filters.
        let words: Vec<_> = words.into_iter().collect::<Option<_>>().unwrap_or_default();
        if words.is_empty() || words.iter().any(|words| words.is_quoted) {
            question.strict.push(condition.clone());
        }
        question.criteria.conditions.push(condition);
        question.words.extend(words);
    }
    question
}

struct Resolver<'a> {
    chat: &'a ChatState,
    reader: Index,
    calendar: Calendar,
}

impl Resolver<'_> {
    /// Also returns how many of the `next` words belong to the value.
    fn filter(&self, filter: Filter<'_>, named: &Named, next: &[&str]) -> Result<(Condition, usize), Fault> {
        let (Filter { key, sigil, value, .. }, Named { people, channels, further_terms }) = (filter, named);
        if let Some(meaning) = self.unlisted(filter, named, next) {
            return Ok(meaning);
        }
        let condition = match key {
            Key::Before | Key::After | Key::On | Key::Since | Key::Until => {
                return self.time(key, value, next).ok_or(Fault::Date);
            }
            Key::Has => self.property(value).ok_or(Fault::Unsupported)?,
            Key::Pinned if matches!(folded(value).as_str(), "true" | "yes" | "sim") => Condition::Pinned,
            Key::Pinned if matches!(folded(value).as_str(), "false" | "no" | "nao") => !Condition::Pinned,
            Key::Extension if !value.is_empty() => extensions(value),
            Key::Pinned | Key::Extension | Key::Foreign => return Err(Fault::Unsupported),
            _ if !channels.is_empty() => self.within(channels.clone(), Some(Vec::new())),
            // Portuguese says `em:` for a time too.
            Key::In if people.is_empty() && sigil.is_none() => {
                return self.time(key, value, next).ok_or(Fault::Name);
            }
            _ if people.is_empty() => return Err(Fault::Name),
            Key::From => Condition::From(people.clone()),
            Key::In => self.within(Vec::new(), Some(people.clone())),
            Key::With => self.private_with(people),
            Key::Mentions => self.mentions(people),
            Key::To => {
                let received =
                    Condition::All(vec![self.private_with(people), !Condition::From(people.clone())]);
                Condition::Any(vec![received, self.mentions(people)])
            }
        };
        Ok((condition, *further_terms))
    }

    /// The meaning of a filter that names a hook or a group. A whole name wins over a part of a person's.
    fn unlisted(&self, filter: Filter<'_>, named: &Named, next: &[&str]) -> Option<(Condition, usize)> {
        let (chat, reader) = (self.chat, self.reader);
        match filter.key {
            Key::From => {
                let (hooks, further_terms) = unlisted::hooks_named(chat, reader, filter.value, next)?;
                // `from:ci-bot` is the account of that name, even if a hook is called `CI bot`.
                let is_account =
                    |user: &Index| chat.accounts.user_names().key(*user) == filter.value.to_lowercase();
                let is_exact =
                    named.people.iter().any(is_account) && (further_terms == 0 || filter.sigil.is_some());
                let is_reader = further_terms == 0
                    && named.people == [reader]
                    && ["me", "eu", "mim"].contains(&&*filter.value.to_lowercase());
                let is_hidden =
                    || chat.channels.hooks_seen_by(reader).iter().all(|hook| !hooks.contains(hook));
                let is_person = further_terms < named.further_terms
                    || is_exact
                    || is_reader
                    || further_terms == named.further_terms && !named.people.is_empty() && is_hidden();
                (!is_person).then_some((Condition::From(hooks), further_terms))
            }
            Key::In if filter.value.contains(unlisted::BETWEEN_MEMBERS) => {
                let groups = unlisted::groups_of(chat, reader, filter.value);
                (!groups.is_empty()).then(|| (self.within(groups, Some(Vec::new())), 0))
            }
            _ => None,
        }
    }

    fn time(&self, key: Key, value: &str, next: &[&str]) -> Option<(Condition, usize)> {
        let longer = next.first().and_then(|word| self.calendar.period(&format!("{value} {word}")));
        let further_terms = usize::from(longer.is_some());
        let (period, earliest) =
            (longer.or_else(|| self.calendar.period(value))?, WallTime::from_nanos(i64::MIN));
        let times = match key {
            Key::Before => earliest..period.start,
            Key::Until => earliest..period.end,
            Key::Since => period.start..WallTime::NEVER,
            Key::After => period.end..WallTime::NEVER,
            _ => period,
        };
        Some((Condition::During(times), further_terms))
    }

    /// The meaning of a value of `has:` or `is:`.
    fn property(&self, value: &str) -> Option<Condition> {
        let custom =
            papo_markup::between_colons(value).filter(|name| !self.chat.files.emoji_named(name).is_empty());
        if let Some(emoji) = custom.map(|_| value).or_else(|| papo_markup::emoji(value)) {
            return Some(Condition::Reaction(Some(emoji.to_owned())));
        }
        let name = folded(value);
        Some(match name.strip_suffix('s').unwrap_or(&name) {
            "link" | "url" => Condition::Has(Facet::Link),
            "file" | "attachment" | "arquivo" | "anexo" => Condition::Has(Facet::File),
            "image" | "picture" | "photo" | "imagem" | "imagen" | "foto" => extensions(IMAGES),
            "video" => extensions(VIDEOS),
            "audio" | "sound" | "som" => extensions(SOUNDS),
            "thread" | "reply" | "resposta" => Condition::Has(Facet::Reply),
            "reaction" | "reacao" | "reacoe" => Condition::Reaction(None),
            "pin" | "pinned" | "fixada" | "fixado" => Condition::Pinned,
            "saved" | "star" | "starred" | "flagged" | "salva" | "salvo" => {
                Condition::Among(attention::saved_messages(self.chat, self.reader).collect())
            }
            "dm" | "private" | "direct" | "privada" | "privado" | "md" => self.private_with(&[self.reader]),
            "mentioned" | "mencionado" | "mencionada" => self.mentions(&[self.reader]),
            _ => return None,
        })
    }

    fn within(&self, channels: Vec<Index>, partners: Option<Vec<Index>>) -> Condition {
        Condition::In(Scope::new(self.reader, channels, partners))
    }

    /// The reader's private conversations and groups in which one of these people takes part. They are ascending.
    fn private_with(&self, people: &[Index]) -> Condition {
        let (chat, is_named) = (self.chat, |user| people.binary_search(&user).is_ok());
        let groups = chat
            .channels
            .channels_of(self.reader)
            .filter(|it| chat.channels.is_group(*it) && chat.channels.members(*it).any(is_named));
        self.within(groups.collect(), (!is_named(self.reader)).then(|| people.to_vec()))
    }

    /// For the reader, the `@all` of others counts too, in the reader's channels, and so do the reader's handles.
    fn mentions(&self, people: &[Index]) -> Condition {
        let mut any: Vec<_> = people.iter().map(|user| Condition::Has(Facet::Mention(*user))).collect();
        if people == [self.reader] {
            let joined = self.within(self.chat.channels.channels_of(self.reader).collect(), None);
            let of_others = !Condition::From(vec![self.reader]);
            let crowds = handles::handles_of(self.chat, self.reader).chain([EVERYBODY]);
            let to_crowd =
                Condition::Any(crowds.map(|crowd| Condition::Has(Facet::Mention(crowd))).collect());
            any.push(Condition::All(vec![to_crowd, of_others, joined]));
        }
        Condition::Any(any)
    }
}

/// A file with one of these extensions. `.PDF` and `tar.gz` are understood.
fn extensions(list: &str) -> Condition {
    let ends = list.split([' ', ',']).filter_map(|it| it.rsplit('.').next());
    Condition::any(ends, |end| Condition::Has(Facet::Extension(end.to_lowercase())))
}
