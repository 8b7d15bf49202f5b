//! Rewrites what Mattermost's Markdown has and Papo's lacks. Everything else stays as it was typed.

use std::ops::Range;

use papo_markup::write;
use pulldown_cmark::{CodeBlockKind, Event, LinkType, Parser, Tag, TagEnd};

const NAME_BYTES: usize = 64;

/// `find` returns what stands for `@name` or `~name`.
pub(super) fn convert(text: String, find: impl Fn(char, &str) -> Option<String>) -> String {
    if !text.contains(['@', '~', '\\', '&', '<', '[', '_', '+']) {
        return text;
    }
    let (mut output, mut done) = (Output::default(), 0);
    for (range, new) in fixed_parts(&text) {
        if range.start >= done {
            output.prose(&text, done..range.start, &find);
            done = range.end;
            output.push(new.as_deref().unwrap_or(&text[range]));
        }
    }
    output.prose(&text, done..text.len(), &find);
    write::simplest(output.simple, output.safe)
}

/// The emoji of a name such as `wave_medium_dark_skin_tone`.
pub(super) fn toned(name: &str) -> Option<&'static str> {
    let name = name.strip_suffix("_skin_tone")?;
    let tones = [("_medium_light", 3), ("_medium_dark", 5), ("_light", 2), ("_medium", 4), ("_dark", 6)];
    tones.iter().find_map(|(tone, number)| {
        papo_markup::emoji(&format!(":{}::skin-tone-{number}:", name.strip_suffix(tone)?))
    })
}

/// The parts in which escapes and mentions mean nothing, in order, each with its new form if it needs one.
fn fixed_parts(text: &str) -> Vec<(Range<usize>, Option<String>)> {
    let (mut parts, mut previous_end, mut links) = (Vec::new(), 0, Vec::new());
    let may_be_diff = text.lines().any(|line| line.starts_with('-'));
    for (event, range) in Parser::new(text).into_offset_iter() {
        let (source, Range { start, end }) = (&text[range.clone()], range.clone());
        let is_start = matches!(event, Event::Start(_));
        match event {
            Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(language))) if source.starts_with('~') => {
                let code = source.split_once('\n').map(|(_, code)| code.trim_end_matches('~').trim_end());
                parts.push((
                    range,
                    code.map(|code| {
                        write::code_block(code, language.split(char::is_control).next().unwrap_or_default())
                    }),
                ));
            }
            Event::Start(Tag::CodeBlock(_)) | Event::Code(_) => parts.push((range, None)),
            Event::Start(Tag::Strong) if source.starts_with("__") => {
                parts.extend([start..start + 2, end - 2..end].map(|mark| (mark, Some("**".to_owned()))));
            }
            Event::Start(Tag::Item) if source.starts_with("+ ") && !may_be_diff => {
                parts.push((start..start + 1, Some("-".to_owned())));
            }
            Event::Start(Tag::Link { link_type, dest_url, .. } | Tag::Image { link_type, dest_url, .. }) => {
                links.push((link_type, dest_url));
            }
            Event::End(TagEnd::Link | TagEnd::Image) => match links.pop() {
                Some((LinkType::Autolink, address)) => {
                    parts.push((range, write::address(&text[..start], &address, &text[end..])));
                }
                // Without its title, and with the address of a reference.
                Some((_, address)) if text[previous_end..].starts_with(']') && previous_end < end => {
                    parts.push((
                        previous_end..end,
                        write::link("", &address).map(|link| link[1..].to_owned()),
                    ));
                }
                _ => parts.push((range, None)),
            },
            Event::Text(entity) if source.starts_with('&') && *entity != *source => {
                // A number may stand for any character, also for the sign of a slot.
                let is_safe = |c: char| !c.is_control() && !matches!(c, '\u{2028}' | '\u{2029}' | '\u{fdd0}');
                parts.push((range, entity.chars().all(is_safe).then(|| entity.to_string())));
            }
            Event::HardBreak if source.starts_with('\\') => {
                parts.push((start..start + 1, Some(String::new())));
            }
            _ => {}
        }
        previous_end = if is_start { start } else { end };
    }
    parts.sort_by_key(|(range, _)| range.start);
    parts
}

/// Papo has no escapes. The safe version shows escaped marks as code, which is only needed if they would mean something.
#[derive(Default)]
struct Output {
    simple: String,
    safe: String,
}

impl Output {
    fn push(&mut self, text: &str) {
        self.simple += text;
        self.safe += text;
    }

    fn prose(&mut self, text: &str, range: Range<usize>, find: &impl Fn(char, &str) -> Option<String>) {
        let mut at = range.start;
        while let Some(length) = text[at..range.end].find(['\\', '@', '~', ':']) {
            self.push(&text[at..at + length]);
            at += length;
            let rest = &text[at..range.end];
            let pairs = rest
                .as_bytes()
                .chunks_exact(2)
                .take_while(|it| it[0] == b'\\' && it[1].is_ascii_punctuation());
            let escaped: String = pairs.map(|it| char::from(it[1])).collect();
            if escaped.is_empty() {
                let (new, length) =
                    named(&text[..at], rest, find).unwrap_or_else(|| (rest[..1].to_owned(), 1));
                self.push(&new);
                at += length;
            } else {
                at += 2 * escaped.len();
                self.simple += &escaped;
                self.safe += &if escaped.contains(['*', '_', '~', '`', '#', '>', '[']) {
                    write::code(&escaped)
                } else {
                    escaped
                };
            }
        }
        self.push(&text[at..range.end]);
    }
}

/// The new form and the length of the mention or the emoji with which a text begins.
fn named(before: &str, text: &str, find: &impl Fn(char, &str) -> Option<String>) -> Option<(String, usize)> {
    let sign = text.chars().next()?;
    let is_part =
        |byte: &u8| byte.is_ascii_alphanumeric() || b"._-".contains(byte) || sign == ':' && *byte == b'+';
    let mut name = &text[1..1 + text[1..].bytes().take(NAME_BYTES + 1).take_while(is_part).count()];
    if sign == ':' {
        return toned(name)
            .filter(|_| text[1 + name.len()..].starts_with(':'))
            .map(|it| (it.to_owned(), name.len() + 2));
    }
    // `@ana/@bia` are two people, but `example.org/@ana` is a path.
    let word = before[before.ceil_char_boundary(before.len().saturating_sub(256))..]
        .rsplit(char::is_whitespace)
        .next()?;
    let is_path = word.ends_with(['/', '=']) && !word.starts_with(sign) || word.contains("://");
    if sign == '\\' || is_path || word.ends_with(|c: char| c.is_ascii_alphanumeric() || c == sign) {
        return None;
    }
    while !name.is_empty() {
        if let Some(found) = find(sign, &name.to_ascii_lowercase()) {
            return Some((found, 1 + name.len()));
        }
        // These may also end the sentence, or emphasis.
        name = name.strip_suffix(['.', '-', '_'])?;
    }
    None
}
