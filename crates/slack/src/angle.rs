//! What Slack writes between `<` and `>`: links, mentions and dates. Also the entities that stand for those signs.

use papo_markup::write;

use crate::date;

/// The meaning of a pair of angle brackets.
pub(crate) enum Angle<'a> {
    /// The label may be empty.
    Link { address: String, label: &'a str },
    /// A mention, or the name of a channel.
    Text(String),
    /// The [text](date::text) of a date. The address may be empty.
    Date { text: String, address: String },
}

impl<'a> Angle<'a> {
    /// Reads the brackets at the start of a text, and returns their length too. `<none>` and `<b>` mean nothing.
    pub(crate) fn read(text: &'a str) -> Option<(Self, usize)> {
        let rest = text.strip_prefix('<')?;
        let inner = &rest[..rest.find(['<', '>', '\n']).filter(|at| rest[*at..].starts_with('>'))?];
        let (target, label) = inner.split_once('|').unwrap_or((inner, ""));
        let named = |sign: char, id: &str| {
            let name = if label.is_empty() { id } else { label.trim_start_matches(sign) };
            id.starts_with(char::is_alphanumeric).then(|| Self::Text(format!("{sign}{}", decode(name))))
        };
        let angle = if let Some(user) = target.strip_prefix('@').or_else(|| target.strip_prefix("!subteam^"))
        {
            named('@', user)?
        } else if let Some(channel) = target.strip_prefix('#') {
            named('#', channel)?
        } else if let Some(crowd @ ("channel" | "here" | "everyone" | "all")) = target.strip_prefix('!') {
            Self::Text(format!("@{crowd}"))
        } else if let Some(time) = target.strip_prefix("!date^") {
            let mut parts = time.splitn(3, '^');
            let mut next = || decode(parts.next().unwrap_or_default());
            Self::Date { text: date::text(&next(), &next(), &decode(label))?, address: next() }
        } else {
            let (scheme, rest) = target.split_once(':')?;
            let has_scheme = rest.starts_with("//") && scheme.bytes().all(|byte| byte.is_ascii_alphabetic());
            (has_scheme || scheme == "mailto").then(|| Self::Link { address: decode(target), label })?
        };
        Some((angle, inner.len() + 2))
    }
}

/// `replace` also gets what stands between the brackets.
pub(crate) fn replace_angles(
    text: &str,
    mut replace: impl FnMut(Angle<'_>, &str) -> Option<String>,
) -> String {
    let (mut replaced, mut done) = (String::new(), 0);
    for (at, _) in text.match_indices('<') {
        if let Some((angle, length)) = Angle::read(&text[at..])
            && let Some(new) = replace(angle, &text[at + 1..at + length - 1])
        {
            replaced.extend([&text[done..at], &new]);
            done = at + length;
        }
    }
    replaced + &text[done..]
}

/// Returns a link with a label in Markdown. An address that cannot be a link is shown as text.
pub(crate) fn link(label: &str, address: &str) -> String {
    let label = label.trim();
    let link = if label.is_empty() { write::address("", address, "") } else { write::link(label, address) };
    link.unwrap_or_else(|| match (label, write::plain(address.trim())) {
        ("", address) => address,
        (label, address) if address.is_empty() => label.to_owned(),
        (label, address) => format!("{label} ({address})"),
    })
}

/// Decodes the only three entities that Slack knows.
pub(crate) fn decode(text: &str) -> String {
    text.replace("&lt;", "<").replace("&gt;", ">").replace("&amp;", "&")
}

/// Writes `&`, `<` and `>` as Slack does.
pub fn encode(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;")
}
