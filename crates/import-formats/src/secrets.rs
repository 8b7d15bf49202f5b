//! Removes Slack's tokens, and the parts of both chats' links that open something without a login.

use std::ops::Range;

/// Finds the secret in a text, given the place of its sign.
type Finder = fn(&str, Range<usize>) -> Option<Range<usize>>;

const SIGNS: [(&str, Finder); 10] = [
    ("xox", token),
    ("xapp", token),
    ("pub_secret", |text, sign| {
        let start =
            sign.end + ["=", "%3D", "%3d"].iter().find(|it| text[sign.end..].starts_with(**it))?.len();
        Some(start..end_of(text, start, "-"))
    }),
    ("slack-files.com", after_file_id),
    ("files-tmb", after_file_id),
    ("hooks.slack.com/", rest_of_path),
    ("/shared_invite/", rest_of_path),
    ("files.slack.com/", |text, sign| {
        // The bound keeps a text that is full of such links from taking quadratic time.
        let near = &text[..text.floor_char_boundary(sign.end + 1024)];
        let end = end_of(near, sign.end, "-/_.%~");
        text[end..].starts_with("?t=").then(|| end + 3..end_of(text, end + 3, "-_%"))
    }),
    // Mattermost can be at any host, and its ids have 26 characters.
    ("/hooks/", |text, sign| {
        let is_id = |id: &str| id.len() == 26 && !id.contains(char::is_uppercase);
        Some(sign.end..end_of(text, sign.end, "")).filter(|it| is_id(&text[it.clone()]))
    }),
    ("/public?h=", rest_of_path),
];

/// Returns whether the text had any.
pub(crate) fn remove(text: &mut String) -> bool {
    let mut had_any = false;
    for (sign, find) in SIGNS {
        if !text.contains(sign) {
            continue;
        }
        let (mut kept, mut done) = (String::new(), 0);
        for (at, _) in text.match_indices(sign) {
            let found = (at >= done).then(|| find(text, at..at + sign.len())).flatten();
            let Some(secret) = found.filter(|it| !it.is_empty()) else { continue };
            kept += &text[done..secret.start];
            (done, had_any) = (secret.end, true);
            // A parameter goes with its name, so that the link stays valid.
            let before = ["t=", "token=", "pub_secret="].iter().filter_map(|it| kept.strip_suffix(it));
            match before.filter(|it| it.ends_with(['?', '&'])).map(str::len).next() {
                Some(length) => {
                    let has_next = usize::from(text[done..].starts_with('&'));
                    kept.truncate(length - 1 + has_next);
                    done += has_next;
                }
                None if secret.start == at => kept.push('…'),
                None => {}
            }
        }
        *text = kept + &text[done..];
    }
    had_any
}

fn token(text: &str, sign: Range<usize>) -> Option<Range<usize>> {
    let signs = match text.as_bytes()[sign.start + 1..] {
        [b'o', b'x', b'd', b'-', ..] => "-%+/=",
        [b'o', b'x', b'a'..=b'e' | b'p' | b'r' | b's', b'-', ..] | [b'o', b'x', b'e', b'.', b'x', ..] => {
            "-._"
        }
        [b'a', b'p', b'p', b'-', b'0'..=b'9', b'-', ..] => "-",
        _ => return None,
    };
    Some(sign.start..end_of(text, sign.end, signs)).filter(|it| it.len() > "xoxb-".len())
}

/// The path is `/TEAM-FILE-SECRET`.
fn after_file_id(text: &str, sign: Range<usize>) -> Option<Range<usize>> {
    text[sign.end..].strip_prefix(['/', '%'])?;
    let end = end_of(text, sign.end + 1, "-");
    Some(sign.end + text[sign.end..end].match_indices('-').nth(1)?.0..end)
}

fn rest_of_path(text: &str, sign: Range<usize>) -> Option<Range<usize>> {
    Some(sign.end..end_of(text, sign.end, "-/_~"))
}

/// Where a run of letters, digits and these signs ends, before any marks of the sentence around it.
fn end_of(text: &str, start: usize, signs: &str) -> usize {
    let run = text[start..].split(|c: char| !c.is_ascii_alphanumeric() && !signs.contains(c)).next();
    start + run.unwrap_or_default().trim_end_matches(['.', '_', '~']).len()
}
